/** The committed past of a node, and which moments it can speak about. */

import { firstStamp, lastTime } from "@sealane/ledger/append";
import { formatTxId, type TxId, utf8 } from "@sealane/wire";
import { malformed, RequestError } from "../../base/errors.js";
import type { Answer } from "../../base/request.js";
import type { NodeParts } from "../requests/node-parts.js";
import type { CommitState } from "./entry-finder.js";
import type { KeptLinks } from "./kept-links.js";
import type { Moment } from "./key-history.js";
import type { Positions } from "./positions.js";
import type { Committed, Key } from "./trail.js";
import { Trail } from "./trail.js";

/** The committed part of a node's log, as it is at each moment. */
export interface Past extends Omit<Committed, "seqno"> {
  readonly replica: CommitState;
  readonly positions: Positions;
  /**
   * The last entry, committed or not. It is known only if the node has made sure for this request
   * that no other node has committed more.
   */
  readonly lastSeqno?: number | undefined;
  /** The header `read-after` of this request. */
  readonly readAfter?: string | undefined;
}

/** The past as one request meets it. */
export interface Asking {
  readonly past: Past;
  readonly parts: NodeParts;
  readonly keptLinks: KeptLinks;
  /** When the request came, by the timers' clock. */
  readonly nowMs: number;
  /** The same moment in ms since 1970, by the clocks of most nodes. */
  readonly timeOfDay: number;
}

export function trailIn({ replica, state, trails }: Past, history: Key): Trail {
  return new Trail(history, { seqno: replica.commitSeqno, state, trails });
}

export function textAnswer(json: string): Answer {
  return { status: 200, body: utf8(json) };
}

/** @throws RequestError for a moment that is not committed, or that the ledger cannot place. */
export function requirePassed(asking: Asking, moment: Moment, now = latestTime(asking)): void {
  const { replica } = asking.past;
  if ("txId" in moment) {
    const status = moment.txId.seqno === 0 ? "unknown" : replica.status(moment.txId);
    if (status === "committed") return;
    throw new RequestError("not-found", missingText(replica, moment.txId, status));
  }
  if (moment.time > now) throw new NotYetError("at", moment.time, now);
  requireStamped(asking.past, moment.time, 'Give "at" a transaction instead, such as 2.17.');
}

/** @throws RequestError `malformed`, with the advice, for a time among entries that have none. */
export function requireStamped({ state }: Past, time: number, advice: string): void {
  const first = firstStamp(state);
  // Before a ledger that has times from its first entry on, no key had a value.
  if (first !== undefined && (first.seqno === 1 || time >= first.time)) return;
  const has = first === undefined ? "no times before formats 3" : `times only from ${iso(first.time)} on`;
  throw malformed(`This ledger has ${has}. ${advice}`);
}

/** The clock of an earlier primary may have been ahead of this node's. */
export function latestTime({ past, timeOfDay }: Asking): number {
  return Math.max(Math.floor(timeOfDay), lastTime(past.state) ?? 0);
}

/** A node cannot know whether a transaction that it lacks was ever executed. */
function missingText(replica: CommitState, txId: TxId, status: string): string {
  const name = formatTxId(txId);
  const advice = "Name a committed one, or a time such as 2026-03-01T12:00:00Z.";
  if (status !== "invalid") return `Transaction ${name} is not committed. ${advice}`;
  const { seqno } = txId;
  const has =
    seqno > replica.commitSeqno ? "" : ` Its entry ${seqno} is ${formatTxId({ view: replica.viewAt(seqno), seqno })}.`;
  return `This ledger has no transaction ${name}.${has} ${advice}`;
}

function iso(ms: number): string {
  return new Date(ms).toISOString();
}

/** A question names a time that has not come. If it comes soon, the question can wait for it. */
export class NotYetError extends RequestError {
  readonly time: number;

  constructor(name: string, time: number, now: number) {
    const what = `The parameter "${name}" is in the future: this node knows the ledger until ${iso(now)}.`;
    super("malformed", `${what} Give an earlier time.`);
    this.time = time;
  }
}
