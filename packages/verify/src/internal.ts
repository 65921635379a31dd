/** Entry point `@sealane/verify/internal`: what only sibling packages need. It may change. */

export type { ListedEvent } from "./audit-file/batches.js";
export { EVENTS_FORMAT_3 } from "./audit-file/events.js";
export { INDEX_MAP, indexKeys, RANGE_EVENTS, rangeOf, TAG } from "./audit-file/index-keys.js";
export { eventDigest } from "./audit-file/layers.js";
export { isTimeZone } from "./audit-file/lines.js";
export {
  addNotices,
  type IndexedScope,
  Listing,
  type Noticed,
  type Part,
  type Reading,
  readNoticed,
  readStart,
} from "./audit-file/listing.js";
export { RowTag } from "./audit-file/row-tag.js";
export { describeFinding } from "./describe/describe.js";
export { isBeforeLedger, isUnusedLog } from "./describe/logs.js";
export { TIMESTAMPS_UNCHECKED, timestampProblems } from "./describe/timestamps.js";
export { DetailsCheck } from "./details/details-check.js";
export { type Detailed, detailedIn, erasureBy, fitsDigest } from "./details/digests.js";
export { BOOK_DIGESTS_MAX, NoticeBook } from "./details/notice-book.js";
export { keyDifference } from "./keys/asked-key.js";
export { codecsText, hasCodec, keyCodecOf, RECORDS_MAP, withCodec } from "./keys/key-codec.js";
export { shownLog } from "./keys/log-of-file.js";
export { doubtOf, firstCodecOf, readingOf, type ShownChange } from "./keys/reading.js";
export { type KeyPart, namedBytes, typedBytes, typedText } from "./keys/typed-key.js";
export { kindName, mishapOf } from "./kinds.js";
export { EXPORT_FORMAT_4, formatWithCodecs, STATE_FORMAT_3 } from "./proof/document.js";
export { isBroken, looksLikeEvent } from "./proof/numbering.js";
export { openRecoveries } from "./proof/open-recoveries.js";
export { readServices } from "./receipt/as-given.js";
export { refusedFor } from "./refusal.js";
export { type ChosenTimestamps, chooseTimestamps } from "./timestamp/choose.js";
export {
  inheritTimestamps,
  isTimestampDue,
  keepTimestamps,
  type Logged,
  loggedTimestamps,
  putTimestampsBack,
  readStampFiles,
  type StampFiles,
} from "./timestamp/stamp-log.js";
