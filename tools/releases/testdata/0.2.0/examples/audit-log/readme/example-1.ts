import { connect } from "@sealane/client";
import { type auditApp, type Database, keepRelaying } from "@sealane/example-audit-log";

/** @param database - A `Pool` of the package `pg`. */
export function run(database: Database, serviceCertificate: string, apiKey: string, signal: AbortSignal) {
  const urls = ["https://127.0.0.1:8001", "https://127.0.0.1:8002"];
  const ledger = connect<typeof auditApp>({ urls, serviceCertificate, headers: () => ({ "x-api-key": apiKey }) });
  return keepRelaying(database, ledger, signal);
}
