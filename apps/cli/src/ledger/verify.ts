/** Checks a whole ledger and prints what it found. */
import { serviceIdOf as idOfService } from "@sealane/console/wording";
import type { LedgerRefused, LedgerVerified, StatementFindings } from "@sealane/ledger";
import { PREFIX } from "@sealane/ledger/names/internal";
import { type CheckedLedger, checkLedger, type QuoteFindings } from "@sealane/operate";
import { formatTxId, hex } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { readServicePem } from "../inputs.js";
import type { Io } from "../io.js";
import { warnOfLedgerTime } from "../ledger-time.js";
import { findingText, readKeptFile } from "./contains.js";
import { readLedgerSecrets } from "./secrets.js";

const ARCHIVE_ADVICE = "Put their files back, or fix the paths in archives.json";
const LOST_ADVICE = "Copy their files back from a backup, or let a node fetch them from the others";

export interface VerifyOptions {
  readonly secrets?: string;
  readonly serviceCert?: string;
  readonly contains?: readonly string[];
  readonly startsAt?: number;
  readonly json?: boolean;
}

/** @throws {CliError} at the first bad entry, or if the ledger lacks the history of a receipt. */
export async function verify(io: Io, directory: string, flags: VerifyOptions): Promise<void> {
  const { secrets, serviceCert, contains = [], startsAt, json } = flags;
  const receipts: Uint8Array[] = [];
  for (const path of contains) receipts.push(await readKeptFile(path));
  const checked = await checkLedger({
    ledger: directory,
    receipts,
    startsAt,
    secrets: await readLedgerSecrets(secrets),
    serviceCertificate: serviceCert === undefined ? undefined : await readServicePem(serviceCert),
    verifyQuote: io.attestation?.verifyQuote,
  });
  if (!("findings" in checked)) {
    if (json === true) await io.printLine(JSON.stringify(checked));
    throw new CliError(refusal(checked));
  }
  const { findings: found, quotes, statements, missing, lostEnd, ...valid } = checked;
  const result = { ...valid, ok: true } as const; // The findings follow, and can still change `ok`.
  warnOfLedgerTime(io, checked.timeAheadMs);
  const findings = found.map((finding, index) => {
    const file = contains[index] ?? "";
    const message = findingText(file, finding, result, serviceIdOf(result));
    return { file, result: finding.type, txId: finding.txId === undefined ? null : formatTxId(finding.txId), message };
  });
  const failures = findings.filter((finding) => finding.result !== "contained").map(({ message }) => message);
  failures.push(...failuresOf(checked));
  if (json === true) {
    const about = { ok: failures.length === 0, ...(findings.length > 0 && { contains: findings }), missing, lostEnd };
    const more = { ...(quotes && { quotes }), ...(hasAny(statements) && { statements }) };
    await io.printLine(JSON.stringify({ ...resultJson(result), ...more, ...about }));
  }
  for (const failure of failures.slice(0, -1)) io.warnLine(`sealane: ${failure}.`);
  const last = failures.at(-1);
  if (last !== undefined) throw new CliError(last);
  if (json === true) return;
  const lines = [
    ...resultLines(result),
    ...(statements ? statementLines(statements, result.firstSeqno) : []),
    ...(quotes ? quoteLines(quotes) : []),
    ...findings.map(({ message }) => message),
  ];
  for (const line of lines) await io.printLine(line);
}

/** Says what is wrong with a ledger or missing in it, apart from the findings about receipts. */
export function failuresOf(checked: CheckedLedger): string[] {
  if (!("findings" in checked)) return [refusal(checked)];
  const { missing, lostEnd, firstSeqno, lastSigned } = checked;
  const failures: string[] = [];
  if (missing !== undefined) {
    const entries = `the entries ${missing.from} to ${firstSeqno - 1}`;
    const [what, advice] =
      missing.folders.length === 0
        ? [`the ledger lacks ${entries}`, LOST_ADVICE]
        : [`${entries} are in none of the node's archives (${missing.folders.join(", ")})`, ARCHIVE_ADVICE];
    const less = `To check only the rest, give \`sealane ledger verify\` the flag --starts-at ${firstSeqno}`;
    failures.push(`${what}, so nothing before entry ${firstSeqno} was checked. ${advice}. ${less}`);
  }
  if (lostEnd !== undefined) {
    const signed = lastSigned === undefined ? "" : ` The rest is valid, and signed up to ${formatTxId(lastSigned)}.`;
    const what = `the node or backup has noted that it had entry ${lostEnd.last}, but its ledger ends with entry ${lostEnd.first - 1}`;
    failures.push(`${what}.${signed} Put the newer files back, or replace it`);
  }
  return failures;
}

