/** The HTTPS client with which a node asks others. It trusts only servers of its own service. */
import type { PeerCertificate } from "node:tls";
import { errorCode, fieldsOf } from "@sealane/wire";
import { parseErrorAnswer } from "@sealane/wire/api";
import type { Agent, buildConnector, Dispatcher } from "undici";
import { deadline } from "../shared/deadline.js";
import { NodeError } from "../shared/errors.js";
import type { TlsIdentity } from "../shared/keyring.js";
import type { Problems } from "../shared/problems.js";
import type { StandIns } from "../shared/stand-ins.js";

const TIMEOUT_MS = 3_000;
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
}

export interface NodeAnswer {
  readonly status: number;
  readonly json: unknown;
  /** The certificate that TLS has proven, DER. Undefined if the runtime does not show it. */
  readonly certificate: Uint8Array | undefined;
  /** The header `date`. */
  readonly date: string | null;
}

/** It keeps its connections until `destroy`. */
export class NodeClient {
  readonly #agent: Promise<Agent>;
  /** The certificate of the last server. */
  #seen: Uint8Array | undefined;

  /** @param maxResponseSize - In bytes. -1 if the caller limits what it reads. */
  constructor(asker: Asker, maxResponseSize = ANSWER_BYTES_MAX) {
    this.#agent = this.#newAgent(asker, maxResponseSize);
  }

  /** Sends a `POST` if there is a body, and otherwise a `GET`. A backup may redirect it. */
  async ask(
    url: URL,
    signal: AbortSignal,
    body?: object,
    redirect: "follow" | "error" = "follow",
  ): Promise<NodeAnswer> {
    const post = body && {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify(body),
    };
    const { fetch } = await import("undici");
    const response = await fetch(url, { ...post, dispatcher: await this.#agent, signal, redirect });
    const { status, headers } = response;
    return { status, json: await response.json(), certificate: this.#seen, date: headers.get("date") };
  }

  async request(options: Dispatcher.RequestOptions): Promise<Dispatcher.ResponseData> {
    return (await this.#agent).request(options);
  }

  /** Lets its requests end first. */
  async close(): Promise<void> {
    await (await this.#agent).close();
  }

  async destroy(): Promise<void> {
    await (await this.#agent).destroy();
  }

  /** undici takes long to load, and a node without peers never needs it. */
  async #newAgent({ serviceCertificate, identity, standIns }: Asker, maxResponseSize: number): Promise<Agent> {
    const [undici, { checkServerIdentity }] = await Promise.all([import("undici"), import("node:tls")]);
    const check = (host: string, certificate: PeerCertificate) => {
      this.#seen = certificate.raw;
      return checkServerIdentity(host, certificate);
    };
    const own = identity && { cert: identity.certificate, key: identity.privateKey };
    const tls = { ca: serviceCertificate, ...own, checkServerIdentity: check };
    const toStandIn: buildConnector.connector | undefined =
      standIns &&
      ((target, callback) => {
        const { host, port } = standIns.of({ host: target.hostname, port: Number(target.port || 443) });
        const connect = undici.buildConnector({
          ...tls,
          checkServerIdentity: (_, shown) => check(target.hostname, shown),
        });
        connect({ ...target, hostname: host, port: `${port}` }, callback);
      });
    return new undici.Agent({ connect: toStandIn ?? tls, maxResponseSize });
  }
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
    const result = read(await client.ask(new URL(path, url), deadline(asker.signal, TIMEOUT_MS), body, "error"));
    if (what !== undefined) asker.problems?.worked(what);
    return result;
  } catch (cause) {
    if (what !== undefined && !asker.signal.aborted) asker.problems?.missed(what, cause);
    return undefined;
  } finally {
    await client.destroy();
  }
}

/** @returns the JSON of an answer. @throws an error with the message of a refusal. */
export function accepted({ status, json }: NodeAnswer): unknown {
  if (status < 300) return json;
  throw new Error(parseErrorAnswer(json).error.message);
}

/** @throws NodeError `wrong-service` if a request failed because of the server's certificate. */
export function refuseWrongService(url: string, cause: unknown): void {
  const code = connectionCode(cause);
  if (!WRONG_CERTIFICATE.test(code)) return;
  const when = WRONG_TIME[code];
  const now = new Date().toISOString();
  const message =
    when === undefined
      ? `${url} does not belong to the service whose certificate was given (${code}). Check the URL and the certificate.`
      : `The certificate of ${url} is ${when} by this machine's clock, which says ${now}. Check the clock. If it is right, use the current service.pem of a node.`;
  throw new NodeError("wrong-service", message);
}

/** The code of a connection error. `fetch` wraps such an error in another one. */
export function connectionCode(error: unknown): string {
  return errorCode(fieldsOf(error).cause ?? error) ?? "";
}
