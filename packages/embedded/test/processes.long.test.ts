/** Real processes. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, readdir } from "node:fs/promises";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { open } from "../src/index.js";
import { expectCrowdLosesNothing } from "./processes/crowd.js";
import { testStrangers } from "./processes/holding.js";
import { LINUX } from "./processes/system.js";
import { newFolder } from "./support.js";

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

test("a lone program needs no `process.nextTick`, which Sinon fakes too", async () => {
  const program = `${IMPORT} process.nextTick = () => {};
    const ledger = await open(process.argv[1], { timeoutMs: 60_000 });
    await ledger.put("a", 1);
    await ledger.close();
    process.exitCode = 7;`;
  await expect(run("--input-type=module", "-e", program, await newFolder())).rejects.toMatchObject({ code: 7 });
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

test("eight processes lose and double no write, while the holder is killed and suspended", { timeout: 600_000 }, () =>
  expectCrowdLosesNothing(LINUX),
);

testStrangers(() => LINUX);

test("a temporary ledger continues after an idle end, and goes with its process", async () => {
  const place = await newFolder();
  await mkdir(place);
  const program = `${IMPORT.replace("open", "openTemporary")} Object.assign(process.env, { TMPDIR: process.argv[1] });
    const ledger = await openTemporary();
    await ledger.put("a", 1);
    // The first such event stops its node, and the second one comes after that.
    process.once("beforeExit", () => process.once("beforeExit", async () => console.log((await ledger.get("a")).value)));`;
  expect(await run("--input-type=module", "-e", program, place)).toEqual({ stdout: "1\n", stderr: "" });
  expect(await readdir(place)).toEqual([]);
});
