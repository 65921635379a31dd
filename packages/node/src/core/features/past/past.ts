/** What a node shows of committed transactions: status, entries, histories and receipts. */
import type { ServiceSigner } from "@sealane/ledger/append";
import { parseTxId, type Seqno } from "@sealane/wire";
import type { TxStatusResponse } from "@sealane/wire/api";
import { type RoutedRequest, refuseBody } from "../../../app/accept.js";
import type { HistoryRoute } from "../../../app/app.js";
import { malformed, RequestError } from "../../../base/errors.js";
import { isSerializable } from "../../../base/query.js";
import { type Answering, guard, refusal } from "../../../base/request.js";
import type { Feature, Route, WaitingClient } from "../../feature.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { Histories } from "./histories.js";
import { changesQuery, entriesQuery, entryQuery, type HistoryQuery } from "./history-query.js";
import { Receipts } from "./receipts.js";
import { Searches } from "./searches.js";
import { vouchingRoutes } from "./vouching.js";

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
  const histories = new Histories(log, entryReads);
  const searches = new Searches(log, entryReads);

  const askNow = (question: HistoryQuery, client: WaitingClient, nowMs: number): void => {
    const { id, remoteAddress, answer, requireRight } = client;
    if (question.watchedFrom !== undefined && log.replica.primary === undefined) {
      throw new RequestError("no-quorum", HEARS_NO_NEWS);
    }
    const askedAt = log.replica.commitSeqno;
    // A page can wait for later entries. Its reader may have lost the right meanwhile.
    const answerIfAllowed: Answering = (page) =>
      guard(answer, () => {
        if (page.status === 200 && log.replica.commitSeqno > askedAt) requireRight();
        answer(page);
      });
    histories.handleRequest(id, question, answerIfAllowed, nowMs + commitTimeoutMs, remoteAddress);
  };

  /** A range that ends now must have every write that was answered before. */
  const askRange = (question: () => HistoryQuery, request: RoutedRequest, client: WaitingClient, nowMs: number) => {
    const { query, body } = request;
    const { answer } = client;
    const ready = (): void => guard(answer, () => askNow(question(), client, nowMs));
    if (isSerializable(query) || query.to !== undefined || query.watch === "true") return ready();
    refuseBody(body); // now, because a question that waits would keep it in memory
    execution.whenNewest({ ready, refuse: (error) => answer(refusal(error)) }, nowMs);
  };

  const historyEndpoint = (route: HistoryRoute): Route => ({
    ...route,
    type: "later",
    run(request, client, nowMs) {
      const wanted = () => execution.historyOf(route, request, nowMs);
      askRange(() => changesQuery(wanted(), request.query), request, { ...client, requireRight: wanted }, nowMs);
    },
  });

  return {
    waiting: [receipts, histories, searches],
    endpoints: routes.flatMap((route) => (route.type === "history" ? historyEndpoint(route) : [])),
    routes: {
      ...vouchingRoutes(parts, searches, (nowMs) => serviceSigner(parts, nowMs)),
      "GET /tx": {
        type: "later",
        parameters: ["from", "to", "limit", "order", "watch"],
        run: (request, client, nowMs) => askRange(() => entriesQuery(request.query, shownMaps), request, client, nowMs),
      },
      "GET /tx/:txId": {
        type: "local",
        run: ({ params: { txId = "" } }): TxStatusResponse => ({ txId, status: log.replica.status(parseTxId(txId)) }),
      },
      "GET /tx/:txId/entry": {
        type: "later",
        run({ params: { txId = "" }, query }, client, nowMs) {
          isSerializable(query); // Both values mean the same for one entry, but others are refused.
          askNow(entryQuery(parseTxId(txId), shownMaps), client, nowMs);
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
        searches.handleFlush();
      },
      commit() {
        receipts.handleCommit();
        histories.handleCommit();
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
