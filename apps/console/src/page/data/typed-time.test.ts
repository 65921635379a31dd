import { expect, test } from "vitest";
import { timeOf } from "./typed-time.js";

test.each([0, 432, 999])("the time that the page shows for a change at %i ms finds that change", (ms) => {
  const written = new Date(2026, 11, 26, 5, 22, 28, ms);
  const typed = written.toLocaleString("sv").replace(" ", "T");
  expect(Date.parse(timeOf("at", typed)) - written.getTime()).toBe(999 - ms);
  expect(written.getTime() - Date.parse(timeOf("since", typed))).toBe(ms);
});
