import { expect, test } from "vitest";
import { durationText, withTimestamps } from "../describe/timestamps.js";
import { Choice } from "./choice.js";
import { lengthOf, Timeline } from "./timeline.js";

const HOUR = 3_600_000;
const HOURS = 10 * 365 * 24;
/** Entry N is written at hour N, and stamped a second later. */
const entry = (seqno: number) => ({ seqno, time: seqno * HOUR });
const all = Array.from({ length: HOURS }, (_, at) => ({
  size: at + 2,
  timeMs: (at + 1) * HOUR + 1_000,
  isFork: false,
}));
const span = { sinceMs: HOUR, end: { untilMs: HOURS * HOUR }, statement: entry(HOURS) };

function outcome(changes: number, { slackMs = 0, isOfKey = false, points = all } = {}) {
  const entries = Array.from({ length: changes }, (_, at) => entry(at + 1));
  const choice = new Choice(points);
  for (const each of entries) choice.add(each);
  const chosen = [...choice.chosen({ ...span, isOfKey }, slackMs)];
  const timeline = new Timeline(chosen);
  const end = timeline.endOf(span, span.statement, changes);
  const delayMs = entries.reduce(
    (most, { seqno, time }) => Math.max(most, timeline.firstOver(seqno).timeMs - time),
    end.delayMs,
  );
  return { count: chosen.length, delayMs, pauseMs: lengthOf(end.pause) };
}

test("ten years of hourly time stamps keep their delays, or those grow only to the slack", () => {
  expect(outcome(HOURS - 1)).toEqual({ count: HOURS, delayMs: 1_000, pauseMs: HOUR });
  const { count, delayMs, pauseMs } = outcome(HOURS - 1, { slackMs: 16.5 * HOUR });
  expect(count).toBeLessThan(HOURS / 16);
  expect([delayMs, pauseMs]).toEqual([16 * HOUR + 1_000, 17 * HOUR]);
});

test("a quiet report shows no pause above a day but the true one, and a proof stays small", () => {
  expect(outcome(0).pauseMs).toBeLessThanOrEqual(24 * HOUR);
  expect(outcome(0, { points: all.toSpliced(5_000, 99) }).pauseMs).toBe(100 * HOUR);
  expect(outcome(1, { isOfKey: true }).count).toBeLessThan(25);
});

test.each([
  ["a fork", { isFork: true }],
  ["a time stamp that may be older than the end", { accuracyMs: 600 }],
  ["a time stamp that lacks a shown change", { size: 5 }],
])("%s does not date the end", (_, flaw) => {
  const ended = { sinceMs: 0, end: { untilMs: HOUR }, statement: entry(9) };
  const delayWith = (more: object) =>
    new Timeline([
      { size: 6, timeMs: HOUR + 1_000, ...more },
      { size: 10, timeMs: 9 * HOUR },
    ]).endOf(ended, ended.statement, 5).delayMs;
  expect([delayWith({}), delayWith(flaw)]).toEqual([1_000, 8 * HOUR]);
});

test("a clock that is ahead leaves a pause between the last time stamp and the end", () => {
  const ended = { sinceMs: HOUR - 201_000, end: { untilMs: HOUR }, statement: entry(1) };
  const { pause } = new Timeline([{ size: 2, timeMs: HOUR - 200_000 }]).endOf(ended, ended.statement, 0);
  expect(pause).toEqual({ fromMs: HOUR - 200_000, toMs: HOUR });
});

test("a long pause takes the word time-stamped out of a headline, and fails if the reader says so", () => {
  const end = new Timeline(all.toSpliced(5_000, 99)).endOf(span, span.statement, 0);
  const own = { title: "complete", isWhole: true, fields: [], parts: [] };
  const judged = (hours: number, pauseMsMax?: number) => {
    const { title, isWhole } = withTimestamps(own, { end, skipped: [], delayMsMax: hours * HOUR, pauseMsMax });
    return [title, isWhole];
  };
  expect([judged(100), judged(99), judged(100, 99 * HOUR)]).toEqual([
    ["complete, time-stamped up to 1 second later, with pauses of up to 4 days 4 hours", true],
    [expect.stringContaining("with time stamps up to 1 second later, but none in the 4 days 4 hours before"), true],
    ["complete, but its time stamps pause for 4 days 4 hours", false],
  ]);
});

test("a delay is rounded up by less than a minute", () => {
  expect([1, 48 * HOUR, 120 * HOUR + 5_000].map(durationText)).toEqual(["1 second", "2 days", "5 days 1 minute"]);
});
