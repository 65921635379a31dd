/**
 * Asks the host for committed entries that are no longer in memory. The host reads them from its
 * files. Each caller checks the entries, because the host is not trusted. Each caller also limits
 * how many reads it has open, because each read can return up to `bytesMax` bytes.
 */
import type { Seqno } from "@sealane/wire";
import type { Outputs } from "../../base/outputs.js";

/**
 * Asks the host to read the entries from `from` to `through`, both included. The host returns as
 * many as fit into `bytesMax`, but at least one, however large. It must always answer, with the
 * input `entries`.
 */
export interface ReadOutput {
  readonly type: "read";
  readonly id: number;
  readonly from: Seqno;
  readonly through: Seqno;
  readonly bytesMax: number;
}

export type EntryRange = Pick<ReadOutput, "from" | "through" | "bytesMax">;

/**
 * @param entries - Consecutive entries from `from` on. There are fewer than requested, or none, if
 * they exceed `bytesMax` or the host cannot read them.
 * @param firstHeld - The first entry in the host's files, if the host reported it.
 */
type Done = (entries: readonly Uint8Array[], nowMs: number, firstHeld: Seqno | undefined) => void;

export class EntryReads {
  readonly #open = new Map<number, Done>();
  readonly #outputs: Outputs<ReadOutput>;
  #nextId = 0;

  constructor(outputs: Outputs<ReadOutput>) {
    this.#outputs = outputs;
  }

  read(range: EntryRange, done: Done): void {
    const id = this.#nextId++;
    this.#open.set(id, done);
    this.#outputs.push({ type: "read", id, ...range });
  }

  handleEntries(id: number, entries: readonly Uint8Array[], nowMs: number, firstHeld?: Seqno): void {
    const done = this.#open.get(id);
    this.#open.delete(id);
    done?.(entries, nowMs, firstHeld);
  }
}
