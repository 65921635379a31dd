/** Starts the slowest files first, so that no processor waits for one long file at the end. */
import { readFileSync } from "node:fs";
import { relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { BaseSequencer } from "vitest/node";

export const ROOT = fileURLToPath(new URL("../../../../", import.meta.url));

/** The seconds of the slow files. The lines have the form that a run prints at its end. */
export const SLOW_FILES = new Map(
  [...readFileSync(new URL("./slow-files.txt", import.meta.url), "utf8").matchAll(/^ *([\d.]+) s +(\S+)/gm)].map(
    ([, seconds, file]) => [file, Number(seconds)],
  ),
);

/** @param {{ moduleId: string }} module */
export function pathOf({ moduleId }) {
  return relative(ROOT, moduleId).replaceAll(sep, "/");
}

/**
 * @param {number} ms
 * @param {string} what
 */
export function timeLine(ms, what) {
  return `${(ms / 1_000).toFixed(1).padStart(7)} s  ${what}`;
}

export class SlowestFirst extends BaseSequencer {
  /** @override */
  async sort(/** @type {import("vitest/node").TestSpecification[]} */ files) {
    const seconds = (/** @type {{ moduleId: string }} */ file) => SLOW_FILES.get(pathOf(file)) ?? 0;
    return (await super.sort(files)).toSorted((a, b) => seconds(b) - seconds(a));
  }
}
