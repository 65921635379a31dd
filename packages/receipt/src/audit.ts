/**
 * Entry point `@sealane/receipt/audit`: writes and reads the report, which is an export in
 * a web page that checks it. It also puts proofs and exports into words. It needs Node.
 *
 * The page has a table with a search, which marks hidden characters. If the report has callers,
 * each row shows the roles and credentials that its caller had. The reader can choose a certificate
 * and a policy. Until there is a certificate, the page says "Not yet checked". Rows that are too
 * wide for the screen or the paper become blocks, so that no number, date or short word breaks.
 */
export {
  type AuditFacts,
  AuditFileCheck,
  type AuditRow,
  auditFileEnd,
  auditFilePage,
  DEPTH,
  type Description,
  describeExport,
  describeProof,
  EVENTS_FORMAT,
  EVENTS_FORMAT_2,
  eventText,
  isAuditFile,
  Notices,
  readBatch,
  readErased,
  type Span,
} from "@sealane/verify/parts";
export { type AuditFileStart, auditFileStart, isOwnViewer, readAuditFile } from "./audit-file.js";
