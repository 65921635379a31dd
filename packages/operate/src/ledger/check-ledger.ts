/** Checks a whole ledger where it lies, with the quotes of its nodes. */
import { existsSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import type { QuoteVerifier } from "@sealane/attestation/policy";
import { nativeSuite } from "@sealane/crypto/native";
import {
  type LedgerRefused,
  type LedgerSecrets,
  type LedgerVerified,
  type ReceiptFinding,
  type StatementFindings,
  type VerifyResult,
  verifyLedger,
  verifyLedgerContains,
  verifyStatements,
} from "@sealane/ledger";
import { missingFromArchives } from "@sealane/ledger/files";
import { lastCheckpoint } from "@sealane/ledger/internal";
import { copyOf, NODE_FILES, PREFIX } from "@sealane/ledger/names/internal";
import { storedState } from "@sealane/node/files/internal";
import { errorCode } from "@sealane/wire";
import { OperateError, requireOptions } from "../errors.js";
import { stoppable } from "../stoppable.js";
import { type LedgerFiles, openLedgerFiles, wholeOf } from "../store/ledger-files.js";
import { openOwnStore } from "../store/open-store.js";
import { changedSignature } from "./last-signature.js";
import { QuoteAudit, type QuoteFindings } from "./quotes.js";

/** The clock of this machine may be this far behind those of the nodes. */
const CLOCK_BEHIND_MS_MAX = 300_000;
/** A check begins again if its node may have rolled back the entries that it was reading. */
const ATTEMPTS_MAX = 3;

export interface CheckLedgerOptions {
  /** A backup, the directory of a node, or a directory of chunks. */
  readonly ledger: string;
  /** The service (PEM) that must have signed last. Without it, any service passes. */
  readonly serviceCertificate?: string | undefined;
  /**
   * With them, the check also covers what is encrypted, the links of keys, recorded statements, and
   * the dates of AMD's certificates. That takes up to 256 MiB of memory for the live keys.
   */
  readonly secrets?: LedgerSecrets | undefined;
  /** The ledger must contain the history of each receipt. `findings` has the result for each. */
  readonly receipts?: readonly (Uint8Array | string)[];
  /** Accepts a ledger that lacks the entries before this one. Default: it must have them all. */
  readonly startsAt?: number | undefined;
  /** For tests. By default, only AMD's roots are trusted. */
  readonly verifyQuote?: QuoteVerifier | undefined;
  readonly signal?: AbortSignal;
}

/** A ledger that is valid in itself has `findings`, and `quotes` if its service is attested. */
export type CheckedLedger =
  | LedgerRefused
  | (Omit<LedgerVerified, "ok"> & {
      /**
       * False if the ledger lacks the history of a receipt, as a forked or cut-off one does. Also
       * false with `missing` or `lostEnd`.
       */
      readonly ok: boolean;
      readonly findings: readonly ReceiptFinding[];
      readonly quotes?: QuoteFindings;
      /** Only the secrets show the statements. */
      readonly statements?: StatementFindings;
      /**
       * How far the last stamp is ahead of this machine's clock, if that is more than five minutes.
       * Only the secrets show the stamps.
       */
      readonly timeAheadMs?: number;
      /**
       * The ledger lacks the entries from `from` to before `firstSeqno`. `folders` are the archives
       * that should have them.
       */
      readonly missing?: { readonly from: number; readonly isGap: boolean; readonly folders: readonly string[] };
      /** The node or backup has noted that it had these entries, but its ledger lacks them. */
      readonly lostEnd?: { readonly first: number; readonly last: number };
    });

/**
 * Does what `verifyLedger` does, and checks the quote of each node against the rules of its time.
 * An invalid ledger is a result, with `ok: false`.
 * @throws {OperateError}, or the reason of the signal.
 * @example
 * const { ok } = await checkLedger({ ledger: "s3://backups/deeds", serviceCertificate });
 */
export async function checkLedger(options: CheckLedgerOptions): Promise<CheckedLedger> {
  requireOptions(
    "checkLedger",
    options,
    ["ledger"],
    ["serviceCertificate", "secrets", "receipts", "startsAt", "verifyQuote", "signal"],
  );
  const { startsAt = 1 } = options;
  if (!Number.isSafeInteger(startsAt) || startsAt < 1)
    throw new OperateError("bad-option", "expected the number of an entry", { option: "startsAt" });
  const files = await openLedgerFiles(options.ledger);
  const { ledger: directory } = files.directories;
  const checkpointed = lastCheckpoint(
    await (await openOwnStore(await wholeOf(options.ledger))).list([PREFIX.checkpoint]),
  );
  for (let attempt = 1; ; attempt++) {
    // A node that runs notes a commit after it has written the entries. So this comes first.
    const state = await stateBeside(directory, options.ledger);
    const committed = Math.max(state?.commitSeqno ?? 0, checkpointed);
    const noted = Math.max(committed, state?.durable?.seqno ?? 0, state?.gap?.had.seqno ?? 0);
    const mayRepeat =
      attempt < ATTEMPTS_MAX && committed > 0 && existsSync(join(directory ?? "", "..", NODE_FILES.occupant));
    try {
      const result = await checkOnce(files, noted, options);
      const changed = result.ok ? await changedSignature(nativeSuite, files.ledger, state) : undefined;
      if (changed !== undefined) return changed;
      const firstBad = "at" in result ? result.at.seqno : (result.lostEnd?.first ?? 0);
      if (!mayRepeat || firstBad <= committed) return result;
    } catch (error) {
      if (!mayRepeat || errorCode(error) !== "ENOENT") throw error;
    }
  }
}

/** @param noted - The last entry that the node or backup has noted that it had. */
async function checkOnce(files: LedgerFiles, noted: number, options: CheckLedgerOptions): Promise<CheckedLedger> {
  const { serviceCertificate, secrets, receipts = [], startsAt = 1, signal } = options;
  const { ledger, snapshots, directories } = files;
  const source = stoppable(ledger, signal);
  const checks = {
    suite: nativeSuite,
    watcher: new QuoteAudit(options.verifyQuote),
    ...(secrets && { secrets }),
    ...(serviceCertificate !== undefined && { serviceCertificate }),
    ...(snapshots && { snapshots: stoppable(snapshots, signal) }),
  };
  const result: VerifyResult & { readonly findings?: readonly ReceiptFinding[] } = await (receipts.length === 0
    ? verifyLedger(source, checks)
    : verifyLedgerContains(source, checks, receipts));
  if (!result.ok) return result;
  let lastTimeMs = 0;
  const onTime = (ms: number): void => {
    lastTimeMs = ms;
  };
  const audit = secrets && (await verifyStatements(source, { suite: nativeSuite, secrets, onTime }, result));
  const timeAheadMs = lastTimeMs - Date.now();
  if (audit?.ok === false) return audit;
  const statements = audit && { checked: audit.checked, unchecked: audit.unchecked };
  const quotes = checks.watcher.findings;
  const { findings = [] } = result;
  const missing = result.firstSeqno > startsAt ? await missingBefore(result.firstSeqno, directories.ledger) : undefined;
  const first = (result.lastSigned?.seqno ?? result.firstSeqno - 1) + result.unsigned + 1;
  const lostEnd = noted >= first ? { first, last: noted } : undefined;
  const ok = missing === undefined && lostEnd === undefined && findings.every(({ type }) => type === "contained");
  return {
    ...result,
    ok,
    findings,
    ...(quotes && { quotes }),
    ...(statements && { statements }),
    ...(missing && { missing }),
    ...(lostEnd && { lostEnd }),
    ...(timeAheadMs > CLOCK_BEHIND_MS_MAX && { timeAheadMs }),
  };
}

async function missingBefore(first: number, directory: string | undefined): ReturnType<typeof missingFromArchives> {
  const archived = directory === undefined ? undefined : await missingFromArchives(directory, first);
  return archived ?? { from: 1, isGap: false, folders: [] };
}

/**
 * @param named - What the caller has asked to check. A ledger alone is valid without a record.
 * @returns undefined unless the ledger is that of a node, and its `state.json` can be read.
 * @throws {OperateError} `bad-state` for the directory of a node that has lost both copies of it.
 */
async function stateBeside(ledger: string | undefined, named: string): ReturnType<typeof storedState> {
  if (ledger === undefined || basename(resolve(ledger)) !== NODE_FILES.ledger) return undefined;
  return storedState(join(ledger, "..")).catch((cause: unknown) => {
    if (errorCode(cause) !== "data-dir-damaged" || !existsSync(join(named, copyOf(NODE_FILES.node)))) return undefined;
    const what = `"${join(named, NODE_FILES.state)}" and its copy cannot be read, and only they show a loss of entries`;
    throw new OperateError("bad-state", `${what}. To check the entries that are there, name "${ledger}"`, { cause });
  });
}
