/** The JSON documents of the client API (docs/spec/node.md §5): their types and strict parsers. */
export {
  BATCH_RECORDS_MAX,
  type BatchAnswer,
  type BatchResult,
  ERROR_CODES,
  ERROR_MESSAGE_CHARS_MAX,
  type ErrorAnswer,
  type ErrorCode,
  parseBatchAnswer,
  parseErrorAnswer,
  parseRecordAnswer,
  parseRecordsPage,
  parseRemoveAnswer,
  parseTxStatusResponse,
  parseWriteAnswer,
  type RecordAnswer,
  type RecordsPage,
  type RemoveAnswer,
  type TxStatus,
  type TxStatusResponse,
  type WriteAnswer,
} from "./api/answers.js";
export type {
  ApplicationTypes,
  EndpointsOf,
  EndpointTypes,
  HistoryRange,
  InputOf,
  KeyChangeAt,
  KeyChanges,
  MapChanges,
  OutputOf,
  PathParams,
  Serialized,
} from "./api/application.js";
export {
  type AttestationState,
  type GivenShare,
  givenShareBytes,
  parseAttestationState,
  parseGivenShare,
  parseRecoveryLedger,
  parseRecoveryRoot,
  parseRecoveryState,
  parseRemedyState,
  parseShareAnswer,
  type RecoveryLedger,
  type RecoveryRoot,
  type RecoveryState,
  type RemedyState,
  type ShareAnswer,
} from "./api/attestation.js";
export {
  type Consortium,
  consortiumAfter,
  consortiumOf,
  countShares,
  moreThanHalf,
} from "./api/consortium.js";
export { parseJson } from "./api/document.js";
export { JSON_VALUES_MAX, parseExactJson } from "./api/exact-json.js";
export {
  canGather,
  decodeGathered,
  encodeGathered,
  GATHERED_CALLS_MAX,
  GATHERED_PATH,
  type GatheredAnswer,
  type GatheredCall,
  type GatheredOutcome,
  gatheredBytes,
  parseGatheredAnswer,
} from "./api/gathered.js";
export {
  actionName,
  BALLOT_MS,
  type Ballot,
  type BallotAnswer,
  ballotBytes,
  type GovernanceAction,
  type GovernanceState,
  MEMBERS_MAX,
  OPEN_ACTIONS_MAX,
  type OpenAction,
  parseActionName,
  parseBallot,
  parseBallotAnswer,
  parseGovernanceState,
} from "./api/governance.js";
export {
  type EntriesPage,
  HISTORY_PAGE_ITEMS_MAX,
  type HistoricalEntry,
  type KeyHistoryPage,
  parseEntriesPage,
  parseHistoricalEntry,
  parseKeyHistoryPage,
  parseRecordsHistoryPage,
  type RecordsHistoryPage,
  SHOWN_ENTRY_BYTES_MAX,
} from "./api/history.js";
export {
  type JoinedNetwork,
  type JoinRequest,
  type JoinResponse,
  LEDGER_SECRETS_MAX,
  type NetworkNode,
  type NodeAddresses,
  parseJoinRequest,
  parseJoinResponse,
  parseNodeAddresses,
} from "./api/join.js";
export {
  Decimal,
  exactNumber,
  type NumberReader,
  onlyNumber,
  parseJsonNumbers,
  plainNumber,
} from "./api/json-numbers.js";
export { type LedgerTime, ledgerTimeText, parseLedgerTime } from "./api/ledger-time.js";
export { type MemberKeys, parseMemberKeys } from "./api/member-keys.js";
export { memberPass, memberPassBytes } from "./api/member-pass.js";
export { isName, isRecordKey, isStoredKey, KEY_CHARS_MAX, KEY_RULE, nameRule, USER_ID_CHARS_MAX } from "./api/names.js";
export { firstHeld, type Holding, heldOnlyBy, type PastState, parseHolding, parsePastState } from "./api/past.js";
export { formatPosition, type Position, parsePosition, READ_AFTER } from "./api/position.js";
export { applySchema, type Schema, schemaResult } from "./api/schema.js";
export {
  type ChannelState,
  type DiskState,
  type NetworkState,
  type NodeState,
  type PeerState,
  parseNetworkState,
  parseNodeState,
} from "./api/state.js";
export {
  type Binding,
  type NodeRelease,
  parseBinding,
  parseNodeRelease,
  parseUpgradeState,
  type UpgradeState,
} from "./api/upgrade.js";
export {
  type Credential,
  type IssuerKey,
  type IssuerKeys,
  parseIssuerKeys,
  parseUser,
  parseUsersPage,
  USERS_PAGE_MAX,
  type User,
  type UsersPage,
} from "./api/users.js";
export { writeJson } from "./api/write-json.js";
export { callerText, migrationCaller, migrationOf } from "./callers/migration-caller.js";
export {
  countsForMajorities,
  type MissingNode,
  missingText,
  SILENT_MS_MAX,
  type Standing,
  standingOf,
} from "./health/standing.js";
