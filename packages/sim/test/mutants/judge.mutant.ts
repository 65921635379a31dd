/**
 * Runs all scenarios and some simulations with one planted fault, and reports which of them fail.
 * Without a fault, none may fail.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { SHARED } from "@sealane/test-support/shared";
import { expect, test } from "vitest";
import { InvariantError } from "../../src/invariants/observed.js";
import { runScenario } from "../../src/scenario/run.js";
import { expectedTranscript, Transcript } from "../../src/scenario/transcript.js";
import { Cluster, type ClusterOptions } from "../replicas/cluster.js";

declare module "vitest" {
  interface TaskMeta {
    /** The scenarios and simulations that found the fault. */
    caughtBy?: Readonly<Record<"own" | "public" | "simulation", readonly string[]>>;
  }
}

const OWN = fileURLToPath(new URL("../../../consensus/scenarios/", import.meta.url));
const PUBLIC = `${SHARED}/raft-scenarios/`;

const STEPS = 2_000;
const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8];
const KINDS: readonly (Omit<ClusterOptions, "seed"> & { readonly steps?: number })[] = [
  { replicas: 3, durability: "ephemeral" },
  { replicas: 5, durability: "ephemeral", preVote: true },
  { replicas: 3, durability: "ephemeral", reconfigure: true },
  { replicas: 3, durability: "durable", reconfigure: true, preVote: true },
  { replicas: 3, durability: "durable", reconfigure: true, spares: true },
  { replicas: 3, durability: "ephemeral", quiet: true },
  // Little happens in each step, so these runs are fast.
  { replicas: 3, durability: "ephemeral", quiet: true, deafPrimaries: true, steps: 8_000 },
  { replicas: 3, durability: "durable", leaseDrift: 0.05, quiet: true },
];

test("the fault is found", ({ task }) => {
  const caughtBy = { own: scenarios(OWN), public: scenarios(PUBLIC), simulation: simulation() };
  task.meta.caughtBy = caughtBy;
  const caught = Object.values(caughtBy).flat();
  if (process.env.FAULT === "none") expect(caught).toEqual([]);
});

function scenarios(folder: string): readonly string[] {
  if (!existsSync(folder)) return [];
  const names = readdirSync(folder).filter((name) => !name.endsWith(".md"));
  return names.flatMap((name) => {
    const how = failureOf(readFileSync(folder + name, "utf8"));
    return how === undefined ? [] : [`${name} (${how})`];
  });
}

/** The broken invariant or the failed line, or "transcript" when only the transcript differs. */
function failureOf(text: string): string | undefined {
  const transcript = new Transcript();
  try {
    runScenario(text, { observers: [transcript] });
  } catch (error) {
    return reasonOf(error);
  }
  const expected = expectedTranscript(text);
  return expected === undefined || expected === transcript.text ? undefined : "transcript";
}

function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  if (error.cause instanceof InvariantError) return error.cause.invariant;
  if (error instanceof InvariantError) return error.invariant;
  return /^(line \d+|at the end)/.exec(error.message)?.[0] ?? error.message.split(":")[0] ?? "";
}

/** The first failure of a simulation. */
function simulation(): readonly string[] {
  for (const seed of SEEDS) {
    for (const kind of KINDS) {
      try {
        const cluster = new Cluster({ ...kind, seed });
        cluster.run(kind.steps ?? STEPS);
        cluster.settle();
      } catch (error) {
        return [reasonOf(error)];
      }
    }
  }
  return [];
}
