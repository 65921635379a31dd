/** What can go wrong while a transport listens or connects. */
import { FRAME_CHANNEL, FRAME_CONSENSUS } from "@sealane/wire/messages";
import { expect, onTestFinished, test } from "vitest";
import { TransportError } from "../src/index.js";
import { tcp } from "../src/tcp.js";
import { testId } from "../src/testing/test-node.js";
import { frameBytes, OWN_HOST, TcpWorld, until } from "./support/tcp-world.js";

const ALICE = testId("a");
const BOB = testId("b");
const HELLO = Uint8Array.of(1, 2, 3);
const world = new TcpWorld();

const listenAt = (host: string, port: number): Promise<unknown> =>
  tcp({ self: ALICE, listen: { host, port }, onFrame: () => "unproven" });

test("a port that is in use gives address-in-use and says what to do", async () => {
  const bob = await world.node(BOB);
  const port = Number(bob.address.split(":")[1]);
  const failure = await listenAt("127.0.0.1", port).catch((error: unknown) => error);
  expect(failure).toBeInstanceOf(TransportError);
  expect(failure).toMatchObject({ code: "address-in-use", cause: { code: "EADDRINUSE" } });
  expect(String(failure)).toContain(`127.0.0.1:${port} is already in use`);
});

test.each([
  ["a port out of range", "127.0.0.1", 65_536],
  ["a port that is not a number", "127.0.0.1", Number.NaN],
  ["an empty host", "", 0],
  ["an address of another machine", "192.0.2.1", 0],
])("listening on %s is bad-address", async (_, host, port) => {
  await expect(listenAt(host, port)).rejects.toMatchObject({ name: "TransportError", code: "bad-address" });
});

test("a limit that is not positive is refused", async () => {
  const options = { self: ALICE, listen: { host: "127.0.0.1", port: 0 }, onFrame: () => "unproven" as const };
  await expect(tcp({ ...options, frameBytesMax: 0 })).rejects.toBeInstanceOf(RangeError);
  await expect(tcp({ ...options, keepaliveMs: Number.NaN })).rejects.toBeInstanceOf(RangeError);
});

test.each(["", "nowhere", "host:", "127.0.0.1:99999", "http://x:1/"])("setPeer refuses %j", async (address) => {
  const alice = await world.node(ALICE);
  expect(() => alice.transport.setPeer(BOB, address)).toThrow(expect.objectContaining({ code: "bad-address" }));
  expect(alice.transport.peers()).toEqual([]);
});

test("a peer that is down is tried again until it is reached", async () => {
  const alice = await world.node(ALICE);
  const address = await world.deadAddress();
  alice.transport.setPeer(BOB, address);
  expect(alice.transport.send(BOB, FRAME_CONSENSUS, [HELLO])).toBe(true);
  await until(() => alice.happened("closed").length >= 3);
  expect(alice.happened("closed")[0]).toMatchObject({
    peer: BOB,
    reason: "dial-failed",
    cause: { code: "ECONNREFUSED" },
  });
  // the waiting frame was lost with the first attempt
  expect(alice.link(BOB)?.dropped.noPath).toBe(1);
  const port = Number(address.split(":")[1]);
  const bob = await world.node(BOB, { listen: { host: OWN_HOST, port } });
  await until(() => alice.happened("connected").length === 1);
  alice.transport.send(BOB, FRAME_CONSENSUS, [HELLO]);
  await until(() => bob.received.length === 1);
});

test("an attempt to connect ends after its timeout", async () => {
  const alice = await world.node(ALICE, { dialTimeoutMs: 1 });
  const listener = await world.listener();
  alice.transport.setPeer(BOB, listener.address);
  // Blocks the event loop until the timeout, as if the network were slow.
  const startMs = performance.now();
  while (performance.now() - startMs < 3);
  await until(() => alice.happened("closed").length >= 1);
  expect(alice.happened("closed")[0]).toMatchObject({ reason: "dial-timeout" });
});

test("only a limited number of bytes waits for a connection", async () => {
  const alice = await world.node(ALICE, { bufferBytesMax: 10_000 });
  const bob = await world.node(BOB);
  alice.transport.setPeer(BOB, bob.address);
  const results = Array.from({ length: 12 }, () => alice.transport.send(BOB, FRAME_CONSENSUS, [new Uint8Array(1000)]));
  expect(results.filter(Boolean)).toHaveLength(9);
  expect(alice.link(BOB)).toMatchObject({ dialled: "dialling", dropped: { bufferFull: 3 } });
  await until(() => bob.received.length === 9);
});

test("a connection that breaks is made again", async () => {
  const alice = await world.node(ALICE);
  const listener = await world.listener();
  alice.transport.setPeer(BOB, listener.address);
  await until(() => listener.accepted.length === 1);
  listener.accepted[0]?.socket.resetAndDestroy();
  await until(() => listener.accepted.length === 2);
  expect(alice.happened("closed")[0]).toMatchObject({ reason: "failed", cause: { code: "ECONNRESET" } });
  listener.accepted[1]?.socket.end();
  await until(() => listener.accepted.length === 3);
  expect(alice.happened("closed")[1]).toMatchObject({ reason: "ended" });
});

test("a frame handler that throws closes the connection, and the program gets its error", async () => {
  const errors = [];
  const alice = await world.node(ALICE, { onError: (error) => errors.push(error) });
  const failure = new Error("the handler has a bug");
  alice.verdict = () => {
    throw failure;
  };
  const raw = await world.dial(alice);
  raw.socket.write(
    new Uint8Array([...frameBytes(FRAME_CHANNEL, BOB, HELLO), ...frameBytes(FRAME_CHANNEL, BOB, HELLO)]),
  );
  await until(() => raw.closed);
  expect(alice.happened("closed")).toMatchObject([{ reason: "handler-failed", cause: failure }]);
  expect([alice.received.length, errors]).toEqual([1, [failure]]);
});

test("without `onError`, the error of a frame handler is an uncaught exception", async () => {
  const uncaught = Promise.withResolvers();
  process.setUncaughtExceptionCaptureCallback(uncaught.resolve);
  onTestFinished(() => process.setUncaughtExceptionCaptureCallback(null));
  const alice = await world.node(ALICE);
  const failure = new Error("the disk is full");
  alice.verdict = () => {
    throw failure;
  };
  (await world.dial(alice)).socket.write(frameBytes(FRAME_CHANNEL, BOB, HELLO));
  expect(await uncaught.promise).toBe(failure);
});

test("close ends in time even if a peer does not read", async () => {
  const alice = await world.node(ALICE, { closeTimeoutMs: 20, bufferBytesMax: 64 * 1024 * 1024 });
  alice.verdict = () => "authentic";
  const raw = await world.dial(alice);
  raw.frame(FRAME_CHANNEL, BOB, HELLO);
  await until(() => alice.link(BOB)?.accepted === "authentic");
  raw.socket.pause();
  for (let index = 0; index < 800; index++) alice.transport.send(BOB, FRAME_CONSENSUS, [new Uint8Array(60_000)]);
  expect(alice.link(BOB)?.bufferedBytes).toBeGreaterThan(0);
  await alice.transport.close();
  expect(alice.transport.peers()).toEqual([]);
});

test("close ends an attempt to connect", async () => {
  const alice = await world.node(ALICE);
  const listener = await world.listener();
  alice.transport.setPeer(BOB, listener.address);
  await alice.transport.close();
  alice.transport.setPeer(BOB, listener.address);
  expect(alice.happened("closed")).toMatchObject([{ reason: "closing" }]);
  expect(alice.transport.peers()).toEqual([]);
});
