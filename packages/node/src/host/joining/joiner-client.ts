/** Asks a service to let this node join, until its members have voted (docs/spec/ledger.md §12). */
import { setTimeout as delay } from "node:timers/promises";
import { type JoinedNetwork, type JoinRequest, parseErrorAnswer, parseJoinResponse } from "@sealane/wire/api";
import { Agent, fetch } from "undici";
import { deadline } from "../shared/deadline.js";
import { codeOf, NodeError } from "../shared/errors.js";
import type { TlsIdentity } from "../shared/membership.js";
import type { Problems } from "../shared/problems.js";
import { RELEASE } from "../shared/release.js";
import { runsFirstRelease } from "./first-release.js";

/** While the answer is "pending", the node asks again after this many ms. */
const POLL_MS = 250;
/** While there is no answer, the node waits longer each time, up to this many ms. */
const RETRY_MS_MAX = 5_000;
/** One request takes at most this many ms. */
const REQUEST_TIMEOUT_MS = 10_000;
/** The largest answer, in bytes. */
const ANSWER_BYTES_MAX = 4 * 1024 * 1024;

/** The error codes of OpenSSL and Node.js that mean that a server is not part of the service. */
export const WRONG_CERTIFICATE = /CERT|SELF_SIGNED|UNABLE_TO_VERIFY|SIGNATURE/;

export interface JoinOptions {
  /** `https://host:port` of any node of the service. */
  readonly url: string;
  /** PEM. Only servers that this service has endorsed are trusted. */
  readonly serviceCertificate: string;
  readonly identity: TlsIdentity;
  readonly request: JoinRequest;
  readonly signal: AbortSignal;
  /** Hears why the service cannot be asked. */
  readonly problems?: Problems | undefined;
}

/**
 * Asks until the members trust this node. It tries again after any error that is not listed here.
 * @returns the secrets of the service.
 * @throws NodeError `join-refused`, `snapshot-too-old`, `wrong-service`, `aborted`.
 */
export async function joinService(options: JoinOptions): Promise<JoinedNetwork> {
  const { serviceCertificate, identity, signal } = options;
  const dispatcher = new Agent({
    connect: { ca: serviceCertificate, cert: identity.certificate, key: identity.privateKey },
    maxResponseSize: ANSWER_BYTES_MAX,
  });
  try {
    let isOld: boolean | undefined;
    for (let retryMs = POLL_MS; ; ) {
      isOld ??= await runsFirstRelease(options.url, serviceCertificate, identity, signal);
      if (isOld) throw oldService(options.url);
      const answer = await ask(options, dispatcher);
      if (typeof answer === "object") return answer;
      retryMs = answer === "pending" ? POLL_MS : Math.min(retryMs * 2, RETRY_MS_MAX);
      await delay(retryMs, undefined, { signal });
    }
  } catch (cause) {
    if (signal.aborted) throw new NodeError("aborted", "The node was stopped before the service trusted it.");
    throw cause;
  } finally {
    await dispatcher.close();
  }
}

async function ask(options: JoinOptions, dispatcher: Agent): Promise<JoinedNetwork | "pending" | "unreachable"> {
  const signal = deadline(options.signal, REQUEST_TIMEOUT_MS);
  const what = `ask ${options.url} to let it join`;
  try {
    const response = await fetch(new URL(`/node/join?formats=${RELEASE.formats}`, options.url), {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify(options.request),
      dispatcher,
      signal,
    });
    const body: unknown = await response.json();
    if (response.ok) {
      const answer = parseJoinResponse(body);
      options.problems?.worked(what);
      return answer.status === "trusted" ? answer.network : "pending";
    }
    const { error } = parseErrorAnswer(body);
    if (error.retryable) throw new Error(error.message);
    const code = error.code === "startup-seqno-old" ? "snapshot-too-old" : "join-refused";
    throw new NodeError(code, `${options.url} refused this node: ${error.message}`);
  } catch (cause) {
    if (cause instanceof NodeError || options.signal.aborted) throw cause;
    const code = errorCode(cause);
    if (WRONG_CERTIFICATE.test(code)) throw wrongService(options.url, code);
    options.problems?.missed(what, cause);
    return "unreachable";
  }
}

function oldService(url: string): NodeError {
  const message =
    `${url} runs Sealane 0.1.0, which cannot work together with later releases. ` +
    "Stop all nodes of the service, upgrade all of them, and start them again. Then start this node again.";
  return new NodeError("join-refused", message);
}

/** The error codes of certificates that are not valid at the current time. */
const WRONG_TIME: Readonly<Record<string, string>> = {
  CERT_NOT_YET_VALID: "not valid yet",
  CERT_HAS_EXPIRED: "no longer valid",
};

/**
 * The error for a server with the wrong certificate.
 * @param code - An error code that matches `WRONG_CERTIFICATE`.
 */
export function wrongService(url: string, code: string): NodeError {
  const when = WRONG_TIME[code];
  const now = new Date().toISOString();
  const message =
    when === undefined
      ? `${url} does not belong to the service whose certificate was given (${code}). Check the URL and the certificate.`
      : `The certificate of ${url} is ${when} by this machine's clock, which says ${now}. Check the clock. If it is right, use the current service.pem of a node.`;
  return new NodeError("wrong-service", message);
}

/** The code of a connection error. `fetch` wraps such an error in another one. */
export function errorCode(error: unknown): string {
  return codeOf(error instanceof Error ? (error.cause ?? error) : error);
}
