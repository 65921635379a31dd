/** How a primary with windows brings a peer up to date (docs/spec/consensus.md §7.7). */
import { describe, expect, test } from "vitest";
import { SIZED_BYTES_MIN } from "../src/log/entry-sizes.js";
import {
  a,
  appendEntries,
  Bench,
  b,
  c,
  ELECTION_TIMEOUT_MS,
  HEARTBEAT_MS,
  log,
  response,
  sent,
} from "./support/bench.js";

/** The messages to `b`, each as "prevSeqno-seqno". */
const ranges = (messages) =>
  messages
    .flatMap(({ to, message }) => (to === b && message.type === "append-entries" ? message : []))
    .map(({ prevSeqno, seqno }) => `${prevSeqno}-${seqno}`)
    .join(" ");

const ENTRIES = log("2 2s 2 2s 2 2s 2 2s 2 2s 2 2s", [a, b, c]);
/** A message takes one entry, and a window four. */
const LIMITS = { eagerSend: true, messageBytesMax: 100, inFlightBytesMax: 400 };

function primary(options = {}, entries = ENTRIES) {
  const node = Bench.primary(a, entries, [c], { commit: 12, ...LIMITS, ...options });
  return {
    node,
    nack: (at) => ranges(node.receive(b, response(2, at, false))),
    ack: (at) => ranges(node.receive(b, node.ack(at))),
    beat() {
      node.receive(c, node.ack(12));
      return ranges(node.tick(HEARTBEAT_MS));
    },
    loads: () => node.outputs.splice(0).filter(({ type }) => type === "load"),
    loaded: ({ token, from }, count) =>
      ranges(sent(node.handle({ type: "loaded", token, from, entryBytes: new Array(count).fill(100) }))),
  };
}

describe("after a refusal", () => {
  test("the primary probes at once, and sends a whole window when the peer agrees", () => {
    const { nack, ack, beat } = primary();
    expect(nack(2)).toBe("2-2");
    expect(beat()).toBe("2-2");
    expect(ack(2)).toBe("2-3 3-4 4-5 5-6");
    expect(ack(2)).toBe("");
    expect(beat()).toBe("6-6");
    expect(ack(4)).toBe("6-7 7-8");
  });

  test("the refusals of all messages behind a lost one cause one repetition", () => {
    const { nack, ack } = primary();
    nack(2);
    ack(2);
    expect(ack(3)).toBe("6-7");
    expect([nack(3), nack(3), nack(3)]).toEqual(["3-3", "", ""]);
    expect(ack(3)).toBe("3-4 4-5 5-6 6-7");
  });

  test("an old refusal repeats nothing, if the peer still takes what is on its way", () => {
    const { nack, ack } = primary();
    nack(2);
    ack(2);
    nack(2);
    expect(ack(3)).toBe("6-7");
  });

  test("a peer that always refuses an entry gets it once in a heartbeat", () => {
    const { nack, ack, beat } = primary();
    nack(2);
    ack(2);
    expect(nack(2)).toBe("");
    expect(beat()).toBe("2-2");
  });

  test("a peer that keeps refusing gets one message at a time, ever more rarely, until it takes it", () => {
    const { node, nack, ack, beat } = primary();
    const refusesAfter = () => node.replica.peers[0].refusesAfter;
    nack(2);
    const tries = [];
    for (let count = 0, beats = 0, sent = ack(2); count < 9; beats += 1, sent = beat()) {
      if (sent === "2-2") sent = ack(2);
      if (sent === "") continue;
      tries.push(`${beats}: ${sent}`);
      nack(2);
      [count, beats] = [count + 1, 0];
    }
    const whole = "2-3 3-4 4-5 5-6";
    const paused = [4, 8, 16, 32, 64, 64].map((beats) => `${beats}: 2-3`);
    expect(tries).toEqual([`0: ${whole}`, `1: ${whole}`, `1: ${whole}`, ...paused]);
    expect(refusesAfter()).toBe(2);
    ack(2);
    expect([ack(3), refusesAfter()]).toEqual(["3-4 4-5 5-6 6-7", undefined]);
  });

  test("a probe that gets no answer gives way to a question that every backup answers", () => {
    const { nack, beat } = primary();
    nack(2);
    const beats = Array.from({ length: ELECTION_TIMEOUT_MS / HEARTBEAT_MS }, beat);
    expect([beats[0], beats.at(-1)]).toEqual(["2-2", "12-12"]);
    expect(nack(8)).toBe("8-8");
  });

  test("the primary skips what a voter has from a snapshot", () => {
    const { nack, ack } = primary();
    nack(2);
    ack(2);
    expect(ack(10)).toBe("10-11 11-12");
    const probing = primary();
    probing.nack(2);
    expect(probing.ack(10)).toBe("10-11 11-12");
  });
});

