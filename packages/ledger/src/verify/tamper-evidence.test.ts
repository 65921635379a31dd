/**
 * The verifier finds whatever is done to a small ledger and names the first bad entry. These tests
 * sample the single-bit flips; `ledger-flips.deep.test.ts` tries every bit. They also remove,
 * swap, repeat and cut every entry and chunk, with names and positions tables that fit.
 */
import { describe, expect, test } from "vitest";
import { flip } from "../../test/state.js";
import {
  type ChunkParts,
  checkFlips,
  pack,
  placeOf,
  quickVerifier,
  tamperWorld,
  whyUndetectable,
} from "../../test/tamper.js";

const world = tamperWorld();
const { chunks, entries, files, lastSignature, signatures } = world;
const verify = quickVerifier(true);
const blind = quickVerifier(false);

test("the ledger has five files and verifies", async () => {
  expect(chunks.map(({ finished, committed }) => [finished, committed])).toEqual([
    [true, true],
    [true, true],
    [true, true],
    [true, false],
    [false, false],
  ]);
  for (const one of [verify, blind]) {
    expect(await one(files)).toMatchObject({ ok: true, entries: entries.length, lastSigned: { seqno: lastSignature } });
  }
});

test.each([
  ["with the secrets", true],
  ["without the secrets", false],
])("finds flipped bits %s", async (_, withSecrets) => {
  const accepted = await checkFlips(world, withSecrets, 5_003);
  if (withSecrets) expect(accepted).toEqual([]);
});

test("exactly one flag can change unnoticed, after the last signature", async () => {
  const accepted: string[] = [];
  for (const [name, file] of files) {
    for (let byte = 0; byte < file.length; byte++) {
      const place = placeOf(world, name, byte);
      if (place.type !== "entry" || place.byte !== 1) continue;
      for (let bit = 0; bit < 8; bit++) {
        const { ok } = await verify(new Map(files).set(name, flip(file, 8 * byte + bit)));
        if (ok) accepted.push(`entry ${place.seqno}, bit ${bit}: ${whyUndetectable(world, place, bit, true)}`);
      }
    }
  }
  expect(accepted).toEqual([
    `entry ${lastSignature + 1}, bit 1: the flag that would end the chunk before the open one`,
  ]);
});

/** The seqno of the first entry in a chunk. */
function firstOf(index: number): number {
  return 1 + chunks.slice(0, index).reduce((sum, chunk) => sum + chunk.entries.length, 0);
}

/** Returns the files after `edit` has replaced each entry by a list of entries. */
function edited(edit: (bytes: Uint8Array, seqno: number) => readonly Uint8Array[]): Map<string, Uint8Array> {
  let seqno = 0;
  return pack(chunks.map((chunk) => ({ ...chunk, entries: chunk.entries.flatMap((bytes) => edit(bytes, ++seqno)) })));
}

/** Expects a refusal at `seqno`, with and without the secrets. */
async function expectRefused(changed: Map<string, Uint8Array>, seqno: number): Promise<void> {
  for (const one of [verify, blind]) {
    const result = await one(changed);
    expect(result).toMatchObject({ ok: false, at: { seqno } });
  }
}

describe("entries", () => {
  const bytesOf = (seqno: number) => entries[seqno - 1]?.bytes ?? new Uint8Array();

  test("finds every missing entry except the last", async () => {
    const ends = chunks.map((_, index) => firstOf(index + 1) - 1);
    for (let gone = 1; gone < entries.length; gone++) {
      // If the signature at the end is missing, the last remaining entry of the chunk is reported.
      const at = ends.includes(gone) ? gone - 1 : gone;
      await expectRefused(
        edited((bytes, seqno) => (seqno === gone ? [] : [bytes])),
        at,
      );
    }
    const cut = edited((bytes, seqno) => (seqno === entries.length ? [] : [bytes]));
    expect(await verify(cut)).toMatchObject({ ok: true, entries: entries.length - 1 });
  });

  test("finds two neighbours that are swapped", async () => {
    for (let at = 1; at < entries.length; at++) {
      const swap = (bytes: Uint8Array, seqno: number) =>
        seqno === at ? [bytesOf(at + 1)] : seqno === at + 1 ? [bytesOf(at)] : [bytes];
      await expectRefused(edited(swap), at);
    }
  });

  test("finds a repeated entry", async () => {
    for (let at = 1; at <= entries.length; at++) {
      await expectRefused(
        edited((bytes, seqno) => (seqno === at ? [bytes, bytes] : [bytes])),
        at + 1,
      );
    }
  });

  test("finds an entry that is replaced by another", async () => {
    for (let at = 1; at <= entries.length; at++) {
      const other = 1 + ((at + 6) % entries.length);
      await expectRefused(
        edited((bytes, seqno) => (seqno === at ? [bytesOf(other)] : [bytes])),
        at,
      );
    }
  });

  test("finds an entry that is cut short", async () => {
    for (let at = 1; at <= entries.length; at++) {
      for (const kept of [bytesOf(at).length - 1, 8]) {
        const result = await verify(edited((bytes, seqno) => (seqno === at ? [bytes.subarray(0, kept)] : [bytes])));
        // The bytes of the next entry, or the end of the file, make this entry invalid.
        expect(result).toMatchObject({ ok: false, at: { seqno: at } });
      }
    }
  });
});

