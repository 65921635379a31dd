/**
 * Puts the damage and the repairs of a node into words, for `sealane status` and the console. Each
 * text follows the name of a node or a folder, and has no full stop at its end.
 */
import { type Holding, hasFailingDisk, RECENT_DAYS, REPORTED_MAX, recentRepairs } from "../api/past.js";

/** @param isAlone - The service has no other node that could send a good copy. */
export function damageText({ damaged, missing }: Holding, isAlone: boolean): string | undefined {
  if (!damaged) return undefined;
  if (missing === undefined) return "has a damaged file, and its release cannot repair that. Upgrade it";
  const ranges = missing.map(({ first, last }) => (first === last ? `${first}` : `${first} to ${last}`));
  const isOne = missing.length === 1 && missing[0]?.first === missing[0]?.last;
  const lacks = missing.length === 0 ? "no entries" : `${isOne ? "entry" : "the entries"} ${ranges.join(", ")}`;
  return `has a damaged file, and lacks ${lacks}. ${repairAdvice(isAlone)}`;
}

export function repairAdvice(isAlone: boolean): string {
  const backup = "it a backup with `sealane ledger repair DIR --from BACKUP`";
  const action = isAlone ? `Give ${backup}` : `Start the other nodes, or give ${backup}`;
  return `It repairs itself as soon as it reaches a good copy. ${action}`;
}

export function failingDiskText(holding: Holding, nowMs: number): string | undefined {
  if (!hasFailingDisk(holding, nowMs)) return undefined;
  const count = recentRepairs(holding, nowMs);
  const repairs = `${count < REPORTED_MAX ? "" : "at least "}${count} repairs`;
  return `has needed ${repairs} in the last ${RECENT_DAYS} days. Replace its disk`;
}
