/**
 * Runs the examples of a README and checks their types. An example throws an error when something
 * is wrong, and prints nothing.
 *
 * Each `ts` block becomes a module in the package's folder `.sealane/`. It imports the
 * package by name, like a user does. The condition "source" resolves these names to sources, so
 * that no build is needed.
 */
import { readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { typeErrors, writeExamples } from "./examples.js";
import { tsBlocks } from "./ts-blocks.js";

/**
 * Registers a test for each `ts` block of a README, and one for the types of all of them.
 * @param url - The file URL of the README, or of another Markdown text.
 * @param packageUrl - The folder of the package that the examples belong to. Default: the folder of
 * the text.
 * @example
 * runReadme(new URL("../README.md", import.meta.url));
 */
export function runReadme(url: URL, packageUrl = new URL(".", url)): void {
  const readme = fileURLToPath(url);
  const folder = path.join(fileURLToPath(packageUrl), ".sealane", path.basename(readme, ".md").toLowerCase());
  const files = writeExamples(folder, tsBlocks(readFileSync(readme, "utf8")));

  test("the README has an example", () => {
    expect(files.length, `no \`\`\`ts block in ${readme}`).toBeGreaterThan(0);
  });

  for (const [index, file] of files.entries()) {
    test(`README example ${index + 1} runs`, async () => {
      await import(/* @vite-ignore */ pathToFileURL(file).href);
    });
  }

  test("the README's examples have no type errors", async () => {
    expect(await typeErrors(folder)).toEqual([]);
  });
}
