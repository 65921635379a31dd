/** Reads a simulation from the text of a module, which came with a link. */
import * as kv from "@sealane/kv";
import * as node from "@sealane/node/core";
import { parse } from "es-module-lexer/js";
import { defineSimulation, type FailureSearch } from "../simulation/find-failure.js";
import { Refused } from "../workload/workload.js";

/** What such a module can import, also under the names of the one package `sealane`. */
const PACKAGES: Readonly<Record<string, unknown>> = {
  "@sealane/kv": kv,
  "@sealane/node": node,
  "@sealane/sim": { defineSimulation, Refused },
};

/**
 * Runs a module in plain JavaScript. A worker in a sandbox can import no files, so the names that
 * the module imports become variables.
 * @throws {Error} when the module fails, or exports no simulation as its default.
 */
export function simulationIn(source: string): FailureSearch<unknown, unknown> {
  const exported: { default?: FailureSearch<unknown, unknown> } = {};
  new Function("load", "exported", `"use strict";${scriptOf(source)}`)(load, exported);
  if (exported.default?.app === undefined) throw new Error("Write: export default defineSimulation({ app, … })");
  return exported.default;
}

/** Replaces each `import` by a call of `load`, and the default export by an assignment. */
function scriptOf(source: string): string {
  const [imports, exports] = parse(source);
  const edits = new Map<number, { readonly end: number; readonly text: string }>();
  for (const exported of exports) {
    if (exported.type !== "direct") throw new Error(`This page cannot export from ${exported.from}.`);
    const { exportStart: start, start: nameStart, name, localName } = exported;
    const list = /^export\s*\{/.test(source.slice(start, nameStart));
    if (list) edits.set(start, { end: source.indexOf("}", nameStart) + 1, text: "" });
    else if (name === "default") edits.set(start, { end: nameStart + name.length, text: "exported.default =" });
    else edits.set(start, { end: start + "export".length, text: "" });
    if (list && name === "default")
      edits.set(source.length, { end: source.length, text: `\nexported.default = ${localName}` });
  }
  for (const { type, importStart: start, importEnd: end, start: name, specifier: from } of imports) {
    if (type !== "static") continue; // `import()` and `import.meta` are no statements.
    const names = source.slice(start + "import".length, name - 1).replace(/from\s*$/, "");
    const pattern = names.replace(/\*\s*as\s/, "").replace(/\sas\s/g, ": ");
    edits.set(start, { end, text: `const ${pattern.trim() || "{}"} = load(${JSON.stringify(from)});` });
  }
  const lastFirst = [...edits].sort(([a], [b]) => b - a);
  return lastFirst.reduce(
    (script, [start, { end, text }]) => script.slice(0, start) + text + script.slice(end),
    source,
  );
}

function load(name: string): unknown {
  const found = PACKAGES[name.replace(/^sealane\//, "@sealane/")];
  if (found === undefined) throw new Error(`This page has only ${Object.keys(PACKAGES).join(", ")}, not ${name}.`);
  return found;
}
