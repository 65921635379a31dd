/** Turns the flags of a command into demands on a file. */
import { isOwnViewer } from "@sealane/receipt/audit";
import { type Kind, type Level, ReceiptError, type VerifyOptions } from "@sealane/verify";
import { kindName, refusedFor } from "@sealane/verify/internal";
import { CliError, usageError } from "../cli-error.js";
import { readClaims, readInput } from "../inputs.js";
import type { Io } from "../io.js";
import { progress } from "../proof/progress.js";
import { saltedDigest } from "../proof/salt.js";
import { witnessesOf } from "../witness/quorum.js";
import { type Checked, type CheckFlags, checkFile } from "./check.js";
import type { EvidenceFile } from "./evidence-file.js";
import { Refusal } from "./refusal.js";

export type Question = NonNullable<VerifyOptions["asked"]>;

export type JudgeFlags = CheckFlags & {
  readonly level?: Level;
  readonly acceptedRecoveries?: readonly string[] | undefined;
  readonly question?: Question | undefined;
  readonly policy?: string;
  readonly checkpoints?: string;
  readonly maxAge?: number;
  readonly timestampCa?: string;
  /** Both are in seconds. */
  readonly timestampWithin?: number;
  readonly timestampPause?: number;
  readonly file?: string;
  readonly claims?: string;
  readonly details?: boolean;
  readonly list?: boolean;
  readonly json?: boolean;
};

/** These flags mean something only for some kinds of file. */
const FITTING: readonly (readonly [flag: "list" | "details" | "claims" | "with" | "policy", kinds: readonly Kind[]])[] =
  [
    ["list", ["audit-file"]],
    ["details", ["audit-file"]],
    ["claims", ["receipt", "witness-proof"]],
    ["with", ["receipt", "proof", "audit-file"]],
    ["policy", ["receipt", "proof", "audit-file", "witness-proof", "checkpoint"]],
  ];

/** @throws {Refusal} unless the file is valid and meets the demands, {CliError} for a bad flag. */
export async function judgeFile(io: Io, file: EvidenceFile, flags: JudgeFlags): Promise<Checked<Kind>> {
  requireFitting(file, flags);
  if (file.kind === undefined && (flags.serviceCert ?? flags.policy) === undefined) {
    const why = "this is not a receipt, a proof, a report or a checkpoint";
    const verdict = refusedFor(undefined, new ReceiptError("malformed", why));
    throw new Refusal(`the file is not valid: ${why} (malformed)`, verdict);
  }
  const { file: record, policy, checkpoints, maxAge, level, question: asked } = flags;
  const witnesses = policy === undefined ? undefined : await witnessesOf({ policy, maxAge }, checkpoints);
  const claims = await readClaims(flags.claims);
  const shown = file.kind === "audit-file" ? progress(io) : undefined;
  try {
    return await checkFile(file, flags, {
      ...{ level, asked, witnesses, claims, timestamps: await timestampsOf(flags) },
      acceptedRecoveries: flags.acceptedRecoveries,
      details: flags.details || undefined,
      isKnownViewer: isOwnViewer,
      record: record === undefined ? undefined : (salt) => saltedDigest(record, salt),
      onProgress: shown?.advance,
    });
  } catch (error) {
    if (!(error instanceof Refusal) || error.verdict.error.code !== "other-record") throw error;
    const why = `"${record}" is not the file that the proof shows. One changed byte is enough for that`;
    throw new Refusal(why, error.verdict);
  } finally {
    shown?.stop();
  }
}

async function timestampsOf({
  timestampCa,
  timestampWithin,
  timestampPause,
}: JudgeFlags): Promise<VerifyOptions["timestamps"]> {
  if (timestampCa === undefined) return undefined;
  const { timestampAuthority } = await import("@sealane/verify/timestamps");
  const authority = await readInput(timestampCa, "the certificate of the time-stamp authority", timestampAuthority);
  return {
    authority,
    delayMsMax: timestampWithin && 1_000 * timestampWithin,
    pauseMsMax: timestampPause && 1_000 * timestampPause,
  };
}

function requireFitting({ path, kind, isSalted }: EvidenceFile, flags: JudgeFlags): void {
  if (kind === undefined) return;
  const what = `"${path}" is ${kindName(kind)}`;
  const [misfit] = FITTING.find(([flag, kinds]) => flags[flag] !== undefined && !kinds.includes(kind)) ?? [];
  if (misfit !== undefined) throw usageError(`${what}, and --${misfit} is not for such a file`);
  if (flags.timestampCa !== undefined && kind !== "proof" && kind !== "audit-file")
    throw usageError(`${what}, and --timestamp-ca is not for such a file`);
  if (flags.policy === undefined && (kind === "witness-proof" || kind === "checkpoint"))
    throw usageError(`${what}. Name the witnesses that you trust with --policy`);
  if (flags.serviceCert === undefined && kind !== "checkpoint")
    throw usageError(`${what}. Name the certificate of the service with --service-cert`);
  if (flags.file !== undefined && !isSalted)
    throw new CliError(`"${path}" has no salt. --file needs what \`sealane proof file\` has written`);
}
