/**
 * The HTTPS client with which a node asks others. It trusts only servers of its own service.
 *
 * It does not use `fetch`, whose streams detach an ArrayBuffer. The first time that happens, V8
 * discards all optimised code that reads a typed array, and compiles slower code from then on.
 */

import type { IncomingMessage } from "node:http";
import type { Agent, RequestOptions } from "node:https";
import { clearTimeout, setTimeout } from "node:timers";
import { concatBytes, errorCode, fromUtf8 } from "@sealane/wire";
import { parseErrorAnswer } from "@sealane/wire/api";
import type { Clock } from "../shared/clock.js";
import { deadline } from "../shared/deadline.js";
import { type Environment, type NodeRequest, type NodeResponse, systemEnvironment } from "../shared/environment.js";
import { NodeError } from "../shared/errors.js";
import type { TlsIdentity } from "../shared/keyring.js";
import type { Problems } from "../shared/problems.js";
import type { StandIns } from "../shared/stand-ins.js";

const TIMEOUT_MS = 3_000;
const CONNECT_MS_MAX = 10_000;
/** An unused connection ends after this time, which is before its server would end it. */
const IDLE_MS = 4_000;
/** A backup redirects to the primary, which may have changed meanwhile. */
const REDIRECTS_MAX = 5;
/** Large enough for a thousand nodes and as many members. */
const ANSWER_BYTES_MAX = 1024 * 1024;
/** The error codes of OpenSSL and Node.js that mean that a server is not part of the service. */
const WRONG_CERTIFICATE = /CERT|SELF_SIGNED|UNABLE_TO_VERIFY|SIGNATURE/;
/** The error codes of certificates that are not valid at the current time. */
const WRONG_TIME: Readonly<Record<string, string>> = {
  CERT_NOT_YET_VALID: "not valid yet",
  CERT_HAS_EXPIRED: "no longer valid",
};

export interface Asker {
  /** PEM. Only nodes that this service has endorsed can answer. */
  readonly serviceCertificate: string;
  /** Proves which node asks. Not every service answers strangers. */
  readonly identity?: TlsIdentity;
  readonly signal: AbortSignal;
  /** Hears why there is no valid answer. */
  readonly problems?: Problems | undefined;
  readonly standIns?: StandIns | undefined;
  /** Default: that of this machine. */
  readonly environment?: Environment | undefined;
}

export function environmentOf({ environment }: Asker): Environment {
  return environment ?? systemEnvironment;
}

export interface NodeAnswer {
  readonly status: number;
  readonly json: unknown;
  /** The certificate that TLS has proven, DER. Undefined if the runtime does not show it. */
  readonly certificate: Uint8Array | undefined;
  /** The header `date`. */
  readonly date: string | null;
}

/** Requests that follow each other share a connection. */
export class NodeClient {
  readonly clock: Clock;
  readonly #asker: Asker;
  readonly #answerBytesMax: number;
  #agent: Agent | undefined;
  #isDestroyed = false;
  /** The certificate of the last server. */
  #seen: Uint8Array | undefined;

  /** @param answerBytesMax - Applies to `ask`. The caller of `request` limits what it reads. */
  constructor(asker: Asker, answerBytesMax = ANSWER_BYTES_MAX) {
    this.clock = environmentOf(asker).clock;
    this.#asker = asker;
    this.#answerBytesMax = answerBytesMax;
  }

