import { expect, test } from "vitest";
import { age, timeAgo } from "./age.js";

test.each([
  ["6mo", "2026-12-15T12:00Z", "2026-06-15T00:00Z"],
  ["7 years", "2026-12-15T12:00Z", "2019-12-15T00:00Z"],
  ["1y6mo2w", "2026-12-15T12:00Z", "2025-06-01T00:00Z"],
  ["1 month", "2026-03-31T12:00Z", "2026-02-28T00:00Z"],
  ["1y", "2028-02-29T12:00Z", "2027-02-28T00:00Z"],
  // In the east it is already 29 March, and a month has not passed since 1 March began there.
  ["1mo", "2026-03-28T23:00Z", "2026-02-27T00:00Z"],
  ["365d", "2026-12-15T12:00Z", "2025-12-15T12:00Z"],
  ["6min", "2026-12-15T12:00Z", "2026-12-15T11:54Z"],
  ["1h30m", "2026-12-15T12:00Z", "2026-12-15T10:30Z"],
  ["100y", "2026-12-15T12:00Z", "1970-01-01T00:00Z"],
])("%s before %s is %s", (text, now, expected) => {
  expect(timeAgo(age(text), new Date(now))).toEqual(new Date(expected));
});

test.each(["6m", "6M", "6 m", "1y6m", "6m15d"])("%s gets both spellings", (text) => {
  expect(() => age(text)).toThrow("Write 6mo or 6min.");
});

test.each(["", "6", "0d", "0mo", "-1y", "1.5y", "101y", "1d1y", "6mon", "1y1y", "P6M"])("%j is no age", (text) => {
  expect(() => age(text)).toThrow(expect.objectContaining({ code: "commander.invalidArgument" }));
});
