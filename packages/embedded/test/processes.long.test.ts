/** Real processes. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { checkLinearizable, History } from "@sealane/sim/checks";
import { expect, onTestFinished, test } from "vitest";
import { open } from "../src/index.js";
import { newFolder } from "./support.js";

/** For how long eight processes share a folder. */
const SECONDS = 12;
const WORKER = fileURLToPath(new URL("worker.mjs", import.meta.url));
const IMPORT = `import { open } from ${JSON.stringify(new URL("../dist/index.js", import.meta.url))};`;
const run = (...args: string[]) => promisify(execFile)(process.execPath, args, { maxBuffer: 1e9 });

test("a program prints nothing, has no port and no signal handler, and ends without close", async () => {
  const folder = await newFolder();
  const program = `${IMPORT}
    const ledgers = await Promise.all(Array.from({ length: 12 }, (_, at) => open(process.argv[1] + at % 6)));
    await Promise.all(ledgers.map((ledger, at) => ledger.put("k" + at, at)));
    const handles = process.report.getReport().libuv.map(({ type }) => type);
    process.exitCode = handles.some((type) => type === "tcp" || type === "signal") ? 3 : 0;`;
  expect(await run("--input-type=module", "-e", program, folder)).toEqual({ stdout: "", stderr: "" });
  expect(await readdir(`${folder}0`)).not.toContain("occupant");
});

test("a guest of a suspended holder gives up in time, and never takes the folder", async () => {
  const folder = await newFolder();
  const program = `${IMPORT} await open(process.argv[1]); console.log(); setInterval(() => {}, 1000);`;
  const holder = spawn(process.execPath, ["--input-type=module", "-e", program, folder]);
  onTestFinished(() => void holder.kill("SIGKILL"));
  await once(holder.stdout, "data");
  const guest = await open(folder);
  onTestFinished(() => guest.close());
  await guest.put("a", 1);
  holder.kill("SIGSTOP");
  await expect(open(folder, { timeoutMs: 300 })).rejects.toMatchObject({ code: "timeout" });
  await expect(guest.put("a", 2, { timeoutMs: 300 })).rejects.toMatchObject({ code: "undecided" });
  holder.kill("SIGKILL");
  expect((await guest.get("a")).value).toBe(1);
});

test("eight processes lose and double no write, while the holder is killed and suspended", {
  timeout: 600_000,
}, async () => {
  const folder = await newFolder();
  const workers = new Map();
  const outputs = [];
  const crashes = [];
  function start() {
    const path = `${folder}-${outputs.length}.log`;
    const file = openSync(path, "w");
    const child = spawn(process.execPath, [WORKER, folder, `w${outputs.push(path)}`], {
      stdio: ["ignore", file, "pipe"],
    });
    closeSync(file);
    child.stderr.on("data", (text) => crashes.push(`${text}`));
    workers.set(child, path);
  }
  async function kill(child) {
    workers.delete(child);
    if (child.kill("SIGKILL")) await once(child, "close");
  }
  const killAll = () => Promise.all([...workers.keys()].map(kill));
  onTestFinished(killAll);
  /** It has held the folder, and has got an answer since. */
  const holder = () => [...workers].find(([, path]) => /"holds".*"count"/s.test(readFileSync(path, "utf8")))?.[0];
  for (let count = 0; count < 8; count++) start();

  let faults = 0;
  for (const untilMs = performance.now() + 1_000 * SECONDS; performance.now() < untilMs || faults < 6; faults++) {
    await expect.poll(() => holder() ?? crashes[0], { timeout: 120_000, interval: 100 }).toBeDefined();
    expect(crashes).toEqual([]);
    await delay(600 * Math.random());
    const child = holder();
    if (faults % 2 === 1) {
      child.kill("SIGSTOP");
      await delay(faults % 8 === 3 ? 5_500 : 1_000 * Math.random()); // Guests give a session up after five seconds.
    }
    if (faults % 4 === 3) child.kill("SIGCONT");
    else await kill(child).then(start);
  }
  await killAll();
  expect(crashes).toEqual([]);

  const steps = outputs.flatMap((path) =>
    readFileSync(path, "utf8")
      .split("\n")
      .slice(0, -1)
      .map((line) => JSON.parse(line)),
  );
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
  const counts = new Map(JSON.parse((await run(WORKER, folder, "reader")).stdout.split("\n").at(-1)));
  const confirmed = steps.filter(({ times }) => times !== undefined);
  expect(confirmed.length).toBeGreaterThan(20);
  expect(confirmed.filter(({ id }) => counts.get(id) !== 1)).toEqual([]);
  expect([...counts].filter(([id, times]) => id.startsWith("w") && times !== 1)).toEqual([]);
  process.stdout.write(`${confirmed.length} confirmed writes, ${faults} faults\n`);
});
