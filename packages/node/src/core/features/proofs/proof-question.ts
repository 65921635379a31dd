/** Makes the proof of a key's value, or a page of an export (docs/spec/proofs.md). */

import { LedgerError } from "@sealane/ledger";
import {
  firstStamp,
  lastChangeOf,
  lastTime,
  makeExportPage,
  makeKeyProof,
  type Prover,
  type ServiceSigner,
} from "@sealane/ledger/append";
import { seqno, type TxId } from "@sealane/wire";
import type { KeyHistory, MapHistory } from "../../../app/endpoint.js";
import { malformed, RequestError } from "../../../base/errors.js";
import { isSerializable } from "../../../base/query.js";
import { around } from "../../past/key-history.js";
import type { Query } from "../../past/parameters.js";
import { momentIn, periodIn } from "../../past/parameters.js";
import type { Asking, Past } from "../../past/past.js";
import { latestTime, notYet, requirePassed, textAnswer, trailIn } from "../../past/past.js";
import type { Question, Search } from "../../past/searches.js";
import type { Trail } from "../../past/trail.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { formerServices } from "../../state/tables.js";

/** What the service signs in a receipt in COSE form. */
const SIGNATURE_SUBJECT = "sealane/ledger/signature";

/** Undefined asks for version 1, which names none. */
type Recoveries = readonly TxId[] | undefined;

interface ProofPlan {
  /** The proof says that it has all changes up to this time. */
  readonly time: number | undefined;
  /** Must read the committed state at once, because the prover names that commit. */
  begin(prover: Prover, recoveries: Recoveries): Search;
}

/** @throws RequestError `malformed`, `not-found`. */
export function proofQuestion(asking: Asking, history: KeyHistory | MapHistory, query: Query): Question {
  const { parts, past, nowMs } = asking;
  const { config, log } = parts;
  const { proofVersion = "1" } = query;
  if (proofVersion !== "1" && proofVersion !== "2") throw malformed('The parameter "proofVersion" must be 1 or 2.');
  // A node that has not asked the others may be far behind. It vouches only for what it has seen.
  const now = (isSerializable(query) ? lastTime(past.state) : undefined) ?? latestTime(asking);
  const plan = "prefix" in history ? planExport(past, history, query, now) : planKeyProof(asking, history, query, now);
  const written = log.lastTxId.seqno;
  return {
    what: "the entries for this proof",
    begin() {
      if (log.replica.commitSeqno === 0)
        throw new RequestError("no-quorum", "This node has not committed anything yet. Ask again.");
      // Writes that are under way may have an earlier time, so the proof waits for them.
      const isFresh = plan.time !== undefined && plan.time >= (lastTime(past.state) ?? 0);
      if (isFresh && log.replica.commitSeqno < Math.min(written, log.lastTxId.seqno)) return undefined;
      const secrets = log.state.secrets.current;
      const service = serviceSigner(parts, nowMs);
      const prover = { suite: config.suite, secrets, service, committed: log.committedTxId, now };
      return proofVersion === "1"
        ? explainingSize(plan.begin(prover, undefined))
        : plan.begin(prover, recoveriesOf(parts));
    },
  };
}

function recoveriesOf({ log }: NodeParts): TxId[] {
  return [...log.store.read("committed").map(formerServices).entries()]
    .flatMap(([, { until, cert }]) => (cert === undefined ? [] : seqno(until + 1)))
    .sort((a, b) => a - b)
    .map((first) => ({ view: log.replica.viewAt(first), seqno: first }));
}

function* explainingSize(search: Search): Search {
  try {
    return yield* search;
  } catch (error) {
    if (!(error instanceof LedgerError && error.code === "too-large")) throw error;
    const advice = 'Use a newer client, or add the parameter "proofVersion=2".';
    throw new RequestError("too-large", `A value is too large for version 1 of proofs. ${advice}`);
  }
}

export function serviceSigner({ log, machine }: NodeParts, nowMs: number): ServiceSigner {
  const { keyPair, id: issuer } = log.committedService;
  return { keyPair, issuer, subject: SIGNATURE_SUBJECT, issuedAt: Math.floor(machine.timeOfDay(nowMs) / 1_000) };
}

function planKeyProof(asking: Asking, { map, key }: KeyHistory, query: Query, now: number): ProofPlan {
  const at = momentIn(query);
  if (at !== undefined) requirePassed(asking, at, now);
  function* search(prover: Prover, recoveries: Recoveries, trail: Trail): Search {
    const changes = yield* around(trail, at, true);
    return textAnswer(yield* makeKeyProof(prover, { map, key, at, ...changes, recoveries }));
  }
  return {
    time: at !== undefined && "time" in at ? at.time : undefined,
    begin: (prover, recoveries) => search(prover, recoveries, trailIn(asking.past, { map, key })),
  };
}

function planExport({ state }: Past, { map, prefix }: MapHistory, query: Query, now: number): ProofPlan {
  const period = { map, prefix, ...periodIn(query), cursor: query.cursor };
  if (period.since > now) throw notYet("since", now);
  return {
    time: period.until <= now ? period.until - 1 : undefined,
    begin: (prover, recoveries) =>
      exportSearch(prover, {
        ...period,
        recoveries,
        lastChange: lastChangeOf(state, map),
        firstStamp: firstStamp(state),
      }),
  };
}

function* exportSearch(...asked: Parameters<typeof makeExportPage>): Search {
  try {
    return textAnswer(yield* makeExportPage(...asked));
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw malformed('The parameter "cursor" does not fit this export. Pass the one of its last page, or begin again.');
  }
}
