import { utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { readSignature } from "./signature-record.js";

test("an entry that is signed with COSE alone is refused with that reason", () => {
  const tables = ["cose_signatures", "tree"].map((name) => ({
    name: `public:ccf.internal.${name}`,
    writes: [[new Uint8Array(8), utf8('"AA=="')] as const],
    removes: [],
  }));
  expect(() => readSignature(tables, 0)).toThrow(/signed with COSE alone, as CCF 7 can do/);
});
