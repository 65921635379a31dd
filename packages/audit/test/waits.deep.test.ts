/** It measures on the clock, so it needs a machine that does nothing else. */
import { describe, expect, test } from "vitest";
import { useServer } from "./server.js";
import { waitsForRelay } from "./waits.js";

describe("beside pgbench and migrations", () => {
  const server = useServer();

  test("the relay holds no statement up for more than 200 ms", async ({ annotate }) => {
    const { waitsMs } = await waitsForRelay(server, { rows: 60_000, padBytes: 1, rounds: 8 });
    await annotate(`${waitsMs.length} waits, the longest of ${Math.max(...waitsMs)} ms`);
    expect([waitsMs.length > 20, waitsMs.filter((ms) => ms > 200)]).toEqual([true, []]);
  });
});
