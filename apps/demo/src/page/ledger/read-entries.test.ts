import { nobleSuite } from "@sealane/crypto";
import { LedgerSecrets } from "@sealane/ledger";
import { Ledger } from "@sealane/ledger/append";
import { base64, seqno, utf8, view } from "@sealane/wire";
import { expect, test } from "vitest";
import { readEntries } from "./read-entries.js";

test("shows the entries before an invalid one, and names that one", () => {
  const secrets = new LedgerSecrets([{ from: seqno(1), key: new Uint8Array(32) }]);
  const ledger = new Ledger({ suite: nobleSuite, secrets });
  const writeSet = [{ name: "public:notes", writes: [[utf8("a"), utf8("b")] as const], removes: [] }];
  const bytes = ledger.append({ view: view(2), writeSet }).bytes.slice();
  const stored = (at: number, text: string) => ({ seqno: at, file: "ledger_1", offset: 8 * at, bytes: text });
  const good = readEntries({ entries: [stored(1, base64(bytes))] });
  expect(good.listed.map(({ entry }) => entry.seqno)).toEqual([1]);
  expect(good.trouble).toBeUndefined();
  for (const text of ["!", "", base64(bytes.subarray(1))]) {
    const bad = readEntries({ entries: [stored(1, base64(bytes)), stored(2, text), stored(3, base64(bytes))] });
    expect(bad.listed).toHaveLength(1);
    expect(bad.trouble).toMatch(/^Entry 2 \(ledger_1, offset 16\) cannot be read: /);
  }
});
