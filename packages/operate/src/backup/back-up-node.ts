/** Opens the place of a backup, and brings the backup up to date. */
import { type Environment, systemEnvironment } from "@sealane/node/internal";
import { requireOptions } from "../errors.js";
import { openOwnStore, type StoreLocation } from "../store/open-store.js";
import { type BackUpToOptions, backUpTo, type NodeBackedUp } from "./back-up-to.js";

export interface BackUpNodeOptions extends BackUpToOptions {
  /** A directory or `s3://BUCKET/PREFIX`. */
  readonly to: StoreLocation;
}

/**
 * Copies the committed entries and snapshots that the backup lacks, and verifies them there. Look
 * at `ok` in the result.
 * @throws {OperateError}, the `LedgerError` of `backUp`, or the reason of the signal. Also `gap`
 * if no entry can be copied because `state.json` is missing.
 * @example
 * const { ok, last } = await backUpNode({ dataDir: "node0", to: "s3://backups/deeds" });
 */
export async function backUpNode(options: BackUpNodeOptions): Promise<NodeBackedUp> {
  requireOptions("backUpNode", options, ["dataDir", "to"], ["serviceCertificate", "snapshotsKept", "dryRun", "signal"]);
  return backUpNodeIn(systemEnvironment, options);
}

/** Like `backUpNode`, but takes the disk, the clock and randomness from this environment. */
export async function backUpNodeIn(environment: Environment, options: BackUpNodeOptions): Promise<NodeBackedUp> {
  return backUpTo(environment, await openOwnStore(options.to, environment.disk), options);
}
