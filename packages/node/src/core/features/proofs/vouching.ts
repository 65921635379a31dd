/**
 * What the service's current key says about its past: consistency receipts and the chain of
 * identities (docs/spec/node.md §5.6).
 */

import { type CryptoSuite, parseCertificate, pemDecode } from "@sealane/crypto";
import {
  type FormerIdentity,
  makeConsistencyReceipt,
  type ServiceSigner,
  signIdentities,
} from "@sealane/ledger/append";
import { base64, formatTxId, parseTxId, type TxId } from "@sealane/wire";
import { malformed, RequestError } from "../../../base/errors.js";
import { jsonAnswer, refusal } from "../../../base/request.js";
import { SINGLE } from "../../../base/tables.js";
import type { Feature, Handler } from "../../feature.js";
import type { Questions } from "../../past/questions.js";
import { type Asker, type Search, unreadable } from "../../past/searches.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { formerServices, serviceRotation, singleIn } from "../../state/tables.js";
import { serviceSigner } from "./proof-question.js";

export function vouchingRoutes(parts: NodeParts, questions: Questions): NonNullable<Feature["routes"]> {
  const { config, log } = parts;
  const { commitTimeoutMs } = config.timing;
  const ask = (search: Search, client: Asker, nowMs: number): void =>
    questions.proofs.handleRequest(
      { what: "the entries for this proof", begin: () => search },
      client,
      nowMs + commitTimeoutMs,
    );

  const consistency: Handler = {
    type: "later",
    run(request, client, nowMs) {
      const { params, query } = request;
      const { form = "cose" } = query;
      if (form !== "json" && form !== "cose") throw malformed('The parameter "form" must be "json" or "cose".');
      const [from, to] = [params.txId, query.to].map((text) => (text === undefined ? undefined : parseTxId(text)));
      if (from !== undefined && to !== undefined && to.seqno < from.seqno)
        throw malformed('The parameter "to" must not name an earlier transaction than the path does.');
      const isCommitted = (txId: TxId | undefined) => txId === undefined || log.replica.status(txId) === "committed";
      const end = to !== undefined && isCommitted(from) && isCommitted(to) ? "own-end" : "now";
      // A node that is merely behind must not look like a service that has lost entries.
      questions.whenCurrent(request, end, client.answer, nowMs, () => {
        const missing = [from, to].find((txId) => !isCommitted(txId));
        if (missing !== undefined)
          throw new RequestError("not-found", `Transaction ${formatTxId(missing)} is not committed in this ledger.`);
        const last = to?.seqno ?? log.replica.commitSeqno;
        ask(receiptSearch(config.suite, serviceSigner(parts, nowMs), from?.seqno ?? last, last, form), client, nowMs);
      });
    },
  };

  return {
    "GET /tx/:txId/consistency": { ...consistency, parameters: ["to", "form"] },
    "GET /node/root": { ...consistency, parameters: ["form"] },
    "GET /node/identities": {
      type: "later",
      run: (_, client, nowMs) => ask(identitiesSearch(parts), client, nowMs),
    },
  };
}

function* receiptSearch(suite: CryptoSuite, service: ServiceSigner, from: number, to: number, form: string): Search {
  if (to === 0) return refusal(new RequestError("no-quorum", "This node has not committed anything yet. Ask again."));
  const steps = makeConsistencyReceipt(suite, service, from, to);
  let step = steps.next();
  while (step.done !== true) {
    const signature = (yield { type: "signature", at: step.value })?.signature;
    if (signature === undefined) throw unreadable(step.value);
    step = steps.next(signature);
  }
  if (form === "json") return jsonAnswer(200, { receipt: base64(step.value) });
  return { status: 200, body: step.value, contentType: "application/cose" };
}

function* identitiesSearch({ config: { suite }, log }: NodeParts): Search {
  const { keyPair } = log.committedService;
  const committed = log.store.read("committed");
  const records = [...committed.map(formerServices).entries()].sort(([, a], [, b]) => a.until - b.until);
  const previous = committed.map(serviceRotation).get(SINGLE)?.previous;
  const former: FormerIdentity[] = [];
  for (const [index, [id, { until, cert }]] of records.entries()) {
    let pem = cert ?? (index === records.length - 1 ? previous : undefined);
    if (pem === undefined) {
      // The maps keep only the last change of the key. An earlier one is in its entry.
      const entry = yield { type: "entry", at: until + 1 };
      pem = entry && singleIn(entry.publicMaps, serviceRotation)?.previous;
    }
    former.push({
      id,
      last: { view: log.replica.viewAt(until), seqno: until },
      endedBy: cert === undefined ? "new-key" : "recovery",
      ...(pem !== undefined && { key: parseCertificate(suite, pemDecode("CERTIFICATE", pem)).publicKey.spki }),
    });
  }
  return jsonAnswer(200, signIdentities(suite, keyPair, former));
}
