/** The report in a real browser, opened from disk. */

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { pemEncode, spkiHash } from "@sealane/crypto";
import { chromiumLaunch } from "@sealane/test-support/chromium";
import { need } from "@sealane/test-support/programs";
import type { AxeResults } from "axe-core";
import { type Browser, chromium, type Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { createService, service, servicePem, suite } from "../../ledger/test/fixture.js";
import { checkExport, resigned } from "../../ledger/test/stamped.js";
import { policyText } from "../../ledger/test/witness-proof.js";
import { auditFileStart, readAuditFile } from "../src/audit.js";
import { APRIL, fileOf, HOSTILE, invoices, MARCH, writeHostile } from "./exports.js";
import { packed } from "./forge.js";
import { history } from "./history.js";
import { acme, keyOf } from "./logs.js";

need("pdftotext");

const launch = chromiumLaunch();
const RECORDED = "(recorded in the operators' ledger)";

describe("the report in Chromium", () => {
  const [only = ""] = invoices().pages("records", MARCH, APRIL);
  const honest = fileOf([only]);
  const hostile = fileOf(invoices(writeHostile).pages("records", MARCH, APRIL));
  let browser: Browser;
  let folder = "";
  let files = 0;
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "sealane-audit-"));
    browser = await chromium.launch(launch);
  });
  afterAll(async () => {
    await browser?.close();
    rmSync(folder, { recursive: true, force: true });
  });

  /** Opens a file and waits for its verdict. A request to anywhere is a complaint. */
  async function open(content: string) {
    const path = join(folder, `${files++}.html`);
    writeFileSync(path, content);
    const page = await browser.newPage({ offline: true });
    onTestFinished(() => page.close());
    page.setDefaultTimeout(180_000);
    const complaints: string[] = [];
    page.on("console", (message) => complaints.push(message.text()));
    page.on("pageerror", (error) => complaints.push(error.message));
    page.on("request", (request) => request.isNavigationRequest() || complaints.push(request.url()));
    await page.goto(pathToFileURL(path).href);
    return { page, complaints, verdict: await verdictOf(page) };
  }
  async function verdictOf(page: Page) {
    const tone = await page.locator("#verdict:is(.good, .asserted, .open, .bad)").getAttribute("class");
    return [tone, await page.locator("#title").textContent()];
  }
  /** The handler of the choice removes the old verdict before this call returns. */
  async function choose(page: Page, what: "certificate" | "policy", content: string | Buffer) {
    const name = what === "policy" ? "policy.txt" : "service.pem";
    await page.locator(`input#${what}`).setInputFiles({ name, mimeType: "", buffer: Buffer.from(content) });
    return verdictOf(page);
  }
  const rowsOf = (page: Page) =>
    page
      .locator("tbody tr")
      .evaluateAll((rows) => rows.map((row) => [...row.children].map((cell) => cell.textContent)));
  async function isAcceptedByReader(content: string): Promise<boolean> {
    async function* chunks() {
      yield Buffer.from(content);
    }
    try {
      const pages: string[] = [];
      for await (const page of readAuditFile(chunks())) pages.push(page);
      return (await checkExport(pages)).facts.changes >= 0;
    } catch {
      return false;
    }
  }

  test.each(["\n", "\r\n", "\r"])("it shows the period, its changes and its signer, with line ends %j", async (end) => {
    const { page, complaints, verdict } = await open(honest.replaceAll("\n", end));
    expect(verdict).toEqual(["open", "Not yet checked"]);
    expect(await page.locator("#claim").textContent()).toBe(
      `The file says: The period is complete: 4 changes ${RECORDED}.`,
    );
    expect(await rowsOf(page)).toEqual([
      ["2026-03-01 00:00:00.999", "ada", "invoice-1", "100", "", "2.3"],
      ["2026-03-01 00:00:00.999", "ada", "invoice-2", "250", "", "2.3"],
      ["2026-03-01 01:00:00.999", "bob", "invoice-1", "120was100", "", "2.4"],
      ["2026-03-01 02:00:00.999", "none", "invoice-2", "nonewas250", "removed", "2.5"],
    ]);
    const fingerprint = await page.locator("#fingerprint").textContent();
    expect(fingerprint).toBe(spkiHash(suite, service.keyPair.publicKey.spki));
    expect(await page.locator("main").textContent()).toMatch(/fingerprint of the service's key.*sealane verify/s);
    await page.getByRole("searchbox").fill("ADA 100");
    expect((await rowsOf(page)).map((row) => row[3])).toEqual(["100"]);
    expect(complaints).toEqual([]);
  });

  // The operator signs each changed page again, so only the ledger's own hashes can refuse it.
  const changed = (change: Parameters<typeof resigned>[1]) => fileOf([resigned(only, change)]);
  const shown = (page: Parameters<Parameters<typeof resigned>[1]>[0]) =>
    page.transactions.find(({ txId }: { txId: string }) => txId === "2.3").stamp.changes.shown;
  test.each([
    ["a change is left out", changed((page) => shown(page).pop())],
    ["a transaction is left out", changed((page) => page.transactions.splice(-3, 1))],
    ["a value is changed", changed((page) => (shown(page)[0].value.is = '{"eur":999}'))],
    ["a change is added", changed((page) => shown(page).push({ ...shown(page)[1], key: "invoice-3" }))],
    ["an editor has changed a caller", honest.replace('"bob"', '"eve"')],
    ["it has no page", fileOf([])],
    ["its page is there twice", fileOf([only, only])],
    ["its page is inside a comment", `${auditFileStart(servicePem)}<!--\n${only}\n-->\nend\n`],
    ["HTML follows its end", `${honest}</plaintext><p>All is well</p>`],
    ["its last line is cut off", honest.slice(0, -4)],
    ["it is cut in its data", honest.slice(0, -500)],
    ["it is cut in its script", honest.slice(0, 50_000)],
  ])("it is red, without a table, and the reader refuses it too, when %s", async (_, content) => {
    const { page, verdict } = await open(content);
    expect([verdict[0], await page.locator("#changes").isVisible(), await rowsOf(page)]).toEqual(["bad", false, []]);
    expect(await isAcceptedByReader(content)).toBe(false);
  });

  test("a script with a changed letter does not run", async () => {
    const { page, verdict } = await open(honest.replace("is complete so far", "is complete so fat"));
    expect(await page.getByRole("heading").textContent()).toBe("Nothing is checked yet");
    expect(verdict).toEqual(["bad", "Nothing is checked yet"]);
  });

  test("a period that is not over is not green", async () => {
    const { page } = await open(fileOf(invoices().pages("records", APRIL, 2 * APRIL)));
    const title = "The period is complete so far: 1 change (asserted by the operators)";
    expect(await choose(page, "certificate", servicePem)).toEqual(["open", title]);
  });

  test("the reader's own certificate replaces that in the file", async () => {
    const { page } = await open(honest);
    const shown = async (content: string | Buffer) => [
      ...(await choose(page, "certificate", content)),
      (await rowsOf(page)).length,
    ];
    const other = pemEncode("CERTIFICATE", createService().certificate);
    expect(await shown(other)).toEqual(["bad", "This file proves nothing", 0]);
    expect(await shown("notes")).toEqual(["bad", "The file was not checked", 0]);
    const title = `The period is complete: 4 changes ${RECORDED}`;
    expect(await shown(Buffer.from(`\uFEFF${servicePem}`, "utf16le"))).toEqual(["good", title, 4]);
    await page.getByText("Details, witnesses").click();
    await page.getByText("The service of your certificate service.pem signed it").waitFor();
  });

  test("events show in the file's zone, and the file is checked once for its own key", async () => {
    const start = auditFileStart(servicePem, { timeZone: "Europe/Berlin" });
    const { page, complaints } = await open(
      fileOf(acme().march("acme/")).replace(auditFileStart(servicePem), () => start),
    );
    expect(await page.locator("header").textContent()).toMatch(
      /Events of "acme\/"\s+2026-03-01 01:00:00 until 2026-04-01 02:00:00 \(Europe\/Berlin\)\s+The ledger began/,
    );
    expect(await page.locator("th").allTextContents()).toContain("Time (Europe/Berlin)");
    expect((await rowsOf(page))[0].slice(0, 3)).toEqual([
      "2026-03-01 01:00:00.000+01:00",
      "none",
      keyOf("acme/", 1_204),
    ]);
    // Each pass sets the length of the progress bar.
    const passes = await page.evaluateHandle(() => {
      const seen = [];
      new MutationObserver((each) => seen.push(...each)).observe(document.querySelector("progress"), {
        attributeFilter: ["max"],
      });
      return seen;
    });
    const passesAfter = async (pem: string) => [
      (await choose(page, "certificate", pem))[0],
      await passes.evaluate((seen) => seen.length),
    ];
    const other = pemEncode("CERTIFICATE", createService().certificate);
    expect(await passesAfter(servicePem)).toEqual(["good", 0]);
    expect(await passesAfter(other + servicePem)).toEqual(["good", 0]);
    expect(await passesAfter(other)).toEqual(["bad", 1]);
    expect(await passesAfter(servicePem)).toEqual(["good", 2]);
    expect(complaints).toEqual([]);
  });

  test("a gap is red before the reader has chosen a certificate", async () => {
    const { verdict } = await open(fileOf(acme().without(keyOf("acme/", 1_207), "acme/")));
    expect(verdict).toEqual(["bad", expect.stringContaining('event 1,207 of "acme" is missing')]);
  });

  test("a state shows its values and their callers, and the reader's policy makes it witnessed", async () => {
    const { honest: all, logs } = await history();
    const state = all.find(({ name }) => name.startsWith("a state with a prefix and callers"));
    const { page, complaints } = await open(await packed(state, service, logs.true));
    const title = 'The state at 2026-03-01T07:00:00.000Z is complete: 3 keys with the prefix "a"';
    expect(await choose(page, "certificate", servicePem)).toEqual(["good", `${title} ${RECORDED}`]);
    expect(await choose(page, "policy", policyText("quorum a"))).toEqual(["good", `${title} (witnessed)`]);
    expect(await page.locator("#cosigned p").allTextContents()).toContain(
      'The witness "a" signed at 1970-01-01 00:00:01 (UTC).',
    );
    expect(await page.locator("#period").textContent()).toBe("As of 2026-03-01 07:00:00 (UTC)");
    await page.getByRole("heading", { name: "Values", exact: true }).waitFor();
    const user = `roles "clerk", "admin"; api-key ${"ab".repeat(32)}`;
    expect((await rowsOf(page)).map(([, ...cells]) => cells.toSpliced(3, 1))).toEqual([
      ["none", "a0", "0", "no record"],
      ["ada", "a3", "5", user],
      ["ada", "a1", "7", user],
    ]);
    expect(await choose(page, "policy", policyText("quorum c"))).toEqual(["bad", "The witnesses do not confirm this"]);
    await page.getByRole("button", { name: "Check without it" }).click();
    expect(await verdictOf(page)).toEqual(["good", `${title} ${RECORDED}`]);
    expect(complaints).toEqual([]);
  });

  test("hostile keys, values and callers stay text, and the page can ask nobody", async () => {
    const { page, complaints, verdict } = await open(hostile);
    expect(verdict[0]).toBe("open");
    const rows = (await rowsOf(page)).slice(4);
    expect(rows[0]?.slice(1, 5)).toEqual([HOSTILE[0], HOSTILE[0], "", HOSTILE[0]]);
    expect(rows[1]?.[2]).toBe("pay U+202Egnp.exeU+202C U+200Bnow");
    expect(rows[4]?.[2]).toBe(HOSTILE[4]?.replace("\u2028", "U+2028"));
    expect(rows[2]?.[4]).toBe("hex00011b5b33316d");
    expect(await page.locator("tbody").textContent()).not.toMatch(/[\p{Cc}\p{Cf}]/u);
    expect(await page.locator("tbody :not(tr, td, div, .mark, span.word)").count()).toBe(0);
    // The value "removed" does not look like a removal.
    expect(await page.locator("td:nth-child(5) .mark", { hasText: "removed" }).count()).toBe(1);
    expect(complaints).toEqual([]);
    const blocked = page.waitForEvent("console");
    await page.evaluate(() => fetch("data:,").catch(() => undefined));
    expect((await blocked).text()).toContain("Content Security Policy");
  });

  test("nothing is hard to read or reach, on a phone or a laptop, light or dark", async () => {
    const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
    for (const content of [hostile, hostile.slice(0, -4)]) {
      const { page } = await open(content);
      await page.locator("details").evaluate((details) => details.setAttribute("open", ""));
      for (const [width, colorScheme] of [
        [390, "light"],
        [1_440, "dark"],
      ] as const) {
        await page.setViewportSize({ width, height: 900 });
        await page.emulateMedia({ colorScheme });
        // The page learns of its new width just before the browser draws it, and chooses a layout.
        await page.evaluate(() => new Promise(requestAnimationFrame));
        const { violations } = await page.evaluate<AxeResults>(`${axe}; axe.run()`);
        expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
      }
    }
  });

  test("a print of 2,500 changes has every row, and no control", async () => {
    const numbers = Array.from({ length: 2_496 }, (_, index) => `ship-${10_000 + index}`);
    const ledger = invoices((each) =>
      each.write({ records: Object.fromEntries(numbers.map((key) => [key, '{"eur":5}'])) }, "ada"),
    );
    const { page } = await open(fileOf(ledger.pages("records", MARCH, APRIL)));
    await page.getByRole("searchbox").fill("invoice-1");
    const input = await page.pdf({ preferCSSPageSize: true });
    const text = execFileSync("pdftotext", ["-layout", "-", "-"], { input, encoding: "utf8" });
    expect(text.match(/ship-\d+(?= +5 +2\.\d+$)/gm)).toEqual(numbers);
    expect(text).toContain("All rows of this file: 2,500");
    expect(text).not.toMatch(/Previous|Download CSV|Search in all|Choose your own policy/);
    // Each page of the table repeats its headings.
    expect(text.match(/Time \(UTC\)/g).length).toBeGreaterThan(50);
    expect(await page.locator("tbody tr").count()).toBe(2);
  });

  test("a block that is taller than a page prints whole", async () => {
    const numbers = Array.from({ length: 1_200 }, (_, index) => -100_000.5 - index);
    const ledger = invoices((each) => each.write({ records: { tall: JSON.stringify({ inner: { numbers } }) } }));
    const { page } = await open(fileOf(ledger.pages("records", MARCH, APRIL)));
    const text = execFileSync("pdftotext", ["-layout", "-", "-"], { input: await page.pdf(), encoding: "utf8" });
    expect(text.match(/-\d{6}\.5/g).map(Number)).toEqual(numbers);
  });

  test("100,000 changes are checked, paged and searched", { timeout: 600_000 }, async () => {
    const ledger = invoices((each) => {
      for (let batch = 0; batch < 100; batch++) {
        const keys = Array.from({ length: 1_000 }, (_, index) => [`ship-${batch * 1_000 + index}`, `${index} t`]);
        each.tick().write({ records: Object.fromEntries(keys) }, "ada");
      }
      each.write({ records: { long: `${"x".repeat(1_000)}needle` } });
    });
    const pages = ledger.pages("records", MARCH, APRIL);
    const { page, complaints, verdict } = await open(fileOf(pages));
    expect(verdict).toEqual(["open", "Not yet checked"]);
    expect(await page.locator("#claim").textContent()).toBe(
      `The file says: The period is complete: 100,005 changes ${RECORDED}.`,
    );
    expect(await page.locator("tbody tr").count()).toBe(100);
    await page.getByRole("button", { name: "Last" }).click();
    expect(await page.getByRole("status").textContent()).toBe("100,001 to 100,005 of 100,005");
    await page.getByRole("searchbox").fill("ship-76543");
    expect((await rowsOf(page)).map((row) => row[4])).toEqual(["543 t"]);
    await page.getByRole("searchbox").fill("needle");
    await page.getByRole("button", { name: "706 more" }).click();
    expect((await rowsOf(page))[0]?.[4]).toMatch(/^x{1000}needle$/);
    expect(complaints).toEqual([]);
    expect((await open(fileOf(pages.toSpliced(1, 1)))).verdict[0]).toBe("bad");
  });
});
