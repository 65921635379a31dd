import { expect, test } from "vitest";
import { duration, durationText } from "./durations.js";

const DAY_MS = 86_400_000;

test.each([
  ["5000", 5_000],
  ["250ms", 250],
  ["30s", 30_000],
  ["30 seconds", 30_000],
  ["1.1s", 1_100],
  ["0.125s", 125],
  ["5m", 300_000],
  ["1h30m", 5_400_000],
  ["1d", DAY_MS],
])("%s is %d ms", (text, ms) => {
  expect(duration(1, DAY_MS)(text)).toBe(ms);
  expect(duration(1, DAY_MS)(durationText(ms))).toBe(ms);
});

test("a plain number keeps the unit of its flag", () => {
  expect(["90", "90s", "1.5m"].map(duration(1, 3_600, "s"))).toEqual([90, 90, 90]);
  expect(() => duration(1, 3_600, "s")("1500ms")).toThrow("whole number of seconds");
});

test.each(["", "s", "0", "2d", "-1s", "1.5", "0.5ms", "1,5s", "1.000s", "5M", "1s1m", "1s1s", "1m30", "1e3"])(
  "%j is refused",
  (text) => expect(() => duration(1, DAY_MS)(text)).toThrow("Expected a time from 1ms to 1d"),
);
