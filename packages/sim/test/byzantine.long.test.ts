/**
 * A member of the service sends authentic messages with wrong contents. The other nodes must
 * neither throw an error nor lose committed data. (The threat model does not cover members that lie
 * about their entries or votes.)
 */
import { VIEW_MAX } from "@sealane/wire";
import { type ConsensusMessage, decodeConsensus } from "@sealane/wire/messages";
import * as fc from "fast-check";
import { afterAll, afterEach, expect, test } from "vitest";
import { OutputQueue } from "../../node/src/base/outputs.js";
import { Peers } from "../../node/src/core/peers/peers.js";
import { putAtPrimary, readFrom, startCluster } from "./support.js";

/** Returns the bytes to send instead of a message. */
type Forging = (message: ConsensusMessage, header: Uint8Array) => Uint8Array;
const forge = { next: undefined as Forging | undefined };

// A node seals the forged header, and then sends it in place of the true one.
const forgedHeaders = new WeakMap<Uint8Array, Uint8Array>();
const { seal } = Peers.prototype;
const { push } = OutputQueue.prototype;
Peers.prototype.seal = function (to, header, nowMs) {
  const sealed = forge.next?.(decodeConsensus(header).message, header) ?? header;
  forgedHeaders.set(header, sealed);
  return seal.call(this, to, sealed, nowMs);
};
OutputQueue.prototype.push = function (output) {
  if (output.type !== "transmit") return push.call(this, output);
  return push.call(this, { ...output, parts: output.parts.map((part) => forgedHeaders.get(part) ?? part) });
};

afterEach(() => {
  forge.next = undefined;
});
afterAll(() => {
  Peers.prototype.seal = seal;
  OutputQueue.prototype.push = push;
});

const word = fc.oneof(
  fc.bigInt({ min: 0n, max: 40n }),
  fc.constantFrom(2n ** 31n - 1n, 2n ** 31n, 2n ** 32n, 2n ** 53n - 1n, 2n ** 53n, 2n ** 63n, 2n ** 64n - 1n),
);
/** Changes a field of eight bytes, a single byte, the length, or the whole message. */
const forgery = fc.oneof(
  { weight: 4, arbitrary: fc.record({ how: fc.constant("field" as const), at: fc.nat(8), value: word }) },
  { weight: 2, arbitrary: fc.record({ how: fc.constant("byte" as const), at: fc.nat(100), value: fc.nat(255) }) },
  { weight: 1, arbitrary: fc.record({ how: fc.constant("length" as const), bytes: fc.nat(120) }) },
  { weight: 1, arbitrary: fc.record({ how: fc.constant("bytes" as const), bytes: fc.uint8Array({ maxLength: 120 }) }) },
);
type Forgery = typeof forgery extends fc.Arbitrary<infer T> ? T : never;

function forged(header: Uint8Array, with_: Forgery): Uint8Array {
  if (with_.how === "bytes") return with_.bytes;
  if (with_.how === "length") {
    const bytes = new Uint8Array(with_.bytes);
    bytes.set(header.subarray(0, with_.bytes));
    return bytes;
  }
  const bytes = header.slice();
  if (with_.how === "byte") bytes[with_.at % bytes.length] = with_.value;
  else if (with_.at * 8 + 8 <= bytes.length) new DataView(bytes.buffer).setBigUint64(with_.at * 8, with_.value, true);
  return bytes;
}

test.each([
  ["append-entries", ["append-entries"]],
  ["answers and vote requests", ["append-entries-response", "request-vote", "request-vote-response"]],
])("forged %s do not stop a node or change committed data", async (_, kinds) => {
  await fc.assert(
    fc.property(fc.array(forgery, { minLength: 1, maxLength: 12 }), fc.nat(1_000), (forgeries, seed) => {
      const { cluster } = startCluster(seed, 2);
      const { nodes } = cluster;
      putAtPrimary(cluster, "k");
      cluster.run(300);
      const committed = nodes.map((node) => node.committed);
      let turn = 0;
      forge.next = (message, header) => {
        const next = forgeries[turn++ % forgeries.length];
        return next === undefined || turn % 3 === 0 || !kinds.includes(message.type) ? header : forged(header, next);
      };
      // The run fails when a node throws, or when the nodes commit different entries.
      cluster.run(4_000);
      forge.next = undefined;
      expect(turn).toBeGreaterThan(5);
      for (const [index, node] of nodes.entries()) {
        expect(node.isUp).toBe(true);
        expect(node.committed).toBeGreaterThanOrEqual(committed[index] ?? 0);
        const state = node.state(cluster.nowMs);
        expect(Number(state?.committed.split(".")[1])).toBeLessThanOrEqual(state?.lastSeqno ?? 0);
        expect(state?.view).toBeLessThanOrEqual(VIEW_MAX);
        expect(readFrom(cluster, node, "k")).toBe(1);
      }
    }),
    { numRuns: 30, seed: 1 },
  );
});
