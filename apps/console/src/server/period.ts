/** Reads the period of a query. */
import type * as views from "../views.js";
import { ConsoleError } from "./problems.js";

export function periodIn({ since, until }: views.Fields): Record<"from" | "to", Date | undefined> {
  const [from, to] = [timeOf(since), timeOf(until)];
  if (from !== undefined && to !== undefined && from >= to)
    throw new ConsoleError("bad-question", "the period must begin before its end");
  return { from, to };
}

function timeOf(text: string | undefined): Date | undefined {
  if (text === undefined) return undefined;
  if (Number.isNaN(Date.parse(text)))
    throw new ConsoleError("bad-question", "expected a time such as 2026-03-01T12:00:00Z");
  return new Date(text);
}
