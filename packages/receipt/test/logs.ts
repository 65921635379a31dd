/** A ledger with logs. Unlike a node, it writes whatever a test tells it to. */
import { compareBytes } from "@sealane/verify/parts";
import { concatBytes, utf8 } from "@sealane/wire";
import { resigned, StampedLedger } from "../../ledger/test/stamped.js";
import { APRIL, MARCH } from "./exports.js";
import { coverWith } from "./forge.js";

export const keyOf = (log: string, number: number, mark?: string) =>
  `${log}${`${number}`.padStart(10, "0")}${mark ? `-${mark}` : ""}`;

export class LogLedger extends StampedLedger {
  override marksEvents = true;
  override recoveries = [];

  /** One entry appends these events. Each is a log, a number, and the mark of a restore. */
  events(events: readonly [log: string, number: number, mark?: string][], value = '{"eur":1}'): this {
    const sorted = (writes) => writes.sort(([a], [b]) => compareBytes(a, b));
    const rows = events.map(([log, number, mark]) => [
      concatBytes(utf8(`${log}\0`), Buffer.from(number.toString(16).padStart(8, "0"), "hex")),
      concatBytes(new Uint8Array(10), utf8(mark ? `ada\0${mark}` : "ada")),
    ]);
    return this.append([
      { name: "records", writes: sorted(events.map((each) => [utf8(keyOf(...each)), utf8(value)])), removes: [] },
      { name: "sealane.events", writes: sorted(rows), removes: [] },
    ]).tick();
  }

  /** Each of these events gets an entry. */
  log(log: string, first: number, last: number, value?: string): this {
    for (let number = first; number <= last; number++) this.events([[log, number]], value);
    return this;
  }

  at(time: number): this {
    this.now = time;
    return this;
  }

  march(prefix = ""): string[] {
    return this.recordedPages("records", MARCH, APRIL, prefix);
  }

  /** The operators take one event's entry out of a report, record the lower count, and sign. */
  without(key: string, prefix: string, since = MARCH): string[] {
    this.lie = (claim) => ({ ...claim, changes: claim.changes - 1 });
    const [page] = this.recordedPages("records", since, APRIL, prefix);
    const cover = coverWith([new Uint8Array(32), ...this.entries.map(({ leaf }) => leaf)]);
    return [
      resigned(page, (json) => {
        json.transactions = json.transactions.filter(({ stamp }) => stamp.changes.shown[0].key !== key);
        cover(json);
      }),
    ];
  }
}

/** The log `acme/` has events 1 to 1,203 before March, and 1,204 to 1,210 in it. */
export function acme(): LogLedger {
  const earlier = Array.from({ length: 1_203 }, (_, index): [string, number] => ["acme/", index + 1]);
  return new LogLedger().events(earlier).at(MARCH).log("acme/", 1_204, 1_210).log("other/", 1, 2);
}
