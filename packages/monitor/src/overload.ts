/** Says that a node refuses requests because it has too much to do, but not for each of them. */
import type { LogLine } from "./log-lines.js";

const LINE_EVERY_MS = 60_000;

export class OverloadLines {
  /** The requests that no line has counted yet. */
  #count = 0;
  #saidMs = Number.NEGATIVE_INFINITY;

  handleShed(count: number): void {
    this.#count += count;
  }

  /** Call this regularly. @param nowMs - A clock that never jumps. */
  look(nowMs: number): LogLine | undefined {
    const count = this.#count;
    if (count === 0 || nowMs - this.#saidMs < LINE_EVERY_MS) return undefined;
    [this.#count, this.#saidMs] = [0, nowMs];
    const what = count === 1 ? "a request before it ran" : `${count} requests before they ran`;
    const message = `This node had too much to do, and refused ${what}. Send fewer, or look for a slow handler, disk or network.`;
    return { level: "warn", message, fields: { event: "shed", count } };
  }
}
