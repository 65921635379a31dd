/** What the clients of the bank do, and what they can expect. */
import type { Reader } from "@sealane/kv";
import { type Operation, Refused, type Subject, type Workload } from "@sealane/sim";
import { balanceOf, balances, OPENING_BALANCE } from "../src/bank.js";

export interface Transfer {
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

const NAMES = ["ada", "grace", "edsger", "barbara"];

/** Clients transfer small amounts between all accounts. */
export function transfers(): Workload<Transfer, "made"> {
  return {
    next(random) {
      const from = random.pick(NAMES);
      return { from, to: random.pick(NAMES.filter((name) => name !== from)), amount: 1 + random.upTo(20) };
    },
    *run(transfer, operation) {
      const { status } = yield { method: "PUT", path: `/transfers/t${operation}`, body: transfer };
      if (status === 409) throw new Refused("not enough money");
      return "made";
    },
  };
}

/** In every committed state, the sum of all balances is the same. */
export function noMoneyAppearsOrDisappears(committed: Reader): void {
  let surplus = 0;
  for (const balance of balances(committed).values()) surplus += balance - OPENING_BALANCE;
  if (surplus !== 0) throw new Error(`the sum of all balances is wrong by ${surplus}`);
}

/**
 * At the end, each balance must match the transfers that were answered. A transfer without an
 * answer may have been executed or not.
 */
export function everyTransferCountsOnce(committed: Reader, operations: readonly Operation<Transfer, "made">[]): void {
  for (const name of NAMES) {
    let [min, max] = [OPENING_BALANCE, OPENING_BALANCE];
    for (const { input, outcome } of operations) {
      if (outcome.type === "failed") continue;
      const change = (input.to === name ? input.amount : 0) - (input.from === name ? input.amount : 0);
      if (outcome.type === "ok" || change < 0) min += change;
      if (outcome.type === "ok" || change > 0) max += change;
    }
    const balance = balanceOf(committed, name);
    if (balance < min || balance > max) {
      throw new Error(`${name} has ${balance}, but should have ${min === max ? min : `${min} to ${max}`}`);
    }
  }
}

export const expectations = {
  workload: transfers,
  invariant: noMoneyAppearsOrDisappears,
  judge: everyTransferCountsOnce,
} satisfies Omit<Subject<Transfer, "made">, "app">;
