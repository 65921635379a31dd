/**
 * The node and the client speak of a service, with a primary and a quorum. The user of a folder has
 * neither. So these functions say what has happened to the folder, and keep the first error as the
 * cause.
 */

import { ClientError } from "@sealane/client/platform";
import { errorCode, errorMessage, fieldsOf } from "@sealane/wire";
import { isNoRoom } from "@sealane/wire/internal";

/** For a ledger that is alone, each of these codes means that no answer came. */
const NO_ANSWER = /^(no-quorum|no-primary|stopping|unreachable|timeout|undecided)$/;
const SYSTEM_CODE = /^E[A-Z]+$/;
const CAUSES_MAX = 8;
/**
 * A node says exactly which file is damaged. Only these parts of its advice do not fit a folder.
 */
const IN_A_FOLDER: readonly (readonly [RegExp, string])[] = [
  [/, or (let a new node join in its place|start a new node|replace this node)/, ""],
  [/If (it was the last node|the service has no other nodes),/, "Otherwise"],
  [/, so the node does not know for whom it has voted/, ""],
  [/from another service/, "from another folder"],
  [/with a new --data-dir/, "with --embedded and a new --data-dir"],
  [/\b(of|fit) this node/g, "$1 this folder"],
  [/\b(keys of a|no|different) node(?=s?[ ,]|s\.)/g, "$1 ledger"],
];

/** Another attempt would fail in the same way. Its cause is why `open` would fail. */
export class Unusable extends Error {}

/** @returns the error of a call. */
export function explainCall(folder: string, error: ClientError, hasClock: boolean): ClientError {
  const { code, retryable, status, txId, cause } = error;
  if (cause instanceof Unusable) return unusable(folder, cause.cause);
  if (!NO_ANSWER.test(code)) return error;
  const why =
    "Its disk may be full or slow, or the process that holds it may be busy, suspended or building pages.cache";
  const ofClock = hasClock ? '. A recorded report also waits until "clock" has passed its end' : "";
  const message = `the ledger in ${folder} has not answered in time. ${why}${ofClock}`;
  return new ClientError(code, message, { retryable, status, txId, cause: error });
}

/** @returns the error of a call that fails for the same reason as `open` would. */
export function unusable(folder: string, error: unknown): ClientError {
  const cause = explainOpen(folder, error);
  const code = errorCode(cause);
  const isOwn = code === "no-ledger" || code === "other-app" || code === "not-embedded" || code === "unreachable";
  return new ClientError(isOwn ? code : "storage-failed", errorMessage(cause), { retryable: false, cause });
}

/** @returns the error of `open` or `close`. It keeps its code. */
export function explainOpen(folder: string, error: unknown): unknown {
  if (!(error instanceof Error)) return error;
  if (SYSTEM_CODE.test(errorCode(error) ?? "")) {
    const { code, path } = fieldsOf(error);
    return Object.assign(new Error(cannotUse(folder, error), { cause: error }), { code, path });
  }
  if (error.name !== "NodeError") return error;
  const system = systemErrorIn(error);
  const code = errorCode(error);
  if (code === "data-dir-taken") {
    error.message = `${folder} was removed or replaced, or another machine has taken it. Nothing more is written.`;
  } else if (system !== undefined && (code !== "data-dir-damaged" || isNoRoom(system))) {
    error.message = cannotUse(folder, system);
  } else if (code !== "not-embedded") {
    error.message = IN_A_FOLDER.reduce((text, [words, others]) => text.replace(words, others), error.message);
  }
  return error;
}

function cannotUse(folder: string, system: unknown): string {
  const advice = isNoRoom(system) ? "Make room on its disk" : "Check it and its disk";
  return `The folder ${folder} cannot be used: ${errorMessage(system)}. ${advice}.`;
}

function systemErrorIn(error: unknown): unknown {
  for (let [at, depth] = [error, 0]; at !== undefined && depth < CAUSES_MAX; at = fieldsOf(at).cause, depth++)
    if (SYSTEM_CODE.test(errorCode(at) ?? "")) return at;
  return undefined;
}
