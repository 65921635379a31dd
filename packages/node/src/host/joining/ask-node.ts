/** Sends one request to the API of another node, which may be gone. */
import { checkServerIdentity, type PeerCertificate } from "node:tls";
import type { NodeId } from "@sealane/wire";
import { parseErrorAnswer } from "@sealane/wire/api";
import { Agent, fetch } from "undici";
import { deadline } from "../shared/deadline.js";
import type { TlsIdentity } from "../shared/membership.js";
import { nodeIdIn } from "../shared/node-id-in.js";
import type { Problems } from "../shared/problems.js";

const TIMEOUT_MS = 3_000;
/** Large enough for a thousand nodes and as many members. */
const ANSWER_BYTES_MAX = 1024 * 1024;

export interface NodeTls {
  /** PEM. Only nodes that this service has endorsed can answer. */
  readonly serviceCertificate: string;
  /** Proves which node asks. */
  readonly identity: TlsIdentity | undefined;
}

interface NodeRequest {
  readonly method: string;
  readonly path: string;
  /** JSON. */
  readonly body?: string;
  readonly signal: AbortSignal;
  /** Hears why there is no valid answer. */
  readonly report?: { readonly to: Problems; readonly what: string };
}

export interface NodeAnswer {
  readonly isOk: boolean;
  readonly json: unknown;
  /** The node that answered. TLS has proven its key. Undefined if the runtime does not show it. */
  readonly from: NodeId | undefined;
  /** The header `date`. */
  readonly date: string | null;
}

/**
 * @param read - Gets the answer, which may be an error.
 * @returns undefined if there is no answer, or if `read` throws. The caller can ask again later.
 */
export async function askNode<T>(
  url: string,
  { serviceCertificate, identity }: NodeTls,
  { path, signal, report, ...request }: NodeRequest,
  read: (answer: NodeAnswer) => T,
): Promise<T | undefined> {
  let from: NodeId | undefined;
  const dispatcher = new Agent({
    connect: {
      ca: serviceCertificate,
      ...(identity && { cert: identity.certificate, key: identity.privateKey }),
      checkServerIdentity(host: string, certificate: PeerCertificate) {
        from = nodeIdIn(certificate.raw);
        return checkServerIdentity(host, certificate);
      },
    },
    maxResponseSize: ANSWER_BYTES_MAX,
  });
  try {
    const headers = request.body === undefined ? {} : { "content-type": "application/json" };
    const options = { ...request, headers, dispatcher, signal: deadline(signal, TIMEOUT_MS) };
    const response = await fetch(new URL(path, url), { ...options, redirect: "error" });
    const result = read({ isOk: response.ok, json: await response.json(), from, date: response.headers.get("date") });
    report?.to.worked(report.what);
    return result;
  } catch (cause) {
    if (!signal.aborted) report?.to.missed(report.what, cause);
    return undefined;
  } finally {
    await dispatcher.destroy();
  }
}

/** @returns the JSON of an answer. @throws an error with the message of a refusal. */
export function accepted({ isOk, json }: NodeAnswer): unknown {
  if (isOk) return json;
  throw new Error(parseErrorAnswer(json).error.message);
}
