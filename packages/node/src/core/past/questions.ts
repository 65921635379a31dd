/**
 * Takes the questions about the past that the features ask for their clients. A question waits
 * until this node is current, and then joins the queue of histories or that of proofs.
 */

import { READ_AFTER } from "@sealane/wire/api";
import type { RoutedRequest } from "../../app/accept.js";
import { refuseBody } from "../../app/accept.js";
import { RequestError } from "../../base/errors.js";
import { isSerializable } from "../../base/query.js";
import type { Answering } from "../../base/request.js";
import { guard, refusal } from "../../base/request.js";
import { takesAnyData } from "../../base/tables.js";
import type { Feature, Listeners, Waiting, WaitingClient } from "../feature.js";
import type { NodeParts } from "../requests/node-parts.js";
import { EarlyQuestions } from "./early-questions.js";
import type { CommitState } from "./entry-finder.js";
import { KeptLinks } from "./kept-links.js";
import { KnownTrails } from "./landmarks.js";
import { momentIn } from "./parameters.js";
import { type Asking, NotYetError, type Past } from "./past.js";
import { Positions } from "./positions.js";
import { type Question, Searches } from "./searches.js";

/** Without this, a client could wait for ever at a node that is cut off. */
const HEARS_NO_NEWS = "This node knows no primary, so it does not hear what is committed. Watch at another node.";

/** An answer with its `own-end` is the same on every node. One that ends `now` is not. */
type End = "own-end" | "now";

export class Questions implements Feature {
  readonly proofs: Searches;
  readonly waiting: readonly Waiting[];
  readonly #histories: Searches;
  readonly #early: EarlyQuestions;
  readonly #parts: NodeParts;
  readonly #past: Past;
  readonly #keptLinks = new KeptLinks();

  constructor(parts: NodeParts) {
    const { log, entryReads } = parts;
    this.#parts = parts;
    const committed = { replica: log.replica, state: log.store.read("committed") };
    const positions = new Positions({
      state: committed.state,
      viewAt: (at) => log.replica.viewAt(at),
      serviceId: () => log.committedService.id,
    });
    this.#past = { ...committed, trails: new KnownTrails(), positions };
    this.#histories = new Searches("histories", log, entryReads);
    this.proofs = new Searches("proofs", log, entryReads);
    this.#early = new EarlyQuestions(parts.machine);
    this.waiting = [this.#histories, this.proofs, this.#early];
  }

  readonly on: Listeners = {
    flush: (_, nowMs) => {
      this.#histories.handleFlush(nowMs);
      this.proofs.handleFlush(nowMs);
    },
    commit: () => {
      this.#histories.handleCommit();
      this.proofs.handleCommit();
    },
  };

  /** @param questionOf - Called once this node is current. What it throws becomes the answer. */
  ask(
    request: RoutedRequest,
    client: WaitingClient,
    nowMs: number,
    questionOf: (asking: Asking) => Question,
    end = endOf(request, this.#past.replica),
  ): void {
    const { config, log, machine } = this.#parts;
    const { query } = request;
    const { answer, requireRight } = client;
    const timeOfDay = machine.agreedTime(nowMs);
    this.whenCurrent(request, end, answer, nowMs, () => {
      // A primary from before formats 3 may not tell its backups how far it has committed.
      const hasHeard = () => log.standing.role === "primary" || takesAnyData(log.store.read("committed"));
      const isCurrent = end === "now" && !isSerializable(query) && hasHeard();
      const lastSeqno = isCurrent ? log.lastTxId.seqno : undefined;
      const past = { ...this.#past, lastSeqno, readAfter: request.headers[READ_AFTER] };
      let question: Question;
      try {
        question = questionOf({ past, parts: this.#parts, keptLinks: this.#keptLinks, nowMs, timeOfDay });
      } catch (error) {
        // A time that has come already is refused for another reason, which no wait can fix.
        // Neither can a wait move the clock of a test.
        if (!(error instanceof NotYetError) || error.time <= timeOfDay || config.timeOfDayMs !== undefined) throw error;
        this.#early.add(error, client, nowMs, (atMs) => this.ask(request, client, atMs, questionOf, end));
        return;
      }
      if (query.watch === "true" && log.replica.primary === undefined)
        throw new RequestError("no-quorum", HEARS_NO_NEWS);
      const askedAt = log.replica.commitSeqno;
      // A question can wait, and can take many turns. Its reader may have lost the right meanwhile.
      const answerIfAllowed: Answering = (page) =>
        guard(answer, () => {
          if (page.status === 200 && log.replica.commitSeqno > askedAt) requireRight();
          answer(page);
        });
      const searches = query.proof === "true" ? this.proofs : this.#histories;
      searches.handleRequest(question, { ...client, answer: answerIfAllowed }, nowMs + config.timing.commitTimeoutMs);
    });
  }

  /** An answer that ends now must have every write that was answered before. */
  whenCurrent({ query, body }: RoutedRequest, end: End, answer: Answering, nowMs: number, run: () => void): void {
    const ready = (): void => guard(answer, run);
    if (isSerializable(query) || end === "own-end") {
      ready();
      return;
    }
    refuseBody(body); // now, because a question that waits would keep it in memory
    this.#parts.execution.whenNewest({ ready, refuse: (error) => answer(refusal(error)) }, nowMs);
  }
}

function endOf({ query, headers }: RoutedRequest, replica: CommitState): End {
  if (query.proof === "true") return "now"; // it also says whether a later change exists
  // Only the primary can tell a position that never was from one that this node has not got yet.
  const read = [query.after, headers[READ_AFTER]].map((position) => Number.parseInt(position?.split(".")[1] ?? "", 10));
  if (query.to === undefined) read.push(Number(query.from) - 1);
  if (read.some((at) => at > replica.commitSeqno)) return "now";
  if (query.to !== undefined || query.watch === "true") return "own-end";
  const moment = /^[1-9]\d{0,8}\.[1-9]\d{0,14}$/.test(query.at ?? "") ? momentIn(query) : undefined;
  return moment !== undefined && "txId" in moment && replica.status(moment.txId) === "committed" ? "own-end" : "now";
}
