/** Gets the proof of a value from a node, or from a ledger. */
import type { Subject } from "@sealane/client";
import type { Valid } from "@sealane/verify";
import { type Description, describeProof, type ProofFacts, visibleText } from "@sealane/verify/parts";
import { safeText } from "@sealane/wire";
import { CliError, usageError } from "../cli-error.js";
import { explainFuture, type SubjectFlags, withProofs } from "../commands/subject.js";
import type { Io } from "../io.js";
import { explainCallers } from "./callers.js";
import type { LedgerFlags } from "./ledger-options.js";
import { requireFree, writeNewFile } from "./new-file.js";
import type { RecordFlags } from "./record-options.js";
import { askedAsBytes, descriptionLines, descriptionOf, otherKeyOf } from "./render.js";
import { firstTarget, openWitnessing, witnessFile, witnessProof } from "./witnessing.js";

export interface GetProofFlags extends SubjectFlags {
  readonly key?: string | undefined;
  readonly at?: Date | string;
  readonly out?: string;
  readonly force?: boolean;
}

/** @throws {CliError} also if the proof is written, but has limits. */
export async function getProof(
  io: Io,
  subject: Subject,
  flags: GetProofFlags,
  more: RecordFlags,
  ledger?: LedgerFlags,
): Promise<void> {
  const target = flags.out === undefined ? undefined : { out: flags.out, force: flags.force ?? false };
  if (target !== undefined) await requireFree(target);
  const witnessing = await openWitnessing(more.witnesses);
  const { facts, verdict, ...made } = await ask(io, subject, flags, more, ledger);
  const typed = { acceptedRecoveries: more.acceptedRecoveries, asked: askedAsBytes("key", flags.key, facts.key) };
  let { proof } = made;
  let description = verdict ? descriptionOf(verdict, typed) : describeProof(facts, { ...typed, now: Date.now() });
  if (target === undefined) {
    try {
      const witnessed = witnessing && (await witnessProof(io, proof, witnessing));
      if (witnessed !== undefined) [proof, description] = [witnessed.proof, descriptionOf(witnessed.verdict, typed)];
    } finally {
      await io.printLine(visibleText(proof));
    }
  } else {
    const plain = firstTarget(target, witnessing);
    await writeNewFile(plain, [`${safeText(proof)}\n`]);
    if (witnessing !== undefined) description = descriptionOf(await witnessFile(io, plain, target, witnessing), typed);
    await io.printLine([...descriptionLines(description), `written to ${visibleText(target.out)}`].join("\n"));
  }
  const otherKey = otherKeyOf(facts, flags.key);
  if (otherKey !== undefined) throw new CliError(`the proof is written, but ${otherKey}`);
  requireWhole(description);
}

/** @throws {CliError} if `sealane verify` would fail for the proof. */
export function requireWhole({ isWhole, parts }: Description): void {
  if (isWhole) return;
  const limits = parts.filter(({ isLimit }) => isLimit).map(({ text }) => text);
  throw new CliError(["the proof is written, but it has limits.", ...limits].join(" "));
}

async function ask(
  io: Io,
  subject: Subject,
  flags: GetProofFlags,
  { record, callers }: RecordFlags,
  ledger: LedgerFlags | undefined,
): Promise<{ readonly proof: string; readonly facts: ProofFacts; readonly verdict?: Valid }> {
  const { at } = flags;
  if (ledger !== undefined) {
    if (typeof subject !== "string") throw usageError("--ledger needs a key, because no endpoint runs");
    const { proofFromLedger } = await import("./from-ledger.js");
    return proofFromLedger(io, ledger, { key: subject, at });
  }
  return withProofs(flags, (_, client) =>
    client
      .proof(subject, { at, record, callers })
      .catch((error: unknown) => (callers ? explainCallers(error) : Promise.reject(error))),
  ).catch(explainFuture(at));
}
