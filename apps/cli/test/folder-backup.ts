/** Runs docs/backup.md as it is written, and kills programs that back up. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFile, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { open } from "@sealane/embedded";
import { SeededRandom } from "@sealane/sim";
import { expect, onTestFinished } from "vitest";
import { startAuthority } from "../../../packages/embedded/test/authority.js";
import { finished, MAIN } from "./command.js";
import { command } from "./fake-io.js";
import { newDirectory } from "./service.js";

const page = await readFile(new URL("../../../docs/backup.md", import.meta.url), "utf8");
const blocks = (kind: string): string[] =>
  [...page.matchAll(new RegExp(`^\`\`\`${kind}\\n(.*?)^\`\`\`$`, "gms"))].map(([, code]) => code);
const [IN_DIRECTORY, IN_BUCKET, STATUS] = blocks("js");
const [RESTORE] = blocks("sh");
const PLACES = /\/mnt\/backups\/ledger|s3:\/\/backups\/ledger/;

/** A project in which `sealane` leads to this build. */
export async function newProject(place = "backup", env = {}) {
  const at = await newDirectory();
  const built = { ".": "embedded/dist/index.js", "./operate/store": "operate/dist/store.js" };
  const installed = at("node_modules/sealane");
  await mkdir(installed, { recursive: true });
  const exports = {};
  for (const [index, [name, file]] of Object.entries(built).entries()) {
    exports[name] = `./${index}.mjs`;
    await writeFile(
      join(installed, `${index}.mjs`),
      `export * from "${new URL(`../../../packages/${file}`, import.meta.url)}";`,
    );
  }
  await writeFile(join(installed, "package.json"), JSON.stringify({ exports }));
  const options = { cwd: at("."), env: { PATH: process.env.PATH, ...env } };
  const opening = (place.startsWith("s3:") ? IN_BUCKET : IN_DIRECTORY).replace(PLACES, place);
  const start = (code: string, more = "") =>
    spawn(
      process.execPath,
      ["--input-type=module", "-e", opening.replace("{ backup:", `{ ${more} backup:`) + code],
      options,
    );
  const shell = (line: string) =>
    finished(spawn("sh", ["-c", `sealane() { "${process.execPath}" "${MAIN}" "$@"; }; ${line}`], options));
  return {
    at,
    start,
    shell,
    restore: (folder = "ledger") => shell(RESTORE.replace(PLACES, place).replace(/ledger\n$/, folder)),
  };
}

/** Writes with time stamps, loses the disk and restores, twice. */
export async function loseTheDiskTwice(place?: string, env?: object): Promise<void> {
  const { at, start, shell, restore } = await newProject(place, env);
  const authority = await startAuthority(at("authority"));
  const stamped = `checkpoints: { timestamp: "${authority.url}" },`;
  const helpers = `const { writeFile } = await import("node:fs/promises");
    const add = async (value) => console.log((await ledger.append(value, { prefix: "acme/", as: "ada" })).key);
    const report = async (name, from, to) => writeFile(name, await ledger.report({ from: new Date(from), to: new Date(to) }));`;
  const run = async (code: string, expected: number | null = 0) => {
    const end = await finished(start(helpers + code, stamped));
    expect(end.code, end.stderr).toBe(expected);
    return { ...end, lines: end.stdout.trim().split("\n") };
  };
  const verified = async (file: string) => {
    const end = await shell(
      `sealane verify ${file} --json --service-cert ledger/certificates.pem --timestamp-ca ${authority.rootFile}`,
    );
    return { code: end.code, ...JSON.parse(end.stdout) };
  };

  const keys: string[] = [];
  const months: { from: number; to: number; tokens: string[] }[] = [];
  const tokensIn = async (file: string) =>
    [...(await readFile(at(file), "utf8")).matchAll(/"token":"(.+?)"/g)].map(([, token]) => token);
  for (const life of [0, 1]) {
    const from = Date.now();
    const first = await run(`await add("created"); await add("approved"); await ledger.close();`);
    expect(first.stderr.includes("Copy that file to a safe place"), first.stderr).toBe(life === 0);
    if (life === 0) await copyFile(at("ledger/recovery-key.pem"), at("recovery-key.pem"));
    const to = Date.now();
    // The last event is confirmed, but the program is killed before it is in the backup.
    const second = await run(
      `await add("paid"); await report("made-${life}.html", ${from}, ${to});
      for (;; await new Promise((resolve) => setTimeout(resolve, 100))) { ${STATUS} if (isCurrent) break; }
      await add("lost"); process.kill(process.pid, "SIGKILL");`,
      null,
    );
    keys.push(...first.lines, ...second.lines);
    months.push({ from, to, tokens: await tokensIn(`made-${life}.html`) });

    await rm(at("ledger"), { recursive: true });
    expect((await run("", 1)).stderr).toMatch(/run: sealane restore \S+ --key recovery-key.pem --data-dir \S+ledger\n/);
    const restored = await restore();
    expect(restored).toMatchObject({ code: 0, stderr: "", stdout: expect.stringContaining("is ready for `open`") });
  }

  const last = await run(`await add("new");
    ${months.map(({ from, to }, life) => `await report("again-${life}.html", ${from}, ${to});`).join("")}
    for await (const { value } of ledger.events({ onRestore: () => console.log("restore") })) console.log(value);
    await ledger.close();`);
  const [key, ...listed] = last.lines;
  expect(new Set([...keys, key]).size).toBe(9);
  expect(key).toMatch(/^acme\/0000000007-[0-9a-f]{8}$/);
  expect(listed.join(" ")).toBe("created approved paid restore created approved paid restore new");
  expect(last.stderr).toBe("");
  for (const [life, { tokens }] of months.entries()) {
    const passes = {
      code: 0,
      result: "proven",
      title: expect.stringMatching(/complete: events \d to \d, without a gap.*time-stamped/),
    };
    const signer = (number: number) => ({ certificate: `number ${number} of 3 in ledger/certificates.pem` });
    expect(await verified(`made-${life}.html`)).toMatchObject({ ...passes, ...signer(life + 1) });
    expect(await verified(`again-${life}.html`)).toMatchObject({ ...passes, ...signer(3) });
    expect(await tokensIn(`again-${life}.html`)).toContain(tokens[0]);
  }
}

