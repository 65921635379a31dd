/** Gets the proof of a value from a node. */
import type { Subject } from "@sealane/client";
import { safeText } from "@sealane/wire";
import { explainFuture, type SubjectFlags, withProofs } from "../commands/subject.js";
import type { Io } from "../io.js";
import { requireFree, writeNewFile } from "./new-file.js";
import { descriptionLines } from "./render.js";

export interface GetProofFlags extends SubjectFlags {
  readonly at?: Date | string;
  readonly out?: string;
  readonly force?: boolean;
}

export async function getProof(io: Io, subject: Subject, flags: GetProofFlags): Promise<void> {
  const target = flags.out === undefined ? undefined : { out: flags.out, force: flags.force ?? false };
  if (target !== undefined) await requireFree(target);
  const { at } = flags;
  const { proof, verdict } = await withProofs(flags, (_, client) => client.proof(subject, { at })).catch(
    explainFuture(at),
  );
  if (target === undefined) {
    await io.printLine(safeText(proof));
    if (verdict.result === "limited") io.warnLine("sealane: this proof has limits. `sealane proof verify` names them.");
    return;
  }
  await writeNewFile(target, [`${safeText(proof)}\n`]);
  await io.printLine([...descriptionLines(verdict), `written to ${safeText(target.out)}`].join("\n"));
}
