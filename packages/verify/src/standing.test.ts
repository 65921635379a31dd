import { parseTxId } from "@sealane/wire";
import { expect, test } from "vitest";
import { decideStanding } from "./standing.js";

const old = { id: "old", last: parseTxId("2.7"), endedBy: "new-key" } as const;
const ALONE = { currentIds: ["now"], formerIds: undefined, chain: [], isRootConfirmed: false };
const KNOWN = {
  "the certificate alone": ALONE,
  "a chain": { ...ALONE, formerIds: ["old"], chain: [old] },
  "a confirmed root": { ...ALONE, isRootConfirmed: true },
  "a chain and a confirmed root": { ...ALONE, formerIds: ["old"], chain: [old], isRootConfirmed: true },
};

test.each([
  ["now", "the certificate alone", "current"],
  ["now", "a chain and a confirmed root", "current"],
  ["old", "the certificate alone", undefined],
  ["old now", "the certificate alone", "former"],
  ["old", "a chain", "former"],
  ["thief old", "a chain", "former"],
  ["old", "a confirmed root", "confirmed"],
  ["old", "a chain and a confirmed root", "confirmed"],
  ["stranger", "a chain", undefined],
  ["stranger", "a chain and a confirmed root", undefined],
  ["", "a chain", undefined],
  ["", "a chain and a confirmed root", "confirmed"],
])("the signers [%s] with %s are %s", (signers, known, standing) => {
  const ids = signers.split(" ").filter(Boolean);
  expect(decideStanding(ids, parseTxId("2.7"), KNOWN[known])?.standing).toBe(standing);
});

test("a former key counts only up to its end, and nothing bounds a file that names no transaction", () => {
  const decide = (txId) => decideStanding(["old"], txId && parseTxId(txId), KNOWN["a chain"]);
  expect(decide("2.7")).toEqual({ standing: "former", former: old });
  expect(decide(undefined)).toEqual({ standing: "former" });
  for (const late of ["2.8", "3.7"]) expect(() => decide(late)).toThrow(expect.objectContaining({ code: "after-end" }));
});
