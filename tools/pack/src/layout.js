/**
 * Says what the package `sealane` consists of. It holds every public package of the workspace once,
 * in `dist/<folder>`, and its entry points mirror theirs: `sealane/node/testing` is
 * `@sealane/node/testing`.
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
 * Returns the `exports` and `bin` that the package.json of `sealane` needs.
 * @param {readonly Part[]} parts
 */
export function entryPoints(parts) {
  /** @type {Record<string, Target>} */
  const exports = {};
  /** @type {Record<string, string>} */
  const bin = {};
  for (const { target, manifest } of parts) {
    if (!manifest.name.startsWith("@sealane/")) continue; // `sealane init` stands for `create-sealane`
    const prefix = manifest.name === "@sealane/cli" ? "." : manifest.name.replace("@sealane", ".");
    for (const [path, entry] of Object.entries(manifest.exports ?? {})) {
      // Only pages of the workspace import sources.
      if (path !== "./package.json" && !fileOf(entry).startsWith("./src/"))
        exports[prefix + path.slice(1)] = moved(entry, target);
    }
    for (const [name, file] of Object.entries(manifest.bin ?? {})) bin[name] = posix.join(target, file);
  }
  return { exports: { ...exports, "./package.json": "./package.json" }, bin };
}

/** @param {Target} entry @param {string} folder @returns {Target} */
function moved(entry, folder) {
  const inFolder = (/** @type {string} */ file) => `./${posix.join(folder, file)}`;
  // The compiler finds the types beside the file.
  if (typeof entry === "string" || entry.browser === undefined) return inFolder(fileOf(entry));
  const { types = entry.default, browser } = entry;
  return { types: inFolder(types), browser: inFolder(fileOf(browser)), default: inFolder(entry.default) };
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
      /^\s*(\/?\*|\/\/)/.test(line) ? line.replaceAll("@sealane/", "sealane/") : line.replace(IMPORT, relative),
    )
    .join("\n");
}
