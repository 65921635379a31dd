import { expect, it } from "vitest";
import { startNode } from "../../test/backup-node.js";
import { suite } from "../../test/fixture.js";
import { LedgerError } from "../errors.js";
import { entriesFrom } from "./chunk-walk.js";
import { leafBefore } from "./earlier-chunk.js";
import { checkEarlierChunk, finishedChunk, readChunk } from "./finished-chunk.js";

/** The committed chunks of a ledger, the newest first, and the leaf that each must end with. */
async function world(writes = 2) {
  const node = await startNode();
  for (let round = 0; round < 12; round++) await node.write(writes);
  const entries = [];
  for await (const { bytes } of entriesFrom(node.ledger, 1)) entries.push(bytes);
  const chunks = (await node.ledger.files()).flatMap((file) => finishedChunk(file) ?? []);
  const leafOf = ({ last }) => leafBefore(suite, last + 1, entries.slice(last));
  return { entries, chunks: chunks.filter(leafOf).sort((a, b) => b.first - a.first), leafOf };
}

function withBytes(chunk, bytes: Uint8Array) {
  const read = async (offset, length) => bytes.subarray(offset, offset + length);
  return { ...chunk, file: { name: chunk.name, size: bytes.length, read } };
}

it("each chunk gives the leaf that checks the one before it, back to the first", async () => {
  const { chunks, leafOf } = await world();
  expect(chunks.length).toBeGreaterThan(2);
  let leaf = leafOf(chunks[0]);
  for (const chunk of chunks) {
    expect(leaf).toEqual(leafOf(chunk));
    leaf = await checkEarlierChunk(suite, chunk, leaf);
  }
  expect(leaf.seqno).toBe(0);
});

it("no byte of an earlier chunk can change, be missing or be added", async () => {
  const { chunks, leafOf } = await world();
  const [chunk] = chunks;
  const good = await chunk.file.read(0, chunk.file.size);
  const isRefused = (bytes) =>
    checkEarlierChunk(suite, withBytes(chunk, bytes), leafOf(chunk)).then(
      () => false,
      (error) => error instanceof LedgerError && error.message.includes(chunk.name),
    );
  expect(await isRefused(good)).toBe(false);
  for (let at = 0; at < good.length; at += at < 200 || at > good.length - 50 ? 1 : 7) {
    const bytes = good.slice();
    bytes[at] ^= 1;
    expect(await isRefused(bytes), `byte ${at}`).toBe(true);
  }
  for (const bytes of [good.subarray(0, -4), good.subarray(0, 4), Uint8Array.from([...good, 0, 0, 0, 0])])
    expect(await isRefused(bytes)).toBe(true);
});

it("a valid chunk of another ledger with the same name is refused", async () => {
  const [own, other] = [await world(), await world()];
  const [chunk, foreign] = [own.chunks.at(-1), other.chunks.at(-1)];
  expect(foreign.name).toBe(chunk.name);
  await expect(checkEarlierChunk(suite, foreign, own.leafOf(chunk))).rejects.toMatchObject({ code: "other-service" });
});

it("reads every range of a chunk, and at least one entry", async () => {
  const { chunks, entries } = await world();
  const [chunk] = chunks;
  for (let from = chunk.first; from <= chunk.last; from++) {
    expect(await readChunk(chunk, from, chunk.last + 9, 1)).toEqual([entries[from - 1]]);
    for (let to = from; to <= chunk.last + 1; to++)
      expect(await readChunk(chunk, from, to, 2 ** 20)).toEqual(entries.slice(from - 1, Math.min(to, chunk.last)));
  }
});
