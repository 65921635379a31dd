/** What programs of 0.1.0 do with snapshots, storages and the verifier. */
import type { CryptoSuite } from "@sealane/crypto";
import { hex, seqno } from "@sealane/wire";
import { expect, test } from "vitest";
import type { StoredEntry } from "../src/append.js";
import { fileDigest, ledgerDirectory, openLedger, SnapshotDirectory } from "../src/files.js";
import { type LedgerFigures, type LedgerSource, ledgerFigures, memorySource } from "../src/index.js";
import { decodeSnapshot, encodeSnapshot, snapshotSteps } from "../src/snapshot.js";
import { MemoryDisk } from "../src/testing.js";
import { at, codeOf, createLedger, fill, secrets, suite } from "./fixture.js";
import { entriesOf, flip, proveSnapshot, stateOf } from "./state.js";

const ledger = createLedger({ chunkBytes: 1 });
const entries = fill(ledger, 6);
const last = ledger.lastSeqno;
const input = {
  seqno: last,
  leaf: ledger.leaf(last),
  viewHistory: ledger.viewHistory(last),
  maps: stateOf(entriesOf(ledger)),
};
const proven = proveSnapshot(ledger);
const evidence = proven.evidence.seqno;
const name = `snapshot_${last}_${evidence}.committed`;

function resultOf<T>(steps: Generator<unknown, T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

test("the steps take iterators of entries, and their result has the bytes", () => {
  const maps = input.maps.map((map) => ({ ...map, entries: map.entries.values() })).values();
  expect(hex(resultOf(snapshotSteps(suite, secrets, { ...input, maps })).bytes)).toBe(hex(proven.bytes));
});

test("the result has no bytes of a state that has changed since", () => {
  const maps = structuredClone(input.maps);
  const result = resultOf(snapshotSteps(suite, secrets, { ...input, maps }));
  at(at(maps, 0).entries, 0).value.fill(0);
  expect(() => result.bytes).toThrow();
});

test("a suite without streams writes and reads snapshots, and refuses changed ones", () => {
  const { sha256Stream: _, sealingStream: __, openingStream: ___, ...rest } = suite;
  const old = rest as CryptoSuite;
  const entry = { key: Uint8Array.of(1), value: new Uint8Array(2_500_000), writtenAt: 1 };
  const large = { ...input, maps: [{ name: "large", changedAt: 1, entries: [entry] }] };
  const { bytes, digest } = encodeSnapshot(old, secrets, large);
  expect(digest).toEqual(encodeSnapshot(suite, secrets, large).digest);
  expect(decodeSnapshot(old, secrets, bytes).privateMaps?.map(({ name }) => name)).toEqual(["large"]);
  expect(codeOf(() => decodeSnapshot(old, secrets, flip(bytes, 8_000_000)))).toBe("bad-tag");
});

test("a directory writes, commits, stores and reads whole files", async () => {
  const snapshots = await SnapshotDirectory.open("dir", new MemoryDisk());
  await expect(snapshots.commit(last, evidence, proven.receipt)).rejects.toMatchObject({ code: "not-found" });
  await snapshots.write(proven, evidence);
  expect(await snapshots.list()).toMatchObject([{ seqno: last, committed: false }]);
  for (const _ of [1, 2]) expect(await snapshots.commit(last, evidence, proven.receipt)).toBe(name);
  expect(await snapshots.list()).toMatchObject([{ name }]);
  expect(hex(await snapshots.read(name))).toBe(hex(proven.file));
  await snapshots.remove(name);
  expect(hex(await snapshots.read(await snapshots.store(last, evidence, proven.file)))).toBe(hex(proven.file));
});

test("entries with `committable` are stored, and figures continue from a snapshot", async () => {
  const disk = new MemoryDisk();
  const { storage } = await openLedger("dir", { disk });
  storage.append(
    [...entries, proven.evidence, proven.signature].map(
      ({ isSignature: _, ...old }) => old as Partial<StoredEntry> as StoredEntry,
    ),
  );
  storage.commit(seqno(ledger.lastSeqno));
  await storage.close();
  const figuresOf = async (source: LedgerSource): Promise<LedgerFigures | undefined> => {
    const snapshots = memorySource(new Map([[name, proven.file]]));
    const steps = ledgerFigures(source, { suite, secrets, snapshots, digestOf: fileDigest });
    for (let step = await steps.next(); ; step = await steps.next()) {
      if (step.done === true) return step.value.ok ? step.value.figures : undefined;
    }
  };
  const whole = await figuresOf(ledgerDirectory("dir", disk));
  const late = [...disk.contents()].filter(([file]) => !file.startsWith("ledger_1-"));
  expect(await figuresOf(memorySource(new Map(late)))).toMatchObject({
    base: { seqno: last, file: name },
    private_state_digest: whole?.private_state_digest,
    snapshots: [{ name, sha256: hex(suite.sha256(proven.file)) }],
  });
  expect(whole?.files[0]?.sha256).toBe(
    hex(suite.sha256(disk.contents().get(whole?.files[0]?.name ?? "") ?? new Uint8Array())),
  );
});
