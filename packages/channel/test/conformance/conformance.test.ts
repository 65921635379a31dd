/** Runs the comparison with recorded exchanges, and checks that it finds differences. */
import { describe, expect, it } from "vitest";
import { CASES_EXPECTED, judge } from "./judge.js";
import { report } from "./report.js";
import { type Case, readVectors, type Vectors } from "./vectors.js";

const vectors = readVectors();

describe.skipIf(vectors === undefined)("outside data: recorded exchanges of existing nodes", () => {
  const { cases, faults } = vectors === undefined ? { cases: [], faults: [] } : judge(vectors);

  it("are replayed on both sides, and everything is as declared", () => {
    expect(faults).toEqual([]);
    expect(cases.length).toBe(CASES_EXPECTED);
    expect(report({ cases, faults })).toContain("Everything is as declared.");
  });

  it.each(["accept", "reject"] as const)("have the same results, bytes, keys and counters (%s)", (category) => {
    const different = cases.filter(
      (one) => one.category === category && one.sides.some(({ why }) => why !== undefined),
    );
    expect(different.map(({ name }) => name)).toEqual(category === "accept" ? ["no_retry_in_waiting_for_final"] : []);
  });

  it.each(["weakness", "lenient"] as const)("have no weakness that is not declared (%s)", (category) => {
    const open = cases.filter((one) => one.category === category && one.sides.every(({ why }) => why === undefined));
    expect(open.map(({ name }) => name)).toEqual(
      category === "weakness" ? ["weak_message_type_not_bound", "weak_trailer_not_authenticated"] : [],
    );
  });

  it("are compared so that one changed byte, one changed result and one missing case is found", () => {
    if (vectors === undefined) return;
    const last = (text: string): string => text.slice(0, -1) + (text.endsWith("0") ? "1" : "0");
    const changed = (change: (event: Case["events"][number]) => Case["events"][number]): Vectors => ({
      ...vectors,
      cases: vectors.cases
        .filter(({ name }) => name === "handshake_high_initiates")
        .map((one) => ({ ...one, events: one.events.map(change) })),
    });
    const bytes = changed((event) => ({
      ...event,
      emitted: (event.emitted ?? []).map((sent) =>
        sent.id === "w4" ? { ...sent, payload: last(sent.payload) } : sent,
      ),
    }));
    expect(judge(bytes).faults.join()).toMatch(/w4 has other bytes/);
    const verdict = changed((event) => (event.wire === "w5" ? { ...event, result: "false" } : event));
    expect(judge(verdict).faults.join()).toMatch(/the verdict is true, not false/);
    expect(judge({ ...vectors, cases: vectors.cases.slice(0, 1) }).faults.join()).toMatch(/there are 1 cases/);
  });
});
