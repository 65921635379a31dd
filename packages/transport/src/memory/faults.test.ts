/**
 * Faults that simulations use: broken connections, bandwidth, suspended nodes and attackers.
 */
import { FRAME_CONSENSUS, FRAME_FORWARDED } from "@sealane/wire/messages";
import { expect, test } from "vitest";
import { testId } from "../testing/test-node.js";
import type { LinkEvent, Transport } from "../transport.js";
import { type InMemoryNetwork, inMemoryNetwork } from "./network.js";

const A = testId("a");
const B = testId("b");

interface Side {
  readonly transport: Transport;
  readonly got: { readonly at: number; readonly from: string; readonly bytes: readonly number[] }[];
  readonly events: LinkEvent[];
}

function pair(): { network: InMemoryNetwork; a: Side; b: Side } {
  const network = inMemoryNetwork({ random: () => 0.5 });
  const side = (self: typeof A): Side => {
    const got: Side["got"] = [];
    const events: LinkEvent[] = [];
    const transport = network.transport({
      self,
      onFrame: ({ from, payload }) => {
        got.push({ at: network.nowMs, from, bytes: [...payload] });
        return "unproven";
      },
      onLink: (event) => events.push(event),
    });
    return { transport, got, events };
  };
  return { network, a: side(A), b: side(B) };
}

const send = ({ transport }: Side, to: typeof A, ...bytes: number[]): boolean =>
  transport.send(to, FRAME_CONSENSUS, [Uint8Array.from(bytes)]);

test("a connection that breaks during a frame loses it and all later ones, and both ends notice", () => {
  const { network, a, b } = pair();
  send(a, B, 1);
  network.setFaults({ reset: 1 });
  send(a, B, 2);
  network.setFaults({ reset: 0 });
  send(a, B, 3);
  network.advance(10);
  expect(b.got.map(({ bytes }) => bytes)).toEqual([[1]]);
  expect(network.counts.reset).toBe(1);
  for (const { events } of [a, b]) expect(events).toContainEqual(expect.objectContaining({ type: "closed" }));
  send(a, B, 4);
  network.advance(20);
  expect(b.got.at(-1)?.bytes).toEqual([4]);
});

test("with limited bandwidth a long frame delays the next one", () => {
  const { network, a, b } = pair();
  network.setFaults({ bytesPerMs: 10, delayMs: [0, 0] });
  a.transport.send(B, FRAME_CONSENSUS, [new Uint8Array(200)]);
  a.transport.send(B, FRAME_CONSENSUS, [new Uint8Array(200)]);
  network.advance(1_000);
  const [first, second] = b.got;
  expect(first?.at).toBeGreaterThan(20);
  expect(second?.at).toBe(2 * (first?.at ?? 0));
});

test("a new connection does not wait behind the frames that a broken one has lost", () => {
  const { network, a, b } = pair();
  network.setFaults({ bytesPerMs: 1, delayMs: [0, 0] });
  a.transport.send(B, FRAME_CONSENSUS, [new Uint8Array(50_000)]);
  network.reset(A, B);
  send(a, B, 1);
  network.advance(1_000);
  expect(b.got.map(({ bytes }) => bytes)).toEqual([[1]]);
});

test("a link that is fast again delivers its backlog, in order", () => {
  const { network, a, b } = pair();
  network.setFaults({ bytesPerMs: 0.001, delayMs: [1, 1] });
  for (const byte of [1, 2]) send(a, B, byte);
  network.setFaults({ bytesPerMs: Number.POSITIVE_INFINITY });
  send(a, B, 3);
  network.advance(1);
  expect(b.got.map(({ bytes }) => bytes)).toEqual([[1], [2], [3]]);
});

test("a suspended node gets all frames when it continues, and they fill the senders' buffers until then", () => {
  const { network, a, b } = pair();
  network.hold(B);
  send(a, B, 1);
  send(a, B, 2, 2);
  network.advance(50);
  expect(b.got).toEqual([]);
  expect(a.transport.peers()[0]?.bufferedBytes).toBe(3);
  network.release(B);
  network.advance(51);
  expect(b.got.map(({ bytes }) => bytes)).toEqual([[1], [2, 2]]);
  expect(a.transport.peers()[0]?.bufferedBytes).toBe(0);
});

test("a cut loses the frames that wait for a suspended node", () => {
  const { network, a, b } = pair();
  network.hold(B);
  send(a, B, 1);
  network.advance(5);
  network.cut(A, B);
  network.heal(A, B);
  network.release(B);
  network.advance(10);
  expect(b.got).toEqual([]);
});

test("an attacker can change, repeat and invent frames, but cannot cross a cut", () => {
  const { network, a, b } = pair();
  network.setAdversary((frame) => [
    { ...frame, payload: Uint8Array.of(9), delayMs: 0 },
    { from: B, to: A, type: FRAME_FORWARDED, payload: frame.payload, delayMs: 30 },
  ]);
  send(a, B, 1);
  network.advance(10);
  expect(b.got.map(({ bytes }) => bytes)).toEqual([[9]]);
  expect(a.got).toEqual([]);
  network.advance(40);
  expect(a.got).toEqual([{ at: 31, from: B, bytes: [1] }]);
  network.cut(A, B);
  send(a, B, 2);
  network.advance(100);
  expect(b.got).toHaveLength(1);
  network.setAdversary(undefined);
  network.heal();
  send(a, B, 3);
  network.advance(200);
  expect(b.got.at(-1)?.bytes).toEqual([3]);
});

test("impossible faults are refused", () => {
  const { network } = pair();
  expect(() => network.setFaults({ reset: 2 })).toThrow(RangeError);
  expect(() => network.setFaults({ bytesPerMs: 0 })).toThrow(RangeError);
});
