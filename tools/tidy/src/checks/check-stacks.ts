/**
 * Keeps folders in layers. In a folder with many sources a reader must know where to begin, so each
 * of its subfolders may import only from those below it.
 */
import { importGraph } from "./import-graph.js";
import type { Repository, Violation } from "./repository.js";

/**
 * The subfolders and files of a folder, the lowest first. Other sources beside them may import all
 * of them. The log stands below the application and the features, so it can know neither.
 */
const STACKS: Readonly<Record<string, readonly string[]>> = {
  "packages/node/src": [
    "base",
    "core/state",
    "core/log",
    "core/peers",
    "app",
    "core/config.ts",
    "core/input.ts",
    "core/feature.ts",
    "core/requests",
    "core/past",
    "core/features",
    "core",
    "host",
  ],
  "packages/node/src/host": ["shared", "protected", "directory", "api", "joining", "past", "repair", "start"],
};

/** Each folder in here is a feature. One may import another, but never in a circle. */
const FEATURES = "packages/node/src/core/features";

/** Finds imports from a higher folder, and folders that their stack does not list. */
export function checkStacks(repository: Repository, stacks = STACKS): readonly Violation[] {
  const violations: Violation[] = [];
  for (const [file, imports] of importGraph(repository)) {
    for (const [root, layers] of Object.entries(stacks)) {
      const layer = layerOf(file, root, layers);
      if (layer === undefined) continue;
      if (layer === -1) violations.push(`${file}: its folder has no place in the stack of ${root}`);
      for (const { target = "" } of imports) {
        const below = layerOf(target, root, layers);
        if (below !== undefined && below > layer) violations.push(`${file}: ${target} is in a higher folder`);
      }
    }
  }
  return violations;
}

/** Finds the imports between features that are part of a circle. Imports of types count too. */
export function checkFeatures(repository: Repository, root = FEATURES): readonly Violation[] {
  const featureOf = (file: string) =>
    file.startsWith(`${root}/`) ? file.slice(root.length + 1).split("/")[0] : undefined;
  const edges = [...importGraph(repository)].flatMap(([file, imports]) =>
    imports.flatMap(({ target = "" }) => {
      const from = featureOf(file);
      const to = featureOf(target);
      return from === undefined || to === undefined || from === to ? [] : { file, from, to };
    }),
  );
  return edges.flatMap(({ file, from, to }) => {
    // A loop over a set also visits what is added meanwhile.
    const reached = new Set([to]);
    for (const feature of reached) for (const edge of edges) if (edge.from === feature) reached.add(edge.to);
    return reached.has(from) ? `${file}: it imports the feature ${to}, which depends on ${from}` : [];
  });
}

/** @returns undefined when a file is outside of the stack; -1 when its folder is not listed. */
function layerOf(file: string, root: string, layers: readonly string[]): number | undefined {
  if (!file.startsWith(`${root}/`)) return undefined;
  const path = `${file.slice(root.length + 1)}/`;
  const layer = layers.findIndex((name) => path.startsWith(`${name}/`));
  return layer === -1 && path.split("/").length === 2 ? layers.length : layer;
}
