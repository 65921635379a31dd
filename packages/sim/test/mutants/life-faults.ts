/** Faults that show only after years of operation. The test of a service's life must find them. */
import type { Fault } from "./plant.js";

function fault(
  name: string,
  what: string,
  ...edits: (readonly [file: string, find: string, replace: string])[]
): Fault {
  return {
    name: `life: ${name}`,
    what,
    edits: edits.map(([file, find, replace]) => ({ file: `${file}.ts`, find, replace })),
  };
}

const CORE = "node/src/core";

export const LIFE_FAULTS: readonly Fault[] = [
  fault(
    "past not fetched",
    "a new node never gets the entries before its snapshot, and the last holder may leave",
    [`${CORE}/features/holdings/backfill`, "if (holder === undefined) return;", "return;"],
    ["wire/src/api/past", "others <= first ? undefined", "others >= 0 ? undefined"],
  ),
  fault("archive not read", "a node does not read what it has archived", [
    `${CORE}/log/entry-reads`,
    ".map((archive) => ({ archive }))",
    ".flatMap(() => [])",
  ]),
  fault("old forms not read", "old values are read with today's codec", [
    `${CORE}/features/history/past-forms`,
    "application === undefined ? [] : stepsOf(history.map, application)",
    "[]",
  ]),
  fault("lost position taken", "a watch continues at a position that a restore has lost", [
    `${CORE}/features/history/history-query`,
    "if (position === undefined || isKept(position)) return true;",
    "return true;",
  ]),
  fault("restore not named", "proofs and exports do not name a recovery or a restore", [
    `${CORE}/features/proofs/proof-question`,
    "plan.begin(prover, recoveriesOf(parts))",
    "plan.begin(prover, [])",
  ]),
  fault("export not confirmed", "an export of a former key is not confirmed whole", [
    "verify/src/proof/export-check",
    "confirmExport(facts, this.#options.reference)",
    "confirmExport(facts, undefined)",
  ]),
];
