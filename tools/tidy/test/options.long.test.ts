/**
 * Every public function that takes options refuses an unknown one. The compiler finds them in the
 * built types, so a new function needs no line here.
 *
 * A function is public if a core entry point exports it, or if the manual or an example names it.
 * The same holds for the methods of such a class, and of what `open` and `connect` return.
 */
import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import ts from "typescript-api";
import { afterAll, expect, test } from "vitest";

const ROOT = join(import.meta.dirname, "../../..");
const read = (file: string): string => readFileSync(join(ROOT, file), "utf8");
const load = (file: string) => import(/* @vite-ignore */ pathToFileURL(file).href);

/** It serves as a name, and as the key of an event. */
const TEXT = "acme/0000000001";
const MANUAL = "{README.md,docs/*.md,docs/reference/*.md,{packages,examples}/*/README.md,examples/*/src/**/*.ts}";
const manual = globSync(MANUAL, { cwd: ROOT, exclude: ["**/releases.md"] })
  .map(read)
  .join("\n");
const imported = new Set(Array.from(manual.matchAll(/import \{([^}]*)\}/g), ([, names]) => names.match(/\w+/g)).flat());
/** A word such as `record` is too common to show that the manual means an export. */
const isNamed = (name: string) => imported.has(name) || (/[A-Z]/.test(name) && manual.includes(`\`${name}\``));

const ranks = JSON.parse(read("apps/site/ranks.json"));
const entryPoints = globSync("{packages,apps}/*/package.json", { cwd: ROOT }).flatMap((file) => {
  const { name, bin, exports = {} } = JSON.parse(read(file));
  return Object.entries(exports).flatMap(([path, { types, default: code }]) => {
    const entry = (bin?.sealane === undefined ? name : "sealane") + path.slice(1);
    if (types === undefined || ![...ranks.core, ...ranks["building block"]].includes(entry)) return [];
    const [typesFile, codeFile] = [types, code].map((each) => join(ROOT, dirname(file), each));
    return { entry, typesFile, codeFile, isCore: ranks.core.includes(entry) };
  });
});
const program = ts.createProgram(
  entryPoints.map(({ typesFile }) => typesFile),
  { module: ts.ModuleKind.NodeNext, strict: true },
);
const checker = program.getTypeChecker();

/**
 * An object with optional fields, unless it is a thing or a piece of data that the caller holds.
 */
function isOptions(parameter: ts.Symbol): boolean {
  const type = checker.getNonNullableType(checker.getTypeOfSymbol(parameter));
  const text = checker.typeToString(type);
  if (/ErrorOptions/.test(text) || checker.isArrayType(type) || type.getCallSignatures().length > 0) return false;
  return /Options|Definition|Settings/.test(text) || /^(options|definition|range|simulation)$/.test(parameter.name);
}

/** @returns The arguments for each place in which a signature takes options. */
function argumentsFor(signatures: readonly ts.Signature[]): unknown[][] {
  const dummyOf = (parameter: ts.Symbol): unknown => {
    if (isOptions(parameter)) return {};
    return checker.getTypeOfSymbol(parameter).flags & ts.TypeFlags.Object ? {} : TEXT;
  };
  const lists = signatures.flatMap(({ parameters }) =>
    parameters.flatMap((parameter, at) =>
      isOptions(parameter) ? [[...parameters.slice(0, at).map(dummyOf), { noSuchOption: true }]] : [],
    ),
  );
  return [...new Map(lists.map((list) => [JSON.stringify(list), list])).values()];
}

/** The methods of these classes are tried on real objects, further down. */
const INSTANCES_OF = ["Reader", "Transaction", "TypedReader", "TypedMap"];
const calls: [name: string, call: () => unknown][] = [];

function addMethods(owner: string, type: ts.Type, instance: object): void {
  for (const method of type.getProperties()) {
    if (!method.declarations?.some((each) => !each.getSourceFile().fileName.includes("node_modules"))) continue;
    for (const list of argumentsFor(checker.getTypeOfSymbol(method).getCallSignatures()))
      calls.push([`${owner}.${method.name}, argument ${list.length}`, () => instance[method.name](...list)]);
  }
}

const exported = new Map<string, ts.Symbol>();
for (const { entry, typesFile, codeFile, isCore } of entryPoints) {
  for (const alias of checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(typesFile)))) {
    const { name } = alias;
    const symbol = alias.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(alias) : alias;
    const isDeprecated = [alias, symbol].some((each) => each.getJsDocTags().some((tag) => tag.name === "deprecated"));
    if (isDeprecated || !(isCore || isNamed(name)) || [...exported.values()].includes(symbol)) continue;
    exported.set(`${entry} ${name}`, symbol);
    const type = checker.getTypeOfSymbol(symbol);
    const [called, made] = [type.getCallSignatures(), type.getConstructSignatures()].map(argumentsFor);
    const isClass = (symbol.flags & ts.SymbolFlags.Class) !== 0 && !name.endsWith("Element");
    if (called.length === 0 && !isClass) continue;
    // An entry point may export only the type of a class.
    const declaredIn = symbol.declarations[0].getSourceFile().fileName.replace(/\.d\.ts$/, ".js");
    const isValue = name in (await load(codeFile));
    const value = isValue ? (await load(codeFile))[name] : (await load(declaredIn))[symbol.name];
    for (const list of called) calls.push([`${entry} ${name}, argument ${list.length}`, () => value(...list)]);
    if (!isClass || INSTANCES_OF.includes(name)) continue;
    for (const list of isValue ? made : [])
      calls.push([`new ${name}, argument ${list.length}`, () => new value(...list)]);
    addMethods(name, checker.getDeclaredTypeOfSymbol(symbol), Object.create(value.prototype));
  }
}

const { openTemporary } = await load(join(ROOT, "packages/embedded/dist/index.js"));
const ledger = await openTemporary();
afterAll(() => ledger.close());
const resultOf = (symbol: ts.Symbol): ts.Type =>
  checker.getAwaitedType(checker.getTypeOfSymbol(symbol).getCallSignatures().at(-1).getReturnType());
const ofLedger = resultOf(exported.get("@sealane/embedded openTemporary"));
addMethods("ledger", ofLedger, ledger);
addMethods("log", resultOf(ofLedger.getProperty("log")), ledger.log("acme"));

const { map, Store, utf8Text } = await load(join(ROOT, "packages/kv/dist/index.js"));
const ships = map("ships", { key: utf8Text, value: utf8Text, indexes: { [TEXT]: { key: utf8Text, of: String } } });
const tx = new Store([ships]).begin();
calls.push(["entries of bytes", () => tx.entries("ships", { noSuchOption: true })]);
addMethods("a typed map", checker.getDeclaredTypeOfSymbol(exported.get("@sealane/kv TypedMap")), tx.map(ships));

test("the search finds functions, classes and methods", () => {
  const names = calls.map(([name]) => name.replace(/,.*/, ""));
  expect(names).toEqual(
    expect.arrayContaining(["@sealane/channel/tcp listen", "new Replica", "Audit.check", "ledger.get", "log.append"]),
  );
});

test.each(calls)("%s refuses an unknown option", async (_, call) => {
  const finish = async (): Promise<void> => {
    const result = await call();
    for await (const _ of result?.[Symbol.asyncIterator] || result?.[Symbol.iterator] ? result : []) break;
  };
  await expect(finish()).rejects.toThrow('has no option "noSuchOption"');
});
