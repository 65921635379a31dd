/** Adds the stamp to the write set of a new entry (docs/spec/proofs.md §1). */
import type { CryptoSuite } from "@sealane/crypto";
import { compareBytes } from "@sealane/verify/parts";
import { type MapWrites, utf8, type WriteSet } from "@sealane/wire";
import { LedgerError } from "../errors.js";
import type { LedgerSecrets } from "./ledger-secrets.js";
import type { Sealing } from "./sealing.js";
import {
  bucketOf,
  FIRST_STAMP_KEY,
  isLarge,
  isProvable,
  putLink,
  putNumber,
  REMOVED_TABLE,
  STAMP_KEY,
  STAMP_TABLE,
  stampedOf,
  timeIn,
  type Written,
} from "./stamp.js";

const NOTHING = new Uint8Array(0);

/** The maps after some entry. `Store.read` of `@sealane/kv` returns this. */
export interface StampedState {
  get(map: string, key: Uint8Array): Uint8Array | undefined;
  versionOf(map: string, key: Uint8Array): { readonly seqno: number } | undefined;
  size(map: string): number;
  /** The seqno of the last change of a map; 0 if the map is empty. */
  changedAt(map: string): number;
}

/**
 * @param state - The maps before the entry.
 * @param now - In ms since 1970. The stamp gets the time of the previous one if that is later.
 * @returns What `Ledger.append` takes. The names of maps must be ASCII.
 * @throws {LedgerError} `bad-map` if the write set changes the tables of stamps itself.
 */
export function addStamp(
  suite: CryptoSuite,
  secrets: LedgerSecrets,
  state: StampedState,
  entry: Written,
  now: number,
): { readonly writeSet: WriteSet; readonly commitment: Uint8Array } {
  const { writeSet, commitment } = stampFor(2, suite, secrets, state, entry, now);
  return { writeSet, commitment };
}

/** Like `addStamp`, for either version of the sealing. Version 2 needs a salt in the stamp. */
export function stampFor(
  sealing: Sealing,
  suite: CryptoSuite,
  secrets: LedgerSecrets,
  state: StampedState,
  entry: Written,
  now: number,
): { readonly writeSet: WriteSet; readonly commitment: Uint8Array; readonly sealing: Sealing } {
  const { seqno, writeSet } = entry;
  const before = lastTime(state);
  const time = Math.max(before ?? 0, Math.floor(now));
  const stamped = stampedOf(
    writeSet,
    time,
    (map) => lastChangeOf(state, map),
    (map, key) => trailHead(state, map, key),
  );
  const numbers = putNumber([], time);
  for (const { previous, changes } of stamped.maps) {
    putLink(numbers, seqno, previous);
    for (const change of changes) putLink(numbers, seqno, change.previous);
  }
  const write: [Uint8Array, Uint8Array] = [STAMP_KEY, bytesOf(numbers)];
  const writes = [write];
  if (before === undefined) writes.push([FIRST_STAMP_KEY, bytesOf(putNumber([], time))]);
  const maps = inserted(inserted(writeSet, STAMP_TABLE, writes), REMOVED_TABLE, removals(state, entry));

  // The salt and the commitment follow from the rest of the entry, so they are added last.
  const { committer } = secrets.keysFor(suite, seqno);
  const salt = sealing === 1 ? undefined : committer.saltOf(maps);
  const commitment = committer.commit(entry, { time, caller: stamped.caller, maps: stamped.maps, salt });
  if (salt !== undefined) numbers.push(...salt);
  if (isLarge(writeSet)) numbers.push(...commitment);
  write[1] = bytesOf(numbers);
  return { writeSet: maps, commitment, sealing };
}

function bytesOf(numbers: readonly number[]): Uint8Array {
  const bytes = new Uint8Array(numbers.length);
  for (let index = 0; index < bytes.length; index++) bytes[index] = numbers[index] ?? 0; // faster than `from`
  return bytes;
}

/** @returns The time of the newest stamp, in ms since 1970. */
export function lastTime(state: Pick<StampedState, "get">): number | undefined {
  const stamp = state.get(STAMP_TABLE, STAMP_KEY);
  return stamp && timeIn(stamp);
}

/** Entries before the first stamp have no time and no links. */
export function firstStamp(
  state: Pick<StampedState, "get" | "versionOf">,
): { readonly seqno: number; readonly time: number } | undefined {
  const value = state.get(STAMP_TABLE, FIRST_STAMP_KEY);
  const version = state.versionOf(STAMP_TABLE, FIRST_STAMP_KEY);
  return value && version && { seqno: version.seqno, time: timeIn(value) };
}

/** @returns The newest seqno on the trail of a key (`trailBefore`), or 0. */
export function trailHead(state: Pick<StampedState, "versionOf" | "size">, map: string, key: Uint8Array): number {
  const written = state.versionOf(map, key);
  if (written !== undefined) return written.seqno;
  return state.size(REMOVED_TABLE) === 0 ? 0 : (state.versionOf(REMOVED_TABLE, bucketOf(map, key))?.seqno ?? 0);
}

/** @returns The seqno of the last change of a map. It is 0 if no stamp has seen keys in it. */
export function lastChangeOf(state: Pick<StampedState, "versionOf" | "changedAt">, map: string): number {
  return state.changedAt(map) || (state.versionOf(REMOVED_TABLE, utf8(map))?.seqno ?? 0);
}

/** A node forgets an empty map too. So the entry that empties a map writes its name. */
function removals(state: StampedState, { seqno, writeSet }: Written): MapWrites["writes"] {
  const written: [key: Uint8Array, link: Uint8Array][] = [];
  for (const { name, writes, removes } of writeSet) {
    if (removes.length === 0 || !isProvable(name)) continue;
    if (writes.length === 0 && removes.length === state.size(name)) written.push([utf8(name), NOTHING]);
    for (const key of removes) {
      const bucket = bucketOf(name, key);
      const previous = state.versionOf(REMOVED_TABLE, bucket)?.seqno ?? 0;
      written.push([bucket, new Uint8Array(putLink([], seqno, previous))]);
    }
  }
  if (written.length < 2) return written;
  written.sort(([a], [b]) => compareBytes(a, b));
  return written.filter(([key], index) => compareBytes(key, written[index - 1]?.[0] ?? NOTHING) !== 0);
}

function inserted(maps: WriteSet, name: string, writes: MapWrites["writes"]): WriteSet {
  if (maps.some((map) => map.name === name)) throw new LedgerError("bad-map", `only the ledger writes ${name}`);
  if (writes.length === 0) return maps;
  const all: MapWrites[] = [];
  for (const map of maps) if (map.name < name) all.push(map);
  all.push({ name, writes, removes: [] });
  for (const map of maps) if (map.name > name) all.push(map);
  return all;
}
