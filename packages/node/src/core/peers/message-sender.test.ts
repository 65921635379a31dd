import { NodeId, seqno, view } from "@sealane/wire";
import { type AppendEntries, decodeConsensus } from "@sealane/wire/messages";
import { describe, expect, it } from "vitest";
import { OutputQueue } from "../../base/outputs.js";
import { EntryReads, type ReadOutput } from "../log/entry-reads.js";
import { messageSender } from "./message-sender.js";
import type { Payload } from "./payloads.js";
import type { TransmitOutput } from "./peers.js";

const peer = NodeId.parse("a".repeat(64));
const other = NodeId.parse("b".repeat(64));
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
  readonly replica = { role: "primary" as "primary" | "backup", view: view(3) };
  readonly reads = new OutputQueue<ReadOutput>();
  readonly entryReads = new EntryReads(this.reads);
  readonly sent: TransmitOutput[] = [];
  inMemory: Payload | undefined;
  isBeforeMemory = true;
  hasKeys = true;
  readonly sender = messageSender({
    replica: this.replica,
    payloads: {
      of: () => this.inMemory,
      from: (entries) => payload(0, entries),
      isBeforeMemory: () => this.isBeforeMemory,
    },
    peers: { seal: () => (this.hasKeys ? new Uint8Array(24) : undefined) },
    entryReads: this.entryReads,
    outputs: { push: (output) => this.sent.push(output), observe: undefined, later: () => {} },
  });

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

  it("reads entries from files for one message per peer at a time", () => {
    const world = new World();
    for (const to of [peer, peer, other]) world.sender.send(to, MESSAGE, 0);
    const asked = [world.reads.pollOutput(), world.reads.pollOutput()];
    expect(asked).toMatchObject([
      { id: 0, from: 5, through: 6 },
      { id: 1, from: 5, through: 6 },
    ]);
    expect(world.reads.pollOutput()).toBeUndefined();
    world.entryReads.handleEntries(0, ENTRIES, 1);
    expect(world.sent.map(({ to }) => to)).toEqual([peer]);
    expect(world.entries).toEqual([ENTRIES]);
    world.sender.send(peer, MESSAGE, 2);
    expect(world.reads.pollOutput()).toMatchObject({ id: 2 });
  });

  it("sends as many entries as a read returns, and names only those", () => {
    const world = new World();
    world.sender.send(peer, MESSAGE, 0);
    world.entryReads.handleEntries(world.reads.pollOutput()?.id ?? -1, ENTRIES.slice(0, 1), 0);
    expect(world.entries).toEqual([ENTRIES.slice(0, 1)]);
    const { message } = decodeConsensus(world.sent[0]?.parts[0] ?? new Uint8Array(0));
    expect(message).toMatchObject({ type: "append-entries", prevSeqno: 4, seqno: 5 });
  });

  it("drops entries that were read when the view or the role has changed, or some are missing", () => {
    const world = new World();
    const readFor = (entries: readonly Uint8Array[]): void => {
      world.sender.send(peer, MESSAGE, 0);
      world.entryReads.handleEntries(world.reads.pollOutput()?.id ?? -1, entries, 0);
    };
    readFor([]);
    readFor([...ENTRIES, ...ENTRIES]);
    world.replica.view = view(4);
    readFor(ENTRIES);
    Object.assign(world.replica, { view: view(3), role: "backup" });
    readFor(ENTRIES);
    expect(world.sent).toEqual([]);
    world.replica.role = "primary";
    readFor(ENTRIES);
    expect(world.entries).toEqual([ENTRIES]);
  });

  it("neither sends nor reads entries that were rolled back", () => {
    const world = new World();
    world.isBeforeMemory = false;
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
