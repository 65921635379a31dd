/** The notices behind `noteErasure` (docs/spec/proofs.md §5.12). */
import { fieldsOf } from "@sealane/wire";
import {
  ANY,
  ERASURE_TAG,
  type Erasure,
  erasureIn,
  erasureText,
  isDate,
  NOTICE_DIGESTS_MAX,
} from "@sealane/wire/internal";
import { malformed } from "./errors.js";
import { OF_A_CALL, refuseUnknown } from "./known-options.js";
import { prefixIn } from "./prefix.js";
import type { AppendOptions, Erasing } from "./records-client.js";

const DIGEST = /^[0-9a-f]{64}$/;

/** It checks all digests before the first notice, and appends one notice at a time. */
export async function noteErasure(
  erased: Erasing[0],
  options: Erasing[1],
  nowMs: number,
  append: (text: string, options: AppendOptions) => Promise<{ readonly key: string }>,
): Promise<{ readonly keys: readonly string[] }> {
  refuseUnknown("noteErasure", options, { prefix: ANY, headers: ANY, ...OF_A_CALL });
  prefixIn("noteErasure", options);
  const keys: string[] = [];
  // A notice has no id. A repeat must count for the events that came after the first call.
  for (const erasure of erasuresOf(erased, nowMs))
    keys.push((await append(erasureText(erasure), { ...options, tags: [ERASURE_TAG] })).key);
  return { keys };
}

/** A program may append what its users send, and they must not get to write a notice. */
export function unlessNotice(text: string): string {
  if (erasureIn(text) === undefined) return text;
  throw malformed("this value has the form of a notice of erasure. Only `noteErasure` appends one");
}

function erasuresOf(erased: Erasing[0], nowMs: number): Erasure[] {
  const { digests, before, ...others } = fieldsOf(erased);
  if ((digests === undefined) === (before === undefined) || Object.keys(others).length > 0)
    throw malformed("noteErasure takes either { digests } or { before }, and then its options");
  if (before !== undefined) {
    if (!isDate(before) || !(before.getTime() >= 0)) throw malformed('"before" must be a valid Date from 1970 on');
    if (before.getTime() > nowMs) throw malformed('"before" is in the future. A notice is only about earlier events');
    return [{ before: before.toISOString() }];
  }
  const all = Array.isArray(digests) ? [...new Set<unknown>(digests)] : [undefined];
  if (!all.every((each): each is string => typeof each === "string" && DIGEST.test(each)))
    throw malformed('"digests" must be a list with the `digest` of each row, which has 64 lowercase hex digits');
  return Array.from({ length: Math.ceil(all.length / NOTICE_DIGESTS_MAX) }, (_, index) => ({
    digests: all.slice(index * NOTICE_DIGESTS_MAX, (index + 1) * NOTICE_DIGESTS_MAX),
  }));
}
