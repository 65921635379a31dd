/**
 * Decides what becomes of one attempt of a write (docs/spec/node.md §5). Two things can show that
 * the write came before: its id in an entry, and the remembered answer to its idempotency key.
 */
import type { Seqno } from "@sealane/wire";
import type { FirstAnswer } from "../../app/first-answers.js";

export interface EarlierAttempts {
  /** What the ids in the ledger say. A seqno is the entry that executed the write. */
  readonly fate: Seqno | "refused" | "unknown" | undefined;
  /** `other-request` if the key belongs to a request with another content. */
  readonly first: FirstAnswer | "other-request" | undefined;
  /** The node cannot use the write's seqno to rule out another attempt. */
  readonly hasForgotten: boolean;
}

export type WriteDecision =
  | { readonly type: "run" }
  | { readonly type: "replay"; readonly first: FirstAnswer }
  | { readonly type: "refuse"; readonly why: "refused-before" | "key-in-use" | "too-old" }
  /** The node has no answer, and must not run the write. It may know where the write ran. */
  | { readonly type: "undecided"; readonly executedAt: Seqno | undefined };

export function decideWrite({ fate, first, hasForgotten }: EarlierAttempts): WriteDecision {
  if (fate === "refused") return { type: "refuse", why: "refused-before" };
  if (first === "other-request") return { type: "refuse", why: "key-in-use" };
  if (first !== undefined) return { type: "replay", first };
  if (fate !== undefined) return { type: "undecided", executedAt: fate === "unknown" ? undefined : fate };
  return hasForgotten ? { type: "refuse", why: "too-old" } : { type: "run" };
}
