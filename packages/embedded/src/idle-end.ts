/** Runs work when the program has nothing more to do, and would end without `close`. */
const waiting = new Set<() => Promise<unknown>>();

/** @param work - Runs once, and must not reject. @returns a function that cancels it. */
export function atIdleEnd(work: () => Promise<unknown>): () => void {
  // Node.js prints a warning for more than ten listeners, so all folders share one.
  if (waiting.size === 0) process.once("beforeExit", runAll);
  waiting.add(work);
  return () => {
    waiting.delete(work);
    if (waiting.size === 0) process.off("beforeExit", runAll);
  };
}

function runAll(): void {
  const all = [...waiting];
  waiting.clear();
  for (const work of all) void work();
}
