/** Which connections two nodes keep and use. `src/tcp/route.ts` has the rules. */
import { createServer } from "node:net";
import type { NodeId } from "@sealane/wire";
import { FRAME_CHANNEL, FRAME_CONSENSUS, FRAME_FORWARDED } from "@sealane/wire/messages";
import { expect, onTestFinished, test, vi } from "vitest";
import { encodeLinkFrame } from "../src/tcp/link-frame.js";
import { type TestNode, testId } from "../src/testing/test-node.js";
import { type RawPeer, TcpWorld, until } from "./support/tcp-world.js";

const ALICE = testId("a");
const BOB = testId("b");
const CAROL = testId("c");
const HELLO = Uint8Array.of(1, 2, 3);
const world = new TcpWorld();

const closedReasons = (node: TestNode): string[] =>
  node.events.flatMap((event) => (event.type === "closed" ? [event.reason] : []));

/**
 * Calls a frame authentic if its payload starts with 0xaa. This stands for a channel.
 */
const trustMarked = (node: TestNode): void => {
  node.verdict = ({ payload }) => (payload[0] === 0xaa ? "authentic" : "unproven");
};
const PROOF = Uint8Array.of(0xaa);

async function knowEachOther(alice: TestNode, bob: TestNode): Promise<void> {
  alice.transport.setPeer(BOB, bob.address);
  bob.transport.setPeer(ALICE, alice.address);
  const settled = (node: TestNode, peer: NodeId): boolean => {
    node.transport.send(peer, FRAME_CONSENSUS, [PROOF]);
    const link = node.link(peer);
    return link?.dialled === "authentic" && link.accepted === "authentic" && link.sendsOn === "accepted";
  };
  // Both must keep sending until both have settled.
  await until(() => [settled(alice, BOB), settled(bob, ALICE)].every(Boolean));
}

test("two nodes that connect to each other each send on the connection that the receiver made", async () => {
  const alice = await world.node(ALICE);
  const bob = await world.node(BOB);
  trustMarked(alice);
  trustMarked(bob);
  await knowEachOther(alice, bob);
  await until(() => {
    alice.transport.send(BOB, FRAME_CONSENSUS, [PROOF]);
    return alice.link(BOB)?.carriesLarge === true;
  });
  bob.received.length = 0;
  for (let index = 0; index < 100; index++) alice.transport.send(BOB, FRAME_CONSENSUS, [Uint8Array.of(index)]);
  await until(() => bob.received.length >= 100);
  // Now each side uses only one connection, so frames arrive in order.
  expect(bob.received.slice(-100).map(({ payload }) => payload[0])).toEqual([...Array(100).keys()]);
  expect([...closedReasons(alice), ...closedReasons(bob)]).toEqual([]);
});

test("a stranger who claims a peer's id neither replaces the peer nor gets its frames", async () => {
  const alice = await world.node(ALICE);
  const bob = await world.node(BOB);
  trustMarked(alice);
  trustMarked(bob);
  await knowEachOther(alice, bob);
  const impostor = await world.dial(alice);
  impostor.frame(FRAME_CHANNEL, BOB, HELLO);
  await until(() => alice.received.some(({ payload }) => payload.length === HELLO.length));
  const before = bob.received.length;
  for (let index = 0; index < 50; index++) alice.transport.send(BOB, FRAME_CONSENSUS, [PROOF]);
  await until(() => bob.received.length >= before + 50);
  expect(impostor.received).toHaveLength(0);
  expect(closedReasons(alice)).toEqual([]);
});

test("a stranger gets nothing while this side's own connection exists, even if that is not proven either", async () => {
  const alice = await world.node(ALICE);
  const bob = await world.node(BOB);
  alice.transport.setPeer(BOB, bob.address);
  await until(() => alice.happened("connected").length === 1);
  const impostor = await world.dial(alice);
  impostor.frame(FRAME_CHANNEL, BOB, HELLO);
  await until(() => alice.link(BOB)?.accepted === "claimed");
  for (let index = 0; index < 100; index++) alice.transport.send(BOB, FRAME_CONSENSUS, [HELLO]);
  await until(() => bob.received.length === 100);
  expect(impostor.received).toHaveLength(0);
});

