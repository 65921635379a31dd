/** Brings the backup of a node up to date. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { nativeSuite } from "@sealane/crypto/native";
import { LedgerError } from "@sealane/ledger";
import { type BackedUp, backUp, backupPlace } from "@sealane/ledger/backup";
import { backupSource, holdsNode, noteBackup } from "@sealane/node";
import { type CertificateSource, certificateOfNode, withCertificate } from "../certificate.js";
import { OperateError, requireOptions } from "../errors.js";
import { stoppable } from "../stoppable.js";
import { openOwnStore, type StoreLocation } from "../store/open-store.js";

export interface BackUpNodeOptions {
  /** The directory of the node, which may run meanwhile. */
  readonly dataDir: string;
  /** A directory or `s3://BUCKET/PREFIX`. */
  readonly to: StoreLocation;
  /** Default: `service.pem` of the node. */
  readonly serviceCertificate?: CertificateSource | undefined;
  /** How many snapshots to keep, at least 1. Default: all. */
  readonly snapshotsKept?: number | undefined;
  /** Stops the run before its next read. The backup stays usable, and the next run completes it. */
  readonly signal?: AbortSignal;
}

export interface NodeBackedUp extends BackedUp {
  /** The entries that the backup lacks, because the node has not noted their commit. */
  readonly leftOut: { readonly first: number; readonly last: number } | undefined;
  /** The node has no `state.json`, so the run cannot tell whether its ledger has lost entries. */
  readonly lacksState?: true;
}

/**
 * Copies the committed entries and snapshots that the backup lacks, and verifies them there.
 * @throws {OperateError}, the `LedgerError` of `backUp`, or the reason of the signal. Also `gap`
 * if no entry can be copied because `state.json` is missing.
 * @example
 * const { last } = await backUpNode({ dataDir: "node0", to: "s3://backups/deeds" });
 */
export async function backUpNode(options: BackUpNodeOptions): Promise<NodeBackedUp> {
  requireOptions(options, ["dataDir", "to"], ["serviceCertificate", "snapshotsKept", "signal"]);
  const { dataDir, serviceCertificate = certificateOfNode(dataDir), snapshotsKept, signal } = options;
  const store = await openOwnStore(options.to);
  if (await holdsNode(store.location))
    throw new OperateError("unsafe-location", `"${store.location}" holds a node. Choose another place for the backup`);
  let leftOut: NodeBackedUp["leftOut"];
  const node = backupSource(dataDir, (first, last) => {
    leftOut = { first, last };
  });
  const source = { ...node, ledger: stoppable(node.ledger, signal), snapshots: stoppable(node.snapshots, signal) };
  const place = { ...backupPlace(store), ...stoppable(backupPlace(store), signal) };
  const settings = { suite: nativeSuite, ...(snapshotsKept !== undefined && { snapshotsKept }) };
  const done = await withCertificate(serviceCertificate, (pem) =>
    backUp(source, place, { ...settings, serviceCertificate: pem }),
  );
  const reached = done.last?.seqno;
  const lacksState = !existsSync(join(dataDir, "state.json"));
  if (lacksState && reached === undefined && leftOut !== undefined) {
    const why = "the node has entries, but no state.json that says which are committed";
    throw new LedgerError("gap", `nothing was backed up: ${why}. Put the file back, or back up another node`);
  }
  await noteBackup(dataDir, reached);
  return { ...done, leftOut: lacking(leftOut, reached), ...(lacksState && { lacksState }) };
}

/** The name of a chunk, or the run of another node, may know of a later commit than this node. */
function lacking(leftOut: NodeBackedUp["leftOut"], reached = 0): NodeBackedUp["leftOut"] {
  if (leftOut === undefined || leftOut.last <= reached) return undefined;
  return { first: Math.max(leftOut.first, reached + 1), last: leftOut.last };
}
