/** What users do with the client. Each operation is one call of one of its methods. */
import type { Client, ClientErrorCode } from "@sealane/client";
import type { SeededRandom } from "../../src/random.js";

export type Input =
  | { readonly type: "get" | "balance"; readonly key: string }
  | { readonly type: "put"; readonly key: string; readonly value: string; readonly if: string | undefined }
  | { readonly type: "remove"; readonly key: string; readonly if: string | undefined }
  | {
      readonly type: "putMany";
      readonly records: readonly (readonly [key: string, value: string])[];
      readonly if: "absent" | undefined;
    }
  | { readonly type: "pay"; readonly key: string; readonly amount: number }
  | { readonly type: "give"; readonly key: string; readonly from: string; readonly to: string }
  | { readonly type: "note"; readonly key: string; readonly length: number };

/** How a call ended. Only `undecided` leaves the outcome of an operation unknown. */
export type Output =
  | { readonly answer: unknown }
  | {
      readonly code: ClientErrorCode;
      /** The error that made the call `undecided`. */
      readonly cause: ClientErrorCode | undefined;
      /** What was committed when the client began its last attempt. */
      readonly committedSeqno: number;
    };

/** Users take new keys after so many operations. That keeps the search for an order short. */
const OPERATIONS_PER_GENERATION = 80;
/** This user only reads. So it stays at a primary that is cut off, while writers move on. */
export const READER = "reader";
const NOTE_CHARS_MAX = 6_000;
const RECORDS = ["get", "put", "put", "remove", "remove", "putMany"] as const;
const PAYMENTS = ["balance", "pay", "pay", "pay", "pay", "give"] as const;
/** A run has one of these lists. With a short one, calls meet more often on one key. */
const MIXES: readonly (readonly Input["type"][])[] = [
  [...RECORDS, "give"],
  PAYMENTS,
  [...RECORDS, ...PAYMENTS, "give"],
];

/** Chooses the operations of all users of one run. */
export class Operations {
  readonly #types: readonly Input["type"][];
  #count = 0;
  /** For each record, the transaction that the last `get` has named. */
  readonly #versions = new Map<string, string>();

  constructor(random: SeededRandom) {
    this.#types = random.pick(MIXES);
  }

  next(random: SeededRandom, user: string): Input {
    const number = this.#count++;
    const generation = Math.floor(number / OPERATIONS_PER_GENERATION);
    const keys = [`a${generation}`, `b${generation}`];
    const key = random.pick(keys);
    // Many writes find their value already there, also those whose condition no longer holds.
    const value = (): string => (random.chance(0.6) ? random.pick(["on", "off"]) : `v${number}`);
    const version = this.#versions.get(key);
    const account = `account${generation}`;
    const type = random.pick(this.#types.filter((each) => user !== READER || each === "get" || each === "balance"));
    switch (type) {
      case "get":
        return { type, key };
      case "put":
        return { type, key, value: value(), if: [undefined, "absent", version][random.below(3)] };
      case "remove":
        return { type, key, if: random.chance(0.3) ? version : undefined };
      case "putMany":
        return { type, records: keys.map((each) => [each, value()]), if: random.chance(0.5) ? "absent" : undefined };
      case "balance":
        return { type, key: account };
      case "pay":
        return { type, key: account, amount: random.pick([10, 20, -10, -10, -20]) };
      default: {
        // Owners give a thing to each other, and the other user writes notes.
        const to = { ada: "bob", bob: "ada" }[user];
        if (to !== undefined) return { type: "give", key: `thing${generation}`, from: user, to };
        return { type: "note", key: `note${number}`, length: random.upTo(NOTE_CHARS_MAX) };
      }
    }
  }

  async perform(client: Client, input: Input): Promise<unknown> {
    if (input.type === "putMany") return client.putMany(input.records, { if: input.if });
    const params = { id: input.key };
    switch (input.type) {
      case "get": {
        const record = await client.get(input.key);
        this.#versions.set(input.key, record.txId);
        return record;
      }
      case "put":
        return client.put(input.key, input.value, { if: input.if });
      case "remove":
        return client.remove(input.key, { if: input.if });
      case "balance":
        return client.call("GET /accounts/:id", { params });
      case "pay":
        return client.call("POST /accounts/:id", { params, body: { amount: input.amount } });
      case "give":
        return client.call("PUT /things/:id", { params, body: { owner: input.to } });
      case "note":
        return client.call("PUT /notes/:id", { params, body: { length: input.length } });
      default:
        return input satisfies never;
    }
  }
}
