/**
 * The value of a notice of erasure (docs/spec/proofs.md §5.12). A notice is an event of the log
 * that it is about, so a node needs to know nothing of it, and the rights for that log apply.
 *
 *     {"sealane:erased":["DIGEST",…]}
 *     {"sealane:expiredBefore":"2026-03-01T00:00:00.000Z"}
 */

/** The maker of a report finds the notices of a log by this tag. */
export const ERASURE_TAG = "sealane:erasure";
/** A report includes each notice in full. A notice with this many digests takes 67 kB. */
export const NOTICE_DIGESTS_MAX = 1_000;
/**
 * Escapes make a line of details up to seven times as long, and a verifier accepts 64 Mi
 * characters.
 */
export const DETAILS_CHARS_MAX = 8 * 1_048_576;
const ERASED = /^\{"sealane:erased":\[("[0-9a-f]{64}"(?:,"[0-9a-f]{64}"){0,999})\]\}$/;
const EXPIRED = /^\{"sealane:expiredBefore":"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z)"\}$/;

/** `before` is ISO 8601 in UTC with milliseconds, so these texts sort by time. */
export type Erasure = { readonly digests: readonly string[] } | { readonly before: string };

export function erasureText(erasure: Erasure): string {
  return JSON.stringify(
    "digests" in erasure ? { "sealane:erased": erasure.digests } : { "sealane:expiredBefore": erasure.before },
  );
}

/**
 * @param text - The value of an event. @returns undefined unless it has exactly a notice's form.
 */
export function erasureIn(text: string): Erasure | undefined {
  const [, list] = ERASED.exec(text) ?? [];
  if (list !== undefined) return { digests: list.slice(1, -1).split('","') };
  const [, before] = EXPIRED.exec(text) ?? [];
  return before === undefined ? undefined : { before };
}

/** Like `erasureIn`, for a value that was read from JSON. */
export function erasureOf(value: unknown): Erasure | undefined {
  if (typeof value !== "object" || value === null) return undefined;
  if (!("sealane:erased" in value || "sealane:expiredBefore" in value)) return undefined;
  // A value that is not a notice may contain a `bigint`, which `JSON.stringify` refuses.
  return erasureIn(JSON.stringify(value, (_, member) => (typeof member === "bigint" ? 0 : member)));
}
