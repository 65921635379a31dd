/** One pattern in package.json leads to most entry points. Each tool must find them all. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { entryPoints, readParts } from "../src/layout.js";
import { ROOT, type Shell, sh } from "./machine.js";
import { folderIn } from "./users-tools.js";

const ENTRIES = entryPoints(readParts(ROOT)).map((entry) => ({ ...entry, name: `sealane${entry.path.slice(1)}` }));
const NAMES = JSON.stringify([...ENTRIES.map(({ name }) => name), "sealane/package.json"]);
/** The entry points that are modules, and no plain files. */
export const MODULES = ENTRIES.filter(({ bundled }) => bundled !== undefined);
/** These need a page or a running test, and their files are enough. */
const LOADABLE = MODULES.filter(({ path }) => !/^\.\/(receipt|sim\/vitest|(crypto|transport)\/testing)$/.test(path));

/** @param installed - A project with `sealane` and `TOOLS`. */
export function testEntryPaths(installed: () => Shell): void {
  test.each(["", "--no-experimental-require-module"])("Node.js %s gets all names of each entry point", async (flag) => {
    const program = `
      import assert from "node:assert";
      import { createRequire } from "node:module";
      const require = createRequire(import.meta.url);
      for (const name of ${NAMES}) require.resolve(name);
      for (const { name, file } of ${JSON.stringify(LOADABLE)}) {
        const expected = Object.keys(await import("../node_modules/sealane/" + file));
        // A bundle may export more, which its other files need.
        for (const got of [await import(name), require(name)])
          assert.deepEqual(expected.filter((key) => !(key in got)), [], name);
      }`;
    await sh(`node ${flag} all.mjs`, await folderIn(installed(), "paths-node", { "all.mjs": program }));
  });

  test("esbuild and Vite find each path, for servers and for pages", async () => {
    const program = `
      import { existsSync } from "node:fs";
      import { build } from "esbuild";
      import { createServer } from "vite";
      const missing = [];
      for (const platform of ["node", "browser"]) {
        const setup = ({ onStart, resolve }) => onStart(async () => {
          for (const name of ${NAMES}) for (const kind of ["import-statement", "require-call"]) {
            if (!existsSync((await resolve(name, { kind, resolveDir: process.cwd() })).path)) missing.push(name);
          }
        });
        await build({ stdin: { contents: "" }, write: false, platform, plugins: [{ name: "paths", setup }] });
      }
      const server = { middlewareMode: true, ws: false };
      const vite = await createServer({ server, ssr: { noExternal: true }, optimizeDeps: { noDiscovery: true } });
      for (const { pluginContainer } of Object.values(vite.environments)) for (const name of ${NAMES}) {
        if (!existsSync((await pluginContainer.resolveId(name))?.id.split("?")[0] ?? "")) missing.push(name);
      }
      await vite.close();
      console.log(JSON.stringify(missing));`;
    expect(await sh("node all.mjs", await folderIn(installed(), "paths-bundlers", { "all.mjs": program }))).toBe(
      "[]\n",
    );
  });

  test("Jest finds each path", async () => {
    const tests = `test.each(${NAMES})("%s", (name) => void require.resolve(name));`;
    const shell = await folderIn(installed(), "paths-jest", { "paths.test.js": tests });
    expect(await sh("jest 2>&1", shell)).toMatch(new RegExp(`Tests: +${ENTRIES.length + 1} passed, \\d+ total`));
  });

  test("a page that imports the web component only for its effect keeps it", async () => {
    const shell = await folderIn(installed(), "paths-page", { "page.js": 'import "sealane/receipt";' });
    await sh("esbuild page.js --bundle --outfile=out.js", shell);
    expect(await readFile(join(shell.cwd, "out.js"), "utf8")).toContain("customElements.define");
  });
}
