/** Reads the application that a module exports, and finds the package that can run it. */
import { existsSync, readFileSync } from "node:fs";
import { stat } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { App } from "@sealane/node";
import type { DryRun } from "@sealane/node/embedded/internal";
import { errorCode, errorMessage, fieldsOf } from "@sealane/wire";
import { CliError, usageError } from "./cli-error.js";

/** This name in the place of a file means the application of audit logs. */
export const AUDIT_APP = "sealane/audit/app";

/** This name in the place of a file means the default application behind API keys. */
export const LOG_APP = "sealane/log";

/** @returns undefined for the built-in application. */
export function moduleOf(given: string | undefined): string | undefined {
  return given === LOG_APP ? undefined : given;
}

export function appFileOf(given: string): string {
  if (given !== AUDIT_APP) return given;
  // In the package `sealane`, the parts have no names of their own.
  const own = fileURLToPath(import.meta.url);
  return find("@sealane/audit/app", own) ?? fileURLToPath(new URL("../../bundle/audit-app.js", import.meta.url));
}

/** @throws {CliError} unless the module exports an application that fits `--public`. */
export async function readApp(path: string, isPublic = false): Promise<App> {
  const app = await appIn(path);
  if (!isPublic || (await import("@sealane/node/internal")).mayBePublic(app)) return app;
  throw usageError(`the application "${app.name}" decides by itself who may call it. Leave out --public`);
}

async function appIn(path: string): Promise<App> {
  if (path === LOG_APP) return (await import("@sealane/node/internal")).logApp;
  if (path === "records" && !existsSync(path))
    throw new CliError("--app takes a file. Leave out --app records, and give --public to let everybody in");
  const app = await importDefault<App>(appFileOf(path));
  if (app?.routes !== undefined && app.name !== undefined) return app as App; // `defineApp` made it
  throw new CliError(`${path} exports no application. Write: export default defineApp({ … })`);
}

/**
 * Returns what a module of the user exports as its default, of which nothing is checked yet.
 * @throws {CliError} when the module cannot be loaded.
 */
export async function importDefault<T>(path: string): Promise<Partial<T> | undefined> {
  const file = resolve(path);
  const stats = await stat(file).catch(() => undefined);
  if (stats?.isFile() !== true) throw new CliError(`there is no file ${path}`);
  const module: { readonly default?: Partial<T> } = await import(pathToFileURL(file).href).catch((cause: unknown) => {
    throw new CliError(`${path} cannot be loaded: ${faultOf(cause, file)}`, { cause });
  });
  return module.default;
}

function faultOf(cause: unknown, file: string): string {
  const why = errorMessage(cause);
  switch (errorCode(cause)) {
    case "ERR_UNKNOWN_FILE_EXTENSION":
      return `${why}. Give a file of JavaScript or TypeScript, without JSX`;
    case "ERR_MODULE_NOT_FOUND":
      return (find("sealane/node", file) ?? find("@sealane/node", file)) === undefined
        ? `${why}. Install the packages that it imports. In a project that "sealane init" has made, it can import from "sealane/…"`
        : `${why}. Install the packages that it imports`;
    default:
      return why;
  }
}

/**
 * Imports an entry point of one of our packages as the application does. A command that is
 * installed for all projects has another copy of this package, which does not know the rules and
 * errors of the application.
 * @param name - The entry point, such as `node/testing`.
 * @param own - Imports the copy of this command.
 */
export async function importLike<Entry>(file: string, name: string, own: () => Promise<Entry>): Promise<Entry> {
  if (moduleOf(file) === undefined) return own();
  const entry = `${await prefixOf(file)}/${name}`;
  const theirs = find(entry === "sealane/embedded" ? "sealane" : entry, file);
  // Both have the same entry points. Their versions may differ, as between two nodes.
  if (theirs === undefined || theirs === find(`@sealane/${name}`, fileURLToPath(import.meta.url))) return own();
  return (await import(pathToFileURL(theirs).href)) as Entry;
}

/**
 * @returns whether the service would be public.
 * @throws NodeError `other-app`, `not-public` if the real run would be refused.
 */
export async function checkApp(file: string | undefined, dryRun: DryRun): Promise<boolean> {
  const { requireOwnLedger } = await import("@sealane/node/embedded/internal");
  return requireOwnLedger(file === undefined ? undefined : await readApp(file, dryRun.isPublic), dryRun);
}

/** @returns a warning if the application's project has an earlier release than this command. */
export async function olderProject(file: string | undefined): Promise<string | undefined> {
  if (file === undefined || moduleOf(file) === undefined) return undefined;
  const manifest = find(
    (await prefixOf(file)) === "sealane" ? "sealane/package.json" : "@sealane/node/package.json",
    file,
  );
  if (manifest === undefined) return undefined;
  const [theirs, own] = [versionIn(manifest), versionIn(new URL("../package.json", import.meta.url))];
  if (theirs.localeCompare(own, "en", { numeric: true }) >= 0) return undefined;
  const [project = dirname(manifest)] = manifest.split(/[/\\]node_modules[/\\]/);
  return `this command is Sealane ${own}, but ${file} runs with Sealane ${theirs} of the project in ${project}. Install ${own} there too.`;
}

function versionIn(manifest: string | URL): string {
  return String(fieldsOf(JSON.parse(readFileSync(manifest, "utf8"))).version);
}

/** A project may have the one package `sealane`, the single packages, or both. */
async function prefixOf(file: string): Promise<"sealane" | "@sealane"> {
  const inOne = find("sealane/node", file);
  if (inOne === undefined) return "@sealane";
  if (find("@sealane/node", file) === undefined) return "sealane";
  const { isOwnApp }: typeof import("@sealane/node") = await import(pathToFileURL(inOne).href);
  const exported = await importDefault<App & { readonly app: App }>(file); // a simulation has an `app`
  return isOwnApp(exported?.app ?? exported) ? "sealane" : "@sealane";
}

/** Returns the file of an entry point, as a module sees it. */
function find(name: string, from: string): string | undefined {
  try {
    return createRequire(resolve(from)).resolve(name);
  } catch {
    return undefined; // The application was bundled with the package.
  }
}
