import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { typeErrors, writeExamples } from "./examples.js";

const folder = fileURLToPath(new URL("../.sealane/examples-test", import.meta.url));

test("writes each example as a module, and removes old ones", () => {
  writeExamples(folder, ["one();", "two();"]);
  const files = writeExamples(folder, ["await three();"]);
  expect(files).toHaveLength(1);
  expect(readFileSync(files[0] ?? "", "utf8")).toBe("await three();\nexport {};\n");
  expect(() => readFileSync(`${folder}/example-2.ts`)).toThrow();
});

test("reports type errors with the example's number", async () => {
  writeExamples(folder, [
    "const right: readonly number[] = [1];\nif (right[0] === 2) throw new Error();\n",
    "const list: readonly number[] = [];\nconst first: number = list[0];\nif (first === 1) throw new Error();\n",
    'import { missing } from "@sealane/test-support/readme";\nmissing();\n',
  ]);
  const errors = await typeErrors(folder);
  expect(errors).toHaveLength(2);
  expect(errors[0]).toMatch(/^example-2\.ts\(2,7\): error TS2322/);
  expect(errors[1]).toMatch(/^example-3\.ts\(1,10\): error TS2305/);
});
