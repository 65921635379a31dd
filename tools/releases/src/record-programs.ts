/** Collects the programs that a release shows to its users, word for word. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { publishedFolders, readManifest } from "./checkout.js";

/** These tests read a README, or need a built page and a browser. */
const LEFT_OUT = /(readme|guide|reference|simulator|browser)(\.long)?\.test\.ts$/;

/**
 * @returns the files by their path. `texts/` has the examples of each page. `examples/` has the
 * folder of that name, with the examples of each README beside the sources.
 */
export function recordPrograms(root: string): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  const read = (file: string): string => readFileSync(path.join(root, file), "utf8");
  const addBlocks = (page: string, folder: string): void => {
    if (!existsSync(path.join(root, page))) return;
    for (const [index, [, block = ""]] of [...read(page).matchAll(/^```ts\n(.*?)^```$/gms)].entries()) {
      // Other examples import a block by the name in its first line.
      const name = /^\/\/ ([a-z-]+)\.ts\n/.exec(block)?.[1] ?? `example-${index + 1}`;
      files.set(`${folder}/${name}.ts`, block);
    }
  };

  addBlocks("README.md", "texts/front-page");
  addBlocks("docs/applications.md", "texts/applications");
  for (const page of ["applications", "client", "simulator"])
    addBlocks(`docs/reference/${page}.md`, `texts/reference-${page}`);
  // The README of a command shows contributors its sources, which no user can import.
  for (const folder of publishedFolders(root).filter((each) => readManifest(each).exports?.["."] !== undefined)) {
    addBlocks(path.relative(root, path.join(folder, "README.md")), `texts/${path.basename(folder)}`);
  }

  for (const example of readdirSync(path.join(root, "examples"))) {
    const folder = `examples/${example}`;
    const parts = ["src", "test"].filter((part) => existsSync(path.join(root, folder, part)));
    const sources = parts.flatMap((part) =>
      readdirSync(path.join(root, folder, part), { recursive: true, encoding: "utf8" }).map(
        (file) => `${part}/${file}`,
      ),
    );
    for (const file of [...sources, ...readdirSync(path.join(root, folder)).filter((name) => name.endsWith(".sql"))]) {
      if (/\.(ts|sql)$/.test(file) && !LEFT_OUT.test(file)) files.set(`${folder}/${file}`, read(`${folder}/${file}`));
    }
    // Without this test, the README shows only parts of programs.
    if (!existsSync(path.join(root, folder, "test/readme.test.ts"))) continue;
    addBlocks(`${folder}/README.md`, `${folder}/readme`);
    // With this file, the README's examples find the recorded sources by the name of the package.
    const { name, exports } = readManifest(path.join(root, folder));
    const main = exports?.["."];
    const manifest = { name, private: true, type: "module", exports: typeof main === "object" ? main.source : main };
    files.set(`${folder}/package.json`, `${JSON.stringify(manifest, undefined, 2)}\n`);
  }
  return files;
}
