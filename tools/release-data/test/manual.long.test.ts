/**
 * The programs in the manual and the examples of 0.6.0 run on today's code, and fit today's types.
 * They change only by the upgrade steps of the changelog.
 */
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { startCluster } from "@sealane/node/testing";
import { typeErrors, writeExamples } from "@sealane/test-support/examples";
import { runReadme, runWithService } from "@sealane/test-support/readme";
import { tsBlocks } from "@sealane/test-support/ts-blocks";
import { describe, expect, test } from "vitest";
import { unpack } from "../src/archive.js";
import { UPGRADE_STEPS } from "./upgrade-steps.js";

const PACKAGE = join(import.meta.dirname, "..");
const MANUAL = join(PACKAGE, ".sealane/manual");
const at = (file: string): string => join(MANUAL, file);
const read = (file: string): string => readFileSync(at(file), "utf8");
const find = (pattern: string): string[] => globSync(pattern, { cwd: MANUAL }).sort();

rmSync(MANUAL, { recursive: true, force: true });
await unpack(join(PACKAGE, "0.6.0/manual.json.br"), MANUAL);
for (const [file, before, after] of UPGRADE_STEPS) {
  expect(read(file), `the upgrade step of ${file}`).toContain(before);
  writeFileSync(at(file), read(file).replaceAll(before, after));
}
// These files lead to the workspace of that release.
for (const file of find("examples/*/{tsconfig*.json,vitest.config.ts}")) rmSync(at(file));
// The README of an example imports its sources by the name of its package.
for (const file of find("examples/*/package.json")) {
  const { name, exports } = JSON.parse(read(file));
  writeFileSync(at(file), JSON.stringify({ name, type: "module", exports: exports?.["."]?.source }));
}
// The server of this example reads its built page at the start, and its test never asks for it.
mkdirSync(at("examples/browser-channel/dist/page"), { recursive: true });
writeFileSync(at("examples/browser-channel/dist/page/index.html"), "");

const pages = find("**/*.md").filter((page) => tsBlocks(read(page)).length > 0);
/** The README of this example shows only a part of a program. */
const PARTIAL = "examples/bank/README.md";
const BANK = { ada: { apiKey: "0123", roles: ["teller", "manager"] } };

describe.each(pages.filter((page) => page !== PARTIAL))("%s", (page) => {
  const [url, folder] = [pathToFileURL(at(page)), pathToFileURL(`${dirname(at(page))}/`)];
  writeFileSync(new URL("tsconfig.test.json", folder), "{}"); // The examples' configuration extends it.
  runReadme(url, folder);
  if (!tsBlocks(read(page)).some((block) => block.includes('"node0/service.pem"'))) return;
  runWithService(url, folder, async (load) => {
    if (page !== "docs/applications.md") return startCluster({ nodes: 2, public: true, electionTimeoutMs: 60_000 });
    process.env.BANK_API_KEY = BANK.ada.apiKey;
    return startCluster({ app: (await load("bank")).default, nodes: 1, users: BANK });
  });
});

/** The other tests of the examples read the manual, or need a browser or a database server. */
const OWN_TESTS = "examples/*/test/{bank,bridge,client,greetings,ledger,locks,register}.test.ts";
describe.each(find(OWN_TESTS))("%s", (file) => import(/* @vite-ignore */ pathToFileURL(at(file)).href));

test("the programs have no type errors", async () => {
  for (const page of pages.filter((each) => each !== PARTIAL)) writeExamples(at(`${page}.types`), tsBlocks(read(page)));
  const config = {
    extends: join(PACKAGE, "tsconfig.test.json"),
    compilerOptions: { lib: ["esnext", "dom"], rootDir: "." },
    include: ["**/*.md.types/*.ts", "examples/{bank,greetings,locks,outbox,pair,register}/src"].flatMap(find),
  };
  writeFileSync(at("tsconfig.json"), JSON.stringify(config));
  expect(config.include.length).toBeGreaterThan(30);
  expect(await typeErrors(MANUAL, /^(docs|packages|examples)\//)).toEqual([]);
});
