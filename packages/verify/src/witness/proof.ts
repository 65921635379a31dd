/**
 * A receipt with the proof that witnesses have seen its transaction: a `.tlog-proof`
 * (docs/spec/witnesses.md §8).
 *
 * Nothing signs the line with the receipt. It needs no signature: the leaf in the log is the hash
 * of all that the receipt says about the transaction, and the index must be its seqno.
 */
import { base64, equalBytes, formatTxId, fromUtf8, type TxId, utf8 } from "@sealane/wire";
import { logLeaf } from "../merkle/hash-rules.js";
import { unwrapReceipt } from "../receipt/as-given.js";
import type { ReceiptFacts } from "../receipt/facts.js";
import { RECEIPT_BYTES_MAX } from "../receipt/read-receipt.js";
import type { ReceiptStatement } from "../receipt/statement.js";
import { receiptOptionsOf, type VerifyReceiptOptions, verifyReceipt } from "../receipt/verify-receipt.js";
import { type LogCheckpoint, openCheckpoint, parseCheckpoint, verifyCosignatures } from "./checkpoint.js";
import { WitnessError } from "./errors.js";
import { readBytes, readHash, readNumber, splitAtNote } from "./fields.js";
import { isIncluded } from "./log-proofs.js";
import { NOTE_BYTES_MAX } from "./note.js";
import { quorumTime, type WitnessPolicy } from "./policy.js";
import { type LogSource, TileReader } from "./tiles.js";

const FIRST_LINE = "c2sp.org/tlog-proof@v1";
export const WITNESS_PROOF_BYTES_MAX = 2 * RECEIPT_BYTES_MAX + NOTE_BYTES_MAX;
/** A cosignature from further in the future would stay recent for too long. */
const CLOCK_AHEAD_S_MAX = 300;

export interface QuorumOptions {
  readonly policy: WitnessPolicy;
  /** Demands that a whole quorum has signed in the `ageMax` seconds before `now` (Unix time). */
  readonly recent?: { readonly now: number; readonly ageMax: number };
}

export interface VerifyWitnessProofOptions extends VerifyReceiptOptions, QuorumOptions {}

export interface WitnessedFacts extends WitnessedCheckpoint {
  readonly transactionId: TxId;
  readonly receipt: ReceiptFacts;
}

/** Times are in seconds since 1970, by the clocks of the witnesses. */
export interface WitnessedCheckpoint {
  readonly checkpoint: LogCheckpoint;
  /** The witnesses of the policy that have signed, under their names in the policy. */
  readonly cosignatures: readonly { readonly witness: string; readonly time: number }[];
  /** A whole quorum has signed at this time or later. Undefined if the policy demands none. */
  readonly quorumTime: number | undefined;
  /** The witnesses of the policy that do not count, because their keys are not Ed25519. */
  readonly unsupported?: readonly string[];
}

/**
 * Makes the proof for a receipt from the published files. It does not check their signatures.
 * @throws {WitnessError} `not-published`, `not-included`, `bad-tile`, `malformed`.
 * @throws {ReceiptError} if the receipt is invalid.
 */
export async function buildWitnessProof(
  receipt: Uint8Array | string,
  log: LogSource,
  options: VerifyReceiptOptions,
): Promise<string> {
  const facts = await verifyReceipt(receipt, receiptOptionsOf(options));
  const txId = transactionOf(facts);
  const note = await readNote(log);
  const tiles = await tilesWith(facts, log, parseCheckpoint(note));
  const bare = unwrapReceipt(receipt);
  const extra = base64(typeof bare === "string" ? utf8(bare) : bare);
  const path = await tiles.inclusionProof(txId.seqno);
  return [FIRST_LINE, `extra ${extra}`, `index ${txId.seqno}`, ...path.map(base64), "", note].join("\n");
}

/**
 * Checks a proof without a network.
 * @throws {WitnessError} `malformed`, `not-included`, `unknown-log`, `bad-signature`, `no-quorum`,
 * `stale`.
 * @throws {ReceiptError} if the receipt in it is invalid.
 * @example
 * const options = { crypto: webCrypto(crypto.subtle), serviceCertificate, policy: parsePolicy(text) };
 * const { transactionId, quorumTime } = await verifyWitnessProof(proof, options);
 */
export async function verifyWitnessProof(proof: string, options: VerifyWitnessProofOptions): Promise<WitnessedFacts> {
  const parsed = parseProof(proof);
  if (parsed.extra === undefined) throw new WitnessError("malformed", "the proof has no receipt");
  const receipt = await verifyReceipt(parsed.extra, receiptOptionsOf(options));
  const transactionId = transactionOf(receipt);
  if (transactionId.seqno !== parsed.index)
    throw new WitnessError("not-included", "the proof is for another transaction than its receipt");
  return { transactionId, receipt, ...verifyEntry(parsed, receipt.leaf, options) };
}

