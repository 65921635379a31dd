/** Asks a node over plain HTTPS. No client comes between, and a path stays as it is. */
import { request } from "node:https";
import { buffer } from "node:stream/consumers";
import { errorCode, fieldsOf } from "@sealane/wire";

export interface Server {
  readonly apiUrl: string;
  /** PEM. */
  readonly serviceCertificate: string | undefined;
}

export interface Answer {
  readonly status: number;
  /** The JSON value, or else the bytes in base64. */
  readonly body: unknown;
}

export function ask(
  { apiUrl, serviceCertificate: ca }: Server,
  method: string,
  path: string,
  body?: unknown,
  more: Readonly<Record<string, string>> = {},
): Promise<Answer> {
  const headers = { ...(body !== undefined && { "content-type": "application/json" }), ...more };
  return new Promise((resolve, reject) => {
    const sent = request(apiUrl, { method, path, headers, ca, agent: false }, (response) => {
      const isJson = response.headers["content-type"] === "application/json";
      const read = (bytes: Buffer): unknown => (isJson ? JSON.parse(bytes.toString()) : bytes.toString("base64"));
      buffer(response)
        .then((bytes) => resolve({ status: response.statusCode ?? 0, body: read(bytes) }))
        .catch(reject);
    });
    sent.on("error", reject).end(JSON.stringify(body));
  });
}

/** @returns the id of the transaction. @throws unless the write is committed. */
export async function commit(...args: Parameters<typeof ask>): Promise<string> {
  const { body } = await ask(...args);
  const { status, txId } = fieldsOf(body);
  if (status !== "committed") throw new Error(`${args[1]} ${args[2]} failed: ${JSON.stringify(body)}`);
  return String(txId);
}

/**
 * What a node says at a path, in a form that releases must agree on. That is the code of an error,
 * the items of all pages of a history, or else the body.
 */
export async function contentAt(
  server: Server,
  path: string,
  headers: Readonly<Record<string, string>> = {},
): Promise<unknown> {
  const items: unknown[] = [];
  for (let from = ""; ;) {
    const { body } = await ask(server, "GET", path + from, undefined, headers);
    const { error, changes, entries, next } = fieldsOf(body);
    if (error !== undefined) return { error: errorCode(error) };
    const page = changes ?? entries;
    if (!Array.isArray(page)) return body;
    items.push(...page);
    if (next === null) return items;
    from = `&from=${next}`;
  }
}

export function seqnoOf(txId: string): number {
  return Number(txId.split(".")[1]);
}
