/** Turns the error of a check into the verdict that refuses a file. */
import type { Kind } from "./kinds.js";
import { ContradictionError } from "./receipt/contradiction.js";
import type { Invalid } from "./verdict.js";
import { WitnessError } from "./witness/errors.js";

export function refusedFor(kind: Kind | undefined, error: Invalid["error"], reason: string = error.message): Invalid {
  return { result: "refused", kind, title: titleOf(error), reason, error };
}

function titleOf(error: Invalid["error"]): string {
  if (error instanceof ContradictionError) return "The history of the service contradicts this";
  if (error.code === "other-question") return "The file is not about what you asked for";
  if (error.code === "other-viewer") return "The page in this file is not one of Sealane's";
  if (error.code === "bad-timestamp") return "No time stamp confirms this";
  return error instanceof WitnessError ? "The witnesses do not confirm this" : "This proves nothing";
}
