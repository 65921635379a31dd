/** Each way in which `open`, a call and `close` can fail, each in a process of its own. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { SeededRandom } from "@sealane/sim";
import { test } from "vitest";
import { open } from "../../src/index.js";
import { all, seeds } from "../support.js";
import { migrating } from "./migrating.mjs";

const PROGRAM = fileURLToPath(new URL("program.mjs", import.meta.url));
const HOLDER = `import { open } from ${JSON.stringify(new URL("../../dist/index.js", import.meta.url))};
  await open(process.argv[1]); console.log(); process.stdin.resume();`;
const OF_THE_DISK = ["EIO", "EIO once", "EROFS", "ENOSPC", "EMFILE", "silent", "low"];
const OF_A_HOLDER = ["suspended", "killed"];
/** About so many calls to the disk has each phase. */
const DISK_CALLS = { open: 90, call: 8, close: 12 };
const WAYS = [
  ...[...OF_THE_DISK, ...OF_A_HOLDER, "removed", "replaced", "observer"].flatMap((fault) =>
    Object.keys(DISK_CALLS).map((phase) => [fault, phase]),
  ),
  ["another machine", "open"],
];
const CLUSTER_WORDS = /primary|quorum|cluster|service\b(?!\.pem)|\bnodes?\b(?!\.\w)/i;

/** @param isSample - Tries each fault in only one of the three phases. */
export function testBareProcesses(rounds: number, isSample = false): void {
  const trials = seeds(rounds)
    .flatMap((seed) => WAYS.map(([fault, phase], way) => ({ fault, phase, seed, way })))
    .filter(({ seed, way }) => !isSample || (Math.floor(way / 3) + seed - 1) % 3 === way % 3);
  test.concurrent.for(trials)("a bare process outlives $fault in $phase: seed $seed", async (trial, context) => {
    const dir = await mkdtemp(join(tmpdir(), "sealane-bare-"));
    context.onTestFinished(() => rm(dir, { recursive: true, force: true, maxRetries: 5 }));
    // On a busy machine, the time can be over before the fault comes.
    for (let timeoutMs = 1_500; ; timeoutMs *= 3)
      if ((await attempt(join(dir, `ledger${timeoutMs}`), { ...trial, timeoutMs }, context)) !== "too early") break;
  });
}

async function attempt(folder, { fault, phase, seed, way, timeoutMs }, { expect, onTestFinished }) {
  const random = new SeededRandom(100 * seed + way);
  const isGuest = OF_A_HOLDER.includes(fault);
  const after = random.chance(0.3) || fault === "another machine" ? 0 : random.upTo(DISK_CALLS[phase]);
  const plan = {
    ...{ folder, fault, phase, timeoutMs, after },
    ...{ gather: random.chance(0.5), commit: random.pick(["committed", "async"]) },
    ...{ migrates: !isGuest && random.chance(0.3), closes: phase === "close" || random.chance(0.5) },
  };
  if (random.chance(0.5) || /removed|replaced|machine/.test(fault)) await (await open(folder)).close();
  if (fault === "replaced") await (await open(`${folder}-other`)).close();
  if (fault === "another machine") await writeFile(join(folder, "occupant"), "boot\nid\nelsewhere");
  const holder = isGuest ? spawn(process.execPath, ["--input-type=module", "-e", HOLDER, folder]) : undefined;
  onTestFinished(() => void holder?.kill("SIGKILL"));
  if (holder) await once(holder.stdout, "data");

  // This fails unless the process ends by itself with 0.
  const argument = JSON.stringify({ ...plan, holderPid: holder?.pid });
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [PROGRAM, argument], { timeout: 60_000 });
  if (holder?.kill("SIGKILL")) await once(holder, "close");
  const lines = stdout.split("\n").flatMap((line) => (line ? JSON.parse(line) : []));
  const story = `${argument}\n${stdout}${stderr}`;
  expect(lines.at(-1), story).toEqual({ what: "end" });
  if (fault !== "observer") expect(stderr, story).not.toMatch(/Error|Sealane/);
  const failed = lines.filter(({ status }) => status === "failed");
  for (const { code, message } of failed) {
    expect(code, story).toMatch(/^[a-zA-Z-]+$/);
    expect(message.replaceAll(folder, ""), story).not.toMatch(CLUSTER_WORDS);
  }
  if (fault === "another machine") expect(failed, story).toMatchObject([{ what: "open", code: "timeout" }]);
  // `open` does not wait for room, so only a slow machine can make it late on a full disk.
  const isPrompt = (what) => fault === "ENOSPC" && what === "open" && !plan.migrates;
  const early = failed.find(({ what, code, hasStruck }) => !hasStruck || (isPrompt(what) && code === "timeout"));
  if (early !== undefined) {
    expect([early.code, timeoutMs < 20_000], story).toEqual([expect.stringMatching(/timeout|undecided/), true]);
    return "too early";
  }

  // After a `close` without an error, each write that was open is stored.
  const isClosed = lines.some(({ what, status }) => what === "close" && status === "ok");
  const puts = lines.filter(({ what }) => what.startsWith("put "));
  const owed = puts.filter(({ what, status }) => status === "committed" || (isClosed && /[xyz]$/.test(what)));
  if (owed.length === 0) return;
  const isMoved = phase !== "open" && existsSync(`${folder}-away`);
  if (isMoved)
    expect(
      owed.filter(({ isAfterFault }) => isAfterFault),
      story,
    ).toEqual([]);
  if (isMoved && fault === "removed") expect(existsSync(folder), story).toBe(false);
  const stored = [];
  for (const path of phase === "open" ? [folder, `${folder}-away`] : [isMoved ? `${folder}-away` : folder]) {
    const ledger = await open(path, { create: false, app: plan.migrates ? migrating : undefined }).catch((error) => {
      if (phase !== "open" || !/removed|replaced/.test(fault)) expect(path, error.stack).not.toBe(folder);
    });
    if (ledger === undefined) continue;
    for (const { value } of await all(ledger.list())) stored.push(`put ${value}`);
    await ledger.close();
  }
  for (const { what } of owed) expect(stored, story).toContain(what);
}
