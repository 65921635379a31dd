/** Keeps a ledger safe from the builds of Next.js, which delete and copy folders without a word. */

import { existsSync } from "node:fs";
import { basename, isAbsolute, relative, resolve, sep } from "node:path";
import { NODE_FILES } from "@sealane/node/embedded/internal";
import { fieldsOf } from "@sealane/wire";

const BUILD_DEFAULT = ".next";
/** Each build has these, whatever its name is. */
const BUILD_FILES = ["build-manifest.json", "routes-manifest.json"];
const PROJECT_FILES = ["package.json", ...["js", "mjs", "ts", "mts"].map((type) => `next.config.${type}`)];
const warned = new Set<string>();

/** A folder that the next build empties, and the project to which it belongs. */
interface Build {
  readonly path: string;
  /** Undefined if it has no package.json. Nobody knows then in which folder `next` is started. */
  readonly project: string | undefined;
}

/**
 * @param path - As the program has given it.
 * @returns the absolute path of the folder.
 * @throws {TypeError} if the next build would delete it, or if the path has two meanings.
 */
export function folderFor(path: string): string {
  // A standalone server sets the first variable, and the command `next` the second.
  const { __NEXT_PRIVATE_STANDALONE_CONFIG: config, NEXT_RUNTIME: runtime } = process.env;
  if (config === undefined && runtime === undefined) return outsideServer(resolve(path));
  const { distDir } = fieldsOf(JSON.parse(config || "{}"));
  const name = typeof distDir === "string" ? distDir : BUILD_DEFAULT;
  const home = buildAround(process.cwd(), name);
  const folder = home === undefined || isAbsolute(path) ? resolve(path) : fromProject(home, path);
  const build = buildAround(folder, name) ?? buildAround(folder, BUILD_DEFAULT);
  if (build !== undefined) {
    const rescue = existsSync(folder) ? "If you need what is there, move it out. " : "";
    throw new TypeError(
      `the next build of Next.js deletes ${folder}. ${rescue}Give \`open\` a path outside ${build.path}`,
    );
  }
  if (isAbsolute(path) && isWithin(".", path)) {
    const harm = "Next.js copies that ledger and its private keys into its build, or fails on its sockets";
    const advice = `Write "./${relative(".", path).replaceAll(sep, "/")}", or read the path from a variable of the environment`;
    warnOnce(`if the path ${path} comes from process.cwd(), ${harm}. ${advice}`);
  }
  return folder;
}

/** A script or a command still reaches a ledger in a build, so that somebody can rescue it. */
function outsideServer(folder: string): string {
  const build = buildAround(folder, BUILD_DEFAULT);
  if (build === undefined) return folder;
  const harm = `the next build of Next.js deletes ${folder}`;
  if (!exists(resolve(folder, NODE_FILES.keys))) throw new TypeError(`${harm}. Choose a path outside ${build.path}`);
  warnOnce(`${harm}. Move that ledger out of ${build.path}`);
  return folder;
}

/**
 * A standalone server moves into its build when it starts. So a relative path must begin in the
 * project, as it does for `next dev` and `next start`. But a folder that it finds may have entries.
 */
function fromProject({ path: build, project }: Build, path: string): string {
  const found = resolve(path);
  if (project === undefined) {
    if (existsSync(found)) return found;
    throw new TypeError(
      `this server works in ${build}, which the next build of Next.js deletes, and nothing says where "${path}" begins. Give \`open\` an absolute path outside it`,
    );
  }
  const meant = resolve(project, path);
  if (found === meant || !existsSync(found)) return meant;
  if (isWithin(build, found) || !existsSync(meant)) return found;
  throw new TypeError(`in this server, "${path}" may mean ${found} or ${meant}. Give \`open\` an absolute path`);
}

/**
 * Finds a build by its own files, or by its place, because it has no files while it is made.
 * @param name - The path from a project to its build.
 */
function buildAround(folder: string, name: string): Build | undefined {
  const parts = folder.split(sep);
  const above = parts.map((_, index) => resolve(parts.slice(0, index + 1).join(sep) + sep));
  const has = (place: string) => (file: string) => exists(resolve(place, file));
  // The outermost counts, because a standalone server has a copy of its project within the build.
  for (const [index, path] of above.entries()) {
    const outside = above.slice(0, index);
    const project = outside.find((each) => resolve(each, name) === path && has(each)("package.json"));
    // A server that was copied away has no project around it, so nothing builds there.
    const hasServer = () =>
      isWithin(resolve(path, "standalone"), folder) &&
      basename(path) === basename(name) &&
      outside.some((each) => PROJECT_FILES.some(has(each)));
    if (project !== undefined || BUILD_FILES.every(has(path)) || hasServer()) return { path, project };
  }
  return undefined;
}

/** Under `node --permission`, a look at the folders above a ledger may throw. */
function exists(path: string): boolean {
  try {
    return existsSync(path);
  } catch {
    return false;
  }
}

function isWithin(folder: string, path: string): boolean {
  const way = relative(folder, path);
  return way.split(sep)[0] !== ".." && !isAbsolute(way);
}

function warnOnce(text: string): void {
  if (!warned.has(text)) process.emitWarning(text, "Sealane");
  warned.add(text);
}
