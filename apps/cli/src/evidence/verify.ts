/** Prints what any file proves. The headline, `ok` and the exit code all follow the verdict. */
import { KIND_NAMES, visibleText } from "@sealane/verify/parts";
import { CliError } from "../cli-error.js";
import type { Io } from "../io.js";
import { descriptionLines, factsJson } from "../proof/render.js";
import { renderWitnessed } from "../witness/quorum.js";
import { openEvidence } from "./evidence-file.js";
import { type JudgeFlags, judgeFile } from "./judge.js";
import { whyLimited } from "./limits.js";
import { listRows } from "./list.js";
import { Refusal } from "./refusal.js";

/** @throws {CliError} unless the result is `proven`. */
export async function verifyFile(io: Io, path: string, flags: JudgeFlags): Promise<void> {
  const printJson = (json: object) => io.printLine(visibleText(JSON.stringify(json)));
  async function refuse(error: unknown): Promise<never> {
    if (flags.json === true && error instanceof Refusal) {
      const { result, kind = null, title, reason, error: cause, fileAlone } = error.verdict;
      await printJson({ ok: false, result, kind, level: fileAlone?.level ?? null, title, code: cause.code, reason });
    }
    throw error;
  }
  const file = await openEvidence(path, KIND_NAMES.proof).catch(refuse);
  const { verdict, options, fingerprint, signer } = await judgeFile(io, file, flags).catch(refuse);
  const { result, kind, level, title } = verdict;
  const witnessed = verdict.witnessed && renderWitnessed(verdict.witnessed);
  if (flags.json === true) {
    const head = { ok: result === "proven", result, kind, level, title, fingerprint, certificate: signer };
    await printJson({
      ...head,
      ...factsJson(verdict),
      ...witnessed?.json,
      timestamps: verdict.dated,
      parts: verdict.parts,
    });
  } else {
    const own = fingerprint === undefined ? [] : [{ label: "Fingerprint", text: fingerprint }];
    const chosen = signer === undefined ? [] : [{ label: "Certificate", text: signer }];
    const lines = descriptionLines({ ...verdict, fields: [...verdict.fields, ...chosen, ...own] });
    await io.printLine([...lines, ...(witnessed?.lines ?? []).map(visibleText)].join("\n"));
  }
  if (flags.list === true) await listRows(io, file, options, flags.json === true);
  if (result !== "proven") throw new CliError(whyLimited(verdict, flags.acceptedRecoveries));
}
