import { expect, test } from "vitest";
import { futureText, moment, since, until } from "./times.js";

test("a date is the whole day in UTC", () => {
  expect([since, moment, until].map((parse) => parse("2024-02-29"))).toEqual(
    ["2024-02-29T00:00:00.000Z", "2024-02-29T23:59:59.999Z", "2024-03-01T00:00:00.000Z"].map((text) => new Date(text)),
  );
  expect(moment("2.17")).toBe("2.17");
});

test("now is the present", () => {
  const beforeMs = Date.now();
  expect(until("now").getTime()).toSatisfy((ms: number) => ms >= beforeMs && ms <= Date.now());
});

test("yesterday in Tokyo has a form, which the error about the day in UTC names", () => {
  expect(moment("2026-12-26+09:00")).toEqual(new Date("2026-12-26T14:59:59.999Z"));
  const textAt = (now: string) => futureText(moment("2026-12-26") as Date, Date.parse(now), 540);
  expect(textAt("2026-12-27T08:00+09:00")).toContain("give --at 2026-12-26+09:00");
  expect(textAt("2026-12-26T23:00+09:00")).toContain("Leave out --at");
});

test.each([
  ["2025-12-31T17:00:00Z", "2025-12-31T17:00:00.000Z"],
  ["2025-12-31t17:00z", "2025-12-31T17:00:00.000Z"],
  ["2025-12-31 17:00:00 UTC", "2025-12-31T17:00:00.000Z"],
  ["2025-12-31T17:00:00,123456789+05:30", "2025-12-31T11:30:00.123Z"],
  ["2025-12-31 17:00:00.5+01", "2025-12-31T16:00:00.500Z"],
  ["2025-12-31 17:00:00 -0830", "2026-01-01T01:30:00.000Z"],
  ...[
    ...["2026-12-26 20:25:40 GMT", "Sat, 26 Dec 2026 21:25:40 +0100", "Sat, 26 Dec 2026 20:25:40 GMT"],
    ...["20261226T202540Z", "20261227T052540+0900", "2026-12-27 05:25:40 UTC+09:00", "2026-12-27 5:25:40+9"],
    ...["Sat Dec 26 20:25:40 UTC 2026", "Sat Dec 26 08:25:40 PM UTC 2026", "Sat Dec 26 15:25:40 2026 -0500"],
    ...["Sun Dec 27 2026 01:55:40 GMT+0530 (India Standard Time)", "2026-12-27T05:25:40+09:00[Asia/Tokyo]"],
    ...["2026/12/27 01:55:40 +530", "26 December 2026, 20:25:40 UTC"],
    ...["2026-12-26 20:25:40 +0000 UTC", "2026-12-26 21:25:40 +0100 CET", "@1798316740"],
  ].map((text) => [text, "2026-12-26T20:25:40.000Z"]),
  ["Sun Dec  6 12:05:00 AM UTC 2026", "2026-12-06T00:05:00.000Z"],
])("%s is %s", (text, time) => {
  for (const parse of [since, moment, until]) expect(parse(text)).toEqual(new Date(time));
});

test.each([
  ["2025-12-31T17:00:00", "a zone"],
  ["20251231T170000", "a zone"],
  ["2025-12-31 13:00 pm UTC", "that exist"],
  ["2025-12-31 17:00 CST", "such as 2025-12-31"],
  ["2025-02-29", "that exist"],
  ["2025-12-31T24:00Z", "that exist"],
  ["1969-12-30", "from 1970 on"],
  ...["", "01/02/2025", "31.12.2025", "2025", "1767200000", "2025-12-31-05", "yesterday", "2025-12-31T17:00+25:00"].map(
    (text) => [text, "such as 2025-12-31"],
  ),
])("%j is refused", (text, part) => {
  for (const parse of [since, moment, until]) expect(() => parse(text)).toThrow(part);
});
