import { cosign, signCheckpoint } from "@sealane/verify/parts";
import { seqno, utf8, view } from "@sealane/wire";
import { expect, test } from "vitest";
import { MerkleTree } from "../../../ledger/src/tree/merkle-tree.js";
import { suite } from "../../../ledger/test/fixture.js";
import { entriesOf, logOf, signerOf } from "../../../ledger/test/witness.js";
import { log, optionsFor } from "../../../ledger/test/witness-proof.js";
import { verifyWitnessedRoot } from "./witnessed-root.js";

const leaves = [new Uint8Array(32), ...entriesOf(299)];
const { place, tree } = await logOf(leaves);
const note = signCheckpoint(log, tree);
place.files.set("checkpoint", utf8(note + cosign(signerOf("witness", "a"), note, 1_000)));

function verify(covered: readonly Uint8Array[], rules = "quorum a", source = place) {
  const ledger = new MerkleTree(suite);
  for (const leaf of covered.slice(1)) ledger.append(leaf);
  const rootTxId = { view: view(2), seqno: seqno(covered.length) };
  return verifyWitnessedRoot({ root: ledger.root(), rootTxId }, source, { suite, ...optionsFor(rules) });
}

test.each([2, 256, 257, 300])("the root over the first %i entries of the log is witnessed", async (size) => {
  expect(await verify(leaves.slice(0, size))).toMatchObject({ checkpoint: { size: 300 }, quorumTime: 1_000 });
});

test("a root over one other entry, a later root and a missing quorum are refused", async () => {
  const other = new Uint8Array(32).fill(1);
  await expect(verify(leaves.with(7, other))).rejects.toMatchObject({ code: "not-included" });
  await expect(verify([...leaves, other])).rejects.toMatchObject({ code: "not-published" });
  await expect(verify(leaves, "quorum b")).rejects.toMatchObject({ code: "no-quorum" });
});

test("the tiles of a fork do not pass under the cosigned checkpoint", async () => {
  const fork = leaves.with(7, new Uint8Array(32).fill(1));
  const { place: forked } = await logOf(fork);
  forked.files.set("checkpoint", place.files.get("checkpoint") ?? new Uint8Array());
  await expect(verify(fork, "quorum a", forked)).rejects.toMatchObject({ code: "bad-tile" });
});
