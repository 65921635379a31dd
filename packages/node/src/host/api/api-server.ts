/**
 * The HTTPS server of a node. It uses the server of Node.js without a framework, because the
 * request and response objects of a framework would cost more CPU than the rest of a write.
 */

import { type IncomingHttpHeaders, type IncomingMessage, type ServerResponse, STATUS_CODES } from "node:http";
import { createServer, type Server } from "node:https";
import type { Socket } from "node:net";
import { type Duplex, Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { clearTimeout, setTimeout } from "node:timers";
import type { SecureContextOptions } from "node:tls";
import { errorCode } from "@sealane/wire";
import { RequestError, undecided } from "../../base/errors.js";
import { allowsBody } from "../../base/http.js";
import { type Answer, BODY_BYTES_MAX, BODY_TOO_LARGE, type ClientRequest, refusal } from "../../base/request.js";
import type { QueueState } from "../../base/vitals.js";
import { deadline } from "../shared/deadline.js";
import { NodeError } from "../shared/errors.js";
import type { TlsIdentity } from "../shared/keyring.js";
import type { Problems } from "../shared/problems.js";
import { ApiGuests, CONNECTIONS_MAX, SHORT_BODY_BYTES } from "./api-guests.js";
import { callerOf, refuseForeignPage } from "./caller.js";
import { checkHeaders, headersOf, NO_STORE, plainBody, targetOf, unreadable } from "./http-forms.js";
import { type SessionHandlers, sessionServer } from "./session-server.js";
import type { WebPages } from "./web-pages.js";

/** A client has this many ms to send a whole request. */
const REQUEST_TIMEOUT_MS = 30_000;
/** The server looks for requests that are too slow at this interval, in ms. */
const SLOW_REQUESTS_EVERY_MS = 2_000;
/**
 * A load balancer must close an idle connection first, or its next request can meet the close. Most
 * wait 60 s.
 */
const KEEP_ALIVE_MS = 75_000;
const TIMEOUTS = {
  /** A client has this many ms for the TLS handshake, and again for the headers of a request. */
  handshakeMs: 10_000,
  /**
   * A client that reads nothing of a long answer for this many ms is disconnected. Short answers
   * fit into the buffers of the operating system.
   */
  sendMs: 30_000,
  /**
   * When nothing has moved on a session for this many ms, the node asks the client. After the same
   * time again, it closes the connection.
   */
  silenceMs: 15_000,
};
export type ApiTimeouts = typeof TIMEOUTS;
const ACCEPT = "accept connections from clients";
const LONG_ANSWER_BYTES = 64 * 1024;
const Json = /^application\/json *(;|$)/i;

export interface ApiRequest extends Omit<ClientRequest, "id" | "headers"> {
  readonly headers: IncomingHttpHeaders;
}

/** It sends files to other nodes. */
export interface FileEndpoint {
  handle(request: ApiRequest): Promise<Answer | FileAnswer>;
}

/** An answer whose body is read from a file while it is sent. */
export interface FileAnswer {
  readonly status: 200 | 206;
  readonly headers: Readonly<Record<string, string>>;
  readonly bytes: number;
  readonly pieces: AsyncIterable<Uint8Array>;
  /** The client is disconnected if it has not read everything after this many ms. */
  readonly timeoutMs: number;
  /** Aborted when another client takes this one's place (`SendingPlaces`). */
  readonly givesWay: AbortSignal;
  /** Must be called at the end, even after a failure. */
  done(): void;
}

/** @param gone - Aborted if the client disconnects before the answer. Only given for reads. */
export type ApiHandler = (request: ApiRequest, gone?: AbortSignal) => Promise<Answer | FileAnswer>;

export interface ApiHandlers extends SessionHandlers {
  readonly handleRequest: ApiHandler;
}

export interface Listening {
  readonly connectionsMax?: number;
  readonly host: string;
  readonly port: number;
  /** Given for the port for web pages. */
  readonly pages?: WebPages;
  readonly problems?: Problems;
  /** The header `www-authenticate` of a 401. */
  readonly challenge?: string;
  /** An idle connection closes after this many ms. */
  readonly idleMs?: number | undefined;
  /** The oldest version of TLS that clients may use. Default: 1.3. */
  readonly tlsMin?: "1.2" | "1.3" | undefined;
}

export class ApiServer {
  readonly #server: Server;
  readonly #guests: ApiGuests;
  readonly #handler: ApiHandler;
  readonly #sendMs: number;
  readonly #options: Listening;
  /** The writes of each connection that have no answer yet. */
  readonly #writes = new WeakMap<Duplex, Set<IncomingMessage>>();
  #isOpen: boolean;

  private constructor(
    options: Listening,
    identity: TlsIdentity | undefined,
    { handleRequest, ...sessions }: ApiHandlers,
    { handshakeMs, sendMs, silenceMs }: ApiTimeouts,
  ) {
    const { pages, connectionsMax = CONNECTIONS_MAX, idleMs = KEEP_ALIVE_MS, tlsMin } = options;
    this.#options = options;
    this.#guests = new ApiGuests(connectionsMax);
    this.#handler = handleRequest;
    this.#sendMs = sendMs;
    this.#isOpen = identity !== undefined;
    this.#server = createServer(
      {
        ...(identity && secureContext(identity, tlsMin)),
        // Joiners show self-signed certificates. The core decides what a certificate is worth.
        requestCert: pages === undefined,
        rejectUnauthorized: false,
        handshakeTimeout: handshakeMs,
        headersTimeout: handshakeMs,
        requestTimeout: REQUEST_TIMEOUT_MS,
        connectionsCheckingInterval: SLOW_REQUESTS_EVERY_MS,
        keepAliveTimeout: idleMs,
      },
      (incoming, response) => void this.#serve(incoming, response),
    );
    this.#server.maxConnections = connectionsMax;
    this.#server.on("clientError", (error, socket) => refuseUnreadable(error, socket, this.#writes.get(socket)));
    this.#server.on("upgrade", sessionServer(this.#guests, sessions, silenceMs, pages));
    // The server's own listener starts TLS. Ours runs first and decides whether that happens.
    const beginTls = this.#server.listeners("connection");
    this.#server.removeAllListeners("connection").on("connection", (socket: Socket) => {
      if (!this.#isOpen) {
        socket.destroy();
        return;
      }
      this.#guests.admit(socket);
      for (const begin of beginTls) Reflect.apply(begin, this.#server, [socket]);
    });
  }

  /**
   * @param identity - Without it, the port refuses clients until `setIdentity`. With a certificate
   *   that the service has not endorsed yet, clients would take this node for the wrong server.
   * @throws NodeError `address-in-use`, `bad-address`.
   */
  static async listen(
    options: Listening,
    identity: TlsIdentity | undefined,
    handlers: ApiHandlers,
    timeouts = TIMEOUTS,
  ): Promise<ApiServer> {
    const api = new ApiServer(options, identity, handlers, timeouts);
    await listening(api.#server, options);
    return api;
  }

  get port(): number {
    const address = this.#server.address();
    return address !== null && typeof address === "object" ? address.port : 0;
  }

  get queues(): readonly QueueState[] {
    return this.#guests.queues;
  }

  /** Sets the certificate for new connections, and opens the port to clients. */
  setIdentity(identity: TlsIdentity): void {
    this.#server.setSecureContext(secureContext(identity, this.#options.tlsMin));
    this.#isOpen = true;
  }

  /** Stops listening, and closes the connections that are still in use after `graceMs`. */
  async close(graceMs: number): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve));
    this.#server.closeIdleConnections();
    const timer = setTimeout(() => this.#guests.dismiss(), graceMs);
    await closed;
    clearTimeout(timer);
  }

  /** Answers one request. Never throws. */
  async #serve(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
    this.#options.pages?.permitReading(incoming, response);
    const { method, socket } = incoming;
    const isRead = method === "GET" || method === "HEAD";
    const writes = isRead ? undefined : (this.#writes.get(socket) ?? new Set<IncomingMessage>()).add(incoming);
    if (writes !== undefined) this.#writes.set(socket, writes);
    try {
      const gone = isRead ? goneSignal(response) : undefined;
      const answer = await this.#answer(incoming, gone).finally(() => this.#guests.handleAnswer(socket));
      if ("pieces" in answer) await sendFile(response, answer);
      else this.#send(response, answer);
    } catch (error) {
      this.#send(response, refusal(error instanceof RequestError ? error : isRead ? FAILED : WRITE_FAILED));
      // Read and ignore the rest of a refused body. If the connection were closed instead, the
      // client would lose the answer.
      incoming.resume();
    } finally {
      writes?.delete(incoming);
    }
  }

  async #answer(incoming: IncomingMessage, gone: AbortSignal | undefined): Promise<Answer | FileAnswer> {
    const { pages } = this.#options;
    const { method = "", socket } = incoming;
    const path = targetOf(incoming);
    if (pages !== undefined && method === "OPTIONS") return pages.preflight(incoming);
    checkOrigin(incoming, pages);
    checkHeaders(incoming);
    const headers = pages === undefined ? incoming.headers : { ...incoming.headers, cookie: undefined };
    const body = plainBody(await readBody(incoming, this.#guests));
    this.#guests.handleRequest(socket);
    return this.#handler({ method, path, headers, body, ...callerOf(incoming, pages) }, gone);
  }

  #send(response: ServerResponse, answer: Answer): void {
    if (response.headersSent || response.destroyed) return;
    const { status, body } = answer;
    // A client that does not read must not keep a long answer in memory forever.
    if (body.length > LONG_ANSWER_BYTES) response.setTimeout(this.#sendMs, () => response.destroy());
    response.writeHead(status, headersOf(answer, this.#options.challenge));
    response.end(allowsBody(status) ? body : undefined);
  }
}

/**
 * Node.js would answer with a status alone.
 * @param writes - The client would take this answer for that of a write that came before.
 */
function refuseUnreadable(error: Error, socket: Duplex, writes: Iterable<IncomingMessage> = []): void {
  const refused = [...writes].some(({ complete }) => complete) ? CUT_OFF : unreadable(errorCode(error));
  // The refusal must not land in the middle of an earlier answer.
  if (refused !== undefined && socket.writable && socket.writableLength === 0) {
    const { status, body } = refusal(refused);
    const head = `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nconnection: close\r\ncache-control: no-store\r\ncontent-type: application/json`;
    socket.write(Buffer.concat([Buffer.from(`${head}\r\ncontent-length: ${body.length}\r\n\r\n`), body]));
  }
  socket.destroy();
}

const FAILED = new RequestError(
  "internal",
  "This node failed to answer the request because of a bug. Please report it.",
);
const WRITE_FAILED = undecided("This node failed to answer because of a bug, which you should report.", undefined);
const CUT_OFF = undecided('Invalid bytes followed this write. Check its header "content-length".', undefined);

/** Aborted if the connection closes before the answer is sent. */
function goneSignal(response: ServerResponse): AbortSignal {
  const gone = new AbortController();
  response.once("close", () => {
    if (!response.writableEnded) gone.abort();
  });
  return gone.signal;
}

/**
 * Requests that only read are harmless, because a page of another site does not see the answer.
 * Before a browser sends JSON to another site, it asks that site (CORS). Only the port for web
 * pages allows it, and only to some sites. A program may name any type, as `curl -d` does.
 * @throws RequestError `forbidden`, `malformed`.
 */
function checkOrigin(incoming: IncomingMessage, pages: WebPages | undefined): void {
  const { method, headers } = incoming;
  if (method !== "GET" && method !== "HEAD") refuseForeignPage(incoming, pages);
  const hasBody = headers["transfer-encoding"] !== undefined || Number(headers["content-length"] ?? 0) > 0;
  const type = headers["content-type"];
  const isFromPage = headers.origin !== undefined || headers["sec-fetch-site"] !== undefined;
  if (isFromPage && hasBody && type !== undefined && !Json.test(type)) {
    throw new RequestError("malformed", 'The body must be JSON. Add the header "content-type: application/json".');
  }
}

/**
 * Uses events, because an iterator over the stream costs several times as much CPU.
 * @throws RequestError `too-large`, `overloaded`.
 */
function readBody(incoming: IncomingMessage, guests: ApiGuests): Promise<Uint8Array> {
  return new Promise((resolve, reject) => {
    let chunks: Uint8Array[] = [];
    let bytes = 0;
    let isRefused = false;
    const refuse = (error: RequestError): void => {
      isRefused = true;
      chunks = [];
      guests.leaveBody(long);
      reject(error);
    };
    const long = { remoteAddress: incoming.socket.remoteAddress, giveWay: () => refuse(BODIES_FULL) };
    if (Number(incoming.headers["content-length"] ?? 0) > BODY_BYTES_MAX) {
      refuse(BODY_TOO_LARGE);
      return;
    }
    incoming.on("data", (chunk: Uint8Array) => {
      if (isRefused) return;
      const before = bytes;
      bytes += chunk.length;
      if (bytes > BODY_BYTES_MAX) refuse(BODY_TOO_LARGE);
      else chunks.push(chunk);
      if (before <= SHORT_BODY_BYTES && bytes > SHORT_BODY_BYTES && bytes <= BODY_BYTES_MAX) guests.admitBody(long);
    });
    incoming.on("end", () => {
      guests.leaveBody(long);
      const [first] = chunks;
      resolve(chunks.length === 1 && first !== undefined ? first : Buffer.concat(chunks));
    });
    incoming.on("error", (cause) => {
      guests.leaveBody(long); // The client may have gone away before the end.
      reject(cause);
    });
  });
}

const BODIES_FULL = new RequestError(
  "overloaded",
  "This node is receiving too many long requests. Send this one again, or send it to another node.",
);

/**
 * If the file cannot be read or the client is too slow, this closes the connection. The client
 * notices, because the body is shorter than announced.
 */
async function sendFile(response: ServerResponse, answer: FileAnswer) {
  const { status, headers, bytes, pieces, timeoutMs, givesWay, done } = answer;
  try {
    response.writeHead(status, { ...NO_STORE, ...headers, "content-length": bytes });
    await pipeline(Readable.from(pieces), response, {
      signal: deadline(givesWay, timeoutMs),
    });
  } catch {
    response.destroy();
  } finally {
    done();
  }
}

/** With TLS 1.2, a cipher must have forward secrecy and authenticated encryption. */
function secureContext({ certificate, privateKey }: TlsIdentity, tlsMin: Listening["tlsMin"]): SecureContextOptions {
  const identity = { key: privateKey, cert: certificate };
  return tlsMin === "1.2"
    ? {
        ...identity,
        minVersion: "TLSv1.2",
        ciphers: "TLS_AES_256_GCM_SHA384:TLS_AES_128_GCM_SHA256:ECDHE+AESGCM:ECDHE+CHACHA20",
      }
    : { ...identity, minVersion: "TLSv1.3" };
}

function listening(server: Server, { host, port, problems }: Listening): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once("error", (cause) => {
      const taken = errorCode(cause) === "EADDRINUSE";
      const message = taken
        ? `Port ${port} of ${host} is taken.`
        : `This node cannot listen on ${host}:${port}: ${cause.message}.`;
      reject(new NodeError(taken ? "address-in-use" : "bad-address", message, { cause }));
    });
    server.listen({ host, port }, () => {
      server.removeAllListeners("error");
      // From now on only single connections fail, and those close by themselves.
      server
        .on("error", (cause) => problems?.failed(ACCEPT, cause))
        .on("secureConnection", () => problems?.worked(ACCEPT));
      resolve();
    });
  });
}
