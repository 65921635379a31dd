/** Tells how far a long start has come. */
import type { NodeEvent } from "../../base/events.js";
import type { DataDir } from "./data-dir.js";

/** Two reports lie at least this far apart, in time and in progress. */
const PAUSE_MS = 2_000;
const STEP_PERCENT = 10;

type Work = Pick<Extract<NodeEvent, { type: "rebuilding" }>, "why" | "map" | "stage">;

/** @param done - From 0 to 1. */
export type Progress = (done: number) => void;

/** The work begins now. */
export function progressOf({ observer, environment: { clock } }: DataDir, work: Work): Progress {
  let told = { percent: 0, atMs: clock.nowMs() };
  return (done) => {
    const percent = Math.floor(100 * done);
    if (percent < told.percent + STEP_PERCENT || clock.nowMs() < told.atMs + PAUSE_MS) return;
    told = { percent, atMs: clock.nowMs() };
    observer?.({ type: "rebuilding", ...work, ...told });
  };
}
