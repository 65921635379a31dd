/** Verifies a receipt and prints what it proves. */
import type { Level, Valid } from "@sealane/verify";
import { type ConfirmedReceipt, iso, type ReceiptFacts } from "@sealane/verify/parts";
import { formatTxId, hex } from "@sealane/wire";
import { usageError } from "../cli-error.js";
import { howToConfirm } from "../evidence/check.js";
import { openReceipt } from "../evidence/evidence-file.js";
import { type JudgeFlags, judgeFile } from "../evidence/judge.js";
import { SEE_VERIFY } from "../evidence/limits.js";
import type { Io } from "../io.js";

export type VerifyReceiptFlags = JudgeFlags;

/** @throws {CliError} when the receipt is invalid. A former key's word alone is no error here. */
export async function verifyReceiptFile(io: Io, path: string, flags: VerifyReceiptFlags): Promise<void> {
  const file = await openReceipt(path);
  if (file.kind === "consistency-receipt" && (flags.with ?? flags.claims) !== undefined) {
    const order = "Name the receipt of the transaction first, and the consistency receipt after --with";
    throw usageError(`this is a consistency receipt. ${order}`);
  }
  const { verdict, options } = await judgeFile(io, file, flags, ["receipt", "consistency-receipt"]);
  // With --with, the signer of the receipt does not count.
  const signed = verdict.kind === "receipt" && flags.with === undefined ? verdict.signed : undefined;
  // With what a node has sent, anyone can confirm the receipt later without it.
  const consistency = typeof options.consistency === "string" ? options.consistency : undefined;
  const json = { ok: verdict.result === "proven", level: verdict.level, ...signed, ...verdict.facts, consistency };
  if (flags.json === true) await io.printLine(JSON.stringify(json, bytesAsHex));
  else for (const line of [...linesOf(verdict), ...(signed ? signerLines(signed) : [])]) await io.printLine(line);
  if (verdict.result !== "proven") io.warnLine(`sealane: this receipt is ${verdict.level}. ${SEE_VERIFY}.`);
}

function linesOf({ kind, facts, level }: Valid<"receipt" | "consistency-receipt">): string[] {
  if (kind === "receipt") return statementLines(facts, level);
  const title = `consistency receipt ok: the service signed its ledger up to ${formatTxId(facts.txId)}`;
  const rest = "no older receipt was compared: verify that one, and name this file after --with";
  return [title, `root: ${hex(facts.root)}`, issuedText(facts.issuedAt), `service: ${facts.serviceId}`, rest];
}

function statementLines(receipt: ConfirmedReceipt, level: Level): string[] {
  const { transactionId, writeSetDigest, claimsDigest, root, leaf = root, standing, former } = receipt;
  const what =
    transactionId === undefined
      ? `the service signed a ledger with this leaf or root: ${hex(leaf)}`
      : `transaction ${formatTxId(transactionId)} is committed`;
  const standingLines = {
    current: [
      level === "unconfirmed"
        ? `receipt not confirmed: it has a signature over the bare digest ${hex(root)}`
        : `receipt ok: ${what}`,
    ],
    confirmed: [`receipt ok: ${what}`, "the service's current key has signed a ledger that contains it"],
    former: [
      `receipt not confirmed: only a former key of the service says that ${what}`,
      former === undefined
        ? "nothing shows that this was before the end of that identity"
        : `that identity, ${former.id}, ended later, with ${formatTxId(former.last)}`,
      `anyone who has that key can make such a receipt today. To rule that out, ${howToConfirm()}`,
    ],
  };
  return [
    ...standingLines[standing],
    ...(writeSetDigest === undefined ? [] : [`write set: ${hex(writeSetDigest)}`]),
    ...(claimsDigest === undefined
      ? []
      : [`claims: ${claimsDigest.some((byte) => byte !== 0) ? hex(claimsDigest) : "none"}`]),
    `root: ${hex(root)}`,
  ];
}

function signerLines({ nodeId, signature, serviceId }: ReceiptFacts): string[] {
  return [
    signature === undefined
      ? `signed by node ${nodeId ?? "unknown"}`
      : `signed by the service in ${formatTxId(signature.txId)}, ${issuedText(signature.issuedAt)}`,
    `service: ${serviceId}`,
  ];
}

function issuedText(seconds: number): string {
  return `receipt issued at ${iso(seconds * 1_000)} (not the time of the write)`;
}

function bytesAsHex(_name: string, value: unknown): unknown {
  return value instanceof Uint8Array ? hex(value) : value;
}
