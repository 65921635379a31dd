/** Finds the published packages of a checkout, with their entry points and programs. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";

export interface Checkout {
  readonly root: string;
  /** Where modules are loaded from. Only a test runner can load `src`. */
  readonly modules: "src" | "dist";
}

export interface EntryPoint {
  /** What a program imports, such as `@sealane/wire/api`. */
  readonly name: string;
  /** The paths of its source and its built types. A plain file, such as a page, has neither. */
  readonly source: string | undefined;
  readonly types: string | undefined;
}

export interface Manifest {
  readonly name: string;
  readonly private?: boolean;
  readonly bin?: Readonly<Record<string, string>>;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly exports?: Readonly<Record<string, string | { readonly source?: string; readonly types?: string }>>;
}

export function readManifest(folder: string): Manifest {
  return JSON.parse(readFileSync(path.join(folder, "package.json"), "utf8"));
}

/** The folders of all packages that are not private. The root repeats them, and is left out. */
export function publishedFolders(root: string): readonly string[] {
  return ["packages", "apps"]
    .flatMap((group) => readdirSync(path.join(root, group)).map((name) => path.join(root, group, name)))
    .filter((folder) => existsSync(path.join(folder, "package.json")) && readManifest(folder).private !== true)
    .sort();
}

/** A path that ends in `/internal` is only for sibling packages. It may change, and is left out. */
export function entryPoints(root: string): readonly EntryPoint[] {
  return publishedFolders(root).flatMap((folder) => {
    const manifest = readManifest(folder);
    // Users import the entry points of the command from `sealane`, whatever its package is called.
    const packageName = manifest.bin?.sealane === undefined ? manifest.name : "sealane";
    const inFolder = (file: string | undefined): string | undefined => file && path.join(folder, file);
    return Object.entries(manifest.exports ?? {})
      .filter(([subpath]) => subpath !== "./package.json" && !subpath.endsWith("/internal"))
      .map(([subpath, target]) => {
        const { source, types } = typeof target === "string" ? { source: undefined, types: undefined } : target;
        return { name: packageName + subpath.slice(1), source: inFolder(source), types: inFolder(types) };
      });
  });
}

/**
 * The entry points of the package `sealane` at the root, such as `sealane/wire/api`. Each one is
 * the file of another package's entry point, so their types need no record of their own.
 */
export function rootEntryPoints(root: string): readonly string[] {
  const { name, exports = {} } = readManifest(root);
  const subpaths = Object.keys(exports).flatMap((subpath) => (subpath === "./*" ? behindPattern(root) : subpath));
  return [...new Set(subpaths)].map((subpath) => name + subpath.slice(1));
}

/**
 * Lists the files to which the pattern in `exports` leads, in the package that the build has made.
 */
function behindPattern(root: string): readonly string[] {
  return readdirSync(path.join(root, "tools/pack/dist/dist/entries"), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".js"))
    .map((file) => `./${file.replaceAll(path.sep, "/").slice(0, -".js".length)}`);
}

/**
 * Loads a module of a checkout, even one that its package does not export.
 * @param folder - The package, such as `packages/node`.
 * @param name - The path below `src`, without an extension.
 */
export function load<Module>({ root, modules }: Checkout, folder: string, name: string): Promise<Module> {
  const file = path.join(root, folder, modules, `${name}.${modules === "src" ? "ts" : "js"}`);
  return import(/* @vite-ignore */ pathToFileURL(file).href);
}