function resultJson(result: LedgerVerified): object {
  const { lastSigned, root, checkpoint: _, serviceCertificates: __, ...rest } = result;
  return {
    ...rest,
    root: hex(root),
    lastSigned: lastSigned === undefined ? null : formatTxId(lastSigned),
    serviceId: serviceIdOf(result) ?? null,
  };
}

function resultLines(result: LedgerVerified): string[] {
  const { entries, signatures, lastSigned, unsigned, snapshots } = result;
  const counts = [counted(entries, "entry", "entries"), counted(signatures, "signature", "signatures")];
  if (snapshots > 0) counts.push(snapshots === 1 ? "1 snapshot" : `${snapshots} snapshots`);
  const later = unsigned === 0 ? "" : `, not signed yet: ${counted(unsigned, "later entry", "later entries")}`;
  return [
    `ledger ok: ${counts.join(", ")}`,
    ...startLines(result),
    lastSigned === undefined ? "nothing is signed yet" : `signed up to ${formatTxId(lastSigned)}${later}`,
    `service: ${serviceIdOf(result) ?? "unknown"}`,
  ];
}

/** If the first entries are elsewhere, says where the ledger starts. */
function startLines({ firstSeqno, base }: LedgerVerified): string[] {
  if (base === undefined) return [];
  return [
    `starts with entry ${firstSeqno}: earlier entries are missing, and were not checked`,
    `their result is in ${base.file}, which the service signed`,
  ];
}

/** A ledger without statements gets the output that scripts for earlier releases expect. */
function hasAny({ checked, unchecked }: StatementFindings = { checked: 0, unchecked: 0 }): boolean {
  return checked + unchecked > 0;
}

function statementLines({ checked, unchecked }: StatementFindings, firstSeqno: number): string[] {
  const lines = checked + unchecked > 0 ? [`statements checked: ${checked}`] : [];
  if (unchecked > 0) lines.push(`statements not checked in full: ${unchecked}, which reach before entry ${firstSeqno}`);
  if (firstSeqno > 1) lines.push(`links to entries before ${firstSeqno} were not checked`);
  return lines;
}

function quoteLines({ format, checked, undated, archived, weaknesses }: QuoteFindings): string[] {
  const kind =
    format === "Insecure_Virtual"
      ? "virtual, which prove nothing: anyone can write one"
      : "of AMD SEV-SNP, each for its node's key and allowed when it joined";
  return [
    `quotes checked: ${checked} ${kind}`,
    ...(undated > 0
      ? ["the dates of AMD's certificates were not checked: only --secrets shows when a node joined"]
      : []),
    ...(archived > 0 ? [`quotes not checked: ${archived} of nodes that joined in archived entries`] : []),
    ...weaknesses.map((weakness) => `warning: ${weakness}`),
  ];
}

/** Names the first bad entry. */
export function refusal({ at, code, message }: LedgerRefused): string {
  if (at.file.startsWith(PREFIX.snapshot)) return `${at.file} is bad: ${code}: ${message}`;
  const where = at.file === "" ? "the directory" : `entry ${at.seqno} (${at.file}, offset ${at.offset})`;
  const crash = ". A crash can leave such an end. For a node, `sealane recover --dry-run` checks the entries before it";
  const stale =
    ". Secrets from before a restore or a new secret give this too, so run `sealane ledger recover-secrets` again";
  const hints: Partial<Record<typeof code, string>> = { unfinished: crash, "bad-tag": stale };
  return `${where} is bad: ${code}: ${message}${hints[code] ?? ""}`;
}

/** The id of the service that signed last. Users compare it with the id that they expect. */
export function serviceIdOf({ serviceCertificate }: LedgerVerified): string | undefined {
  return serviceCertificate === undefined ? undefined : idOfService(serviceCertificate);
}

function counted(count: number, one: string, many: string): string {
  return `${count} ${count === 1 ? one : many}`;
}
