export { Audit, type AuditEvent, type AuditOptions, attach, type Note, type Watched } from "./audit.js";
export type { Finding, Report } from "./check.js";
export type { Database } from "./database.js";
