/** Keeps a ledger safe from the builds of Next.js, which delete and copy folders without a word. */
import { existsSync } from "node:fs";
import { basename, dirname, isAbsolute, relative, resolve, sep } from "node:path";

const warned = new Set<string>();

/**
 * @param path - As the program has given it.
 * @returns the absolute path of the folder.
 * @throws {TypeError} if the next build would delete it.
 */
export function folderFor(path: string): string {
  const folder = resolve(path);
  // Next.js sets one of these in each of its processes.
  if ((process.env.NEXT_RUNTIME ?? process.env.NEXT_PHASE) === undefined) return folder;
  const build = buildAround(folder);
  if (build !== undefined) return outsideOf(build, path);
  if (isAbsolute(path) && isWithin(".", path)) {
    const harm = "Next.js copies that ledger and its private keys into its build, or fails on its sockets";
    const advice = `Write "./${relative(".", path).replaceAll(sep, "/")}", or read the path from a variable of the environment`;
    warnOnce(`if the path ${path} comes from process.cwd(), ${harm}. ${advice}`);
  }
  return folder;
}

/**
 * A standalone server moves into its build when it starts. So a relative path must begin in the
 * project, as it does for `next dev` and `next start`. But a folder that is there may have entries.
 */
function outsideOf(build: string, path: string): string {
  const [inBuild, inProject] = [resolve(path), resolve(dirname(build), path)];
  const danger = `the next build of Next.js deletes ${inBuild}`;
  if (existsSync(inBuild))
    throw new TypeError(`${danger}. If you need what is there, move it out of ${build}. Give \`open\` a path outside`);
  if (isWithin(build, inProject)) throw new TypeError(`${danger}. Give \`open\` a path outside ${build}`);
  warnOnce(`${danger}, so the ledger is in ${inProject}. An absolute path ends this warning`);
  return inProject;
}

/** Only a build in its project is deleted. A server that was copied away has none around it. */
function buildAround(folder: string): string | undefined {
  const parent = dirname(folder);
  if (parent === folder) return undefined;
  // The option `distDir` gives it another name. A standalone server has one more within it.
  const isBuild = basename(folder) === ".next" || has(folder, "BUILD_ID");
  return buildAround(parent) ?? (isBuild && has(parent, "package.json") ? folder : undefined);
}

function has(folder: string, name: string): boolean {
  return existsSync(resolve(folder, name));
}

function isWithin(folder: string, path: string): boolean {
  const way = relative(folder, path);
  return way.split(sep)[0] !== ".." && !isAbsolute(way);
}

function warnOnce(text: string): void {
  if (!warned.has(text)) process.emitWarning(text, "Sealane");
  warned.add(text);
}
