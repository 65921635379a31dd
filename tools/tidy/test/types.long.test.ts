/** Only the compiler can judge a test of public types. Other tests need no types. */
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { readRepository } from "../src/checks/repository.js";
import { typeErrors } from "../src/support/examples.js";

const root = fileURLToPath(new URL("../../..", import.meta.url));

test("the tests of public types hold", async () => {
  const files = [...readRepository(root)]
    .filter(([file, text]) => file.endsWith(".test.ts") && /expectTypeOf[(<]|\/\/ @ts-expect-error/.test(text))
    .map(([file]) => file);
  expect(files.length).toBeGreaterThan(2);
  const folder = path.join(root, "tools/tidy/.sealane/types");
  const config = {
    extends: "../../tsconfig.test.json",
    compilerOptions: { customConditions: ["source"], rootDir: root },
    files: files.map((file) => path.join(root, file)),
    include: [],
  };
  mkdirSync(folder, { recursive: true });
  writeFileSync(path.join(folder, "tsconfig.json"), JSON.stringify(config));
  const names = files.map((file) => path.relative(folder, path.join(root, file)).replace(/\W/g, "\\$&"));
  expect(await typeErrors(folder, new RegExp(`^(${names.join("|")})\\(`))).toEqual([]);
});