describe("chunks", () => {
  const without = (gone: number) => chunks.filter((_, index) => index !== gone);
  test("finds a missing chunk, whether or not the other files are renamed to fit", async () => {
    for (let gone = 0; gone < chunks.length - 1; gone++) {
      await expectRefused(pack(without(gone)), firstOf(gone));
      const name = [...files.keys()][gone];
      await expectRefused(
        new Map([...files].filter(([file]) => file !== name)),
        gone === 0 ? firstOf(1) : firstOf(gone),
      );
    }
  });

  test("finds two chunks that are swapped", async () => {
    for (let at = 0; at < chunks.length - 1; at++) {
      const swapped = [...chunks];
      swapped.splice(at, 2, ...swapped.slice(at, at + 2).reverse());
      await expectRefused(pack(swapped), firstOf(at));
    }
  });

  test("finds a repeated chunk with a new name", async () => {
    for (let at = 0; at < chunks.length; at++) {
      const doubled = [...chunks];
      doubled.splice(at, 0, ...doubled.slice(at, at + 1));
      // Nothing can follow an open chunk.
      const seqno = chunks[at]?.finished === true ? firstOf(at + 1) : firstOf(at);
      expect(await verify(pack(doubled))).toMatchObject({ ok: false, at: { seqno } });
    }
  });

  test("finds two joined chunks, and a chunk that is split after an ordinary entry", async () => {
    const [first, second, ...rest] = chunks;
    if (first === undefined || second === undefined) throw new Error("there are five");
    const joined = { ...second, entries: [...first.entries, ...second.entries] };
    await expectRefused(pack([joined, ...rest]), firstOf(1));
    for (let at = 1; at < first.entries.length; at++) {
      const parts = [first.entries.slice(0, at), first.entries.slice(at)].map((part) => ({ ...first, entries: part }));
      // Some old CCF releases ended chunks at a signature without the flag, so readers must accept
      // this.
      if (signatures.includes(at)) expect(await verify(pack([...parts, second, ...rest]))).toMatchObject({ ok: true });
      else await expectRefused(pack([...parts, second, ...rest]), at);
    }
  });

  test("finds a file that is cut, except between two entries of the open chunk", async () => {
    for (const [index, [name, file]] of [...files].entries()) {
      const ends = [8];
      for (const { length } of chunks[index]?.entries ?? []) ends.push((ends.at(-1) ?? 0) + length);
      for (const length of new Set([0, 7, ...ends.flatMap((end) => [end - 1, end, end + 1])])) {
        if (length >= file.length) continue;
        const result = await verify(new Map(files).set(name, file.subarray(0, length)));
        expect(result.ok).toBe(index === chunks.length - 1 && ends.includes(length) && length > 8);
        if (!result.ok) expect([...files.keys()].slice(index, index + 2)).toContain(result.at.file);
      }
    }
  });
});

test("missing entries at the end are only visible in lastSigned", async () => {
  const flat: { bytes: Uint8Array; chunk: ChunkParts }[] = chunks.flatMap((chunk) =>
    chunk.entries.map((bytes) => ({ bytes, chunk })),
  );
  for (let kept = 1; kept < entries.length; kept++) {
    const left = chunks.map((chunk) => {
      const part = chunk.entries.filter((bytes) => flat.findIndex((one) => one.bytes === bytes) < kept);
      return { ...chunk, entries: part, finished: chunk.finished && part.length === chunk.entries.length };
    });
    const closed = left.map((chunk) => ({ ...chunk, committed: chunk.committed && chunk.finished }));
    const result = await verify(pack(closed));
    // Compare `lastSigned` with a transaction that is known to be committed.
    expect(result).toMatchObject({ ok: true, entries: kept });
    const signed = signatures.findLast((at) => at <= kept);
    expect(result.ok && result.lastSigned?.seqno).toBe(signed);
  }
});
