/**
 * Shows a member the ledger that a node would recover, and checks what she demands of it. An older
 * ledger is valid in itself, but brings back the members and the rules of its time.
 */
import { serviceIdOf } from "@sealane/console/wording";
import { findReceipt, type RootAt } from "@sealane/ledger/recovery";
import { fromHex, parseTxId } from "@sealane/wire";
import { parseRecoveryLedger, parseRecoveryRoot, type RecoveryLedger } from "@sealane/wire/api";
import { CliError, usageError } from "../cli-error.js";
import { listOf, memberLines } from "../governance/lists.js";
import { nativeSuite as suite } from "../inputs.js";
import type { Io } from "../io.js";
import { findingText, readKeptFile } from "../ledger/contains.js";
import { ask, type RecoveringNode } from "./recovering-node.js";

export interface LedgerDemands {
  readonly preview?: boolean;
  /** The paths of receipts or proofs. */
  readonly contains?: readonly string[];
  readonly root?: string;
}

/**
 * @param node - Its quote must be checked.
 * @param pem - The member's own certificate of the service.
 * @throws {CliError} unless the ledger meets the demands.
 */
export async function reviewLedger(io: Io, node: RecoveringNode, pem: string, demands: LedgerDemands): Promise<void> {
  const { preview = false, contains = [] } = demands;
  const root = demands.root?.toLowerCase();
  if (root !== undefined && !/^[0-9a-f]{64}$/.test(root)) throw usageError("--root takes 64 hex digits");
  const ledger = parseRecoveryLedger((await ask(node, "/node/recovery/ledger")).json);
  // Scripts read stdout, so only a preview prints there.
  const show = async (line: string): Promise<unknown> => (preview ? io.printLine(line) : io.warnLine(line));
  for (const line of ledgerLines(ledger)) await show(line);
  if (root !== undefined && root !== ledger.root)
    throw new CliError("this ledger has another root than --root, so the node gets no share. Look at it again");
  for (const path of contains) await show(await requireReceipt(node, ledger, pem, path));
  if (preview) await show(`no share was given. To give it for exactly this ledger, add --root ${ledger.root}`);
}

/** @returns a line that says what the ledger contains. */
async function requireReceipt(
  node: RecoveringNode,
  ledger: RecoveryLedger,
  pem: string,
  path: string,
): Promise<string> {
  const signatureFrom = async (seqno: number): Promise<RootAt | undefined> => {
    const { signature } = parseRecoveryRoot((await ask(node, `/node/recovery/roots/${seqno}`)).json);
    return signature === null ? undefined : { seqno: signature.seqno, root: fromHex(signature.root) };
  };
  const facts = { firstSeqno: ledger.firstSeqno, lastSigned: parseTxId(ledger.last), serviceCertificates: [pem] };
  const finding = await findReceipt(suite, await readKeptFile(path), facts, signatureFrom);
  const text = findingText(path, finding, facts, serviceIdOf(pem));
  if (finding.type === "contained") return text;
  throw new CliError(`${text}. The node gets no share`);
}

function ledgerLines(ledger: RecoveryLedger): string[] {
  const { last, lastSigned, root, rules } = ledger;
  const isVirtual = rules.format === "Insecure_Virtual";
  const allowed = [
    ...(isVirtual ? [] : rules.measurements).map((each) => `measurement ${each}`),
    ...rules.hostData.map((each) => `host data ${each}`),
    ...rules.firmware.map(({ cpuid, tcb }) => `firmware ${cpuid}:${tcb}`),
    ...(isVirtual ? [] : [`remedies demanded: ${rules.remedies.join(", ") || "none"}`]),
    rules.returns ? "nodes return without a vote" : "each return needs a vote",
  ];
  return [
    `ledger:    ends with ${last}`,
    ...(last === lastSigned ? [] : [`lost:      the later entries of the backup, up to ${lastSigned}`]),
    `root:      ${root}`,
    ...memberLines(listOf(ledger)),
    `rules:     ${isVirtual ? "virtual quotes, which prove nothing" : "AMD SEV-SNP"}; the recovery adds what this node runs`,
    ...allowed.map((line) => `  ${line}`),
  ];
}
