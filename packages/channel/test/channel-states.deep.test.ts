/** The largest searches among real channels, and those for attacks on their model. */
import { describe, expect, it } from "vitest";
import { exploreAll } from "./exploration/exploration-tests.js";
import { CROSSING, CROSSING_LEAKS, LEAKS, PARALLEL, running } from "./symbolic/scenarios.js";
import { search } from "./symbolic/search.js";
import { DEEP_SEARCHES, expectNoAttack } from "./symbolic/symbolic-tests.js";
import { STILL_SAFE } from "./symbolic/variants.js";

exploreAll([
  {
    what: "two crossing inits, one loss, one rekey and one record",
    budget: { initiates: 2, losses: 1, rekeys: 1, records: 1 },
    statesMin: 210_000,
  },
  ...(["low", "high"] as const).map((old) => ({
    what: `two crossing inits, an upgrade of the ${old} end, one loss and one duplicate`,
    old,
    budget: { initiates: 2, upgrades: 1, losses: 1, duplicates: 1 },
    statesMin: 256_000,
  })),
]);

expectNoAttack([{ scenario: CROSSING_LEAKS, statesMin: 14_311 }, ...DEEP_SEARCHES]);

describe.each([
  { version: 3, scenarios: [PARALLEL, CROSSING, LEAKS] },
  { version: 2, scenarios: [PARALLEL, CROSSING, LEAKS].map((scenario) => running(scenario, "old")) },
])("a weakened version $version", ({ scenarios }) => {
  it.each(STILL_SAFE)("with $name still keeps every law", (protocol) => {
    for (const scenario of scenarios) expect(search(protocol, scenario).attack?.trace).toBeUndefined();
  });
});
