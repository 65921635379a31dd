import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { NODE_V8_FLAG } from "./base/defaults.js";
import { HeapGrowth, ROOMY_FLAG } from "./base/heap-growth.js";

it.each([
  ["rare", [0, 3, 6, 9, 12, 60], {}],
  ["quick only now and then", [0, 0.3, 0.6, 3, 3.3, 3.6], {}],
  ["quick, and then slower because of the room", [0, 0.3, 0.6, 0.9, 1.2, 5, 9], { 0.9: ROOMY_FLAG }],
  [
    "quick, rare and quick",
    [0, 0.3, 0.6, 0.9, 9, 9.3, 9.6, 9.9],
    { 0.9: ROOMY_FLAG, 9: NODE_V8_FLAG, 9.9: ROOMY_FLAG },
  ],
])("follows collections that are %s", (_, seconds, flags) => {
  const growth = new HeapGrowth();
  expect(Object.fromEntries(seconds.map((at) => [at, growth.handleCollection(1_000 * at)]))).toEqual(flags);
});

it.each([
  ["changes V8's flag twice under full collections", "", [], 3],
  ["ignores collections of the young generation", '{ type: "minor" }', [], 2],
  ["leaves a chosen flag alone", "", ["--heap-growing-percent=20"], 1],
])("a real process %s, and ends by itself", async (_, kind, flags, settings) => {
  // The tag is a hash of V8's version and its flags.
  const program = `
    import { cachedDataVersionTag } from "node:v8";
    import { tuneHeap } from "${new URL("../dist/heap.js", import.meta.url)}";
    const tags = new Set([cachedDataVersionTag()]);
    tuneHeap();
    for (let round = 0; round < 20; round++) {
      tags.add(cachedDataVersionTag());
      gc(${kind});
      await new Promise(setImmediate);
    }
    process.stdout.write(String(tags.size));`;
  const args = ["--expose-gc", ...flags, "--input-type=module", "--eval", program];
  expect(await promisify(execFile)(process.execPath, args)).toEqual({ stdout: `${settings}`, stderr: "" });
});
