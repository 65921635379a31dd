/** The linter refuses the habits that the rules in `lint` describe. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
const BIOME = createRequire(path.join(ROOT, "package.json")).resolve("@biomejs/biome/bin/biome");

const HIDDEN_ANY = ["Object(error).code", 'Reflect.get(Object(error), "code")', "Object.entries(Object(error))"];
const BY_TEXT = [
  'error.message.includes("gone")',
  'error.cause?.message?.startsWith("gone")',
  "error.message.match(/gone/)",
  "/gone/.test(error.message)",
  "PATTERN.exec(error.message)",
  'error.message === "gone"',
  'errorMessage(error).endsWith("gone")',
  'String(error).includes("gone")',
];
const ALLOWED = [
  "Object.keys(error)",
  'error.code === "gone"',
  'typeof error.message === "string"',
  "error.message.trim()",
  'error.name.includes("Error")',
];
const ALL = [...HIDDEN_ANY, ...BY_TEXT, ...ALLOWED];

/** Lints a file with all expressions, under the plugins of `biome.json`. @returns those refused. */
function refusedIn(file: string): readonly (string | undefined)[] {
  const dir = mkdtempSync(path.join(tmpdir(), "sealane-lint-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const { plugins } = JSON.parse(readFileSync(path.join(ROOT, "biome.json"), "utf8"));
  cpSync(path.join(ROOT, "tools/tidy/lint"), path.join(dir, "tools/tidy/lint"), { recursive: true });
  writeFileSync(path.join(dir, "biome.json"), JSON.stringify({ plugins }));
  writeFileSync(path.join(dir, file), ALL.map((expression) => `use(${expression});\n`).join(""));
  const { stdout } = spawnSync(process.execPath, [BIOME, "lint", "--reporter=github", file], { cwd: dir });
  const lines = Array.from(String(stdout).matchAll(/^::error title=plugin,.*?line=(\d+)/gm), ([, line]) =>
    Number(line),
  );
  return lines.sort((a, b) => a - b).map((line) => ALL[line - 1]);
}

test("a source may neither hide an any, nor tell errors apart by their text", () => {
  expect(refusedIn("planted.ts")).toEqual([...HIDDEN_ANY, ...BY_TEXT]);
});

test("a test may look at the text of an error", () => {
  expect(refusedIn("planted.test.ts")).toEqual(HIDDEN_ANY);
});
