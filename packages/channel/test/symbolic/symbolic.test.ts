/** Searches for attacks in small scenarios. `search.ts` says what is searched. */
import { describe, expect, it } from "vitest";
import { type Law, PROTOCOL, type Protocol } from "./protocol.js";
import { breaking, CROSSING, LEAKS, running, SINGLE, UPGRADE } from "./scenarios.js";
import { search } from "./search.js";
import { expectNoAttack } from "./symbolic-tests.js";
import {
  CURVE_ALONE,
  DOWNGRADABLE,
  EARLY_SWITCH,
  HALF_STRICT,
  KEM_ALONE,
  KEM_KEY_LEFT_OUT,
  OFFER_ONLY_IN_ID,
  WEAKENED,
} from "./variants.js";
import type { Scenario } from "./world.js";

/** Returns the lines of the shortest attack on a law, or none if there is no attack. */
function attackOn(law: Law, protocol: Protocol, scenario: Scenario): readonly string[] {
  return search(protocol, scenario, { law }).attack?.trace.split("\n") ?? [];
}

expectNoAttack([
  { scenario: CROSSING, statesMin: 49 },
  { scenario: LEAKS, statesMin: 186 },
  { scenario: running(CROSSING, "old"), statesMin: 49, versions: [2] },
  { scenario: running(CROSSING, "new", "old"), statesMin: 49, versions: [2] },
  { scenario: running(CROSSING, "strict", "old"), statesMin: 3, versions: [] },
  { scenario: breaking(SINGLE, "curve"), statesMin: 26 },
  { scenario: breaking(SINGLE, "ML-KEM"), statesMin: 14 },
]);

it("finds the attack on a protocol with one key for both directions, and prints it for people", () => {
  const attack = WEAKENED.flatMap((protocol) =>
    protocol.name === "one key for both directions" ? (search(protocol, CROSSING).attack ?? []) : [],
  )[0];
  expect(attack?.trace.split("\n")).toEqual([
    "attack on one key for both directions (agreement on confirm):",
    "  1. B, responder with A #1 accepts marked init with nonce and share of A, initiator with B #1, certificate of A, sends response",
    "  2. A, initiator with B #1 accepts response with ML-KEM key, nonce and share of B, responder with A #1, certificate of B, uses the keys, sends final and a record",
    "  3. A, initiator with B #1 accepts a first record under its receive key",
    "  => A, initiator with B #1: no session of its peer has run with the same ids, roles, nonces, shares and keys",
  ]);
});

describe("the search finds keys of version 2", () => {
  it.each(DOWNGRADABLE)("between two new ends with $name", (protocol) => {
    expect(attackOn(protocol.breaks, protocol, SINGLE).at(-1)).toBe(
      "  => A, initiator with B #1 has keys of version 2",
    );
  });

  it("after an upgrade if the responder switches keys at a replayed init, and not without one", () => {
    expect(attackOn("no downgrade", EARLY_SWITCH, SINGLE)).toEqual([]);
    expect(attackOn("no downgrade", EARLY_SWITCH, UPGRADE).slice(1)).toEqual([
      "  1. A is upgraded",
      "  2. B is upgraded",
      "  3. B, responder with A #2 accepts unmarked init with nonce and share of A (old), initiator with B #1, certificate of A, sends response",
      "  => B, responder with A #2 has keys of version 2",
    ]);
  });

  it.each(HALF_STRICT)("at a strict end with $name", (protocol) => {
    const role = protocol.strictAt.includes("init") ? "initiator" : "responder";
    expect(attackOn(protocol.breaks, protocol, running(SINGLE, "strict")).at(-1)).toContain(`(strict), ${role}`);
  });
});

it("finds no attack if only the handshake id protects the offer", () => {
  expect(search(OFFER_ONLY_IN_ID, SINGLE).attack?.trace).toBeUndefined();
});

describe("after a break the attacker gets the keys", () => {
  const LAW = "secrecy after a break";

  it.each([running(SINGLE, "old"), running(SINGLE, "new", "old"), running(SINGLE, "old", "new")])(
    "of version 2 from the curve alone, in $name",
    (scenario) => {
      expect(attackOn(LAW, PROTOCOL, breaking(scenario, "curve")).at(-2)).toContain("the curve is broken");
    },
  );

  it("of version 3 from both halves", () => {
    const trace = attackOn(LAW, PROTOCOL, breaking(SINGLE, "curve", "ML-KEM")).join("\n");
    expect(trace).toContain("the curve is broken");
    expect(trace).toContain("ML-KEM is broken");
  });

  it.each(CURVE_ALONE)("from the curve, and not from ML-KEM, with $name", (protocol) => {
    expect(attackOn(LAW, protocol, breaking(SINGLE, "curve"))).not.toEqual([]);
    expect(attackOn(LAW, protocol, breaking(SINGLE, "ML-KEM"))).toEqual([]);
  });

  it.each(KEM_ALONE)("from ML-KEM, and not from the curve, with $name", (protocol) => {
    expect(attackOn(LAW, protocol, breaking(SINGLE, "curve"))).toEqual([]);
    expect(attackOn(LAW, protocol, breaking(SINGLE, "ML-KEM"))).not.toEqual([]);
  });

  it("by swapping in its own ML-KEM key, if the transcript leaves that key out", () => {
    expect(attackOn(LAW, KEM_KEY_LEFT_OUT, breaking(SINGLE, "curve")).slice(2)).toEqual([
      "  2. A, initiator with B #1 accepts response with the attacker's ML-KEM key, nonce and share of B, responder with A #1, certificate of B, uses the keys, sends final and a record",
      "  3. the curve is broken",
      "  => the attacker has keys of A, initiator with B #1",
    ]);
  });
});
