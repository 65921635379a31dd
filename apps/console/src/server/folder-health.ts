/** Decides whether a folder takes writes, in words that name no cluster. It does no I/O. */
import { firstHeld } from "@sealane/wire/api";
import type * as views from "../views.js";
import { fileWarnings, migrationWarnings, type Seen, STALLED_MS, upkeepOf } from "./health.js";

/** @param others - Warnings that do not come from the state of the ledger. */
export function folderHealthOf(seen: Seen, others: readonly string[]): views.Health {
  const { problem } = seen.states[0].snapshots;
  const first = (seen.past && firstHeld(seen.past)) ?? 1;
  const warnings = [...migrationWarnings(seen), ...others];
  if (problem !== null) warnings.push(`The last snapshot failed: ${problem}.`);
  const holds = seen.past?.nodes[0]?.holds ?? undefined;
  warnings.push(...fileWarnings("The folder", holds, true));
  if (first > 1)
    warnings.push(`The folder lacks the entries before ${first}, so their values have no history and no proof.`);
  const rest = { nodes: [], committed: null, warnings, upkeep: upkeepOf(holds) };
  const obstacle = obstacleIn(seen);
  if (obstacle !== undefined) return { state: "bad", text: "The ledger takes no writes", detail: obstacle, ...rest };
  const text = "The ledger takes writes";
  return warnings.length > 0
    ? { state: "warn", text, detail: "Read the warnings under Health.", ...rest }
    : { state: "good", text, detail: "", ...rest };
}

function obstacleIn({ states: [{ disk, phase }], isConfirmed, stalledMs, upgrade }: Seen): string | undefined {
  if (disk === "full") return "Its disk is full. Make room there.";
  if (disk === "low") return "Its disk is nearly full. Make room there.";
  if (phase !== "active") return `It is ${phase}.`;
  if (!isConfirmed) return "It cannot read its newest entry. If this lasts, run `sealane ledger verify`.";
  if (stalledMs >= STALLED_MS) return `Writes have waited for ${Math.floor(stalledMs / 1_000)} s. Check the disk.`;
  if (upgrade?.application?.failure) return "A migration has failed. Correct it, and restart your program.";
  return undefined;
}
