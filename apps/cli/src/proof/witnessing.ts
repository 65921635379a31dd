/** Puts the signatures of witnesses and the time stamps of a log into a file that was just made. */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { dirname, join, parse } from "node:path";
import { coveringNote, untilStamped } from "@sealane/client/report/internal";
import { decodeText, decodeTextStream } from "@sealane/crypto/input";
import { isOwnViewer } from "@sealane/receipt/audit";
import type { FileContent, LogSource, Valid, VerifyOptions } from "@sealane/verify";
import { type ChosenTimestamps, chooseTimestamps } from "@sealane/verify/internal";
import { addWitnesses, lastSeqnoOf, readNote, type WitnessPolicy } from "@sealane/verify/parts";
import { errorMessage, utf8 } from "@sealane/wire";
import { CliError, exitCodeOf } from "../cli-error.js";
import { durationText } from "../durations.js";
import { checkFile } from "../evidence/check.js";
import { type EvidenceFile, openEvidence } from "../evidence/evidence-file.js";
import { type Io, signalExitCode } from "../io.js";
import { shell } from "../shell.js";
import { openPolicy, openPublishedLog } from "../witness/quorum.js";
import { type NewFile, writeNewFile } from "./new-file.js";
import type { WitnessFlags } from "./record-options.js";

export interface Witnessing {
  readonly flags: WitnessFlags;
  readonly policy: WitnessPolicy | undefined;
  readonly log: LogSource;
}

/** A command calls this before its work, so that a wrong policy shows at once. */
export async function openWitnessing(flags: WitnessFlags | undefined): Promise<Witnessing | undefined> {
  if (flags === undefined) return undefined;
  const policy = flags.policy === undefined ? undefined : await openPolicy(flags.policy);
  const { checkpoints } = flags;
  if (typeof checkpoints === "string") return { flags, policy, log: await openPublishedLog(checkpoints) };
  return { flags, policy: policy ?? checkpoints.policy, log: checkpoints.log };
}

/**
 * Where a command writes its file before witnesses have signed. An old file of that name may have
 * their signatures, so it stays until the new one has them too.
 */
export function firstTarget(target: NewFile, witnessing: Witnessing | undefined): NewFile {
  // Without --force, a file that has appeared during the work must make the write fail.
  if (witnessing === undefined || target.force !== true || !existsSync(target.out)) return target;
  const { dir, name, ext } = parse(target.out);
  return { ...target, out: join(dir, `${name}.unwitnessed-${randomBytes(4).toString("hex")}${ext}`), force: false };
}

/**
 * Replaces the file only if the new one passes the policy.
 * @param plain - The file without witnesses, as `firstTarget` has named it.
 * @param record - The file that a salted proof is about.
 * @throws {CliError} that says how to check the file, which then stays as it was.
 */
export function witnessFile(
  io: Io,
  plain: NewFile,
  target: NewFile,
  witnessing: Witnessing,
  record?: VerifyOptions["record"],
): Promise<Valid> {
  return explained(io, plain.out, witnessing, async (signal) => {
    const { content } = await openEvidence(plain.out, "the proof");
    const parts = await withWitnesses(io, content, witnessing, signal);
    let verdict: Valid | undefined;
    await writeNewFile({ ...target, force: true }, parts, async (draft) => {
      verdict = await verdictOf(await openEvidence(draft, "the proof"), witnessing, record);
    });
    if (verdict === undefined) throw new TypeError("a draft is checked before it takes the name");
    if (plain.out !== target.out) await rm(plain.out, { force: true });
    return verdict;
  });
}

/** Like `witnessFile`, for a proof that has no file. */
export function witnessProof(
  io: Io,
  plain: string,
  witnessing: Witnessing,
): Promise<{ proof: string; verdict: Valid }> {
  return explained(io, "FILE", witnessing, async (signal) => {
    let proof = "";
    for await (const part of await withWitnesses(io, () => plain, witnessing, signal)) proof += part;
    const file = { path: "the proof", kind: "proof", isSalted: false, content: () => utf8(proof) } as const;
    return { proof: proof.trimEnd(), verdict: await verdictOf(file, witnessing) };
  });
}

async function verdictOf(
  file: EvidenceFile,
  { flags: { serviceCert }, policy }: Witnessing,
  record?: VerifyOptions["record"],
): Promise<Valid> {
  return (
    await checkFile(file, { serviceCert }, { witnesses: policy && { policy }, record, isKnownViewer: isOwnViewer })
  ).verdict;
}

