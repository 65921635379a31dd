/**
 * Fuzzes what reads the values of events. Both verifiers must find the same digests and notices.
 */
import { utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { pickerOf } from "../../receipt/test/forge.js";
import { detailedIn, erasureBy } from "../src/details/digests.js";
import { evaluateInPython } from "./python.js";

const SEED = Number(process.env.SEALANE_SEED ?? 97);
const DIGEST = "0a".repeat(32);
const MEMBER = `"details":{"hmacSha256":"${DIGEST}"}`;
const SAMPLES = [
  `{"a":["\\"}",{${MEMBER}}],${MEMBER.replaceAll("0a", "1b")},"z":1}`,
  `{${MEMBER}}`,
  `{"sealane:erased":["${DIGEST}","${DIGEST}"]}`,
  '{"sealane:expiredBefore":"2026-01-01T00:00:00.000Z"}',
];
const PIECES = ["", '"', "\\", "{", "}", "[", "]", ",", " ", "\n", "\u2028", "\ufeff", "é", "٣", "A", MEMBER];

const changeOf = (value: string) => ({
  ...{ map: "records", key: utf8("a/0000000001"), value: utf8(value) },
  ...{ txId: { view: 2, seqno: 3 }, time: 0, caller: undefined },
});

test("Python and TypeScript read changed values alike", () => {
  const pick = pickerOf(SEED);
  const values = Array.from({ length: 20_000 }, () => {
    let text = pick(SAMPLES);
    for (let edits = pick([0, 1, 1, 2, 3]); edits > 0; edits--) {
      const at = pick(Array.from({ length: text.length + 1 }, (_, index) => index));
      text = text.slice(0, at) + pick(PIECES) + text.slice(at + pick([0, 1]));
    }
    return text;
  });
  const own = values.map(changeOf).map((each) => [detailedIn(each)?.digest ?? null, erasureBy(each) !== undefined]);
  const isNotice = "any(form.fullmatch(case.encode()) for form in (ERASED, EXPIRED))";
  expect(evaluateInPython(`[details_digest(case.encode()), ${isNotice}]`, values)).toEqual(own);
  expect(new Set(own.map(String)).size).toBeGreaterThanOrEqual(4);
});

test("a value of the largest size hides no details, whatever comes before them", () => {
  const values = ["\\\\", '\\"', "x"].map((unit) => `{"a":"${unit.repeat(520_000)}",${MEMBER}}`);
  values.push(`{"a":${"[".repeat(500_000)}${"]".repeat(500_000)},${MEMBER}}`);
  expect(values.map((value) => detailedIn(changeOf(value))?.digest)).toEqual(Array(4).fill(DIGEST));
  expect(evaluateInPython("details_digest(case.encode())", values)).toEqual(Array(4).fill(DIGEST));
});
