import { expect, test } from "vitest";
import { createCredentials, listen, MESSAGE_BYTES_MAX } from "../../src/tcp.js";
import { errorOf, is, pattern, same, startPair, textsOf } from "./pair.js";
import { passAll } from "./relay.js";

test("each end knows the other's name, and close delivers what was sent before it", async () => {
  const { client, server } = await startPair();
  expect([client.peer.name, server.peer.name]).toEqual(["server", "client"]);
  await server.send("ahoy");
  expect((await client.receive())?.text).toBe("ahoy");
  await Promise.all([client.send("één"), client.send(""), client.send("3"), client.close()]);
  expect(await textsOf(server)).toEqual(["één", "", "3"]);
  await server.close();
  for (const end of [client, server]) expect((await errorOf(end.send("late"))).code).toBe("closed");
});

test("the path sees a bulk, but neither its header nor a message", async () => {
  const { client, server, relay } = await startPair();
  const seen: Buffer[] = [];
  relay.onFrame = ({ frame, pass }) => {
    seen.push(frame);
    pass();
  };
  const message = pattern(1, 40);
  const header = pattern(2, 40).reverse();
  const bulk = Buffer.alloc(40, "bulk");
  await Promise.all([client.send(message), client.sendBulk(header, bulk), client.flush()]);
  expect([message, header, bulk].map((bytes) => Buffer.concat(seen).includes(Buffer.from(bytes)))).toEqual([
    false,
    false,
    true,
  ]);
  expect(await server.receive()).toMatchObject({ data: message, bulk: new Uint8Array(0) });
  expect(await server.receive()).toMatchObject({ data: header, bulk: new Uint8Array(bulk) });
});

test("a bulk that is changed on the way is never delivered, and is sent again", async () => {
  const { client, server, relay, serverEvents } = await startPair();
  const bulk = pattern(1, 5000);
  relay.onFrame = ({ frame, pass }) => {
    if (frame.length > bulk.length) {
      frame.fill(0, frame.length - 10);
      relay.onFrame = passAll;
    }
    pass();
  };
  await client.sendBulk("header", bulk);
  expect(same((await server.receive())?.bulk, bulk)).toBe(true);
  expect(await serverEvents.find(is("interrupted"))).toMatchObject({ error: { code: "interrupted" } });
});

test("what is sent while the connection is broken waits, and arrives once", async () => {
  const { client, server, relay, events, accepted } = await startPair();
  // The first message arrives, but its sender does not learn that.
  relay.onFrame = ({ to, pass }) => to === "listener" && pass();
  await client.send("before");
  expect((await server.receive())?.text).toBe("before");
  relay.onFrame = ({ cut }) => cut();
  relay.cut();
  await events.find(is("interrupted"));
  await Promise.all([client.send("during"), server.send("back")]);
  relay.onFrame = passAll;
  await client.close();
  expect([await textsOf(server), await textsOf(client)]).toEqual([["during"], ["back"]]);
  expect(events.all.map(({ type }) => type)).toEqual(["interrupted", "reconnected"]);
  expect(accepted.all).toHaveLength(1);
});

test("a wrong argument is refused, and the connection continues", async () => {
  const { client, server } = await startPair();
  await expect(client.send(JSON.parse("{}"))).rejects.toThrow(TypeError);
  await expect(client.sendBulk("x", new Uint8Array(MESSAGE_BYTES_MAX))).rejects.toThrow(RangeError);
  await Promise.all([client.send("fine"), client.close()]);
  expect(await textsOf(server)).toEqual(["fine"]);
});

test("two programs of this release meet `requirePostQuantum`, and report nothing", async () => {
  const { client, server, events, serverEvents } = await startPair({ requirePostQuantum: true });
  await client.send("hello");
  expect((await server.receive())?.text).toBe("hello");
  expect([events.all, serverEvents.all]).toEqual([[], []]);
  await expect(startPair({ requirePostQuantum: false })).rejects.toThrow("must be true");
});

test.each([
  [{ peers: ["backup"] }, 'listen has no option "peers"'],
  [{ peer: undefined }, "leave it out"],
  [{ connectTimeoutMs: 1 }, 'listen has no option "connectTimeoutMs"'],
])("a listener with %o does not start", async (mistake, message) => {
  const { server: credentials } = createCredentials("server");
  await expect(listen({ port: 0, credentials, ...mistake }, () => {})).rejects.toThrow(message);
});
