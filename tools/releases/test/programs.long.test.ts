/** The programs of the last release run on today's code, and those of all fit today's types. */
import { execFile } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { entryPoints } from "../src/checkout.js";
import { REPOSITORY, recordPath, versionsWith } from "../src/release.js";
import { programsOf, testProgramsOf } from "./programs.js";

/** These type errors follow from docs/reference/releases.md. The programs still run. */
const EXPECTED_ERRORS: Readonly<Record<string, readonly string[]>> = {
  // The field `signature` of an entry is now `isSignature`.
  "0.1.0": ["21,15", "22,51", "30,35"].map((place) => `texts/consensus/example-1.ts(${place})`),
};

/** A test needs no types, and this one had none in its release. So it only runs. */
const UNTYPED = ["examples/pair/test/ledger.test.ts"];

const versions = versionsWith("texts");

describe.each(versions.slice(-1))("%s", testProgramsOf);

test.each(versions)("the programs of %s have no type errors but those of exceptions", async (version) => {
  const expected = (EXPECTED_ERRORS[version] ?? []).map((place) => expect.stringContaining(place));
  const typed = programsOf(version).filter((file) => !UNTYPED.includes(file));
  expect(await typeErrors(version, typed)).toEqual(expected);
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
