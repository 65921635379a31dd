/**
 * Joins the modules of all entry points into a few files for Node.js, which otherwise spends most
 * of a short program on loading a thousand of them. The entry points share those files, so each
 * class exists once. Browsers and their bundlers keep the single modules. A second set of files is
 * the same as CommonJS.
 *
 * It runs in a built workspace: `node bundle.js PACKAGE_ROOT`.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { isAbsolute, join, posix, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { rolldown } from "rolldown";
import { BUNDLE, bundledEntries, COMMONJS, readManifest, readParts } from "./layout.js";

const WORKSPACE = fileURLToPath(new URL("../../..", import.meta.url));
/**
 * These keep no state that a user's own copy would have to share. Most load at each start. `ws` and
 * undici are CommonJS, whose `require` would fail in a module that esbuild makes of a user's program.
 */
const INLINED = /^(@sealane\/|create-sealane$|@noble\/|@peculiar\/|(zod|cborg|commander|asn1js|ws|undici)($|\/))/;
/** Modules that the same ones of these entry points need at once share a file. */
const QUICK = {
  cli: "cli-main",
  client: "client-index",
  verify: "verify-index",
  connect: "embedded-index",
  open: "embedded-index",
  node: "node-index",
};
/**
 * What their first call loads in any case.
 * @type {Record<string, string>}
 */
const AT_FIRST_CALL = {
  client: "packages/client/dist/node/socket.js",
  connect: "packages/client/dist/node/socket.js",
  open: "packages/embedded/dist/folder-client.js",
};
/** `ws` tries these, and does without them. */
const NATIVE_ADDON = /require\('(bufferutil|utf-8-validate)'\)/g;
const [, , root = ""] = process.argv;
const parts = readParts(WORKSPACE);
const entries = bundledEntries(parts);
/** @type {Set<string>} */
const libraries = new Set();
const common = { chunkFileNames: "[name]-[hash].js", comments: false };

const modules = await bundleOf(entries, "module");
const users = await usersOfModules();
const groups = [{ debugName: "quick", name: (/** @type {string} */ id) => users.get(id)?.join("+") ?? null }];
const codeSplitting = { groups, includeDependenciesRecursively: false };
// Only local and private names get shorter, so stack traces stay readable. Lines stay short, because
// Node.js prints one with an error. One character outside ASCII would make V8 read a whole file more slowly.
const minify = {
  compress: { keepNames: { function: true, class: true } },
  mangle: { toplevel: false, keepNames: true },
  codegen: { removeWhitespace: false, asciiOnly: true },
};
refuseCycles(
  (await modules.write({ ...common, dir: join(root, BUNDLE), codeSplitting, minify, polyfillRequire: false })).output,
);

const commonjs = await bundleOf(
  entries.filter(({ program }) => program === undefined),
  "commonjs",
);
// Jest has no `import()` without a flag.
const options = { ...common, dir: join(root, COMMONJS), codeSplitting, dynamicImportInCjs: false };
refuseCycles((await commonjs.write({ ...options, format: "cjs", exports: "named" })).output);

for (const { name, program } of entries) {
  if (program === undefined) continue;
  const path = posix.relative(posix.dirname(program), `${BUNDLE}/${name}.js`);
  writeFileSync(join(root, program), `#!/usr/bin/env node\nimport ${JSON.stringify(path)};\n`);
}
writeFileSync(join(root, BUNDLE, "LICENSES.txt"), [...libraries].sort().map(licenseOf).join("\n"));

/** @param {typeof entries} wanted @param {"module" | "commonjs"} form */
function bundleOf(wanted, form) {
  return rolldown({
    cwd: WORKSPACE,
    input: Object.fromEntries(wanted.map(({ name, source }) => [name, join(WORKSPACE, source)])),
    platform: "node",
    resolve: { mainFields: ["module", "main"] },
    external: (id) => !id.startsWith(".") && !isAbsolute(id) && !INLINED.test(id),
    preserveEntrySignatures: "allow-extension",
    // An inlined constant leaves a bare import behind, which `usersOfModules` does not see.
    optimization: { inlineConst: false },
    checks: { ineffectiveDynamicImport: false },
    plugins: [{ name: "own-places", transform: (code, id) => transform(code, id, form) }],
  });
}

/**
 * Every module of a package can be reached through its index. Only a file for each module shows
 * which of them an entry point really needs.
 */
async function usersOfModules() {
  const each = [{ debugName: "each", name: (/** @type {string} */ id) => id.replace(/\W/g, "-").slice(-150) }];
  const { output } = await modules.generate({ codeSplitting: { groups: each, includeDependenciesRecursively: false } });
  const chunks = new Map(output.flatMap((file) => (file.type === "chunk" ? [[file.fileName, file]] : [])));
  const starts = new Set(entries.flatMap(({ source, program }) => (program ? join(WORKSPACE, source) : [])));
  /** @type {Map<string, string[]>} */
  const found = new Map();
  for (const [user, entry] of Object.entries(QUICK)) {
    const loaded = new Set([`${entry}.js`]);
    const later = join(WORKSPACE, AT_FIRST_CALL[user] ?? "");
    for (const [name, { moduleIds }] of chunks) if (moduleIds.includes(later)) loaded.add(name);
    for (const name of loaded) {
      const { imports = [], moduleIds = [] } = chunks.get(name) ?? {};
      for (const other of imports) loaded.add(other);
      for (const id of moduleIds) if (!starts.has(id)) found.set(id, [...(found.get(id) ?? []), user]);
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

/** @param {string} code @param {string} id @param {"module" | "commonjs"} form */
function transform(code, id, form) {
  const path = relative(WORKSPACE, id).replaceAll(sep, "/");
  const [library] = /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(path) ?? [];
  if (library !== undefined) {
    libraries.add(join(WORKSPACE, library));
    const alone = code.replace(NATIVE_ADDON, "(() => { throw new Error('no addon'); })()");
    // A `require` in a module needs `import.meta.url`, which is lost if a user bundles it as CommonJS.
    /** @type {(all: string, name: string) => string} */
    const builtIn = (all, name) =>
      /^node:/.test(name) || isBuiltin(name) ? `globalThis.process.getBuiltinModule("${name}")` : all;
    const result = form === "module" ? alone.replace(/\brequire\(["']([\w:/]+)["']\)/g, builtIn) : alone;
    return result === code ? undefined : result;
  }
  // A module finds its pages and templates from the place that it has in the package.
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
