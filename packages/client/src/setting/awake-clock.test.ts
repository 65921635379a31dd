import { expect, test, vi } from "vitest";
import { AwakeClock } from "./awake-clock.js";

test("a freeze does not count, and no timer fires for it", async () => {
  const clock = new AwakeClock();
  const thawed = vi.fn();
  const cancelled = vi.fn();
  clock.onThaw(thawed);
  const beganMs = clock.nowMs();
  const fired = new Promise<number>((resolve) => clock.after(600, () => resolve(clock.nowMs())));
  const cancel = clock.after(500, cancelled);
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_100);
  expect(clock.nowMs() - beganMs).toBeLessThan(500);
  expect(thawed).toHaveBeenCalled();
  // By then the timer has been set a second time.
  clock.after(0, () => setImmediate(cancel));
  expect((await fired) - beganMs).toBeGreaterThanOrEqual(600);
  expect(cancelled).not.toHaveBeenCalled();
});
