/**
 * Finds a primary that has lied while it wrote: a false link of a key, or a false statement
 * (docs/spec/proofs.md §6). It reads the ledger once, and a second time if it has statements. It
 * keeps each statement in memory. If the keys do not fit there, it reads the ledger again for the
 * rest of them.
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
import { KeyVersions } from "./key-versions.js";
import { type Recorded, StatementAudit } from "./statement-audit.js";
import type { LedgerRefused, LedgerVerified } from "./verification.js";

const PREFIX = utf8(STATEMENT_PREFIX);
/** This holds the links of about ten million keys, or a state of two million short keys. */
const KEYS_BYTES_MAX = 256 * 1_048_576;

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
export function verifyStatements(
  source: LedgerSource,
  options: { readonly suite: CryptoSuite; readonly secrets: LedgerSecrets; onTime?(ms: number): void },
  verified: Pick<LedgerVerified, "firstSeqno" | "entries">,
): Promise<LedgerRefused | ({ readonly ok: true } & StatementFindings)> {
  return verifyStatementsWithin(KEYS_BYTES_MAX, source, options, verified);
}

/** @param bytesMax - The memory for keys. */
export async function verifyStatementsWithin(
  bytesMax: number,
  ...[source, { suite, secrets, onTime }, { firstSeqno: first, entries }]: Parameters<typeof verifyStatements>
): ReturnType<typeof verifyStatements> {
  let place = { seqno: first as number, file: "", offset: 0 };
  const viewStarts = new Map<number, number>();
  const isInLedger = ({ view, seqno }: TxId): boolean =>
    seqno < first || [...viewStarts].findLast(([, start]) => start <= seqno)?.[0] === view;
  async function read(
    take: (entry: DecodedEntry, stamped: Stamped | undefined) => void,
    isOver?: () => boolean,
  ): Promise<void> {
    if (entries === 0) return;
    for await (const { bytes, ...at } of entriesFrom(source, first)) {
      place = at;
      const entry = decodeEntry(suite, secrets, bytes);
      if (!viewStarts.has(entry.view)) viewStarts.set(entry.view, entry.seqno);
      if (!entry.isSignature) take(entry, readStamp(entry));
      if (at.seqno === first + entries - 1 || isOver?.() === true) return;
    }
    throw new LedgerError("gap", "the ledger became shorter while it was checked");
  }

  const statements: Placed[] = [];
  try {
    const versions = new KeyVersions(suite, { firstPart: 0, bytesMax, keepsRemoved: first > 1 });
    const links = new KeyLinks(first, versions);
    await read((entry, stamped) => {
      links.add(entry, stamped);
      if (stamped !== undefined) onTime?.(stamped.time);
      const claim = stamped && claimIn(entry, stamped);
      if (claim?.type === "key" && claim.at !== undefined && !isInLedger(claim.at))
        throw new LedgerError("bad-evidence", "its statement names a transaction that the ledger does not have");
      if (claim !== undefined) statements.push({ ...place, claim });
    });
    for (let rest = versions.rest(); rest !== undefined; rest = rest.rest()) {
      const others = new KeyLinks(first, rest);
      await read((entry, stamped) => others.add(entry, stamped));
    }

    let unchecked = 0;
    for (let open: readonly Recorded[] = statements; open.length > 0;) {
      const audit = new StatementAudit(suite, open, first, bytesMax);
      await read(
        (entry, stamped) => audit.add(entry, stamped),
        () => audit.isOver || audit.failure !== undefined,
      );
      const { failure } = audit;
      if (failure !== undefined) {
        place = statements.find((each) => each.seqno === failure.seqno) ?? place;
        throw new LedgerError("bad-evidence", failure.message);
      }
      unchecked += audit.unchecked;
      open = audit.unfinished;
    }
    return { ok: true, checked: statements.length - unchecked, unchecked };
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
