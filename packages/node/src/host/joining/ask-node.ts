/** Sends one request to the API of another node, which may be gone. */
import { Agent, fetch } from "undici";
import { deadline } from "../shared/deadline.js";
import type { TlsIdentity } from "../shared/membership.js";

const TIMEOUT_MS = 3_000;
/** Large enough for the state of a thousand nodes. */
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
}

/**
 * @param read - Gets the JSON of the answer, which may be an error.
 * @returns undefined if there is no answer, or if `read` throws. The caller can ask again later.
 */
export async function askNode<T>(
  url: string,
  { serviceCertificate, identity }: NodeTls,
  { path, signal, ...request }: NodeRequest,
  read: (json: unknown) => T,
): Promise<T | undefined> {
  const dispatcher = new Agent({
    connect: { ca: serviceCertificate, ...(identity && { cert: identity.certificate, key: identity.privateKey }) },
    maxResponseSize: ANSWER_BYTES_MAX,
  });
  try {
    const headers = request.body === undefined ? {} : { "content-type": "application/json" };
    const options = { ...request, headers, dispatcher, signal: deadline(signal, TIMEOUT_MS) };
    const response = await fetch(new URL(path, url), { ...options, redirect: "error" });
    return read(await response.json());
  } catch {
    return undefined;
  } finally {
    await dispatcher.destroy();
  }
}
