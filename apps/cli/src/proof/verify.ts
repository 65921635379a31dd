/** Verifies a proof or an auditor's file, and prints what it shows. */
import { isOwnViewer } from "@sealane/receipt/audit";
import { type AuditRow, type Valid, type VerifyOptions, verify } from "@sealane/verify";
import { errorCode, fieldsOf, safeText } from "@sealane/wire";
import { CliError, usageError } from "../cli-error.js";
import { type CheckFlags, checkFile, howToConfirm } from "../evidence/check.js";
import { type EvidenceFile, isProofOfValues, openEvidence } from "../evidence/evidence-file.js";
import type { Io } from "../io.js";
import { progress } from "./progress.js";
import { changeJson, changeLine, descriptionLines, exportJson, proofJson, whyNotComplete } from "./render.js";
import { saltedDigest } from "./salt.js";

export type VerifyProofFlags = CheckFlags & {
  readonly file?: string;
  readonly list?: boolean;
  readonly policy?: string;
  readonly checkpoints?: string;
  readonly maxAge?: number;
  readonly json?: boolean;
};

const OTHER_VIEWER =
  "the page and script in this file are not those of this release or an earlier one. Somebody has changed them, or a " +
  "later release has written the file. Trust only this output, and not what a browser shows";

/** @throws {CliError} unless the file is valid, confirmed and complete. */
export async function verifyProofFile(io: Io, path: string, flags: VerifyProofFlags): Promise<void> {
  const { file: record, policy, checkpoints, maxAge } = flags;
  const file = await openEvidence(path, "a proof");
  if (!isProofOfValues(file)) {
    const advice = "For a receipt, use `sealane receipt verify`";
    throw new CliError(`"${path}" is neither a proof nor an auditor's file, or it is cut off or damaged. ${advice}`);
  }
  if (flags.list === true && file.kind !== "audit-file")
    throw usageError("--list is for an auditor's file, and this is one proof");
  if (record !== undefined && !file.isSalted)
    throw new CliError(`"${path}" has no salt. --file needs what \`sealane proof file\` has written`);
  const quorum = policy === undefined ? undefined : await import("../witness/proofs.js");
  const witnesses = policy === undefined ? undefined : await quorum?.witnessesOf({ policy, maxAge }, checkpoints);
  const shown = file.kind === "audit-file" ? progress(io) : undefined;
  const { verdict, options } = await checkFile(file, flags, {
    kinds: ["proof", "audit-file"],
    witnesses,
    record: record === undefined ? undefined : (salt) => saltedDigest(record, salt),
    onRows: (rows, timeMs) => shown?.advance(rows.length, timeMs),
  })
    .catch((error: unknown) => {
      if (errorCode(fieldsOf(error).cause) !== "other-record") throw error;
      throw new CliError(`"${record}" is not the file that the proof shows. One changed byte is enough for that`);
    })
    .finally(() => shown?.stop());

  const lack = lackOf(verdict);
  const hasOwnViewer = verdict.kind === "proof" || isOwnViewer(verdict.viewer);
  if (!hasOwnViewer) io.warnLine(`sealane: ${OTHER_VIEWER}.`);
  const witnessed = verdict.witnessed && quorum?.renderWitnessed(verdict.witnessed);
  const json =
    verdict.kind === "proof"
      ? { ...proofJson(verdict.facts), ...(file.isSalted && { file: record ?? null }) }
      : { ...exportJson(verdict.facts), hasOwnViewer };
  const lines = descriptionLines(verdict);
  // The last part of such a verdict is about the file, whose name only the command knows.
  if (file.isSalted)
    lines.splice(
      -1,
      1,
      record ? `"${record}" is the file with that digest.` : "No file was compared. Name it with --file.",
    );
  lines.push(...(witnessed?.lines ?? []));
  const printed =
    flags.json === true ? [JSON.stringify({ ok: lack === undefined, ...json, ...witnessed?.json })] : lines;
  await io.printLine(printed.map(safeText).join("\n"));
  if (flags.list === true)
    await list(
      io,
      file,
      options,
      flags.json === true ? (row) => safeText(JSON.stringify(changeJson(row))) : changeLine,
    );
  const advice = adviceFor(verdict);
  if (lack !== undefined) throw new CliError(advice === undefined ? lack : `${lack}. ${advice}`);
  if (advice !== undefined) io.warnLine(`sealane: a part of this file is not confirmed. ${advice}.`);
}

/** Why the exit code is not 0, although the file is valid. */
function lackOf(verdict: Valid<"proof" | "audit-file">): string | undefined {
  const { standing, rootTxId } = verdict.facts;
  if (standing === "former")
    return `only a former key of the service vouches for this. To confirm it, ${howToConfirm(rootTxId)}`;
  if (verdict.kind === "proof" || verdict.result === "proven") return undefined;
  return verdict.facts.events?.missing
    ? "events were changed or removed. --list shows which ones are missing"
    : `the changes are proven, but ${whyNotComplete(verdict.facts, "the file cannot show that none is missing")}`;
}

/** Says how to settle what only a former key states, or nobody. */
function adviceFor({ result, facts }: Valid<"proof" | "audit-file">): string | undefined {
  const isOpen = [facts.basis, facts.recoveriesBasis].some((basis) => basis === "former-key" || basis === "none");
  if (result === "proven" || facts.standing === "former" || !isOpen) return undefined;
  const ledger = "a ledger directory and --secrets";
  if (facts.unconfirmed === undefined) return `To confirm it, use --with and a node's address, or ${ledger}`;
  return `--with needs a node and a user who may read this history (--user-api-key, --endpoint), or ${ledger}`;
}

/** No change is proven before the last page, so this reads the file once more. */
async function list(
  io: Io,
  file: EvidenceFile,
  options: VerifyOptions,
  lineOf: (row: AuditRow) => string,
): Promise<void> {
  const closed = new Error("nobody reads the list any longer");
  async function onRows(rows: readonly AuditRow[]): Promise<void> {
    if (rows.length > 0 && !(await io.printLine(rows.map(lineOf).join("\n")))) throw closed;
  }
  await verify(file.content(), { ...options, witnesses: undefined, reference: undefined, onRows }).catch(
    (error: unknown) => {
      if (error !== closed) throw error;
    },
  );
}
