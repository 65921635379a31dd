/** Checks a kept proof or report against a ledger, without a service. */
import { nativeSuite } from "@sealane/crypto/native";
import {
  LedgerError,
  type LedgerProverOptions,
  type LedgerSecrets,
  type LedgerSource,
  proveKey,
  provePeriod,
} from "@sealane/ledger";
import { anchorOf, ExportCheck, type ProofOptions, type Reference, verifyProof } from "@sealane/ledger/proof";
import { ContradictionError, statementOf, suiteCrypto } from "@sealane/ledger/receipt";
import { errorCode, formatTxId } from "@sealane/wire";
import { OperateError, requireOptions } from "../errors.js";
import { checkLedger } from "./check-ledger.js";
import { openCommitted } from "./committed-ledger.js";

const NO_SECRETS = { reason: "the changes in a ledger are encrypted. Give its secrets too" };

export interface ConfirmWithLedgerOptions {
  /** A backup, the directory of a node, or a directory of chunks. */
  readonly ledger: string;
  /** The service (PEM) that must have signed last. */
  readonly serviceCertificate: string;
  /** Without them, the ledger confirms only the changes that the file shows. */
  readonly secrets?: LedgerSecrets | undefined;
  readonly signal?: AbortSignal;
}

/**
 * Finds a file's root in a ledger, whichever key has signed the file.
 * @param proof - What `anchoredPart` of `@sealane/verify` returns for the file.
 * @returns The options for `verify`. With them it also compares what only the signer has stated.
 * @throws {ContradictionError} if the ledger lacks the root; {LedgerError} if it is invalid;
 * {OperateError}, or the reason of the signal.
 * @example
 * const options = await confirmWithLedger(await anchoredPart(file), { ledger, secrets, serviceCertificate });
 * const verdict = await verify(file, options);
 */
export async function confirmWithLedger(
  proof: Uint8Array | string,
  options: ConfirmWithLedgerOptions,
): Promise<ProofOptions> {
  requireOptions("confirmWithLedger", options, ["ledger", "serviceCertificate"], ["secrets", "signal"]);
  const { secrets: _, ...unopened } = options;
  const anchor = anchorOf(proof);
  if (anchor === undefined)
    throw new OperateError("bad-option", "this is neither a proof nor the last page of an export");
  const trust = { crypto: suiteCrypto(nativeSuite), serviceCertificate: options.serviceCertificate };
  const { root } = await statementOf(anchor.receipt, trust);
  const checked = await checkLedger({ ...unopened, receipts: [anchor.receipt] });
  if ("code" in checked) throw new LedgerError(checked.code, `entry ${checked.at.seqno}: ${checked.message}`);
  const [{ type, serviceId } = { type: "missing" }] = checked.findings;
  if (type !== "contained") {
    const what = `the ledger lacks the history up to ${formatTxId(anchor.rootTxId)}`;
    if (type === "forked" || type === "cut-off") throw new ContradictionError(type, `${what}: it is ${type}`);
    throw new LedgerError("not-found", `${what} (${type})`);
  }
  const ledger = { root, serviceIds: serviceId === undefined ? [] : [serviceId] };
  return { ...trust, ledger, reference: ledgerReference(options, anchor.rootTxId.seqno) };
}

/**
 * Answers the question of a file from a ledger.
 * @param rootSeqno - The file's root. It shows that the entries before it are committed.
 */
function ledgerReference(options: ConfirmWithLedgerOptions, rootSeqno: number): Reference {
  const { ledger, secrets, serviceCertificate, signal } = options;
  const trust = { crypto: suiteCrypto(nativeSuite), serviceCertificate };
  async function answer<T>(
    work: (source: LedgerSource, checks: LedgerProverOptions) => Promise<T>,
  ): Promise<T | { readonly reason: string }> {
    if (secrets === undefined) return NO_SECRETS;
    const { source, committed } = await openCommitted(ledger, signal);
    try {
      return await work(source, {
        suite: nativeSuite,
        secrets,
        serviceCertificate,
        committed: Math.max(committed, rootSeqno),
      });
    } catch (error) {
      const isUnable = ["gap", "not-found", "not-committed"].includes(errorCode(error) ?? "");
      if (error instanceof LedgerError && isUnable) return { reason: error.message };
      throw error;
    }
  }
  return {
    type: "ledger",
    key: (question) =>
      answer(async (source, checks) => verifyProof((await proveKey(source, question, checks)).made, trust)),
    period: (question, onChanges) =>
      answer(async (source, checks) => {
        const check = new ExportCheck(trust);
        for await (const page of (await provePeriod(source, question, checks)).made) onChanges(await check.add(page));
        return check.end();
      }),
  };
}
