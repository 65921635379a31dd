/** Faults that show only when a service has more work than it can do. */
import type { Fault } from "./plant.js";

export const OVERLOAD_FAULTS: readonly Fault[] = [
  fault("endless turn", "a turn runs every call that waits", "call-queue", "< TURN_MS_MAX;", "< 1e9;"),
  fault(
    "nothing shed",
    "a call waits for as long as it takes",
    "call-queue",
    "this.#waitMsMax = waitMsMax;",
    "this.#waitMsMax = 1e9;",
  ),
  fault("reads at once", "confirmed reads all run in one turn", "intake", "if (this.#hasResumed) {", "if (false) {"),
  fault(
    "bytes not held",
    "the primary runs writes however many bytes are uncommitted",
    "intake",
    "if (log.queue.length >= UNCOMMITTED_BYTES_HELD) return true;",
    "",
  ),
  fault(
    "lag not held",
    "the primary runs writes however far the commits lag",
    "intake",
    "if (this.#commits.queue.length < LAGGING_WRITES_MIN) return false;",
    "return false;",
  ),
  fault("all forwarded", "a backup forwards any amount", "forwarder", ">= UNANSWERED_BYTES_HELD;", "< 0;"),
];

function fault(name: string, what: string, file: string, find: string, replace: string): Fault {
  return { name: `overload: ${name}`, what, edits: [{ file: `node/src/core/requests/${file}.ts`, find, replace }] };
}
