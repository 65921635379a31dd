/**
 * Joins the modules of all entry points into a few files for Node.js, which otherwise spends most
 * of a short program on loading a thousand of them. The entry points share those files, so each
 * class exists once. Browsers and their bundlers keep the single modules.
 *
 * It runs in a built workspace: `node bundle.js PACKAGE_ROOT`.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { isAbsolute, join, posix, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { rolldown } from "rolldown";
import { BUNDLE, bundledEntries, readManifest, readParts } from "./layout.js";

const WORKSPACE = fileURLToPath(new URL("../../..", import.meta.url));
/** These load at each start, and keep no state that a user's own copy would have to share. */
const INLINED =
  /^(@sealane\/|create-sealane$|@noble\/|@peculiar\/|(zod|cborg|commander|asn1js|pvtsutils|pvutils|tslib)($|\/))/;
/** Modules that the same ones of these entry points load at once share a file. */
const QUICK = {
  cli: "cli-main",
  client: "client-index",
  verify: "verify-index",
  open: "embedded-index",
  node: "node-index",
};
/** Every entry point reaches zod through the index of `wire`, but only nodes use it. */
const SCHEMAS = /node_modules.zod.|wire.dist.id-schemas/;
const [, , root = ""] = process.argv;
const parts = readParts(WORKSPACE);
const entries = bundledEntries(parts);
/** @type {Set<string>} */
const libraries = new Set();

const bundle = await rolldown({
  cwd: WORKSPACE,
  input: Object.fromEntries(entries.map(({ name, source }) => [name, join(WORKSPACE, source)])),
  platform: "node",
  resolve: { mainFields: ["module", "main"] },
  external: (id) => !id.startsWith(".") && !isAbsolute(id) && !INLINED.test(id),
  preserveEntrySignatures: "allow-extension",
  checks: { ineffectiveDynamicImport: false },
  plugins: [{ name: "own-places", transform }],
});
const output = { dir: join(root, BUNDLE), chunkFileNames: "[name]-[hash].js", comments: false };
const users = usersOfModules((await bundle.generate(output)).output);
const groups = [{ debugName: "quick", name: groupOf }];
const written = await bundle.write({ ...output, codeSplitting: { groups, includeDependenciesRecursively: false } });
refuseCycles(written.output);
for (const { name, program } of entries) {
  if (program === undefined) continue;
  const path = posix.relative(posix.dirname(program), `${BUNDLE}/${name}.js`);
  writeFileSync(join(root, program), `#!/usr/bin/env node\nimport ${JSON.stringify(path)};\n`);
}
writeFileSync(join(root, BUNDLE, "LICENSES.txt"), [...libraries].sort().map(licenseOf).join("\n"));

/** @param {string} id */
function groupOf(id) {
  const own = users.get(id);
  return own !== undefined && SCHEMAS.test(id) ? "schemas" : (own?.join("+") ?? null);
}

/** @param {import("rolldown").RolldownOutput["output"]} files */
function usersOfModules(files) {
  const chunks = new Map(files.flatMap((file) => (file.type === "chunk" ? [[file.fileName, file]] : [])));
  /** @type {Map<string, string[]>} */
  const found = new Map();
  for (const [user, entry] of Object.entries(QUICK)) {
    const loaded = new Set([`${entry}.js`]);
    for (const name of loaded) {
      const { imports = [], moduleIds = [], facadeModuleId, isEntry } = chunks.get(name) ?? {};
      for (const other of imports) loaded.add(other);
      for (const id of moduleIds)
        if (!isEntry || id !== facadeModuleId) found.set(id, [...(found.get(id) ?? []), user]);
    }
  }
  return found;
}

/**
 * A file in a cycle may run before one that it needs.
 * @param {import("rolldown").RolldownOutput["output"]} files
 */
function refuseCycles(files) {
  const imports = new Map(files.map((file) => [file.fileName, file.type === "chunk" ? file.imports : []]));
  for (const [name, own] of imports) {
    // A loop over a set also visits what is added meanwhile.
    const reached = new Set(own);
    for (const other of reached) for (const next of imports.get(other) ?? []) reached.add(next);
    if (reached.has(name)) throw new Error(`the bundled file ${name} imports itself`);
  }
}

/** A module finds its pages and templates from the place that it has in the package. */
function transform(/** @type {string} */ code, /** @type {string} */ id) {
  const path = relative(WORKSPACE, id).replaceAll(sep, "/");
  const [library] = /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(path) ?? [];
  if (library !== undefined) libraries.add(join(WORKSPACE, library));
  const part = parts.find(({ source }) => path.startsWith(`${source}/`));
  if (part === undefined || !code.includes("import.meta.url")) return undefined;
  const place = posix.relative(BUNDLE, part.target + path.slice(part.source.length));
  return code.replaceAll("import.meta.url", `new URL(${JSON.stringify(place)}, import.meta.url).href`);
}

/** @param {string} folder */
function licenseOf(folder) {
  const { name, version } = readManifest(folder);
  const file = readdirSync(folder).find((each) => /^licen[cs]e/i.test(each));
  if (file === undefined) throw new Error(`${name} has no file with its license, so it cannot be bundled`);
  return `${name} ${version}\n\n${readFileSync(join(folder, file), "utf8")}`;
}
