import { base64 } from "@sealane/wire";
import { decode, encode, Tagged } from "cborg";
import { expect, test } from "vitest";
import { makeConsistencyReceipt } from "../../../ledger/src/prove/vouch.js";
import { at, serviceSigner, suite } from "../../../ledger/test/fixture.js";
import { History, identity } from "../../../ledger/test/histories.js";
import { verifyConsistencyReceipt } from "./consistency-receipt.js";

const own = identity();
const { trust } = own;
/** The signatures are the entries 3, 5, … 13. */
const history = new History(own).write(..."abcdef");
const fork = new History(own, history.entries.slice(0, 3)).write(..."BCDEF");
const receipt = history.consistency(6);
const olderRoot = history.receipts(6).root;

/** Takes a receipt apart with a CBOR library. */
function partsOf(bytes: Uint8Array): [Uint8Array, Map<number, Map<number, Uint8Array[]>>, null, Uint8Array] {
  return decode(bytes.subarray(1), { useMaps: true });
}
const proofsOf = (bytes: Uint8Array, label: number) => partsOf(bytes)[1].get(396)?.get(label) ?? [];

function withProofs(...kinds: [number, unknown[]][]): Uint8Array {
  const [header, , , signature] = partsOf(receipt);
  const parts = [header, new Map([[396, new Map(kinds)]]), null, signature];
  return new Uint8Array(encode(new Tagged(18, parts), { mapSorter: () => 0 }));
}

test("links the root of every receipt to every later one, and to itself", async () => {
  for (let from = 1; from <= 13; from += 3) {
    for (let to = from; to <= 13; to++) {
      const options = { ...trust, olderRoot: history.receipts(from).root };
      const facts = await verifyConsistencyReceipt(base64(history.consistency(from, to)), options);
      expect(facts).toMatchObject({ root: history.receipts(to).root, serviceId: own.id });
    }
  }
});

test("a fork continues only what both histories share", async () => {
  const verify = (from: number, to: number) =>
    verifyConsistencyReceipt(fork.consistency(from, to), { ...trust, olderRoot: history.receipts(from).root });
  await verify(2, 13);
  await expect(verify(4, 13)).rejects.toMatchObject({ name: "ContradictionError", code: "forked" });
  await expect(verify(13, 13)).rejects.toMatchObject({ code: "forked" });
  await expect(verifyConsistencyReceipt(receipt, identity().trust)).rejects.toMatchObject({ code: "other-service" });
});

test("takes several proofs and inclusion proofs, if all lead to one root", async () => {
  const [first, second] = [proofsOf(history.consistency(2), -2), proofsOf(receipt, -2)];
  const inclusion = (number: number) => proofsOf(history.receipts(number).cose, -1);
  const verify = (bytes: Uint8Array) => verifyConsistencyReceipt(bytes, { ...trust, olderRoot });
  await verify(withProofs([-1, inclusion(12)], [-2, [...first, ...second]]));
  const proof: Map<number, unknown> = decode(at(second, 0), { useMaps: true });
  const changed = (key: number, value: unknown) => [encode(new Map([...proof, [key, value]]))];
  for (const bad of [
    withProofs([-1, inclusion(10)], [-2, second]),
    withProofs([-2, [...second, ...proofsOf(history.consistency(2, 9), -2)]]),
    withProofs([-1, []], [-2, second]),
    withProofs([-2, []]),
    withProofs([-2, second], [-3, second]),
    withProofs([-1, inclusion(12)]),
    withProofs([-2, changed(1, new Uint8Array(64))]),
    withProofs([-2, changed(2, [])]),
    withProofs([-2, changed(2, [[true, olderRoot]])]),
  ])
    await expect(verify(bad)).rejects.toMatchObject({ code: "malformed" });
});

test("the service signs no proof from the entries of two ledgers", () => {
  const steps = makeConsistencyReceipt(suite, serviceSigner(own.service), 5, 7);
  const [newer, older] = [history.entries[6]?.signature, fork.entries[4]?.signature];
  if (newer === undefined || older === undefined) throw new Error("both are signatures");
  steps.next();
  steps.next(newer);
  expect(() => {
    for (let step = steps.next(older); step.done !== true;) step = steps.next(newer);
  }).toThrow(expect.objectContaining({ code: "root-mismatch" }));
});
