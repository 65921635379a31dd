/** What a node checks before it stores an entry. `tools/pack` runs the example as two processes. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { expect, onTestFinished, test } from "vitest";
import { open, seal, sign } from "../src/entries.js";
import { founderKeys } from "../src/join.js";
import { Ledger, saveState } from "../src/ledger.js";

const keys = founderKeys("127.0.0.1:1");
const key = suite.aead(keys.ledgerSecret);

function ledgerWith(text: string): Ledger {
  const folder = mkdtempSync(join(tmpdir(), "sealane-pair-"));
  // Windows keeps a folder with an open file.
  if (process.platform !== "win32") onTestFinished(() => rmSync(folder, { recursive: true }));
  saveState(folder, { view: 2 }, 0);
  const ledger = new Ledger(folder, key, keys.invitation.serviceCertificate);
  ledger.append(seal(key, { view: 2, seqno: 1 }, { text }));
  return ledger;
}

test("a signature counts only over this log, and only from a node that the service has endorsed", () => {
  const ledger = ledgerWith("pay 10");
  const signedBy = ({ nodeKey, certificate }) =>
    seal(key, { view: 2, seqno: 2 }, sign({ keyPair: suite.importPrivateKey(nodeKey), certificate }, ledger.hash));
  const stranger = founderKeys("127.0.0.1:1");
  expect(ledger.accepts(signedBy(keys))).toBe(true);
  expect(ledgerWith("pay 99").accepts(signedBy(keys))).toBe(false);
  expect(ledger.accepts(signedBy(stranger))).toBe(false);
  expect(ledger.accepts(signedBy({ ...stranger, certificate: keys.certificate }))).toBe(false);
});

test("an entry opens as it was sealed, and not with any byte changed or missing", () => {
  const entry = seal(key, { view: 2, seqno: 1 }, { text: "\ufeffpay 10 €" });
  expect(open(key, entry.sealed)).toEqual([entry]);
  for (const at of entry.sealed.keys()) {
    expect(open(key, entry.sealed.with(at, entry.sealed[at] ^ 1))).toEqual([]);
    expect(open(key, entry.sealed.subarray(0, at))).toEqual([]);
  }
});
