/** A start takes only samples of an index that has a version. This checks the rest. */
import type { LogState } from "../../core/state/log-state.js";
import type { Clock } from "../shared/clock.js";
import { pacer } from "./pace.js";

/** Indexes are checked for this long at a time, because an entry may have any size. */
const INDEX_STEP_MS = 2;

/**
 * @returns a map whose indexes have changed behind their version.
 * @throws LostPageError, or any error after an abort.
 */
export async function scrubIndexes(
  { store, housekeeping }: LogState,
  signal: AbortSignal,
  clock: Clock,
): Promise<string | undefined> {
  const paced = pacer(housekeeping, signal, clock);
  for (const steps = store.paged?.findStaleIndex(store.read("latest")); ;) {
    await paced(async () => {});
    signal.throwIfAborted(); // Another core may have the page file by now.
    const endMs = clock.fineMs() + INDEX_STEP_MS;
    do {
      const step = steps?.next();
      if (step?.done !== false) return step?.value;
    } while (clock.fineMs() < endMs);
  }
}