  /** Sends a `POST` if there is a body, and otherwise a `GET`. A backup may redirect it. */
  async ask(url: URL, signal: AbortSignal, body?: object, redirectsMax = REDIRECTS_MAX): Promise<NodeAnswer> {
    const post = body && { headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
    const answer = await this.request(url, { method: post ? "POST" : "GET", signal, ...post });
    const { statusCode: status = 0, headers } = answer;
    const bytes = await wholeBody(answer, this.#answerBytesMax);
    if ((status !== 307 && status !== 308) || headers.location === undefined)
      return { status, json: JSON.parse(fromUtf8(bytes)), certificate: this.#seen, date: headers.date ?? null };
    if (redirectsMax === 0) throw new Error("the answer is an unexpected redirect");
    return this.ask(new URL(headers.location, url), signal, body, redirectsMax - 1);
  }

  request(url: URL, request: NodeRequest): Promise<NodeResponse> {
    const { environment, identity } = this.#asker;
    return environment?.request?.(url, request, identity?.certificate) ?? this.#overHttps(url, request);
  }

  async #overHttps(url: URL, { method, headers, body, signal }: NodeRequest): Promise<IncomingMessage> {
    // A ledger inside a program never needs TLS, which takes long to load.
    const [https, tls] = await Promise.all([import("node:https"), import("node:tls")]);
    signal.throwIfAborted();
    if (this.#isDestroyed) throw new Error("the node is stopping");
    if (url.protocol !== "https:") throw new Error(`${url.origin} does not use HTTPS`);
    const { serviceCertificate, identity, standIns } = this.#asker;
    const target = { host: url.hostname.replace(/^\[|\]$/g, ""), port: Number(url.port || 443) };
    // A resumed session would show no certificate.
    this.#agent ??= new https.Agent({ keepAlive: true, timeout: IDLE_MS, maxCachedSessions: 0 });
    const options: RequestOptions = {
      ...(standIns?.of(target) ?? target),
      ...(identity && { cert: identity.certificate, key: identity.privateKey }),
      agent: this.#agent,
      method,
      path: url.pathname + url.search,
      headers: { ...headers, host: url.host },
      ca: serviceCertificate,
      rejectUnauthorized: true,
      checkServerIdentity: (_, certificate) => {
        this.#seen = certificate.raw;
        return tls.checkServerIdentity(target.host, certificate);
      },
    };
    return new Promise((resolve, reject) => {
      let answer: IncomingMessage | undefined;
      const request = https.request(options, (given) => {
        answer = given.on("error", () => {}); // Its reader gets the error, if it has one.
        resolve(answer);
      });
      const abort = (): void => void (answer ?? request).destroy(signal.reason);
      const giveUp = (): void =>
        void request.destroy(Object.assign(new Error("the connection timed out"), { code: "ETIMEDOUT" }));
      const connecting = setTimeout(giveUp, CONNECT_MS_MAX).unref();
      signal.addEventListener("abort", abort);
      request.on("error", reject).on("close", () => {
        clearTimeout(connecting);
        signal.removeEventListener("abort", abort);
        reject(new Error("the connection was closed"));
      });
      request.end(body, () => clearTimeout(connecting));
    });
  }

  /** Ends all connections and their requests. */
  destroy(): void {
    this.#isDestroyed = true;
    this.#agent?.destroy();
  }
}

/** @throws as soon as more than `bytesMax` bytes have come. */
export async function wholeBody(pieces: AsyncIterable<Uint8Array>, bytesMax: number): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  let bytes = 0;
  for await (const piece of pieces) {
    bytes += piece.length;
    if (bytes > bytesMax) throw new Error("the answer is too long");
    parts.push(piece);
  }
  return concatBytes(...parts);
}

/**
 * Sends one request to a node, which may be gone.
 * @param request.what - Names the work for `Problems`. Without it, nobody hears of a failure.
 * @returns undefined if there is no answer, or if `read` throws. The caller can ask again later.
 */
export async function askNode<T>(
  url: string,
  asker: Asker,
  { path, body, what }: { readonly path: string; readonly body?: object; readonly what?: string },
  read: (answer: NodeAnswer) => T,
): Promise<T | undefined> {
  const client = new NodeClient(asker);
  try {
    const result = read(
      await client.ask(new URL(path, url), deadline(asker.signal, TIMEOUT_MS, environmentOf(asker).clock), body, 0),
    );
    if (what !== undefined) asker.problems?.worked(what);
    return result;
  } catch (cause) {
    if (what !== undefined && !asker.signal.aborted) asker.problems?.missed(what, cause);
    return undefined;
  } finally {
    client.destroy();
  }
}

/** @returns the JSON of an answer. @throws an error with the message of a refusal. */
export function accepted({ status, json }: NodeAnswer): unknown {
  if (status < 300) return json;
  throw new Error(parseErrorAnswer(json).error.message);
}

/** @throws NodeError `wrong-service` if a request failed because of the server's certificate. */
export function refuseWrongService(url: string, cause: unknown): void {
  const code = errorCode(cause) ?? "";
  if (!WRONG_CERTIFICATE.test(code)) return;
  const when = WRONG_TIME[code];
  const now = new Date().toISOString();
  const message =
    when === undefined
      ? `${url} does not belong to the service whose certificate was given (${code}). Check the URL and the certificate.`
      : `The certificate of ${url} is ${when} by this machine's clock, which says ${now}. Check the clock. If it is right, use the current service.pem of a node.`;
  throw new NodeError("wrong-service", message);
}
