/** Keeps a ledger safe from the builds of Next.js, which delete and copy folders without a word. */
import { existsSync } from "node:fs";
import { isAbsolute, relative, resolve, sep } from "node:path";
import { fieldsOf } from "@sealane/wire";

const BUILD_DEFAULT = ".next";
const warned = new Set<string>();

/** A folder that the next build empties, and the project to which it belongs. */
interface Build {
  readonly path: string;
  readonly project: string;
}

/**
 * @param path - As the program has given it.
 * @returns the absolute path of the folder.
 * @throws {TypeError} if the next build would delete it, or if the path has two meanings.
 */
export function folderFor(path: string): string {
  // A standalone server sets the first variable, and the command `next` the second.
  const { __NEXT_PRIVATE_STANDALONE_CONFIG: config, NEXT_RUNTIME: runtime } = process.env;
  if (config === undefined && runtime === undefined) return resolve(path);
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
  if (folder !== resolve(path))
    warnOnce(`this server works in its build, so "${path}" means ${folder}. An absolute path ends this warning`);
  if (isAbsolute(path) && isWithin(".", path)) {
    const harm = "Next.js copies that ledger and its private keys into its build, or fails on its sockets";
    const advice = `Write "./${relative(".", path).replaceAll(sep, "/")}", or read the path from a variable of the environment`;
    warnOnce(`if the path ${path} comes from process.cwd(), ${harm}. ${advice}`);
  }
  return folder;
}

/**
 * A standalone server moves into its build when it starts. So a relative path must begin in the
 * project, as it does for `next dev` and `next start`. But a folder that it finds may have entries.
 */
function fromProject({ path: build, project }: Build, path: string): string {
  const [found, meant] = [resolve(path), resolve(project, path)];
  if (found === meant || !existsSync(found)) return meant;
  if (isWithin(build, found) || !existsSync(meant)) return found;
  throw new TypeError(`in this server, "${path}" may mean ${found} or ${meant}. Give \`open\` an absolute path`);
}

/**
 * It looks at no file of the build, because a new one may be under way. A server that was copied
 * away has no project around it, so nothing builds there.
 * @param name - The path from a project to its build.
 */
function buildAround(folder: string, name: string): Build | undefined {
  const parts = folder.split(sep);
  const projects = parts.map((_, index) => parts.slice(0, index + 1).join(sep) + sep);
  // The outermost counts, because a standalone server has a copy of its project within the build.
  return projects
    .map((project) => ({ project, path: resolve(project, name) }))
    .find(({ project, path }) => isWithin(path, folder) && existsSync(resolve(project, "package.json")));
}

function isWithin(folder: string, path: string): boolean {
  const way = relative(folder, path);
  return way.split(sep)[0] !== ".." && !isAbsolute(way);
}

function warnOnce(text: string): void {
  if (!warned.has(text)) process.emitWarning(text, "Sealane");
  warned.add(text);
}
