/** Makes the proof of a key's value, or a page of an export or a state (docs/spec/proofs.md). */

import { LedgerError } from "@sealane/ledger";
import {
  type Draft,
  draftKeyProof,
  type LaterLinks,
  lastTime,
  makeExportPage,
  makeKeyProof,
  makeRecordedExportPage,
  makeStatePage,
  type Prover,
  type ServiceSigner,
} from "@sealane/ledger/append";
import { seqno, type TxId } from "@sealane/wire";
import type { KeyHistory, MapHistory } from "../../../app/endpoint.js";
import { malformed, overloaded, RequestError } from "../../../base/errors.js";
import { isSerializable } from "../../../base/query.js";
import { formatsIn, takesAnyData } from "../../../base/tables.js";
import type { Moment } from "../../past/key-history.js";
import type { Query } from "../../past/parameters.js";
import { isTrue, momentIn, periodIn } from "../../past/parameters.js";
import type { Asking } from "../../past/past.js";
import { latestTime, NotYetError, requirePassed, textAnswer } from "../../past/past.js";
import type { Question, Search } from "../../past/searches.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { formerServices } from "../../state/tables.js";
import { type RecordingPlan, recording, UPGRADE } from "./recording.js";
import { keySubject, prefixSubject } from "./subject.js";

const PROOF_VERSION = "4";
const NO_VERSION = 'Leave out the parameter "proofVersion".';

/** What the service signs in a receipt in COSE form. */
const SIGNATURE_SUBJECT = "sealane/ledger/signature";

/** A recording may begin this long before the time that it is about, and then waits for it. */
const EARLY_MS_MAX = 1_500;

/** Undefined asks for version 1, which names none. */
type Recoveries = readonly TxId[] | undefined;

interface ProofPlan {
  /** The proof says that it has all changes up to this time. */
  readonly time: number | undefined;
  /** Must read the committed state at once, because the prover names that commit. */
  begin(prover: Prover, recoveries: Recoveries): Search;
}

/** @throws RequestError `malformed`, `not-found`. */
export function proofQuestion(asking: Asking, history: KeyHistory | MapHistory, asked: Query): Question {
  const { parts, past } = asking;
  const { log } = parts;
  const { proofVersion = PROOF_VERSION } = asked;
  const query: Query = { ...asked, proofVersion };
  if (!/^[1-4]$/.test(proofVersion)) throw malformed('The parameter "proofVersion" must be 1, 2, 3 or 4.');
  const isState = "prefix" in history && query.at !== undefined;
  if (isTrue(query, "record") || isState) {
    if (proofVersion === "1")
      throw malformed(`Version 1 of proofs has no "${isState ? "at" : "record"}" here. ${NO_VERSION}`);
    return recordedQuestion(asking, history, query);
  }
  // A node that has not asked the others may be far behind. It vouches only for what it has seen.
  const now = (isSerializable(query) ? lastTime(past.state) : undefined) ?? latestTime(asking);
  const plan =
    "prefix" in history ? planExport(asking, history, query, now) : planKeyProof(asking, history, query, now);
  const written = log.lastTxId.seqno;
  return {
    what: "the entries for this proof",
    begin() {
      if (log.replica.commitSeqno === 0)
        throw new RequestError("no-quorum", "This node has not committed anything yet. Ask again.");
      // Writes that are under way may have an earlier time, so the proof waits for them.
      const isFresh = plan.time !== undefined && plan.time >= (lastTime(past.state) ?? 0);
      if (isFresh && log.replica.commitSeqno < Math.min(written, log.lastTxId.seqno)) return undefined;
      const prover = proverOf(asking, now);
      return proofVersion === "1"
        ? explainingSize(plan.begin(prover, undefined))
        : plan.begin(prover, recoveriesOf(parts));
    },
  };
}

function recordedQuestion(asking: Asking, history: KeyHistory | MapHistory, query: Query): Question {
  const committed = asking.parts.log.store.read("committed");
  if (!takesAnyData(committed))
    throw malformed(`This service uses formats ${formatsIn(committed)}, which have no statements. ${UPGRADE}`);
  const plan =
    "prefix" in history
      ? (query.at === undefined ? planRecordedExport : planState)(asking, history, query)
      : planRecordedProof(asking, history, query);
  return {
    what: "the entries for this proof",
    begin: () => recording(asking, plan, (now) => proverOf(asking, now)),
  };
}

function proverOf({ parts, nowMs }: Asking, now: number): Prover {
  const { config, log } = parts;
  const service = serviceSigner(parts, nowMs);
  return { suite: config.suite, secrets: log.state.secrets.current, service, committed: log.committedTxId, now };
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
    throw new RequestError("too-large", `A value is too large for version 1 of proofs. ${NO_VERSION}`);
  }
}

