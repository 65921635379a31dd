/** Reads the syntax trees of sources. */
import { parseAst } from "vitest/node";

/** A node of an ESTree syntax tree with TypeScript's extensions. */
export interface SyntaxNode {
  readonly type: string;
  readonly [field: string]: unknown;
}

const trees = new Map<string, SyntaxNode>();

/** @throws {Error} when the text is not valid TypeScript. */
export function parse(file: string, text: string): SyntaxNode {
  const key = `${file}\n${text}`;
  let tree = trees.get(key);
  if (tree === undefined) {
    const program: unknown = parseAst(text, { lang: file.endsWith("x") ? "tsx" : "ts" });
    if (!isNode(program)) throw new Error(`no syntax tree for ${file}`);
    tree = program;
    trees.set(key, tree);
  }
  return tree;
}

/** Visits every node of a tree, parents first. */
export function walk(node: unknown, visit: (node: SyntaxNode) => void): void {
  if (Array.isArray(node)) {
    for (const item of node) walk(item, visit);
  } else if (typeof node === "object" && node !== null) {
    if (isNode(node)) visit(node);
    for (const value of Object.values(node)) walk(value, visit);
  }
}

/** The name of an identifier; undefined for other nodes. */
export function identifier(node: unknown): string | undefined {
  return isNode(node) && node.type === "Identifier" && typeof node.name === "string" ? node.name : undefined;
}

/**
 * The specifiers of all imports in a source, including exports from other files and type imports.
 */
export function importsOf(file: string, text: string): readonly string[] {
  const specifiers = new Set<string>();
  walk(parse(file, text), (node) => {
    const specifier = literal(importedBy(node));
    if (specifier !== undefined) specifiers.add(specifier);
  });
  return [...specifiers];
}

function importedBy(node: SyntaxNode): unknown {
  switch (node.type) {
    case "ImportDeclaration":
    case "ExportNamedDeclaration":
    case "ExportAllDeclaration":
    case "ImportExpression":
    case "TSImportType":
      return node.source ?? node.argument;
    case "TSExternalModuleReference":
      return node.expression;
    default:
      return undefined;
  }
}

function literal(node: unknown): string | undefined {
  if (!isNode(node)) return undefined;
  if (node.type === "TSLiteralType") return literal(node.literal);
  return node.type === "Literal" && typeof node.value === "string" ? node.value : undefined;
}

function isNode(value: unknown): value is SyntaxNode {
  return typeof value === "object" && value !== null && "type" in value && typeof value.type === "string";
}
