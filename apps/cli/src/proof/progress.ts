/** Shows on stderr how far a long export or its check has come. */
import { SingleBar } from "cli-progress";
import type { Io } from "../io.js";

/** A log gets a line this often. */
const LINE_EVERY_MS = 10_000;

export interface Progress {
  /** @param timeMs - The time of the last change. */
  advance(changes: number, timeMs: number | undefined): void;
  stop(): void;
}

export function progress(io: Io): Progress {
  const options = { format: "{text}", stream: process.stderr, clearOnComplete: true, linewrap: true };
  const bar = io.stderrIsTerminal ? new SingleBar(options) : undefined;
  bar?.start(0, 0, { text: "" });
  let total = 0;
  let lineAtMs = performance.now();
  return {
    advance(changes, timeMs) {
      total += changes;
      const text = `${total} changes checked${timeMs === undefined ? "" : `, at ${new Date(timeMs).toISOString()}`}`;
      if (bar !== undefined) return bar.update({ text });
      if (performance.now() - lineAtMs < LINE_EVERY_MS) return;
      lineAtMs = performance.now();
      io.warnLine(text);
    },
    stop: () => bar?.stop(),
  };
}
