import { expect, onTestFinished, test, vi } from "vitest";
import { Housekeeping } from "../../core/state/housekeeping.js";
import { systemClock } from "../shared/clock.js";
import { pacer } from "./pace.js";

test("a read does not wait for a file descriptor for ever", async () => {
  const error = Object.assign(new Error(), { code: "EMFILE" });
  let attempts = 0;
  const read = async () => ++attempts > 1_000 || Promise.reject(error);
  // While the clock stands still, each pause after the first read is empty.
  const clock = vi.spyOn(performance, "now").mockReturnValue(0);
  onTestFinished(() => clock.mockRestore());
  const paced = pacer(new Housekeeping(), new AbortController().signal, systemClock);
  await paced(async () => {});
  await expect(paced(read)).rejects.toBe(error);
});
