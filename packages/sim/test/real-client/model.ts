/** What the application does with one key, if operations run one by one. */
import type { Model } from "../../src/history/linearizability.js";
import { OWNERS } from "./application.js";
import type { Input } from "./operations.js";

/** An operation on one key. A batch has one for each of its records. */
export type Step = Exclude<Input, { readonly type: "putMany" | "note" }> & { readonly isInBatch?: true };

/** What the ledger and the client say about a step. */
export interface Seen {
  /** The transaction in which the step changed its key, if it did. */
  readonly wrote: string | undefined;
  /** What the client was told, in the form of `expected`. Undefined after `undecided`. */
  readonly told: string | undefined;
}

/** A record's value, a balance or an owner, with the transaction that wrote it. */
type State = { readonly value: string; readonly txId: string } | undefined;

export const model: Model<{ readonly held: State }, Step, Seen> = {
  initial: { held: undefined },
  step({ held }, step, seen) {
    const { wrote, told } = seen ?? {};
    const { answer, writes } = expected(held, step, wrote);
    if ((told ?? answer) !== answer || (writes === undefined) !== (wrote === undefined)) return undefined;
    if (writes === undefined || wrote === undefined) return { held };
    return { held: writes === null ? undefined : { value: writes, txId: wrote } };
  },
  textOf: ({ held }) => held?.txId ?? "",
  keyOf: ({ key }) => key,
};

/** @returns the answer, and the new value if there is one. Null removes the key. */
function expected(held: State, step: Step, txId = "?"): { readonly answer: string; readonly writes?: string | null } {
  const fits = (condition: string | undefined) => condition === undefined || condition === (held?.txId ?? "absent");
  switch (step.type) {
    case "get":
      return { answer: held === undefined ? "not-found" : `${held.value} from ${held.txId}` };
    case "put":
      // Only a batch tells an import that a record which exists has this very value.
      if (held?.value === step.value && (step.isInBatch || fits(step.if))) return { answer: `${held.txId} unchanged` };
      return fits(step.if) ? { answer: txId, writes: step.value } : { answer: "conflict" };
    case "remove":
      if (!fits(step.if)) return { answer: "conflict" };
      return held === undefined ? { answer: "false" } : { answer: "true", writes: null };
    case "balance":
      return { answer: held?.value ?? "0" };
    case "pay": {
      const balance = Number(held?.value ?? 0) + step.amount;
      return balance < 0 ? { answer: "conflict" } : { answer: `${balance}`, writes: `${balance}` };
    }
    case "give":
      return step.from === (held?.value ?? OWNERS[0]) ? { answer: step.to, writes: step.to } : { answer: "forbidden" };
    default:
      return step satisfies never;
  }
}
