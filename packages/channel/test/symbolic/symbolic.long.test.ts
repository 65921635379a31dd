/**
 * Searches for attacks on version 2 in larger scenarios, and on broken versions. Each of these must
 * have the planted attack, or none if something else still protects the law.
 */
import { describe, expect, it } from "vitest";
import { STILL_SAFE, VERSION_2, WEAKENED } from "./protocol.js";
import { CROSSING, LEAKS, PARALLEL, TRIANGLE } from "./scenarios.js";
import { search } from "./search.js";
import { expectNoAttack } from "./symbolic-tests.js";

expectNoAttack([
  { scenario: PARALLEL, statesMin: 137 },
  { scenario: TRIANGLE, statesMin: 343 },
]);

it("a corrupted node can forward commands only in its own name", () => {
  expect([...search(VERSION_2, CROSSING).origins]).toEqual(["C"]);
  expect([...search(VERSION_2, LEAKS).origins].toSorted()).toEqual(["A", "B", "C"]);
});

describe("a broken version", () => {
  it.each(WEAKENED)("with $name breaks the law of $breaks", (protocol) => {
    const found = [PARALLEL, CROSSING, LEAKS].flatMap(
      (scenario) => search(protocol, scenario, { law: protocol.breaks, statesMax: 1_000 }).attack ?? [],
    );
    expect(found[0]?.law, `no attack found on: ${protocol.name}`).toBe(protocol.breaks);
    expect(found[0]?.trace).toMatch(/^attack on .*\n( {2}\d+\. .*\n)+ {2}=> /);
  });

  it.each(STILL_SAFE)("with $name still keeps every law", (protocol) => {
    for (const scenario of [PARALLEL, CROSSING, LEAKS]) {
      expect(search(protocol, scenario).attack?.trace).toBeUndefined();
    }
  });
});
