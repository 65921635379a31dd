/** Entry point `@sealane/verify/internal`: what only sibling packages need. It may change. */

export { describeFinding } from "./describe/describe.js";
export { TIMESTAMPS_UNCHECKED, timestampProblems } from "./describe/timestamps.js";
export { keyDifference } from "./keys/asked-key.js";
export { codecsText, hasCodec, keyCodecOf, RECORDS_MAP, withCodec } from "./keys/key-codec.js";
export { doubtOf, firstCodecOf, readingOf, type ShownChange } from "./keys/reading.js";
export { type KeyPart, namedBytes, typedBytes, typedText } from "./keys/typed-key.js";
export { mishapOf } from "./kinds.js";
export { unansweredOf } from "./level.js";
export { formatWithCodecs } from "./proof/document.js";
export { openRecoveries } from "./proof/open-recoveries.js";
export { refusedFor } from "./refusal.js";
export { type ChosenTimestamps, chooseTimestamps } from "./timestamp/choose.js";
export { inheritTimestamps, isTimestampDue, keepTimestamps, loggedTimestamps } from "./timestamp/stamp-log.js";
