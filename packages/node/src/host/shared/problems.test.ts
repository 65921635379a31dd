import { expect, test } from "vitest";
import { Problems } from "./problems.js";

function watched() {
  const told: unknown[] = [];
  const clock = { ms: 0 };
  const problems = new Problems(
    (event) => told.push(event.type === "problem" && [event.atMs, event.what, event.why]),
    () => clock.ms,
  );
  return { told, clock, problems };
}

test("tells a failure once, with its causes, and once that it is over", () => {
  const { told, clock, problems } = watched();
  problems.worked("read");
  for (; clock.ms < 600_000; clock.ms += 1_000) {
    problems.failed("read", new Error("fetch failed", { cause: new Error("refused.") }));
  }
  problems.worked("read");
  problems.worked("read");
  expect(told).toEqual([
    [0, "read", "fetch failed: refused"],
    [600_000, "read", undefined],
  ]);
});

test("work that fails and succeeds in turn is told once a minute", () => {
  const { told, clock, problems } = watched();
  for (; clock.ms < 120_000; clock.ms += 100) {
    problems.failed("read", "no");
    problems.worked("read");
  }
  expect(told).toHaveLength(4);
});

test("a node that is away only for a moment is not told", () => {
  const { told, clock, problems } = watched();
  for (; clock.ms < 30_000; clock.ms += 1_000) {
    if (clock.ms === 4_000) problems.worked("ask");
    else problems.missed("ask", "refused");
  }
  expect(told).toEqual([[10_000, "ask", "refused"]]);
});
