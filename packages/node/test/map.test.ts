/** Checks the two pages that show contributors around the node. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";

const read = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");

it("on each leg of its way, a write enters a folder once, and the step names only its files", () => {
  const legs =
    read("docs/architecture.md")
      .split("\n## ")
      .find((part) => part.startsWith("The way of a write"))
      ?.split("\n### ")
      .slice(1) ?? [];
  expect(legs).toHaveLength(3);
  for (const leg of legs) {
    const steps = [...leg.matchAll(/^\d\. \*\*`(.+?)`\.\*\*(.*(?:\n {3}.*)*)/gm)];
    expect(new Set(steps.map(([, folder]) => folder)).size).toBe(steps.length);
    for (const [, folder, text = ""] of steps) {
      for (const [, named] of text.matchAll(/packages\/node\/src\/([\w/]+)\/[\w-]+\.ts/g)) expect(named).toBe(folder);
    }
  }
});

it("the feature in CONTRIBUTING.md is real", () => {
  const blocks = [...read("CONTRIBUTING.md").matchAll(/```text\n(.*?)```/gs)].map(([, text = ""]) => text);
  const sources = ["core/features/governance/governance.ts", "base/rights.ts", "core/node-core.ts"];
  expect(blocks).toHaveLength(sources.length);
  for (const [index, source] of sources.entries()) {
    const real = read(`packages/node/src/${source}`)
      .split("\n")
      .map((line) => line.trim());
    for (const line of blocks[index]?.split("\n") ?? []) expect(real).toContain(line.trim());
  }
});
