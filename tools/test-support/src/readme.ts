/**
 * Runs the examples of a README, and checks the results that they show.
 *
 * Each `ts` block becomes a module in the package's folder `.sealane/`. It imports the
 * package by name, like a user does. The condition "source" resolves these names to sources, so
 * that no build is needed.
 */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { writeExamples } from "./examples.js";
import { checkResults } from "./results.js";
import { tsBlocks } from "./ts-blocks.js";

/** An example that names this file calls the service that the front page starts. */
const CERTIFICATE_FILE = "node0/service.pem";
/** The folder of an embedded ledger. The examples of one page share a fresh one. */
const LEDGER_FOLDER = "./ledger";
/** The addresses of that service, from port 8001 on. */
const NODE_URL = /https:\/\/localhost:800([1-9])/g;

/** The part of a cluster from `startCluster` that examples need. */
interface Service {
  readonly urls: readonly string[];
  readonly serviceCertificate: string;
  stop(): Promise<void>;
}

/**
 * Registers a test for each `ts` block of a README that calls no service. `runWithService` runs the
 * others, and `tools/tidy/test/types.long.test.ts` checks the types of all.
 * @param url - The file URL of the README, or of another Markdown text.
 * @param packageUrl - The folder of the package that the examples belong to. Default: the folder of
 * the text.
 * @example
 * runReadme(new URL("../README.md", import.meta.url));
 */
export function runReadme(url: URL, packageUrl = new URL(".", url)): void {
  const blocks = tsBlocks(readFileSync(url, "utf8"));
  const folder = folderFor(url, packageUrl);
  const files = writeExamples(folder, blocks);

  test("the README has an example", () => {
    expect(files.length, `no \`\`\`ts block in ${url}`).toBeGreaterThan(0);
  });

  const ledger = path.join(folder, "ledger");
  rmSync(ledger, { recursive: true, force: true });
  for (const [index, file] of files.entries()) {
    const code = readFileSync(file, "utf8");
    writeFileSync(
      file,
      code.replaceAll(`"${LEDGER_FOLDER}"`, () => JSON.stringify(ledger)),
    );
    if (!callsService(file)) test(`README example ${index + 1} runs`, () => run(file));
  }
}

/**
 * Registers one test that runs, in order, all examples of a page that call a service. They share
 * one real service, whose addresses and certificate replace those in the text.
 * @param start - Starts the service. `load` imports an example by its name, such as `bank`.
 */
export function runWithService(
  url: URL,
  packageUrl: URL,
  start: (load: <Module>(name: string) => Promise<Module>) => Promise<Service>,
): void {
  test("the examples that call a service get the results that they show", async () => {
    const folder = `${folderFor(url, packageUrl)}-with-service`;
    const files = writeExamples(folder, tsBlocks(readFileSync(url, "utf8"))).filter(callsService);
    expect(files.length, `no example in ${url} names ${CERTIFICATE_FILE}`).toBeGreaterThan(0);
    const service = await start((name) => load(path.join(folder, `${name}.ts`)));
    onTestFinished(() => service.stop());
    const certificateFile = path.join(folder, "service.pem");
    writeFileSync(certificateFile, service.serviceCertificate);
    for (const file of files) {
      const code = readFileSync(file, "utf8")
        .replaceAll(`"${CERTIFICATE_FILE}"`, () => JSON.stringify(certificateFile))
        .replace(NODE_URL, (_, node) => service.urls[node - 1] ?? expect.fail(`the service has no node ${node}`));
      writeFileSync(file, code);
      await run(file);
    }
  });
}

export function folderFor(url: URL, packageUrl: URL): string {
  return path.join(fileURLToPath(packageUrl), ".sealane", path.basename(fileURLToPath(url), ".md").toLowerCase());
}

function callsService(file: string): boolean {
  return readFileSync(file, "utf8").includes(`"${CERTIFICATE_FILE}"`);
}

function load<Module>(file: string): Promise<Module> {
  return import(/* @vite-ignore */ pathToFileURL(file).href);
}

async function run(file: string): Promise<void> {
  checkResults(await load(file));
}