interface Proof {
  readonly extra: Uint8Array | undefined;
  readonly index: number;
  readonly path: readonly Uint8Array[];
  readonly note: string;
}

export function parseProof(proof: string): Proof {
  if (proof.length > WITNESS_PROOF_BYTES_MAX) throw new WitnessError("malformed", "the proof is too long");
  if (!proof.startsWith(`${FIRST_LINE}\n`))
    throw new WitnessError("malformed", `a proof begins with the line ${FIRST_LINE}`);
  const { lines, note } = splitAtNote(proof);
  const extra = /^extra (.*)$/.exec(lines[1] ?? "")?.[1];
  const [index = "", ...path] = lines.slice(extra === undefined ? 1 : 2);
  return {
    extra: extra === undefined ? undefined : readBytes(extra, "the receipt"),
    index: readNumber(/^index (.*)$/.exec(index)?.[1], "the index"),
    path: path.map((hash) => readHash(hash, "a hash of the proof")),
    note,
  };
}

/** Checks that the log has this entry, and that the quorum has signed. */
export function verifyEntry(
  { index, path, note }: Proof,
  entry: Uint8Array,
  options: QuorumOptions,
): WitnessedCheckpoint {
  if (!isIncluded(parseCheckpoint(note), index, logLeaf(entry), path))
    throw new WitnessError("not-included", "the checkpoint does not contain the transaction");
  return verifyQuorum(note, options);
}

/**
 * Looks for the leaf of a receipt in the published log.
 * @throws {WitnessError} as `buildWitnessProof` and `verifyQuorum` do.
 */
export async function verifyWitnessedLeaf(
  facts: Pick<ReceiptStatement, "transactionId" | "leaf">,
  log: LogSource,
  options: QuorumOptions,
): Promise<WitnessedCheckpoint> {
  const witnessed = verifyQuorum(await readNote(log), options);
  await tilesWith(facts, log, witnessed.checkpoint);
  return witnessed;
}

async function tilesWith(
  facts: Pick<ReceiptStatement, "transactionId" | "leaf">,
  log: LogSource,
  checkpoint: LogCheckpoint,
): Promise<TileReader> {
  const txId = transactionOf(facts);
  if (txId.seqno >= checkpoint.size) {
    const what = `the checkpoint ends with entry ${checkpoint.size - 1}, before transaction ${formatTxId(txId)}`;
    throw new WitnessError("not-published", `${what}. Try again when the next one is published`);
  }
  const tiles = new TileReader(log, checkpoint);
  if (!equalBytes(await tiles.entry(txId.seqno), facts.leaf ?? new Uint8Array()))
    throw new WitnessError("not-included", `the log has another entry ${txId.seqno} than the receipt. Keep both`);
  return tiles;
}

/** Checks that a log of the policy and a quorum of its witnesses have signed a checkpoint. */
export function verifyQuorum(note: string, { policy, recent }: QuorumOptions): WitnessedCheckpoint {
  const checkpoint = parseCheckpoint(note);
  openCheckpoint(note, policy.logs);
  const signed = policy.witnesses.flatMap(({ name, key }) =>
    verifyCosignatures(note, [key]).map((cosignature) => ({ ...cosignature, witness: name })),
  );
  const { unsupported } = policy;
  const uncounted = unsupported
    ? `. The keys of these are not Ed25519, so they do not count: ${unsupported.join(", ")}`
    : "";
  let time = quorumTime(policy, signed);
  if (time === undefined) {
    const names = signed.map(({ witness }) => witness).join(", ") || "none";
    throw new WitnessError("no-quorum", `too few witnesses of the policy have signed: ${names}${uncounted}`);
  }
  if (recent !== undefined) {
    const { now, ageMax } = recent;
    time = quorumTime(
      policy,
      signed.filter((each) => each.time >= now - ageMax && each.time <= now + CLOCK_AHEAD_S_MAX),
    );
    if (!time) throw new WitnessError("stale", `no quorum of witnesses has signed in the last ${ageMax} s${uncounted}`);
  }
  const cosignatures = signed.map((each) => ({ witness: each.witness, time: each.time }));
  return { checkpoint, cosignatures, quorumTime: time || undefined, ...(unsupported && { unsupported }) };
}

/** Reads the newest checkpoint with its signatures, and checks nothing. */
export async function readNote(log: LogSource): Promise<string> {
  const file = await log.read("checkpoint", NOTE_BYTES_MAX + 1);
  if (file === undefined) throw new WitnessError("not-published", 'the place has no file "checkpoint"');
  return fromUtf8(file);
}

function transactionOf({ transactionId }: Pick<ReceiptStatement, "transactionId">): TxId {
  if (transactionId !== undefined) return transactionId;
  throw new WitnessError("malformed", "the receipt names no transaction. Use that of a write, not of a signature");
}
