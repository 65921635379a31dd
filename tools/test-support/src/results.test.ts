import { fileURLToPath, pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { writeExamples } from "./examples.js";
import { checkResults } from "./results.js";

let runs = 0;

/** A module runs only once, so each example gets a folder of its own. */
async function run(example: string): Promise<void> {
  const folder = fileURLToPath(new URL(`../.sealane/results-test-${runs++}`, import.meta.url));
  const [file = ""] = writeExamples(folder, [example]);
  checkResults(await import(/* @vite-ignore */ pathToFileURL(file).href));
}

test("accepts right results, also on the next line, in a block and after text outside ASCII", async () => {
  await run(`"Zoë…".length; // => 4
await Promise.resolve({ txId: "2.17", ids: [1n] });
// => { txId: "2.…", ids: [1n] }
for (const each of [1, 3]) {
  each % 2; // => 1
}`);
});

test.each([
  ["a wrong value", "1;\n1 + 1; // => 3", /line 2/],
  ["a wrong value before a right one", "1; // => 2\n2; // => 2", /line 1/],
  ["a wrong type", '"2"; // => 2', /line 1/],
  ["a field that is not shown", "({ a: 1, b: 2 }); // => { a: 1 }", /line 1/],
  ["wrong text beside …", '"217"; // => "2.…"', /line 1/],
  ["a result that never runs", "for (const each of []) each; // => 1", /never ran/],
  ["a comment without an expression", "const one = 1; // => 2", /follows no expression/],
])("refuses %s", async (_, example, message) => {
  await expect(run(example)).rejects.toThrow(message);
});
