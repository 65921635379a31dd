/** A small ledger starts without these, so a node loads them when it needs one. */
export { verifyLedger } from "@sealane/ledger";
export { takeNothing, verifySnapshotFile } from "@sealane/ledger/snapshot";
