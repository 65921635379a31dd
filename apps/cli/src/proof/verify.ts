/**
 * `sealane proof verify`. It checks as `sealane verify` does, but keeps the output and the exit
 * codes that scripts for release 0.3.0 expect. A check that got no answer never passes.
 */
import type { Valid } from "@sealane/verify";
import { unansweredOf } from "@sealane/verify/internal";
import { visibleText } from "@sealane/verify/parts";
import { CliError } from "../cli-error.js";
import { isProofOfValues, openEvidence } from "../evidence/evidence-file.js";
import { type JudgeFlags, judgeFile } from "../evidence/judge.js";
import { SEE_VERIFY, whyLimited } from "../evidence/limits.js";
import { listRows } from "../evidence/list.js";
import type { Io } from "../io.js";
import { renderWitnessed } from "../witness/quorum.js";
import { descriptionLines, factsJson } from "./render.js";

const KINDS = ["proof", "audit-file", "state-file"] as const;

/** @throws {CliError} unless the file is proven, or has only limits that 0.3.0 let pass. */
export async function verifyProofFile(io: Io, path: string, flags: JudgeFlags): Promise<void> {
  const { file: record } = flags;
  const file = await openEvidence(path, "a proof");
  if (!isProofOfValues(file)) {
    const advice = "For a receipt, use `sealane verify`";
    throw new CliError(`"${path}" is neither a proof nor a report, or it is cut off or damaged. ${advice}`);
  }
  const { verdict, options } = await judgeFile(io, file, flags, KINDS);
  const { result, level } = verdict;
  const witnessed = verdict.witnessed && renderWitnessed(verdict.witnessed);
  const json = {
    ...{ ok: result === "proven", level, ...factsJson(verdict) },
    ...(file.isSalted && { file: record ?? null }),
    ...(verdict.kind !== "proof" && { hasOwnViewer: true }), // The verifier refuses any other.
    ...witnessed?.json,
  };
  const lines = descriptionLines(verdict);
  if (file.isSalted)
    lines.push(record ? `"${record}" is the file with that digest.` : "No file was compared. Name it with --file.");
  const printed = flags.json === true ? [JSON.stringify(json)] : [...lines, ...(witnessed?.lines ?? [])];
  await io.printLine(printed.map(visibleText).join("\n"));
  if (flags.list === true) await listRows(io, file, options, flags.json === true);
  if (result === "proven") return;
  if (!hasPassedBefore(verdict)) throw new CliError(whyLimited(verdict));
  io.warnLine(`sealane: ${whyLimited(verdict)}. ${SEE_VERIFY}.`);
}

/** Whether release 0.3.0 let such a file pass, and each check that was asked for was made. */
function hasPassedBefore(verdict: Valid<(typeof KINDS)[number]>): boolean {
  const { standing, basis, isUnsigned, callers } = verdict.facts;
  if (verdict.kind === "state-file" || isUnsigned || callers !== undefined) return false;
  if (verdict.dated !== undefined) return false; // That release had no --timestamp-ca.
  if (standing === "former" || basis === "none" || basis === "former-key") return false;
  if (unansweredOf(verdict.facts, verdict.level).size > 0) return false;
  if (verdict.kind === "proof") return true;
  const { isOver, hasOlder, events, recoveries } = verdict.facts;
  if (!isOver || hasOlder || events?.missing || recoveries?.length) return false;
  return !events?.gaps && !events?.lost && events?.table === undefined;
}
