/** What the checks of all promises have in common. */
import type { RecordsClient } from "@sealane/client";
import { fieldsOf } from "@sealane/wire";
import type { Change, Model } from "../model.js";
import type { Service } from "../service.js";
import type { NodeNumber } from "../world.js";

/** The node that is asked. */
export interface Asked {
  readonly node: NodeNumber;
  readonly client: RecordsClient;
}

/** Checks one promise throughout one life. */
export interface Check {
  /** Runs before all checks of a step. */
  prepare?(asked: Asked): Promise<void>;
  /** Runs after each step. This and all other methods throw when the promise is broken. */
  check(asked: Asked): Promise<void>;
  /** Remembers something of the service for later checks, such as a file or a position. */
  look?(asked: Asked): Promise<void>;
  /** Copies what the node has to a place outside the service. */
  copy?(asked: Asked): Promise<void>;
  /** Runs after the last step. It checks what would take too long after each. */
  finish?(): Promise<void>;
  close?(): Promise<void>;
}

/** A reader is away during some steps. So it also resumes across several operations. */
export function nowAndThen({ random }: Service, check: Check["check"]): Check["check"] {
  return async (asked) => (random.chance(0.25) ? undefined : check(asked));
}

export function historyOf(key: string): { readonly endpoint: string } {
  return { endpoint: `/accounts/${key}/history` };
}

/** A change as a `changes` endpoint shows it, without its time. */
export function transactionOf(model: Model, promise: string, change: Change): object {
  const { txId, values } = change;
  return {
    txId,
    writes: [...values].filter(([, value]) => value !== undefined),
    removes: [...values].flatMap(([key, value]) => (value === undefined ? key : [])),
    ...originOf(model, promise, change),
  };
}

/** The fields that say who made a change, and in which form its values are. */
export function originOf(model: Model, promise: string, change: Change): object {
  const { caller } = change;
  const before = model.migrationAfter(promise, change);
  return { ...(caller !== undefined && { caller }), ...(before !== undefined && { before }) };
}

/** Reads all pages of the `changes` endpoint. */
export async function transactionsAt(
  client: RecordsClient,
  query: string,
): Promise<Readonly<Record<string, unknown>>[]> {
  const transactions = [];
  for (let from: unknown = 1; from !== null;) {
    const page = fieldsOf(await client.call(`GET /changes?${query}&from=${from}`));
    transactions.push(...[page.transactions].flat().map(fieldsOf));
    from = page.next;
  }
  return transactions;
}

export function isoOf(time: number | undefined): string {
  return new Date(time ?? Number.NaN).toISOString();
}
