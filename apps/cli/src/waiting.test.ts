import { type Client, ClientError } from "@sealane/client";
import { expect, onTestFinished, test, vi } from "vitest";
import { diagnosisOf, explainingWaits } from "./waiting.js";

test("a long wait says each reason once, and a caller's own pauses say nothing", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const slow = {
    async *list() {
      yield 1;
      await new Promise((resolve) => setTimeout(resolve, 4_500));
    },
  };
  const said: string[] = [];
  const reasons = ["a node", "a node", "a quorum", "a quorum", "too late"];
  // Only `list` is called.
  const list = explainingWaits(
    slow as unknown as Client,
    async () => reasons.shift(),
    (what) => said.push(what),
  ).list();
  await list.next();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(said).toEqual([]);
  await Promise.all([list.next(), vi.advanceTimersByTimeAsync(10_000)]);
  expect(said).toEqual(["a node", "a quorum"]);
});

test("a caller who may not see the state learns whom to ask, unless it waits for news", async () => {
  const probe = { state: () => Promise.reject(new ClientError("forbidden", "no", { retryable: false, status: 403 })) };
  expect(await diagnosisOf(probe, [], false)(2_000)).toContain("A member sees why");
  expect(await diagnosisOf(probe, [], true)(60_000)).toBeUndefined();
});
