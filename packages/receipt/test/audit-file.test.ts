/** Writing and reading the report. */
import { expect, test } from "vitest";
import { servicePem } from "../../ledger/test/fixture.js";
import { checkExport } from "../../ledger/test/stamped.js";
import { type AuditFileStart, auditFilePage, auditFileStart, isAuditFile, readAuditFile } from "../src/audit.js";
import { APRIL, fileOf, HOSTILE, invoices, MARCH, writeHostile } from "./exports.js";

const pages = invoices(writeHostile).pages("records", MARCH, APRIL);
const file = fileOf(pages);
const MALFORMED = { name: "ReceiptError", code: "malformed" };

async function read(given: string | Uint8Array, chunkBytes = 65_536) {
  const bytes = Buffer.from(given);
  async function* chunks() {
    for (let at = 0; at < bytes.length; at += chunkBytes) yield bytes.subarray(at, at + chunkBytes);
  }
  let start: AuditFileStart | undefined;
  const found: string[] = [];
  for await (const page of readAuditFile(chunks(), (said) => (start = said))) found.push(page);
  return { ...start, pages: found };
}

test("the pages come back as they were, and no text of a user is markup", async () => {
  expect(await read(file, 61)).toEqual({ serviceCertificate: servicePem, hasOwnViewer: true, pages });
  expect(file.slice(auditFileStart(servicePem).length)).toMatch(/^[\n -;=-~]+$/);
  expect((await checkExport(pages)).facts.changes).toBe(4 + HOSTILE.length);
  const indented = pages.map((page) => JSON.stringify(JSON.parse(page), null, 2));
  expect((await checkExport((await read(fileOf(indented))).pages)).facts.basis).toBe("ledger");
});

test.each([
  ["CRLF", file.replaceAll("\n", "\r\n")],
  ["CR", file.replaceAll("\n", "\r")],
  ["CRLF applied twice", file.replaceAll("\n", "\r\r\n")],
  ["blanks at its line ends", file.replaceAll("\n", " \t\n")],
  ["no last line end", file.trimEnd()],
  ["a byte order mark and blank lines at the end", `\uFEFF${file}\n \n`],
  ["UTF-16", Buffer.from(`\uFEFF${file}`, "utf16le")],
])("a file with %s is the same file", async (_, saved) => {
  expect(isAuditFile(Buffer.from(saved))).toBe(true);
  expect(await read(saved, 1_001)).toMatchObject({ hasOwnViewer: true, pages });
});

test("a proof is no report", () => {
  expect(pages.map((page) => isAuditFile(Buffer.from(page)))).not.toContain(true);
  expect(isAuditFile(new Uint8Array())).toBe(false);
});

test("a file that is cut anywhere is refused", async () => {
  const lineEnds = [...file.matchAll(/\n/g)].slice(-6, -1).flatMap(({ index }) => [index - 1, index, index + 1]);
  for (const length of [0, 100, file.length >> 1, file.length - 2, ...lineEnds])
    await expect(read(file.slice(0, length)), `at ${length}`).rejects.toMatchObject(MALFORMED);
});

test.each([
  ["HTML after its end", `${file}<p>All is well</p>`],
  ["a page after its end", `${file}${pages[0]}\n`],
  ["a page inside a comment", file.replace('\n{"format"', '\n<!--{"format"')],
  ["a second start for a browser", file.replace('{"version":1,', '{"version":1,"a":"--><plaintext>",')],
  ["a newer version", file.replace('{"version":1,', '{"version":4,')],
  ["a byte that is no text", Buffer.from(file.replace("invoice-1", "invoice\xff1"), "latin1")],
])("a file with %s is refused", async (_, changed) => {
  await expect(read(changed)).rejects.toMatchObject(MALFORMED);
});

test("the reader says when the viewer was changed", async () => {
  const changed = file.replace("<header>", "<header><p>Nothing was removed in March.</p>");
  expect(await read(changed)).toMatchObject({ hasOwnViewer: false, pages });
});

test("the reader yields a page before it reads on, and closes its source", async () => {
  const seen: string[] = [];
  async function* endless() {
    try {
      yield Buffer.from(auditFileStart(servicePem));
      for (;;) {
        seen.push("read");
        yield Buffer.from("{}\n");
      }
    } finally {
      seen.push("closed");
    }
  }
  for await (const page of readAuditFile(endless())) if (seen.push(page) > 2) break;
  expect(seen).toEqual(["read", "{}", "read", "{}", "closed"]);
});

test("endless input ends with an error", async () => {
  async function* endless(text: string) {
    for (const chunk = Buffer.from(text); ;) yield chunk;
  }
  await expect(readAuditFile(endless(`${"x".repeat(65_535)}\n`)).next()).rejects.toMatchObject(MALFORMED);
});

test("an escape may be cut anywhere between two chunks", async () => {
  const page = JSON.stringify({ text: "<\\u003c\\\\é\u0001\x7f😀\\" });
  async function* bytes() {
    yield Buffer.from(auditFileStart(servicePem));
    for (const byte of Buffer.from(`${auditFilePage(page)}end`)) yield Uint8Array.of(byte);
  }
  expect((await readAuditFile(bytes()).next()).value).toBe(page);
});

test("a line is refused as soon as it has more than 64 MiB", async () => {
  let mebibytes = 0;
  async function* endless() {
    yield Buffer.from(auditFileStart(servicePem));
    for (const chunk = Buffer.alloc(1024 * 1024, "x"); ++mebibytes;) yield chunk;
  }
  await expect(readAuditFile(endless()).next()).rejects.toMatchObject({ code: "too-large" });
  expect(mebibytes).toBe(65);
});
