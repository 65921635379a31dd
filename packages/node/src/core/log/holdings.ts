/**
 * Which entries this node holds, and what it knows of the others (docs/spec/node.md §8). Nothing of
 * this is in the ledger: each node tells the primary, and gets its list in return.
 */
import type { NodeId } from "@sealane/wire";
import type { Holding, NetworkNode, PastState } from "@sealane/wire/api";

/** A node reports to the primary once in this many heartbeats, and when its holding changes. */
const REPORT_HEARTBEATS = 20;
/** A report counts for this many times as long. */
const REPORTS_MISSED_MAX = 3;

/** What the host holds. A host that gives `missing` also carries out the output `check-entries`. */
export interface Held extends Holding {
  /** The names of its archives. */
  readonly archives: readonly string[];
  /** The last entry of the chunk that the host would take from another node, if there is one. */
  readonly wants?: number | undefined;
  /** Whether the host carries out the output `skip-ahead`. */
  readonly skipsAhead?: boolean | undefined;
}

type Other = Pick<NetworkNode, "id" | "apiAddress">;

interface Known {
  readonly holds: Holding | null;
  /** The report counts until then. Without one, the node has until then to send its first. */
  readonly untilMs: number;
}

export class Holdings {
  readonly reportEveryMs: number;
  /** Undefined with a host that does not say it. Such a node reads only its own files. */
  own: Held | undefined;
  /** What the primary says of late nodes, if it says it. */
  late: PastState["late"];
  /** The nodes for which writes wait, as the primary says. */
  waitsFor: PastState["waitsFor"];
  /** Whether this node may have lost entries that it had confirmed. */
  hasGap = false;
  /** Whether a check or a read has found damage. It counts only if the host does not say that. */
  isDamaged = false;
  readonly #id: NodeId;
  readonly #nodes: () => readonly NetworkNode[];
  readonly #known = new Map<string, Known>();

  constructor(id: NodeId, heartbeatMs: number, nodes: () => readonly NetworkNode[]) {
    this.reportEveryMs = REPORT_HEARTBEATS * heartbeatMs;
    this.#id = id;
    this.#nodes = nodes;
  }

  /** The other trusted nodes, spares included. */
  get others(): readonly Other[] {
    return this.#trusted.filter(({ id }) => id !== this.#id);
  }

  /** What this node says about itself. */
  get report(): Holding | undefined {
    return this.own && knownFields({ ...this.own, damaged: this.own.damaged ?? this.isDamaged, gap: this.hasGap });
  }

  /** On the primary. */
  handleReport(id: NodeId, report: Holding, nowMs: number): void {
    this.#known.set(id, { holds: knownFields(report), untilMs: this.#untilMs(nowMs) });
    const { others } = this;
    for (const known of this.#known.keys()) if (!others.some((node) => node.id === known)) this.#known.delete(known);
  }

  /** On a backup: the primary's list. A new primary may know nothing of a silent node. */
  handleList({ nodes }: PastState, nowMs: number): void {
    const before = new Map(this.#known);
    this.#known.clear();
    for (const { id, holds, answers } of nodes) {
      const known = holds === null ? before.get(id) : { holds, untilMs: answers ? this.#untilMs(nowMs) : nowMs };
      if (known !== undefined) this.#known.set(id, known);
    }
  }

  /** Whether a node has said nothing yet, but may only be new. */
  isAwaited(id: NodeId, nowMs: number): boolean {
    const known = this.#known.get(id) ?? { holds: null, untilMs: this.#untilMs(nowMs) };
    this.#known.set(id, known);
    return known.holds === null && nowMs < known.untilMs;
  }

  /** @returns the other nodes that answer and have this entry. */
  holdersOf(seqno: number, nowMs: number): readonly Other[] {
    return this.others.filter(({ id }) => {
      const { holds, answers } = this.#stateOf(id, nowMs);
      return answers && holds !== null && holds.first <= seqno;
    });
  }

  state(nowMs: number): PastState {
    const { late, waitsFor } = this;
    const nodes = this.#trusted.map(({ id }) => this.#stateOf(id, nowMs));
    return { nodes, ...(late && { late }), ...(waitsFor && { waitsFor }) };
  }

  #stateOf(id: NodeId, nowMs: number): PastState["nodes"][number] {
    const own = id === this.#id ? this.report : undefined;
    if (own !== undefined) return { id, holds: own, answers: true };
    const { holds = null, untilMs = nowMs } = this.#known.get(id) ?? {};
    return { id, holds, answers: holds !== null && nowMs < untilMs };
  }

  get #trusted(): readonly NetworkNode[] {
    return this.#nodes().filter(({ status }) => status === "trusted");
  }

  #untilMs(nowMs: number): number {
    return nowMs + REPORTS_MISSED_MAX * this.reportEveryMs;
  }
}

function knownFields({ first, firstOnDisk, damaged, gap, missing, repairs, scrubbedMs }: Holding): Holding {
  return {
    first,
    firstOnDisk,
    ...(damaged && { damaged }),
    ...(damaged && missing && { missing: missing.map((range) => ({ first: range.first, last: range.last })) }),
    ...(repairs?.[0] && { repairs: repairs.map(({ what, atMs }) => ({ what, atMs })) }),
    ...(scrubbedMs !== undefined && { scrubbedMs }),
    ...(gap && { gap }),
  };
}