describe("entries that are not in memory", () => {
  function loading() {
    const world = primary({ isInMemory: (at) => at > 8 });
    world.nack(2);
    expect(world.ack(2)).toBe("");
    const [load, ...more] = world.loads();
    expect([load, more]).toMatchObject([{ to: b, from: 3, through: 12, bytesMax: 400 }, []]);
    return { ...world, load };
  }

  test("count as sent only when the owner has read them", () => {
    const { load, loads, loaded, ack, beat } = loading();
    expect([beat(), loads()]).toEqual(["2-2", []]);
    expect(loaded(load, 3)).toBe("2-3 3-4 4-5");
    const [second] = loads();
    expect(second).toMatchObject({ from: 6, bytesMax: 100 });
    expect([loaded(second, 1), loads()]).toEqual(["5-6", []]);
    ack(6);
    expect(loaded(loads()[0], 2)).toBe("6-7 7-8 8-9 9-10");
  });

  test("are read again with the next heartbeat if that has failed, and not earlier", () => {
    const { node, load, loads, loaded, beat } = loading();
    expect(loaded(load, 0)).toBe("");
    node.handle({ type: "flush" });
    expect(loads()).toEqual([]);
    beat();
    expect(loads()).toMatchObject([{ from: 3 }]);
  });

  test("are not sent twice, nor after a refusal, nor in another role", () => {
    const twice = loading();
    expect([twice.loaded(twice.load, 1), twice.loaded(twice.load, 1)]).toEqual(["2-3", ""]);
    const refused = loading();
    refused.nack(2);
    expect(refused.loaded(refused.load, 1)).toBe("");
    const deposed = loading();
    deposed.node.receive(c, response(9, 12, false));
    expect(deposed.loaded(deposed.load, 1)).toBe("");
  });
});

describe("entries whose sizes the primary has forgotten", () => {
  const bytes = SIZED_BYTES_MIN / 4;
  const large = ENTRIES.map((entry) => ({ ...entry, bytes }));
  const limits = { messageBytesMax: bytes, inFlightBytesMax: 2 * bytes };

  test("are loaded, even if the owner has them in memory", () => {
    const { nack, ack, loads } = primary({ ...limits, isInMemory: () => true }, large);
    nack(0);
    expect([ack(0), loads()]).toMatchObject(["", [{ from: 1 }]]);
  });

  test("leave in one message at a time without isInMemory, which the owner may cut", () => {
    const { nack, ack, beat } = primary(limits, large);
    nack(0);
    expect(ack(0)).toBe("0-8"); // 9 to 12 have known sizes
    expect(beat()).toBe("8-8");
    expect(ack(3)).toBe("3-8");
    expect(ack(8)).toBe("8-9 9-10");
  });
});

describe("a backup with windows", () => {
  const answers = (messages) =>
    messages.map(({ message }) => `${message.success ? "ACK" : "NACK"} ${message.lastSeqno}`);

  test("sends a NACK only after the ACKs that wait for its disk", () => {
    const node = Bench.restored(b, ENTRIES.slice(0, 2), { ...LIMITS, durability: "durable" });
    expect(node.receive(a, ...appendEntries(2, ENTRIES, 2, 3))).toEqual([]);
    expect(node.receive(a, ...appendEntries(2, ENTRIES, 4, 5))).toEqual([]);
    expect(answers(node.persistAll())).toEqual(["ACK 3", "NACK 3"]);
  });

  test("takes the new entries of a repeated message that begins below its commit", () => {
    const node = Bench.restored(b, ENTRIES.slice(0, 5), { ...LIMITS, commit: 4 });
    expect(answers(node.receive(a, ...appendEntries(2, ENTRIES, 2, 8)))).toEqual(["ACK 8"]);
    expect(answers(node.receive(a, ...appendEntries(2, ENTRIES, 8, 9)))).toEqual(["ACK 9"]);
    // This message has other entries in the place of committed ones.
    const other = [...ENTRIES.slice(0, 2), ...log("3 3 3 3 3 3 3 3 3 3s").slice(2)];
    expect(answers(node.receive(a, ...appendEntries(3, other, 2, 10)))).toEqual(["ACK 4"]);
  });

  test("says how far it is when a message begins below its commit", () => {
    const node = Bench.restored(b, ENTRIES.slice(0, 10), { ...LIMITS, commit: 10 });
    expect(answers(node.receive(a, ...appendEntries(2, ENTRIES, 2, 2)))).toEqual(["ACK 10"]);
    expect(answers(node.receive(a, ...appendEntries(2, ENTRIES, 2, 3)))).toEqual(["ACK 10", "NACK 10"]);
    node.receive(a, ...appendEntries(2, ENTRIES, 10, 11));
    expect(answers(node.receive(a, ...appendEntries(2, ENTRIES, 2, 3)))).toEqual(["ACK 10"]);
  });
});
