/** Writes the line of each event in a report (docs/spec/audit-log.md §4). */
import { DEPTH, type Notices } from "@sealane/receipt/audit";
import { type Compared, isBack } from "../checking/compare.js";
import { RemovedMeanwhile } from "../checking/meanwhile.js";
import { AuditError } from "../errors.js";
import { isWhole } from "../events/event.js";
import { isRemoved } from "../ledger/indexed.js";
import type { OpenLog } from "../log.js";
import type { HiddenValues } from "./hidden-values.js";

export class EventLines {
  /** Undefined if the file may have hidden values. */
  readonly hidden: HiddenValues | undefined;
  readonly #meanwhile: RemovedMeanwhile;

  constructor(log: OpenLog, hidden: HiddenValues | undefined) {
    this.hidden = hidden;
    this.#meanwhile = new RemovedMeanwhile(log);
  }

  /**
   * @param wanted - How many layers the line should have.
   * @param notices - Those that the file has.
   * @throws {AuditError} `overtaken` if the file would wrongly call the event missing, or
   * `hidden-values`.
   */
  async of(event: Compared, wanted: number, notices: readonly Notices[]): Promise<string> {
    const { number, stored } = event;
    const isStripped = wanted >= DEPTH.row && stored !== undefined && !isWhole(stored);
    if (isStripped && !notices.some((each) => isRemoved(each, number)) && (await this.#meanwhile.fateOf(event)))
      throw new AuditError("overtaken", "an erasure or expiry has run meanwhile. Export again when it has ended");
    const line = lineOf(event, wanted, notices);
    const depth = line.layers?.length ?? ("event" in line ? DEPTH.whole : 0);
    if (stored !== undefined && wanted >= DEPTH.row) this.hidden?.inspect(stored, depth);
    return JSON.stringify(line);
  }
}

type Line = Readonly<Record<string, unknown>> & { readonly layers?: readonly string[] };

function lineOf(event: Compared, wanted: number, notices: readonly Notices[]): Line {
  const { stored, sealed } = event;
  if (stored === undefined || sealed === undefined || wanted === 0) return {};
  // What a restore has brought back stays out of the file.
  const hasAll = isWhole(stored) && !notices.some((each) => isBack(event, each));
  if (stored.oldDigest !== null)
    return hasAll && wanted === DEPTH.whole ? { salt: stored.salt, event: stored.oldText } : {};
  const canShowRow = wanted === DEPTH.row && sealed.layers.length === DEPTH.row;
  const depth = hasAll || canShowRow ? wanted : Math.min(wanted, DEPTH.head);
  return { seed: sealed.seeds[depth], layers: sealed.layers.slice(0, depth) };
}
