/** Reads pages of a `changes` endpoint. */
import { fieldsOf, formatTxId, parseTxId, WireError } from "@sealane/wire";
import { parsePosition, READ_AFTER } from "@sealane/wire/api";
import type { CallOptions } from "../call-options.js";
import { endpointPath } from "../endpoint-path.js";
import { ClientError, malformed } from "../errors.js";
import { neverHad, requireInOrder } from "../history.js";
import type { Client } from "../interface.js";
import { keysIn, prefixIn, prefixOfName, requireWithin } from "../prefix.js";
import { withQuery } from "../requests.js";

/** What one committed transaction has done to the keys that are followed. */
export interface FollowedTransaction {
  readonly txId: string;
  /** ISO 8601 in UTC. Entries that a release before 0.3.0 has written have none. */
  readonly time?: string;
  readonly caller?: string;
  /** The migration that has changed the map since. Keys and values have the form from before it. */
  readonly before?: string;
  /** No codec is known to fit. So each value is `{ stored: content }`, and each key is content. */
  readonly stored?: true;
  readonly writes: readonly (readonly [key: unknown, value: unknown])[];
  readonly removes: readonly unknown[];
}

export interface SourcePage {
  readonly transactions: readonly FollowedTransaction[];
  /** The first seqno that the page does not cover. */
  readonly next: number;
}

export class Source {
  /** Says which changes these are, in a cursor. */
  readonly path: string;
  readonly #client: Pick<Client, "call" | "status">;
  readonly #options: CallOptions;
  readonly #prefix: string | undefined;

  /** @throws {ClientError} `malformed`. */
  constructor(
    client: Pick<Client, "call" | "status">,
    options: Pick<CallOptions, "signal"> & Partial<Record<"endpoint" | "prefix" | "log", string | undefined>>,
  ) {
    const { endpoint, log, signal } = options;
    const prefix = prefixIn("a follower", options);
    const ofLog = "log" in options ? prefixOfName(log) : undefined;
    // Only the application knows whether its endpoint reads such a parameter.
    if ([endpoint, prefix, log].filter((each) => each !== undefined).length > 1)
      throw malformed('give one of "log", "prefix" and "endpoint". Write the parameters of an endpoint into its path');
    this.path = endpoint === undefined ? withQuery("/changes", { prefix, log }) : endpointPath(endpoint);
    this.#client = client;
    this.#options = { signal };
    this.#prefix = prefix ?? ofLog;
  }

  /** @param to - A committed seqno. */
  async page(from: number, to: number): Promise<SourcePage> {
    const page = await this.#get({ from: `${from}`, to: `${to}`, times: "true", limit: "1000" });
    if (!isPage(page)) {
      const message = "the answer is not a page of changes. Follow an endpoint of the kind `changes`";
      throw new ClientError("bad-answer", message, { retryable: false });
    }
    const { transactions, next } = page;
    requireInOrder(page, transactions, { from, to, newestFirst: false });
    requireWithin(this.#prefix, keysIn(transactions));
    return { transactions, next: next ?? to + 1 };
  }

  /** Waits until this entry is committed, but for a few seconds at most. */
  async waitFor(seqno: number): Promise<void> {
    await this.#get({ from: `${seqno}`, watch: "true", limit: "1" });
  }

  /** @throws {ClientError} `conflict` unless the ledger has this cursor. */
  async require(position: string): Promise<void> {
    const { txId } = parsePosition(position);
    const request = {
      ...this.#options,
      query: { from: `${txId.seqno + 1}`, limit: "1" },
      headers: { [READ_AFTER]: position },
    };
    const page = await this.#client.call(`GET ${this.path}`, request);
    // A node of 0.3.0 ignores the header.
    if (fieldsOf(page).position !== undefined) return;
    if ((await this.#client.status(formatTxId(txId), this.#options)) !== "committed") throw neverHad(formatTxId(txId));
  }

  #get(query: Readonly<Record<string, string>>): Promise<unknown> {
    return this.#client.call(`GET ${this.path}`, { ...this.#options, query });
  }
}

/** `requireInOrder` checks the range that the page names. */
function isPage(page: unknown): page is Parameters<typeof requireInOrder>[0] & Pick<SourcePage, "transactions"> {
  const { transactions, next } = fieldsOf(page);
  return Array.isArray(transactions) && transactions.every(isTransaction) && (next === null || Number.isInteger(next));
}

function isTransaction(item: unknown): item is FollowedTransaction {
  const { txId, time = "", caller = "", writes, removes } = fieldsOf(item);
  if (![txId, time, caller].every((text) => typeof text === "string") || !Array.isArray(removes)) return false;
  try {
    parseTxId(`${txId}`);
  } catch (error) {
    if (error instanceof WireError) return false;
    throw error;
  }
  return Array.isArray(writes) && writes.every((pair) => Array.isArray(pair) && pair.length === 2);
}
