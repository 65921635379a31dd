/**
 * Finds the digest of an event's details, and computes it from a row (docs/spec/proofs.md §5.12).
 */
import { hmac } from "@noble/hashes/hmac.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { fromHex, hex, utf8 } from "@sealane/wire";
import { type Erasure, erasureIn, eventKeyIn } from "@sealane/wire/internal";
import { RECORDS_MAP } from "../keys/key-codec.js";
import type { ProvenChange } from "../proof/facts.js";

/** With another length, zeros at its end would give a salt a second spelling. */
const SALT = /^[0-9a-f]{64}$/;
const MEMBER = '"details":{"hmacSha256":"';
/**
 * The member, any other string, or a bracket. A parser would have limits that differ by language.
 */
const TOKEN = /"details":\{"hmacSha256":"([0-9a-f]{64})"\}|"[^"\\]*(?:\\.[^"\\]*)*"?|[[\]{}]/gs;
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });

/** An event that has details. */
export interface Detailed {
  /** The prefix of its log. */
  readonly log: string;
  readonly digest: string;
  readonly seqno: number;
  readonly time: number;
}

/** It ignores the mark of an event, because the signer of a file could leave that out. */
export function detailedIn({ map, key, value, txId, time }: ProvenChange): Detailed | undefined {
  const digest = map === RECORDS_MAP && value !== undefined ? digestIn(decoder.decode(value)) : undefined;
  const log = digest && eventKeyIn(key)?.log;
  return digest === undefined || log === undefined ? undefined : { log, digest, seqno: txId.seqno, time };
}

/** @returns undefined unless the change is a notice of erasure. */
export function erasureBy({ map, key, value }: ProvenChange): Erasure | undefined {
  const isEvent = map === RECORDS_MAP && value !== undefined && eventKeyIn(key) !== undefined;
  return isEvent ? erasureIn(decoder.decode(value)) : undefined;
}

/** Whether a salt in hex and a text give this digest. */
export function fitsDigest(digest: string, salt: string, text: string): boolean {
  // Half of a surrogate pair has the same bytes as U+FFFD.
  return SALT.test(salt) && !/\p{Cs}/u.test(text) && hex(hmac(sha256, fromHex(salt), utf8(text))) === digest;
}

function digestIn(json: string): string | undefined {
  if (!json.startsWith("{") || !json.includes(MEMBER)) return undefined;
  let depth = 0;
  for (const [token, digest] of json.matchAll(TOKEN)) {
    if (digest !== undefined && depth === 1) return digest;
    if (token === "{" || token === "[") depth += 1;
    else if (token === "}" || token === "]") depth -= 1;
  }
  return undefined;
}
