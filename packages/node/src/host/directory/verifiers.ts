/** A small ledger starts without these, so a node loads them when it needs one. */
export { takeNothing, verifySnapshotFile } from "@sealane/ledger/snapshot";
