import { expect, test } from "vitest";
import { UPGRADE } from "../src/operations.js";
import { readTable } from "../src/table.js";
import { expectGoodLife, simulate } from "./support.js";

test.each([
  { seed: 1, release: "0.1.0" },
  { seed: 5, release: "today" },
])("a simulated service that $release has founded keeps every promise", (life) => expectGoodLife(life));

const table = readTable();
const all = [...table].flatMap(([operation, { cells }]) =>
  [...cells].flatMap(([promise, words]) => words.map((word) => ({ operation, promise, word }))),
);
/** One row is enough for each word of a column. */
const effects = [...new Map(all.map((effect) => [`${effect.promise}: ${effect.word}`, effect])).values()];
/** Chance decides what an operation loses, so some seeds cannot show an effect. */
const SEEDS_MAX = 20;

test.each(effects)("a life fails if the table lacks $word for $operation and $promise", async (effect) => {
  const { operation, promise, word } = effect;
  const row = table.get(operation);
  const others = row.cells.get(promise).filter((each) => each !== word);
  const changed = new Map(table).set(operation, { ...row, cells: new Map(row.cells).set(promise, others) });
  const options = {
    ...(operation === UPGRADE ? { release: "0.2.0", steps: [] } : { release: "today", steps: ["new user", operation] }),
    // A restore and the witnesses need the backup.
    promises: ["copies", "backup", promise],
    table: changed,
  };
  let life = await simulate({ seed: 1, ...options });
  for (let seed = 2; seed <= SEEDS_MAX && life.failure === undefined; seed++)
    life = await simulate({ seed, ...options });
  expect(life.failure?.promise).toBe(promise);
});
