/** Fake timers for the tests of code that imports its timers from `node:timers`. */
import { syncBuiltinESMExports } from "node:module";
import timers from "node:timers";
import { onTestFinished, vi } from "vitest";

/** Fakes them until the test ends. Vitest itself replaces only the global ones. */
export function fakeNodeTimers(options?: Parameters<typeof vi.useFakeTimers>[0]): void {
  const follow = (): void => {
    Object.assign(timers, { setTimeout, clearTimeout, setInterval, clearInterval });
    syncBuiltinESMExports();
  };
  vi.useFakeTimers(options);
  follow();
  onTestFinished(() => {
    vi.useRealTimers();
    follow();
  });
}
