import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { beforeAll, describe, test } from "vitest";
import { recordPath } from "../src/release.js";

export function programsOf(version: string): readonly string[] {
  return readdirSync(recordPath(version, ""), { recursive: true, encoding: "utf8" })
    .map((file) => file.replaceAll(path.sep, "/"))
    .filter((file) => /^(texts|examples)\/.*\.ts$/.test(file))
    .sort();
}

/** Registers a test for each program. */
export function testProgramsOf(version: string): void {
  const files = programsOf(version);
  const run = async (file: string): Promise<void> => {
    await import(/* @vite-ignore */ pathToFileURL(recordPath(version, file)).href);
  };

  // The server of this example reads its built page at the start, and its test never asks for it.
  beforeAll(() => {
    const folder = recordPath(version, "examples/browser-channel/dist/page");
    mkdirSync(folder, { recursive: true });
    writeFileSync(path.join(folder, "index.html"), "");
  });

  // An example may keep its data in the current folder, such as in "./ledger".
  beforeAll(() => {
    const [before, own] = [process.cwd(), mkdtempSync(path.join(tmpdir(), "sealane-programs-"))];
    process.chdir(own);
    return () => {
      process.chdir(before);
      rmSync(own, { recursive: true });
    };
  });

  // An example that calls the reader's own service can only be compiled.
  const callsService = (file: string) => readFileSync(recordPath(version, file), "utf8").includes("node0/service.pem");
  test.each(files.filter((file) => /^texts\/|\/readme\//.test(file) && !callsService(file)))("%s runs", run);

  // Each of these files registers its own tests.
  describe.each(files.filter((file) => file.endsWith(".test.ts")))("%s", run);
}
