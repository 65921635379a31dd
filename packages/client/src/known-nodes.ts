/** The nodes that a client knows, and when it asks the service for more. */
import type { NetworkState } from "@sealane/wire/api";

/** How often the client asks for the list of nodes. It also asks after every failure. */
const FOLLOW_EVERY_MS = 30_000;
/** A client that knows only one node is lost with it. So it must soon hear of a second one. */
const ALONE_EVERY_MS = 1_000;
/** The most nodes that a client uses, including those that it has learned about. */
const ORIGINS_MAX = 128;

export class KnownNodes {
  readonly #given: readonly string[];
  readonly #expectsGrowth: boolean;
  #origins: readonly string[];
  #preferred: string;
  /** When the client last asked for the list of nodes; undefined when it must ask again. */
  #askedAtMs: number | undefined;
  #everyMs = FOLLOW_EVERY_MS;

  /** @param expectsGrowth - Whether to ask more often while the service has one node. */
  constructor(given: readonly string[], expectsGrowth: boolean) {
    this.#given = given;
    this.#expectsGrowth = expectsGrowth;
    this.#origins = given;
    this.#preferred = given[0] ?? "";
  }

  /** The configured origins, then those that the service has named. */
  get origins(): readonly string[] {
    return this.#origins;
  }

  /** The node that answered last. It gets the next request first. */
  get preferred(): string {
    return this.#preferred;
  }

  prefer(origin: string): void {
    if (this.#origins.includes(origin)) this.#preferred = origin;
  }

  /** If several requests fail at one node, only the first of them changes the preferred node. */
  leave(origin: string): void {
    if (this.#preferred !== origin) return;
    this.#preferred = this.#origins[(this.#origins.indexOf(origin) + 1) % this.#origins.length] ?? origin;
  }

  askAgain(): void {
    this.#askedAtMs = undefined;
  }

  /** @returns false if the list is too new for another question. */
  beginAsking(nowMs: number): boolean {
    if (this.#askedAtMs !== undefined && nowMs - this.#askedAtMs < this.#everyMs) return false;
    this.#askedAtMs = nowMs;
    return true;
  }

  handleNetwork({ nodes }: NetworkState): void {
    const trusted = nodes.filter(({ status }) => status === "trusted").map(({ apiAddress }) => `https://${apiAddress}`);
    this.#origins = [...new Set([...this.#given, ...trusted])].slice(0, ORIGINS_MAX);
    if (!this.#origins.includes(this.#preferred)) this.#preferred = this.#origins[0] ?? "";
    this.#everyMs = this.#expectsGrowth && trusted.length < 2 ? ALONE_EVERY_MS : FOLLOW_EVERY_MS;
  }
}
