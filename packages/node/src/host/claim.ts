/** Decides when a node without `public` closes its service (docs/spec/node.md §7). */
import { type AppClaim, DEFAULT_APP, LOG_APP } from "../app/ownership.js";
import type { DataDir } from "./directory/data-dir.js";
import { wasClosedLater } from "./dry-run.js";
import type { NodeOptions } from "./start/options.js";

/**
 * A new service has no users who could be locked out. Any other ledger must be closed already.
 * @param isHeld - Whether the directory holds a node already.
 */
export async function claimIn(
  dataDir: DataDir,
  given: AppClaim,
  service: NodeOptions["service"],
  isHeld: boolean,
): Promise<AppClaim> {
  if (given.name !== DEFAULT_APP || given.isPublic === true) return given;
  const isLog =
    (service.type === "new" && !isHeld) ||
    (await dataDir.readEmbedded()) === LOG_APP ||
    (service.type === "restore" && (await wasClosedLater(service)));
  return isLog ? { name: LOG_APP, names: [LOG_APP] } : given;
}
