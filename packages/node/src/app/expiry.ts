/**
 * Entries of maps that end at a time of day. The primary removes them then, in a transaction of its
 * own, so a reader may still find one that ended a moment ago.
 */
import { integer, type MapHandle, map, rawBytes, type Store, type Transaction, tuple, utf8Text } from "@sealane/kv";
import { fromUtf8, type WriteSet } from "@sealane/wire";
import { isEvent, neverChanges } from "./records/event-rule.js";

/** One transaction removes at most this many entries. More follow at once. */
const EXPIRED_MAX = 1_000;
const NOTHING = new Uint8Array(0);

/** By end, map and key. The values are empty. */
const ends = map("sealane.ends", { key: tuple(integer, utf8Text, rawBytes), value: rawBytes });
/** The same by map and key, so that an entry can get another end. */
const endOf = map("sealane.ends.by-key", { key: tuple(utf8Text, rawBytes), value: integer });

/**
 * Removes an entry of a map at a time of day. A new value for the key does not change that. Another
 * call does. The end belongs to this entry: if you delete it, a later one with its key has no end.
 * @param at - In ms since 1970, such as `now + 3_600_000`. Undefined keeps the entry for ever.
 * @throws {KvError} `key-too-large` when the name of the map and the key are too long together.
 * @throws RequestError `forbidden` for an appended event.
 * @example
 * tx.map(sessions).put(id, session);
 * expireAt(tx, sessions, id, now + 3_600_000);
 */
export function expireAt<K>(
  tx: Transaction,
  { name, key: codec }: Pick<MapHandle<K, unknown>, "name" | "key">,
  key: K,
  at: number | undefined,
): void {
  const id = codec.encode(key);
  clearEnd(tx, name, id);
  if (at === undefined) return;
  if (isEvent(tx, name, id)) throw neverChanges(fromUtf8(id));
  followEntries(tx);
  tx.map(ends).put([Math.ceil(at), name, id], NOTHING);
  tx.map(endOf).put([name, id], Math.ceil(at));
}

/** Begins a transaction for the code of an application, in which no end outlives its entry. */
export function beginWithEnds(store: Store): Transaction {
  const tx = store.begin();
  if (store.read("latest").size(endOf.name) > 0) followEntries(tx);
  return tx;
}

function followEntries(tx: Transaction): void {
  tx.watchKeys((name, id, change) => {
    if (name === ends.name || name === endOf.name) return;
    // A new entry keeps only an end from this very transaction, which has no version yet.
    if (change === "removed" || tx.map(endOf).versionOf([name, id]) !== undefined) clearEnd(tx, name, id);
  });
}

function clearEnd(tx: Transaction, name: string, id: Uint8Array): void {
  const before = tx.map(endOf).get([name, id]);
  if (before === undefined) return;
  tx.map(ends).delete([before, name, id]);
  tx.map(endOf).delete([name, id]);
}

/** When the next entry ends, in ms since 1970. */
export function nextEndMs(store: Store): number {
  const latest = store.read("latest");
  // The primary asks in each turn, and a loop takes long even if there is no entry.
  if (latest.size(ends.name) === 0) return Number.POSITIVE_INFINITY;
  const [first] = latest.map(ends).entries({ limit: 1 });
  return first?.[0][0] ?? Number.POSITIVE_INFINITY;
}

/** @returns what removes the entries that have ended. */
export function removeEnded(store: Store, now: number): WriteSet {
  const tx = store.begin();
  for (const [[at, name, id]] of [...tx.map(ends).entries({ limit: EXPIRED_MAX })]) {
    if (at > now) break;
    if (!isEvent(tx, name, id)) tx.remove(name, id); // Release 0.5.0 has given ends to events too.
    tx.map(ends).delete([at, name, id]);
    tx.map(endOf).delete([name, id]);
  }
  return tx.writeSet();
}
