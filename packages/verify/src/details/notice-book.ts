/**
 * Says which notice of erasure counts for an event (docs/spec/proofs.md §5.12). The maker of a
 * report and its verifier both ask this class.
 */
import type { Erasure } from "@sealane/wire/internal";
import { iso } from "../describe/words.js";
import type { Detailed } from "./digests.js";

/** Each digest takes about 150 bytes of memory. A notice itself counts as 10 digests. */
export const BOOK_DIGESTS_MAX = 2_000_000;
const NOTICE_WEIGHT = 10;

interface Notice {
  /** The prefix of its log. */
  readonly log: string;
  readonly seqno: number;
}

interface OfLog<Own> {
  /** The notices that name each digest. */
  readonly named: Map<string, readonly Own[]>;
  readonly expiries: { readonly before: string; readonly notice: Own }[];
}

export class NoticeBook<Own extends Notice> {
  readonly #logs = new Map<string, OfLog<Own>>();
  #weight = 0;

  /** @returns false if the book is full. */
  add(notice: Own, erasure: Erasure): boolean {
    this.#weight += NOTICE_WEIGHT + ("digests" in erasure ? erasure.digests.length : 0);
    if (this.#weight > BOOK_DIGESTS_MAX) return false;
    const log: OfLog<Own> = this.#logs.get(notice.log) ?? { named: new Map(), expiries: [] };
    this.#logs.set(notice.log, log);
    if ("before" in erasure) log.expiries.push({ before: erasure.before, notice });
    else {
      const alone = [notice];
      for (const digest of erasure.digests) log.named.set(digest, log.named.get(digest)?.concat(alone) ?? alone);
    }
    return true;
  }

  /** Whether any notice of its log names the digest, even one that came before the event. */
  names({ log, digest }: Detailed): boolean {
    return this.#logs.get(log)?.named.has(digest) === true;
  }

  /** The notice that says why an event has no text. One that names the digest goes first. */
  excuseFor({ log, digest, seqno, time }: Detailed): { state: "erased" | "expired"; notice: Own } | undefined {
    const { named, expiries = [] } = this.#logs.get(log) ?? {};
    const erasing = firstAfter(seqno, named?.get(digest) ?? []);
    if (erasing !== undefined) return { state: "erased", notice: erasing };
    const at = iso(time);
    const expiring = firstAfter(
      seqno,
      expiries.filter(({ before }) => at < before).map(({ notice }) => notice),
    );
    return expiring && { state: "expired", notice: expiring };
  }
}

function firstAfter<Own extends Notice>(seqno: number, notices: readonly Own[]): Own | undefined {
  let first: Own | undefined;
  for (const each of notices) if (each.seqno > seqno && (first === undefined || each.seqno < first.seqno)) first = each;
  return first;
}
