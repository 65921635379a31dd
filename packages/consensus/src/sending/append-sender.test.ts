import { type NodeId, seqno, view } from "@sealane/wire";
import { describe, expect, test } from "vitest";
import { Log } from "../log/log.js";
import { AppendSender, type SenderLimits } from "./append-sender.js";
import type { PeerProgress } from "./peers.js";

/** A sender whose log has one entry of 100 bytes for each of these views. */
function sender(views: readonly number[], limits: Partial<SenderLimits> = {}): AppendSender {
  const log = new Log("a" as NodeId); // the core never parses an id
  for (const [index, of] of views.entries()) {
    log.append({ view: view(of), seqno: seqno(index + 1), isSignature: false, bytes: 100 });
  }
  const none = { eagerSend: true, messageBytesMax: 1_000_000, inFlightBytesMax: Number.POSITIVE_INFINITY };
  return new AppendSender(log, { ...none, ...limits });
}

const fresh = (): PeerProgress => ({ sentSeqno: seqno(0), matchSeqno: seqno(0), lastAckMs: 0, round: undefined });
/** The messages for the whole log: previous seqno, last seqno and view of each. */
function ranges(of: AppendSender, peer: PeerProgress = fresh()): readonly (readonly number[])[] {
  const messages = of.burst(peer, seqno(1), view(9));
  return messages.map((message) => [message.prevSeqno, message.seqno, message.viewOfSeqno]);
}
const times = (count: number, of: number): readonly number[] => new Array<number>(count).fill(of);

describe("AppendSender", () => {
  test("a message ends where the view of its entries ends", () => {
    expect(ranges(sender([2, 2, 3, 3, 5]))).toEqual([
      [0, 2, 2],
      [2, 4, 3],
      [4, 5, 5],
    ]);
  });

  test("without eagerSend, a message has as many entries as the batch size, twenty at first", () => {
    expect(ranges(sender(times(45, 2), { eagerSend: false }))).toEqual([
      [0, 20, 2],
      [20, 40, 2],
      [40, 45, 2],
    ]);
    expect(ranges(sender(times(45, 2)))).toEqual([[0, 45, 2]]);
  });

  test("a message may be filled exactly up to its limit of bytes", () => {
    expect(ranges(sender(times(5, 2), { messageBytesMax: 200 }))).toEqual([
      [0, 2, 2],
      [2, 4, 2],
      [4, 5, 2],
    ]);
    expect(ranges(sender(times(2, 2), { messageBytesMax: 1 }))).toEqual([
      [0, 1, 2],
      [1, 2, 2],
    ]);
  });

  test("a peer with too many bytes on their way gets only a heartbeat", () => {
    const bounded = sender(times(5, 2), { messageBytesMax: 100, inFlightBytesMax: 200 });
    const peer = fresh();
    expect(ranges(bounded, peer)).toEqual([
      [0, 1, 2],
      [1, 2, 2],
    ]);
    expect([peer.sentSeqno, bounded.hasNext(peer)]).toEqual([2, false]);
    const [heartbeat, ...more] = bounded.burst(peer, seqno(3), view(9));
    expect(heartbeat).toMatchObject({ prevSeqno: 2, seqno: 2 });
    expect(more).toEqual([]);
    bounded.windowOf(peer)?.handleAcknowledged(seqno(1));
    expect(bounded.hasNext(peer)).toBe(true);
  });

  test("bounded is true only with a limit", () => {
    expect(sender([2]).bounded).toBe(false);
    expect(sender([2], { inFlightBytesMax: 1 }).bounded).toBe(true);
  });
});
