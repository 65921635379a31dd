/** Reads what strangers send, within bounds. */
import { errorCode } from "@sealane/wire";
import { OperateError } from "./errors.js";

/** For a whole request with its answer. */
export const REQUEST_MS_MAX = 10_000;

/** Stops reading when it has `bytesMax` bytes. To notice a longer body, ask for one more. */
export async function readBody(body: AsyncIterable<Uint8Array>, bytesMax: number): Promise<Uint8Array> {
  const bytes = new Uint8Array(bytesMax);
  let length = 0;
  for await (const piece of body) {
    const wanted = piece.subarray(0, bytesMax - length);
    bytes.set(wanted, length);
    length += wanted.length;
    if (length === bytesMax) break;
  }
  return bytes.slice(0, length);
}

/** @throws {OperateError} `store-failed` if no whole answer comes in time. */
export async function request(url: string, bytesMax: number, init: RequestInit = {}) {
  try {
    const { status, body } = await fetch(url, { ...init, signal: AbortSignal.timeout(REQUEST_MS_MAX) });
    return { status, body: body === null ? new Uint8Array(0) : await readBody(body, bytesMax) };
  } catch (cause) {
    if (!(cause instanceof Error)) throw cause;
    const inner = cause.cause instanceof Error ? cause.cause : cause;
    const reason =
      cause.name === "TimeoutError" ? `no answer in ${REQUEST_MS_MAX / 1_000} s` : inner.message || errorCode(inner);
    throw new OperateError("store-failed", `${new URL(url).host} cannot be used: ${reason}`, { cause });
  }
}
