/** The largest search among real channels, and the largest one for attacks on their model. */
import { exploreAll } from "./exploration/exploration-tests.js";
import { CROSSING_LEAKS } from "./symbolic/scenarios.js";
import { expectNoAttack } from "./symbolic/symbolic-tests.js";

exploreAll([
  {
    what: "two crossing inits, one loss, one rekey and one record",
    budget: { initiates: 2, losses: 1, rekeys: 1, records: 1 },
    statesMin: 210_000,
  },
]);

expectNoAttack([{ scenario: CROSSING_LEAKS, statesMin: 9_000 }]);
