/** Eight processes share a folder, while its holder is killed, is suspended or loses power. */
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { checkLinearizable, History } from "@sealane/sim/checks";
import { expect } from "vitest";
import { newFolder } from "../support.js";
import { launch, type System } from "./system.js";

/** For how long they share it. */
const SECONDS = 12;

/** @returns the steps that all processes have printed. */
export async function runCrowd(system: System, causeFaults = killAndSuspend) {
  const folder = await newFolder();
  const workers = new Map();
  const outputs = [];
  const started = [];
  const crashes = () => started.map(({ errors }) => errors()).filter(Boolean);
  function start() {
    const path = `${folder}-${outputs.length}.log`;
    const worker = launch(system, [system.worker, folder, `w${outputs.push(path)}`], path);
    started.push(worker);
    workers.set(worker, path);
  }
  function kill(worker) {
    workers.delete(worker);
    return worker.kill();
  }
  const killAll = () => Promise.all([...workers.keys()].map(kill));
  /** It has held the folder, and has got an answer since. */
  const holder = () => [...workers].find(([, path]) => /"holds".*"count"/s.test(readFileSync(path, "utf8")))?.[0];
  for (let count = 0; count < 8; count++) start();

  async function untilHolder() {
    await expect.poll(() => holder() ?? crashes()[0], { timeout: 120_000, interval: 100 }).toBeDefined();
    expect(crashes()).toEqual([]);
    return holder();
  }
  const faults = await causeFaults({ folder, untilHolder, replace: (worker) => kill(worker).then(start) });
  await killAll();
  expect(crashes()).toEqual([]);

  const steps = outputs.flatMap((path) =>
    readFileSync(path, "utf8")
      .split("\n")
      .slice(0, -1)
      .map((line) => JSON.parse(line)),
  );
  return { folder, steps, faults };
}

export async function expectCrowdLosesNothing(system: System, causeFaults = killAndSuspend): Promise<void> {
  const { folder, steps, faults } = await runCrowd(system, causeFaults);
  // A holder may die before the first checkpoint. No fault may damage one.
  expect(steps.filter(({ rebuilds }) => rebuilds && !/has no saved state/.test(rebuilds))).toEqual([]);
  const history = new History();
  const begun = new Map();
  for (const step of steps.filter(({ id }) => id).sort((a, b) => a.at - b.at)) {
    if (step.key !== undefined) begun.set(step.id, history.invoke(0, step, step.at));
    else history.complete(begun.get(step.id), { type: "ok", output: step.count }, step.at);
  }
  const model = {
    initial: 0,
    step: (count, { isWrite }, output) => ([undefined, count + isWrite].includes(output) ? count + isWrite : undefined),
    textOf: String,
    keyOf: ({ key }) => key,
  };
  expect(checkLinearizable(model, history.operations).type).toBe("linearizable");
  await launch(system, [system.worker, folder, "reader"], `${folder}.log`).ended;
  const counts = new Map(JSON.parse(readFileSync(`${folder}.log`, "utf8").split("\n").at(-1)));
  const confirmed = steps.filter(({ times }) => times !== undefined);
  expect(confirmed.length).toBeGreaterThan(20);
  expect(confirmed.filter(({ id }) => counts.get(id) !== 1)).toEqual([]);
  expect([...counts].filter(([id, times]) => id.startsWith("w") && times !== 1)).toEqual([]);
  process.stdout.write(`${confirmed.length} confirmed writes, ${faults} faults\n`);
}

async function killAndSuspend({ untilHolder, replace }): Promise<number> {
  let faults = 0;
  for (const untilMs = performance.now() + 1_000 * SECONDS; performance.now() < untilMs || faults < 6; faults++) {
    const worker = await untilHolder();
    await delay(600 * Math.random());
    if (faults % 2 === 1) {
      worker.child.kill("SIGSTOP");
      await delay(faults % 8 === 3 ? 5_500 : 1_000 * Math.random()); // Guests give a session up after five seconds.
    }
    if (faults % 4 === 3) worker.child.kill("SIGCONT");
    else await replace(worker);
  }
  return faults;
}

/** Each step of a checkpoint, and which of the unsynced writes the disk keeps. */
const CUTS = [
  ["head synced", "none"],
  ["first page written", "some"],
  ["later page written", "some"],
  ["syncing pages", "some"],
  ["pages synced", "none"],
  ["head written", "head"],
  ["syncing head", "none"],
  ["syncing head", "all"],
];

/** The processes must have loaded `power-cut.mjs`. */
export async function cutPowerAtEachStep({ folder, untilHolder, replace }): Promise<number> {
  for (const [step, keeps] of CUTS) {
    const worker = await untilHolder();
    writeFileSync(`${folder}.draft`, JSON.stringify({ step, keeps }));
    renameSync(`${folder}.draft`, `${folder}.cut`);
    await expect.poll(() => existsSync(`${folder}.cut`), { message: step }).toBe(false);
    await replace(worker);
  }
  await untilHolder();
  return CUTS.length;
}
