/** Finds out which source imports which, also across packages. */
import path from "node:path";
import { isSource, packageFolders, type Repository } from "./repository.js";
import { importsOf } from "./syntax.js";

export interface Import {
  readonly specifier: string;
  /** The imported source, if it is in the repository. */
  readonly target: string | undefined;
}

/** The imports of every published source. */
export type ImportGraph = ReadonlyMap<string, readonly Import[]>;

const graphs = new WeakMap<Repository, ImportGraph>();

export function importGraph(repository: Repository): ImportGraph {
  const known = graphs.get(repository);
  if (known !== undefined) return known;
  const entryPoints = workspaceEntryPoints(repository);
  const graph = new Map<string, readonly Import[]>();
  for (const [file, text] of repository) {
    if (!isSource(file)) continue;
    const imports = importsOf(file, text).map((specifier) => ({
      specifier,
      target: specifier.startsWith(".") ? resolveRelative(repository, file, specifier) : entryPoints.get(specifier),
    }));
    graph.set(file, imports);
  }
  graphs.set(repository, graph);
  return graph;
}

/** The source of every entry point of every package, by its import specifier. */
function workspaceEntryPoints(repository: Repository): ReadonlyMap<string, string> {
  const sources = new Map<string, string>();
  for (const folder of packageFolders(repository)) {
    // Installing the packages has already checked these files.
    const manifest = JSON.parse(repository.get(`${folder}/package.json`) ?? "{}") as {
      readonly name?: string;
      readonly exports?: Readonly<Record<string, string | { readonly source?: string }>>;
    };
    for (const [subpath, target] of Object.entries(manifest.exports ?? {})) {
      if (typeof target === "string" || target.source === undefined || manifest.name === undefined) continue;
      sources.set(path.posix.join(manifest.name, subpath), path.posix.join(folder, target.source));
    }
  }
  return sources;
}

function resolveRelative(repository: Repository, file: string, specifier: string): string | undefined {
  const target = path.posix.join(path.posix.dirname(file), specifier);
  const candidates = [target, target.replace(/\.js$/, ".ts"), target.replace(/\.jsx?$/, ".tsx")];
  return candidates.find((candidate) => repository.has(candidate));
}

/** All sources in a folder that the given ones import, directly or not. Includes the given ones. */
export function reachable(graph: ImportGraph, from: readonly string[], folder: string): ReadonlySet<string> {
  const found = new Set<string>();
  const open = from.filter((file) => graph.has(file));
  for (let file = open.pop(); file !== undefined; file = open.pop()) {
    if (found.has(file)) continue;
    found.add(file);
    for (const { target } of graph.get(file) ?? []) {
      if (target?.startsWith(`${folder}/`) && graph.has(target)) open.push(target);
    }
  }
  return found;
}
