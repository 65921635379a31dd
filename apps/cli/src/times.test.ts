import { expect, test } from "vitest";
import { moment, since, until } from "./times.js";

test("a date is the whole day in UTC", () => {
  expect([since, moment, until].map((parse) => parse("2024-02-29"))).toEqual(
    ["2024-02-29T00:00:00.000Z", "2024-02-29T23:59:59.999Z", "2024-03-01T00:00:00.000Z"].map((text) => new Date(text)),
  );
  expect(moment("2.17")).toBe("2.17");
});

test.each([
  ["2025-12-31T17:00:00Z", "2025-12-31T17:00:00.000Z"],
  ["2025-12-31t17:00z", "2025-12-31T17:00:00.000Z"],
  ["2025-12-31 17:00:00 UTC", "2025-12-31T17:00:00.000Z"],
  ["2025-12-31T17:00:00,123456789+05:30", "2025-12-31T11:30:00.123Z"],
  ["2025-12-31 17:00:00.5+01", "2025-12-31T16:00:00.500Z"],
  ["2025-12-31 17:00:00 -0830", "2026-01-01T01:30:00.000Z"],
])("%s is %s", (text, time) => {
  for (const parse of [since, moment, until]) expect(parse(text)).toEqual(new Date(time));
});

test.each([
  ["2025-12-31T17:00:00", "a zone"],
  ["2025-02-29", "that exist"],
  ["2025-12-31T24:00Z", "that exist"],
  ["1969-12-30", "from 1970 on"],
  ...["", "01/02/2025", "31.12.2025", "2025", "1767200000", "yesterday", "2025-12-31T17:00+25:00"].map((text) => [
    text,
    "such as 2025-12-31",
  ]),
])("%j is refused", (text, part) => {
  for (const parse of [since, moment, until]) expect(() => parse(text)).toThrow(part);
});
