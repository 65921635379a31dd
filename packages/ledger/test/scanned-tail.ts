/** A small real ledger, and the rules that a scan must follow when its tail is damaged or torn. */
import { equalBytes, formatTxId, seqno, view } from "@sealane/wire";
import { expect } from "vitest";
import { memorySource } from "../src/chunks/ledger-source.js";
import { mayLackEntries } from "../src/chunks/scan.js";
import { scanFiles } from "../src/chunks/scan-files.js";
import { type ScanLedgerOptions, scanLedger } from "../src/files/open-ledger.js";
import type { LedgerEntry } from "../src/log/ledger.js";
import { MemoryDisk } from "../src/testing/memory-disk.js";
import { codeOf, collect, createLedger, decode, genesis, node, put, suite } from "./fixture.js";

/**
 * The chunks end with the entries 2 and 4. The signatures are 2, 4, 6 and 8, and each names the one
 * before as committed. Entry 7 begins a view, and entry 9 is not signed.
 */
export const ENTRIES: readonly LedgerEntry[] = (() => {
  const ledger = createLedger();
  return Array.from({ length: 9 }, (_, index) => {
    const at = view(index < 6 ? 2 : 3);
    if (index % 2 === 0)
      return ledger.append({ view: at, writeSet: index === 0 ? genesis() : put("k", "v".repeat(90 * index)) });
    const signature = ledger.appendSignature({ view: at, ...node, endsChunk: index < 4, namesCommit: true });
    ledger.compact(signature.seqno);
    return signature;
  });
})();

export function inspect(disk: MemoryDisk, options: ScanLedgerOptions = {}) {
  const isIntact = (bytes: Uint8Array): boolean => codeOf(() => decode({ bytes })) === "no error";
  return scanLedger(disk, "dir", { isIntact, takesHole: { suite }, ...options });
}

/** The files up to the entry `last`. Only the first chunk has its committed name. */
export async function filesUpTo(last: number): Promise<Map<string, Uint8Array>> {
  const disk = new MemoryDisk();
  const { storage } = await (await inspect(disk)).open();
  storage.append(ENTRIES.slice(0, last));
  storage.commit(seqno(2));
  await storage.close();
  return disk.contents();
}

export function diskOf(files: Iterable<readonly [string, Uint8Array]>): MemoryDisk {
  const disk = new MemoryDisk();
  for (const [name, bytes] of files) disk.put(`dir/${name}`, bytes);
  return disk;
}

/** The seqno of the entry at this offset of a chunk. Header and table belong to none. */
export function entryAt(name: string, offset: number): number | undefined {
  const [first, last] = name === "ledger_3" ? [3, 4] : [5, 9];
  let end = 8;
  for (const entry of offset < end ? [] : ENTRIES.slice(first - 1, last)) {
    end += entry.bytes.length;
    if (offset < end) return entry.seqno;
  }
  return undefined;
}

/** Checks the verdict on files that were all durable, after one of them has got other bytes. */
export async function checkDamage(files: Map<string, Uint8Array>, last: number, name: string, bytes: Uint8Array) {
  const offset = bytes.findIndex((byte, index) => byte !== files.get(name)?.[index]);
  if (offset < 0) return;
  const first = bytes.findIndex((byte, index) => index >= 8 && byte !== files.get(name)?.[index]);
  const damaged = entryAt(name, first);
  const { end, lastSeqno } = await inspect(diskOf([...files, [name, bytes]]));
  const wrong = (why: string): never => expect.fail(`${name} from offset ${offset}: ${why}: ${JSON.stringify(end)}`);
  if (end.type === "whole" || (end.type === "unfinished" && !end.mayBeDamaged)) return wrong("the damage is missed");
  const kept = damaged === undefined ? (name === "ledger_3" ? 4 : last) : damaged - 1;
  if (end.file !== name || end.after !== kept || lastSeqno !== kept) wrong(`entry ${kept} is not the last one`);
  // Signature 8 names the commit of entry 6. The second file shows that the first was durable.
  const isLastIntact =
    entryAt(
      name,
      bytes.findLastIndex((byte, index) => byte !== files.get(name)?.[index]),
    ) !== 8;
  const shown = name === "ledger_3" || (kept < 6 && last >= 8 && isLastIntact) ? 6 : 0;
  if (shown > (end.type === "hole" ? end.through.seqno : 0)) wrong(`entry ${shown} is known to be committed`);
  if (end.type === "hole") checkThrough(end.through, last, wrong);

  // A reader without secrets may miss damage that the verifier finds, but never a signature.
  const seen = await scanFiles(await memorySource(new Map([...files, [name, bytes]])).files());
  const signed = seen.chunks.findLast((chunk) => chunk.signed !== undefined)?.signed;
  if (!mayLackEntries(seen.end) && signed !== last - (last % 2)) wrong("a backup would lack the last signature");
}

export function checkThrough(through: { view: number; seqno: number }, most: number, wrong: (why: string) => never) {
  if (through.seqno > most || through.view > (ENTRIES[through.seqno - 1]?.view ?? 0))
    wrong(`nothing vouches for ${formatTxId(through)}`);
}

/** Flips each bit of the tail that `isChosen` accepts. */
export async function checkFlips(last: number, isChosen: (bit: number, offsetInEntry: number) => boolean) {
  const files = await filesUpTo(last);
  for (const name of ["ledger_3", "ledger_5"]) {
    const bytes = files.get(name) ?? expect.fail(`${name} is missing`);
    for (let offset = 0, start = 0; offset < bytes.length; offset++) {
      if (entryAt(name, offset) !== entryAt(name, start)) start = offset;
      for (let bit = 0; bit < 8; bit++)
        if (isChosen(offset * 8 + bit, offset - start))
          await checkDamage(files, last, name, bytes.with(offset, bytes[offset] ^ (1 << bit)));
    }
  }
}

/** Repairs the ledger, and checks that it is whole afterwards and has only what was written. */
export async function checkRepair(disk: MemoryDisk): Promise<readonly string[]> {
  const found = await inspect(disk);
  const { storage, entries, keptPaths } = await found.open();
  const kept = await collect(entries);
  expect(kept.length === found.lastSeqno && kept.every((bytes, index) => equalBytes(bytes, ENTRIES[index].bytes))).toBe(
    true,
  );
  await storage.close();
  expect(await inspect(disk)).toMatchObject({ end: { type: "whole" }, lastSeqno: found.lastSeqno });
  return keptPaths;
}
