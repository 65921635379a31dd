/**
 * The HTTP server of the console. It acts with the credentials of its user, so only its own page
 * may ask it:
 *
 * - Other machines cannot connect, because it listens on loopback.
 * - Other users of this machine lack the secret. The address has it after `#`, which no browser
 *   sends or passes on. The page sends it in a header. A cookie would also go to all other ports.
 * - Other sites, also those on other ports of this machine, have another `Origin`.
 * - A name that an attacker has bound to 127.0.0.1 shows in `Host`.
 * - The page runs no other script, asks no other server, and stands in no frame.
 */
import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { errorCode, fieldsOf } from "@sealane/wire";
import type * as views from "../views.js";
import { pageFile } from "./page-file.js";
import { ConsoleError } from "./problems.js";

const HOST = "127.0.0.1";
/** A tunnel may have another port on its near side. */
const OWN_HOST = /^(127\.0\.0\.1|localhost)(:\d{1,5})?$/;
/** A node takes a body of 1 MiB, and escapes can make it longer here. */
const BODY_BYTES_MAX = 4 * 1024 * 1024;
/** A file to check has up to 64 MiB, and comes in base64. */
const FILE_BODY_BYTES_MAX = 86 * 1024 * 1024;
/** In base64, these hold 144 random bits. */
const SECRET_CHARS = 24;
const REQUEST_MS_MAX = 10_000;
const CONNECTIONS_MAX = 256;
const HEADERS = {
  "content-security-policy":
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; " +
    "form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'",
  "x-frame-options": "DENY",
  "x-content-type-options": "nosniff",
  "cross-origin-opener-policy": "same-origin",
  "cross-origin-resource-policy": "same-origin",
  "referrer-policy": "same-origin",
  "cache-control": "no-store",
};

export interface Address {
  /** The port on 127.0.0.1. Default: a free one. */
  readonly port?: number;
  /** At least 24 random characters. Default: a new one. */
  readonly secret?: string;
}

export interface Question {
  readonly fields: views.Fields;
  /** It fires when the page no longer waits. */
  readonly signal: AbortSignal;
}

export type Handlers = { readonly [Name in keyof views.Answers]: (question: Question) => Promise<views.Answers[Name]> };

export interface Api {
  readonly handlers: Handlers;
  /** It runs before each handler. */
  before(): Promise<void>;
  problemOf(error: unknown): string;
}

export interface RunningConsole {
  /** It includes the secret. */
  readonly url: string;
  stop(): Promise<void>;
}

function newSecret(): string {
  return randomBytes((SECRET_CHARS * 3) / 4).toString("base64url");
}

/** @throws {ConsoleError} if it cannot listen. */
export async function serve({ port = 0, secret = newSecret() }: Address, api: Api): Promise<RunningConsole> {
  if (secret.length < SECRET_CHARS) throw new ConsoleError("bad-secret", "the secret of the console is too short");
  const server = createServer(
    { requestTimeout: REQUEST_MS_MAX, headersTimeout: REQUEST_MS_MAX },
    (request, response) => {
      const gone = new AbortController();
      response.on("close", () => gone.abort());
      respond(request, secret, api, gone.signal).then(
        ({ type, bytes }) => send(response, 200, type, bytes),
        (error: unknown) => {
          const [status, text] = error instanceof Refusal ? [error.status, error.message] : [500, api.problemOf(error)];
          response.setHeader("connection", "close"); // the rest of the request stays unread
          send(response, status, "text/plain; charset=utf-8", `${text}\n`);
        },
      );
    },
  );
  server.maxConnections = CONNECTIONS_MAX;
  await once(server.listen(port, HOST), "listening").catch((cause: unknown) => {
    const why = errorCode(cause) === "EADDRINUSE" ? "is already in use" : "cannot be used";
    throw new ConsoleError("cannot-listen", `port ${port} ${why}. Choose another one`, { cause });
  });
  return {
    url: `http://${HOST}:${(server.address() as AddressInfo).port}/#secret=${secret}`, // it listens with TCP
    async stop() {
      const closed = once(server.close(), "close");
      server.closeAllConnections();
      await closed;
    },
  };
}

async function respond(
  request: IncomingMessage,
  secret: string,
  api: Api,
  signal: AbortSignal,
): Promise<{ readonly type: string; readonly bytes: Uint8Array | string }> {
  const { method, url = "", headers } = request;
  const { host = "", origin, authorization = "" } = headers;
  if (!OWN_HOST.test(host)) throw new Refusal(403, `The console answers only at ${HOST} and localhost.`);
  const isOwn = origin === `http://${host}`;
  if (origin !== undefined && !isOwn) throw new Refusal(403, "Other sites may not use the console.");
  if (!url.startsWith("/api/")) {
    const file = method === "GET" || method === "HEAD" ? await pageFile(url.replace(/\?.*/, "")) : undefined;
    if (file === undefined) throw new Refusal(404, "The console has no such page.");
    return file;
  }
  if (method !== "POST" || !isOwn) throw new Refusal(403, "Only the page of the console may ask this.");
  if (!timingSafeEqual(digestOf(authorization), digestOf(`Bearer ${secret}`))) {
    throw new Refusal(401, "Open the whole address that the command has printed.");
  }
  const name = url.slice("/api/".length);
  if (!Object.hasOwn(api.handlers, name)) throw new Refusal(404, "The console has no such query.");
  const fields = await readFields(request, name === "kept" ? FILE_BODY_BYTES_MAX : BODY_BYTES_MAX);
  let reply: views.Reply<unknown>;
  try {
    await api.before();
    reply = { answer: await api.handlers[name as keyof Handlers]({ fields, signal }) }; // it has this name
  } catch (error) {
    reply = { problem: api.problemOf(error) };
  }
  return { type: "application/json", bytes: JSON.stringify(reply) };
}

async function readFields(request: IncomingMessage, bytesMax: number): Promise<views.Fields> {
  if (!(Number(request.headers["content-length"]) <= bytesMax)) {
    throw new Refusal(413, "The request is too long, or does not say its length.");
  }
  const chunks: Uint8Array[] = [];
  for await (const chunk of request) chunks.push(chunk);
  try {
    const fields = JSON.parse(Buffer.concat(chunks).toString());
    if (fieldsOf(fields) === fields && Object.values(fields).every((value) => typeof value === "string")) return fields;
  } catch {
    // It gets the same answer as other JSON.
  }
  throw new Refusal(400, "Expected a JSON object whose values are strings.");
}

function send(response: ServerResponse, status: number, type: string, body: Uint8Array | string): void {
  response.writeHead(status, { ...HEADERS, "content-type": type }).end(body);
}

function digestOf(text: string): Uint8Array {
  return createHash("sha256").update(text).digest();
}

class Refusal extends Error {
  readonly status: number;
  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}
