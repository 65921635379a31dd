/**
 * Finds a primary that has lied while it wrote: a false link of a key, or a false statement
 * (docs/spec/proofs.md §6). It reads the ledger once, and a second time if it has statements. In
 * memory it keeps each statement, and each live key without its value.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { type Claim, parseStatement, ReceiptError, statementCaller } from "@sealane/verify/parts";
import { equalBytes, STATEMENT_PREFIX, seqno, type TxId, utf8, WireError } from "@sealane/wire";
import { entriesFrom } from "../chunks/chunk-walk.js";
import type { LedgerSource } from "../chunks/ledger-source.js";
import { type DecodedEntry, decodeEntry } from "../entry/decode-entry.js";
import type { LedgerSecrets } from "../entry/ledger-secrets.js";
import { readStamp, type Stamped } from "../entry/stamp.js";
import { statementIn } from "../entry/statement-entry.js";
import { LedgerError, type VerifyErrorCode } from "../errors.js";
import { KeyLinks } from "./key-links.js";
import { type Recorded, StatementAudit } from "./statement-audit.js";
import type { LedgerRefused, LedgerVerified } from "./verification.js";

const PREFIX = utf8(STATEMENT_PREFIX);

export interface StatementFindings {
  /** How many statements are true. */
  readonly checked: number;
  /** How many others are also about entries before the first one. The rest of them is true. */
  readonly unchecked: number;
}

type Placed = Recorded & { readonly file: string; readonly offset: number };

/**
 * `onTime` gets the time of each stamp.
 * @param verified - What `verifyLedger` has found with these secrets.
 * @returns The findings. A false link or statement is a result, with the code `bad-evidence`.
 * @throws The errors of `source` if a file cannot be read.
 */
export async function verifyStatements(
  source: LedgerSource,
  {
    suite,
    secrets,
    onTime,
  }: { readonly suite: CryptoSuite; readonly secrets: LedgerSecrets; onTime?(ms: number): void },
  { firstSeqno: first, entries }: Pick<LedgerVerified, "firstSeqno" | "entries">,
): Promise<LedgerRefused | ({ readonly ok: true } & StatementFindings)> {
  let place = { seqno: first as number, file: "", offset: 0 };
  const viewStarts = new Map<number, number>();
  const isInLedger = ({ view, seqno }: TxId): boolean =>
    seqno < first || [...viewStarts].findLast(([, start]) => start <= seqno)?.[0] === view;
  async function read(take: (entry: DecodedEntry, stamped: Stamped | undefined) => void): Promise<void> {
    if (entries === 0) return;
    for await (const { bytes, ...at } of entriesFrom(source, first)) {
      place = at;
      const entry = decodeEntry(suite, secrets, bytes);
      if (!viewStarts.has(entry.view)) viewStarts.set(entry.view, entry.seqno);
      if (!entry.isSignature) take(entry, readStamp(entry));
      if (at.seqno === first + entries - 1) return;
    }
    throw new LedgerError("gap", "the ledger became shorter while it was checked");
  }

  const statements: Placed[] = [];
  try {
    let links = new KeyLinks(first);
    await read((entry, stamped) => {
      links.add(entry, stamped);
      if (stamped !== undefined) onTime?.(stamped.time);
      const claim = stamped && claimIn(entry, stamped);
      if (claim?.type === "key" && claim.at !== undefined && !isInLedger(claim.at))
        throw new LedgerError("bad-evidence", "its statement names a transaction that the ledger does not have");
      if (claim !== undefined) statements.push({ ...place, claim });
    });
    if (statements.length === 0) return { ok: true, checked: 0, unchecked: 0 };

    links = new KeyLinks(first);
    const audit = new StatementAudit(suite, statements, links, first);
    await read((entry, stamped) => {
      audit.add(entry, stamped);
      const { failure } = audit;
      if (failure !== undefined) {
        place = statements.find((each) => each.seqno === failure.seqno) ?? place;
        throw new LedgerError("bad-evidence", failure.message);
      }
      links.add(entry, stamped);
    });
    return { ok: true, checked: statements.length - audit.unchecked, unchecked: audit.unchecked };
  } catch (error) {
    if (!(error instanceof LedgerError)) throw error;
    const at = { seqno: seqno(place.seqno), file: place.file, offset: place.offset };
    // Only a `LedgerStorage` throws the other codes, and this does not use one.
    return { ok: false, at, code: error.code as VerifyErrorCode, message: error.message };
  }
}

/** @returns undefined for an entry that does not pose as a statement. */
function claimIn(entry: DecodedEntry, { time, caller = new Uint8Array(0), maps }: Stamped): Claim | undefined {
  const refusal = (why: string): LedgerError => new LedgerError("bad-evidence", why);
  let claim: Claim;
  try {
    const text = statementIn(entry.writeSet);
    if (text === undefined && !equalBytes(caller.subarray(0, PREFIX.length), PREFIX)) return undefined;
    if (text === undefined || !equalBytes(caller, utf8(statementCaller(text))))
      throw refusal("its caller does not fit the text of its statement");
    claim = parseStatement(text);
  } catch (error) {
    throw error instanceof ReceiptError || error instanceof WireError ? refusal("its statement is invalid") : error;
  }
  if (maps.length > 0) throw refusal("it records a statement, and also changes a map");
  const at = claim.type === "key" ? claim.at : undefined;
  if (at === undefined ? time < (claim.until ?? 0) : entry.seqno <= at.seqno)
    throw refusal("its statement was recorded before the end of the time that it is about");
  return claim;
}
