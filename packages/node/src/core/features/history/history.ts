/** What a node shows of its committed past: status, entries, maps, receipts and proofs. */
import type { ServiceSigner } from "@sealane/ledger/append";
import { parseTxId, type Seqno } from "@sealane/wire";
import type { TxStatusResponse } from "@sealane/wire/api";
import { type RoutedRequest, refuseBody } from "../../../app/accept.js";
import type { HistoryRoute } from "../../../app/app.js";
import { malformed, RequestError } from "../../../base/errors.js";
import { isSerializable } from "../../../base/query.js";
import { type Answering, guard, refusal } from "../../../base/request.js";
import type { Feature, Route, WaitingClient } from "../../feature.js";
import { KnownTrails } from "../../past/landmarks.js";
import { type Question, Searches } from "../../past/searches.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { mapRoutes } from "../maps/maps.js";
import { Receipts } from "../proofs/receipts.js";
import { vouchingRoutes } from "../proofs/vouching.js";
import { type Asking, endpointQuestion, hasOwnEnd, watchedQuery } from "./endpoint-question.js";
import { entriesQuery, entryQuery, type Past } from "./history-query.js";

/**
 * Append the receipt (JSON, UTF-8) to the file of the snapshot at `seqno`, and keep the file for
 * good. Then hand in `snapshot-stored`. `evidence` is the entry that proves the snapshot.
 */
export interface SnapshotCommittedOutput {
  readonly type: "snapshot-committed";
  readonly seqno: Seqno;
  readonly evidence: Seqno;
  readonly receipt: Uint8Array;
}

/** What the service signs in a receipt in COSE form. */
const SIGNATURE_SUBJECT = "sealane/ledger/signature";
/** Without this, a client could wait for ever at a node that is cut off. */
const HEARS_NO_NEWS = "This node knows no primary, so it does not hear what is committed. Watch at another node.";

export function past(parts: NodeParts<SnapshotCommittedOutput>): Feature {
  const { config, outputs, log, entryReads, execution } = parts;
  const { shownMaps, routes } = config.app;
  const { commitTimeoutMs } = config.timing;
  const receipts = new Receipts(log, entryReads);
  const histories = new Searches("histories", log, entryReads);
  const proofs = new Searches("proofs", log, entryReads);
  const known: Past = { replica: log.replica, state: log.store.read("committed"), trails: new KnownTrails() };
  const signer = (nowMs: number) => serviceSigner(parts, nowMs);

  const askNow = (question: Question, { query }: RoutedRequest, client: WaitingClient, nowMs: number): void => {
    const { answer, requireRight } = client;
    if (query.watch === "true" && log.replica.primary === undefined) throw new RequestError("no-quorum", HEARS_NO_NEWS);
    const askedAt = log.replica.commitSeqno;
    // A question can wait, and can take many turns. Its reader may have lost the right meanwhile.
    const answerIfAllowed: Answering = (page) =>
      guard(answer, () => {
        if (page.status === 200 && log.replica.commitSeqno > askedAt) requireRight();
        answer(page);
      });
    const searches = query.proof === "true" ? proofs : histories;
    searches.handleRequest(question, { ...client, answer: answerIfAllowed }, nowMs + commitTimeoutMs);
  };

  /** An answer that ends now must have every write that was answered before. */
  const whenCurrent = (run: () => void, { query, body }: RoutedRequest, answer: Answering, nowMs: number): void => {
    const ready = (): void => guard(answer, run);
    if (isSerializable(query) || hasOwnEnd(query, log.replica)) {
      ready();
      return;
    }
    refuseBody(body); // now, because a question that waits would keep it in memory
    execution.whenNewest({ ready, refuse: (error) => answer(refusal(error)) }, nowMs);
  };

  const ask = (question: () => Question, request: RoutedRequest, client: WaitingClient, nowMs: number): void =>
    whenCurrent(() => askNow(question(), request, client, nowMs), request, client.answer, nowMs);

  const askingAt = (nowMs: number): Asking => ({
    past: known,
    parts,
    signer: () => signer(nowMs),
    now: parts.machine.agreedTime(nowMs),
  });

  const historyEndpoint = (route: HistoryRoute): Route => ({
    ...route,
    type: "later",
    run(request, client, nowMs) {
      const { query, used } = watchedQuery(request.query);
      const wanted = () => execution.historyOf(route, { ...request, query }, nowMs);
      const asking = askingAt(nowMs);
      const question = () => endpointQuestion(asking, wanted(), request.query, used);
      ask(question, request, { ...client, requireRight: wanted }, nowMs);
    },
  });

  return {
    waiting: [receipts, histories, proofs],
    endpoints: routes.flatMap((route) => (route.type === "history" ? historyEndpoint(route) : [])),
    routes: {
      ...vouchingRoutes(parts, proofs, signer),
      ...mapRoutes(parts, { ask, askingAt, whenCurrent }),
      "GET /tx": {
        type: "later",
        parameters: ["from", "to", "limit", "order", "watch"],
        run: (request, client, nowMs) =>
          ask(() => entriesQuery(known, request.query, shownMaps), request, client, nowMs),
      },
      "GET /tx/:txId": {
        type: "local",
        run: ({ params: { txId = "" } }): TxStatusResponse => ({ txId, status: log.replica.status(parseTxId(txId)) }),
      },
      "GET /tx/:txId/entry": {
        type: "later",
        run(request, client, nowMs) {
          isSerializable(request.query); // Both values mean the same for one entry, but others are refused.
          askNow(entryQuery(known, parseTxId(request.params.txId ?? ""), shownMaps), request, client, nowMs);
        },
      },
      "GET /tx/:txId/receipt": {
        type: "later",
        parameters: ["form"],
        run: ({ params: { txId = "" }, query }, { answer }, nowMs) =>
          receipts.handleRequest(parseTxId(txId), signerOf(parts, query.form, nowMs), answer, nowMs + commitTimeoutMs),
      },
    },
    on: {
      flush() {
        histories.handleFlush();
        proofs.handleFlush();
      },
      commit() {
        receipts.handleCommit();
        histories.handleCommit();
        proofs.handleCommit();
      },
      // The host keeps a snapshot only with a receipt for the snapshot's evidence.
      "snapshot-proven"({ seqno, evidence }, nowMs) {
        const answer: Answering = ({ status, body: receipt }) => {
          if (status === 200) outputs.push({ type: "snapshot-committed", seqno, evidence: evidence.seqno, receipt });
          else log.snapshots.handleNoReceipt(seqno);
        };
        guard(answer, () => receipts.handleRequest(evidence, undefined, answer, nowMs + commitTimeoutMs));
      },
    },
  };
}

/** Who signs a receipt in this form. A receipt in JSON has the signature of a node. */
function signerOf(parts: NodeParts, form = "json", nowMs: number): ServiceSigner | undefined {
  if (form === "json") return undefined;
  if (form !== "cose") throw malformed('The parameter "form" must be "json" or "cose".');
  return serviceSigner(parts, nowMs);
}

function serviceSigner({ log, machine }: NodeParts, nowMs: number): ServiceSigner {
  const { keyPair, id: issuer } = log.committedService;
  return { keyPair, issuer, subject: SIGNATURE_SUBJECT, issuedAt: Math.floor(machine.timeOfDay(nowMs) / 1_000) };
}
