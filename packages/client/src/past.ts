/** What the queries of the history and their proofs have in common. */

import { RECORDS_MAP } from "@sealane/verify/internal";
import { type Moment, type ReceiptCrypto, webCrypto } from "@sealane/verify/parts";
import { base64, equalBytes, errorCode, fieldsOf, formatTxId, parseTxId, utf8 } from "@sealane/wire";
import { isDate } from "@sealane/wire/internal";
import { endpointPath } from "./endpoint-path.js";
import { ClientError, malformed } from "./errors.js";
import type { At, Subject, TrustOptions } from "./evidence-types.js";
import type { CallRequest, Client } from "./interface.js";
import { recordPath } from "./requests.js";

export interface Trust {
  readonly crypto: ReceiptCrypto;
  readonly serviceCertificate: string;
}

/** @throws {ClientError} `malformed` if neither the client nor the options have a certificate. */
export function trustOf(client: Pick<Client, "serviceCertificate">, options: TrustOptions): Trust {
  const { serviceCertificate = client.serviceCertificate, crypto = webCrypto(globalThis.crypto.subtle) } = options;
  if (serviceCertificate === undefined) throw malformed("a proof needs the option `serviceCertificate`");
  return { crypto, serviceCertificate };
}

/** A node of an earlier release ignores the parameters, and sends a page of plain changes. */
export async function askPast(client: Client, path: string, request: CallRequest): Promise<unknown> {
  const answer = await client.call(`GET ${path}`, request);
  const { from, changes, transactions } = fieldsOf(answer);
  if (from === undefined || (changes ?? transactions) === undefined) return answer;
  throw badAnswer("this node has no proofs and no times. Upgrade the service");
}

/**
 * Asks for the current format of proofs, and then for those of earlier releases. A node of 0.3.0
 * records nothing, so the caller must look for the statement in the answer.
 */
export function askProof(
  client: Client,
  path: string,
  request: CallRequest,
  record = false,
  kind: "proof" | "export" | "state" = "proof",
): Promise<unknown> {
  const ask = (more?: CallRequest["query"]) =>
    askPast(client, path, { ...request, query: { ...request.query, proof: "true", ...more } });
  const inVersion = (proofVersion: string) => ask({ proofVersion, record: record ? "true" : undefined });
  const ifRefused = (earlier: (error: unknown) => Promise<unknown>) => (error: unknown) =>
    errorCode(error) === "malformed" ? earlier(error) : Promise.reject(error);
  const inVersion1 = (error: unknown): Promise<unknown> => {
    if (kind === "state") return Promise.reject(error);
    if (!record) return ask();
    // The node may have refused only to record, as for a period that is not over.
    return ask({ proofVersion: "2" }).then(
      () => Promise.reject(error),
      () => ask(),
    );
  };
  // The proof of a key is the same in versions 3 and 4.
  return (kind === "proof" ? inVersion("3") : inVersion("4").catch(ifRefused(() => inVersion("3"))))
    .catch(ifRefused(() => inVersion("2")))
    .catch(ifRefused(inVersion1));
}

export function notRecorded(): ClientError {
  return badAnswer("this node has not recorded its statement in the ledger. Upgrade the service");
}

/** The route under which members, and users whom `browse` allows, read any map. */
export function mapPath(map: string, question: "history?key64" | "changes?prefix64", bytes: Uint8Array): string {
  return `/node/maps/${encodeURIComponent(map)}/${question}=${encodeURIComponent(base64(bytes))}`;
}

export function isRecords(map: string, key: Uint8Array, asked: string): boolean {
  return map === RECORDS_MAP && equalBytes(key, utf8(asked));
}

export function historyPath(subject: Subject): string {
  if (typeof subject === "string") return `${recordPath(subject)}/history`;
  // The proof for a key named ":user" would be true, and of no use.
  if ("params" in fieldsOf(subject)) throw malformed("write the parameters into the path of the endpoint");
  return endpointPath(subject.endpoint);
}

export function momentText(at: At): string {
  if (typeof at !== "string") return textOf({ time: timeOf(at) });
  try {
    return textOf({ txId: parseTxId(at) });
  } catch (cause) {
    throw malformed('"at" is a Date, or the id of a transaction such as "2.17"', cause);
  }
}

export function timeOf(date: Date): number {
  if (isDate(date) && date.getTime() >= 0 && date.getUTCFullYear() <= 9999) return date.getTime();
  throw malformed("a time is a Date in the years 1970 to 9999");
}

export function textOf(moment: Moment): string {
  return "txId" in moment ? formatTxId(moment.txId) : new Date(moment.time).toISOString();
}

export function otherQuestion(what: string): ClientError {
  return new ClientError("bad-receipt", `a node sent the proof for another ${what}`, { retryable: false });
}

export function badAnswer(message: string, cause?: unknown): ClientError {
  return new ClientError("bad-answer", message, { retryable: false, cause });
}
