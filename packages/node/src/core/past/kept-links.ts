/** Keeps the links and the survey of a state, for the next page that this node makes. */
import { LaterLinks } from "@sealane/ledger/append";

/** The links of each state take up to 16 MiB, and its survey 8 MiB. */
export const KEPT_STATES_MAX = 4;
/** A state whose next page nobody has asked for in this time gives way to another one. */
const IDLE_MS = 10_000;

export class KeptLinks {
  readonly #kept = new Map<string, { readonly links: LaterLinks; readonly sinceMs: number }>();

  /** Two requests for one page never share links. */
  take(id: string): LaterLinks {
    const kept = this.#kept.get(id);
    this.#kept.delete(id);
    return kept?.links ?? new LaterLinks();
  }

  /** @returns false if there is no room. Dropping other links could stall every state. */
  keep(id: string, links: LaterLinks, nowMs: number): boolean {
    for (const [other, { sinceMs }] of this.#kept) if (nowMs - sinceMs > IDLE_MS) this.#kept.delete(other);
    // A state that has only a survey can do without it.
    const spare = links.hasScanned ? [...this.#kept].find(([, kept]) => !kept.links.hasScanned) : undefined;
    if (spare !== undefined && this.#kept.size >= KEPT_STATES_MAX) this.#kept.delete(spare[0]);
    if (this.#kept.size >= KEPT_STATES_MAX) return false;
    this.#kept.set(id, { links, sinceMs: nowMs });
    return true;
  }
}
