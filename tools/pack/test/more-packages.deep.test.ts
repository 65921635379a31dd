/** Installs what a user can add to the package `sealane`, or take in its place. */
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startWeed } from "@sealane/test-support/s3";
import { afterAll, expect, onTestFinished, test } from "vitest";
// With this package among its dependencies, the bundled command would take it for its own copy.
import { freePorts } from "../../../packages/node/src/testing.js";
import { readManifest } from "../src/layout.js";
import { runChannelExample } from "./channel-example.js";
import { makeRepository, ROOT, type Shell, sh, start } from "./machine.js";
import { ANY_PORT, followFirstBlock, newUser, submit } from "./new-user.js";
import { runVerifier } from "./verifier-alone.js";

const { version } = readManifest(ROOT);
const compiled = { TURBO_CACHE_DIR: join(ROOT, ".turbo/cache") };
const dir = await mkdtemp(join(tmpdir(), "sealane-packages-"));
const source = { cwd: join(dir, "repository"), env: compiled };
let user: Shell;
let project: Shell;

afterAll(() => rm(dir, { recursive: true, force: true }));

test("the package installs, and makes a project", async () => {
  await makeRepository(source.cwd);
  await sh("npm pack", source);
  user = await newUser(join(dir, "file"));
  project = { ...user, cwd: join(user.cwd, "my-app") };
  await followFirstBlock(user, join(source.cwd, `sealane-${version}.tgz`));
});

test("S3 is missing, and the message says how to add it", async () => {
  // This address is refused before anything connects.
  const backup = "sealane backup s3: --data-dir my-app/service/node0 2>&1 || true";
  const [, install] = /Run "(npm install [^"]+)"/.exec(await sh(backup, user)) ?? [];
  await sh(`${install} -g`, user);
  expect(await sh(backup, user)).toContain("is not s3://BUCKET/PREFIX");
});

test("the program of sealane/operate backs up to S3, publishes a log and runs a witness", async () => {
  const page = await readFile(join(ROOT, "docs/reference/operate.md"), "utf8");
  const [, program = ""] = /```js\n(.*?)\n```/s.exec(page) ?? [];
  expect(program.split("\n").length).toBeLessThanOrEqual(20);
  // The test before this one has put the S3 client beside the package for all projects.
  const cwd = join((await sh("npm root -g", user)).trim(), "..", "operator");
  await mkdir(cwd);
  await writeFile(join(cwd, "operate.mjs"), program);
  const weed = await startWeed(freePorts);
  onTestFinished(weed.stop);
  const others = Object.keys(process.env).filter((name) => /^aws_|_proxy$/i.test(name));
  const env = { ...user.env, ...Object.fromEntries(others.map((name) => [name, undefined])), ...weed.settings };
  const [, url] = await start(`sealane start --public --data-dir node0 ${ANY_PORT}`, { cwd, env })(/clients: +(\S+)/);
  const operator = { cwd, env: { ...env, SEALANE_URL: url, SEALANE_SERVICE_CERT: "node0/service.pem" } };
  const [txId] = (await sh("sealane put deed-1 100", operator)).split(" ");
  await sh(`sealane receipt get ${url} ${txId} > receipt.json`, operator);

  expect(await sh("node operate.mjs 2>&1", operator)).toMatch(/^backed up to entry \d+, cosigned: true\n$/);
  expect(await sh("sealane ledger verify s3://backups/deeds --contains receipt.json", operator)).toContain(
    `contains the history up to ${txId}`,
  );
  await sh("sealane checkpoint prove public/log receipt.json > proof", operator);
  expect(await sh("sealane verify proof --policy policy.txt", operator)).toContain("witness auditor:");
});

test("single packages install, and an application uses them or `sealane` beside them", async () => {
  await sh(`npx -y pnpm@12 pack:all && mv packs ${dir}`, source);
  const alone = await newUser(join(dir, "channel"));
  await sh(
    `npm init -y && npm install ${["channel", "crypto", "wire"].map((n) => `../packs/sealane-${n}-*.tgz`).join(" ")}`,
    alone,
  );
  await sh(`node -e 'import("@sealane/channel").then(({ Channel }) => Channel.name)'`, alone);
  await sh("npm install ../packs/sealane-transport-*.tgz", alone);
  await runChannelExample(alone, "@sealane/channel/tcp");

  await sh(`npm install $(ls ${dir}/packs/*.tgz | grep -v sealane-cli-)`, project);
  const app = await readFile(join(project.cwd, "dist/app.js"), "utf8");
  await writeFile(join(project.cwd, "dist/scoped.js"), app.replaceAll('"sealane/', '"@sealane/'));
  await submit(user, "my-app/dist/app.js");
  await submit(user, "my-app/dist/scoped.js");

  await sh("npx create-sealane ../other", project);
  expect(await readdir(join(user.cwd, "other/vendor"))).toEqual([`sealane-${version}.tgz`]);
});

test("the verifier installs with no package above it, and works in Node.js and in a page", async () => {
  const auditor = await newUser(join(dir, "auditor"));
  const packs = ["crypto", "verify", "wire"];
  await sh(`npm init -y && npm install ${packs.map((name) => `../packs/sealane-${name}-*.tgz`).join(" ")}`, auditor);
  expect(await readdir(join(auditor.cwd, "node_modules/@sealane"))).toEqual(packs);
  await runVerifier(auditor, user, join(project.cwd, "node_modules/.bin/vite"));
});
