import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import ts from "typescript-api";
import { expect, test } from "vitest";
import { compareExports } from "./compare-exports.js";

/** A name, a module of a release, the same module today, and the breaks. */
type Case = readonly [name: string, old: string, now: string, breaks?: string];

const CASES: readonly Case[] = [
  ["a new export", "const a: 1", "const a: 2, b: 1"],
  ["an optional argument", "function f(a: string): void", "function f(a: string, b?: number): void"],
  ["an overload", "function f(a: string): 1", "function f(a: number): 2; function f(a: string): 1"],
  ["a field in a result", "function f(): { a: 1 }", "function f(): { a: 1; b: 2 }"],
  ["an optional field", "function f(o: { a: 1 }): void", "function f(o: { a?: 1; b?: 2 }): void"],
  ["a wider argument", "function f(a: string): void", "function f(a: string | number): void"],
  ["a wider generic argument", "function f<T>(a: T[]): void", "function f<T>(a: Iterable<T>): void"],
  ["a new code", 'function f(): "a" | "b"', 'function f(): "a" | "b" | "c"'],
  ["a longer list of names", 'const a: readonly ["a"]', 'const a: readonly ["b", "a"]'],
  ["a new argument of a callback", "function f(g: () => void): void", "function f(g: (a: 1) => void): void"],
  ["an optional field in a type", "interface P { a: 1 }", "interface P { a: 1; b?: 1 }"],
  [
    "a result that extends its type",
    "interface P { a: 1 } function f(): P",
    "interface P { a: 1 } interface Q extends P { b: 1 }; function f(): Q",
  ],
  ["a new method", "class A { f(a: A): void }", "class A { #b; f(a: A): void; g(): void }"],

  ["a removed export", "const a: 1, b: 1", "const a: 1", "b is gone"],
  ["a class that is only a type", "class A {}", "class B {}; export type { B as A }", "A is only a type"],
  ["a removed method", "class A { f(): 1; g(): 1 }", "class A { f(): 1 }", "A.g is gone"],
  ["another argument", "function f(a: string): 1", "function f(a: number): 1", "f(a) was string, and is number"],
  ["a removed argument", "function f(a?: 1): 1", "function f(): 1", "f(a) is gone"],
  ["a required argument", "function f(): 1", "function f(a: 1): 1", "f(a) is new and required"],
  ["an argument that is no longer optional", "function f(a?: 1): 1", "function f(a: 1): 1", "f(a) is required"],
  ["a required field", "function f(o: { a: 1 }): 1", "function f(o: { a: 1; b: 1 }): 1", "f(o).b is new and required"],
  [
    "a field in what a program's own method returns",
    "interface Report { a: 1 } interface C { get(): Promise<Report[]> } function f(c: C): 1",
    "interface Report { a: 1; b: 1 } interface C { get(): Promise<Report[]> }; function f(c: C): 1",
    "Report.b is new and required",
  ],
  [
    "a field in what a client returns, although no function takes a client",
    "interface Client { get(): { a: 1 } }",
    "interface Client { get(): { a: 1; b: 1 } }",
    "Client.get().b is new and required",
  ],
  ...[
    ["nothing uses", ""],
    ["a function returns", "function f(): Promise<P>"],
    ["programs pass on", "function f(p: P): 1"],
    ["a callback gets", "function f(g: (p: P) => void): 1"],
    ["a class has", "class A { readonly p: P }"],
    ["a result has", "interface Connection { readonly peer: P } function g(): Connection"],
  ].map(
    ([how, use]): Case => [
      `a field in a type that ${how}`,
      `interface P { a: 1 } ${use}`,
      `interface P { a: 1; b: 1 } ${use}`,
      "P.b is new and required",
    ],
  ),
  ...[
    ["a field", "type P = { q: readonly X[] }", "P.q[]"],
    ["a method", "interface P { q(): Promise<X> }", "P.q()"],
    ["a callback", "type P = (q: X) => void", "P(q)"],
    ["a case", 'type P = { type: "q"; r: X } | { type: "s" }', "P<q>.r"],
    ["a default", "type P<T = X> = { q: T }", "P"],
  ].map(
    ([how, type = "", place]): Case => [
      `a field in what a type reaches through ${how}`,
      type.replace("X", "{ a: 1 }"),
      type.replace("X", "{ a: 1; b: 1 }"),
      `${place}.b is new and required`,
    ],
  ),
  ["a field that is no longer optional", "interface P { a?: 1 }", "interface P { a: 1 }", "P.a is required"],
  ["a removed option", "interface O { a: 1; b?: 1 }", "interface O { a: 1 }", "O.b is gone"],
  ["a smaller result", "function f(): Promise<{ a: 1 }[]>", "function f(): Promise<{}[]>", "f()[].a is gone"],
  ["a result with gaps", "function f(): { a: 1 }", "function f(): { a?: 1 }", "f().a may be missing"],
  ["a result or nothing", "function f(): 1", "function f(): 1 | undefined", "f() was 1, and is 1 | undefined"],
  ["a type that is not found", "const a: Lost", "const a: string", "a was Lost, and is string"],
  ["a narrower bound", "function f<T>(a: T): 1", "function f<T extends 1>(a: T): 1", "f(a) was unknown, and is 1"],
  ["a removed code", 'type Code = "a" | "b" | "c"', 'type Code = "a" | "b"', "Code<c> is gone"],
  [
    "a changed event",
    'type E = { type: "a"; n: 1 } | { type: "b" }',
    'type E = { type: "a" } | { type: "b" }',
    "E<a>.n is gone",
  ],
  ["a callback that gets less", "function f(g: (a: 1) => void): 1", "function f(g: () => void): 1", "f(g)(a) is gone"],
  [
    "a narrower generic argument",
    "function f<T>(a: { [K in keyof T]: string | 1 }): 1",
    "function f<T>(a: { [K in keyof T]: string }): 1",
    "f(a)[]<1> is gone",
  ],
];

const found = compareAll();

test.each(CASES.map(([name, , , breaks], index) => [name, breaks ?? "no break", index] as const))(
  "%s: %s",
  (_, expected, index) => {
    const lines = found.filter((line) => line.startsWith(`m${index} `)).map((line) => line.replace(/^\w+ /, ""));
    expect(lines.join("\n") || "no break").toBe(expected);
  },
);

/** One program holds all cases, because the compiler takes long to start. */
function compareAll(): readonly string[] {
  const folder = mkdtempSync(path.join(tmpdir(), "sealane-exports-"));
  const write = (name: string, text: string): string => {
    const file = path.join(folder, `${name}.d.ts`);
    writeFileSync(file, text);
    return file;
  };
  try {
    const recorded = write("old", CASES.map(([, old], index) => `export namespace m${index} { ${old} }`).join("\n"));
    const sources = new Map(
      CASES.map(([, , now], index) => [
        `m${index}`,
        write(`m${index}`, now.replace(/(^|; )(?=function f)|^/g, "$1export ")),
      ]),
    );
    const options = { strict: true, exactOptionalPropertyTypes: true, lib: ["lib.es2015.d.ts"], types: [] };
    const program = ts.createProgram([recorded, ...sources.values()], options);
    return compareExports(program, recorded, sources).map(({ place, what }) => `${place} ${what}`);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
