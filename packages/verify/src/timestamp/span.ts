/** Reads the time that a page speaks of, and the times of its entries. It verifies nothing. */
import { fieldsOf } from "@sealane/wire";
import { readTxId } from "../cose/tx-id-text.js";
import { marksEvents } from "../proof/document.js";

export interface TimedEntry {
  readonly seqno: number;
  /** By the ledger's clock, in ms since 1970. */
  readonly time: number;
}

/** The time in which a file claims to lack no change. */
export interface Span {
  /** It is 0 if the claim reaches back to the beginning of the ledger. */
  readonly sinceMs: number;
  /** Changes at this time and later do not count. A moment that is a transaction has a seqno. */
  readonly end: { readonly untilMs: number } | { readonly seqno: number };
  /** The entries of the page that lie inside the span. */
  readonly inside: readonly TimedEntry[];
  /** The first entry of the page after the span. */
  readonly next: TimedEntry | undefined;
  /** The ledger's first entry after the span. Unlike `next`, it has no link to the changes. */
  readonly after?: TimedEntry | undefined;
  /** The page has a prefix or a state, and a format without `after`. */
  readonly lacksAfter?: boolean;
  readonly statement: TimedEntry | undefined;
  readonly isOfKey: boolean;
  /** A proof shows a write, and nobody has asked for another moment or for a statement. */
  readonly isWriteAlone: boolean;
}

/** @param page - The members of a proof, or of a page of an export or a state. */
export function spanOf(page: Readonly<Record<string, unknown>>): Span {
  const { since, until, at, issuedAt, key, transactions } = page;
  const atTx = readTxId(String(at));
  const untilMs = at === undefined ? msOf(until ?? issuedAt) : msOf(at) + 1;
  const isAfter = ({ seqno, time }: TimedEntry): boolean => (atTx ? seqno > atTx.seqno : time >= untilMs);
  const all = [transactions]
    .flat()
    .map(fieldsOf)
    .flatMap(({ txId, stamp }) => entryOf({ txId, time: fieldsOf(stamp).time }) ?? []);
  const isOfKey = key !== undefined;
  const isCurrent = isOfKey && at === undefined;
  const startMs = since === undefined ? 0 : msOf(since);
  const inside = all.filter((entry) => entry.time >= startMs && (isCurrent || !isAfter(entry)));
  const write = isOfKey ? inside[0] : undefined;
  const statement = entryOf(fieldsOf(page.statement));
  return {
    sinceMs: write?.time ?? startMs,
    end: atTx ? { seqno: atTx.seqno } : { untilMs },
    inside,
    next: isCurrent ? undefined : all.find(isAfter),
    after: entryOf(fieldsOf(page.after)),
    lacksAfter: !isOfKey && !marksEvents(page.format) && (at !== undefined || page.prefix !== ""),
    statement,
    isOfKey,
    isWriteAlone: write !== undefined && statement === undefined && (isCurrent || atTx?.seqno === write.seqno),
  };
}

function entryOf({ txId, time }: Readonly<Record<string, unknown>>): TimedEntry | undefined {
  const id = readTxId(String(txId));
  return id && time !== undefined ? { seqno: id.seqno, time: msOf(time) } : undefined;
}

function msOf(text: unknown): number {
  return Date.parse(String(text));
}
