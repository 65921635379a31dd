import { expect } from "vitest";
import { checkExport, StampedLedger, trust } from "../../ledger/test/stamped.js";
import { verifyProof } from "../src/proof/verify-proof.js";
import { ReceiptError } from "../src/receipt/errors.js";

/** The key `k` has the value 1 from 2 s, 2 from 3 s and 3 from 4 s. It is removed at 5 s. */
export function story(value = "2") {
  const ledger = new StampedLedger();
  ledger.tick().write({ m: { j: "secret-j", k: "1" }, hidden: { x: "secret-x" } }, "ada");
  ledger
    .sign()
    .tick()
    .write({ m: { k: value, l: "secret-l" } }, "bob");
  ledger.tick().write({ m: { k: "3" } });
  return ledger
    .sign()
    .tick()
    .write({ m: { k: null } }, "eve")
    .tick();
}

/** No changed bit of a page or a proof is accepted. @param stride - Flips every nth bit. */
export async function expectFlipsRefused(stride: number): Promise<void> {
  const texts = [story().pages("m", 2_500, 4_500)[0], story().proof("m", "k", { time: 3_500 })];
  const checks = [(text: string) => checkExport([text]), (text: string) => verifyProof(text, trust)];
  for (const [index, text] of texts.entries()) {
    await checks[index](text);
    for (let bit = 0; bit < 8 * text.length; bit += stride) {
      const bytes = Buffer.from(text);
      bytes[bit >> 3] ^= 1 << (bit & 7);
      await expect(checks[index](bytes as never)).rejects.toThrow(ReceiptError);
    }
  }
}
