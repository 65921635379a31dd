/** Users' text stays text in terminals, logs and printed commands. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { shellWord } from "@sealane/wire";
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { makeLogger } from "../src/log.js";
import { sealane } from "./command.js";
import { FakeIo, moduleDirectory } from "./fake-io.js";

const SHELLS = ["dash", "bash"].filter((shell) => spawnSync(shell, ["-c", "true"]).status === 0);
const UNSAFE = /[^\P{Cc}\n]|[\u202e\u2028]/u;

test.each(SHELLS)("%s reads each printed word as the text that it stands for", async (shell) => {
  const unit = fc.constantFrom(..."a1n0c -=~*?#!%;&|<>(){}[]'\"`$\\\n\r\t\u001b\u007f\u009b\u202eë😀");
  const texts = await fc.sample(fc.string({ unit }), { numRuns: 500 });
  const script = `printf '%s\\0' ${texts.map(shellWord).join(" ")}`;
  expect(script).not.toMatch(UNSAFE);
  expect(execFileSync(shell, ["-c", script], { encoding: "utf8" }).split("\0")).toEqual([...texts, ""]);
});

test("sim prints a hostile message as text, and a command that names the same file", async () => {
  const dir = await moduleDirectory();
  onTestFinished(() => rm(dir, { recursive: true }));
  const file = join(dir, "Ada's $(echo x) `echo y` \u001b.js");
  await writeFile(
    file,
    `import app from "../../test/hello.js";
export default {
  app,
  workload: () => ({ next: () => "greet", *run() { yield { method: "GET", path: "/hello" }; } }),
  judge() { throw new Error("a\\u001b[2J\\u009b\\u202e"); },
  plan: [], durationMs: 500, shrinkRunsMax: 1,
};`,
  );
  const { stdout, stderr } = await sealane(["sim", file]);
  expect(stdout).toContain("seed 1: application: a\\u001b[2J\\u009b\\u202e\n");
  expect(stdout + stderr).not.toMatch(UNSAFE);
  const [, printed] = /"(sealane sim .*)" repeats it/.exec(stderr) ?? [];
  for (const shell of SHELLS) {
    const words = execFileSync(shell, ["-c", `sealane() { printf '%s\\n' "$@"; }; ${printed}`], { encoding: "utf8" });
    expect(words).toBe(`sim\n${file}\n--seeds\n1\n`);
  }
});

test("an error line shows a hostile path as text", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-text-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  for (const args of [["ledger", "verify", join(dir, "a\u001b[2J\u202e")], ["a\u001b[2J\u202e"]]) {
    const { stderr } = await sealane(args);
    expect(stderr).toContain("a\\u001b[2J\\u202e");
    expect(stderr).not.toMatch(UNSAFE);
  }
});

test("nobody can forge a line of the log, and its JSON keeps the text", async () => {
  const message = "no account a\nsealane: fine\r\u009b\u202e\n    at handler";
  const io = new FakeIo();
  (await makeLogger(io, "warn", false)).error({}, message);
  (await makeLogger(io, "warn", true)).error({ message }, message);
  const [plain, json = ""] = io.err;
  expect(plain).toBe("sealane: no account a\\u000asealane: fine\\u000d\\u009b\\u202e\n    at handler");
  expect(json).not.toMatch(UNSAFE);
  expect(JSON.parse(json)).toMatchObject({ msg: message, message });
});
