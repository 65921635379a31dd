/**
 * Says what the package `sealane` consists of. It holds every public package of the workspace once,
 * in `dist/<folder>`, and its entry points mirror theirs: `sealane/node/testing` is
 * `@sealane/node/testing`. A path that ends in `/internal` is only for sibling packages. Its modules
 * are in the package, and no entry point leads to them.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";

/**
 * @typedef {string | { readonly default: string, readonly types?: string, readonly browser?: Target }} Target
 *
 * @typedef {object} Manifest
 * @property {string} name
 * @property {string} version
 * @property {boolean} [private]
 * @property {boolean | readonly string[]} [sideEffects]
 * @property {readonly string[]} [files]
 * @property {readonly string[]} [bundleDependencies]
 * @property {Readonly<Record<string, Target>>} [exports]
 * @property {Readonly<Record<string, string>>} [bin]
 * @property {Readonly<Record<string, string>>} [dependencies]
 * @property {Readonly<Record<string, string>>} [devDependencies]
 * @property {Readonly<Record<string, string>>} [peerDependencies]
 *
 * @typedef {object} Part - A public package of the workspace.
 * @property {string} source - Its folder in the workspace, such as `packages/node`.
 * @property {string} target - Its folder in the package `sealane`, such as `dist/node`.
 * @property {Manifest} manifest
 */

/** Where Node.js finds the entry points, see `bundle.js`. */
export const BUNDLE = "dist/bundle";
/** The same as CommonJS, and the types for that form. */
export const COMMONJS = "dist/commonjs";
/** Their entry points need no second name: `sealane` is `@sealane/embedded`. */
const AT_THE_TOP = ["@sealane/cli", "@sealane/embedded"];

/** @param {string} folder @returns {Manifest} */
export function readManifest(folder) {
  return JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
}

/** @param {string} root - The root of the workspace. @returns {readonly Part[]} */
export function readParts(root) {
  return ["packages", "apps"]
    .flatMap((group) =>
      readdirSync(join(root, group), { withFileTypes: true })
        .filter((item) => item.isDirectory())
        .map(({ name }) => ({
          source: `${group}/${name}`,
          target: `dist/${name}`,
          manifest: readManifest(join(root, group, name)),
        })),
    )
    .filter(({ manifest }) => manifest.private !== true);
}

/**
 * Returns the fields of the package.json of `sealane` that lead to its files.
 * @param {readonly Part[]} parts
 */
export function entryPoints(parts) {
  /** @type {Record<string, string | object>} */
  const exports = {};
  /** @type {Record<string, string[]>} */
  const types = {};
  /** @type {Record<string, string>} */
  const bin = {};
  for (const { target, manifest } of parts) {
    if (!manifest.name.startsWith("@sealane/")) continue; // `sealane init` stands for `create-sealane`
    const prefix = AT_THE_TOP.includes(manifest.name) ? "." : manifest.name.replace("@sealane", ".");
    for (const [path, entry] of offeredBy(manifest)) {
      const name = prefix + path.slice(1);
      exports[name] = moved(entry, target);
      if (typeof entry !== "string") types[name.slice(2)] = [commonTypesOf(entry, target)];
    }
    for (const [name, file] of Object.entries(manifest.bin ?? {})) bin[name] = posix.join(target, file);
  }
  // TypeScript ignores `exports` with `"moduleResolution": "node"`, the default for CommonJS up to 5.9.
  const { "": [main] = [], ...others } = types;
  const old = { main: `./${COMMONJS}/embedded-index.js`, types: main, typesVersions: { "*": others } };
  return { ...old, exports: { ...exports, "./package.json": "./package.json" }, bin };
}

/**
 * Lists the entry points that users get. Only pages of the workspace import sources.
 * @param {Manifest} manifest
 */
function offeredBy({ exports = {} }) {
  return Object.entries(exports).filter(
    ([path, entry]) => path !== "./package.json" && !path.endsWith("/internal") && !fileOf(entry).startsWith("./src/"),
  );
}

