/** Puts a life into words. */
import { inspect } from "node:util";
import type { Life, LifeOptions } from "./life.js";
import { UPGRADE } from "./operations.js";

/** @returns undefined if every promise has held. */
export function failureText(
  life: Life,
  { seed, promises, isEmbedded }: LifeOptions,
  isReal: boolean,
): string | undefined {
  const { release, steps, failure } = life;
  if (failure === undefined) return undefined;
  const step = steps.at(-1) ?? "founding";
  const what =
    failure.promise === undefined ? `"${step}" has failed` : `"${failure.promise}" is broken after "${step}"`;
  const flags = [
    `--seeds ${seed} --release ${release} --steps "${steps.filter((each) => each !== UPGRADE).join()}"`,
    ...(isEmbedded ? ["--embedded"] : []),
    ...(promises === undefined ? [] : [`--promises "${promises.join()}"`]),
  ];
  return [
    `seed ${seed}: ${what}`,
    `steps: founding on ${release}, ${steps.join(", ")}`,
    failure.cause instanceof Error && failure.cause.cause === undefined ? failure.cause.stack : inspect(failure.cause),
    ...(failure.logs ? [failure.logs] : []),
    `To repeat it: pnpm ${isReal ? "test:life:real" : "test:life"} ${flags.join(" ")}`,
  ].join("\n");
}
