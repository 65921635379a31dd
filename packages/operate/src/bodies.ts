/** Reads what strangers send, within bounds. */
import { errorCode, fieldsOf } from "@sealane/wire";
import { OperateError } from "./errors.js";
import type { ClientIdentity, Sending } from "./route.js";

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

/**
 * Follows the proxy variables.
 * @returns also `through`, which names the proxy for a message. The status may be the proxy's own.
 * @throws {OperateError} `store-failed` if no whole answer comes in time.
 */
export async function request(url: string, bytesMax: number, sending: Sending = {}, identity?: ClientIdentity) {
  const hasProxy = Object.entries(process.env).some(([name, value]) => value && /^(https?|all)_proxy$/i.test(name));
  // That module takes long to load.
  const route = hasProxy || identity !== undefined ? new (await import("./route.js")).Route(identity) : undefined;
  try {
    const init = { ...sending, signal: AbortSignal.timeout(REQUEST_MS_MAX) };
    const { status, body } = await (route?.fetch(url, init) ?? fetch(url, init));
    const bytes = body === null ? new Uint8Array(0) : await readBody(body, bytesMax);
    return { status, body: bytes, through: route?.through ?? "" };
  } catch (cause) {
    if (!(cause instanceof Error)) throw cause;
    const message = `${new URL(url).host} cannot be used${route?.through ?? ""}: ${reasonOf(cause)}`;
    throw new OperateError("store-failed", message, { cause });
  } finally {
    await route?.close();
  }
}

function reasonOf(error: Error): string | undefined {
  if (error.name === "TimeoutError") return `no answer in ${REQUEST_MS_MAX / 1_000} s`;
  if (error.cause instanceof Error) return reasonOf(error.cause);
  // The message of an error of OpenSSL also has numbers and the name of a source file.
  const { library, reason } = fieldsOf(error);
  return library !== undefined && typeof reason === "string" ? reason : error.message || errorCode(error);
}
