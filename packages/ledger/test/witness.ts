/** Keys, places and a slow tree for the tests of witnesses. */
import { createHash } from "node:crypto";
import type { LogPlace } from "@sealane/verify/parts";
import { createSigner, type KeyRole } from "@sealane/verify/parts";
import { seqno } from "@sealane/wire";
import type { Ledger } from "../src/log/ledger.js";
import { TileWriter } from "../src/witness/tile-writer.js";
import { at, decode } from "./fixture.js";

const sha256 = (...parts: (Uint8Array | string)[]): Uint8Array =>
  new Uint8Array(parts.reduce((hash, part) => hash.update(part), createHash("sha256")).digest());

export const signerOf = (role: KeyRole, name: string) => createSigner(role, name, sha256(name));

export const entriesOf = (count: number): Uint8Array[] => Array.from({ length: count }, (_, at) => sha256(`${at}`));

/** The leaves 0 to `last`. */
export function leavesOf(ledger: Ledger, last: number): Uint8Array[] {
  const leaf = (index: number) => decode({ bytes: at(ledger.range(seqno(index), seqno(index)) ?? [], 0) }).leaf;
  return Array.from({ length: last + 1 }, (_, index) => (index === 0 ? new Uint8Array(32) : leaf(index)));
}

export function memoryPlace(files = new Map<string, Uint8Array>()): LogPlace & { files: Map<string, Uint8Array> } {
  return { files, read: async (path) => files.get(path), write: async (path, bytes) => void files.set(path, bytes) };
}

export async function logOf(entries: readonly Uint8Array[]) {
  const place = memoryPlace();
  const writer = new TileWriter(place);
  for (const entry of entries) await writer.append(entry);
  return { place, tree: await writer.finish() };
}

/** Pairs the nodes level by level, so it shares neither code nor method with ours. */
export function slowRoot(entries: readonly Uint8Array[]): Uint8Array {
  let row = entries.map((entry) => sha256(Uint8Array.of(0), entry));
  while (row.length > 1) {
    const below = row;
    row = below.flatMap((left, at) => {
      const right = below[at + 1];
      if (at % 2 === 1) return [];
      return [right === undefined ? left : sha256(Uint8Array.of(1), left, right)];
    });
  }
  return row[0] ?? sha256();
}
