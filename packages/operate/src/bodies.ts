/** Reads what strangers send, within bounds. */
import { NOTE_BYTES_MAX } from "@sealane/ledger/witness";
import { CliError, errorCode } from "../cli-error.js";

/** For a whole request with its answer. */
export const REQUEST_MS_MAX = 10_000;

/** @returns undefined as soon as there is more than a note or a tile may have. */
export async function readBody(body: AsyncIterable<Uint8Array>): Promise<Uint8Array | undefined> {
  const bytes = new Uint8Array(NOTE_BYTES_MAX);
  let length = 0;
  for await (const piece of body) {
    if (length + piece.length > bytes.length) return undefined;
    bytes.set(piece, length);
    length += piece.length;
  }
  return bytes.slice(0, length);
}

/** @throws {CliError} if no whole answer comes in time. */
export async function request(url: string, init: RequestInit = {}): Promise<{ status: number; body: Uint8Array }> {
  try {
    const answer = await fetch(url, { ...init, signal: AbortSignal.timeout(REQUEST_MS_MAX) });
    const body = answer.body === null ? new Uint8Array(0) : await readBody(answer.body);
    if (body === undefined) throw new Error("its answer is too long");
    return { status: answer.status, body };
  } catch (cause) {
    if (!(cause instanceof Error)) throw cause;
    const inner = cause.cause instanceof Error ? cause.cause : cause;
    const reason =
      cause.name === "TimeoutError" ? `no answer in ${REQUEST_MS_MAX / 1_000} s` : inner.message || errorCode(inner);
    throw new CliError(`${new URL(url).host} cannot be used: ${reason}`, { cause });
  }
}
