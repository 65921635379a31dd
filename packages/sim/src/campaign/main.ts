#!/usr/bin/env node
/** `pnpm sim`: runs the simulation command, with a worker thread for each concurrent run. */
import { once } from "node:events";
import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";
import { isMainThread, parentPort, Worker } from "node:worker_threads";
import { nativeSuite } from "@sealane/crypto/native";
import { userShell } from "@sealane/wire/internal";
import { terminal } from "../terminal.js";
import { simulationCommand } from "./command.js";
import { type RunSettings, runSettings, type Summary, shrinkSettings } from "./settings.js";

interface Task {
  readonly type: "run" | "shrink";
  readonly settings: RunSettings;
}

const WORKERS_MAX = 2;

if (isMainThread) await main();
else serve();

async function main(): Promise<void> {
  const idle: Worker[] = [];
  const all: Worker[] = [];
  /**
   * The command never has more than `workers` tasks at a time, so each task finds a free thread.
   */
  const ask = async (task: Task): Promise<Summary | undefined> => {
    const worker = idle.pop() ?? new Worker(new URL(import.meta.url));
    if (!all.includes(worker)) all.push(worker);
    worker.postMessage(task);
    const [summary]: (Summary | undefined)[] = await once(worker, "message");
    idle.push(worker);
    return summary;
  };
  const page = new URL("../simulator.html", import.meta.url);
  process.exitCode = await simulationCommand(process.argv.slice(2), {
    ...terminal,
    page: existsSync(page) ? page.href : undefined,
    workers: Math.min(WORKERS_MAX, availableParallelism()),
    async run(settings) {
      const summary = await ask({ type: "run", settings });
      if (summary === undefined) throw new Error("the run returned no summary");
      return summary;
    },
    shrink: (settings) => ask({ type: "shrink", settings }),
    word: userShell(process).word,
    nowMs: () => performance.now(),
  });
  for (const worker of all) await worker.terminate();
}

function serve(): void {
  parentPort?.on("message", ({ type, settings }: Task) => {
    const work = type === "run" ? runSettings : shrinkSettings;
    parentPort?.postMessage(work(settings, { native: nativeSuite }));
  });
}
