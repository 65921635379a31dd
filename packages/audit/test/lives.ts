/** Runs drawn lives of a log, each step by step. SEALANE_SEED chooses other lives. */
import * as fc from "fast-check";
import { test } from "vitest";

/** A life waits for the ledger's clock most of the time, so several run side by side. */
const LIVES_AT_ONCE = 4;

export const step = (action: string, fields = {}) => fc.record({ action: fc.constant(action), ...fields });
export const some = (arbitrary, minLength, maxLength) => fc.array(arbitrary, { minLength, maxLength, size: "max" });

/** @param lifeOf - Makes an object with `begin`, `end`, and a method for each action. */
export function testLives(title: string, arbitrary, count: number, lifeOf): void {
  const seed = Number(process.env.SEALANE_SEED ?? 1);
  async function live(drawn) {
    const life = lifeOf(drawn);
    await life.begin();
    for (const [index, step] of [...drawn.steps, { action: "end" }].entries()) {
      await life[step.action](step).catch((error) => {
        error.message += `\nseed ${seed}, last step of ${JSON.stringify({ ...drawn, steps: drawn.steps.slice(0, index + 1) })}`;
        throw error;
      });
    }
  }
  const firsts = [...Array(count).keys()].filter((index) => index % LIVES_AT_ONCE === 0);
  test.for(firsts)(title, async (first) => {
    const all = await fc.sample(fc.noBias(arbitrary), { seed, numRuns: count });
    const ends = await Promise.allSettled(all.slice(first, first + LIVES_AT_ONCE).map(live));
    const errors = ends.flatMap(({ reason }) => reason ?? []);
    if (errors.length > 0) throw errors[0];
  });
}
