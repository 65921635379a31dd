/** The reference covers the core and the building blocks, apart from what is deprecated. */
import { readdirSync, readFileSync } from "node:fs";
import { Comment, CommentTag } from "typedoc";

const DEPRECATED_FILE = /\/src\/(.*\/)?deprecated(\/|\.ts$)/;
const root = new URL("../../", import.meta.url);
const readJson = (file) => JSON.parse(readFileSync(new URL(file, root), "utf8"));
const ranks = readJson("apps/site/ranks.json");
const GROUPS = { Core: ranks.core, "Building blocks": ranks["building block"] };

/** The source file behind what a program imports. */
const sources = new Map(
  ["packages", "apps"]
    .flatMap((group) => readdirSync(new URL(group, root)).map((folder) => `${group}/${folder}`))
    .flatMap((folder) => {
      const { name, bin, exports = {} } = readJson(`${folder}/package.json`);
      // Users import the entry points of the command from `sealane`.
      const prefix = bin?.sealane === undefined ? name : "sealane";
      return Object.entries(exports).flatMap(([path, { source }]) =>
        source === undefined || DEPRECATED_FILE.test(source)
          ? []
          : [[prefix + path.slice(1), folder + source.slice(1)]],
      );
    }),
);
/** TypeDoc describes a name in the first module that exports it, so the core comes first. */
const shown = Object.entries(GROUPS).flatMap(([group, names]) =>
  names.filter((name) => sources.has(name)).map((name) => ({ group, name, source: sources.get(name) })),
);

/** @type {Partial<import("typedoc").TypeDocOptions>} */
export default {
  name: "Reference",
  entryPoints: shown.map(({ source }) => `../../${source}`),
  sortEntryPoints: false,
  tsconfig: "tsconfig.reference.json",
  skipErrorChecking: true, // The build checks the types, with a much faster compiler.
  plugin: ["typedoc-plugin-markdown", nameModules, hideDeprecated],
  groupOrder: [...Object.keys(GROUPS), "Classes", "Functions", "Variables", "*"],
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

/** Otherwise modules have the names of their files, and stand in one list. */
function nameModules({ converter }) {
  const byFile = new Map(shown.map((entry) => [entry.source.replace(/(\/index)?\.ts$/, ""), entry]));
  converter.on("resolveBegin", ({ project }) => {
    for (const module of project.children ?? []) {
      const { name, group } = byFile.get(module.name);
      module.name = name;
      // The messages between the console's page and its server may change in any release.
      const views = name === "@sealane/console" && module.getChildByName("views");
      if (views) project.removeReflection(views);
      module.comment ??= new Comment();
      module.comment.blockTags.push(new CommentTag("@group", [{ kind: "text", text: group }]));
    }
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