/**
 * Node.js, Bun, Deno and bundlers can `require` a module. So their programs have one copy of each
 * class. Only loaders like that of Jest get the CommonJS.
 * @param {Target} entry @param {string} folder
 */
function moved(entry, folder) {
  const inFolder = (/** @type {string} */ file) => `./${posix.join(folder, file)}`;
  if (typeof entry === "string") return inFolder(entry);
  const { types = entry.default, browser } = entry;
  const name = bundledName(folder, entry.default);
  const [bundled, commonjs] = [`./${BUNDLE}/${name}.js`, `./${COMMONJS}/${name}.js`];
  return {
    ...(browser && { browser: inFolder(fileOf(browser)) }),
    require: {
      types: commonTypesOf(entry, folder),
      node: { "module-sync": bundled, module: bundled, bun: bundled, deno: bundled, default: commonjs },
      module: inFolder(entry.default),
      default: commonjs,
    },
    default: { types: inFolder(types), node: bundled, default: inFolder(entry.default) },
  };
}

/** @param {Exclude<Target, string>} entry @param {string} folder */
function commonTypesOf({ types, default: code }, folder) {
  return `./${commonPlaceOf(posix.join(folder, types ?? code))}`;
}

/** `dist/kv/dist/index.d.ts` has a copy in `dist/commonjs/kv/dist`. @param {string} file */
export function commonPlaceOf(file) {
  return posix.join(COMMONJS, posix.relative("dist", file));
}

/**
 * Lists what `bundle.js` starts from. `program` is the place of a program in the package.
 * @param {readonly Part[]} parts
 * @returns {{ name: string, source: string, program?: string }[]}
 */
export function bundledEntries(parts) {
  return parts.flatMap(({ source, target, manifest }) => {
    const entryOf = (/** @type {string} */ file) => ({
      name: bundledName(target, file),
      source: posix.join(source, file),
    });
    const libraries = offeredBy(manifest).flatMap(([, entry]) => (typeof entry === "string" ? [] : entry.default));
    return [
      ...libraries.map(entryOf),
      ...Object.values(manifest.bin ?? {}).map((file) => ({ ...entryOf(file), program: posix.join(target, file) })),
    ];
  });
}

/** `dist/audit` and `./dist/app.js` give `audit-app`. @param {string} folder @param {string} file */
function bundledName(folder, file) {
  return posix
    .join(folder, file)
    .replace(/dist\/|\.js$/g, "")
    .replaceAll("/", "-");
}

/** @param {Target} entry */
function fileOf(entry) {
  return typeof entry === "string" ? entry : entry.default;
}

/**
 * Makes the imports of other parts relative, so that no installer has to know their names.
 * @param {string} code - What the compiler wrote: JavaScript or declarations.
 * @param {string} file - Where it will be in the package.
 * @param {readonly Part[]} parts
 */
export function withRelativeImports(code, file, parts) {
  const IMPORT = /(?<=\bfrom |\bimport[ (])"(@sealane\/[\w-]+|create-sealane)(\/[^"]+)?"/g;
  /** @type {(all: string, name: string, path?: string) => string} */
  const relative = (all, name, path = "") => {
    const part = parts.find(({ manifest }) => manifest.name === name);
    const entry = part?.manifest.exports?.[`.${path}`];
    if (part === undefined || entry === undefined) throw new Error(`${file} imports ${all}, which is not public`);
    const to = posix.relative(posix.dirname(file), posix.join(part.target, fileOf(entry)));
    return JSON.stringify(to.startsWith(".") ? to : `./${to}`);
  };
  return code
    .split("\n")
    .filter((line) => !line.startsWith("//# sourceMappingURL=")) // the package has no sources
    .map((line) =>
      /^\s*(\/?\*|\/\/)/.test(line)
        ? line.replaceAll("@sealane/embedded", "sealane").replaceAll("@sealane/", "sealane/")
        : line.replace(IMPORT, relative),
    )
    .join("\n");
}
