/** What only sibling packages need. It may change in any release. */

export { EVENTS_PAGE_MAX, NO_EVENTS, otherEventText, parseAppendAnswer, parseEventsPage } from "./api/events.js";
export { numberText } from "./api/json-numbers.js";
export { hasFailingDisk, REPAIR_CHARS_MAX, REPORTED_MAX, recentRepairs } from "./api/past.js";
export { fieldName, issueText, type SchemaResult } from "./api/schema.js";
export { formatSetting, isSetting, parseSetting, type Setting } from "./api/setting.js";
export * as shape from "./api/stored-shapes.js";
export { type JoinerApp, parseJoinerApp, unableToLead } from "./api/upgrade.js";
export { ANY, checkOptions, FLAG, type Known } from "./base/options.js";
export { isDate, isNoRoom, NO_ROOM_CODES } from "./base/unknown.js";
export { callerParts, isCaller, vouchedName } from "./callers/program-caller.js";
export { reservedFor } from "./callers/reserved-caller.js";
export { isStrayFile } from "./files/stray-files.js";
export { LATE_MS, LagWatch, type LateNode, lagText } from "./health/lag-watch.js";
export { damageText, failingDiskText, repairAdvice } from "./health/repair-text.js";
export { type Soundness, soundnessOf } from "./health/soundness.js";
export { AWAITS_REPAIR, awaitsRepair } from "./health/standing.js";
export {
  DETAILS_CHARS_MAX,
  ERASURE_TAG,
  type Erasure,
  erasureIn,
  erasureOf,
  erasureText,
  NOTICE_DIGESTS_MAX,
} from "./ledger/erasure-notice.js";
export {
  EVENT_DIGITS,
  EVENTS_TABLE,
  type EventKey,
  type EventRow,
  eventKeyIn,
  eventKeyText,
  eventRowId,
  eventRowsOf,
  eventRowValue,
  MARK_CHARS,
  readEventRow,
} from "./ledger/event-key.js";
export {
  endsInName,
  isKeyOfLog,
  LOG_EVENTS_MAX,
  logCoveredBy,
  NEEDS_SEPARATOR,
  nameOfLog,
  narrowPrefix,
  prefixOfLog,
  sharedPrefixText,
} from "./ledger/log-name.js";
export { isRecoveryName, recoveryName } from "./ledger/recovery-name.js";
export { withLongEscapes } from "./text/safe-text.js";
export { type UserShell, userShell } from "./text/user-shell.js";
