/** Each commit gets seeds of its own, so the simulator keeps trying new runs. */
import { execFileSync } from "node:child_process";
import { expectToPass } from "@sealane/test-support/pass";
import { program } from "@sealane/test-support/programs";
import { test } from "vitest";

const git = (...args) => execFileSync(program("git"), ["-c", "safe.directory=*", ...args], { encoding: "utf8" });
const commit = git("rev-parse", "HEAD");
/** A seed of the simulator has 32 bits. This one has 20, so a thousand times as much still fits. */
const SEED = 2 + Number.parseInt(commit.slice(0, 5), 16);
const CAMPAIGN = `${1_000 * SEED + 1}..${1_000 * SEED + 30}`;

test(`the service survives a campaign with the seeds ${CAMPAIGN}`, () =>
  expectToPass(["packages/sim/dist/campaign/main.js", "--campaign", "--seeds", CAMPAIGN]));

test(`the simulator's tests pass with SEALANE_SEED=${SEED}`, () => {
  // The exploration takes no seed.
  const files = git("ls-files", "--full-name", ":/packages/sim/*.test.ts")
    .split("\n")
    .filter((file) => file !== "" && !/(\.deep|exploration\.long)\.test\.ts$/.test(file))
    .concat(
      ["real-client/real-client", "lease", "determinism"].map((name) => `packages/sim/test/${name}.deep.test.ts`),
    );
  const vitest = ["node_modules/vitest/vitest.mjs", "run", "--mode", "built", ...files];
  return expectToPass(vitest, { SEALANE_SEED: `${SEED}` });
});
