/** A log of a small ledger, three witnesses, and proofs for its receipts. */

import { buildWitnessProof, cosign, formatKey, parsePolicy, signCheckpoint, suiteCrypto } from "@sealane/verify/parts";
import { utf8 } from "@sealane/wire";
import { suite } from "./fixture.js";
import { receiptWorld } from "./receipts.js";
import { leavesOf, logOf, signerOf } from "./witness.js";

export const world = receiptWorld("P-256");
export const leaves = leavesOf(world.ledger, 9);
export const log = signerOf("log", "example.com/log");
export const receiptOptions = { crypto: suiteCrypto(suite), serviceCertificate: world.servicePem };

export const policyText = (rules: string): string =>
  [
    `log ${formatKey(log.key)}`,
    ...["a", "b", "c"].map((name) => `witness ${name} ${formatKey(signerOf("witness", name).key)}`),
    rules,
  ].join("\n");
export const optionsFor = (rules: string) => ({ ...receiptOptions, policy: parsePolicy(policyText(rules)) });

/** @param times - Who cosigns, and when. */
export async function proofOf(receipt: Uint8Array | string, times: [string, number][], entries = leaves) {
  const { place, tree } = await logOf(entries);
  const note = signCheckpoint(log, tree);
  const lines = times.map(([name, time]) => cosign(signerOf("witness", name), note, time));
  place.files.set("checkpoint", utf8(note + lines.join("")));
  return buildWitnessProof(receipt, place, receiptOptions);
}
