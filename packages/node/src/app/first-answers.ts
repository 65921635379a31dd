/**
 * Remembers the answers to writes with an idempotency key. If a client repeats such a write, it
 * gets the first answer, and nothing is executed again. The answers are in the ledger, so the next
 * primary knows them too.
 */

import { type Transaction, u64, utf8Text } from "@sealane/kv";
import { formatTxId, hex, parseTxId, type TxId, utf8 } from "@sealane/wire";
import { exactNumber, parseJsonNumbers } from "@sealane/wire/api";
import { shape } from "@sealane/wire/internal";
import { malformed } from "../base/errors.js";
import { answerText } from "../base/request.js";
import { jsonTable, SINGLE } from "../base/tables.js";
import type { Circumstances, RoutedRequest } from "./accept.js";
import { withoutFollows } from "./follows.js";

/** The name of the header in which a client sends its key. */
export const IDEMPOTENCY_KEY = "idempotency-key";
const KEY_CHARS_MAX = 255;
/** An answer is kept for this many ms, if there is room. */
export const ANSWER_MS = 24 * 3_600_000;
/** All answers together take at most this much memory. The oldest make room for new ones. */
export const ANSWERS_BYTES_MAX = 64 * 1_048_576;
/** About what an answer takes besides its text. */
const OVERHEAD_BYTES = 512;
/** Each write forgets at most this many answers that are too old. */
const FORGOTTEN_MAX = 8;

const Answer = shape.knownFields({ request: shape.anyText, endMs: shape.number, reply: shape.anyText });
const QueuedAnswer = shape.knownFields({ id: shape.anyText, endMs: shape.number, bytes: shape.number });
const Queue = shape.knownFields({ first: shape.number, next: shape.number, bytes: shape.number });
/** By the hash of caller and key. */
const answers = jsonTable("sealane.answers", utf8Text, Answer);
/** The ids of the answers, numbered in the order in which they came. */
const queued = jsonTable("sealane.answers.places", u64, QueuedAnswer);
const queue = jsonTable("sealane.answers.queue", u64, Queue);

export interface KeyedRequest {
  /** The hash of caller and key. So callers never get each other's answers. */
  readonly id: string;
  /** The hash of everything that says what the client wants. */
  readonly digest: string;
  readonly now: number;
  /** Answers that end by this time are too old. None are while the clock may be wrong. */
  readonly endedMs: number;
}

interface GivenAnswer {
  readonly body: unknown;
  /** HTTP status. */
  readonly status: number;
  /** The transaction that the handler has named, if any. */
  readonly txId: TxId | undefined;
}

type StoredReply = { readonly body?: unknown; readonly status?: number; readonly txId?: string };

export interface FirstAnswer extends GivenAnswer {
  readonly writtenIn: TxId;
}

/**
 * @returns undefined if the request has no key.
 * @throws RequestError `malformed` when the key is too long.
 */
export function keyedRequest(
  { headers: { [IDEMPOTENCY_KEY]: key }, target, body }: RoutedRequest,
  { caller, now, suite }: Circumstances,
  isClockRight = true,
): KeyedRequest | undefined {
  if (key === undefined) return undefined;
  if (key === "" || key.length > KEY_CHARS_MAX) {
    throw malformed(`An idempotency key has 1 to ${KEY_CHARS_MAX} characters. Use a random one, such as a UUID.`);
  }
  const id = hex(suite.sha256(utf8(JSON.stringify([caller?.id ?? null, key]))));
  return {
    id,
    digest: hex(suite.sha256(utf8(withoutFollows(target)), body)),
    now,
    endedMs: isClockRight ? now : Number.NEGATIVE_INFINITY,
  };
}

/**
 * Finds the answer to a request that came before.
 * @param isRepeated - Whether the write's id shows that it came before. Then no clock is asked.
 * @returns `other-request` when the key belongs to a request with another content.
 */
export function firstAnswer(
  tx: Transaction,
  asked: KeyedRequest,
  isRepeated: boolean,
): FirstAnswer | "other-request" | undefined {
  const answer = tx.map(answers).get(asked.id);
  const writtenIn = answer && tx.map(answers).versionOf(asked.id);
  if (answer === undefined || writtenIn === undefined || (asked.endedMs >= answer.endMs && !isRepeated))
    return undefined;
  if (answer.request !== asked.digest) return "other-request";
  // `rememberAnswer` has written this text.
  const { body, status = 200, txId } = parseJsonNumbers(answer.reply, exactNumber) as StoredReply;
  return { body, status, txId: txId === undefined ? undefined : parseTxId(txId), writtenIn };
}

/** Remembers an answer, and forgets old ones. */
export function rememberAnswer(
  tx: Transaction,
  asked: KeyedRequest,
  { body, status, txId }: GivenAnswer,
  bytesMax = ANSWERS_BYTES_MAX,
): void {
  const reply = answerText({ body, status: status === 200 ? undefined : status, txId: txId && formatTxId(txId) });
  const { id } = asked;
  const endMs = asked.now + ANSWER_MS;
  const bytes = OVERHEAD_BYTES + reply.length;
  const known = tx.map(queue).get(SINGLE) ?? { first: 0, next: 0, bytes: 0 };
  const { first, bytes: left } = forgetOld(tx, { ...known, bytes: known.bytes + bytes }, asked.endedMs, bytesMax);
  tx.map(answers).put(id, { request: asked.digest, endMs, reply });
  tx.map(queued).put(known.next, { id, endMs, bytes });
  tx.map(queue).put(SINGLE, { first, next: known.next + 1, bytes: left });
}

function forgetOld(
  tx: Transaction,
  { first, next, bytes }: shape.TypeOf<typeof Queue>,
  endedMs: number,
  bytesMax: number,
) {
  for (let forgotten = 0; first < next; forgotten += 1) {
    const oldest = tx.map(queued).get(first);
    const isTooOld = oldest !== undefined && endedMs >= oldest.endMs && forgotten < FORGOTTEN_MAX;
    if (bytes <= bytesMax && !isTooOld) break;
    tx.map(queued).delete(first);
    first += 1;
    bytes -= oldest?.bytes ?? 0;
    // The same key may have a newer answer.
    if (oldest !== undefined && tx.map(answers).get(oldest.id)?.endMs === oldest.endMs)
      tx.map(answers).delete(oldest.id);
  }
  return { first, bytes };
}