/** Each prints its confirmed events, and how far the backup is. SIGTERM makes it close. */
const WRITER = `const { writeSync } = await import("node:fs");
  const say = (line) => writeSync(1, JSON.stringify(line) + "\\n");
  let isOver = false;
  process.on("SIGTERM", () => { isOver = true; });
  say({});
  for (let count = 0; !isOver; count++) {
    say(await ledger.append("x".repeat(count % 50 === 0 ? 200000 : 100)));
    if (count % 10 === 0) say({ backedUp: (await ledger.backupStatus()).txId });
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
  await ledger.close();`;

/** After each round, a restore must have all that any program has reported as backed up. */
export async function killAtRandom(seed: number, rounds: number, place?: string, env?: object): Promise<void> {
  const { at, start, restore } = await newProject(place, env);
  const random = new SeededRandom(seed);
  const seqnoOf = (txId = "0.0"): number => Number(txId.split(".")[1]);
  const confirmed: { key: string; txId: string }[] = [];
  let promised = 0;
  expect(await finished(start("await ledger.close();"))).toMatchObject({ code: 0 });
  await copyFile(at("ledger/recovery-key.pem"), at("recovery-key.pem"));

  async function live(ends: string[]): Promise<void> {
    const child = start(WRITER);
    onTestFinished(() => void child.kill("SIGKILL"));
    const [ended, stderr] = [once(child, "close"), child.stderr.toArray()];
    // A step begins after five seconds, and another at `close`.
    const [lines, how] = [random.pick([1, 40, 300, 600]) + random.below(60), random.pick(ends)];
    const delayMs = random.below(1_200);
    let [count, own] = [0, 0];
    for await (const line of createInterface({ input: child.stdout })) {
      const { key, txId, backedUp } = JSON.parse(line);
      if (key !== undefined) confirmed.push({ key, txId });
      [promised, own] = [Math.max(promised, seqnoOf(backedUp)), Math.max(own, seqnoOf(txId))];
      if (++count !== lines) continue;
      child.kill(how === "kill" ? "SIGKILL" : "SIGTERM");
      if (how === "both") setTimeout(() => child.kill("SIGKILL"), delayMs);
    }
    const [code, signal] = await ended;
    expect(signal ?? code).toBe(signal === "SIGKILL" ? signal : 0);
    // A kill before the first checkpoint of the page file makes the next program build that again.
    // On a busy machine, that takes long enough to tell its progress.
    expect(
      (await stderr)
        .join("")
        .replace(
          /^.* (builds pages\.cache, because it is missing|% of its replay for pages\.cache).*\n(\(Use .*\n)?/gm,
          "",
        ),
    ).toBe("");
    if (code === 0) promised = Math.max(promised, own);
  }

  for (let round = 0; round < rounds; round++) {
    // A program that closes would make up for a status that has promised too much.
    const ends = round % 3 === 0 ? ["kill"] : ["kill", "close", "both"];
    await Promise.all(Array.from({ length: 1 + random.below(3) }, () => live(ends)));
    const { code, stderr } = await restore("restored");
    // A restore that takes seconds tells its progress.
    const progress =
      /^\(node:\d+\) Sealane: The ledger in restored has (done \d+ % of its replay for pages\.cache|loaded \d+ % of its snapshot\. It will then replay the later entries)\n(\(Use `node --trace-warnings .*\n)?/gm;
    expect({ code, stderr: stderr.replace(progress, "") }, `round ${round}`).toEqual({ code: 0, stderr: "" });
    const restored = await open(at("restored"));
    const has = new Set<string>();
    for await (const { key, txId } of restored.events({ onRestore() {} })) has.add(`${key} ${txId}`);
    await restored.close();
    expect(confirmed.filter(({ key, txId }) => seqnoOf(txId) <= promised && !has.has(`${key} ${txId}`))).toEqual([]);
    await rm(at("restored"), { recursive: true });
  }
  expect(promised).toBeGreaterThan(20);
  if (place === undefined) expect(await command(["ledger", "verify", at("backup")])).toMatchObject({ code: 0 });
}
