/** Each move of the host on each name. SEALANE_SEED chooses other moments, and another sample. */
import { createHash } from "node:crypto";
import { expect } from "vitest";
import { MOVES, type Move } from "./moves.js";
import { namesOf, runTrial, type Trial, type Way } from "./trial.js";
import type { World } from "./world.js";

const SEED = process.env.SEALANE_SEED ?? "1";
export const WHEN_READY = Number.POSITIVE_INFINITY;

/** A number from 0 to 1, which depends only on the seed and the words. */
export function draw(...words: unknown[]): number {
  return createHash("sha256").update(`${SEED} ${words}`).digest().readUInt32BE() / 2 ** 32;
}

/** Each move on each name: once before the start, and once during it or when the node is ready. */
export async function trialsOf(way: Way, world: World): Promise<Trial[]> {
  const { refusal, calls } = await runTrial({ way, moves: [], atCall: WHEN_READY }, world);
  expect(refusal).toBeUndefined();
  const pairs = namesOf(way, world).flatMap((name) => Object.keys(MOVES).map((move) => [move as Move, name] as const));
  return pairs.flatMap((pair, index) =>
    [0, 1 + Math.floor(draw(way, index) * calls * 1.1)].map((atCall) => ({ way, moves: [pair], atCall })),
  );
}

/** In each trial, the node must refuse to serve, or give correct answers. All trials run. */
export async function expectHarmless(trials: readonly Trial[], world: World): Promise<void> {
  const failures: string[] = [];
  for (const trial of trials) {
    await runTrial(trial, world).catch((error) =>
      failures.push(`seed ${SEED}, ${JSON.stringify(trial)}: ${error.stack}`),
    );
  }
  expect.soft(failures).toEqual([]);
}
