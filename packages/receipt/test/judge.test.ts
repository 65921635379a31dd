/** What the element says about true and false receipts. */

import { existsSync, readFileSync } from "node:fs";
import { SHARED } from "@sealane/test-support/shared";
import { fromBase64, seqno, utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { CoseOnlyLedger } from "../../ledger/test/cose-only.js";
import { servicePem as coseOnlyPem } from "../../ledger/test/fixture.js";
import { receiptWorld } from "../../ledger/test/receipts.js";
import { judge } from "../src/judge.js";
import { openLink, type Proof } from "../src/link.js";
import { EXAMPLE } from "../src/page/example.js";
import { checkChanges, cose, json, LINKS, ledger, serviceKey, servicePem } from "./links.js";

const text = JSON.stringify(json);
const falsePart = async (proof: Proof, trusted?: string): Promise<string> => {
  const { holds, parts } = await judge(() => proof, trusted);
  expect(holds).toBe(false);
  return parts.find((part) => !part.holds)?.text ?? "";
};

test("names the transaction, who signed it, and the claims", async () => {
  const verdict = await judge(() => openLink(EXAMPLE));
  expect(verdict).toMatchObject({
    holds: true,
    tone: "open",
    title: "Anybody could have made this. It says: Transaction 2.17 is committed",
  });
  expect(JSON.parse(verdict.claims ?? "")).toMatchObject({ ship: "Vega" });
  expect(verdict.parts[1]?.text).toMatch(
    /^The service itself signed.* issued this receipt at \d{4}-\d\d-\d\dT.*not the time of/,
  );
  const { parts } = await judge(() => ({ receipt: text }), servicePem);
  expect(parts[1]?.text).toBe(`Node ${json.node_id.slice(0, 8)} signed this root, and the service endorsed the node.`);
});

test("takes a receipt whose header has sorted keys", async () => {
  const verdict = await judge(() => ({ receipt: new CoseOnlyLedger().receipt(2) }), coseOnlyPem);
  expect(verdict).toMatchObject({ holds: true, tone: "good", title: "Transaction 2.2 is committed" });
});

test("says which part is false", async () => {
  const other = receiptWorld().servicePem;
  const changed = { ...json, leaf_components: { ...json.leaf_components, write_set_digest: "00".repeat(32) } };
  expect(await falsePart({ receipt: cose, record: utf8("something else") }, servicePem)).toMatch(/^The record is not/);
  expect(await falsePart({ receipt: JSON.stringify(changed) }, servicePem)).toMatch(
    /signature does not fit the digests/,
  );
  expect(await falsePart({ receipt: text }, other)).toMatch(/did not endorse this node/);
  expect(await falsePart({ receipt: cose, service: serviceKey }, other)).toMatch(/^Another service/);
  expect(await falsePart({ receipt: text })).toMatch(/^Add the certificate of the service/);
});

test("recognises the ledger entry of the transaction", async () => {
  const [entry] = ledger.range(seqno(3), seqno(3)) ?? [];
  const { parts } = await judge(() => ({ receipt: cose, record: entry }), servicePem);
  expect(parts.at(-2)).toMatchObject({ holds: true, text: "The record is exactly what was committed." });
});

test.each(LINKS)(
  "a link of $form with a receipt in $of is refused with a changed character",
  async ({ link, form }) => {
    expect(await judge(() => openLink(`https://example.com/receipt.html#${link}`))).toMatchObject({
      holds: true,
      claims: "the application says so",
    });
    await checkChanges(link, form, 29);
  },
);

interface CcfReceipt {
  readonly transaction_id: string;
  readonly receipt: object;
  readonly endorsed_by_service_identity: number | null;
  readonly cose_receipt_b64?: string;
  readonly cose_service_identity?: number;
}

const folder = `${SHARED}/ccf-ledgers/double_sealed_service`;

test.skipIf(!existsSync(folder))("outside data: accepts receipts of real CCF services", async () => {
  const receipts: readonly CcfReceipt[] = JSON.parse(readFileSync(`${folder}/receipts.json`, "utf8"));
  const certificate = (index: number) => readFileSync(`${folder}/service_cert_${index}.pem`, "utf8");
  let checked = 0;
  for (const { transaction_id, receipt, endorsed_by_service_identity: by, ...cose } of receipts) {
    const title = `Transaction ${transaction_id} is committed`;
    if (by !== null) {
      expect(await judge(() => ({ receipt: JSON.stringify(receipt) }), certificate(by))).toMatchObject({ title });
      checked++;
    }
    if (cose.cose_receipt_b64 === undefined || cose.cose_service_identity === undefined) continue;
    const bytes = fromBase64(cose.cose_receipt_b64);
    expect(await judge(() => ({ receipt: bytes }), certificate(cose.cose_service_identity ?? 0))).toMatchObject({
      title,
    });
    checked++;
  }
  expect(checked).toBeGreaterThan(0);
});

test("a receipt and a certificate hold in every form in which people save them", async () => {
  const wrapped = Buffer.from(cose).toString("base64").replace(/.{76}/g, "$&\r\n");
  const receipts = [text, wrapped, JSON.stringify(json, null, 2)].flatMap((each) => [
    each,
    Buffer.from(`\uFEFF${each}\n`),
    Buffer.from(`\uFEFF${each}\r\n`, "utf16le"),
    Buffer.from(each, "utf16le").swap16(),
  ]);
  for (const receipt of receipts) expect(await judge(() => ({ receipt }), servicePem)).toMatchObject({ holds: true });
  const der = fromBase64(servicePem.replace(/-.*-|\n/g, ""));
  const indented = `\n${servicePem.replace(/^/gm, "    ")}`;
  for (const service of [der, indented, json.cert + servicePem, receiptWorld().servicePem + servicePem]) {
    for (const receipt of [text, cose])
      expect(await judge(() => ({ receipt, service }))).toMatchObject({ holds: true });
  }
});

test("an invalid certificate says nothing about the receipt", async () => {
  const verdict = await judge(() => ({ receipt: text }), servicePem.slice(0, 200));
  expect(verdict).toMatchObject({ holds: false, title: "The receipt was not checked" });
  expect(verdict.parts).toEqual([{ holds: false, text: expect.stringContaining("certificate is invalid: a block") }]);
});
