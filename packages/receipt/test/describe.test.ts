/** What people read about proofs and exports. */
import { createHmac } from "node:crypto";
import { verifyProof } from "@sealane/ledger/proof";
import { type Description, describeExport, describeProof } from "@sealane/verify/parts";
import { parseTxId, utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { createService, servicePem } from "../../ledger/test/fixture.js";
import { checkExport, resigned, StampedLedger, trust } from "../../ledger/test/stamped.js";
import { judge } from "../src/judge.js";
import { APRIL, HOSTILE, invoices, MARCH, writeHostile } from "./exports.js";

const RECORDED = "(recorded in the operators' ledger)";
const ASSERTED = "(asserted by the operators)";
const ledger = invoices(writeHostile);
const fieldsOf = ({ fields = [] }: Partial<Pick<Description, "fields">>) =>
  Object.fromEntries(fields.map(({ label, text }) => [label, text]));
const wordsOf = ({ parts }: Description) => parts.map(({ text }) => text).join(" ");
const proven = async (key: string, time?: number) =>
  describeProof(await verifyProof(ledger.proof("records", key, time === undefined ? undefined : { time }), trust));

test("a proof says what, who and when, and who vouches that nothing came between", async () => {
  const then = await proven("invoice-1", MARCH + 60_000);
  expect(then).toMatchObject({ title: `Transaction 2.3 wrote this value ${RECORDED}`, isWhole: true });
  expect(fieldsOf(then)).toMatchObject({
    Key: "invoice-1",
    Value: '{"eur":100}',
    Caller: "ada",
    Time: "2026-03-01T00:00:00.999Z",
    "Next change": "2026-03-01T01:00:00.999Z, in 2.4",
  });
  expect(wordsOf(then)).toContain("entries prove that the key had no later change until 2026-03-01T00:01:00.000Z");
  expect(wordsOf(await proven("invoice-1"))).toContain("you rely on its operators");
  const itself = await verifyProof(ledger.proof("records", "invoice-1", { txId: parseTxId("2.4") }), trust);
  expect(wordsOf(describeProof(itself))).not.toContain("later change");
  expect((await proven("invoice-2")).title).toBe(`Transaction 2.5 removed this key ${ASSERTED}`);
  expect((await proven("invoice-1", MARCH)).title).toBe(
    `The key had no change until 2026-03-01T00:00:00.000Z ${ASSERTED}`,
  );
});

test("no key, value or caller can forge a line or pass for another one", async () => {
  const shown = await Promise.all(HOSTILE.map((key) => proven(key)));
  for (const { label, text } of shown.flatMap(({ fields }) => fields))
    expect(label + text).not.toMatch(/[\p{Cc}\p{Bidi_Control}\u2028]/u);
  expect(shown.map(fieldsOf)).toMatchObject([
    { Key: HOSTILE[0] },
    { "Key (JSON string)": '"pay \\u202egnp.exe\\u202c \\u200bnow"' },
    { "Value (hex)": "00011b5b33316d" },
    {},
    {},
    { Value: "removed" },
    { "Value (empty)": "", "No caller": expect.any(String) },
  ]);
});

test("an export is complete only if it is over, has no older entries, and somebody vouches", async () => {
  const { facts } = await checkExport(invoices().pages("records", MARCH, APRIL));
  const said = (change: Partial<typeof facts>) => describeExport({ ...facts, ...change });
  expect(said({})).toMatchObject({ title: `The period is complete: 4 changes ${RECORDED}`, isWhole: true });
  expect(wordsOf(said({}))).toContain("entries prove that no change is left out");
  expect(wordsOf(said({ basis: "service" }))).toContain("you rely on its operators");
  expect(said({ isOver: false })).toMatchObject({ title: expect.stringContaining("so far"), isWhole: false });
  for (const change of [
    { hasOlder: true },
    { basis: "none", isSelfContained: false },
    { basis: "former-key", isSelfContained: false },
    { standing: "former" },
  ] as const)
    expect(said(change)).toMatchObject({
      title: "The period may not be complete: 4 changes (unconfirmed)",
      isWhole: false,
    });
});

test("the element's verdict shows a proof only if it holds", async () => {
  const text = ledger.proof("records", "invoice-1");
  for (const receipt of [text, Buffer.from(`\uFEFF${text}\r\n`, "utf16le")])
    expect(fieldsOf(await judge(() => ({ receipt }), servicePem))).toMatchObject({
      Value: '{"eur":120}',
      Caller: "bob",
    });
  const forged = resigned(text, (page) => (page.transactions[0].stamp.caller.is = "eve"));
  const stranger = resigned(text, () => undefined, createService());
  for (const receipt of [
    text.replace(":120}", ":999}"),
    forged,
    stranger,
    text.slice(0, 200),
    ledger.pages("records", MARCH, APRIL)[0] ?? "",
  ]) {
    const verdict = await judge(() => ({ receipt }), servicePem);
    expect([verdict.holds, verdict.title, verdict.fields]).toEqual([false, "This proves nothing", undefined]);
  }
  expect((await judge(() => ({ receipt: text }))).title).toBe("The proof was not checked");
});

test("a file is compared with the value of a proof, or with its salted digest", async () => {
  const salt = Buffer.alloc(32, 7);
  const hmacSha256 = createHmac("sha256", salt).update("the contract").digest("hex");
  const value = JSON.stringify({ hmacSha256 });
  const plain = new StampedLedger().write({ records: { file: value } }).proof("records", "file");
  const salted = JSON.stringify({ salt: salt.toString("hex"), proof: JSON.parse(plain) });
  const last = async (receipt: string, record?: string) => {
    const { holds, parts } = await judge(
      () => ({ receipt, record: record === undefined ? record : utf8(record) }),
      servicePem,
    );
    return [holds, parts.at(holds ? -2 : -1)?.text];
  };
  expect(await last(salted)).toEqual([true, expect.stringContaining("no file was compared")]);
  expect(await last(salted, "the contract")).toEqual([true, "Your file is exactly what this proof shows."]);
  expect(await last(salted, "the contract\n")).toEqual([false, "Your file is not what this proof shows."]);
  expect([(await last(plain, value))[0], (await last(plain, "the contract"))[0]]).toEqual([true, false]);
});
