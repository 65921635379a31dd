/** Checks imports: the import table, index files and unused sources. Type imports count too. */
import path from "node:path";
import { type Import, type ImportGraph, importGraph, reachable } from "./import-graph.js";
import type { Repository, Violation } from "./repository.js";
import { parse, walk } from "./syntax.js";
import { IMPORT_TABLE, type Part } from "./table.js";

type Table = Readonly<Record<string, readonly Part[]>>;

/** For each source, the parts of the table that it belongs to. */
export function partsOfSources(graph: ImportGraph, table: Table = IMPORT_TABLE): ReadonlyMap<string, readonly Part[]> {
  const parts = new Map<string, Part[]>();
  for (const [folder, ownParts] of Object.entries(table)) {
    for (const part of ownParts) {
      const entries = [`${folder}/${part.entry}`];
      const internal = `${folder}/${part.entry.replace(/index\.ts$/, "internal.ts")}`;
      if (graph.has(internal)) entries.push(internal);
      if (part.folder !== undefined) {
        for (const file of graph.keys()) if (file.startsWith(`${folder}/${part.folder}/`)) entries.push(file);
      }
      // A source can belong to several parts, and must then follow the rules of all of them.
      for (const file of reachable(graph, entries, folder)) parts.set(file, [...(parts.get(file) ?? []), part]);
    }
  }
  return parts;
}

/** Finds imports that the table does not allow. */
export function checkImportTable(repository: Repository, table: Table = IMPORT_TABLE): readonly Violation[] {
  const graph = importGraph(repository);
  const parts = partsOfSources(graph, table);
  const violations: Violation[] = [];
  for (const [file, imports] of graph) {
    const folder = file.split("/").slice(0, 2).join("/");
    const ownParts = table[folder];
    if (ownParts === undefined) {
      violations.push(`${file}: ${folder} is not in the import table`);
      continue;
    }
    // A source that no entry point uses must follow the rules of the main entry point.
    for (const part of parts.get(file) ?? ownParts.slice(0, 1)) {
      for (const one of imports) {
        const wrong = refuse(file, folder, part, one);
        if (wrong !== undefined) violations.push(`${file}: ${wrong}`);
      }
    }
  }
  return [...new Set(violations)];
}

function refuse(file: string, folder: string, part: Part, { specifier, target }: Import): string | undefined {
  if (specifier.startsWith(".")) {
    if (!path.posix.join(path.posix.dirname(file), specifier).startsWith(`${folder}/src/`)) {
      return `"${specifier}" is not a source of this package`;
    }
    const isInside = part.closed?.some((inner) => target?.startsWith(`${folder}/${inner}/`)) ?? true;
    return isInside ? undefined : `"${specifier}" is not in ${part.closed?.join(" or ")}`;
  }
  if (specifier.startsWith("node:")) {
    return part.node === "all" || part.node.includes(specifier)
      ? undefined
      : `${part.entry} must not import "${specifier}", not even indirectly`;
  }
  const allowed = specifier.startsWith("@sealane/")
    ? part.workspace.includes(specifier.replace(/\/internal$/, ""))
    : part.npm.some((name) => specifier === name || specifier.startsWith(`${name}/`));
  return allowed ? undefined : `${part.entry} must not import "${specifier}", not even indirectly`;
}

/** Finds imports of an index file above the source, and index files that do not list names. */
export function checkIndexes(repository: Repository): readonly Violation[] {
  const violations: Violation[] = [];
  for (const [file, imports] of importGraph(repository)) {
    const folder = file.split("/").slice(0, 2).join("/");
    for (const { specifier, target } of imports) {
      if (target === undefined || !specifier.startsWith(".") || !target.endsWith("/index.ts")) continue;
      const own = path.posix.dirname(target);
      if (target === `${folder}/src/index.ts` || file.startsWith(`${own}/`)) {
        violations.push(`${file}: "${specifier}" is an index above it; import from the file that defines the name`);
      }
    }
    if (!file.endsWith("/index.ts")) continue;
    walk(parse(file, repository.get(file) ?? ""), (node) => {
      if (node.type !== "ExportAllDeclaration") return;
      // The deprecated names have a list of their own, and so has another entry point.
      if (/"value":"(\.\/deprecated[./]|\.\.?\/\w+\/index\.js")/.test(JSON.stringify(node.source))) return;
      violations.push(`${file}: export each name instead of "*"`);
    });
  }
  return violations;
}

/** Finds sources that no entry point of their package uses. */
export function checkDeadSources(repository: Repository, table: Table = IMPORT_TABLE): readonly Violation[] {
  const graph = importGraph(repository);
  const parts = partsOfSources(graph, table);
  return [...graph.keys()]
    .filter((file) => file.startsWith("packages/") && !parts.has(file))
    .map((file) => `${file}: no entry point uses it; move helpers of tests to test/`);
}
