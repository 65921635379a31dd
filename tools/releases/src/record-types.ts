/**
 * Writes the types of a built checkout as one declaration file. The file holds every declaration
 * that an export needs, without comments and private members, and one namespace for each entry
 * point. If two declarations have the same name, the second gets a suffix such as `$2`.
 */
import path from "node:path";
import ts from "typescript-api";
import { entryPoints } from "./checkout.js";
import { exportsOfFile, isForeign, isValue, openProgram, resolved } from "./compiler.js";

export function recordTypes(root: string): string {
  const entries = entryPoints(root).flatMap(({ name, types }) => (types === undefined ? [] : [{ name, types }]));
  const program = openProgram(
    entries.map(({ types }) => types),
    [],
  );
  const checker = program.getTypeChecker();
  const names = new Map<ts.Symbol, string>();
  const counts = new Map<string, number>();
  const imports = new Map<string, string>();

  function nameOf(symbol: ts.Symbol): string {
    const known = names.get(symbol);
    if (known !== undefined) return known;
    // A name must not hide a global one, which another declaration may mean.
    const isGlobal = checker.resolveName(symbol.name, undefined, ts.SymbolFlags.Type, false) !== undefined;
    const count = (counts.get(symbol.name) ?? Number(isGlobal)) + 1;
    const name = count === 1 ? symbol.name : `${symbol.name}$${count}`;
    counts.set(symbol.name, count);
    names.set(symbol, name);
    return name;
  }

  /** What an identifier is called in the one file, if it names a declaration or an import. */
  function rename(identifier: ts.Identifier): string | undefined {
    const symbol = checker.getSymbolAtLocation(identifier);
    if (symbol === undefined) return undefined;
    const target = resolved(checker, symbol);
    if (statementsOf(checker, target).length > 0) return nameOf(target);
    const declaration = symbol.declarations?.[0];
    const from = declaration && !isForeign(declaration) && ts.findAncestor(declaration, ts.isImportDeclaration);
    if (!from) return undefined;
    const specifier = from.moduleSpecifier.getText();
    const namespace = imports.get(specifier) ?? `$${specifier.replace(/\W/g, "")}`;
    imports.set(specifier, namespace);
    if (!ts.isImportSpecifier(declaration)) return namespace;
    return `${namespace}.${(declaration.propertyName ?? declaration.name).text}`;
  }

  function print(statement: ts.Node): string {
    const { transformed } = ts.transform(statement, [
      (context) => {
        const visit = (node: ts.Node): ts.Node | undefined => {
          if (node.kind === ts.SyntaxKind.ExportKeyword || isPrivateMember(node)) return undefined;
          if (ts.isIdentifier(node)) return ts.factory.createIdentifier(rename(node) ?? node.text);
          const copy = ts.visitEachChild(node, visit, context);
          const isOurs = ts.isImportTypeNode(node) && /^"(\.|@sealane\/)/.test(node.argument.getText());
          if (!isOurs || !ts.isImportTypeNode(copy) || copy.qualifier === undefined) return copy;
          return copy.isTypeOf
            ? ts.factory.createTypeQueryNode(copy.qualifier, copy.typeArguments)
            : ts.factory.createTypeReferenceNode(copy.qualifier, copy.typeArguments);
        };
        return (node) => visit(node) ?? node;
      },
    ]);
    return ts
      .createPrinter({ removeComments: true })
      .printNode(ts.EmitHint.Unspecified, transformed[0] ?? statement, statement.getSourceFile())
      .replace(/^( {4})+/gm, (indent) => indent.slice(indent.length / 2));
  }

  const typeNamespaces: string[] = [];
  const namespaces = entries.map(({ name, types }) => {
    const lines = [...exportsOfFile(program, types)].map(([exported, symbol]) => {
      if (isNamespaceOfTypes(checker, symbol)) {
        typeNamespaces.push(`declare namespace ${exported} {}`);
        return `    type ${exported},\n`;
      }
      const local = nameOf(resolved(checker, symbol));
      return `    ${isValue(checker, symbol) ? "" : "type "}${local}${local === exported ? "" : ` as ${exported}`},\n`;
    });
    const id = name.replace(/\W/g, "_");
    return `declare namespace ${id} {\n  export {\n${lines.sort().join("")}  };\n}\nexport { ${id} as "${name}" };`;
  });

  // Printing adds to `names`, and the loop then reaches these too.
  const declarations: string[] = [];
  const byFolder = new Map<string, Map<string, string>>();
  for (const [symbol, name] of names) {
    const statements = statementsOf(checker, symbol);
    const file = statements[0]?.getSourceFile().fileName;
    if (file === undefined) throw new Error(`The export ${name} is not declared in the checkout.`);
    const folder = path.relative(root, file).split(path.sep).slice(0, 2).join("/");
    byFolder.set(folder, (byFolder.get(folder) ?? new Map()).set(name, statements.map(print).join("\n")));
  }
  for (const [folder, texts] of [...byFolder].sort(byKey)) {
    declarations.push(`\n// ${folder}`, ...[...texts].sort(byKey).map(([, text]) => text));
  }
  const head = [...imports].sort(byKey).map(([specifier, name]) => `import * as ${name} from ${specifier};`);
  return `${[...head, ...namespaces, ...typeNamespaces, ...declarations].join("\n")}\n`;
}

/** The statements at the top of the checkout's files that declare a symbol. */
function statementsOf(checker: ts.TypeChecker, symbol: ts.Symbol): readonly ts.Node[] {
  // A private constant also lists the exported type of the same name, which has its own symbol.
  const isOwn = (declaration: ts.Declaration): boolean =>
    checker.getSymbolAtLocation(ts.getNameOfDeclaration(declaration) ?? declaration) === symbol;
  return (symbol.declarations ?? [])
    .filter(isOwn)
    .map((declaration) => (ts.isVariableDeclaration(declaration) ? declaration.parent.parent : declaration))
    .filter((node) => !ts.isSourceFile(node) && ts.isSourceFile(node.parent) && !isForeign(node));
}

/**
 * Whether an export passes on the types of a whole file. The console does that for the messages
 * between its page and its server, which may change in any release. So only the name is recorded.
 */
function isNamespaceOfTypes(checker: ts.TypeChecker, symbol: ts.Symbol): boolean {
  return !isValue(checker, symbol) && resolved(checker, symbol).declarations?.some(ts.isSourceFile) === true;
}

/** A private constructor stays, because without it the class would have a public one. */
function isPrivateMember(node: ts.Node): boolean {
  if (!ts.isClassElement(node) || node.name === undefined) return false;
  return ts.isPrivateIdentifier(node.name) || (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Private) !== 0;
}

function byKey([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number {
  return a < b ? -1 : 1;
}
