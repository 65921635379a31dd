/** Opens files with the TypeScript compiler, as a strict user's project would. */
import { fileURLToPath } from "node:url";
import ts from "typescript-api";

/** @param conditions - `["source"]` resolves the packages of the workspace to their sources. */
export function openProgram(files: readonly string[], conditions: readonly string[]): ts.Program {
  const options: ts.CompilerOptions = {
    target: ts.ScriptTarget.ES2025,
    module: ts.ModuleKind.NodeNext,
    lib: ["lib.es2025.d.ts", "lib.dom.d.ts"],
    types: ["node"],
    typeRoots: [fileURLToPath(new URL("../node_modules/@types", import.meta.url))],
    customConditions: [...conditions],
    strict: true,
    exactOptionalPropertyTypes: true,
    noUncheckedIndexedAccess: true,
    noEmit: true,
  };
  const host = ts.createCompilerHost(options);
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone;
  return ts.createProgram(files, options, host);
}

/** The exports of a file, by name. */
export function exportsOfFile(program: ts.Program, file: string): ReadonlyMap<string, ts.Symbol> {
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(file);
  const module = source && checker.getSymbolAtLocation(source);
  if (module === undefined) throw new Error(`${file} is not a module. Is the checkout built?`);
  return exportsOf(checker, module);
}

export function exportsOf(checker: ts.TypeChecker, module: ts.Symbol): ReadonlyMap<string, ts.Symbol> {
  return new Map(checker.getExportsOfModule(resolved(checker, module)).map((symbol) => [symbol.name, symbol]));
}

/** Follows imports and exports to the declaration. */
export function resolved(checker: ts.TypeChecker, symbol: ts.Symbol): ts.Symbol {
  return symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
}

/** Whether an export exists at run time. A class does not, if `export type` passes it on. */
export function isValue(checker: ts.TypeChecker, symbol: ts.Symbol): boolean {
  let at: ts.Symbol | undefined = symbol;
  for (; at !== undefined && at.flags & ts.SymbolFlags.Alias; at = checker.getImmediateAliasedSymbol(at)) {
    if (at.declarations?.some(ts.isTypeOnlyImportOrExportDeclaration)) return false;
  }
  return at !== undefined && (at.flags & ts.SymbolFlags.Value) !== 0;
}

/** Whether a declaration belongs to the language or to a package of somebody else. */
export function isForeign(declaration: ts.Node): boolean {
  return declaration.getSourceFile().fileName.includes("/node_modules/");
}
