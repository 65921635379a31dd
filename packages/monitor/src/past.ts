/** Decides when the log speaks about the entries that this node or the whole service lacks. */
import { firstHeld, type PastState } from "@sealane/wire/api";
import { info, type LogLine } from "./log-lines.js";

export class PastLines {
  readonly #looksMin: number;
  /** How often in a row no node had the whole history. */
  #looksWithout = 0;
  #isFetching = false;

  /** @param looksMin - Nodes take a moment to tell each other what they hold. */
  constructor(looksMin: number) {
    this.#looksMin = looksMin;
  }

  look(past: PastState, nodeId: string): readonly LogLine[] {
    const own = past.nodes.find(({ id }) => id === nodeId)?.holds ?? undefined;
    const first = firstHeld(past);
    // A node with a gap may wait for a primary, and only a primary says what the others hold.
    if (own === undefined || own.gap || first === undefined) return [];
    return [...this.#ofService(first), ...this.#ofNode(own.first, first)];
  }

  #ofService(first: number): readonly LogLine[] {
    const hasWarned = this.#looksWithout >= this.#looksMin;
    this.#looksWithout = first === 1 ? 0 : this.#looksWithout + 1;
    const fields = { event: "service-past", first };
    if (first === 1) return hasWarned ? [info("A node with the whole history answers again.", fields)] : [];
    if (this.#looksWithout !== this.#looksMin) return [];
    const message =
      `No node that answers has the entries before ${first}, so their values have no history and no proof. ` +
      "Start a node that has them, or give one node a backup or an archive with --archive.";
    return [{ level: "warn", message, fields }];
  }

  #ofNode(own: number, first: number): readonly LogLine[] {
    const fields = { event: "node-past", first: own };
    if (!this.#isFetching && own > first) {
      this.#isFetching = true;
      return [info(`This node lacks the entries before ${own}, and fetches them from other nodes.`, fields)];
    }
    if (!this.#isFetching || own > 1) return [];
    this.#isFetching = false;
    return [info("This node now has the whole history.", fields)];
  }
}
