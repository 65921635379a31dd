import { fakeNodeTimers } from "@sealane/test-support/fake-timers";
import { expect, onTestFinished, test, vi } from "vitest";
import { clockWatch } from "./clock-watch.js";

/** @param answers - What each other node says, in turn. */
async function compare(...answers: (number | undefined)[][]): Promise<number[]> {
  fakeNodeTimers();
  const found: number[] = [];
  const watch = clockWatch({
    others: () => answers[0]?.map((_, index) => `${index}`) ?? [],
    knowsPrimary: () => true,
    ask: async (address) => (answers.length > 1 ? answers[0] : answers.at(-1))?.[Number(address)],
    onCompared: (aheadMs) => found.push(aheadMs),
  });
  await watch.compare();
  while (found.length === 0) {
    answers.shift();
    await vi.runOnlyPendingTimersAsync();
  }
  watch.stop();
  return found;
}

test.each([
  ["of a node alone is right", [], 0],
  ["that is an hour ahead of two others is wrong", [-3_600_000, -3_600_400], 3_600_000],
  ["is right although one of two others is wrong", [3_600_000, 300], -300],
  ["may be as wrong as that of the only other node", [-60_000], 30_000],
])("a clock %s", async (_, answers, expected) => {
  expect(await compare(answers)).toEqual([expected]);
});

test("waits for the first answer, but not for ever", async () => {
  expect(await compare([undefined], [undefined], [-8_000])).toEqual([4_000]);
  expect(await compare(...Array.from({ length: 12 }, () => [undefined]))).toEqual([0]);
});

/** A watch of a node with two others, whose answers the test can change. */
function watched(answers: (number | undefined)[], knowsPrimary: boolean) {
  fakeNodeTimers();
  const found: number[] = [];
  const watch = clockWatch({
    others: () => ["0", "1"],
    knowsPrimary: () => knowsPrimary,
    ask: async (address) => answers[Number(address)],
    onCompared: (aheadMs) => found.push(aheadMs),
  });
  onTestFinished(() => {
    watch.stop();
  });
  return { watch, found };
}

test("a node that starts long before the others does not trust its clock meanwhile", async () => {
  const answers: (number | undefined)[] = [];
  const { watch, found } = watched(answers, false);
  await watch.compare();
  await vi.advanceTimersByTimeAsync(30_000);
  answers.push(-3_600_000, -3_600_000);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(found).toEqual([3_600_000]);
});

test.each([
  ["a right clock stays right when one node is dead and the other is wrong", [0, 0], [undefined, 3_600_000], 0],
  ["a wrong clock stays wrong when nobody answers", [-60_000, -60_000], [undefined, undefined], 60_000],
  ["a clock that seemed wrong is right when the other one was set", [undefined, -60_000], [undefined, 0], 0],
])("%s", async (_, first: (number | undefined)[], later, expected) => {
  const answers = [...first];
  const { watch, found } = watched(answers, true);
  await watch.compare();
  answers.splice(0, 2, ...later);
  await vi.advanceTimersByTimeAsync(120_000);
  expect(new Set(found.slice(1))).toEqual(new Set([expected]));
});
