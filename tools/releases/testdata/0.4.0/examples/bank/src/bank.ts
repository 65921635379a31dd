/**
 * A small bank with accounts and transfers. A client that gets no answer sends its transfer again.
 * So the bank remembers all transfers, and executes each only once.
 */
import { map, type Reader, type Transaction, u64, utf8Text } from "@sealane/kv";
import { defineApp, everyone, RequestError, read, write } from "@sealane/node";
import { z } from "zod";

/** The balance of an account before its first transfer. */
export const OPENING_BALANCE = 100;

const Transfer = z.strictObject({ from: z.string().min(1), to: z.string().min(1), amount: z.int().min(1).max(1_000) });
type Transfer = z.infer<typeof Transfer>;

const accounts = map("accounts", { key: utf8Text, value: u64 });
/** The amounts of all executed transfers, by their ids. */
const made = map("transfers", { key: utf8Text, value: u64 });

const readBalance = read({
  allow: everyone,
  handler: (state, { params: { name = "" } }) => ({ balance: balanceOf(state, name) }),
});

export const bankApp = defineApp({
  name: "bank",
  endpoints: {
    "GET /accounts/:name": readBalance,
    /** The client chooses the id of the transfer. */
    "PUT /transfers/:id": write({
      allow: everyone,
      body: Transfer,
      handler(tx, { params: { id }, body }) {
        if (!tx.map(made).has(id)) {
          move(tx, body);
          tx.map(made).put(id, body.amount); // in the same transaction as the transfer
        }
        return { from: balanceOf(tx, body.from), to: balanceOf(tx, body.to) };
      },
    }),
  },
});

/** The same bank with a bug: it executes a repeated transfer again. */
export const forgetfulBankApp = defineApp({
  name: "bank",
  endpoints: {
    "GET /accounts/:name": readBalance,
    "PUT /transfers/:id": write({
      allow: everyone,
      body: Transfer,
      handler(tx, { body }) {
        move(tx, body);
        return { from: balanceOf(tx, body.from), to: balanceOf(tx, body.to) };
      },
    }),
  },
});

function move(tx: Transaction, { from, to, amount }: Transfer): void {
  const left = balanceOf(tx, from) - amount;
  if (left < 0) throw new RequestError("conflict", `${from} has less than ${amount}.`);
  if (from === to) return;
  tx.map(accounts).put(from, left);
  tx.map(accounts).put(to, balanceOf(tx, to) + amount);
}

/** The balance of an account. */
export function balanceOf(state: Pick<Reader, "map"> | Transaction, name: string): number {
  return state.map(accounts).get(name) ?? OPENING_BALANCE;
}

/** The balances of all accounts that had a transfer. */
export function balances(committed: Reader): ReadonlyMap<string, number> {
  return new Map(committed.map(accounts).entries());
}
