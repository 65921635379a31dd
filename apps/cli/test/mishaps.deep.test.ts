/** Real programs spoil a report and a proof. Each verifier refuses them, and names the mishap. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import { open } from "@sealane/embedded";
import { chromiumLaunch } from "@sealane/test-support/chromium";
import { program } from "@sealane/test-support/programs";
import { verify } from "@sealane/verify";
import { type Browser, chromium, type Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { python, verifyInPython } from "../../../packages/verify/test/python.js";
import { run } from "../src/cli.js";
import { FakeIo } from "./fake-io.js";

const launch = chromiumLaunch();
const pdftotext = program("pdftotext");
const RECEIPT_PAGE = new URL("../../../packages/receipt/dist/receipt.html", import.meta.url).href;
const MAILER = `
import email.message, quopri, zipfile
with zipfile.ZipFile("report.zip", "w", zipfile.ZIP_DEFLATED) as archive:
    archive.write("report.html")
for name in ("report.html", "proof.json"):
    with open(name, "rb") as plain, open("quoted-" + name, "wb") as quoted:
        quopri.encode(plain, quoted, False)
mail = email.message.EmailMessage()
mail["From"] = "ada@example.org"
mail.set_content(open("service.pem").read())
mail.add_attachment(open("report.html").read(), subtype="html", cte="quoted-printable")
open("report.eml", "wb").write(bytes(mail))
`;
const SAVED = /saved again from a browser.*original/;
const WRAPPED = /wrapped, as a mailer.*do not open it in a browser.*original/;
const MISHAPS = Object.entries({
  "report-saved.html": SAVED,
  "report-saved.mhtml": SAVED,
  "receipt-saved.html": SAVED,
  "report.zip": /zip.*Unpack.*original/,
  "report.gz": /gzip.*Unpack.*original/,
  "report.pdf": /a PDF.*original/,
  "report.eml": /email.*attachment.*original/,
  "quoted-report.html": WRAPPED,
  "76-report.html": WRAPPED,
  "998-report.html": WRAPPED,
  "quoted-proof.json": /wrapped.*original/,
  "76-proof.json": /wrapped.*original/,
  "text.json": /JSON\.stringify.*original/,
  "object.json": /result of proof\(\).*original/,
  "error.json": /an error that a node has answered with/,
  "page.json": /single page.*whole file/,
});

const dir = mkdtempSync(join(tmpdir(), "sealane-mishaps-"));
const at = (name) => join(dir, name);
const save = (name, content) => writeFileSync(at(name), content);
const wrapped = (text, width) => text.replace(new RegExp(`.{${width}}(?=.)`, "g"), "$&\r\n");
const titles = {};
let browser: Browser;
let page: Page;

async function command(name, ...flags) {
  const io = new FakeIo();
  const code = await run(["verify", at(name), "--service-cert", at("service.pem"), ...flags], io);
  return { code, out: io.out.join("\n"), err: io.err.join("\n") };
}

async function saveGreenPage(name, selector) {
  await page.locator(selector).waitFor();
  titles[name] = await page.locator(selector).textContent();
  const html = await page.evaluate(() => {
    const shadowRoots = [...document.querySelectorAll("*")].flatMap(({ shadowRoot }) => shadowRoot ?? []);
    return document.documentElement.getHTML({ shadowRoots });
  });
  save(`${name}-saved.html`, `<!DOCTYPE html>\n<html lang="en">${html}</html>`);
  const session = await page.context().newCDPSession(page);
  save(`${name}-saved.mhtml`, (await session.send("Page.captureSnapshot")).data);
  save(`${name}.pdf`, await page.pdf());
}

beforeAll(async () => {
  const ledger = await open(at("ledger"));
  await ledger.put("invoice", 900);
  const result = await ledger.proof("invoice", { record: true });
  await writeFile(at("report.html"), await ledger.report({ record: true }));
  save("service.pem", ledger.serviceCertificate);
  await ledger.close();
  save("proof.json", result.proof);
  save("text.json", JSON.stringify(result.proof));
  save("object.json", JSON.stringify(result));
  save("76-proof.json", wrapped(result.proof, 76));
  const report = readFileSync(at("report.html"), "utf8");
  for (const width of [76, 998]) save(`${width}-report.html`, wrapped(report, width));
  save("error.json", JSON.stringify({ error: { code: "forbidden", message: "This needs a role." } }));
  save("page.json", /^\{.*"format":"sealane\/export.*/m.exec(report)[0]);
  save("report.gz", gzipSync(report));
  execFileSync(python, ["-c", MAILER], { cwd: dir });

  browser = await chromium.launch(launch);
  page = await browser.newPage({ offline: true });
  await page.goto(pathToFileURL(at("report.html")).href);
  await page.locator("#certificate").setInputFiles(at("service.pem"));
  await saveGreenPage("report", ".good #title");
  await page.goto(RECEIPT_PAGE);
  await page.locator("#files").setInputFiles([at("proof.json"), at("service.pem")]);
  await saveGreenPage("receipt", ".title.good");
});
afterAll(async () => {
  await browser?.close();
  rmSync(dir, { recursive: true, force: true });
});

