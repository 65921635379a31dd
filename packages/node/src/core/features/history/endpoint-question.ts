/**
 * Decides what a request to a `history` or `changes` endpoint asks for: a page, the change at a
 * moment, a proof, or a page of an export (docs/spec/node.md §5.3). The endpoint's rule has already
 * allowed the caller to read the key or the prefix.
 */
import {
  firstStamp,
  lastChangeOf,
  lastTime,
  makeExportPage,
  makeKeyProof,
  type Prover,
  type ServiceSigner,
} from "@sealane/ledger/append";
import { formatTxId } from "@sealane/wire";
import type { KeyHistory, MapHistory } from "../../../app/endpoint.js";
import { malformed, RequestError } from "../../../base/errors.js";
import { isSerializable } from "../../../base/query.js";
import { around, type Moment } from "../../past/key-history.js";
import { isTrue, momentIn, periodIn, type Query } from "../../past/parameters.js";
import type { CommitState, Question, Search } from "../../past/searches.js";
import { hasLinks, type Trail } from "../../past/trail.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { changesQuery, momentQuery, type Past, textAnswer, trailIn } from "./history-query.js";

const PAGE = ["from", "to", "limit", "order", "watch", "times"];
const PERIOD = ["since", "until", "cursor"];

export interface Asking {
  readonly past: Past;
  readonly parts: Pick<NodeParts, "config" | "log">;
  /** When the request came, in ms since 1970, by the clocks of most nodes. */
  readonly now: number;
  signer(): ServiceSigner;
}

/** Whether the request says where its answer ends, so that the node needs no others for it. */
export function hasOwnEnd(query: Query, replica: CommitState): boolean {
  if (query.proof === "true") return false; // it also says whether a later change exists
  if (query.to !== undefined || query.watch === "true") return true;
  const moment = /^[1-9]\d{0,8}\.[1-9]\d{0,14}$/.test(query.at ?? "") ? momentIn(query) : undefined;
  return moment !== undefined && "txId" in moment && replica.status(moment.txId) === "committed";
}

/** Notes which parameters an endpoint reads. It may have given one of our names its own meaning. */
export function watchedQuery(query: Query): { readonly query: Query; readonly used: ReadonlySet<string | symbol> } {
  const used = new Set<string | symbol>();
  const get = (target: Query, name: string | symbol): unknown => {
    used.add(name);
    return Reflect.get(target, name);
  };
  return { query: new Proxy(query, { get }), used };
}

/**
 * @param used - The parameters that the endpoint has read itself.
 * @throws RequestError `malformed`, `not-found`.
 */
export function endpointQuestion(
  asking: Asking,
  history: KeyHistory | MapHistory,
  query: Query,
  used: ReadonlySet<string | symbol>,
): Question {
  const refuse = (names: readonly string[], why: string): void => {
    const name = names.find((each) => query[each] !== undefined && !used.has(each));
    if (name !== undefined) throw malformed(`The parameter "${name}" ${why}. Leave it out.`);
  };
  const wantsProof = isTrue(query, "proof");
  if (wantsProof) refuse(PAGE, 'does not go with "proof"');
  if (wantsProof && !hasLinks(history.map))
    throw new RequestError("not-found", `Nodes keep ${history.map} for themselves, so it has no proofs.`);
  if ("prefix" in history) {
    refuse(["at"], "belongs to the history of one key");
    if (wantsProof) return exportQuestion(asking, history, query);
    refuse(PERIOD, 'belongs to an export, which needs "proof=true"');
    return changesQuery(asking.past, history, query);
  }
  refuse(PERIOD, "belongs to an export of the changes of a map");
  const moment = used.has("at") && !wantsProof ? undefined : momentIn(query);
  if (moment !== undefined) requirePassed(asking, moment, wantsProof ? knownUntil(asking, query) : latest(asking));
  if (wantsProof) return proofQuestion(asking, history, moment, knownUntil(asking, query));
  if (moment === undefined) return changesQuery(asking.past, history, query);
  refuse(PAGE, 'does not go with "at"');
  return momentQuery(asking.past, history, moment);
}

function proofQuestion(asking: Asking, history: KeyHistory, at: Moment | undefined, now: number): Question {
  const { map, key } = history;
  function* search(prover: Prover, trail: Trail): Search {
    const changes = yield* around(trail, at, true);
    return textAnswer(yield* makeKeyProof(prover, { map, key, at, ...changes }));
  }
  const time = at !== undefined && "time" in at ? at.time : undefined;
  return proving(asking, now, time, (prover) => search(prover, trailIn(asking.past, history)));
}

function exportQuestion(asking: Asking, { map, prefix }: MapHistory, query: Query): Question {
  const { state } = asking.past;
  const period = { map, prefix, ...periodIn(query), cursor: query.cursor };
  const now = knownUntil(asking, query);
  if (period.since > now) throw notYet("since", now);
  return proving(asking, now, period.until <= now ? period.until - 1 : undefined, (prover) =>
    exportSearch(prover, { ...period, lastChange: lastChangeOf(state, map), firstStamp: firstStamp(state) }),
  );
}

function* exportSearch(...asked: Parameters<typeof makeExportPage>): Search {
  try {
    return textAnswer(yield* makeExportPage(...asked));
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw malformed('The parameter "cursor" does not fit this export. Pass the one of its last page, or begin again.');
  }
}

/**
 * @param time - The proof says that it has all changes up to this time. Writes that are under way
 * may have an earlier time, so it waits for them.
 * @param begin - Must read the committed state at once, because the prover names that commit.
 */
function proving(
  { parts: { config, log }, past, signer }: Asking,
  now: number,
  time: number | undefined,
  begin: (prover: Prover) => Search,
): Question {
  const { suite } = config;
  const written = log.lastTxId.seqno;
  return {
    what: "the entries for this proof",
    begin() {
      if (log.replica.commitSeqno === 0)
        throw new RequestError("no-quorum", "This node has not committed anything yet. Ask again.");
      const isFresh = time !== undefined && time >= (lastTime(past.state) ?? 0);
      if (isFresh && log.replica.commitSeqno < Math.min(written, log.lastTxId.seqno)) return undefined;
      return begin({ suite, secrets: log.state.secrets.current, service: signer(), committed: log.committedTxId, now });
    },
  };
}

/** @throws RequestError for a moment that is not committed, or that the ledger cannot place. */
export function requirePassed(asking: Asking, moment: Moment, now = latest(asking)): void {
  const { replica } = asking.past;
  if ("txId" in moment) {
    const status = moment.txId.seqno === 0 ? "unknown" : replica.status(moment.txId);
    if (status === "committed") return;
    const why = status === "invalid" ? "was rolled back" : "is not committed";
    throw new RequestError("not-found", `Transaction ${formatTxId(moment.txId)} ${why}. Name a committed one.`);
  }
  if (moment.time > now) throw notYet("at", now);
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
function latest({ past, now }: Asking): number {
  return Math.max(Math.floor(now), lastTime(past.state) ?? 0);
}

/** A node that has not asked the others may be far behind. It vouches only for what it has seen. */
function knownUntil(asking: Asking, query: Query): number {
  return isSerializable(query) ? (lastTime(asking.past.state) ?? latest(asking)) : latest(asking);
}

function notYet(name: string, now: number): RequestError {
  return malformed(
    `The parameter "${name}" is in the future: this node knows the ledger until ${iso(now)}. Give an earlier time.`,
  );
}

function iso(ms: number): string {
  return new Date(ms).toISOString();
}
