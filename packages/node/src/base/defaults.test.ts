import { expect, test } from "vitest";
import { defaultTimeouts } from "./defaults.js";

test.each([
  [20, false, 1_500],
  [100, false, 1_500],
  [200, false, 3_000],
  [2_000, false, 5_000],
  [100, true, 5_000],
])(
  "with a heartbeat of %i ms and lease %s, the election timeout is %i ms",
  (heartbeatMs, hasLease, electionTimeoutMs) => {
    expect(defaultTimeouts(heartbeatMs, hasLease)).toEqual({ electionTimeoutMs, patienceMs: 5_000 });
  },
);
