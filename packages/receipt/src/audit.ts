/**
 * Entry point `@sealane/receipt/audit`: writes and reads the report, which is an export in
 * a web page that checks it. It also puts proofs and exports into words. It needs Node.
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
