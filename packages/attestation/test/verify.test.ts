/** Quotes that no real processor would sign, from the made-up one. */
import { base64, fromBase64, utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import {
  type AttestationErrorCode,
  Quote,
  quoteOfAnswer,
  readEndorsements,
  verifyQuote,
  verifyVirtualQuote,
  virtualQuote,
} from "../src/index.js";
import { AT } from "../src/snp/report.js";
import { type MachineOptions, madeUpAmd } from "../src/testing.js";
import { outcome } from "./outcome.js";

const NODE = "12".repeat(32);
const amd = madeUpAmd();
const machine = amd.machine();
const good = machine.quote(NODE);
const [vcek = "", ask = "", ark = ""] = machine.endorsements.split(/(?=-----BEGIN)/);
const virtual = virtualQuote(NODE, "bb".repeat(32));

const from = (options: MachineOptions) => amd.machine(options).quote(NODE);
/** The chip signs a report with this byte. */
const signedWith = (at: number, byte: number) => from({ edit: (report) => report.set([byte], at) });
/** Somebody changes the byte after the chip has signed. */
const changed = (at: number) => ({
  ...good,
  quote: base64(fromBase64(good.quote).map((byte, index) => (index === at ? byte ^ 1 : byte))),
});
const endorsedBy = (...pems: string[]) => ({ ...good, endorsements: base64(utf8(pems.join(""))) });
const turinVcek = () => amd.machine({ product: "Turin" }).endorsements.split(/(?=-----BEGIN)/)[0] ?? "";

test.each<[AttestationErrorCode | "accepted", string, () => Quote]>([
  ["accepted", "a good quote", () => good],
  ["accepted", "Milan", () => from({ product: "Milan" })],
  ["accepted", "Turin", () => from({ product: "Turin" })],
  ["accepted", "the lowest privilege of a guest", () => from({ privilegeLevel: 3 })],
  ["accepted", "the right endorsed_tcb", () => ({ ...good, endorsed_tcb: "541700000000000a" })],
  ["malformed", "a short report", () => ({ ...good, quote: good.quote.slice(4) })],
  ["malformed", "a report that is not base64", () => ({ ...good, quote: "?" })],
  ["malformed", "endorsements above the bound", () => endorsedBy(machine.endorsements, " ".repeat(12_288))],
  ["malformed", "an unknown field", () => ({ ...good, other: 1 })],
  ["malformed", "a byte after r", () => changed(AT.s - 1)],
  ["malformed", "a byte after s", () => changed(1183)],
  ["uvm-endorsements", "UVM endorsements", () => ({ ...good, uvm_endorsements: "AAAA" })],
  ["old-version", "version 2", () => signedWith(AT.version, 2)],
  ["unsupported-algorithm", "another algorithm", () => signedWith(AT.algorithm, 2)],
  ["unknown-product", "another model", () => signedWith(AT.processor + 1, 0x21)],
  ["unknown-product", "a stepping that would spill into the model", () => signedWith(AT.processor + 2, 0x11)],
  ["bad-endorsements", "no certificates", () => endorsedBy()],
  ["bad-endorsements", "four certificates", () => endorsedBy(vcek, ask, ark, ark)],
  ["bad-endorsements", "a cut certificate", () => endorsedBy(vcek.replace(/\n.*\n/, "\n"), ask, ark)],
  ["bad-endorsements", "an authority in place of the VCEK", () => endorsedBy(ask, ark, ark)],
  [
    "bad-endorsements",
    "a VCEK without FMC on Turin",
    () => ({ ...from({ product: "Turin" }), endorsements: good.endorsements }),
  ],
  ["unknown-root", "another order", () => endorsedBy(ark, ask, vcek)],
  ["bad-chain", "a VCEK that skips the ASK", () => endorsedBy(vcek, ark, ark)],
  ["bad-signature", "another measurement", () => changed(AT.measurement)],
  ["bad-signature", "another chip's VCEK", () => endorsedBy(turinVcek(), ask, ark)],
  ["wrong-signer", "a masked key", () => signedWith(AT.keyInfo, 0b10)],
  ["wrong-signer", "a VLEK", () => signedWith(AT.keyInfo, 0b100)],
  ["host-report", "a report for the host", () => signedWith(AT.privilegeLevel, 4)],
  ["debugging", "debugging in version 3", () => from({ debugging: true })],
  ["migration-agent", "a migration agent", () => from({ migrationAgent: true })],
  [
    "chip-mismatch",
    "another chip id",
    () => from({ chipId: "01".repeat(64), edit: (report) => report.set([2], AT.chipId + 63) }),
  ],
  ["tcb-mismatch", "newer firmware than the VCEK's", () => signedWith(AT.tcb + 6, 24)],
  ["tcb-mismatch", "older firmware than the VCEK's", () => signedWith(AT.tcb + 6, 22)],
  ["tcb-mismatch", "a reserved byte of the TCB", () => signedWith(AT.tcb + 2, 1)],
  ["tcb-mismatch", "another endorsed_tcb", () => ({ ...good, endorsed_tcb: "551700000000000a" })],
  ["accepted", "a virtual quote", () => virtual],
  ["malformed", "a virtual quote with endorsements", () => ({ ...virtual, endorsements: good.endorsements })],
  ["malformed", "a report that calls itself virtual", () => ({ ...virtual, quote: good.quote })],
  ["malformed", "a virtual quote that calls itself a report", () => ({ ...good, quote: virtual.quote })],
  [
    "malformed",
    "a virtual quote with a measurement of its own",
    () => ({ ...virtual, quote: btoa(atob(virtual.quote).replace("v1", "v2")) }),
  ],
])("%s: %s", (code, _, quote) => {
  expect(outcome(() => amd.verifyQuote(quote(), 0))).toBe(code);
});

test("verifyQuote refuses the made-up root, and verifyVirtualQuote every report", () => {
  expect(outcome(() => verifyQuote(good, 0))).toBe("unknown-root");
  expect(outcome(() => verifyVirtualQuote(good, 0))).toBe("wrong-format");
});

test("the made-up certificates are valid from 1970 to 2100", () => {
  const outcomes = [-1, Date.UTC(2100, 0, 1), Date.UTC(2100, 0, 2)].map((atMs) =>
    outcome(() => amd.verifyQuote(good, atMs)),
  );
  expect(outcomes).toEqual(["not-yet-valid", "accepted", "expired"]);
});

test("a made-up machine signs without randomness", () => {
  expect(from({})).toEqual(good);
});

test("UVM endorsements are named wherever a quote is read", () => {
  expect(Quote.safeParse({ ...good, uvm_endorsements: "AAAA" }).error?.message).toContain("UVM endorsements");
  const answer = { node_id: NODE, format: good.format, raw: good.quote, endorsements: good.endorsements };
  expect(quoteOfAnswer(answer)).toEqual(good);
  expect(outcome(() => quoteOfAnswer({ ...answer, uvm_endorsements: "AAAA" }))).toBe("uvm-endorsements");
});

test("endorsements may come in any order and twice, but each role needs exactly one", () => {
  expect(readEndorsements([ark + vcek.replaceAll("\n", "\r\n"), ask, ark])).toBe(machine.endorsements);
  expect(() => readEndorsements([vcek, ark])).toThrow("lack the ASK");
  expect(() => readEndorsements([machine.endorsements, turinVcek()])).toThrow("more than one VCEK");
  expect(outcome(() => readEndorsements(["text"]))).toBe("bad-endorsements");
});
