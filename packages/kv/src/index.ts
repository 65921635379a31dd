export { Decimal } from "@sealane/wire/api";
export { type Codec, json, rawBytes, u64, utf8Text } from "./codecs.js";
export * from "./deprecated/exports.js";
export { KvError, type KvErrorCode } from "./errors.js";
export { formOf } from "./forms.js";
export type { CommittedEntry, Installation } from "./installation.js";
export { canonicalExactJson } from "./json.js";
export {
  JSON_DEPTH_MAX,
  KEY_BYTES_MAX,
  MAP_KEYS_MAX,
  MAP_NAME_CHARS_MAX,
  TRANSACTION_BYTES_MAX,
  VALUE_BYTES_MAX,
} from "./limits.js";
export { type Index, type IndexedMap, type MapHandle, map } from "./map-handle.js";
export { integer, tuple } from "./ordered-codecs.js";
export type { Bound, KeyPrefix, Range } from "./range.js";
export { Reader, type StateName, type StateReader, TypedReader } from "./reader.js";
export { type CommittedEntries, type CommittedMap, type KeptState, Store } from "./store.js";
export { isPublicMap, Transaction, TypedMap } from "./transaction.js";
