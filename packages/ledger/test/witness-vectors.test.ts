/** Published vectors, and what a witness of another project has answered. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { SHARED } from "@sealane/test-support/shared";
import {
  formatKey,
  isConsistent,
  parseCheckpoint,
  parseKey,
  parsePolicy,
  TileReader,
  verifyCosignatures,
} from "@sealane/verify/parts";
import { fromBase64, fromHex } from "@sealane/wire";
import { describe, expect, test } from "vitest";
import { isIncluded } from "../../verify/src/witness/log-proofs.js";
import { parseNote, verifyNote } from "../../verify/src/witness/note.js";
import { parseProof, verifyEntry } from "../../verify/src/witness/proof.js";
import { decideCosigning, formatCosignRequest } from "../src/witness/protocol.js";
import { ccfLedgersPresent, transactionsOf } from "./shared.js";
import { logOf, signerOf } from "./witness.js";

const text = (name: string): string => readFileSync(join(SHARED, "witness", name), "utf8");
const json = (name: string) => JSON.parse(text(name));
const noteIn = (request: string): string => request.slice(request.indexOf("\n\n") + 2);

describe.skipIf(!existsSync(join(SHARED, "witness")))("outside data: witnesses of others", () => {
  test("the proofs of RFC 6962 verify, and not for another size or index", () => {
    const { consistency, inclusion } = json("rfc6962-proofs.json");
    expect([consistency.length, inclusion.length]).toEqual([5, 5]);
    for (const { size1, size2, root1, root2, proof } of consistency) {
      const [older, newer] = [
        { size: size1, root: fromBase64(root1) },
        { size: size2, root: fromBase64(root2) },
      ];
      expect(isConsistent(older, newer, (proof ?? []).map(fromBase64))).toBe(true);
      expect(isConsistent({ ...older, size: size1 + 1 }, newer, (proof ?? []).map(fromBase64))).toBe(false);
    }
    for (const { leafIdx, treeSize, root, leafHash, proof } of inclusion) {
      const check = (index: number) =>
        isIncluded(
          { size: treeSize, root: fromBase64(root) },
          index,
          fromBase64(leafHash),
          (proof ?? []).map(fromBase64),
        );
      expect([check(leafIdx), check(leafIdx + 1)]).toEqual([true, false]);
    }
  });

  test("the signed notes verify", () => {
    const notes = json("signed-notes.json");
    for (const { key, note } of notes) {
      expect(formatKey(parseKey("log", key))).toBe(key);
      expect(note.endsWith(verifyNote(parseNote(note), [parseKey("log", key)]))).toBe(true);
      expect(() => verifyNote(parseNote(`x${note}`), [parseKey("log", key)])).toThrow(/is wrong/);
    }
    expect(parseCheckpoint(notes[1].note)).toMatchObject({ origin: "go.sum database tree", size: 35_225_469 });
  });

  test("our witness gives the recorded answers, and we accept the recorded cosignatures", () => {
    const { logKey, witnessKey, steps } = json("witness-exchange.json");
    const state = { signer: signerOf("witness", "w"), logs: [parseKey("log", logKey)], notes: new Map() };
    expect(steps).toHaveLength(11);
    for (const { what, request, status, response } of steps) {
      const decision = decideCosigning(state, request, 7);
      expect(decision.status, what).toBe(status);
      if (status === 409) expect(decision.body).toBe(response);
      if (decision.status !== 200) continue;
      state.notes.set(decision.checkpoint.origin, decision.note);
      const both = `${noteIn(request)}${response}${decision.body}`;
      expect(verifyCosignatures(both, [parseKey("witness", witnessKey), state.signer.key])).toHaveLength(2);
    }
  });

  test.skipIf(!ccfLedgersPresent)("our tiles give the recorded requests and the recorded proof", async () => {
    const leaves = [new Uint8Array(32), ...transactionsOf("double_sealed_service").map(({ leaf }) => fromHex(leaf))];
    for (const { request, status } of json("witness-exchange.json").steps) {
      if (status !== 200) continue;
      const { size, root } = parseCheckpoint(noteIn(request));
      const { place, tree } = await logOf(leaves.slice(0, size));
      expect(tree.root).toEqual(root);
      const [tiles, oldSize] = [new TileReader(place, tree), Number(/\d+/.exec(request))];
      expect(formatCosignRequest(oldSize, await tiles.consistencyProof(oldSize), noteIn(request))).toBe(request);
      if (size === 506) expect(await tiles.inclusionProof(150)).toEqual(parseProof(text("entry-150.tlog-proof")).path);
    }
  });

  test("the recorded proof meets a policy", () => {
    const { logKey, witnessKey } = json("witness-exchange.json");
    const policy = parsePolicy(`log ${logKey}\nwitness w ${witnessKey}\nquorum w\n`);
    const proof = parseProof(text("entry-150.tlog-proof"));
    const facts = verifyEntry(proof, proof.extra ?? new Uint8Array(), { policy });
    expect(facts).toMatchObject({ checkpoint: { size: 506 }, quorumTime: 0x6b2f246f });
  });
});
