/** Says when a row may have events under other tags, as a verdict on its file does. */
import { Notices } from "@sealane/receipt/audit";
import { RowTag } from "@sealane/verify/internal";
import { safeText, utf8 } from "@sealane/wire";
import { factsIn } from "../ledger/relay.js";
import type { Stored } from "./event.js";

/** These notices say how the rows of a table get their tags. */
export const TAG_NOTICES = ["watch", "alter", "settled", "spellings"];
const EVER = { since: 0, until: Number.POSITIVE_INFINITY };

export class OtherTags {
  readonly #notices = new Notices();
  readonly #row: RowTag;

  constructor(tag: string) {
    this.#row = new RowTag(tag, this.#notices, this.#notices.all);
  }

  /** Takes the events of the row and the notices of its table, in their order. */
  add({ number, notice, what, tableId, table, from, to, copies }: Stored): void {
    if (notice === null) this.#row.add(number, from, to, copies ?? 1);
    else
      this.#notices.add(
        utf8(JSON.stringify([{ ...factsIn(notice), number, what, tableId: Number(tableId), table }])),
        0,
      );
  }

  doubt(table: string): string | undefined {
    const lack = "so this history may lack events of the row. An export of the table has them all";
    if (this.#row.isRekeyed(EVER)) return `${safeText(table)} or its key was replaced, or may have been, ${lack}`;
    if (this.#row.spellings(EVER.since) !== "several") return undefined;
    return `equal keys of ${safeText(table)} can have several spellings, ${lack}`;
  }
}
