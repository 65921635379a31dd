/**
 * Searches for attacks on the protocol in larger scenarios, and on broken variants. Each variant
 * must have the planted attack.
 */
import { describe, expect, it } from "vitest";
import { PROTOCOL } from "./protocol.js";
import { breaking, CROSSING, LEAKS, PARALLEL, running, TRIANGLE, UPGRADE, UPGRADE_CROSSING } from "./scenarios.js";
import { search } from "./search.js";
import { expectNoAttack } from "./symbolic-tests.js";
import { EARLY_SWITCH, WEAKENED, type Weakened } from "./variants.js";
import type { Scenario } from "./world.js";

const OF_VERSION_3 = [PARALLEL, CROSSING, LEAKS];
const OF_VERSION_2 = OF_VERSION_3.map((scenario) => running(scenario, "old"));

expectNoAttack([
  { scenario: PARALLEL, statesMin: 137 },
  { scenario: TRIANGLE, statesMin: 343 },
  { scenario: running(PARALLEL, "old"), statesMin: 137, versions: [2] },
  { scenario: running(LEAKS, "old"), statesMin: 162, versions: [2] },
  { scenario: running(LEAKS, "new", "old"), statesMin: 114, versions: [2] },
  { scenario: running(LEAKS, "old", "new"), statesMin: 162, versions: [2] },
  { scenario: running(CROSSING, "strict", "new"), statesMin: 49 },
  { scenario: running(LEAKS, "strict"), statesMin: 186 },
  { scenario: UPGRADE, statesMin: 343, versions: [2, 3] },
  { scenario: UPGRADE_CROSSING, statesMin: 151, versions: [2, 3] },
  { scenario: breaking(CROSSING, "curve"), statesMin: 410 },
  { scenario: breaking(CROSSING, "ML-KEM"), statesMin: 98 },
  { scenario: breaking(LEAKS, "curve"), statesMin: 363 },
  { scenario: breaking(LEAKS, "ML-KEM"), statesMin: 372 },
]);

it.each(["new", "old"] as const)("a corrupted node can forward commands to %s ends only in its own name", (release) => {
  expect([...search(PROTOCOL, running(CROSSING, release)).origins]).toEqual(["C"]);
  expect([...search(PROTOCOL, running(LEAKS, release)).origins].toSorted()).toEqual(["A", "B", "C"]);
});

describe.each([
  { version: 3, scenarios: OF_VERSION_3, weakened: WEAKENED },
  { version: 2, scenarios: OF_VERSION_2, weakened: [...WEAKENED, EARLY_SWITCH] },
])("a broken version $version", ({ scenarios, weakened }) => {
  it.each(weakened)("with $name breaks the law of $breaks", (protocol) => {
    const trace = firstAttack(protocol, scenarios);
    expect(trace, `no attack found on: ${protocol.name}`).toContain(`(${protocol.breaks}):`);
    expect(trace).toMatch(/^attack on .*\n( {2}\d+\. .*\n)+ {2}=> /);
  });
});

function firstAttack(protocol: Weakened, scenarios: readonly Scenario[]): string {
  for (const scenario of scenarios) {
    const { attack } = search(protocol, scenario, { law: protocol.breaks, statesMax: 1_000 });
    if (attack !== undefined) return attack.trace;
  }
  return "";
}
