/**
 * Ids, addresses, bytes and errors, which all packages share. The other entry points hold the
 * messages.
 */
export { type Address, formatAddress, parseAddress } from "./base/address.js";
export { type BackoffRange, backoffMs } from "./base/backoff.js";
export {
  base64,
  borrowedUtf8,
  concatBytes,
  equalBytes,
  fromBase64,
  fromHex,
  fromUtf8,
  hex,
  utf8,
} from "./base/bytes.js";
export { CodedError, WireError, type WireErrorCode } from "./base/errors.js";
export { NodeId, Seqno, View } from "./base/id-schemas.js";
export {
  formatTxId,
  nodeIdBytes,
  parseNodeId,
  parseTxId,
  seqno,
  type TxId,
  VIEW_MAX,
  view,
} from "./base/ids.js";
export { remoteNetwork } from "./base/remote-network.js";
export { errorCode, errorMessage, fieldsOf } from "./base/unknown.js";
export { migrationOf } from "./callers/migration-caller.js";
export { PROGRAM_SUFFIX } from "./callers/program-caller.js";
export { isStatementCaller, STATEMENT_PREFIX } from "./callers/statement-caller.js";
export * from "./deprecated/exports.js";
export * from "./deprecated/forwarded.js";
export {
  CODECS_MAP,
  type CodecForm,
  type CodecForms,
  type CodecRecord,
  codecRecordIn,
  codecRecordOf,
  readCodecRecord,
} from "./ledger/codec-forms.js";
export { type MapWrites, PUBLIC_PREFIX, type WriteSet } from "./ledger/write-set.js";
export { CsvCells, unguarded } from "./text/csv.js";
export { safeLines, safeText, shellWord } from "./text/safe-text.js";
