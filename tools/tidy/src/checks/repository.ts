/** The files that the checks read. Tests of the checks use files that do not exist on disk. */
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";

/** The text of each file. Paths are relative to the repository, and use `/`. */
export type Repository = ReadonlyMap<string, string>;

/** A line that says in which file a rule is broken, and how. */
export type Violation = string;

const SKIPPED = new Set(["node_modules", "dist", "coverage"]);
/** The build of the site writes it. */
const REFERENCE = "apps/site/reference";
/** A folder such as `0.1.0` keeps files of that release, which nobody may change. */
const RELEASE = /^\d+\.\d+\.\d+$/;
/** npm installs it, so it cannot use the catalog. */
const USERS_PROJECT = "examples/web-log";
const READ = /\.(tsx?|md|json)$/;

/**
 * Reads all files of some kinds, except in hidden, built and installed folders.
 * @param kinds - Default: TypeScript, Markdown and JSON.
 */
export function readRepository(root: string, kinds = READ): Repository {
  const files = new Map<string, string>();
  const visit = (folder: string): void => {
    for (const item of readdirSync(path.join(root, folder), { withFileTypes: true })) {
      if (SKIPPED.has(item.name) || RELEASE.test(item.name) || item.name.startsWith(".")) continue;
      const name = folder === "" ? item.name : `${folder}/${item.name}`;
      if (name === REFERENCE) continue;
      if (item.isDirectory()) visit(name);
      else if (kinds.test(item.name)) files.set(name, readFileSync(path.join(root, name), "utf8"));
    }
  };
  visit("");
  return files;
}

/** The folders of all packages of the workspace, such as `packages/wire`. */
export function packageFolders(repository: Repository): readonly string[] {
  const folders = new Set<string>();
  for (const file of repository.keys()) {
    const match = /^((?:packages|apps|examples|tools)\/[^/]+|bench)\/package\.json$/.exec(file);
    if (match?.[1] !== undefined && match[1] !== USERS_PROJECT) folders.add(match[1]);
  }
  return [...folders].sort();
}

/** Whether a file is a published source, not a test. */
export function isSource(file: string): boolean {
  return /^(packages|apps)\/[^/]+\/src\/.*\.tsx?$/.test(file) && !/\.test\.tsx?$|\.d\.ts$/.test(file);
}
