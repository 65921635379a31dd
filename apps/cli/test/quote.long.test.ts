/** `sealane quote verify`, with made-up reports and with real ones. */
import { X509Certificate } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { virtualQuote } from "@sealane/attestation";
import { SHARED } from "@sealane/test-support/shared";
import { afterAll, describe, expect, test } from "vitest";
import { command, ONE_LINE } from "./fake-io.js";
import { amd, commandOnMadeUpAmd } from "./made-up-amd.js";

const NODE = "12".repeat(32);
const machine = amd.machine();
const quote = machine.quote(NODE);
const report = Buffer.from(quote.quote, "base64");
const answer = { node_id: NODE, format: quote.format, raw: quote.quote, endorsements: quote.endorsements };

const dir = await mkdtemp(join(tmpdir(), "sealane-quote-"));
afterAll(() => rm(dir, { recursive: true }));
let files = 0;

async function saved(content: string | Uint8Array): Promise<string> {
  const path = join(dir, `file-${files++}`);
  await writeFile(path, content);
  return path;
}

const chain = ["--endorsements", await saved(machine.endorsements)];
const verify = async (content: string | Uint8Array, ...flags: string[]) =>
  commandOnMadeUpAmd(["quote", "verify", await saved(content), "--at", "2027-01-01", ...flags]);
const plain = await verify(report, ...chain);

test("it prints what a report proves, and what it does not", () => {
  expect(plain).toMatchObject({ code: 0, err: "" });
  expect(plain.out.slice(0, 6)).toEqual([
    "report ok: signed by an AMD Genoa processor, with certificates that are valid at 2027-01-01T00:00:00.000Z",
    `  measurement: ${"aa".repeat(48)}`,
    `  host data:   ${"bb".repeat(32)}`,
    `  report data: ${NODE}${"00".repeat(32)}`,
    "  firmware:    boot loader 10, TEE 0, SNP 23, microcode 84",
    "  CPUID:TCB:   00a10f11:541700000000000a",
  ]);
  expect(plain.out.join("\n")).toMatch(/does not prove:.*--measurement.*--host-data.*--min-tcb.*--node-id.*revoked/s);
});

test.each<[string, string | Uint8Array, string[]]>([
  ["hex in capitals, in lines", report.toString("hex").toUpperCase().replace(/.{60}/g, "$&\r\n"), chain],
  ["hex after a byte order mark", `\uFEFF0x${report.toString("hex")}\n`, chain],
  ["base64 in UTF-16", Buffer.from(`\uFEFF${quote.quote.replace(/.{76}/g, "$&\r\n")}`, "utf16le"), chain],
  ["a node's answer", JSON.stringify(answer, undefined, 2), []],
  ["a list of one answer", JSON.stringify({ quotes: [answer] }), []],
  ["a node's record", JSON.stringify({ status: "Trusted", quote_info: quote }), []],
  ["a quote", `\uFEFF${JSON.stringify(quote)}`, []],
])("it reads %s", async (_, content, flags) => {
  expect(await verify(content, ...flags)).toEqual(plain);
});

test("certificates may come in several files, in any order and form", async () => {
  const [vcek = "", ask, ark] = machine.endorsements.split(/(?=-----BEGIN)/);
  const paths = [
    await saved(`\uFEFF${ark}${ask}`.replaceAll("\n", "\r\n")),
    await saved(new X509Certificate(vcek).raw),
  ];
  expect(await verify(report, ...paths.flatMap((path) => ["--endorsements", path]))).toEqual(plain);
});

test("expected values that match are marked, and no longer listed as open", async () => {
  const flags = ["--measurement", "cc".repeat(48), "--measurement", "AA".repeat(48), "--host-data", "bb".repeat(32)];
  flags.push("--min-tcb", "00a10f11:531700000000000a", "--node-id", NODE, ...chain);
  const { code, out } = await verify(report, ...flags);
  expect([code, out.filter((line) => line.endsWith("(as expected)")).length]).toEqual([0, 4]);
  const json = JSON.parse((await verify(report, ...flags, "--json")).out.join(""));
  expect(json).toMatchObject({ ok: true, product: "Genoa", nodeId: NODE, tcb: "541700000000000a" });
  expect(json.notProved).toHaveLength(2);
});

test.each([
  ["measurement-not-allowed", "--measurement", "cc".repeat(48)],
  ["host-data-not-allowed", "--host-data", "cc".repeat(32)],
  ["tcb-too-low", "--min-tcb", "00a10f11:001800000000000a"],
  ["processor-not-allowed", "--min-tcb", "00b00f21:0000000000000000"],
  ["wrong-key", "--node-id", "34".repeat(32)],
  ["expired", "--at", "2101-01-01"],
])("%s is exit code 1", async (code, ...flags) => {
  const ended = await verify(report, ...chain, ...flags, "--json");
  expect(ended).toMatchObject({ code: 1, err: expect.stringMatching(ONE_LINE) });
  expect(JSON.parse(ended.out.join(""))).toMatchObject({ ok: false, code });
});

test.each<[string, number, string | Uint8Array, string[]]>([
  ["--endorsements", 2, report, []],
  ["does not use", 2, report, [...chain, "--min-tcb", "00a10f11:5100000004010101"]],
  ["96 hex digits", 2, report, [...chain, "--measurement", "aa"]],
  ["1183 bytes", 1, report.subarray(0, -1), chain],
  ["expected its bytes", 1, "Hello, world!", chain],
  ["cut or changed", 1, JSON.stringify(answer).slice(0, -9), []],
  ["2 quotes", 1, JSON.stringify({ quotes: [answer, answer] }), []],
  ["error of a node", 1, JSON.stringify({ error: { code: "not-found" } }), []],
  ["UVM endorsements", 1, JSON.stringify({ ...answer, uvm_endorsements: "AAAA" }), []],
  ["wrong-key", 1, JSON.stringify({ ...answer, node_id: "34".repeat(32) }), []],
  ["proves nothing", 1, JSON.stringify(virtualQuote(NODE, "bb".repeat(32))), []],
])("bad input says: %s", async (part, code, content, flags) => {
  const ended = await verify(content, ...flags);
  expect(ended).toMatchObject({ code, out: [], err: expect.stringMatching(ONE_LINE) });
  expect(ended.err).toContain(part);
});

test("the command itself trusts no made-up root", async () => {
  expect(await command(["quote", "verify", await saved(report), ...chain])).toMatchObject({
    code: 1,
    err: expect.stringContaining("unknown-root"),
  });
});

const REAL = join(SHARED, "attestation");

describe.runIf(existsSync(REAL))("outside data: real reports", () => {
  test.each(["Milan", "Genoa", "Turin"])("that of %s verifies, and only Milan gets a warning", async (product) => {
    const path = (name: string) => join(REAL, product.toLowerCase(), name);
    const flags = ["ark.pem", "vcek.pem", "ask.pem"].flatMap((name) => ["--endorsements", path(name)]);
    const { code, out } = await command(["quote", "verify", path("report.bin"), ...flags, "--at", "2027-01-01"]);
    expect([code, out[0]]).toEqual([0, expect.stringContaining(`AMD ${product} processor`)]);
    expect(out.join("\n").includes("forge reports of Milan")).toBe(product === "Milan");
  });
});
