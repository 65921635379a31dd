/**
 * A client's request, as the host's HTTP server passes it to the core, and the core's answer.
 */
import { type Seqno, utf8, WireError } from "@sealane/wire";
import { writeJson } from "@sealane/wire/api";
import type { Headers } from "@sealane/wire/session";
import { RequestError, toRequestError } from "./errors.js";
import { HttpError } from "./http.js";
import type { Way } from "./rights.js";

/** The largest body: a value of 1 MiB and the JSON around it. */
export const BODY_BYTES_MAX = 1_048_576 + 4_096;
export const BODY_TOO_LARGE = new RequestError("too-large", "The body is too large. The limit is 1 MiB.");

/** The id of a request that another node has forwarded. No client of this node waits for it. */
export const NO_CLIENT = -1;

/** What a node knows about its client. */
export interface ClientConnection {
  /**
   * The certificate (DER) that the client showed in TLS, self-signed or not. TLS has proven that
   * the client holds its key.
   */
  readonly callerCertificate?: Uint8Array | undefined;
  /** The IP address of the client, as Node.js writes it. */
  readonly remoteAddress?: string | undefined;
  /** By which port it came. Default: the one for `client`. */
  readonly way?: Extract<Way, "client" | "web">;
}

export interface ClientRequest extends ClientConnection {
  /** The `respond` output carries it back. The host chooses ids from 0 up. */
  readonly id: number;
  readonly method: string;
  /** Path and query, as received. */
  readonly path: string;
  /** Headers that the application reads. A backup forwards them with the request. */
  readonly headers?: Headers;
  readonly body: Uint8Array;
  /** Where a watch continues, in place of the parameter `from` in the path. */
  readonly from?: Seqno;
}

export interface Answer {
  /** HTTP status. */
  readonly status: number;
  readonly body: Uint8Array;
  /** Default: `application/json`. */
  readonly contentType?: string;
  readonly location?: string;
  /** Further headers. Their names are in lower case. */
  readonly headers?: Readonly<Record<string, string>>;
  /** Given for a page of a watch. The next page begins at `next`. */
  readonly watch?: { readonly next: Seqno; readonly isEmpty: boolean };
}

/** Answer the client's request with this id. */
export type RespondOutput = { readonly type: "respond"; readonly id: number } & Answer;

/**
 * Sends the answer to the sender of the request: a client of this node, or a backup that forwarded
 * the request of its own client. Called exactly once.
 */
export type Answering = (answer: Answer) => void;

/** @throws {TypeError} when JSON cannot keep the value. That is a mistake of the application. */
export function answerText(body: unknown): string {
  try {
    return writeJson(body, "null");
  } catch (error) {
    // A WireError would blame the client.
    throw error instanceof WireError ? new TypeError(`the answer is wrong: ${error.message}`) : error;
  }
}

export function jsonAnswer(status: number, body: unknown, location?: string): Answer {
  const bytes = utf8(answerText(body));
  return location === undefined ? { status, body: bytes } : { status, body: bytes, location };
}

export function refusal(error: RequestError): Answer {
  const answer = jsonAnswer(error.status, error.answer);
  return error instanceof HttpError && error.headers !== undefined ? { ...answer, headers: error.headers } : answer;
}

/** Calls `run`, which answers by itself. If it throws instead, the error becomes the answer. */
export function guard(answer: Answering, run: () => void): void {
  try {
    run();
  } catch (error) {
    answer(refusal(toRequestError(error)));
  }
}
