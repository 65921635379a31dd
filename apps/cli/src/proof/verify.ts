/** Verifies a proof or an auditor's file, and prints what it shows. */
import { type Anchor, anchorOf, type ProofOptions, verifyProof } from "@sealane/ledger/proof";
import { ContradictionError, ReceiptError, suiteCrypto } from "@sealane/ledger/receipt";
import { AuditFileCheck, describeExport, describeProof, readAuditFile } from "@sealane/receipt/audit";
import { equalBytes, formatTxId, safeText, type TxId, utf8 } from "@sealane/wire";
import { CliError, EXIT_USAGE } from "../cli-error.js";
import type { ServiceOptions } from "../connection.js";
import { nativeSuite, readCertificate } from "../inputs.js";
import type { Io } from "../io.js";
import { confirmed, type Verification } from "./confirm.js";
import { requireRecords } from "./file.js";
import { progress } from "./progress.js";
import { anchoredPart, openProofFile, type ProofFile } from "./proof-file.js";
import { changeJson, changeLine, descriptionLines, exportJson, proofJson } from "./render.js";
import { saltedDigest } from "./salted.js";

export interface VerifyProofFlags {
  readonly serviceCert: string;
  readonly file?: string;
  readonly list?: boolean;
  readonly with?: string;
  readonly timeout: number;
  readonly demand?: ServiceOptions["demand"];
  readonly policy?: string;
  readonly checkpoints?: string;
  readonly maxAge?: number;
  readonly json?: boolean;
}

type Task = Omit<Verification<never>, "verify"> & { readonly flags: VerifyProofFlags };

interface Finding {
  readonly anchor: Anchor;
  readonly json: object;
  readonly lines: readonly string[];
  /** Why the exit code is not 0, although the file is valid. */
  readonly lack?: string | undefined;
  list?(): Promise<void>;
}

const OTHER_VIEWER =
  "the page and script in this file are not those of this release. Somebody has changed them, or another release has " +
  "written the file. Trust only this output, and not what a browser shows";

/**
 * @param url - The address in `--with`, if that names a node.
 * @throws {CliError} unless the file is valid, confirmed and complete.
 */
export async function verifyProofFile(io: Io, path: string, flags: VerifyProofFlags, url?: string): Promise<void> {
  const { pem } = await readCertificate(nativeSuite, flags.serviceCert, "the service certificate");
  const file = await openProofFile(path, "a proof");
  if (file instanceof Uint8Array) {
    const advice = "For a receipt, use `sealane receipt verify`";
    throw new CliError(`"${path}" is neither a proof nor an auditor's file, or it is cut off or damaged. ${advice}`);
  }
  if (flags.list === true && file.type !== "export")
    throw new CliError("--list is for an auditor's file, and this is one proof", { exitCode: EXIT_USAGE });
  if (flags.file !== undefined && (file.type !== "proof" || file.salt === undefined))
    throw new CliError(`"${path}" has no salt. --file needs what \`sealane proof file\` has written`);
  const task = { path, file, options: { crypto: suiteCrypto(nativeSuite), serviceCertificate: pem }, flags, url };
  const finding = await (file.type === "proof" ? checkProof(file, task) : checkExport(io, file, task)).catch(
    (cause: unknown) => refuse(cause, file, flags),
  );
  const { anchor, json, lines } = finding;
  const { policy, checkpoints, maxAge } = flags;
  const witnessed =
    policy === undefined || checkpoints === undefined
      ? undefined
      : await (await import("../witness/proofs.js")).witnessedRoot(anchor, checkpoints, { policy, maxAge });
  const former = `only a former key of the service vouches for this. To confirm it, ${howToConfirm(anchor.rootTxId)}`;
  const lack = anchor.standing === "former" ? former : finding.lack;
  const printed =
    flags.json === true
      ? [JSON.stringify({ ok: lack === undefined, ...json, ...witnessed?.json })]
      : [...lines, ...(witnessed?.lines ?? [])];
  await io.printLine(printed.map(safeText).join("\n"));
  if (flags.list === true) await finding.list?.();
  if (lack !== undefined) throw new CliError(lack);
}