test("a newer connection of a peer replaces the older one only when it is authentic", async () => {
  const alice = await world.node(ALICE);
  trustMarked(alice);
  const older = await world.dial(alice);
  older.frame(FRAME_CHANNEL, BOB, PROOF);
  await until(() => alice.link(BOB)?.accepted === "authentic");
  const newer = await world.dial(alice);
  newer.frame(FRAME_CHANNEL, BOB, HELLO);
  await until(() => alice.received.length === 2);
  older.received = new Uint8Array(0);
  alice.transport.send(BOB, FRAME_CONSENSUS, [HELLO]);
  await until(() => older.received.length > 0);
  expect(newer.received).toHaveLength(0);
  expect(closedReasons(alice)).toEqual([]);

  newer.frame(FRAME_CHANNEL, BOB, PROOF);
  await until(() => older.closed);
  expect(closedReasons(alice)).toEqual(["replaced"]);
  newer.received = new Uint8Array(0);
  alice.transport.send(BOB, FRAME_CONSENSUS, [HELLO]);
  await until(() => newer.received.length > 0);
});

test("a restarted peer is answered after its old connection has fallen silent", async () => {
  const alice = await world.node(ALICE, { keepaliveMs: 20 });
  trustMarked(alice);
  const hanging = await world.dial(alice);
  hanging.frame(FRAME_CHANNEL, BOB, encodeLinkFrame({ confirms: false }));
  hanging.frame(FRAME_CHANNEL, BOB, PROOF);
  await until(() => alice.link(BOB)?.accepted === "authentic");
  // The old connection sent link frames, so it is closed after five silent periods. Then the new
  // one is used.
  const restarted = await world.dial(alice);
  restarted.frame(FRAME_CHANNEL, BOB, HELLO);
  await until(() => hanging.closed);
  expect(closedReasons(alice)).toEqual(["silent"]);
  alice.transport.send(BOB, FRAME_CHANNEL, [HELLO]);
  await until(() => restarted.received.length > 0);
});

test("a frame with another sender than before closes the connection", async () => {
  const alice = await world.node(ALICE);
  trustMarked(alice);
  const raw = await world.dial(alice);
  raw.frame(FRAME_CHANNEL, BOB, PROOF);
  raw.frame(FRAME_CHANNEL, CAROL, PROOF);
  await until(() => raw.closed);
  expect(closedReasons(alice)).toEqual(["sender-mismatch"]);
  expect(alice.received.map(({ from }) => from)).toEqual([BOB]);
  expect(alice.transport.peers()).toEqual([]);
});

test("a frame with the receiver's own id closes the connection", async () => {
  const alice = await world.node(ALICE);
  const raw = await world.dial(alice);
  raw.frame(FRAME_CHANNEL, ALICE, HELLO);
  await until(() => raw.closed);
  expect(closedReasons(alice)).toEqual(["sender-mismatch"]);
  expect(alice.received).toHaveLength(0);
});

test("a connection to the wrong node is closed, and tried again later", async () => {
  const alice = await world.node(ALICE);
  const carol = await world.node(CAROL);
  alice.transport.setPeer(BOB, carol.address);
  alice.transport.send(BOB, FRAME_FORWARDED, [HELLO]);
  carol.verdict = ({ from }) => {
    carol.transport.send(from, FRAME_FORWARDED, [HELLO]);
    return "unproven";
  };
  await until(() => closedReasons(alice).includes("sender-mismatch"));
  await until(() => alice.happened("dialling").length >= 2);
  expect(alice.received).toHaveLength(0);
});

test("a wrong address does not swallow frames while the peer has its own connection", async () => {
  const alice = await world.node(ALICE, { keepaliveMs: 20 });
  const bob = await world.node(BOB);
  trustMarked(alice);
  trustMarked(bob);
  const blackHole = await world.listener();
  alice.transport.setPeer(BOB, blackHole.address);
  await until(() => blackHole.accepted.length === 1);
  bob.transport.setPeer(ALICE, alice.address);
  await until(() => {
    bob.transport.send(ALICE, FRAME_CONSENSUS, [PROOF]);
    return alice.link(BOB)?.accepted === "authentic";
  });
  let sent = 0;
  await until(() => {
    if (bob.received.length === 0) sent += Number(alice.transport.send(BOB, FRAME_CONSENSUS, [HELLO]));
    return bob.received.length > 0;
  });
  expect(alice.link(BOB)).toMatchObject({ dialled: "connected", sendsOn: "accepted" });
  expect(sent).toBeGreaterThan(0); // the probation was used
});