async function withWitnesses(io: Io, content: () => FileContent, witnessing: Witnessing, signal: AbortSignal) {
  const { flags, policy, log } = witnessing;
  const problem = typeof flags.checkpoints === "string" ? undefined : await flags.checkpoints.round();
  if (problem !== undefined) io.warnLine(`sealane: ${problem}.`);
  if (flags.awaitsStamp === true) {
    const wait = durationText(flags.waitMs);
    const onWait = (): void => io.warnLine(`sealane: waiting for the next time stamp of the log, for up to ${wait}.`);
    if (!(await untilStamped(await lastSeqnoOf(content()), { log, waitMs: flags.waitMs, signal, onWait })))
      throw new CliError(
        `the log has got no time stamp within ${wait}. Run \`sealane checkpoint publish\` during the wait`,
      );
  }
  const note = policy
    ? await witnessedNote(io, await lastSeqnoOf(content()), { flags, policy, log }, signal)
    : await readNote(log);
  const chosen = await chooseTimestamps(content(), log, note);
  const { timestamps: stamps } = chosen;
  if (flags.needsStamp === true && !chosen.isStamped)
    throw new CliError(
      "this log has a time-stamp authority, but no time stamp for its last entries. Serve it with `sealane start`, and give this command an API key",
    );
  if (policy === undefined && stamps.length === 0) {
    if (flags.isOptional !== true || typeof flags.checkpoints !== "string")
      throw new CliError("the log has no time stamp for these entries yet");
    const folder = shell.word(dirname(flags.checkpoints));
    const publish = `sealane checkpoint publish ${folder}/log --ledger ${folder} --state-dir ${folder}/publisher --timestamp URL`;
    io.warnLine(
      `sealane: no time stamp covers these entries yet, so the file has none. To get one now, run: ${publish}`,
    );
    const plain = content();
    return typeof plain === "string" || plain instanceof Uint8Array ? [decodeText(plain)] : decodeTextStream(plain);
  }
  if (typeof flags.checkpoints !== "string" && flags.checkpoints.hasAuthorities && !chosen.isStamped)
    throw new CliError("the service has got no time stamp for the last entries");
  if (stamps.length > 0) warnOfLacks(io, chosen, flags);
  return (async function* () {
    for await (const part of addWitnesses(content(), log, note, stamps)) {
      signal.throwIfAborted();
      yield part;
    }
  })();
}

function warnOfLacks(io: Io, { isStamped, isBacked, lateness }: ChosenTimestamps, flags: WitnessFlags): void {
  if (lateness !== undefined) io.warnLine(`sealane: the file ${lateness}.`);
  if (isStamped && isBacked) return;
  let advice =
    "Add --wait 2h, which records a statement and waits until your program or `sealane checkpoint publish` gets the next time stamp";
  if (flags.policy !== undefined || typeof flags.checkpoints !== "string")
    advice = "Check the publisher's time-stamp authority";
  io.warnLine(`sealane: no time stamp covers the end of this file, so it will not pass --timestamp-ca. ${advice}.`);
}

/** Returns the first checkpoint that has this entry and a quorum. */
async function witnessedNote(
  io: Io,
  seqno: number,
  { flags, policy, log }: Witnessing & { readonly policy: WitnessPolicy },
  signal: AbortSignal,
) {
  const wait = durationText(flags.waitMs);
  const onWait = (): void => io.warnLine(`sealane: waiting for the witnesses, for up to ${wait}.`);
  const found = await coveringNote(seqno, { log, policy, waitMs: flags.waitMs, signal, onWait });
  if ("lack" in found) throw new CliError(`no quorum has signed within ${wait}: ${found.lack}`);
  return found.note;
}

async function explained<T>(io: Io, name: string, { flags }: Witnessing, work: (signal: AbortSignal) => Promise<T>) {
  const stop = new AbortController();
  const restoreSignals = io.onStopSignal((signal) =>
    stop.abort(new CliError("the wait was stopped", { exitCode: signalExitCode(signal) })),
  );
  try {
    return await work(stop.signal);
  } catch (error) {
    const cause: unknown = stop.signal.aborted ? stop.signal.reason : error;
    const { policy, checkpoints } = flags;
    let advice = `"${name}" is written, but without time stamps`;
    if (typeof checkpoints !== "string") advice = `"${name}" is written, but without time stamps or witnesses`;
    else if (policy !== undefined) {
      const command = `sealane verify ${shell.word(name)} --policy ${shell.word(policy)} --checkpoints ${shell.word(checkpoints)}`;
      advice = `The proof is written, but without witnesses. When the log has it, check it with \`${command}\``;
    }
    throw new CliError(`${errorMessage(cause).replace(/\.$/, "")}. ${advice}`, { cause, exitCode: exitCodeOf(cause) });
  } finally {
    restoreSignals();
  }
}
