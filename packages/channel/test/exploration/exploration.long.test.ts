/** Explores everything that two real channels can do within larger budgets. */
import { exploreAll } from "./exploration-tests.js";

exploreAll([
  {
    what: "two crossing inits, one loss and one duplicate",
    budget: { initiates: 2, losses: 1, duplicates: 1 },
    statesMin: 3_500,
  },
  { what: "two crossing inits and one late frame", budget: { initiates: 2, delays: 1 }, statesMin: 1_000 },
  {
    what: "two crossing inits, one loss, one duplicate and one rekey",
    budget: { initiates: 2, losses: 1, duplicates: 1, rekeys: 1 },
    statesMin: 57_000,
  },
]);
