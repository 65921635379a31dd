/** What a connection does when the network, or the other program, does not do its part. */
import { expect, onTestFinished, test, vi } from "vitest";
import { type Connection, MESSAGE_BYTES_MAX } from "../../src/tcp.js";
import { randomFrom } from "../random.js";
import { dial, errorOf, is, Log, MIB, pattern, same, startListener, startPair, textsOf } from "./pair.js";
import { type Passage, passAll } from "./relay.js";

/** Each end sends at most this many frames before it is welcome. */
const OPENING_FRAMES = 4;

/** Lets the test decide when links tick. Each tick stands for a second. */
function holdTicks(): (ticks: number) => void {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  return (ticks) => void vi.advanceTimersByTime(ticks * 1000);
}

function messageOf(number: number) {
  const sizes = [0, 1, 300, 20_000, 70_000];
  const [dataBytes = 0, bulkBytes = 0] = [sizes[number % 5], sizes[Math.floor(number / 5) % 5]];
  const more = number % 70 === 69 ? MIB : 0;
  return { data: pattern(number, dataBytes + more), bulk: pattern(number + 1, bulkBytes + 2 * more) };
}

async function exchange(connection: Connection, from: number, until: number): Promise<void> {
  const sending = async (): Promise<void> => {
    for (let number = from; number < until; number++) {
      const { data, bulk } = messageOf(number);
      await connection.sendBulk(data, bulk);
      if (number % 10 === 0) await connection.flush();
    }
    await connection.flush();
  };
  const receiving = async (): Promise<void> => {
    for (let number = from; number < until; number++) {
      const message = await connection.receive();
      const { data, bulk } = messageOf(number);
      expect(same(message?.data, data) && same(message?.bulk, bulk), `message ${number}`).toBe(true);
      message?.release();
    }
  };
  await Promise.all([sending(), receiving()]);
}

test.each([1, 2, 3])("each message arrives once and in order, whatever the path does (seed %i)", async (seed) => {
  const { client, server, relay, events, accepted } = await startPair({ rekeyAfterMs: seed === 1 ? undefined : 50 });
  const random = randomFrom(seed * 0x9e37_79b1);
  const below = (bound: number): number => Math.floor(random() * bound);
  const faults: readonly ((passage: Passage) => void)[] = [
    // A larger size and a lost opening are only found by their silence. Other tests show that.
    ({ frame, pass }) => {
      const at = 4 + below(frame.length - 4);
      frame.writeUInt8(frame.readUInt8(at) ^ (1 << below(8)), at);
      pass();
    },
    ({ frame, index, pass }) => (index < OPENING_FRAMES || frame[4] === 0) && pass(),
    ({ frame, pass }) => pass(Buffer.concat([frame, frame])),
    ({ frame, pass, cut }) => {
      pass(frame.subarray(0, below(frame.length)));
      cut();
    },
  ];
  let left = 25;
  relay.onFrame = (passage) => (random() < 0.04 && left-- > 0 ? (faults[below(4)] ?? passAll) : passAll)(passage);
  for (let from = 0; left > 0; from += 75) {
    await Promise.all([client, server].map((end) => exchange(end, from, from + 75)));
  }
  await client.close();
  expect([await textsOf(client), await textsOf(server)]).toEqual([[], []]);
  expect(events.all.filter(is("reconnected")).length).toBeGreaterThan(2);
  expect(accepted.all).toHaveLength(1);
});

test("two bulks cannot change places", async () => {
  const { client, server, relay, events } = await startPair();
  const first = pattern(1, 5000);
  const second = pattern(2, 5000);
  relay.onFrame = ({ frame, pass }) => {
    if (frame.length > 5000 && !events.all.some(is("interrupted"))) {
      frame.set(same(frame.subarray(-5000), first) ? second : first, frame.length - 5000);
    }
    pass();
  };
  await Promise.all([client.sendBulk("first", first), client.sendBulk("second", second)]);
  expect(await server.receive()).toMatchObject({ text: "first", bulk: first });
  expect(await server.receive()).toMatchObject({ text: "second", bulk: second });
  await events.find(is("reconnected"));
});

