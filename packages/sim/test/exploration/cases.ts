/** The bounds within which the tests explore what three real replicas can do. */
import { expect } from "vitest";
import { type Bounds, Explorer } from "./explore.js";

const bounds = { members: 3, requests: 2, viewMax: 4, inFlight: 1 };
const reconfiguration = { ...bounds, members: 2, reconfigureTo: [1, 2] };

/** `quiet` limits the messages in flight, so that the number of states is finite. */
export const CASES = [
  ["two requests, two messages of each kind", { ...bounds, inFlight: 2 }],
  ["{a,b} becomes {b,c}, two requests", reconfiguration],
  ["one request, two reads, few messages", { ...bounds, requests: 1, reads: 2, quiet: 1 }],
  ["one node, two requests", { ...bounds, members: 1 }],
  ["two members, one request, one message at a time", { ...bounds, members: 2, requests: 1, quiet: 0 }],
  ["one request, one message at a time", { ...bounds, requests: 1, quiet: 0 }],
  ["one read, one message at a time", { ...bounds, requests: 0, reads: 1, quiet: 0 }],
  ["{a,b} becomes {b,c}, one message at a time", { ...reconfiguration, requests: 0, quiet: 0 }],
  ["two requests, few messages", { ...bounds, quiet: 1 }],
  ["{a,b} becomes {b,c}, two requests, few messages", { ...reconfiguration, quiet: 1 }],
  ["two requests", bounds],
];

/** Explores all states, or the first `statesMax`. @returns how far it got. */
export function explore(within: Omit<Bounds, "statesMax">, statesMax: number) {
  const explorer = new Explorer({ ...within, statesMax });
  const explored = explorer.run();
  const compared = explorer.checkMerges();
  expect(explored.complete || explored.states >= statesMax).toBe(true);
  return { ...explored, compared };
}
