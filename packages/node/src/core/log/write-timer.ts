/** Tells `Housekeeping` how long writes take to reach this node's disk, for one write at a time. */
import { LedgerError } from "@sealane/ledger";
import { timeOf } from "@sealane/ledger/append";
import type { WriteSet } from "@sealane/wire";
import { unlessThrown } from "../../base/errors.js";
import type { Housekeeping } from "../state/housekeeping.js";
import type { Machine } from "../state/machine.js";

export class WriteTimer {
  readonly #housekeeping: Housekeeping;
  readonly #machine: Pick<Machine, "timeOfDay">;
  #stampMs: number | undefined;
  /** That of the first `persist` after the write. */
  #token: number | undefined;

  constructor(housekeeping: Housekeeping, machine: Pick<Machine, "timeOfDay">) {
    this.#housekeeping = housekeeping;
    this.#machine = machine;
  }

  /** Call this for each entry but signatures. */
  handleEntry(writeSet: WriteSet, nowMs: number): void {
    this.#stampMs ??= unlessThrown(LedgerError, () => timeOf(writeSet)) ?? this.#machine.timeOfDay(nowMs);
  }

  handlePersist(token: number): void {
    if (this.#stampMs !== undefined) this.#token ??= token;
  }

  handlePersisted(token: number, nowMs: number): void {
    if (this.#stampMs === undefined || this.#token === undefined || token < this.#token) return;
    this.#housekeeping.handleStored(this.#machine.timeOfDay(nowMs) - this.#stampMs, nowMs);
    this.#stampMs = undefined;
    this.#token = undefined;
  }
}
