import { expect, test } from "vitest";
import { simulationIn } from "./simulation-in.js";

test.each([
  'import { defineSimulation } from "@sealane/sim";\nexport default defineSimulation({ app: 1 });',
  "import{defineSimulation as define}from'sealane/sim'\nexport const app = 1; export default define({ app })",
  'import * as sim from "sealane/sim"; import "sealane/kv"; export default sim.defineSimulation({ app: 1 });',
  "export { simulation as default, app };\nconst app = 1, simulation = { app }; // the end",
])("reads the module %j", (source) => {
  expect(simulationIn(source).app).toBe(1);
});

test("leaves text alone that only looks like a statement", () => {
  const text = '\nimport { a } from "b";\nexport default 2';
  expect(simulationIn(`export default { app: \`${text}\` };`).app).toBe(text);
});

test("names the packages that it has", () => {
  expect(() => simulationIn('import { z } from "zod";')).toThrow(/has only @sealane\/kv.*not zod/);
});
