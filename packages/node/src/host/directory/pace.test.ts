import { expect, onTestFinished, test, vi } from "vitest";
import { pacer } from "./pace.js";

test("a read does not wait for a file descriptor for ever", async () => {
  const error = Object.assign(new Error(), { code: "EMFILE" });
  let attempts = 0;
  const read = async () => ++attempts > 1_000 || Promise.reject(error);
  // While the clock stands still, each pause after the first read is empty.
  const clock = vi.spyOn(performance, "now").mockReturnValue(0);
  onTestFinished(() => clock.mockRestore());
  const paced = pacer(new AbortController().signal);
  await paced(async () => {});
  await expect(paced(read)).rejects.toBe(error);
});
