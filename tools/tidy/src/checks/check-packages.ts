/** Checks the package.json and the README of every package. */
import { importGraph } from "./import-graph.js";
import { packageFolders, type Repository, type Violation } from "./repository.js";
import { IMPORT_TABLE, type Part } from "./table.js";

interface Manifest {
  readonly name?: string;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly private?: boolean;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

function manifestOf(repository: Repository, folder: string): Manifest {
  // pnpm checked this file when it installed the packages.
  return JSON.parse(repository.get(`${folder}/package.json`) ?? "{}") as Manifest;
}

/**
 * Finds versions that do not come from the catalog. Peer dependencies must be ranges instead,
 * because users bring their own version. npm reads the package.json at the root and knows no
 * catalog, so tools/pack checks that one.
 */
export function checkVersions(repository: Repository): readonly Violation[] {
  const violations: Violation[] = [];
  for (const folder of packageFolders(repository)) {
    const manifest = manifestOf(repository, folder);
    for (const field of ["dependencies", "devDependencies", "peerDependencies", "optionalDependencies"] as const) {
      for (const [name, version] of Object.entries(manifest[field] ?? {})) {
        const expected = name.startsWith("@sealane/") || name === "create-sealane" ? "workspace:*" : "catalog:";
        const isRight = field === "peerDependencies" ? /^(\^|>=)\d/.test(version) : version.startsWith(expected);
        if (isRight) continue;
        const what = field === "peerDependencies" ? 'a range such as ">=3"' : `"${expected}"`;
        violations.push(`${folder}/package.json: ${name} is "${version}", not ${what}`);
      }
    }
  }
  return violations;
}

/**
 * Finds imported packages that package.json does not name, and dependencies that the table forbids.
 */
export function checkDependencies(
  repository: Repository,
  table: Readonly<Record<string, readonly Part[]>> = IMPORT_TABLE,
): readonly Violation[] {
  const violations: Violation[] = [];
  const graph = importGraph(repository);
  for (const [folder, parts] of Object.entries(table)) {
    const manifest = manifestOf(repository, folder);
    const allowed = new Set(parts.flatMap((part) => [...part.workspace, ...part.npm].map(packageName)));
    for (const name of Object.keys(manifest.dependencies ?? {})) {
      if (!allowed.has(name)) violations.push(`${folder}/package.json: the import table has no ${name}`);
    }
    const declared = {
      ...manifest.dependencies,
      ...manifest.peerDependencies,
      ...(manifest.private === true && manifest.devDependencies),
    };
    for (const [file, imports] of graph) {
      if (!file.startsWith(`${folder}/`)) continue;
      for (const { specifier } of imports) {
        if (specifier.startsWith(".") || specifier.startsWith("node:")) continue;
        const name = packageName(specifier);
        if (!(name in declared) && name !== manifest.name)
          violations.push(`${file}: ${name} is not among the package's dependencies`);
      }
    }
  }
  return [...new Set(violations)];
}

function packageName(specifier: string): string {
  return specifier
    .split("/")
    .slice(0, specifier.startsWith("@") ? 2 : 1)
    .join("/");
}

/**
 * Finds tasks of Turbo that build other packages too. After Turbo has restored a package from its
 * cache, `tsc -b` writes that package again, while other tasks may be reading it.
 */
export function checkBuilds(repository: Repository): readonly Violation[] {
  return packageFolders(repository).flatMap((folder) =>
    ["build", "check"]
      .filter((task) => manifestOf(repository, folder).scripts?.[task]?.includes("tsc -b"))
      .map((task) => `${folder}/package.json: "${task}" must run tsc without -b`),
  );
}

/** Finds packages without a README, or without a test that runs its examples. */
export function checkReadmes(repository: Repository): readonly Violation[] {
  const violations: Violation[] = [];
  for (const folder of packageFolders(repository)) {
    if (folder === "bench") continue;
    if (!repository.has(`${folder}/README.md`)) violations.push(`${folder}: there is no README.md`);
    // The READMEs of other folders show commands instead of code. Tidy's example is `runReadme`
    // itself.
    if (!folder.startsWith("packages/")) continue;
    const test = repository.get(`${folder}/test/readme.test.ts`) ?? "";
    if (!test.includes("runReadme(new URL(")) {
      violations.push(`${folder}: test/readme.test.ts does not run the README's examples`);
    }
  }
  return violations;
}
