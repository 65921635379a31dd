/**
 * Puts the writes of each record in a line. A write gets its turn when all earlier writes of its
 * records have ended. This file knows no time and no promise.
 */
import { YoungMap } from "@sealane/wire/session";

/** The place of one write in the lines of its records. */
export class Turn {
  readonly records: readonly string[];
  /** How many turns directly before it have not passed. */
  waitsFor = 0;
  next: Turn[] | undefined;
  hasEnded = false;
  /** Called when `waitsFor` becomes 0, also after the write has ended. */
  onDue: (() => void) | undefined;

  constructor(records: readonly string[]) {
    this.records = records;
  }
}

export class Turns {
  /** For each record, its newest turn that has not passed. */
  readonly #last = new YoungMap<string, Turn>();

  has(record: string): boolean {
    return this.#last.has(record);
  }

  /** Lines are joined in the order of the calls, so no two writes wait for each other. */
  join(records: readonly string[]): Turn {
    const turn = new Turn(records);
    for (const record of records) {
      const before = this.#last.get(record);
      this.#last.set(record, turn);
      if (before === undefined || before === turn || before.next?.at(-1) === turn) continue;
      before.next ??= [];
      before.next.push(turn);
      turn.waitsFor += 1;
    }
    return turn;
  }

  /** A write that ends before its turn keeps its place, because later ones wait only for it. */
  end(turn: Turn): void {
    turn.hasEnded = true;
    if (turn.waitsFor > 0) return;
    const passed = [turn];
    for (const each of passed) {
      for (const record of each.records) if (this.#last.get(record) === each) this.#last.delete(record);
      for (const next of each.next ?? []) {
        next.waitsFor -= 1;
        if (next.waitsFor > 0) continue;
        next.onDue?.();
        if (next.hasEnded) passed.push(next);
      }
    }
  }
}