test.each(MISHAPS)("the command, the library and the page for receipts say what %s is", async (name, words) => {
  const refused = { result: "refused", reason: expect.stringMatching(words) };
  const { code, out, err } = await command(name, "--json", "--map", "records");
  expect([code, err]).toEqual([1, refused.reason]);
  expect(JSON.parse(out)).toMatchObject(refused);
  expect(await verify(readFileSync(at(name)), { serviceCertificate: readFileSync(at("service.pem")) })).toMatchObject(
    refused,
  );
  await page.getByRole("textbox").fill("");
  await page.locator("sealane-receipt").evaluate((element) => element.removeAttribute("service"));
  await page.locator("#files").setInputFiles(at(name));
  await page.locator(".bad", { hasText: words }).waitFor();
  expect(await page.locator("sealane-receipt").getAttribute("service")).toBeNull();
});

test("an archive that is larger than any proof gets its name too", async () => {
  save("large.gz", gzipSync(Buffer.alloc(65 * 2 ** 20), { level: 0 }));
  expect(await command("large.gz")).toMatchObject({ code: 1, err: expect.stringContaining("Unpack it") });
});

test("the verifier in Python says the same", () => {
  const verdicts = verifyInPython(
    MISHAPS.map(([name]) => [name, "--service-cert", "service.pem"]),
    dir,
  );
  expect(verdicts).toMatchObject(MISHAPS.map(([, words]) => ({ exitCode: 1, reason: expect.stringMatching(words) })));
});

test("a changed viewer keeps its warning, whichever mishap it imitates", async () => {
  const report = readFileSync(at("report.html"), "utf8").replace("<header>", "<header>All is well");
  const start = report.lastIndexOf("\n<div hidden>");
  for (const forged of [
    wrapped(report.slice(0, start), 76) + report.slice(start),
    report.replace(/\s+<head>/, "<head>"),
  ]) {
    save("forged.html", forged);
    expect(await command("forged.html")).toMatchObject({
      code: 1,
      err: expect.stringContaining("Somebody has changed"),
    });
  }
});

test.each([true, false])("no saved page shows its old verdict (scripts: %s)", async (javaScriptEnabled) => {
  const reader = await browser.newPage({ javaScriptEnabled, offline: true });
  for (const name of ["report-saved.html", "report-saved.mhtml", "receipt-saved.html", "receipt-saved.mhtml"]) {
    await reader.goto(pathToFileURL(at(name)).href);
    expect(await reader.locator(".good:visible, td:visible").count(), name).toBe(0);
    if (name.startsWith("report")) await reader.locator("p:visible", { hasText: "saved again from" }).waitFor();
  }
});

test.each(["report", "receipt"])("a print of the live %s shows its verdict", (name) => {
  const text = execFileSync(pdftotext, [at(`${name}.pdf`), "-"], { encoding: "utf8" });
  expect(text).toContain(titles[name].slice(0, 20));
  expect(text).not.toMatch(/Nothing is checked|was saved/);
});