test("a record that is left out ends the TCP connection", async () => {
  const { client, server, relay } = await startPair();
  relay.onFrame = ({ frame, pass }) => {
    if (frame.length > 1000) relay.onFrame = passAll;
    else pass();
  };
  await Promise.all([client.send("a".repeat(1000)), client.send("b"), client.close()]);
  expect(await textsOf(server)).toEqual(["a".repeat(1000), "b"]);
});

test("keys change under load, also when both ends ask at once, and nothing breaks", async () => {
  const { client, server, events, serverEvents } = await startPair({ rekeyAfterMs: 1 });
  for (let from = 0; events.all.length < 20; from += 10) {
    await Promise.all([client, server].map((end) => exchange(end, from, from + 10)));
  }
  expect(new Set([...events.all, ...serverEvents.all].map(({ type }) => type))).toEqual(new Set(["rekeyed"]));
});

test.each([
  ["swallows everything", () => undefined],
  ["makes frames longer", ({ frame, pass }: Passage) => pass(Buffer.from(frame).fill(1, 2, 3))],
])("a path that %s is given up, and the messages arrive on a new one", async (_, fault) => {
  const tick = holdTicks();
  const { client, server, relay, events } = await startPair();
  const spoilt = new Log<number>();
  relay.onFrame = (passage) => {
    fault(passage);
    spoilt.add(passage.index);
  };
  await client.send("stuck");
  await spoilt.find();
  tick(202);
  relay.onFrame = (passage) => (passage.index < OPENING_FRAMES || events.all.length > 1 ? passAll : fault)(passage);
  expect(await events.find()).toMatchObject({ type: "interrupted", error: { message: "the other end is silent" } });
  await events.find(is("reconnected"));
  await client.close();
  expect(await textsOf(server)).toEqual(["stuck"]);
});

test("an idle connection stays, and so does one on which a frame arrives slowly", async () => {
  const tick = holdTicks();
  const { client, server, relay, events, serverEvents } = await startPair({ timeoutMs: 60_000 });
  const down = new Log<number>();
  const held = new Log<Passage>();
  let isSlow = false;
  relay.onFrame = (passage) => {
    if (passage.to === "listener" && isSlow) held.add(passage);
    else passage.pass();
    if (passage.to === "dialler") down.add(passage.index);
  };
  const second = (): Promise<number> => {
    const seen = down.all.length;
    tick(1);
    return down.find(undefined, seen);
  };
  for (let seconds = 0; seconds < 50; seconds++) await second();
  await Promise.all([client.send("first"), client.flush()]);
  isSlow = true;
  await client.sendBulk("slow", pattern(1, MIB));
  const { frame, pass } = await held.find();
  for (let at = 0; at < frame.length; at += 20_000) {
    pass(frame.subarray(at, at + 20_000));
    await second();
  }
  expect([(await server.receive())?.text, (await server.receive())?.text]).toEqual(["first", "slow"]);
  expect([...events.all, ...serverEvents.all]).toEqual([]);
});

test.each(["client", "server"] as const)("the %s waits while its peer takes nothing", async (name) => {
  const pair = await startPair();
  const [sender, receiver] = name === "client" ? [pair.client, pair.server] : [pair.server, pair.client];
  const bulk = pattern(1, MIB);
  let accepted = 0;
  const sends = Array.from({ length: 12 }, () => sender.sendBulk("", bulk).then(() => accepted++));
  // The other direction is free. Its second confirmation comes after all that was sent.
  for (const text of ["free", "still"]) await Promise.all([receiver.send(text), receiver.flush()]);
  expect(accepted).toBe(8);
  for (const _ of sends) expect(same((await receiver.receive())?.bulk, bulk)).toBe(true);
  await Promise.all(sends);
});

test("calls of send that nobody awaits have a bound, and a close of the peer rejects those that wait", async () => {
  const { client, server } = await startPair();
  const bulk = new Uint8Array(MESSAGE_BYTES_MAX);
  await client.sendBulk("", bulk);
  const waiting = [1, 2, 3].map(() => errorOf(client.sendBulk("", bulk)));
  expect((await errorOf(client.sendBulk("", bulk))).code).toBe("queue-full");
  const others = [errorOf(client.flush()), errorOf(client.close())];
  await server.close();
  for (const error of await Promise.all([...waiting, ...others])) expect(error.code).toBe("closed");
  expect(await textsOf(server)).toEqual([""]);
});

