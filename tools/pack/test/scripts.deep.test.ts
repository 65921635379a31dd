/** Starts every script that a page names, in a clone that nobody has installed or built. */
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, test } from "vitest";
import { makeRepository, ROOT, sh, start } from "./machine.js";

/** A command of pnpm in a page: an optional package, and the script. */
const NAMED = /\bpnpm(?:@12)? (?:run )?((?:--filter \S+ )?[a-z][a-z:-]*)(?=[ `\n])/g;
/** Only these parts of a page are commands. */
const CODE = /```sh\n.*?```|`[^`\n]+`/gs;

/** The arguments for each script, and what it prints once all its code has loaded. */
const USUAL = ["--help", /^\s*usage/im] as const;
const SPECIAL: Record<string, readonly [string, RegExp]> = {
  install: ["", /Done in/],
  build: ["", /Tasks: +(\d+) successful, \1 total/],
  "conformance:channel": ["", /^Nothing was compared: /m],
  "conformance:ledger": ["", /^Nothing was compared: /m],
  docs: ["", /\$ typedoc/], // apps/site tests the rest
  "pack:all": ["", /sealane-wire-.*\.tgz/],
  runtimes: ["", /^\| runtime /m],
  "--filter @sealane/channel-peer start": ["", /^Usage/m],
  "--filter @sealane/example-audit-log start": ["", /Starting a database/],
  "--filter @sealane/example-browser-channel start": ["0", /in a browser/],
  "--filter @sealane/example-browser-channel... build": ["", /browser-channel build: Done/],
  "--filter @sealane/example-greetings start": ["", /The service runs|greetings: .*8443/],
  "--filter @sealane/example-pair... build": ["", /pair build: Done/],
};

const scripts = new Set(["install"]);
const pages = await sh('git -c safe.directory="$PWD" ls-files "*.md"', { cwd: ROOT });
for (const page of pages.trim().split("\n")) {
  const code = (await readFile(join(ROOT, page), "utf8")).match(CODE) ?? [];
  for (const [, script] of code.join("\n").matchAll(NAMED)) scripts.add(script);
}

describe("in a fresh clone", () => {
  let dir = "";
  beforeAll(async () => {
    dir = await mkdtemp(join(tmpdir(), "sealane-scripts-"));
    await makeRepository(join(dir, "clone"));
  });
  afterAll(() => rm(dir, { recursive: true, force: true }));

  // These build everything. They come last, so that they hide no build that another script lacks.
  const buildsAll = (script: string) => Number(/^(build|pack:all|test|test:(long|deep|mutants))$/.test(script));
  test.each([...scripts].sort((a, b) => buildsAll(a) - buildsAll(b)))("pnpm %s starts", async (script) => {
    const [args, expected] = SPECIAL[script] ?? USUAL;
    const run = script === "docs" ? "run " : ""; // pnpm has a command of this name
    await start(`npx -y pnpm@12 ${run}${script} ${args}`, { cwd: join(dir, "clone") })(expected);
  });
});
