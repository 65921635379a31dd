/**
 * Ids, addresses, bytes and errors, which all packages share. The other entry points hold the
 * messages.
 */
export { type Address, formatAddress, parseAddress } from "./address.js";
export { migrationOf } from "./api/migration-caller.js";
export { type BackoffRange, backoffMs } from "./backoff.js";
export { base64, borrowedUtf8, concatBytes, equalBytes, fromBase64, fromHex, fromUtf8, hex, utf8 } from "./bytes.js";
export {
  CODECS_MAP,
  type CodecForm,
  type CodecForms,
  type CodecRecord,
  codecRecordIn,
  codecRecordOf,
  readCodecRecord,
} from "./codec-forms.js";
export { CsvCells, unguarded } from "./csv.js";
export * from "./deprecated/exports.js";
export * from "./deprecated/forwarded.js";
export { CodedError, WireError, type WireErrorCode } from "./errors.js";
export { NodeId, Seqno, View } from "./id-schemas.js";
export {
  formatTxId,
  nodeIdBytes,
  parseNodeId,
  parseTxId,
  seqno,
  type TxId,
  VIEW_MAX,
  view,
} from "./ids.js";
export { PROGRAM_SUFFIX } from "./program-caller.js";
export { remoteNetwork } from "./remote-network.js";
export { safeLines, safeText, shellWord } from "./safe-text.js";
export { isStatementCaller, STATEMENT_PREFIX } from "./statement-caller.js";
export { errorCode, errorMessage, fieldsOf } from "./unknown.js";
export { type MapWrites, PUBLIC_PREFIX, type WriteSet } from "./write-set.js";
