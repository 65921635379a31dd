/** The reference covers what packages export, apart from what is deprecated. */
import { readdirSync, readFileSync } from "node:fs";

const DEPRECATED_FILE = /\/src\/(.*\/)?deprecated(\/|\.ts$)/;
const packages = new URL("../../packages/", import.meta.url);

/** What a program imports, by the source file behind it. */
const entryPoints = new Map(
  readdirSync(packages).flatMap((folder) => {
    const {
      name,
      private: isPrivate,
      exports,
    } = JSON.parse(readFileSync(new URL(`${folder}/package.json`, packages), "utf8"));
    if (isPrivate) return [];
    return Object.entries(exports).flatMap(([path, { source }]) =>
      source === undefined || path.endsWith("/internal") || DEPRECATED_FILE.test(source)
        ? []
        : [[`${folder}${source.slice(1)}`, name + path.slice(1)]],
    );
  }),
);

/** @type {Partial<import("typedoc").TypeDocOptions>} */
export default {
  name: "Reference",
  entryPoints: [...entryPoints.keys()].map((file) => `../../packages/${file}`),
  tsconfig: "tsconfig.reference.json",
  plugin: ["typedoc-plugin-markdown", nameModules, hideDeprecated],
  out: "reference",
  readme: "none",
  disableSources: true,
  excludePrivate: true,
  excludeExternals: true,
  hideBreadcrumbs: true,
  hidePageHeader: true,
  outputFileStrategy: "modules",
  useCodeBlocks: true,
  ...Object.fromEntries(
    [
      "parameters",
      "interfaceProperties",
      "classProperties",
      "typeAliasProperties",
      "enumMembers",
      "typeDeclaration",
    ].map((what) => [`${what}Format`, "table"]),
  ),
};

/** Otherwise modules have the names of their files. */
function nameModules({ converter }) {
  const names = new Map([...entryPoints].map(([file, name]) => [file.replace(/(\/index)?\.ts$/, ""), name]));
  converter.on("resolveBegin", ({ project }) => {
    for (const module of project.children ?? []) module.name = names.get(module.name) ?? module.name;
  });
}

function hideDeprecated({ converter }) {
  // TypeDoc describes a name in the first module that exports it. So it must never see an export
  // that has moved, or the name would be missing in its current module.
  converter.on("begin", ({ programs }) => {
    for (const checker of programs.map((program) => program.getTypeChecker())) {
      const exportsOf = checker.getExportsOfModule;
      checker.getExportsOfModule = (module) =>
        exportsOf(module).filter((symbol) => !symbol.declarations?.every(isDeprecated));
    }
  });
  // These are members, overloads and single names with the tag.
  converter.on("resolveBegin", ({ project }) => {
    const isTagged = ({ comment }) => comment?.getTag("@deprecated") !== undefined;
    for (const reflection of Object.values(project.reflections)) {
      const parts = reflection.getNonIndexSignatures?.() ?? [];
      if (isTagged(reflection) || (parts.length > 0 && parts.every(isTagged))) project.removeReflection(reflection);
    }
  });
}

/** Whether an export has the tag, or stands in a file of deprecated names, or comes from one. */
function isDeprecated(node) {
  const tags = (node.jsDoc ?? []).flatMap((comment) => comment.tags ?? []);
  return (
    tags.some(({ tagName }) => tagName.text === "deprecated") ||
    DEPRECATED_FILE.test(node.getSourceFile().fileName) ||
    /deprecated/.test(node.parent?.parent?.moduleSpecifier?.text ?? "")
  );
}
