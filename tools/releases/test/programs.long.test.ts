/** The programs that each release shows to its users run on today's code, and fit today's types. */
import { execFile } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { beforeAll, describe, expect, test } from "vitest";
import { entryPoints } from "../src/checkout.js";
import { REPOSITORY, recordPath, versionsWith } from "../src/release.js";

/** The type errors that follow from an exception in docs/upgrading.md. These programs still run. */
const EXPECTED_ERRORS: Readonly<Record<string, readonly string[]>> = {
  // The field `signature` of an entry is now `isSignature`.
  "0.1.0": ["21,15", "22,51", "30,35"].map((place) => `texts/consensus/example-1.ts(${place})`),
};

describe.each(versionsWith("texts"))("%s", (version) => {
  const files = readdirSync(recordPath(version, ""), { recursive: true, encoding: "utf8" })
    .map((file) => file.replaceAll(path.sep, "/"))
    .filter((file) => /^(texts|examples)\/.*\.ts$/.test(file))
    .sort();
  const run = async (file: string): Promise<void> => {
    await import(/* @vite-ignore */ pathToFileURL(recordPath(version, file)).href);
  };

  // The server of this example reads its built page at the start, and its test never asks for it.
  beforeAll(() => {
    const folder = recordPath(version, "examples/browser-channel/dist/page");
    mkdirSync(folder, { recursive: true });
    writeFileSync(path.join(folder, "index.html"), "");
  });

  // An example that calls the reader's own service can only be compiled.
  const callsService = (file: string) => readFileSync(recordPath(version, file), "utf8").includes("node0/service.pem");
  test.each(files.filter((file) => /^texts\/|\/readme\//.test(file) && !callsService(file)))("%s runs", run);

  // Each of these files registers its own tests.
  describe.each(files.filter((file) => file.endsWith(".test.ts")))("%s", run);

  test("the programs have no type errors but those of exceptions", async () => {
    const expected = (EXPECTED_ERRORS[version] ?? []).map((place) => expect.stringContaining(place));
    expect(await typeErrors(version, files)).toEqual(expected);
  });
});

/** Checks the files against the built types, which are the ones that users get. */
async function typeErrors(version: string, files: readonly string[]): Promise<readonly string[]> {
  const folder = fileURLToPath(new URL(`../.sealane/${version}`, import.meta.url));
  // `sealane/kv` is `@sealane/kv`, as people install it.
  const paths = entryPoints(REPOSITORY).flatMap(({ name, types }) =>
    name.startsWith("@") && types !== undefined ? [[name.slice(1), [types]]] : [],
  );
  const config = {
    extends: path.join(REPOSITORY, "tsconfig.base.json"),
    compilerOptions: {
      composite: false,
      declaration: false,
      declarationMap: false,
      noEmit: true,
      allowImportingTsExtensions: true,
      lib: ["es2023", "dom", "dom.iterable"],
      types: ["node"],
      paths: Object.fromEntries(paths),
    },
    files: files.map((file) => recordPath(version, file)),
  };
  mkdirSync(folder, { recursive: true });
  writeFileSync(path.join(folder, "tsconfig.json"), JSON.stringify(config));
  const tsc = path.join(path.dirname(createRequire(import.meta.url).resolve("typescript/package.json")), "bin/tsc");
  return new Promise((resolve) => {
    const options = { cwd: recordPath(version, "") };
    execFile(process.execPath, [tsc, "--project", folder, "--pretty", "false"], options, (error, output) => {
      resolve(error === null ? [] : (output || error.message).trimEnd().split(/\n(?! )/));
    });
  });
}
