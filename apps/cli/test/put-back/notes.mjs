import { randomBytes } from "node:crypto";

/**
 * Writes 50 random values, and returns their transaction ids. Two histories must give some writes
 * the same id. Lone writes alternate with signatures, so one history could take all odd seqnos and
 * the other all even ones. That is why five writes are in flight together.
 */
export async function putNotes(ledger, bytes) {
  const put = (index) => ledger.put(`note-${index % 40}`, randomBytes(bytes / 2).toString("hex"));
  const written = [];
  for (let first = 0; first < 50; first += 5)
    written.push(...(await Promise.all(Array.from({ length: 5 }, (_, index) => put(first + index)))));
  return written.map(({ txId }) => txId);
}
