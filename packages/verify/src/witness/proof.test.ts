import { base64 } from "@sealane/wire";
import { expect, test } from "vitest";
import { entriesOf, logOf, signerOf } from "../../../ledger/test/witness.js";
import { leaves, log, optionsFor, policyText, proofOf, world } from "../../../ledger/test/witness-proof.js";
import { signCheckpoint } from "./checkpoint.js";
import { createSigner, formatKey, formatSigner, parseSigner } from "./keys.js";
import { parsePolicy } from "./policy.js";
import { verifyWitnessProof } from "./proof.js";
import { TileReader } from "./tiles.js";

const receipt = JSON.stringify(world.receipt(3).json);
const proof = await proofOf(receipt, [
  ["a", 1_000],
  ["b", 2_000],
  ["a", 900],
  ["stranger", 3_000],
]);
const TWO = "group two 2 a b c\nquorum two";

test.each([
  ["quorum a", 1_000],
  ["group g any a b c\nquorum g", 2_000],
  [TWO, 1_000],
  ["# nested\r\ngroup x any a c\r\n\tgroup y all x b\r\nquorum y\r\n", 1_000],
  ["quorum none", undefined],
])("%j holds since %s", async (rules, quorumTime) => {
  expect(await verifyWitnessProof(proof, optionsFor(rules))).toMatchObject({
    transactionId: { view: 2, seqno: 3 },
    checkpoint: { origin: "example.com/log", size: 10 },
    cosignatures: [
      { witness: "a", time: 1_000 },
      { witness: "b", time: 2_000 },
    ],
    quorumTime,
  });
});

test.each(["quorum c", "group g all a b c\nquorum g", "group g 2 a c\nquorum g"])("%j does not hold", async (rules) => {
  await expect(verifyWitnessProof(proof, optionsFor(rules))).rejects.toMatchObject({ code: "no-quorum" });
});

test("a whole quorum must be recent, and not from the future", async () => {
  const check = (rules: string, now: number, ageMax: number) =>
    verifyWitnessProof(proof, { ...optionsFor(rules), recent: { now, ageMax } });
  expect((await check(TWO, 2_000, 1_000)).quorumTime).toBe(1_000);
  for (const [rules, now] of [
    [TWO, 2_001],
    [TWO, 1_500],
    ["quorum none", 2_000],
  ] as const)
    await expect(check(rules, now, 1_000)).rejects.toMatchObject({ code: "stale" });
});

test("a proof holds only for its own receipt and log", async () => {
  const other = base64(world.receipt(4).cose ?? new Uint8Array());
  const swapped = proof.replace(/^extra .*$/m, `extra ${other}`);
  for (const bad of [swapped, swapped.replace("index 3", "index 4")])
    await expect(verifyWitnessProof(bad, optionsFor(TWO))).rejects.toMatchObject({ code: "not-included" });
  const impostor = createSigner("log", log.key.name, new Uint8Array(32));
  for (const [{ key }, code] of [
    [impostor, "bad-signature"],
    [signerOf("log", "other"), "unknown-log"],
  ] as const) {
    const policy = parsePolicy(`log ${formatKey(key)}\nquorum none`);
    await expect(verifyWitnessProof(proof, { ...optionsFor(TWO), policy })).rejects.toMatchObject({ code });
  }
});

test("a log cannot show a transaction at a second index", async () => {
  // The log has another entry 3, and hides the receipt's leaf at index 4.
  const moved = [...leaves.slice(0, 3), ...entriesOf(1), ...leaves.slice(3)];
  const { place, tree } = await logOf(moved);
  const path = (await new TileReader(place, tree).inclusionProof(4)).map(base64);
  const forged = [...proof.split("\n", 2), "index 4", ...path, "", signCheckpoint(log, tree)].join("\n");
  await expect(verifyWitnessProof(forged, optionsFor("quorum none"))).rejects.toMatchObject({ code: "not-included" });
});

test("there is no proof for a later transaction, another history, or a signature", async () => {
  await expect(proofOf(receipt, [], leaves.slice(0, 3))).rejects.toMatchObject({ code: "not-published" });
  await expect(proofOf(receipt, [], entriesOf(10))).rejects.toMatchObject({ code: "not-included" });
  await expect(proofOf(JSON.stringify(world.receipt(5).json), [])).rejects.toMatchObject({ code: "malformed" });
});

test.each([
  "",
  "quorum a\nquorum b",
  "quorum d",
  "quorum a b",
  "group g 0 a\nquorum g",
  "group g 3 a b\nquorum g",
  "group g 2 a a\nquorum g",
  "group x any a\ngroup y any a\ngroup g all x y\nquorum g",
  "group none any a\nquorum none",
  `witness d ${formatKey(createSigner("witness", "renamed", signerOf("witness", "a").seed).key)}\nquorum a`,
  `witness d ${formatKey(signerOf("log", "d").key)}\nquorum a`,
  `witness d x${formatKey(signerOf("witness", "d").key)}\nquorum a`,
  `witness d ${formatKey(signerOf("witness", "d").key)} http://me:secret@127.0.0.1\nquorum a`,
  `log ${formatSigner(log)}\nquorum a`,
])("bad policy %#", (rules) => {
  const refusal = { code: "bad-policy", message: expect.not.stringMatching(/secret|PRIVATE/) };
  expect(() => parsePolicy(policyText(rules))).toThrow(expect.objectContaining(refusal));
});

test("a private key survives as text, and a name has neither spaces nor a plus", () => {
  expect(parseSigner("log", formatSigner(log))).toEqual(log);
  for (const name of ["", "a b", "a+b", "a\nb", "a".repeat(256)])
    expect(() => signerOf("log", name)).toThrow(expect.objectContaining({ code: "bad-key" }));
});
