/** Reads a simulation from the text of a module, which came with a link. */
import * as kv from "@sealane/kv";
import * as node from "@sealane/node/core";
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
  const script = source
    .replace(/^import \{([^}]*)\} from (".*?");/gm, (_, names: string, from: string) => {
      return `const {${names.replaceAll(" as ", ": ")}} = load(${from});`;
    })
    .replace(/^export default /m, "exported.default = ")
    .replace(/^export /gm, "");
  new Function("load", "exported", `"use strict";${script}`)(load, exported);
  if (exported.default?.app === undefined) throw new Error("Write: export default defineSimulation({ app, … })");
  return exported.default;
}

function load(name: string): unknown {
  const found = PACKAGES[name.replace(/^sealane\//, "@sealane/")];
  if (found === undefined) throw new Error(`This page has only ${Object.keys(PACKAGES).join(", ")}, not ${name}.`);
  return found;
}
