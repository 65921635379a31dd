/** The name of a test file alone decides which command runs it. */

/** @typedef {"quick" | "long" | "deep"} Tier */

/** @type {readonly Tier[]} */
export const TIER_NAMES = ["quick", "long", "deep"];

/** These words before `.test.ts` only describe a quick test. */
const QUICK = /^[\w-]+(\.property|\.conformance)?\.test\.ts$/;
const SLOW = /^[\w-]+\.(long|deep)\.test\.ts$/;

/**
 * The patterns of each tier, below `src` or `test` of a package.
 * @type {Readonly<Record<Tier, { include: string, exclude: string[] }>>}
 */
export const TIERS = {
  quick: { include: "**/*.test.ts", exclude: ["**/*.{long,deep}.test.ts"] },
  long: { include: "**/*.long.test.ts", exclude: [] },
  deep: { include: "**/*.deep.test.ts", exclude: [] },
};

/**
 * @param {string} file
 * @returns {Tier | undefined} undefined for a name such as `x.slow.test.ts` or `x.spec.ts`.
 */
export function tierOf(file) {
  const name = file.slice(file.lastIndexOf("/") + 1);
  return QUICK.test(name) ? "quick" : /** @type {Tier | undefined} */ (SLOW.exec(name)?.[1]);
}
