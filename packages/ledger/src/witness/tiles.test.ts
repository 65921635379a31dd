import { inclusionClimb, isConsistent, logLeaf, TileReader, tilePath } from "@sealane/verify/parts";
import { expect, test } from "vitest";
import { isIncluded } from "../../../verify/src/witness/log-proofs.js";
import { at } from "../../test/fixture.js";
import { entriesOf, logOf, memoryPlace, slowRoot } from "../../test/witness.js";
import { outgrownFolders, TileWriter } from "./tile-writer.js";

const entries = entriesOf(600);
const headOf = (size: number) => ({ size, root: slowRoot(entries.slice(0, size)) });

test("paths have groups of three digits", () => {
  expect([tilePath(0, 7), tilePath(1, 1_000, 5), tilePath("entries", 2_000_015)]).toEqual([
    "tile/0/007",
    "tile/1/x001/000.p/5",
    "tile/entries/x002/x000/015",
  ]);
});

test("a log that grows in steps has the right roots and proofs, also without its outgrown tiles", async () => {
  const place = memoryPlace();
  const sizes = [0, 1, 2, 7, 255, 256, 257, 512, 600];
  for (const [step, size] of sizes.entries()) {
    const oldSize = sizes[step - 1] ?? 0;
    const writer = await TileWriter.resume(place, headOf(oldSize));
    for (const entry of entries.slice(oldSize, size)) await writer.append(entry);
    expect(await writer.finish()).toEqual(headOf(size));
    for (const folder of outgrownFolders(oldSize, size))
      for (const path of place.files.keys()) if (path.startsWith(`${folder}/`)) place.files.delete(path);
  }
  expect([...place.files.keys()].filter((path) => /^tile\/(0|entries)\/00[01]\.p/.test(path))).toEqual([]);
  for (const newer of [7, 257, 600].map(headOf)) {
    const tiles = new TileReader(place, newer);
    for (const older of sizes.filter((size) => size > 0 && size <= newer.size).map(headOf)) {
      const proof = await tiles.consistencyProof(older.size);
      expect(isConsistent(older, newer, proof)).toBe(true);
      expect(isConsistent({ ...older, root: at(entries, 0) }, newer, proof)).toBe(false);
      expect(isConsistent(older, { ...newer, root: at(entries, 0) }, proof)).toBe(false);
      expect(isConsistent(older, newer, [...proof, newer.root])).toBe(false);
      const index = older.size - 1;
      expect(isIncluded(newer, index, logLeaf(at(entries, index)), await tiles.inclusionProof(index))).toBe(true);
    }
  }
});

test("sizes above 2^32 split at the right place", () => {
  expect(inclusionClimb(2 ** 40, 2 ** 40 + 1).siblings).toEqual([{ start: 0, end: 2 ** 40, isLeft: true }]);
});

test("a changed, short or missing tile is noticed", async () => {
  const { place, tree } = await logOf(entries.slice(0, 260));
  for (const path of ["tile/entries/001.p/4", "tile/0/001.p/4", "tile/1/000.p/1"]) {
    const bytes = place.files.get(path) ?? new Uint8Array();
    for (const bad of [bytes.map((byte, index) => byte ^ Number(index === 9)), bytes.subarray(1), undefined]) {
      const damaged = { ...place, read: async (name: string) => (name === path ? bad : place.read(name)) };
      await expect(TileWriter.resume(damaged, tree)).rejects.toMatchObject({ code: "bad-tile" });
      await expect(new TileReader(damaged, tree).entry(256)).rejects.toMatchObject({ code: "bad-tile" });
    }
  }
});
