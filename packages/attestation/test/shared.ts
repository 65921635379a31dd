/** Finds test data that is beside the repository, not in it. */

import { existsSync } from "node:fs";
import { SHARED } from "@sealane/test-support/shared";
import { test } from "vitest";

/** Returns the path of test data, or `undefined` if it is missing. Then a skipped test says so. */
export function sharedPath(name: string): string | undefined {
  const path = `${SHARED}/${name}`;
  if (existsSync(path)) return path;
  test.skip(`outside data: ${name}`);
  return undefined;
}