export function serviceSigner({ log, machine }: NodeParts, nowMs: number): ServiceSigner {
  const { keyPair, id: issuer } = log.committedService;
  return { keyPair, issuer, subject: SIGNATURE_SUBJECT, issuedAt: Math.floor(machine.agreedTime(nowMs) / 1_000) };
}

function planKeyProof(asking: Asking, history: KeyHistory, query: Query, now: number): ProofPlan {
  const at = momentIn(query);
  if (at !== undefined) requirePassed(asking, at, now);
  function* search(prover: Prover, recoveries: Recoveries, subject: ReturnType<typeof keySubject>): Search {
    return textAnswer(yield* makeKeyProof(prover, { ...(yield* subject), recoveries }));
  }
  return {
    time: at !== undefined && "time" in at ? at.time : undefined,
    begin: (prover, recoveries) => search(prover, recoveries, keySubject(asking, history, query, { at })),
  };
}

function planExport(asking: Asking, history: MapHistory, query: Query, now: number): ProofPlan {
  const period = { ...periodIn(query), cursor: query.cursor };
  if (period.since > now) throw new NotYetError("since", period.since, now);
  function* search(prover: Prover, recoveries: Recoveries, subject: ReturnType<typeof prefixSubject>): Search {
    return textAnswer(yield* explainingCursor(makeExportPage(prover, { ...period, ...(yield* subject), recoveries })));
  }
  return {
    time: period.until <= now ? period.until - 1 : undefined,
    begin: (prover, recoveries) => search(prover, recoveries, prefixSubject(asking, history, query, period)),
  };
}

function planRecordedProof(asking: Asking, history: KeyHistory, query: Query): RecordingPlan {
  const at = momentIn(query);
  if (at !== undefined) requireNearlyPassed(asking, at);
  return {
    until: at !== undefined && "time" in at ? at.time + 1 : undefined,
    *begin(prover) {
      const recoveries = recoveriesOf(asking.parts);
      // A statement about the present ends before the current ms, whose changes the proof shows.
      const subject = yield* keySubject(asking, history, query, { at, from: at ?? { time: prover.now - 1 } });
      return yield* draftKeyProof(prover, { ...subject, recoveries });
    },
  };
}

function planRecordedExport(asking: Asking, history: MapHistory, query: Query): RecordingPlan {
  const period = { ...periodIn(query), cursor: query.cursor };
  if (period.until > latestTime(asking) + EARLY_MS_MAX)
    throw new NotYetError("until", period.until, latestTime(asking));
  return {
    until: period.until,
    *begin(prover) {
      const recoveries = recoveriesOf(asking.parts);
      const subject = yield* prefixSubject(asking, history, query, period);
      return yield* explainingCursor(makeRecordedExportPage(prover, { ...period, ...subject, recoveries }));
    },
  };
}

function planState(asking: Asking, history: MapHistory, query: Query): RecordingPlan {
  const { parts, keptLinks, nowMs } = asking;
  const moment = momentIn(query);
  if (moment === undefined || "txId" in moment)
    throw malformed('A state needs a time in the parameter "at", such as 2026-03-01T12:00:00Z.');
  const period = ["since", "until"].find((name) => query[name] !== undefined);
  if (period !== undefined) throw malformed(`The parameter "${period}" does not go with "at". Leave it out.`);
  if (query.record === "false") throw malformed('A state is always recorded. Leave out the parameter "record".');
  requireNearlyPassed(asking, moment);
  const state = parts.log.store.read("committed");
  const question = { at: moment.time, cursor: query.cursor, state, listMap: state.entries.bind(state) };

  function* begin(prover: Prover): Search<string | Draft> {
    const subject = yield* prefixSubject(asking, history, query, { time: question.at });
    const taken: { id?: string; links?: LaterLinks } = {};
    const linksFor = (id: string): LaterLinks => Object.assign(taken, { id, links: keptLinks.take(id) }).links;
    const page = yield* explainingCursor(
      makeStatePage(prover, { ...question, ...subject, recoveries: recoveriesOf(parts), linksFor }),
    );
    const { id = "", links } = taken;
    if (typeof page === "string" && links !== undefined && !keptLinks.keep(id, links, nowMs) && links.hasScanned)
      throw overloaded("This node makes too many states at once.");
    return page;
  }
  return { until: moment.time + 1, needsLaterEntry: true, begin };
}

function requireNearlyPassed(asking: Asking, moment: Moment): void {
  const now = latestTime(asking);
  const isSoon = "time" in moment && moment.time < now + EARLY_MS_MAX;
  requirePassed(asking, moment, isSoon ? moment.time : now);
}

function* explainingCursor<Page>(search: Search<Page>): Search<Page> {
  try {
    return yield* search;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw malformed('The parameter "cursor" does not fit this export. Pass the one of its last page, or begin again.');
  }
}
