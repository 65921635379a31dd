/**
 * Checks the results that examples show. A comment `// => value` after an expression says what the
 * expression gives. The value is JavaScript on one line. In its strings, `…` stands for any text.
 */
import { expect } from "vitest";
import { parseAst } from "vitest/node";

const COMMENT = /\/\/ => (.+)/g;

/** What an expression gave, and what its comment shows. */
type Result = readonly [line: number, real: unknown, shown: unknown];

/** What `recordResults` adds to the exports of an example. */
export interface Recorded {
  readonly $lines: readonly number[];
  readonly $results: readonly Result[];
}

/**
 * Rewrites an example, so that it exports its results. Each line keeps its number.
 * @throws {Error} if a comment follows no expression, because nothing would check it.
 */
export function recordResults(example: string): string {
  const comments = [...example.matchAll(COMMENT)];
  if (comments.length === 0) return example;
  const startByEnd = new Map(expressionStatements(parseAst(example, { lang: "ts" })));
  const lines: number[] = [];
  let code = example;
  // From the last to the first, so that no change moves the places of the others.
  for (const { index, 1: shown } of comments.reverse()) {
    const before = example.slice(0, index);
    const line = before.split("\n").length;
    const end = before.trimEnd().length;
    const start = startByEnd.get(end);
    if (start === undefined) throw new Error(`line ${line}: "// => ${shown}" follows no expression`);
    const expression = code.slice(start, end).replace(/;$/, "");
    code = `${code.slice(0, start)}$results.push([${line}, ${expression}, ${shown}]);${code.slice(end)}`;
    lines.push(line);
  }
  return `export const $lines = [${lines}], $results: [number, unknown, unknown][] = []; ${code}`;
}

/** @throws if a comment shows a wrong value, or if the example has not reached it. */
export function checkResults({ $lines = [], $results = [] }: Partial<Recorded>): void {
  for (const [line, real, shown] of $results) expect(real, `the result in line ${line}`).toEqual(matcherFor(shown));
  const missed = $lines.filter((line) => !$results.some(([reached]) => reached === line));
  expect(missed, "lines with a result that never ran").toEqual([]);
}

function* expressionStatements(node: unknown): Generator<readonly [end: number, start: number]> {
  if (typeof node !== "object" || node === null) return;
  if ("type" in node && node.type === "ExpressionStatement" && "start" in node && "end" in node) {
    yield [Number(node.end), Number(node.start)];
  }
  for (const child of Object.values(node)) yield* expressionStatements(child);
}

function matcherFor(shown: unknown): unknown {
  if (typeof shown === "string" && shown.includes("…")) {
    const parts = shown.split("…").map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
    return expect.stringMatching(new RegExp(`^${parts.join(".+")}$`, "s"));
  }
  if (Array.isArray(shown)) return shown.map(matcherFor);
  if (typeof shown !== "object" || shown?.constructor !== Object) return shown;
  return Object.fromEntries(Object.entries(shown).map(([name, value]) => [name, matcherFor(value)]));
}
