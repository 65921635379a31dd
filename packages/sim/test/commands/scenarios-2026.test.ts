/** Runs the 28 scenarios that CCF has published besides its 36 of November 2025. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { SHARED } from "@sealane/test-support/shared";
import { describe, expect, test } from "vitest";
import { runScenario, type ScenarioOptions } from "../../src/scenario/run.js";

const FOLDER = join(SHARED, "raft-scenarios-2026");
const FILES = existsSync(FOLDER) ? readdirSync(FOLDER).filter((name) => !name.endsWith(".md")) : [];
const TIMERS: readonly ScenarioOptions[] = [{ random: () => 0 }, { random: (max) => max }, { seed: 1 }];

/** CCF 7 has pre-votes on unless a file turns them off. These files start from other settings. */
const SETTINGS: Readonly<Record<string, ScenarioOptions>> = {
  // These two are older than pre-votes.
  "candidate_viability.2": { preVote: false },
  commit_parity: { preVote: false },
  // Every node of Sealane has this option on. A bare `Replica` has it off.
  pre_vote_lagging_follower: { leaderStickiness: true },
};

/** The first assertion that fails, and why Sealane differs on purpose. */
const DIFFERENCES: Readonly<Record<string, readonly [failure: string, why: string]>> = {
  pre_vote_double_leader: [
    "line 90: assert_detail,2,leadership_state,Leader: it is Candidate",
    "the file asserts a bug of CCF, two primaries in one view",
  ],
  retire_no_early_election: [
    "line 30: assert_is_primary,1: it is backup",
    "a primary hands over only when its retirement is known to be committed, and this older file has no such entry",
  ],
  retirement_nominates_most_replicated: [
    "line 42: assert_detail,2,leadership_state,Leader: it is Follower",
    "among equal successors Sealane names the lowest id, and this file expects the highest",
  ],
  swap_node_no_election: [
    "line 42: assert_detail,0,leadership_state,Follower: it is None",
    "a retired primary has no role, as in CCF 7, and this older file expects a backup",
  ],
};

test.skipIf(FILES.length === 0)("outside data: all 28 files are there, with each one that is named above", () => {
  expect(FILES).toHaveLength(28);
  expect(FILES).toEqual(expect.arrayContaining(Object.keys({ ...SETTINGS, ...DIFFERENCES })));
});

describe.each(FILES)("outside data: %s", (name) => {
  const [failure, why] = DIFFERENCES[name] ?? [];
  test(why === undefined ? "passes" : `differs on purpose: ${why}`, () => {
    const text = readFileSync(join(FOLDER, name), "utf8");
    for (const timers of TIMERS) {
      const run = () => runScenario(text, { preVote: true, ...SETTINGS[name], ...timers });
      if (failure === undefined) run();
      else expect(run).toThrow(expect.objectContaining({ message: failure }));
    }
  });
});