test("at most four connections without proof may claim one id", async () => {
  const alice = await world.node(ALICE);
  const raws: RawPeer[] = [];
  for (let index = 0; index < 6; index++) {
    const raw = await world.dial(alice);
    raw.frame(FRAME_CHANNEL, BOB, HELLO);
    await until(() => alice.received.length === index + 1);
    raws.push(raw);
  }
  await until(() => raws[0]?.closed === true && raws[1]?.closed === true);
  expect(closedReasons(alice)).toEqual(["crowded-out", "crowded-out"]);
  expect(raws.slice(2).some(({ closed }) => closed)).toBe(false);
});

test("the number of connections without proof is limited, and authentic ones do not count", async () => {
  const alice = await world.node(ALICE, { unprovenConnections: { total: 3, perNetwork: 3, perPeer: 2 } });
  trustMarked(alice);
  const proven = await world.dial(alice);
  proven.frame(FRAME_CHANNEL, BOB, PROOF);
  await until(() => alice.happened("authenticated").length === 1);
  const silent: RawPeer[] = [];
  for (let index = 0; index < 5; index++) {
    silent.push(await world.dial(alice));
    await until(() => alice.happened("accepted").length === index + 2);
  }
  await until(() => silent[0]?.closed === true && silent[1]?.closed === true);
  expect(closedReasons(alice)).toEqual(["crowded-out", "crowded-out"]);
  expect(proven.closed).toBe(false);
});

test("a link frame names its sender, and is not delivered to the frame handler", async () => {
  const alice = await world.node(ALICE);
  const bob = await world.node(BOB);
  alice.transport.setPeer(BOB, bob.address);
  await until(() => bob.happened("claimed").length === 1);
  expect(bob.received).toHaveLength(0);

  const carol = await world.node(CAROL, { keepaliveMs: 0 });
  const raw = await world.listener();
  carol.transport.setPeer(BOB, raw.address);
  await until(() => carol.happened("connected").length === 1);
  carol.transport.send(BOB, FRAME_CONSENSUS, [HELLO]);
  await until(() => (raw.accepted[0]?.received.length ?? 0) >= 84 + HELLO.length);
  expect(raw.accepted[0]?.received.slice(84)).toEqual(HELLO);
});

test("a dialled connection on which nothing ever arrives is given up, and dialled again", async () => {
  const alice = await world.node(ALICE, { keepaliveMs: 5 });
  const swallowing = await world.listener();
  alice.transport.setPeer(BOB, swallowing.address);
  await until(() => swallowing.accepted.length >= 2);
  expect(closedReasons(alice)[0]).toBe("silent");
});

test("idle connections of two nodes stay open", async () => {
  const options = { keepaliveMs: 5 };
  const alice = await world.node(ALICE, options);
  const bob = await world.node(BOB, options);
  alice.transport.setPeer(BOB, bob.address);
  await until(() => bob.happened("claimed").length === 1);
  // A connection without any frame is closed after ten periods. The idle one has survived them too.
  const silent = await world.dial(bob);
  await until(() => silent.closed);
  expect(closedReasons(bob)).toEqual(["silent"]);
  expect(closedReasons(alice)).toEqual([]);
});

test("a dialled connection sends small frames at once, and the system checks it when it is idle", async () => {
  // Node.js tells nobody the options of a socket, so this watches the class of all TCP handles.
  const server = createServer().listen(0, "127.0.0.1");
  await until(() => server.listening);
  const handles = Object.getPrototypeOf(server._handle);
  server.close();
  const spies = ["setNoDelay", "setKeepAlive"].map((name) => vi.spyOn(handles, name));
  onTestFinished(() => vi.restoreAllMocks());
  const nodes = [await world.node(ALICE), await world.node(BOB)];
  for (const node of nodes) trustMarked(node);
  await knowEachOther(...nodes);
  // Two connections have four ends.
  for (const spy of spies) expect(spy.mock.calls.map(([isOn]) => isOn)).toEqual([true, true, true, true]);
});