test("a peer that takes nothing for too long ends the connection", async () => {
  const { client } = await startPair({ stallTimeoutMs: 50 });
  await client.send(new Uint8Array(8 * MIB));
  expect((await errorOf(client.send("waits"))).code).toBe("stalled");
});

test("a restarted listener is reported, with the number of messages in doubt", async () => {
  const { client, server, relay, events } = await startPair();
  await Promise.all([server.send("old"), server.flush(), client.send("confirmed"), client.flush()]);
  const restarted = await startListener();
  relay.onFrame = ({ index, pass }) => index < OPENING_FRAMES && pass();
  await Promise.all([client.send("in doubt"), client.send("too")]);
  relay.target = restarted.port;
  relay.cut();
  expect(await errorOf(client.flush())).toMatchObject({ code: "peer-restarted", unconfirmed: 2 });
  expect((await client.receive())?.text).toBe("old");
  for (const call of [() => client.receive(), () => client.send("late"), () => client.close()]) {
    expect((await errorOf(call())).message).toContain("The last 2 messages may not have arrived.");
  }
  await events.find(is("failed"));
  expect(restarted.accepted.all).toEqual([]);
});

test("a connection that does not come back is lost at both ends", async () => {
  const { client, server, relay, events, serverEvents } = await startPair();
  relay.onFrame = ({ cut }) => cut();
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  await client.send("in doubt");
  await Promise.all([events, serverEvents].map((log) => log.find(is("interrupted"))));
  vi.advanceTimersByTime(600_000);
  vi.useRealTimers();
  expect(await errorOf(client.close())).toMatchObject({ code: "lost", unconfirmed: 1 });
  expect(await errorOf(server.receive())).toMatchObject({ code: "lost", unconfirmed: 0 });
});

test("a close survives a cut at each of its frames", async () => {
  for (let frames = 0; frames < 5; frames++) {
    const { client, server, relay } = await startPair();
    let left = frames;
    relay.onFrame = ({ pass, cut }) => (left-- === 0 ? cut() : pass());
    await client.send("last");
    const closing = client.close();
    expect(await textsOf(server)).toEqual(["last"]);
    await closing;
  }
});

test("a bulk that the program changes too early is reported, and not delivered", async () => {
  const { client, server } = await startPair();
  const bulk = pattern(1, 100_000);
  await client.sendBulk("", bulk);
  bulk.fill(0);
  expect(await errorOf(client.flush())).toMatchObject({ code: "bulk-changed", unconfirmed: 1 });
  expect((await errorOf(server.receive())).code).toBe("aborted");
});

test("a bulk stays as it is until it is released, and then its memory is used again", async () => {
  const { client, server } = await startPair();
  const carry = async (seed: number) => {
    await client.sendBulk("", pattern(seed, 100_000));
    return (await server.receive()) ?? expect.fail();
  };
  const kept = await carry(1);
  const released = await carry(2);
  const memory = released.bulk.buffer;
  released.release();
  released.release();
  const third = await carry(3);
  const fourth = await carry(4);
  expect(third.bulk.buffer === memory).toBe(true);
  expect([same(kept.bulk, pattern(1, 1e5)), same(third.bulk, pattern(3, 1e5))]).toEqual([true, true]);
  expect(same(fourth.bulk, pattern(4, 1e5))).toBe(true);
});

test("a handler that throws aborts its connection, and the listener continues", async () => {
  const errors = new Log<unknown>();
  const { port } = await startListener({ onError: errors.add }, () => Promise.reject(new Error("oops")));
  for (const nth of [0, 1]) {
    expect((await errorOf((await dial(port)).receive())).code).toBe("aborted");
    expect(await errors.find(undefined, nth)).toMatchObject({ message: "oops" });
  }
});

test("closing a listener delivers what its connections have sent", async () => {
  const { client, server, listener, relay } = await startPair();
  await server.send("last");
  relay.cut();
  await listener.close();
  expect(await textsOf(client)).toEqual(["last"]);
});
