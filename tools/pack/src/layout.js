/**
 * Says what the package `sealane` consists of. It holds every public package of the workspace once,
 * in `dist/<folder>`, and its entry points mirror theirs: `sealane/node/testing` is
 * `@sealane/node/testing`. A path that ends in `/internal` is only for sibling packages. Its modules
 * are in the package, and no entry point leads to them.
 *
 * Most entry points have a small file at their own path in three folders named `entries`. That file
 * repeats the exports of the real one, so one pattern in package.json finds them all.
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
 *
 * @typedef {object} EntryPoint
 * @property {string} path - Its key in `exports`, such as `./node/testing`.
 * @property {string} file - Its compiled module in the package, or a plain file such as a page.
 * @property {string} [bundled] - Its name in the bundles. A plain file has none.
 * @property {string | undefined} [browser] - The module that browsers get instead.
 */

/** Where Node.js finds the entry points, see `bundle.js`. */
export const BUNDLE = "dist/bundle";
/** The same as CommonJS, and the types for that form. */
export const COMMONJS = "dist/commonjs";
/** Their entry points need no second name: `sealane` is `@sealane/embedded`. */
const AT_THE_TOP = ["@sealane/cli", "@sealane/embedded"];
/**
 * These lead straight to their files. Most programs import only the first. The second has a default
 * export, which `export *` would leave out.
 */
const DIRECT = [".", "./audit/app"];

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
 * Lists the entry points of the package `sealane`.
 * @param {readonly Part[]} parts
 * @returns {readonly EntryPoint[]}
 */
export function entryPoints(parts) {
  return parts.flatMap(({ target, manifest }) => {
    if (!manifest.name.startsWith("@sealane/")) return []; // `sealane init` stands for `create-sealane`
    const prefix = AT_THE_TOP.includes(manifest.name) ? "." : manifest.name.replace("@sealane", ".");
    return offeredBy(manifest).map(([subpath, entry]) => {
      const found = { path: prefix + subpath.slice(1), file: posix.join(target, fileOf(entry)) };
      if (typeof entry === "string") return found;
      const browser = entry.browser && posix.join(target, fileOf(entry.browser));
      return { ...found, bundled: bundledName(target, entry.default), browser };
    });
  });
}

/**
 * Whether the pattern in package.json serves an entry point. The others have lines of their own.
 * @param {EntryPoint} entry
 */
export function fitsPattern({ path, bundled, browser }) {
  return bundled !== undefined && browser === undefined && !DIRECT.includes(path);
}

/**
 * Returns the fields of the package.json of `sealane` that lead to its files.
 * @param {readonly Part[]} parts
 */
export function manifestFields(parts) {
  const pattern = conditions(...formsOf("./*"));
  /** @type {Record<string, string | object>} */
  const exports = { ".": {}, "./*": pattern };
  /** @type {Record<string, string[]>} */
  const types = {};
  for (const { path, file, bundled, browser } of entryPoints(parts).filter((entry) => !fitsPattern(entry))) {
    const own = conditions(file, `${BUNDLE}/${bundled}.js`, `${COMMONJS}/${bundled}.js`);
    exports[path] = bundled === undefined ? `./${file}` : { ...(browser && { browser: `./${browser}` }), ...own };
    if (bundled !== undefined) types[path.slice(2)] = [own.require.types];
  }
  const { "": [mainTypes] = [], ...otherTypes } = types;
  const programs = parts.flatMap(({ target, manifest }) =>
    Object.entries(manifest.name.startsWith("@sealane/") ? (manifest.bin ?? {}) : {}).map(([name, file]) => [
      name,
      posix.join(target, file),
    ]),
  );
  return {
    // TypeScript ignores `exports` with `"moduleResolution": "node"`, the default for CommonJS up to
    // 5.9. It applies this pattern to the path in `types` too, so that path must match as it is.
    main: `./${COMMONJS}/embedded-index.js`,
    types: mainTypes,
    typesVersions: { "*": { ...otherTypes, "*": [pattern.require.types, "./*"] } },
    exports: { ...exports, "./package.json": "./package.json" },
    bin: Object.fromEntries(programs),
  };
}

/**
 * Says where an entry point is as single modules, as a bundle, and as CommonJS.
 * @param {string} path - Such as `./node/testing`, or the pattern `./*`.
 * @returns {[module: string, bundled: string, commonjs: string]}
 */
export function formsOf(path) {
  const inFolder = (/** @type {string} */ folder) => posix.join(folder, "entries", `${path}.js`);
  return [inFolder("dist"), inFolder(BUNDLE), inFolder(COMMONJS)];
}

/**
 * Node.js, Bun, Deno and bundlers can `require` a module. So their programs have one copy of each
 * class. Only loaders like that of Jest get the CommonJS.
 * @param {[module: string, bundled: string, commonjs: string]} files
 */
function conditions(...files) {
  const [module, bundled, commonjs] = files.map((file) => `./${file}`);
  const types = typesOf(files[0]);
  return {
    require: {
      types: `./${commonPlaceOf(types)}`,
      node: { "module-sync": bundled, module: bundled, bun: bundled, deno: bundled, default: commonjs },
      module,
      default: commonjs,
    },
    default: { types: `./${types}`, node: bundled, default: module },
  };
}

/** @param {string} module */
export function typesOf(module) {
  return module.replace(/\.js$/, ".d.ts");
}

/** Returns what one file of the package writes to import another. @param {string} from @param {string} to */
export function importPath(from, to) {
  const path = posix.relative(posix.dirname(from), to);
  return JSON.stringify(path.startsWith(".") ? path : `./${path}`);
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
    const to = posix.join(part.target, fileOf(entry));
    // To write a user's declarations, TypeScript must name our types through a file that it has
    // loaded and that `exports` leads to. So our declarations import each other through those files.
    const offered = file.endsWith(".d.ts") ? entryPoints([part]).find((each) => each.file === to) : undefined;
    return importPath(file, offered !== undefined && fitsPattern(offered) ? formsOf(offered.path)[0] : to);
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
