import { fromUtf8, utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import {
  type AttestationErrorCode,
  allowancesOf,
  checkClaims,
  describeTcb,
  POLICY_TABLES,
  type Policy,
  parsePolicy,
  policyOf,
  readPolicy,
  tableRow,
  verifyVirtualQuote,
  virtualQuote,
} from "../src/policy.js";
import { madeUpAmd } from "../src/testing.js";
import { outcome } from "./outcome.js";

const NODE = "12".repeat(32);
const GENOA = "00a10f11";
const TURIN = "00b00f21";
const claims = madeUpAmd().verifyQuote(madeUpAmd().machine().quote(NODE), 0);
const own = policyOf(claims);
const virtual = verifyVirtualQuote(virtualQuote(NODE, claims.hostData), 0);
const lowest = (tcb: string, cpuid = GENOA) => ({ minimumTcbs: { [cpuid]: tcb } });

test.each<[AttestationErrorCode | "accepted", string, Partial<Policy>]>([
  ["accepted", "its own values", {}],
  ["accepted", "one of several", { measurements: ["00".repeat(48), claims.measurement] }],
  ["accepted", "older levels", lowest("5316000000000009")],
  ["wrong-format", "virtual quotes", { format: "Insecure_Virtual" }],
  ["host-data-not-allowed", "no host data", { hostData: [] }],
  ["measurement-not-allowed", "another measurement", { measurements: ["00".repeat(48)] }],
  ["processor-not-allowed", "another stepping", lowest("0000000000000000", "00a10f12")],
  ["tcb-too-low", "newer microcode", lowest("5500000000000000")],
  ["tcb-too-low", "newer SNP, in a smaller number", lowest("0018000000000000")],
  ["tcb-too-low", "a newer TEE, in a smaller number", lowest("0000000000000100")],
  ["tcb-too-low", "a newer boot loader, in a smaller number", lowest("000000000000000b")],
])("%s: a policy with %s", (code, _, change) => {
  expect(outcome(() => checkClaims(claims, { ...own, ...change }, NODE))).toBe(code);
});

test("a quote counts only for the node whose id, and nothing else, is in its report data", () => {
  for (const each of [claims, virtual]) {
    const codes = [NODE, "13".repeat(32), NODE.slice(2), ""].map((id) =>
      outcome(() => checkClaims(each, policyOf(each), id)),
    );
    expect(codes).toEqual(["accepted", "wrong-key", "wrong-key", "wrong-key"]);
  }
  expect(outcome(() => checkClaims({ ...claims, reportData: NODE + NODE }, own, NODE))).toBe("wrong-key");
});

test("a virtual quote never meets a policy for SEV-SNP, even with its values", () => {
  expect(outcome(() => checkClaims(virtual, { ...policyOf(virtual), format: own.format }, NODE))).toBe("wrong-format");
});

test("each product has its own layout of a TCB", () => {
  expect(describeTcb(GENOA, "0403000000000201")).toBe("boot loader 1, TEE 2, SNP 3, microcode 4");
  expect(describeTcb(TURIN, "0500000004030201")).toBe("FMC 1, boot loader 2, TEE 3, SNP 4, microcode 5");
  expect(outcome(() => describeTcb(TURIN, "0403000000000201"))).toBe("bad-policy");
  for (const cpuid of ["00a20f11", "00A10F11", "00a10f1", ""]) {
    expect(outcome(() => describeTcb(cpuid, "0".repeat(16)))).toBe("unknown-product");
  }
});

test.each([{ ...own, minimumTcbs: { ...own.minimumTcbs, [TURIN]: "0500000004030201" } }, policyOf(virtual)])(
  "a policy for $format comes back from its rows",
  (policy) => {
    const rows = allowancesOf(policy).map((allowance) => tableRow(policy.format, allowance));
    expect(POLICY_TABLES).toEqual(expect.arrayContaining(rows.map(({ table }) => table)));
    const rowsOf = (name: string) =>
      rows.filter(({ table }) => table === name).map(({ key, value }) => [key, value] as const);
    expect(readPolicy(policy.format, rowsOf)).toEqual(policy);
  },
);

test("the row of a TCB names its levels, and a row without one of them is refused", () => {
  const { table, key, value } = tableRow(own.format, { kind: "tcb", cpuid: GENOA, value: "541700000000000a" });
  expect(fromUtf8(value)).toBe('{"boot_loader":10,"hexstring":"541700000000000a","microcode":84,"snp":23,"tee":0}');
  const read = (json: string) => readPolicy(own.format, (name) => (name === table ? [[key, utf8(json)]] : []));
  expect(read('{"boot_loader":10,"microcode":84,"snp":23,"tee":0}').minimumTcbs).toEqual(own.minimumTcbs);
  expect(outcome(() => read('{"boot_loader":10,"microcode":84,"tee":0}'))).toBe("bad-policy");
});

test("people may write capitals, and leave out what goes without saying", () => {
  const written = {
    measurements: [`0x${"AA".repeat(48)}`],
    hostData: own.hostData,
    ...lowest("541700000000000A", "00A10F11"),
  };
  expect(parsePolicy(written)).toEqual(own);
  expect(parsePolicy({ format: "Insecure_Virtual", hostData: own.hostData })).toEqual(policyOf(virtual));
  expect(parsePolicy(policyOf(virtual))).toEqual(policyOf(virtual));
});

test.each<[unknown, string]>([
  [null, "A policy has"],
  [{ ...own, measurement: [] }, '"measurement" is unknown'],
  [{ ...own, format: "snp" }, "The format must be"],
  [{ ...own, hostData: "bb" }, '"hostData" is missing or invalid'],
  [{ ...own, measurements: [] }, 'no "measurements"'],
  [{ ...own, minimumTcbs: {} }, 'no "minimumTcbs"'],
  [{ ...own, measurements: ["aa"] }, "96 hex digits"],
  [{ ...own, hostData: ["zz".repeat(32)] }, "64 hex digits"],
  [{ ...own, ...lowest("0", GENOA) }, "16 hex digits"],
  [{ ...own, minimumTcbs: { ...own.minimumTcbs, "00A10F11": "0".repeat(16) } }, "twice"],
  [{ ...policyOf(virtual), measurements: own.measurements }, "the same measurement"],
  [{ ...policyOf(virtual), minimumTcbs: own.minimumTcbs }, "no firmware levels"],
])("invalid policy %# says what is wrong", (json, part) => {
  expect(() => parsePolicy(json)).toThrow(
    expect.objectContaining({ code: "bad-policy", message: expect.stringContaining(part) }),
  );
});