async function checkProof({ proof, salt }: ProofFile & { type: "proof" }, task: Task): Promise<Finding> {
  const facts = await confirmed({ ...task, verify: (options) => verifyProof(proof, options) });
  const finding = { anchor: facts, json: proofJson(facts), lines: descriptionLines(describeProof(facts)) };
  if (salt === undefined) return finding;
  const { file = null } = task.flags;
  if (file !== null) requireRecords(facts.change?.value, await saltedDigest(file, salt), file);
  const line = file === null ? "No file was compared. Name it with --file." : `"${file}" is the file with that digest.`;
  return { ...finding, json: { ...finding.json, file }, lines: [...finding.lines, line] };
}

async function checkExport(io: Io, { chunks }: ProofFile & { type: "export" }, task: Task): Promise<Finding> {
  let hasOwnViewer = false;
  let checked = { options: task.options as ProofOptions, digests: [] as Uint8Array[] };
  async function verify(options: ProofOptions) {
    const [check, shown] = [new AuditFileCheck(options), progress(io)];
    checked = { options, digests: [] };
    try {
      for await (const page of readAuditFile(chunks(), (start) => ({ hasOwnViewer } = start))) {
        if (!check.awaitsEvent) checked.digests.push(nativeSuite.sha256(utf8(page)));
        shown.advance((await check.add(page)).length, check.time);
      }
      return await check.end();
    } finally {
      shown.stop();
    }
  }
  /** No change is proven before the last page, so this reads the pages once more. */
  async function list(): Promise<void> {
    const check = new AuditFileCheck(checked.options);
    const changed = new CliError(`"${task.path}" has changed while it was read`);
    for await (const page of readAuditFile(chunks())) {
      const isSame = () => equalBytes(nativeSuite.sha256(utf8(page)), checked.digests.shift() ?? new Uint8Array());
      if (!check.awaitsEvent && !isSame()) throw changed;
      const lines = (await check.add(page)).map((change) =>
        task.flags.json === true ? safeText(JSON.stringify(changeJson(change))) : changeLine(change),
      );
      if (lines.length > 0 && !(await io.printLine(lines.join("\n")))) return;
    }
    if (checked.digests.length > 0) throw changed;
  }
  const facts = await confirmed({ ...task, verify });
  const description = describeExport(facts);
  const lack = facts.events?.missing
    ? "events were changed or removed. --list shows which ones are missing"
    : "the changes are proven, but the file cannot show that none is missing";
  if (!hasOwnViewer) io.warnLine(`sealane: ${OTHER_VIEWER}.`);
  return {
    anchor: facts,
    json: { ...exportJson(facts), hasOwnViewer },
    lines: descriptionLines(description),
    lack: description.isWhole ? undefined : lack,
    list,
  };
}

async function refuse(cause: unknown, file: ProofFile, flags: VerifyProofFlags): Promise<never> {
  if (cause instanceof ContradictionError) throw new CliError(`${cause.message} (${cause.code})`, { cause });
  if (!(cause instanceof ReceiptError)) throw cause;
  if (cause.code === "bad-service-certificate") throw new CliError(`--service-cert: ${cause.message}`, { cause });
  const mayBeOld = cause.code === "other-service" && flags.with === undefined;
  const anchor = mayBeOld ? await anchoredPart(file).then(anchorOf, () => undefined) : undefined;
  const hint = anchor === undefined ? "" : `. If the service had another key then, ${howToConfirm(anchor.rootTxId)}`;
  const what = file.type === "proof" ? "the proof" : "the auditor's file";
  const why = cause.message.replace(/^(the proof is false|this is not a valid proof): /, "");
  throw new CliError(`${what} is not valid: ${why} (${cause.code})${hint}`, { cause });
}

function howToConfirm(rootTxId: TxId): string {
  const command = `sealane receipt get URL ${formatTxId(rootTxId)} --consistency`;
  return `add --with and a node's address, a ledger directory, or a file with the output of \`${command}\``;
}
