/** The simulated disk behaves like the storage of a real node, before and after a crash. */
import { nativeSuite } from "@sealane/crypto/native";
import { decodeEntry, LedgerError, LedgerSecrets } from "@sealane/ledger";
import { equalBytes, seqno, utf8 } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { SimulatedDisk } from "../src/cluster/simulated-disk.js";
import { Cluster } from "../src/cluster.js";
import { SeededRandom } from "../src/index.js";

/** The entries of a real node. */
function someLedger(): { entries: readonly Uint8Array[]; isIntact(entry: Uint8Array): boolean } {
  const cluster = new Cluster({ seed: 1, suite: nativeSuite });
  const node = cluster.found();
  for (let write = 0; write < 6; write++) {
    const body = utf8(JSON.stringify({ value: "x".repeat(write * 90) }));
    cluster.ask(node, { method: "PUT", path: `/records/k${write}`, body });
  }
  const secrets = new LedgerSecrets(node.config.ledgerSecrets);
  const isIntact = (entry: Uint8Array): boolean => {
    try {
      decodeEntry(nativeSuite, secrets, entry);
      return true;
    } catch (error) {
      if (error instanceof LedgerError) return false;
      throw error;
    }
  };
  return { entries: node.disk.ledger.entries, isIntact };
}

const { entries: ENTRIES, isIntact } = someLedger();

function append(disk: SimulatedDisk, from: number, to: number): void {
  const entries = ENTRIES.slice(from, to).map((bytes, index) => ({
    seqno: seqno(from + index + 1),
    bytes,
    flags: 0,
    isSignature: false,
  }));
  // The disk uses only the seqno and the bytes.
  disk.handle({ type: "append", entries: entries as never });
}

function persist(disk: SimulatedDisk): void {
  disk.handle({ type: "persist", token: 1 });
  expect(disk.work(0)).toEqual({ type: "durable", token: 1 });
}

describe("after a power failure", () => {
  it.each(["lost-suffix", "torn-write", "reordered-writes"] as const)("synced entries survive: %s", (how) => {
    const seen = new Set<number>();
    for (let seed = 0; seed < 60; seed++) {
      const disk = new SimulatedDisk(new SeededRandom(seed));
      append(disk, 0, 4);
      persist(disk);
      append(disk, 4, 7);
      disk.armed = { at: "write", how };
      expect(disk.work(0)).toEqual({ type: "power-lost", how });
      disk.crash(how);
      const kept = disk.ledger.entries.length;
      const found = disk.open(isIntact);
      expect(found).toMatchObject({ type: "opened", lostSynced: false });
      expect(disk.ledger.entries.length).toBe(kept);
      expect(disk.ledger.entries.length).toBeGreaterThanOrEqual(4);
      expect(disk.ledger.entries.every((entry, index) => equalBytes(entry, ENTRIES[index] ?? entry.subarray(1)))).toBe(
        true,
      );
      seen.add(disk.ledger.entries.length);
    }
    expect(seen.has(4)).toBe(true);
    // Some unsynced entries can survive too.
    expect(seen.size > 1).toBe(how !== "lost-suffix");
  });

  it("an unsynced truncation never happened", () => {
    const disk = new SimulatedDisk(new SeededRandom(1));
    append(disk, 0, 5);
    persist(disk);
    disk.handle({ type: "truncate", to: seqno(2) });
    expect(disk.ledger.entries).toHaveLength(2);
    disk.crash("lost-suffix");
    expect(disk.ledger.entries).toHaveLength(5);
  });

  it("removed entries never mix with the entries that replaced them", () => {
    for (let seed = 0; seed < 60; seed++) {
      const disk = new SimulatedDisk(new SeededRandom(seed));
      append(disk, 0, 5);
      persist(disk);
      disk.handle({ type: "truncate", to: seqno(2) });
      append(disk, 2, 4);
      disk.armed = { at: "write", how: "reordered-writes" };
      disk.work(0);
      disk.crash("reordered-writes");
      expect(disk.open(isIntact)).toMatchObject({ type: "opened", lostSynced: false });
    }
  });
});

describe("the disk", () => {
  it.each([0, 0.3, 0.7, 0.999])("reports a flipped bit at position %f", (at) => {
    const disk = new SimulatedDisk(new SeededRandom(1));
    append(disk, 0, 7);
    persist(disk);
    disk.crash("lost-suffix");
    expect(disk.ledger.flipBit(at)).toBe(true);
    const found = disk.open(isIntact);
    expect(found.type !== "opened" || found.lostSynced).toBe(true);
  });

  it("keeps the entries before a flipped bit", () => {
    const disk = new SimulatedDisk(new SeededRandom(1));
    append(disk, 0, 7);
    persist(disk);
    disk.crash("lost-suffix");
    const bytesOf = (count) => ENTRIES.slice(0, count).reduce((sum, { length }) => sum + length, 0);
    disk.ledger.flipBit((bytesOf(3) + 1.5) / bytesOf(7));
    expect([3, 4].map((to) => disk.ledger.isChangedUpTo(seqno(to)))).toEqual([false, true]);
    expect(disk.open(isIntact)).toEqual({ type: "opened", lostSynced: true });
    expect(disk.ledger.entries).toEqual(ENTRIES.slice(0, 3));
    expect(disk.ledger.isChangedUpTo(seqno(7))).toBe(false);
  });

  it("reports lost entries, and refuses to open when committed ones are lost", () => {
    const disk = new SimulatedDisk(new SeededRandom(1));
    append(disk, 0, 4);
    disk.handle({ type: "commit", seqno: seqno(4), reconfigures: false });
    disk.handle({ type: "persist", token: 1 });
    disk.work(5_000);
    append(disk, 4, 6);
    disk.handle({ type: "persist", token: 2 });
    disk.work(5_000);
    disk.crash("lost-suffix");
    disk.ledger.cutEnd(ENTRIES[5]?.length ?? 0);
    expect(disk.open(isIntact)).toMatchObject({ type: "opened", lostSynced: true });
    disk.ledger.cutEnd((ENTRIES[4]?.length ?? 0) + 1);
    expect(disk.open(isIntact)).toEqual({ type: "corrupt" });
  });

  it("stores the commit seqno once a second, but at once for a new configuration", () => {
    const disk = new SimulatedDisk(new SeededRandom(1));
    append(disk, 0, 4);
    persist(disk);
    const storedAfter = (at: number, reconfigures: boolean) => {
      disk.handle({ type: "commit", seqno: seqno(at), reconfigures });
      disk.work(1);
      return disk.hardState.commitSeqno;
    };
    expect([storedAfter(2, false), storedAfter(3, true), storedAfter(4, false)]).toEqual([0, 3, 3]);
  });

  it("collects the next batch while a slow sync runs", () => {
    const disk = new SimulatedDisk(new SeededRandom(1));
    disk.latencyMs = [10, 10];
    append(disk, 0, 1);
    disk.handle({ type: "persist", token: 1 });
    expect(disk.work(100)).toEqual({ type: "idle" });
    append(disk, 1, 2);
    disk.handle({ type: "persist", token: 2 });
    expect(disk.dueMs).toBe(110);
    expect(disk.work(109)).toEqual({ type: "idle" });
    expect(disk.work(110)).toEqual({ type: "durable", token: 1 });
    expect(disk.work(110)).toEqual({ type: "idle" });
    expect(disk.work(120)).toEqual({ type: "durable", token: 2 });
  });
});
