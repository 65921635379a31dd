/** The models of each root, other signers than the chip, warnings, and AMD's remedies. */
import { describe, expect, test } from "vitest";
import {
  checkClaims,
  demand,
  parsePolicy,
  policyOf,
  productOf,
  readPolicy,
  remediesOf,
  remedyRow,
  requestQuote,
  type SnpClaims,
  verifyReport,
  warningsOf,
} from "../src/index.js";
import { AT } from "../src/snp/report.js";
import { type MachineOptions, madeUpAmd } from "../src/testing.js";
import { outcome } from "./outcome.js";
import { AT_MS, chainOf, FOLDER, file, NAMES } from "./real.js";

const NODE = "12".repeat(32);
const amd = madeUpAmd();
const claimsOf = (options: MachineOptions) => amd.verifyQuote(amd.machine(options).quote(NODE), 0) as SnpClaims;
const judge = (claims: SnpClaims, remedies: string[], more = {}) =>
  outcome(() => checkClaims({ ...claims, reportData: NODE }, { ...policyOf(claims), remedies, ...more }, NODE));

test.each([
  ["Milan", 0x0f, "00a00ff1"],
  ["Genoa", 0x10, "00a10f01"],
  ["Genoa", 0xa0, "00aa0f01"],
  ["Genoa", 0xaf, "00aa0ff1"],
  ["Turin", 0x11, "00b10f11"],
] as const)("the root of %s vouches for the model %i, which needs a rule of its own", (product, model, cpuid) => {
  const claims = claimsOf({ product, model });
  expect(claims).toMatchObject({ product, cpuid });
  expect(judge(claims, [], parsePolicy(policyOf(claims)))).toBe("accepted");
  expect(judge(claims, [], policyOf(claimsOf({ product })))).toBe("processor-not-allowed");
});

test("the models next to them are unknown, and a CPUID has one spelling", () => {
  for (const options of [
    { model: 0x20 },
    { model: 0x9f },
    { model: 0xb0 },
    { product: "Turin", model: 0x12 } as const,
  ]) {
    expect(outcome(() => claimsOf(options))).toBe("unknown-product");
  }
  for (const cpuid of ["00b10f21", "00a11f11", "00a10e11", "01a10f11", "00A10F11", "00a10f111", ""]) {
    expect(outcome(() => productOf(cpuid))).toBe("unknown-product");
  }
});

test.each([
  ["wrong-signer", /VLEK.*Amazon/, 0b100],
  ["wrong-signer", /masks the chip's key/, 0b11110],
  ["wrong-signer", /no known key/, 0b1000],
  ["chip-mismatch", /masks the chip id/, 0],
])("%s, %s: a node is not sent for certificates that cannot help", async (code, message, keyInfo) => {
  const edit = (report: Uint8Array) => report.fill(0, AT.chipId, AT.chipId + 64).set([keyInfo], AT.keyInfo);
  const { files } = amd.machine({ hostHasCertificates: false, edit });
  await expect(requestQuote(files, NODE)).rejects.toMatchObject({ code, message: expect.stringMatching(message) });
});

test("Milan and host data of zeros get a warning each", () => {
  expect(warningsOf(claimsOf({ hostData: "1".padStart(64, "0") }))).toEqual([]);
  expect(warningsOf(claimsOf({ product: "Milan", hostData: "00".repeat(32) }))).toEqual([
    expect.stringContaining("forge reports of Milan"),
    expect.stringContaining("host data is all zeros"),
  ]);
});

describe("remedies", () => {
  const BIT = "mitigation:00a10f11:63";
  const ALL = ["launch-tcb", "alias-check", BIT];
  const without = (at: number) => ({ edit: (report: Uint8Array) => void report.fill(0, at, at + 8) });

  test.each<[string, MachineOptions]>([
    ["launch-tcb", { launchTcb: "0000000000000000" }],
    ["launch-tcb", { launchTcb: "5517000000000009" }],
    ["alias-check", { isAliasChecked: false }],
    [BIT, { mitigations: [31, 62] }],
    [BIT, without(AT.launchMitigations)],
    [BIT, without(AT.mitigations)],
  ])("report %# lacks only %s, and passes unless that is demanded", (remedy, options) => {
    const claims = claimsOf({ mitigations: [63], ...options });
    expect(judge(claims, ALL)).toBe("remedy-missing");
    expect(
      judge(
        claims,
        ALL.filter((each) => each !== remedy),
      ),
    ).toBe("accepted");
  });

  test("the launch must reach the lowest TCB, not the present one", () => {
    const minimumTcbs = { "00a10f11": "531700000000000a" };
    expect(judge(claimsOf({ launchTcb: "531700000000000a" }), ["launch-tcb"], { minimumTcbs })).toBe("accepted");
  });

  test("a mitigation applies only to its processor", () => {
    expect(judge(claimsOf({ product: "Turin" }), ALL)).toBe("accepted");
  });

  test("a client demands them with its policy", () => {
    const check = demand({ ...policyOf(claimsOf({})), remedies: [" Alias-Check"] }, amd.verifyQuote);
    const outcomes = [true, false].map((isAliasChecked) => {
      const { quote: raw, ...rest } = amd.machine({ isAliasChecked }).quote(NODE);
      return outcome(() => check({ ...rest, raw }, NODE, 0));
    });
    expect(outcomes).toEqual(["accepted", "remedy-missing"]);
  });

  test.each([["alias"], ["mitigation:00a10f11:64"], ["mitigation:00a10f11:01"], ["mitigation:00a10f12:1"], [1]])(
    "a policy with the remedy %s is invalid",
    (remedy) => {
      expect(outcome(() => parsePolicy({ ...policyOf(claimsOf({})), remedies: [remedy] }))).toBe("bad-policy");
    },
  );

  test("a virtual policy has none, and a table with an unknown one is not read", () => {
    const virtual = { format: "Insecure_Virtual", hostData: ["bb".repeat(32)], remedies: ["alias-check"] };
    expect(outcome(() => parsePolicy(virtual))).toBe("bad-policy");
    const { table, key, value } = remedyRow("AMD_SEV_SNP_v1", "alias-check");
    const read = (name: Uint8Array) => readPolicy("AMD_SEV_SNP_v1", (each) => (each === table ? [[name, value]] : []));
    expect(read(key).remedies).toEqual(["alias-check"]);
    expect(outcome(() => read(key.subarray(1)))).toBe("bad-policy");
  });

  test.runIf(FOLDER).each(NAMES)(
    "outside data: the real report of %s has the first two, and Turin six mitigations",
    (name) => {
      const claims = verifyReport(file(`${name}/report.bin`), chainOf(name), AT_MS);
      const bit = (number: number) => `mitigation:${claims.cpuid}:${number}`;
      const shown = ["launch-tcb", "alias-check", ...(name === "turin" ? [0, 1, 2, 3, 4, 5].map(bit) : [])];
      expect(remediesOf(claims)).toEqual(shown);
      expect([judge(claims, shown), judge(claims, [bit(6)])]).toEqual(["accepted", "remedy-missing"]);
    },
  );
});
