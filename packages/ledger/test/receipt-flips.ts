/** Flips single bits of receipts. */

import type { ReceiptFacts } from "@sealane/verify/parts";
import { ReceiptError, suiteCrypto, verifyReceipt } from "@sealane/verify/parts";
import { utf8 } from "@sealane/wire";
import { expect } from "vitest";
import { suite } from "./fixture.js";
import { receiptWorld } from "./receipts.js";

const world = receiptWorld("P-256"); // P-256 is faster than P-384
const options = { crypto: suiteCrypto(suite), serviceCertificate: world.servicePem };
const ofSignature = utf8(JSON.stringify(world.receipt(5).json));

/** `bytes` limits the tested bytes. Each receipt without a path takes milliseconds to verify. */
export const RECEIPTS: readonly { readonly form: string; readonly whole: Uint8Array; readonly bytes?: number }[] = [
  { form: "JSON", whole: utf8(JSON.stringify(world.receipt(3).json)) },
  { form: "JSON of a signature transaction", whole: ofSignature, bytes: 120 },
  { form: "COSE", whole: world.receipt(3).cose ?? new Uint8Array() },
];

/** Expects that the verifier refuses each `stride`th flip. */
export async function checkFlips(whole: Uint8Array, bytes = whole.length, stride = 1): Promise<void> {
  const expected = await verifyReceipt(whole, options);
  let unchanged = 0;
  for (let bit = 0; bit < 8 * bytes; bit += stride) {
    const flipped = whole.slice();
    flipped[bit >> 3] = (flipped[bit >> 3] ?? 0) ^ (1 << (bit & 7));
    let facts: ReceiptFacts;
    try {
      facts = await verifyReceipt(flipped, options);
    } catch (error) {
      if (error instanceof ReceiptError) continue;
      throw error;
    }
    expect(facts).toEqual(expected);
    unchanged++;
  }
  expect(unchanged).toBe(0);
}
