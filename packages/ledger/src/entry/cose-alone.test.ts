/**
 * Ledgers that are signed in COSE form alone (docs/spec/ledger.md §7.4). No such file of CCF 7 was
 * at hand, so these tests write their own.
 */
import { concatBytes, seqno } from "@sealane/wire";
import { expect, test } from "vitest";
import { CoseOnlyLedger } from "../../test/cose-only.js";
import {
  at,
  codeOf,
  createLedger,
  createService,
  decode,
  fill,
  put,
  secrets,
  servicePem,
  suite,
  V2,
} from "../../test/fixture.js";
import { stateOf } from "../../test/state.js";
import { memorySource } from "../chunks/ledger-source.js";
import { receiptOf } from "../prove/build-receipt.js";
import { encodeSnapshot } from "../snapshot/encode-snapshot.js";
import { snapshotEvidence } from "../snapshot/snapshot-evidence.js";
import { verifyLedgerContains } from "../verify/contains.js";
import { verifyLedger } from "../verify/verify-ledger.js";
import { readSignature } from "./signature-record.js";

const options = { suite, serviceCertificate: servicePem };
const sourceOf = (ledger: CoseOnlyLedger, first = 1) =>
  memorySource(new Map([[`ledger_${first}`, ledger.chunk(first)]]));
const withWrite = (value = "a") => new CoseOnlyLedger().append({ writeSet: put("more", value) });

test.each([
  ["without", {}],
  ["with", { secrets }],
])("the ledger verifies %s secrets", async (_, more) => {
  const ledger = withWrite()
    .sign()
    .append({ writeSet: put("late", "b") });
  expect(await verifyLedger(sourceOf(ledger), { ...options, ...more })).toMatchObject({
    ok: true,
    entries: 6,
    signatures: 2,
    lastSigned: { view: 2, seqno: 5 },
    unsigned: 1,
  });
});

test("a ledger may change to this form after signatures of nodes", async () => {
  const ledger = new CoseOnlyLedger();
  ledger.entries.length = 0;
  ledger.tree.rollback(1);
  for (const { bytes } of fill(createLedger(), 3)) {
    ledger.entries.push(decode({ bytes }));
    ledger.tree.append(at(ledger.entries, -1).leaf);
  }
  ledger.append({ writeSet: put("more", "a") }).sign();
  expect(await verifyLedger(sourceOf(ledger), options)).toMatchObject({ ok: true, signatures: 2, unsigned: 0 });
});

test.each([
  ["bad-kid", "another service has signed", () => ({ by: createService() })],
  ["bad-seqno", "the header names another entry", () => ({ names: 6 })],
  ["bad-cose-signature", "another root is signed", () => ({ root: withWrite("b").tree.root() })],
  ["root-mismatch", "the entry holds another tree", () => ({ tree: withWrite("b").tree.serialise() })],
])("%s: %s", async (code, _, falsely) => {
  const result = await verifyLedger(sourceOf(withWrite().sign(falsely())), options);
  expect(result).toMatchObject({ ok: false, code, at: { seqno: 5 } });
});

test("an entry needs both the signature and the tree, and no private part", () => {
  const { publicMaps } = at(new CoseOnlyLedger().entries, 2);
  for (const table of publicMaps) expect(codeOf(() => readSignature(suite, [table], 0))).toBe("malformed-signature");
  expect(codeOf(() => readSignature(suite, publicMaps, 1))).toBe("malformed-signature");
});

test("a receipt shows whether the ledger contains its history", async () => {
  const [ledger, fork] = [withWrite().sign(), withWrite("b").sign()];
  const result = await verifyLedgerContains(sourceOf(ledger), options, [ledger.receipt(4), fork.receipt(4)]);
  expect(result).toMatchObject({ ok: true, findings: [{ type: "contained" }, { type: "forked" }] });
});

test("a snapshot with a COSE receipt replaces the first entries", async () => {
  const ledger = withWrite().sign();
  const maps = stateOf(ledger.entries.map(({ bytes }) => bytes));
  const state = { seqno: seqno(5), leaf: at(ledger.entries, 4).leaf, viewHistory: [1, 1], maps };
  const snapshot = encodeSnapshot(suite, secrets, state);
  ledger.append(snapshotEvidence(snapshot)).sign();
  const snapshots = memorySource(new Map([["snapshot_5_6.committed", concatBytes(snapshot.bytes, ledger.receipt(6))]]));
  for (const first of [1, 4, 6]) {
    const result = await verifyLedger(sourceOf(ledger, first), { ...options, secrets, snapshots });
    expect(result).toMatchObject({ ok: true, firstSeqno: first, snapshots: 1, lastSigned: { view: V2, seqno: 7 } });
  }
});

test("a node does not append such a signature, and no receipt is built from it", () => {
  const { entries } = new CoseOnlyLedger();
  const ledger = createLedger();
  for (const entry of entries.slice(0, 2)) ledger.appendReplicated(entry);
  expect(() => ledger.appendReplicated(at(entries, 2))).toThrow(/COSE form alone.*cannot continue its ledger/);
  expect(ledger.lastSeqno).toBe(2);
  expect(() => receiptOf(at(entries, 1), at(entries, 2), { suite, secrets })).toThrow(/cannot build a receipt/);
});
