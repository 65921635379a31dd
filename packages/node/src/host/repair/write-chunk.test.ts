import { expect, test } from "vitest";
import { HEADER_BYTES, headerFor } from "./write-chunk.js";

/** Its header points to a table at offset 100, which cannot be read. */
function headerAfter(code: string): Promise<Uint8Array> {
  const read = () => Promise.reject(Object.assign(new Error(code), { code }));
  const disk = { open: async () => ({ size: async () => 104, read, close: async () => {} }) };
  return headerFor(disk, "ledger_1", { bytes: Uint8Array.of(100, 0, 0, 0, 0, 0, 0, 0), isReadable: false }, 100);
}

test("a header that points to a table in a bad sector is cleared", async () => {
  expect(await headerAfter("EIO")).toEqual(new Uint8Array(HEADER_BYTES));
  await expect(headerAfter("EMFILE")).rejects.toThrow("EMFILE");
});
