/** Gets the proof of a value from a node, or from a ledger. */
import type { Subject } from "@sealane/client";
import type { Description } from "@sealane/verify/parts";
import { safeText } from "@sealane/wire";
import { usageError } from "../cli-error.js";
import { explainFuture, type SubjectFlags, withProofs } from "../commands/subject.js";
import type { Io } from "../io.js";
import type { LedgerFlags } from "./ledger-options.js";
import { requireFree, writeNewFile } from "./new-file.js";
import { descriptionLines } from "./render.js";

export interface GetProofFlags extends SubjectFlags {
  readonly at?: Date | string;
  readonly out?: string;
  readonly force?: boolean;
}

export async function getProof(io: Io, subject: Subject, flags: GetProofFlags, ledger?: LedgerFlags): Promise<void> {
  const target = flags.out === undefined ? undefined : { out: flags.out, force: flags.force ?? false };
  if (target !== undefined) await requireFree(target);
  const { proof, description } = await ask(io, subject, flags, ledger);
  if (target === undefined) {
    await io.printLine(safeText(proof));
    if (!description.isWhole) io.warnLine("sealane: this proof has limits. `sealane proof verify` names them.");
    return;
  }
  await writeNewFile(target, [`${safeText(proof)}\n`]);
  await io.printLine([...descriptionLines(description), `written to ${safeText(target.out)}`].join("\n"));
}

async function ask(
  io: Io,
  subject: Subject,
  flags: GetProofFlags,
  ledger: LedgerFlags | undefined,
): Promise<{ readonly proof: string; readonly description: Description }> {
  const { at } = flags;
  if (ledger !== undefined) {
    if (typeof subject !== "string") throw usageError("--ledger needs a key, because no endpoint runs");
    const { proofFromLedger } = await import("./from-ledger.js");
    return proofFromLedger(io, ledger, { key: subject, at });
  }
  const { proof, verdict } = await withProofs(flags, (_, client) => client.proof(subject, { at })).catch(
    explainFuture(at),
  );
  return { proof, description: { ...verdict, isWhole: verdict.result === "proven" } };
}
