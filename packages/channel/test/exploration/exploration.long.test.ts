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
    statesMin: 70_000,
  },
  {
    what: "two crossing inits, one loss and one forgery",
    budget: { initiates: 2, losses: 1, forgeries: 1 },
    statesMin: 5_000,
  },
  ...(["low", "high"] as const).flatMap((old) => [
    {
      what: `two crossing inits with an old ${old} end, one loss and one duplicate`,
      old,
      budget: { initiates: 2, losses: 1, duplicates: 1 },
      statesMin: 3_500,
    },
    {
      what: `one init, an upgrade of the ${old} end, one loss and one forgery`,
      old,
      budget: { initiates: 1, upgrades: 1, losses: 1, forgeries: 1 },
      statesMin: 15_000,
    },
  ]),
]);
