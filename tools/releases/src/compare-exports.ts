/** Compares the exports that a release recorded with today's, name by name. */
import ts from "typescript-api";
import { plainName, type Role, TypeComparison } from "./compare-types.js";
import { exportsOf, exportsOfFile, isValue, resolved } from "./compiler.js";
import type { Break } from "./release.js";

const TYPE_CHARS_MAX = 70;
/** The library calls a program's own value of these, even if no function took one at first. */
const IMPLEMENTED: ReadonlySet<string> = new Set(["Client"]);

/**
 * @param recorded - The declaration file of the release.
 * @param sources - Today's file for each entry point. The program holds these files and the other.
 */
export function compareExports(
  program: ts.Program,
  recorded: string,
  sources: ReadonlyMap<string, string>,
): readonly Break[] {
  const checker = program.getTypeChecker();
  const entries = [...exportsOfFile(program, recorded)].map(([entry, all]) => ({
    entry,
    exports: exportsOf(checker, all),
  }));
  // A difference is reported once, at the type that has it, however many functions use that type.
  const homes = new Map<ts.Symbol, string>();
  for (const { entry, exports } of entries.toReversed()) {
    for (const [name, symbol] of exports) homes.set(resolved(checker, symbol), `${entry} ${name}`);
  }
  const comparison = new TypeComparison(checker);

  const breaks: Break[] = [];
  for (const { entry, exports } of entries) {
    const source = sources.get(entry);
    if (source === undefined) continue; // The comparison of lists reports this.
    const today = exportsOfFile(program, source);
    for (const [name, oldExport] of exports) {
      const place = `${entry} ${name}`;
      const nowExport = today.get(name);
      if (nowExport === undefined) {
        breaks.push({ place, what: "is gone" });
        continue;
      }
      const old = resolved(checker, oldExport);
      const now = resolved(checker, nowExport);
      const compare = (typeOf: (symbol: ts.Symbol) => ts.Type | undefined, role: Role): void => {
        const [was, is] = [typeOf(old), typeOf(now)];
        for (const { owner, path, what } of was && is ? comparison.compare(was, is, role) : []) {
          const home = owner === undefined ? place : (homes.get(owner) ?? `unexported ${plainName(owner)}`);
          const text =
            typeof what === "string" ? what : `was ${show(checker, what.old)}, and is ${show(checker, what.now)}`;
          breaks.push({ place: home + path, what: text });
        }
      };
      if (isValue(checker, oldExport)) {
        if (isValue(checker, nowExport)) compare((symbol) => valueType(checker, symbol), "result");
        else breaks.push({ place, what: "is only a type" });
      }
      if (old.flags & ts.SymbolFlags.Type) {
        const declared = (symbol: ts.Symbol): ts.Type => checker.getDeclaredTypeOfSymbol(symbol);
        const roles: readonly Role[] = IMPLEMENTED.has(name) ? ["either", "argument"] : ["either"];
        if (now.flags & ts.SymbolFlags.Type) for (const role of roles) compare(declared, role);
        else breaks.push({ place, what: "is no longer a type" });
        // A program that gives no type arguments gets these types.
        for (const index of defaultsOf(checker, old).keys())
          compare((symbol) => defaultsOf(checker, symbol)[index], "either");
      }
    }
  }
  return [...new Map(breaks.map((each) => [each.place, each])).values()];
}

/** The default of each type parameter, if it has one. */
function defaultsOf(checker: ts.TypeChecker, { declarations = [] }: ts.Symbol): readonly (ts.Type | undefined)[] {
  const declaration = declarations.find((each) => ts.isInterfaceDeclaration(each) || ts.isTypeAliasDeclaration(each));
  return declaration?.typeParameters?.map((each) => each.default && checker.getTypeFromTypeNode(each.default)) ?? [];
}

function show(checker: ts.TypeChecker, type: ts.Type): string {
  const text = checker.typeToString(type).replace(/\$\d+/g, "");
  return text.length > TYPE_CHARS_MAX ? `${text.slice(0, TYPE_CHARS_MAX)}…` : text;
}

/** The type of a constant is its value. A limit may change, so only the kind of value counts. */
function valueType(checker: ts.TypeChecker, symbol: ts.Symbol): ts.Type {
  return checker.getBaseTypeOfLiteralType(checker.getTypeOfSymbol(symbol));
}
