/** Makes a page of a map's entries in the order of an index (docs/spec/node.md §5.8). */
import { formOf, type IndexedMap, KvError, type Reader, rawBytes, tuple } from "@sealane/kv";
import { conflict, malformed, unlessThrown } from "../../../base/errors.js";
import type { Answer } from "../../../base/request.js";
import { PAGE_BYTES_MAX } from "../../past/page.js";
import { bytesIn, type Query, rangeIn } from "../../past/parameters.js";
import { keysAnswer, presentItems } from "./map-keys.js";
import { escaped, typedKey } from "./typed-key.js";

/** What the index sorts by, and the key of the entry. */
const PLACES = tuple(rawBytes, rawBytes);
/** The store copies each value whole. */
const COPIED_BYTES_MAX = 16 * 1_048_576;

/** @throws RequestError `malformed`; `conflict` while the index lacks an entry. */
export function indexPage(state: Reader, map: string, handle: IndexedMap | undefined, query: Query): Answer {
  const { index = "", prefix = "" } = query;
  const indexes = handle?.indexes ?? {};
  const codec = Object.hasOwn(indexes, index) ? indexes[index]?.key : undefined;
  if (codec === undefined) throw malformed('This map has no such index. "GET /node/maps" names its indexes.');
  if (query.at !== undefined) throw malformed('An index knows only the present. Leave "at" out.');
  const begin = prefix === "" ? bytesIn(query, "prefix") : typedKey(prefix, formOf(codec), true);
  const { itemsMax, newestFirst: reverse } = rangeIn(query);
  const after = bytesIn(query, "after");
  const range = {
    prefix: escaped(begin ?? new Uint8Array(0)),
    reverse,
    ...(after && { [reverse ? "lt" : "gt"]: after }),
  };
  const name = unlessThrown(KvError, () => state.indexes.nameOfComplete(state, map, index));
  if (name === undefined) {
    const what = "This index cannot take an older entry of the map, so a page could miss it.";
    throw conflict(`${what} List the map without "index", until a migration has changed that entry.`);
  }
  const itemOf = presentItems(state, map);
  const items: string[] = [];
  let [bytes, copied] = [0, 0];
  let last: Uint8Array | undefined;
  for (const [place] of state.entries(name, range)) {
    if (items.length >= itemsMax || bytes >= PAGE_BYTES_MAX || copied >= COPIED_BYTES_MAX)
      return keysAnswer(items, last);
    const [, key] = PLACES.decode(place);
    const [value, txId] = [state.get(map, key), state.versionOf(map, key)];
    last = place;
    if (value === undefined || txId === undefined) continue;
    items.push(itemOf(key, value, txId));
    bytes += items.at(-1)?.length ?? 0;
    copied += value.length;
  }
  return keysAnswer(items, undefined);
}
