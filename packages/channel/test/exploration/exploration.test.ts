/** Explores everything that two real channels can do within small budgets. */
import { expect, it } from "vitest";
import { exploreAll, NOTHING } from "./exploration-tests.js";
import { explore } from "./explore.js";

exploreAll([
  { what: "two crossing inits", budget: { initiates: 2 }, statesMin: 52 },
  { what: "one init, one rekey and one loss", budget: { initiates: 1, rekeys: 1, losses: 1 }, statesMin: 1_000 },
  { what: "one init and two forgeries", budget: { initiates: 1, forgeries: 2 }, statesMin: 170 },
  ...(["low", "high"] as const).map((old) => ({
    what: `one init and an upgrade of the ${old} end`,
    old,
    budget: { initiates: 1, upgrades: 1 },
    statesMin: 190,
  })),
]);

it.each([
  ["ML-KEM key", /^keys of \w+ fall if the curve is broken after .*forge .* with own ML-KEM key$/],
  ["offer", /^a downgrade of \w+ after .*forge .* with no offer/],
] as const)("finds an attack if the transcript leaves out the %s", (flaw, attack) => {
  expect(() => explore({ ...NOTHING, initiates: 1, forgeries: 1 }, { flaw })).toThrow(attack);
});
