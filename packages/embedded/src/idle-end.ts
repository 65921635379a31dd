/** Runs work when the program has nothing more to do, and would end without `close`. */
import { setImmediate } from "node:timers";

/** The work of a stage begins when that of the earlier ones has ended. */
const STAGES = ["checkpoint", "release", "backup"] as const;

interface Waiting {
  readonly stage: (typeof STAGES)[number];
  readonly work: () => Promise<unknown>;
}

const waiting = new Set<Waiting>();

/** @param work - Runs once, and must not reject. @returns a function that cancels it. */
export function atIdleEnd(stage: Waiting["stage"], work: Waiting["work"]): () => void {
  const item = { stage, work };
  // Node.js prints a warning for more than ten listeners, so all folders share one.
  if (waiting.size === 0) process.on("beforeExit", runStage);
  waiting.add(item);
  return () => {
    waiting.delete(item);
    if (waiting.size === 0) process.off("beforeExit", runStage);
  };
}

/** Node.js calls this again only if its loop has had something more to do. */
function runStage(): void {
  const stage = STAGES.find((each) => [...waiting].some((item) => item.stage === each));
  const due = [...waiting].filter((item) => item.stage === stage);
  for (const item of due) waiting.delete(item);
  if (waiting.size === 0) process.off("beforeExit", runStage);
  for (const { work } of due) void work().then(() => setImmediate(() => {}));
}
