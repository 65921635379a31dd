/** Gives a file to the verifier, with the current certificate and with what `--with` names. */
import {
  anchoredPart,
  ContradictionError,
  type Invalid,
  type KeyHistory,
  type Kind,
  ReceiptError,
  suiteCrypto,
  type Valid,
  type VerifyOptions,
  verify,
  WitnessError,
} from "@sealane/verify";
import { refusedFor } from "@sealane/verify/internal";
import { anchorOf, isOtherSigner, visibleText } from "@sealane/verify/parts";
import { formatTxId, type TxId } from "@sealane/wire";
import { usageError } from "../cli-error.js";
import { type Input, idOf, nameOf, nativeSuite, readServicePems } from "../inputs.js";
import type { EvidenceFile } from "./evidence-file.js";
import type { WithFlags } from "./key-history.js";
import { Refusal } from "./refusal.js";

export type CheckFlags = (WithFlags | { readonly serviceCert?: Input; readonly with?: undefined }) & {
  /** All files of `--service-cert`, if it was given several times. */
  readonly serviceCerts?: readonly string[] | undefined;
};

export interface Checked<K extends Kind> {
  readonly verdict: Valid<K>;
  /** With these, `verify` gives that verdict again. */
  readonly options: VerifyOptions<K>;
  /** The SHA-256 of the key in the certificate, in hex. A checkpoint needs no certificate. */
  readonly fingerprint: string | undefined;
  /** Says which of several certificates that is. */
  readonly signer: string | undefined;
}

interface Trusted {
  readonly pem: string;
  readonly name: string;
}

/** @throws {Refusal} unless the file is valid, {ClientError} if the node of `--with` fails. */
export async function checkFile<K extends Kind>(
  file: EvidenceFile,
  flags: CheckFlags,
  demands: Omit<VerifyOptions<K>, "serviceCertificate">,
): Promise<Checked<K>> {
  const all = await readTrusted(flags.serviceCerts ?? (flags.serviceCert === undefined ? [] : [flags.serviceCert]));
  if (flags.with !== undefined && all.length > 1)
    throw usageError("--with needs the current certificate alone. Leave the others out, or leave --with out");
  const crypto = suiteCrypto(nativeSuite);
  let refused: Invalid | undefined;
  /** A wrong certificate shows on the first page of a file, so trying each one costs little. */
  async function check(history: KeyHistory, [given, ...others] = all): Promise<Checked<K>> {
    const options = { now: Date.now(), ...demands, ...history, crypto, serviceCertificate: given?.pem };
    const verdict = await verify(file.content(), options);
    const signer = all.length > 1 ? given?.name : undefined;
    if (verdict.error === undefined) return { verdict, options, fingerprint: given && idOf(given.pem), signer };
    if (others.length > 0 && isOtherSigner(verdict.error)) return check(history, others);
    refused = verdict;
    throw verdict.error;
  }
  try {
    if (flags.with === undefined) return await check({});
    if (all[0] === undefined) throw new TypeError("--with is only for files that need a certificate");
    const { checkWith } = await import("./key-history.js");
    return await checkWith(file, flags, { crypto, serviceCertificate: all[0].pem, claims: demands.claims }, check);
  } catch (cause) {
    if (!(cause instanceof ReceiptError || cause instanceof ContradictionError || cause instanceof WitnessError))
      throw cause;
    const advice = flags.with === undefined && isOtherSigner(cause) ? await adviceForOldKey(file) : "";
    const verdict = refused?.error === cause ? refused : refusedFor(file.kind, cause);
    throw new Refusal(visibleText(refusalText(file, verdict, demands) + advice), verdict);
  }
}

/** @returns one certificate for each key. */
async function readTrusted(paths: readonly Input[]): Promise<Trusted[]> {
  const byId = new Map<string, Trusted>();
  for (const path of paths) {
    const pems = await readServicePems(path);
    for (const [index, pem] of pems.entries()) {
      const name = pems.length === 1 ? nameOf(path) : `number ${index + 1} of ${pems.length} in ${nameOf(path)}`;
      if (!byId.has(idOf(pem))) byId.set(idOf(pem), { pem, name });
    }
  }
  return [...byId.values()];
}

/** @param rootTxId - That of a proof. A receipt names its transaction itself. */
export function howToConfirm(rootTxId?: TxId): string {
  if (rootTxId === undefined) return "add --with and a node's address, a ledger directory or a consistency receipt";
  const command = `sealane receipt get URL ${formatTxId(rootTxId)} --consistency`;
  return `add --with and a node's address, a ledger directory, or a file with the output of \`${command}\``;
}

function refusalText(
  { kind, path }: EvidenceFile,
  { error, reason }: Invalid,
  { witnesses, timestamps }: Pick<VerifyOptions, "witnesses" | "timestamps">,
): string {
  const why = `${reason} (${error.code})`;
  if (error.code === "cannot-check" && timestamps !== undefined) return reason;
  if (error.code === "cannot-check" && witnesses !== undefined && witnesses.log === undefined)
    return `"${path}" has no signatures of witnesses. Add --checkpoints with the place of the published log`;
  if (error.code === "below-level") return `the file is not accepted: ${why}`;
  if (error.code === "other-viewer") return `the report is not accepted: ${why}`;
  if (error.code === "other-question") return `the file is not what you have asked for: ${why}`;
  if (error instanceof ContradictionError) return why;
  if (error.code === "bad-service-certificate") return `--service-cert: ${reason}`;
  if (error.code === "stale") {
    if (kind === "proof") return `the proof is not accepted: ${why}. Ask the operators for a newer checkpoint or proof`;
    const advice = kind === "witness-proof" ? "Make the proof again from" : "Ask the operators for";
    return `the proof is not accepted: ${why}. ${advice} a newer checkpoint`;
  }
  if (error instanceof WitnessError || kind === "witness-proof") return `the proof is not accepted: ${why}`;
  if (kind === "audit-file") return `the report is not valid: ${why}`;
  if (kind === undefined || kind === "checkpoint") return `the file is not valid: ${why}`;
  return `the ${kind === "proof" ? "proof" : "receipt"} is not valid: ${why}`;
}

async function adviceForOldKey(file: EvidenceFile): Promise<string> {
  if (file.kind === "witness-proof") return ". If the service had another key then, give the certificate of that time";
  const anchor = await anchoredPart(file.content()).then(anchorOf, () => undefined);
  if (anchor === undefined && file.kind !== "receipt") return "";
  const ofRestore =
    "A restore gives a ledger a new certificate, so add those of other times with more --service-cert. A restored folder has them all in certificates.pem";
  return `. ${ofRestore}. If members have changed the key of a service, ${howToConfirm(anchor?.rootTxId)}`;
}
