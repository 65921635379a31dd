/** Tests that the normal, the long and the deep run share. */
import { expect, it } from "vitest";
import { PROTOCOL, type Version } from "./protocol.js";
import { breaking, PARALLEL, running, TRIANGLE, UPGRADE } from "./scenarios.js";
import { search } from "./search.js";
import type { Scenario } from "./world.js";

export interface Search {
  readonly scenario: Scenario;
  /** Fewer states would mean that the search skips some. */
  readonly statesMin: number;
  /** The versions in which honest nodes get keys with each other. By default only 3. */
  readonly versions?: readonly Version[];
}

/** These searches are too large for the long run. */
export const DEEP_SEARCHES: readonly Search[] = [
  { scenario: breaking(PARALLEL, "curve"), statesMin: 1_114 },
  { scenario: breaking(PARALLEL, "ML-KEM"), statesMin: 274 },
  { scenario: breaking(UPGRADE, "ML-KEM"), statesMin: 686, versions: [2, 3] },
  { scenario: running(TRIANGLE, "old"), statesMin: 343, versions: [2] },
];

export function expectNoAttack(searches: readonly Search[]): void {
  for (const { scenario, statesMin, versions = [3] } of searches) {
    it(`the protocol keeps every law in ${scenario.name}`, () => {
      const result = search(PROTOCOL, scenario);
      expect(result.attack?.trace).toBeUndefined();
      expect([...result.versions].toSorted()).toEqual(versions);
      // Each exchange has a session at both ends. All of them can commit if they share a version.
      expect(result.committed.size).toBe(versions.length === 0 ? 0 : 2 * scenario.exchanges.length);
      expect(result.states).toBeGreaterThanOrEqual(statesMin);
    });
  }
}
