/**
 * Gets time stamps for a checkpoint, and keeps them beside the log (docs/spec/witnesses.md §11).
 */
import { randomBytes } from "node:crypto";
import querystring from "node:querystring";
import { WitnessError } from "@sealane/verify";
import { isTimestampDue, keepTimestamps, loggedTimestamps } from "@sealane/verify/internal";
import { type LogPlace, TOKEN_BYTES_MAX } from "@sealane/verify/parts";
import { readTimestamp, timestampRequest } from "@sealane/verify/timestamps";
import { base64, equalBytes, utf8 } from "@sealane/wire";
import { request } from "../bodies.js";
import { OperateError } from "../errors.js";
import type { Authority } from "./authorities.js";

const NONCE_BYTES = 8;
/** A token with a wrong time would spoil the proof of each entry that it is the first to cover. */
const CLOCKS_DIFFER_MS_MAX = 300_000;

/** `host` stands for the address, which may hold a secret. */
export type TimestampAnswer = { readonly host: string } & (
  | { readonly type: "stamped"; readonly timeMs: number }
  /** The log has not grown since this authority has stamped it, less than an hour ago. */
  | { readonly type: "unchanged" }
  /** `reason` continues a sentence that begins with the authority. */
  | { readonly type: "failed"; readonly reason: string }
);

/**
 * @param note - Only its text is stamped, because its signatures change.
 * @param earlierSize - A recent time stamp of this size is as good as a new one.
 */
export async function stampAll(
  authorities: readonly Authority[],
  note: string,
  size: number,
  place: LogPlace,
  earlierSize = size,
): Promise<TimestampAnswer[]> {
  if (authorities.length === 0) return [];
  const text = utf8(note.slice(0, note.indexOf("\n\n") + 1));
  const all = await loggedTimestamps(place);
  const asking = authorities.map(async (each, index) => {
    const authority = index + 1;
    const isDue = [size, earlierSize].every((each) =>
      isTimestampDue(all, { size: each, authority, timeMs: Date.now() }),
    );
    return { authority, host: each.url.host, asked: isDue ? await ask(each, text) : undefined };
  });
  const results = await Promise.all(asking);
  const fresh = results.flatMap(({ authority, asked }) =>
    typeof asked === "object" ? { size, authority, timeMs: asked.timeMs, text, token: asked.body } : [],
  );
  await keepTimestamps(place, all, fresh);
  return results.map(({ host, asked }) => {
    if (typeof asked === "object") return { host, type: "stamped", timeMs: asked.timeMs };
    return asked === undefined ? { host, type: "unchanged" } : { host, type: "failed", reason: asked };
  });
}

/** @returns the token. After a failure, it returns a text that gives the reason. */
async function ask(
  { url, policy, identity }: Authority,
  text: Uint8Array,
): Promise<{ body: Uint8Array; timeMs: number } | string> {
  const nonce = Uint8Array.of(1, ...randomBytes(NONCE_BYTES));
  const headers: Record<string, string> = { "content-type": "application/timestamp-query" };
  // `fetch` refuses a login in the address, and would print it.
  // Unlike `decodeURIComponent`, this decoder keeps a lone % and does not throw.
  const login = querystring.unescape(`${url.username}:${url.password}`);
  if (login !== ":") headers.authorization = `Basic ${base64(utf8(login))}`;
  try {
    const init = {
      method: "POST",
      headers,
      body: timestampRequest(text, nonce, policy).slice(),
      redirect: "manual",
    } as const;
    const { status, body, through } = await request(
      url.origin + url.pathname + url.search,
      TOKEN_BYTES_MAX + 1,
      init,
      identity,
    );
    if (status !== 200) return `answers with HTTP ${status}${through}`;
    if (body.length > TOKEN_BYTES_MAX) return "sends an answer that is too long";
    const { timeMs, nonce: theirs = new Uint8Array() } = readTimestamp(body, text, policy);
    if (!equalBytes(theirs, nonce)) return "sends the answer to another request";
    if (Math.abs(timeMs - Date.now()) <= CLOCKS_DIFFER_MS_MAX) return { body, timeMs };
    return `says that it is ${new Date(timeMs).toISOString()}. Either its clock or that of this machine is wrong`;
  } catch (error) {
    if (error instanceof OperateError) return `does not answer: ${error.message}`;
    if (error instanceof WitnessError) return `sends no valid time stamp: ${error.message}`;
    throw error;
  }
}
