/**
 * Several writes in one request, and their answers (docs/spec/node.md §5.10). The request has one
 * line for each call:
 *
 *     PUT /records/ship-1 {"value":1}
 *     DELETE /records/ship-2
 */
import { fromUtf8 } from "../base/bytes.js";
import { WireError } from "../base/errors.js";
import { fieldsOf } from "../base/unknown.js";

export const GATHERED_PATH = "/tx";
export const GATHERED_CALLS_MAX = 256;

const SPACE = 0x20;
const LINE_END = 0x0a;

export interface GatheredCall {
  readonly method: string;
  /** Path and query. It has no space. */
  readonly path: string;
  /** JSON without a line end. Empty without a body. */
  readonly body: Uint8Array;
}

/**
 * The answer that the call would have got as a separate request: the status, and the JSON text. If
 * `lacksTxId` is true, the text lacks its last member, which is the `txId` of the whole answer.
 */
export type GatheredOutcome = readonly [status: number, text: string, lacksTxId: boolean];

export interface GatheredAnswer {
  /** Most calls have the same outcome, so each stands here once. */
  readonly outcomes: readonly GatheredOutcome[];
  /**
   * For each call, the index of its outcome. -1 means that the call has had no effect, and the
   * client must send it again.
   */
  readonly calls: readonly number[];
}

/** Whether a call fits on a line, and its path has only printable ASCII. */
export function canGather({ path, body }: GatheredCall): boolean {
  return /^[!-~]+$/.test(path) && !body.includes(LINE_END);
}

export function gatheredBytes({ method, path, body }: GatheredCall): number {
  return method.length + path.length + body.length + 3;
}

export function encodeGathered(calls: readonly GatheredCall[]): Uint8Array {
  const bytes = new Uint8Array(calls.reduce((sum, call) => sum + gatheredBytes(call), 0));
  let at = 0;
  for (const { method, path, body } of calls) {
    const head = `${method} ${path} `;
    for (let index = 0; index < head.length; index++) bytes[at++] = head.charCodeAt(index);
    bytes.set(body, at);
    at += body.length;
    bytes[at++] = LINE_END;
  }
  return bytes;
}

/** The bodies share the memory of `bytes`. @throws {WireError} `malformed` */
export function decodeGathered(bytes: Uint8Array): readonly GatheredCall[] {
  const calls: GatheredCall[] = [];
  for (let at = 0; at < bytes.length;) {
    const end = bytes.indexOf(LINE_END, at);
    const first = bytes.indexOf(SPACE, at);
    if (end < 0 || first < 0 || first > end || calls.length === GATHERED_CALLS_MAX) throw malformed();
    const space = bytes.indexOf(SPACE, first + 1);
    const second = space < 0 || space > end ? end : space;
    const head = fromUtf8(bytes.subarray(at, second));
    const gap = head.indexOf(" ");
    calls.push({ method: head.slice(0, gap), path: head.slice(gap + 1), body: bytes.subarray(second + 1, end) });
    at = end + 1;
  }
  if (calls.length === 0) throw malformed();
  return calls;
}

/** @throws {WireError} `malformed` unless the answer has an outcome for each call. */
export function parseGatheredAnswer(value: unknown, count: number): GatheredAnswer & { readonly txId: string } {
  const { outcomes, calls, txId } = fieldsOf(value);
  const isOutcome = (each: unknown): boolean =>
    Array.isArray(each) && Number.isInteger(each[0]) && typeof each[1] === "string" && typeof each[2] === "boolean";
  if (Array.isArray(outcomes) && Array.isArray(calls) && typeof txId === "string" && /^\d+\.\d+$/.test(txId)) {
    const isIndex = (index: number): boolean => Number.isInteger(index) && index >= -1 && index < outcomes.length;
    if (outcomes.every(isOutcome) && calls.length === count && calls.every(isIndex)) return { outcomes, calls, txId };
  }
  throw new WireError("malformed", `it is no answer to ${count} gathered calls`);
}

function malformed(): WireError {
  return new WireError(
    "malformed",
    `expected 1 to ${GATHERED_CALLS_MAX} lines, each with a method, a path and any body`,
  );
}
