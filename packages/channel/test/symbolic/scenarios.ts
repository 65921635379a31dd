/**
 * What to search: at least two sessions for each pair of honest nodes, and those with the corrupted
 * node. Every end runs the new release, unless the scenario says otherwise.
 */
import type { Half, Release } from "./protocol.js";
import type { End, Scenario } from "./world.js";

const end = (node: string, release: Release = "new"): End => ({ node, release });

/** A starts two exchanges with B, so the attacker can replay and mix messages. */
export const PARALLEL: Scenario = {
  name: "two parallel exchanges",
  exchanges: [
    [end("A"), end("B")],
    [end("A"), end("B")],
  ],
  leaks: false,
};

/** A and B both start an exchange, so the attacker can reflect messages and exchange roles. */
export const CROSSING: Scenario = {
  name: "two crossing exchanges",
  exchanges: [
    [end("A"), end("B")],
    [end("B"), end("A")],
  ],
  leaks: false,
};

/** Three honest nodes and the corrupted one, so the attacker can confuse who talks to whom. */
export const TRIANGLE: Scenario = {
  name: "three honest nodes in a ring",
  exchanges: [
    [end("A"), end("B")],
    [end("B"), end("D")],
    [end("D"), end("A")],
  ],
  leaks: false,
};

/** One exchange. Either key or both may leak at any moment before, during and after it. */
export const LEAKS: Scenario = { name: "one exchange, leaking keys", exchanges: [[end("A"), end("B")]], leaks: true };

export const CROSSING_LEAKS: Scenario = { ...CROSSING, name: "two crossing exchanges, leaking keys", leaks: true };

export const SINGLE: Scenario = { ...LEAKS, name: "one exchange", leaks: false };

/**
 * A and B have an exchange in the old release, and one in the new release. Each is upgraded at any
 * moment, so the attacker can hold back old messages and mix the releases.
 */
export const UPGRADE: Scenario = {
  name: "an exchange before an upgrade and one after it",
  exchanges: [
    [end("A", "old"), end("B", "old")],
    [end("A"), end("B")],
  ],
  leaks: false,
};

/** The nodes change roles at the upgrade, so the attacker can reflect old messages. */
export const UPGRADE_CROSSING: Scenario = {
  name: "an exchange before an upgrade and a crossing one after it",
  exchanges: [
    [end("A", "old"), end("B", "old")],
    [end("B"), end("A")],
  ],
  leaks: false,
};

/** Returns the scenario with other releases. Node A runs `ofA`, and all other nodes `ofOthers`. */
export function running(scenario: Scenario, ofA: Release, ofOthers: Release = ofA): Scenario {
  const change = ({ node }: End): End => end(node, node === "A" ? ofA : ofOthers);
  const exchanges = scenario.exchanges.map(([initiator, responder]) => [change(initiator), change(responder)] as const);
  return { ...scenario, name: `${scenario.name}, ${ofA} with ${ofOthers}`, exchanges };
}

/** Returns the scenario in which these halves may be broken at any moment. */
export function breaking(scenario: Scenario, ...breaks: readonly Half[]): Scenario {
  return { ...scenario, name: `${scenario.name}, broken ${breaks.join(" and ")}`, breaks };
}
