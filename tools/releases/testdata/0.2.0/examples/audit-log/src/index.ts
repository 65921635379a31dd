export { auditApp } from "./app.js";
export { audit, type Finding, type Proof, verify } from "./proof.js";
export { type AuditLedger, type Database, keepRelaying, relay } from "./relay.js";
