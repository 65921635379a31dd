/**
 * Notices nodes that do not keep up with the primary, and says how far behind they are, and why.
 * Only the primary knows.
 */
import type { Vitals } from "@sealane/node";
import { missingText, type NodeState, type Standing } from "@sealane/wire/api";
import { type LateNode, lagText } from "@sealane/wire/internal";
import { info, type LogLine } from "./log-lines.js";

/** A busy primary is always some entries ahead of what the others have confirmed. */
const BEHIND_MIN = 1_000;

interface Laggard {
  /** In how many looks in a row the node lagged. */
  readonly looks: number;
  /** Whether the log has said so. */
  readonly isTold: boolean;
}

export class Laggards {
  readonly #looksMin: number;
  #nodes: ReadonlyMap<string, Laggard> = new Map();

  /** @param looksMin - Only a node that lags this often in a row is worth a line. */
  constructor(looksMin: number) {
    this.#looksMin = looksMin;
  }

  /**
   * Call this regularly.
   * @param lacks - How many entries each node has not confirmed.
   * @param late - If the primary knows who is late, that decides, and no number of entries.
   * @returns what an operator should know now.
   */
  look(
    { role, nodes }: NodeState,
    { missing }: Standing,
    lacks: Vitals["behind"],
    late?: readonly LateNode[],
  ): readonly LogLine[] {
    const before = this.#nodes;
    if (role !== "primary") {
      this.#nodes = new Map(); // The new primary says it.
      return [];
    }
    const lines: LogLine[] = [];
    const lagging = new Map<string, Laggard>();
    for (const { id, nodeAddress, status } of nodes) {
      const silent = missing.find((node) => node.id === id);
      const behind = lacks.get(id) ?? 0;
      const { looks, isTold } = before.get(id) ?? { looks: 0, isTold: false };
      const where = `Node ${id} at ${nodeAddress}`;
      const lag = late?.find((node) => node.id === id);
      const isLate = late === undefined ? behind >= BEHIND_MIN : lag !== undefined;
      if (status !== "trusted" || (silent === undefined && !isLate)) {
        if (isTold && status === "trusted")
          lines.push(info(`${where} keeps up again.`, { event: "keeps-up", node: id }));
        continue;
      }
      const isDue = !isTold && looks + 1 >= this.#looksMin;
      lagging.set(id, { looks: looks + 1, isTold: isTold || isDue });
      if (!isDue) continue;
      const distance = behind > 0 ? ` It ${lagText({ id, entries: behind, gainPerSecond: 0 }, true)}.` : "";
      const message =
        silent === undefined
          ? `${where} answers, but ${lag === undefined ? `lacks ${behind} entries` : lagText(lag)}. Look at its disk, its processor and its network.`
          : `The primary hears nothing from ${missingText(silent)}.${distance} Start it again, or look at its log and its network.`;
      lines.push({ level: "warn", message, fields: { event: "lags", node: id, behind, silent: silent !== undefined } });
    }
    this.#nodes = lagging;
    return lines;
  }
}
