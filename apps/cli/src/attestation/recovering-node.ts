/**
 * Talks to a node that waits for shares. No service vouches for that node yet, so only its quote
 * says whose key is at the other end of TLS.
 */
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { isIP } from "node:net";
import { connect } from "node:tls";
import { parseCertificate, spkiHash } from "@sealane/crypto";
import { parseErrorAnswer } from "@sealane/wire/api";
import { CliError } from "../cli-error.js";
import { nativeSuite as suite } from "../inputs.js";
import { sentenceOf } from "../sentence.js";

export interface RecoveringNode {
  readonly url: string;
  readonly timeout: number;
  /** If given, nothing is sent or believed unless TLS proves the key of this node. */
  readonly nodeId?: string;
}

/** A quote and the shares of a thousand members, or their keys and all rules. */
const ANSWER_BYTES_MAX = 4 * 1024 * 1024;

/**
 * Sends one request, which is a POST if it has a body.
 * @returns the answer, and the id of the key that TLS has proven.
 * @throws {CliError} If the node has refused, the `cause` has the `code` of its answer.
 */
export async function ask(
  { url, timeout, nodeId: expected }: RecoveringNode,
  path: string,
  body?: object,
): Promise<{ readonly nodeId: string; readonly json: unknown }> {
  const { host, hostname, port } = new URL(url);
  const name = hostname.replace(/^\[|\]$/g, "");
  const server = { host: name, port: Number(port || 443), ...(isIP(name) === 0 && { servername: name }) };
  const socket = connect({ ...server, rejectUnauthorized: false, minVersion: "TLSv1.3" });
  const timer = setTimeout(() => socket.destroy(new CliError("there is no answer in time (--timeout)")), timeout);
  try {
    await once(socket, "secureConnect");
    const nodeId = spkiHash(suite, parseCertificate(suite, socket.getPeerCertificate().raw).publicKey.spki);
    if (expected !== undefined && expected !== nodeId) throw new CliError("another node answers there now");
    const headers = { host, "content-type": "application/json" };
    const sent = request({ createConnection: () => socket, method: body ? "POST" : "GET", path, headers });
    const [answer]: IncomingMessage[] = await once(sent.end(body && JSON.stringify(body)), "response");
    const json = await jsonOf(answer ?? []);
    if (answer?.statusCode === 200) return { nodeId, json };
    const { code, message } = parseErrorAnswer(json).error;
    throw Object.assign(new CliError(message), { code });
  } catch (cause) {
    throw new CliError(`${url} takes no share: ${sentenceOf(cause)}`, { cause });
  } finally {
    clearTimeout(timer);
    socket.destroy();
  }
}

async function jsonOf(body: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<unknown> {
  const decoder = new TextDecoder();
  let text = "";
  for await (const piece of body) {
    text += decoder.decode(piece, { stream: true });
    if (text.length > ANSWER_BYTES_MAX) throw new CliError("its answer is too long");
  }
  return JSON.parse(text);
}
