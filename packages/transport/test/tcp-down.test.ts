/** When a transport reports that a peer is down. */
import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import { errorCode, fieldsOf, type NodeId } from "@sealane/wire";
import { FRAME_CONSENSUS } from "@sealane/wire/messages";
import { expect, onTestFinished, test } from "vitest";
import { testId } from "../src/testing/test-node.js";
import { TcpWorld, until } from "./support/tcp-world.js";

const ALICE = testId("a");
const BOB = testId("b");
/** With these pauses, only the attempts right after a connection happen. */
const NO_RETRIES = { dialBackoff: { minMs: 600_000, maxMs: 600_000 } };
const world = new TcpWorld();

async function watching(options = {}) {
  const down: NodeId[] = [];
  const alice = await world.node(ALICE, { onPeerDown: (peer) => down.push(peer), ...options });
  const refusals = () =>
    alice.happened("closed").filter((event) => errorCode(fieldsOf(event).cause) === "ECONNREFUSED").length;
  return { alice, down, refusals };
}

async function listening(onSocket: (socket: Socket) => void) {
  const server = createServer((socket) => onSocket(socket.on("error", () => {}))).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  return { server, address: `127.0.0.1:${fieldsOf(server.address()).port}` };
}

test("a peer whose connection ends and whose address refuses is reported without a pause", async () => {
  const { alice, down } = await watching(NO_RETRIES);
  const bob = await world.node(BOB);
  alice.transport.setPeer(BOB, bob.address);
  await until(() => bob.happened("accepted").length === 1 && alice.happened("connected").length === 1);
  await bob.transport.close();
  await until(() => down.length > 0);
  expect(down).toEqual([BOB]);
});

test("an address that has never accepted a connection shows nothing", async () => {
  const { alice, down, refusals } = await watching();
  alice.transport.setPeer(BOB, await world.deadAddress());
  await until(() => refusals() >= 3);
  expect(down).toEqual([]);
});

test("connections that are accepted and then reset show nothing, and are not repeated for ever", async () => {
  const { alice, down } = await watching(NO_RETRIES);
  const { address } = await listening((socket) => socket.once("data", () => socket.resetAndDestroy()));
  alice.transport.setPeer(BOB, address);
  await until(() => alice.happened("closed").length === 4);
  await new Promise((resolve) => setTimeout(resolve, 50));
  expect([down, alice.happened("dialling").length]).toEqual([[], 4]);
});

test("a peer is reported only once its own connection has ended too", async () => {
  const { alice, down, refusals } = await watching({ keepaliveMs: 600_000 });
  alice.verdict = () => "authentic";
  const fromBob = await world.dial(alice);
  fromBob.frame(FRAME_CONSENSUS, BOB, Uint8Array.of(1));
  await until(() => alice.happened("authenticated").length === 1);
  const { server, address } = await listening((socket) =>
    socket.once("data", () => {
      server.close();
      socket.destroy();
    }),
  );
  alice.transport.setPeer(BOB, address);
  await until(() => refusals() >= 2);
  expect(down).toEqual([]);
  fromBob.socket.destroy();
  await until(() => down.length > 0);
});
