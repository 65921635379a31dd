/** The two readers of certificates, on the tables of good and bad ones. */
import { expect, test } from "vitest";
import { CertificateError, parseCertificate } from "../src/index.js";
import { readIssued } from "../src/internal.js";
import { CONTENT_CASES } from "./certificates/content-cases.js";
import { ENCODING_CASES } from "./certificates/encoding-cases.js";
import { EXTENSION_CASES } from "./certificates/extension-cases.js";
import { shown } from "./certificates/issue.js";
import { suite } from "./forge.js";

const CASES = new Map(
  [...CONTENT_CASES, ...ENCODING_CASES, ...EXTENSION_CASES].map(([, name, make]) => [name, shown(make()).leaf]),
);

function refusalOf(read: () => unknown): CertificateError | undefined {
  try {
    read();
    return undefined;
  } catch (error) {
    if (error instanceof CertificateError) return error;
    throw error;
  }
}

test("each refusal names its rule, and the generous reader takes all that the strict one takes", () => {
  for (const [name, der] of CASES) {
    const refusals = [refusalOf(() => parseCertificate(suite, der)), refusalOf(() => readIssued(der))];
    for (const refusal of refusals) if (refusal) expect(refusal.message, name).toMatch(/ (must|may) /);
    if (refusals[0] === undefined) expect(refusals[1], name).toBeUndefined();
  }
});

test.each([
  ["serial number 0", "serial number"],
  ["a negative serial number", "serial number"],
  ["a serial number of 21 bytes", "serial number"],
  ["version 1, without extensions", "version"],
  ["a year of four digits before 2050", "validity"],
  ["a fraction of a second", "validity"],
  ["a subject with two attributes in one step", "subject"],
  ["an empty list of extensions", "extensions"],
  ["a critical flag of 1", "extensions"],
  ["a critical flag that says false", "extensions"],
  ["a basic constraint that says false", "2.5.29.19"],
  ["a key usage with zero bits at its end", "2.5.29.15"],
  ["algorithms with a NULL behind them", "algorithms"],
])("only the generous reader takes %s", (name, field) => {
  const der = CASES.get(name);
  expect(refusalOf(() => parseCertificate(suite, der))?.rule).toContain(field);
  expect(readIssued(der)).toMatchObject({ isCa: false, scheme: { key: "ec" } });
});

test.each([
  ["the 30th of February", "validity"],
  ["an end before its beginning", "validity"],
  ["a subject whose name is a number", "subject"],
  ["two basic constraints that disagree", "basicConstraints"],
  ["version 4", "version"],
  ["nine kilobytes", "8192 bytes"],
])("the generous reader refuses %s", (name, field) => {
  expect(refusalOf(() => readIssued(CASES.get(name)))?.rule).toContain(field);
});
