/**
 * Entry point `@sealane/operate/store`: opens a directory, a bucket or a web server, and the ledger
 * or the published log in it.
 */
export type { FileStore } from "@sealane/ledger/backup";
export { OperateError } from "./errors.js";
export { type LedgerFiles, openLedgerFiles } from "./store/ledger-files.js";
export { openLogSource, openStore, type StoreLocation } from "./store/open-store.js";
