/** Says when the ledger's time differs from the clocks, and when it is right again. */
import { ledgerTimeText } from "@sealane/wire/api";
import { info, type LogLine } from "./log-lines.js";

export class LedgerTimeWatch {
  readonly #looksMin: number;
  /** What the log has said: 1 for ahead, -1 for held back, and 0 for right. */
  #told = 0;
  #looks = 0;

  /** @param looksMin - A node holds the time back after each start, but only for a moment. */
  constructor(looksMin: number) {
    this.#looksMin = looksMin;
  }

  /** Call this regularly. @returns what an operator should know now. */
  look(aheadMs: number): LogLine | undefined {
    const text = ledgerTimeText(aheadMs);
    const found = text === undefined ? 0 : Math.sign(aheadMs);
    this.#looks = found < 0 ? this.#looks + 1 : 0;
    if (found === this.#told || (found < 0 && this.#looks < this.#looksMin)) return undefined;
    this.#told = found;
    const fields = { event: "ledger-time", aheadMs };
    if (text === undefined) return info("The ledger's time agrees with the clocks again.", fields);
    return { level: "warn", message: `${text}.`, fields };
  }
}
