import { NodeId, seqno, view } from "@sealane/wire";
import type { AppendEntries } from "@sealane/wire/messages";
import { describe, expect, it } from "vitest";
import { OutputQueue } from "../../base/outputs.js";
import { EntryReads, type ReadOutput } from "../log/entry-reads.js";
import { messageSender } from "./message-sender.js";
import type { Payload } from "./payloads.js";
import type { TransmitOutput } from "./peers.js";

const peer = NodeId.parse("a".repeat(64));
const ENTRIES = [new Uint8Array([5]), new Uint8Array([6])];
const MESSAGE: AppendEntries = {
  type: "append-entries",
  prevSeqno: seqno(4),
  seqno: seqno(6),
  view: view(3),
  prevView: view(2),
  commitSeqno: seqno(4),
  viewOfSeqno: view(3),
};

/** A primary in view 3. Its entries are in files, and its channels have keys. */
class World {
  readonly reads = new OutputQueue<ReadOutput>();
  readonly replica = { durableSeqno: 6, peers: [{ node: peer }] };
  readonly holdings = { own: { archives: [] }, others: [{ apiAddress: "other:1" }], holdersOf: () => [] };
  /** An intact entry is its seqno. */
  readonly entryReads = new EntryReads(this.reads, {
    holdings: this.holdings,
    isCommitted: ([byte], at) => byte === at,
  });
  readonly sent: TransmitOutput[] = [];
  inMemory: Payload | undefined;
  /** What the replica has heard of loads, and the messages with which it answers. */
  readonly told = [];
  replies = [];
  hasKeys = true;
  readonly sender = messageSender({
    log: {
      replica: this.replica,
      handleLoaded: (token, from, entryBytes) => {
        this.told.push([token, from, entryBytes]);
        for (const message of this.replies) this.reads.later(() => this.sender.send(peer, message, 0));
      },
    },
    payloads: {
      of: () => this.inMemory,
      from: (entries) => payload(0, entries),
    },
    peers: { seal: () => (this.hasKeys ? new Uint8Array(24) : undefined) },
    entryReads: this.entryReads,
    outputs: { push: (output) => this.sent.push(output), observe: undefined, later: (work) => this.reads.later(work) },
  });

  /** @param answers - What each source has, in the order of the reads. @returns those sources. */
  load(...answers): string[] {
    this.sender.load({ type: "load", token: 7, to: peer, from: 5, through: 6, bytesMax: 100 }, 0);
    return answers.map((entries) => {
      const { id, source } = this.reads.pollOutput();
      this.entryReads.handleEntries(id, entries, 0);
      this.reads.endInput();
      return source?.apiAddress ?? "own";
    });
  }

  /** The entries of each message that was sent. */
  get entries(): (readonly Uint8Array[])[] {
    return this.sent.map(({ parts }) => parts.slice(2));
  }
}

function payload(tag: number, entries: readonly Uint8Array[] = ENTRIES): Payload {
  return { entries, digest: new Uint8Array(32).fill(tag) };
}

describe("MessageSender", () => {
  it("sends entries from memory after the header", () => {
    const world = new World();
    world.inMemory = payload(0);
    world.sender.send(peer, MESSAGE, 0);
    expect(world.entries).toEqual([ENTRIES]);
    expect(world.reads.pollOutput()).toBeUndefined();
  });

  it("sends every message that the replica makes of loaded entries, and then forgets them", () => {
    const world = new World();
    world.replies = [
      { ...MESSAGE, seqno: 5 },
      { ...MESSAGE, prevSeqno: 5 },
    ];
    world.load(ENTRIES);
    expect(world.told).toEqual([[7, 5, [1, 1]]]);
    expect(world.entries).toEqual([ENTRIES.slice(0, 1), ENTRIES.slice(1)]);
    world.sender.send(peer, MESSAGE, 2);
    expect(world.sent).toHaveLength(2);
  });

  it("tells the replica of a read that has failed, and of no entry that it did not ask for", () => {
    const world = new World();
    world.load([], []);
    world.load([...ENTRIES, ...ENTRIES]);
    expect(world.told).toEqual([
      [7, 5, []],
      [7, 5, [1, 1]],
    ]);
  });

  it("sends no damaged entry, but notes the damage and takes the entry from another node", () => {
    const world = new World();
    const damaged = new Uint8Array([0]);
    world.load([ENTRIES[0], damaged]);
    expect(world.load([damaged, ENTRIES[1]], ENTRIES)).toEqual(["own", "other:1"]);
    expect(world.told).toEqual([
      [7, 5, [1]],
      [7, 5, [1, 1]],
    ]);
    expect(world.holdings.isDamaged).toBe(true);
  });

  it("asks other nodes first for a peer that keeps refusing, and for what is not durable here", () => {
    const world = new World();
    world.replica.peers = [{ node: peer, refusesAfter: 4 }];
    expect(world.load([], ENTRIES)).toEqual(["other:1", "own"]);
    Object.assign(world.replica, { peers: [], durableSeqno: 4 });
    expect([world.load([]), world.reads.pollOutput()]).toEqual([["other:1"], undefined]);
  });

  it("neither sends nor reads entries that were rolled back", () => {
    const world = new World();
    world.sender.send(peer, MESSAGE, 0);
    expect([world.sent, world.reads.pollOutput()]).toEqual([[], undefined]);
  });

  it("sends nothing while the channel has no keys", () => {
    const world = new World();
    world.inMemory = payload(0);
    world.hasKeys = false;
    world.sender.send(peer, MESSAGE, 0);
    expect(world.sent).toEqual([]);
  });
});
