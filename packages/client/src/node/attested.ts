/**
 * Opens TLS connections whose node has proved what it runs (docs/spec/attestation.md). The first
 * request on each connection asks for the node's quote, and holds nothing of the caller. Only then
 * do `ws` and undici get the connection.
 */

import { createHash } from "node:crypto";
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { clearTimeout, setTimeout } from "node:timers";
import { type ConnectionOptions, connect, type TLSSocket } from "node:tls";
import { safeText } from "@sealane/wire";
import type { ConnectOptions } from "../interface.js";
import { targetOf } from "./dial.js";
import { Refusal } from "./distrust.js";

const QUOTE_PATH = "/node/quotes/self";
/** A quote with AMD's certificates has about 10 kB. */
const ANSWER_BYTES_MAX = 128 * 1024;

export interface AttestedConfig {
  readonly demand: NonNullable<ConnectOptions["attested"]>;
  /** The options of TLS. `cert` and `key` are the client's own. */
  readonly tls: ConnectionOptions;
  readonly timeoutMs: number;
}

/**
 * @param signal - Ends the attempt. It has no effect on a connection that was returned.
 * @throws The errors of the connection, or a `Refusal`.
 */
export async function connectAttested(config: AttestedConfig, url: URL, signal: AbortSignal): Promise<TLSSocket> {
  const { cert, key, ...anonymous } = config.tls;
  // TLS shows the client's certificate before any request, so a connection without it goes first.
  if (cert !== undefined) (await open({ ...config, tls: anonymous }, url, signal)).destroy();
  return open(config, url, signal);
}

async function open({ demand, tls, timeoutMs }: AttestedConfig, url: URL, signal: AbortSignal): Promise<TLSSocket> {
  signal.throwIfAborted();
  // It resumes no session, so each handshake proves the key anew.
  const socket = connect({ ...tls, ...targetOf(url) });
  // An error may come while nobody else listens. The closed socket then fails its next user.
  socket.setNoDelay(true).on("error", () => {});
  const giveUp = () =>
    socket.destroy(Object.assign(new Error("the node showed no quote in time"), { code: "ETIMEDOUT" }));
  const timer = setTimeout(giveUp, timeoutMs);
  signal.addEventListener("abort", giveUp);
  try {
    await once(socket, "secureConnect");
    const spki = socket.getPeerX509Certificate()?.publicKey.export({ type: "spki", format: "der" });
    if (spki === undefined) throw new Refusal("It shows no certificate");
    const answer = await askForQuote(socket, url);
    try {
      await demand(answer, createHash("sha256").update(spki).digest("hex"), Date.now());
    } catch (cause) {
      throw new Refusal(safeText(cause instanceof Error ? cause.message : String(cause)), false, { cause });
    }
    if (!socket.writable) throw new Error("the node closed the connection after its quote");
    return socket;
  } catch (error) {
    socket.destroy();
    throw error;
  } finally {
    clearTimeout(timer);
    signal.removeEventListener("abort", giveUp);
  }
}

/** Returns the parsed answer, and leaves the connection ready for the next request. */
async function askForQuote(socket: TLSSocket, { host }: URL): Promise<unknown> {
  const headers = { host, accept: "application/json", connection: "keep-alive" };
  const asking = request({ path: QUOTE_PATH, headers, createConnection: () => socket });
  const released = new Promise((resolve) => asking.once("close", resolve));
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    asking.on("error", reject).once("response", resolve).end();
    void released.then(() => reject(new Error("the node closed the connection before its quote")));
  });
  const { statusCode = 0 } = response;
  // A busy node may show its quote at the next attempt.
  if (statusCode === 429 || statusCode >= 500)
    throw new Error(`the node answered ${QUOTE_PATH} with status ${statusCode}`);
  if (statusCode !== 200)
    throw new Refusal(`It shows no quote (status ${statusCode}). Check that its service is attested`);
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of response) {
    bytes += chunk.length;
    if (bytes > ANSWER_BYTES_MAX) throw new Refusal("Its answer is too long for a quote");
    chunks.push(chunk);
  }
  await released;
  try {
    return JSON.parse(Buffer.concat(chunks).toString());
  } catch (cause) {
    throw new Refusal("Its quote is not JSON", false, { cause });
  }
}
