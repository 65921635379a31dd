/** The ways of docs/install.md that begin with a git URL. Each builds the package again. */
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { readManifest } from "../src/layout.js";
import { makeRepository, ROOT, sh } from "./machine.js";
import { followFirstBlock, followTutorial, newUser } from "./new-user.js";

const { version } = readManifest(ROOT);
const dir = await mkdtemp(join(tmpdir(), "sealane-from-git-"));
const gitUrl = `git+file://${dir}/repository`;
/** The first installation compiles the sources from nothing, and the others find the result. */
const compiled = { TURBO_CACHE_DIR: join(dir, "compiled") };

beforeAll(() => makeRepository(join(dir, "repository")));
afterAll(() => rm(dir, { recursive: true, force: true }));

test("the manual's first block works, and so does the tutorial when each block is pasted whole", async () => {
  const user = await newUser(join(dir, "readme"), compiled);
  await followFirstBlock(user, gitUrl);
  await mkdir(join(dir, "tutorial"));
  await followTutorial({ ...user, cwd: join(dir, "tutorial") });
});

test("a project installs it", async () => {
  const user = await newUser(join(dir, "project"), compiled);
  await sh(`npm init -y && npm install ${gitUrl}`, user);
  expect(await sh("node_modules/.bin/sealane --version", user)).toBe(`${version}\n`);
  expect(await sh(`node -e 'import("sealane/node").then((m) => console.log(m.defineApp.name))'`, user)).toBe(
    "defineApp\n",
  );
});

test("npx runs it", async () => {
  expect(await sh(`npx ${gitUrl} --version`, await newUser(join(dir, "npx"), compiled))).toBe(`${version}\n`);
});
