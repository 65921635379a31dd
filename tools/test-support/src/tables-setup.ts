/**
 * Vitest makes no test of a table without rows, and says nothing. A table that is read from a
 * folder or a page can lose its rows. Here it becomes a skipped test, which the report names.
 */
import { describe, test } from "vitest";

for (const define of [test, describe]) {
  // This file runs again for each test file, and `skip` always has the original function.
  const { each } = define.skip;
  Object.assign(define, {
    each: (rows: readonly unknown[], ...rest: unknown[]): unknown =>
      rows.length > 0 ? Reflect.apply(each, define, [rows, ...rest]) : (name: string) => test.skip(`${name} (no rows)`),
  });
}
