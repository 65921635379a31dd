/** Makes and checks the proof that witnesses have seen a transaction or a root. */
import { decodeText } from "@sealane/crypto/input";
import { ReceiptError, suiteCrypto } from "@sealane/ledger/receipt";
import {
  buildWitnessProof,
  type LedgerRoot,
  parsePolicy,
  type QuorumOptions,
  verifyWitnessedRoot,
  verifyWitnessProof,
  WITNESS_PROOF_BYTES_MAX,
  WitnessError,
  type WitnessedCheckpoint,
} from "@sealane/ledger/witness";
import { openLogSource } from "@sealane/operate/store";
import { base64, formatTxId, hex } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { durationText } from "../durations.js";
import { nativeSuite, readCertificate, readClaims, readInput, readText } from "../inputs.js";
import type { Io } from "../io.js";
import { readReceiptFile } from "../ledger/contains.js";

/** An age is shown in the largest of these units that it reaches twice. */
const AGE_UNITS_S = [86_400, 3_600, 60];
const FOR_PROOFS =
  "For the proof of a value or an auditor's file, use `sealane proof verify --policy FILE --checkpoints PLACE`";

export interface ProveFlags {
  readonly serviceCert: string;
}

interface QuorumFlags {
  readonly policy: string;
  readonly maxAge?: number | undefined;
}

export interface VerifyFlags extends ProveFlags, QuorumFlags {
  readonly claims?: string;
  readonly json?: boolean;
}

export async function prove(io: Io, target: string, path: string, flags: ProveFlags): Promise<void> {
  const options = await receiptOptions(flags);
  const receipt = await readReceiptFile(path, FOR_PROOFS);
  const proof = await buildWitnessProof(receipt, await openLogSource(target), options).catch((cause: unknown) => {
    if (!(cause instanceof ReceiptError)) throw cause;
    throw new CliError(`the receipt is not valid: ${cause.message} (${cause.code})`, { cause });
  });
  await io.printLine(proof.slice(0, -1));
}

/** @throws {CliError} when the proof is invalid, or does not meet the policy. */
export async function verify(io: Io, path: string, flags: VerifyFlags): Promise<void> {
  const now = nowSeconds();
  const quorum = await quorumOptions(flags, now);
  const claims = await readClaims(flags.claims);
  const text = await readInput(path, "a proof", decodeText, WITNESS_PROOF_BYTES_MAX);
  if (/^\s*[{<]/.test(text))
    throw new CliError(`"${path}" is not what \`sealane checkpoint prove\` prints. ${FOR_PROOFS}`);
  const facts = await verifyWitnessProof(`${text.replaceAll("\r\n", "\n").trim()}\n`, {
    ...(await receiptOptions(flags)),
    ...quorum,
    ...(claims && { claims }),
  }).catch(refusal("Make the proof again from a newer checkpoint"));
  const { transactionId, checkpoint, receipt } = facts;
  const id = formatTxId(transactionId);
  const json = { transactionId: id, leaf: hex(receipt.leaf), serviceId: receipt.serviceId, ...jsonOf(facts, now) };
  const title = `proof ok: transaction ${id} is in the log ${checkpoint.origin}`;
  const lines = [title, ...linesOf(facts, now), `service: ${receipt.serviceId}`];
  await io.printLine(flags.json === true ? JSON.stringify(json) : lines.join("\n"));
}

/** @throws {CliError} unless a quorum has seen all entries under the root. */
export async function witnessedRoot(
  root: LedgerRoot,
  place: string,
  flags: QuorumFlags,
): Promise<{ readonly json: object; readonly lines: readonly string[] }> {
  const now = nowSeconds();
  const options = { suite: nativeSuite, ...(await quorumOptions(flags, now)) };
  const facts = await verifyWitnessedRoot(root, await openLogSource(place), options).catch(
    refusal("Ask the operators for a newer checkpoint"),
  );
  const title = `The log ${facts.checkpoint.origin} has this history.`;
  return { json: jsonOf(facts, now), lines: [title, ...linesOf(facts, now)] };
}

async function receiptOptions({ serviceCert }: ProveFlags) {
  const { pem } = await readCertificate(nativeSuite, serviceCert, "the service certificate");
  return { crypto: suiteCrypto(nativeSuite), serviceCertificate: pem };
}

async function quorumOptions({ policy, maxAge }: QuorumFlags, now: number): Promise<QuorumOptions> {
  return {
    policy: parsePolicy(await readText(policy, "the policy")),
    ...(maxAge !== undefined && { recent: { now, ageMax: maxAge } }),
  };
}

function refusal(ifStale: string): (cause: unknown) => never {
  return (cause) => {
    if (!(cause instanceof ReceiptError || cause instanceof WitnessError)) throw cause;
    const advice = cause.code === "stale" ? `. ${ifStale}` : "";
    throw new CliError(`the proof is not accepted: ${cause.message} (${cause.code})${advice}`, { cause });
  };
}

function linesOf({ checkpoint, cosignatures, quorumTime }: WitnessedCheckpoint, now: number): string[] {
  const when = (time: number): string => `${dateOf(time)}, ${ageText(now - time)}`;
  return [
    `checkpoint: up to entry ${checkpoint.size - 1}`,
    ...cosignatures.map(({ witness, time }) => `witness ${witness}: ${when(time)}`),
    `quorum: ${quorumTime === undefined ? "the policy demands none, so this rules out no other history" : when(quorumTime)}`,
  ];
}

function jsonOf({ checkpoint, cosignatures, quorumTime }: WitnessedCheckpoint, now: number): object {
  const when = (time: number) => ({ time: dateOf(time), ageSeconds: now - time });
  return {
    checkpoint: { ...checkpoint, root: base64(checkpoint.root) },
    cosignatures: cosignatures.map(({ witness, time }) => ({ witness, ...when(time) })),
    quorum: quorumTime === undefined ? null : when(quorumTime),
  };
}

function nowSeconds(): number {
  return Math.floor(Date.now() / 1_000);
}

function dateOf(seconds: number): string {
  return new Date(seconds * 1_000).toISOString();
}

function ageText(seconds: number): string {
  if (seconds === 0) return "just now";
  const distance = Math.abs(seconds);
  const unit = AGE_UNITS_S.find((each) => distance >= 2 * each) ?? 1;
  return `${durationText(Math.floor(distance / unit) * unit * 1_000)} ${seconds > 0 ? "ago" : "ahead of this clock"}`;
}
