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
import { refuseBody } from "../../../app/accept.js";
import { malformed, RequestError } from "../../../base/errors.js";
import { isSerializable } from "../../../base/query.js";
import { guard, jsonAnswer, refusal } from "../../../base/request.js";
import type { Feature, Handler } from "../../feature.js";
import { type Asker, type Search, type Searches, unreadable } from "../../past/searches.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { formerServices, SINGLE, serviceRotation } from "../../state/tables.js";

export function vouchingRoutes(
  parts: NodeParts,
  searches: Searches,
  signer: (nowMs: number) => ServiceSigner,
): NonNullable<Feature["routes"]> {
  const { config, log, execution } = parts;
  const { commitTimeoutMs } = config.timing;
  const ask = (search: Search, client: Asker, nowMs: number): void =>
    searches.handleRequest(
      { what: "the entries for this proof", begin: () => search },
      client,
      nowMs + commitTimeoutMs,
    );

  const consistency: Handler = {
    type: "later",
    run({ params, query, body }, client, nowMs) {
      const { answer } = client;
      const { form = "cose" } = query;
      if (form !== "json" && form !== "cose") throw malformed('The parameter "form" must be "json" or "cose".');
      const [from, to] = [params.txId, query.to].map((text) => (text === undefined ? undefined : parseTxId(text)));
      if (from !== undefined && to !== undefined && to.seqno < from.seqno)
        throw malformed('The parameter "to" must not name an earlier transaction than the path does.');
      const isCommitted = (txId: TxId | undefined) => txId === undefined || log.replica.status(txId) === "committed";
      const ready = (): void =>
        guard(answer, () => {
          const missing = [from, to].find((txId) => !isCommitted(txId));
          if (missing !== undefined)
            throw new RequestError("not-found", `Transaction ${formatTxId(missing)} is not committed in this ledger.`);
          const last = to?.seqno ?? log.replica.commitSeqno;
          const search = receiptSearch(config.suite, signer(nowMs), from?.seqno ?? last, last, form);
          ask(search, client, nowMs);
        });
      if (isSerializable(query) || (to !== undefined && isCommitted(from) && isCommitted(to))) return ready();
      refuseBody(body); // now, because a question that waits would keep it in memory
      // A node that is merely behind must not look like a service that has lost entries.
      execution.whenNewest({ ready, refuse: (error) => answer(refusal(error)) }, nowMs);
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
      const value = entry?.publicMaps.find(({ name }) => name === serviceRotation.name)?.writes[0]?.[1];
      pem = value && serviceRotation.value.decode(value).previous;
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
