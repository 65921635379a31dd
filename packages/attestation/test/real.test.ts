/** Reports and certificates that AMD's processors and AMD itself have signed. */
import { readFileSync } from "node:fs";
import { base64, fromHex, fromUtf8, hex, utf8 } from "@sealane/wire";
import { describe, expect, test } from "vitest";
import {
  allowancesOf,
  checkClaims,
  describeTcb,
  parseQuote,
  policyOf,
  readEndorsements,
  type SnpClaims,
  tableRow,
  validFromMs,
  verifyQuote,
  verifyReport,
  virtualQuote,
} from "../src/index.js";
import { madeUpAmd } from "../src/testing.js";
import { outcome } from "./outcome.js";
import { AT_MS, chainOf, FOLDER, file, NAMES } from "./real.js";
import { sharedPath } from "./shared.js";

const CPUIDS: Readonly<Record<string, string>> = { "190101": "00a00f11", "191101": "00a10f11", "1a0201": "00b00f21" };

function expectFieldsOf(name: string, claims: SnpClaims): void {
  const expected = JSON.parse(fromUtf8(file("expected.json")))[name];
  expect(claims).toMatchObject({
    version: expected.version,
    product: expected.vcekProduct.split("-")[0],
    cpuid: CPUIDS[expected.cpu],
    tcb: hex(fromHex(expected.reportedTcb).reverse()),
    guestPolicy: expected.policy.slice(2).padStart(16, "0"),
    privilegeLevel: expected.vmpl,
    measurement: expected.measurement,
    hostData: expected.hostData,
    reportData: expected.reportData,
  });
  expect(claims.chipId).toHaveLength(2 * expected.hwIdBytes);
  const { fmc, bootLoader, tee, snp, microcode } = expected.vcekTcb;
  const levels = `boot loader ${bootLoader}, TEE ${tee}, SNP ${snp}, microcode ${microcode}`;
  expect(describeTcb(claims.cpuid, claims.tcb)).toBe(fmc === undefined ? levels : `FMC ${fmc}, ${levels}`);
}

describe.runIf(FOLDER)("outside data: real reports", () => {
  test.each(NAMES)("the report of %s verifies", (name) => {
    expectFieldsOf(name, verifyReport(file(`${name}/report.bin`), chainOf(name), AT_MS));
  });

  test("the report in a statement of an Azure container verifies", () => {
    const statement = Buffer.from(file("azure-container/statement.cose"));
    // In CBOR, these bytes begin a string of 1,184 bytes. Version 3 follows.
    const start = statement.indexOf("5904a003000000", 0, "hex") + 3;
    const text = statement.toString("latin1");
    const pem = [text, ...(text.match(/[\w+/]{2000,}=*/g) ?? []).map(atob)].join("").replaceAll("\\n", "\n");
    const certificates = pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
    expectFieldsOf(
      "azure-container",
      verifyReport(statement.subarray(start, start + 1184), readEndorsements(certificates), AT_MS),
    );
  });

  test("a report of version 2 is refused, and so is the one that allows debugging", () => {
    const old = fromHex(fromUtf8(file("version-2/virtee-report.hex")).toLowerCase());
    expect(outcome(() => verifyReport(old, chainOf("milan", "version-2/virtee-vcek.der"), AT_MS))).toBe("old-version");
    const [debugging, chain] = [
      file("version-2/go-sev-guest-report.bin"),
      chainOf("milan", "version-2/go-sev-guest-vcek.der"),
    ];
    expect(outcome(() => verifyReport(debugging, chain, AT_MS))).toBe("debugging");
  });

  test.each(NAMES)("the report of %s is refused with the chain of another processor", (name) => {
    const report = file(`${name}/report.bin`);
    for (const other of NAMES.filter((each) => each !== name)) {
      expect(outcome(() => verifyReport(report, chainOf(other), AT_MS))).toBe("unknown-root");
      expect(outcome(() => verifyReport(report, chainOf(name, `${other}/vcek.pem`), AT_MS))).toBe("bad-chain");
      const foreignAsk = readEndorsements([`${other}/vcek.pem`, `${other}/ask.pem`, `${name}/ark.pem`].map(file));
      expect(outcome(() => verifyReport(report, foreignAsk, AT_MS))).toBe("bad-chain");
    }
  });

  test("another chip of the same product does not vouch for a report", () => {
    const chain = chainOf("milan", "version-2/virtee-vcek.der");
    expect(outcome(() => verifyReport(file("milan/report.bin"), chain, AT_MS))).toBe("bad-signature");
  });

  test("AMD's root does not vouch for made-up certificates below it", () => {
    const machine = madeUpAmd().machine();
    const [vcek, ask] = machine.endorsements.split(/(?=-----BEGIN)/);
    const endorsements = base64(utf8(`${vcek}${ask}${fromUtf8(file("genoa/ark.pem"))}`));
    expect(outcome(() => verifyQuote({ ...machine.quote("12".repeat(32)), endorsements }, AT_MS))).toBe("bad-chain");
  });

  test("a report counts from the first to the last second of its VCEK", () => {
    const quote = {
      format: "AMD_SEV_SNP_v1",
      quote: base64(file("genoa/report.bin")),
      endorsements: base64(utf8(chainOf("genoa"))),
    } as const;
    const fromMs = Date.parse("2026-02-05T02:05:07Z");
    const toMs = Date.parse("2033-02-05T02:05:07Z");
    expect(validFromMs(quote)).toBe(fromMs);
    const outcomes = [fromMs - 1, fromMs, toMs, toMs + 1000, Number.NaN].map((atMs) =>
      outcome(() => verifyQuote(quote, atMs)),
    );
    expect(outcomes).toEqual(["not-yet-valid", "accepted", "accepted", "expired", "not-yet-valid"]);
    expect(outcome(() => madeUpAmd().verifyQuote(quote, fromMs))).toBe("unknown-root");
  });
});

const chunk = sharedPath("ccf-ledgers/cose_flipflop_service/ledger/ledger_1-14.committed");

test.runIf(chunk)("outside data: a virtual quote and its rows have the bytes that CCF writes", () => {
  const ledger = readFileSync(chunk ?? "");
  const quote = parseQuote(JSON.parse(/"quote_info":(\{[^}]*\})/.exec(ledger.toString("latin1"))?.[1] ?? ""));
  const claims = verifyQuote(quote, 0);
  checkClaims(claims, policyOf(claims), claims.reportData);
  expect(virtualQuote(claims.reportData, claims.hostData)).toEqual(quote);
  const u64 = (value: number) => new Uint8Array(BigUint64Array.of(BigInt(value)).buffer);
  for (const allowance of allowancesOf(policyOf(claims))) {
    const { table, key, value } = tableRow(claims.format, allowance);
    const map = [utf8(table), u64(0), u64(0), u64(1), u64(key.length), key, u64(value.length), value];
    expect(ledger.includes(Buffer.concat(map)), table).toBe(true);
  }
});
