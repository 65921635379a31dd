/** The report of a realistic log on a phone, on a laptop and on paper. Poppler reads the PDF. */
import { execFileSync } from "node:child_process";
import { chromiumLaunch } from "@sealane/test-support/chromium";
import { need } from "@sealane/test-support/programs";
import { PROGRAM_SUFFIX } from "@sealane/wire";
import { type Browser, chromium, type Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { servicePem } from "../../ledger/test/fixture.js";
import { StampedLedger } from "../../ledger/test/stamped.js";
import { auditFileEnd, auditFilePage, auditFileStart } from "../src/audit.js";
import { eventOf, PEOPLE } from "./events.js";
import { APRIL, MARCH } from "./exports.js";

need("pdftotext");

const launch = chromiumLaunch();
/** It would end a string and a rule of CSS. */
const TITLE = 'März "; } \\41 </style>';
const PERIOD = "2026-03-01 through 2026-03-31 (UTC)";

let browser: Browser;
beforeAll(async () => {
  browser = await chromium.launch(launch);
});
afterAll(() => browser?.close());

describe.each([
  ["nested and mixed events", "blocks", eventOf],
  ["events with six plain fields", "columns", (n: number) => ({ ...eventOf(3 * n + 1), requestId: `r-${n}` })],
])("a report of %s", (_, onLaptop, make) => {
  const events = Array.from({ length: 30 }, (_, index) => ({
    time: MARCH + (index + 1) * 51_234_567,
    caller: PEOPLE[index % PEOPLE.length],
    value: make(index + 1),
  }));
  const words = events.flatMap(({ time, caller, value }) =>
    wordsIn([new Date(time).toISOString().split(/[TZ]/), caller, value]),
  );
  const complaints: string[] = [];
  let page: Page;
  beforeAll(async () => {
    const ledger = new StampedLedger();
    for (const [index, { time, caller, value }] of events.entries()) {
      ledger.now = time;
      ledger.write({ records: { [`${index + 1}`.padStart(10, "0")]: JSON.stringify(value) } }, caller + PROGRAM_SUFFIX);
    }
    ledger.now = APRIL;
    const data = ledger.tick().pages("records", MARCH, APRIL).map(auditFilePage).join("");
    page = await browser.newPage({ offline: true });
    page.on("console", (message) => complaints.push(message.text()));
    page.on("pageerror", (error) => complaints.push(error.message));
    await page.setContent(auditFileStart(servicePem, { title: TITLE, issuer: "Example Ltd" }) + data + auditFileEnd());
    await page.getByRole("heading", { name: "Not yet checked", exact: true }).waitFor();
  });

  test.each([
    [390, 844, "blocks"],
    [1_440, 800, onLaptop],
  ])("at %i pixels, no value breaks, and the first screen has the verdict and a row", async (width, height, layout) => {
    await page.setViewportSize({ width, height });
    await expect.poll(() => page.locator("table").getAttribute("class"), { timeout: 10_000 }).toBe(layout);
    expect(lacking(words, await page.locator("tbody").evaluate(drawnText))).toEqual([]);
    const overflowing = (all: Element[]) => all.filter((each) => each.scrollWidth > each.clientWidth).length;
    expect(await page.locator("html, #sheet, td").evaluateAll(overflowing)).toBe(0);
    for (const selector of ["#title", "#unverified", "tbody tr"]) {
      const box = await page.locator(selector).first().boundingBox();
      expect(box.y + box.height, selector).toBeLessThan(height);
    }
  });

  test.each(["A4", "Letter"])("on %s, no value breaks, and each page has title, period and rows", async (format) => {
    const before = await page.locator("main").innerHTML();
    const input = await page.pdf({ format, preferCSSPageSize: true });
    // Without -layout, Poppler joins a word that is broken at a hyphen.
    const text = execFileSync("pdftotext", ["-layout", "-", "-"], { input, encoding: "utf8" });
    expect(lacking(words, text)).toEqual([]);
    const sheets = text.split("\f").slice(0, -1);
    expect(sheets.length).toBeGreaterThan(2);
    for (const sheet of sheets) for (const wanted of [TITLE, PERIOD, "INV-2026-"]) expect(sheet).toContain(wanted);
    expect(sheets[0]).toMatch(/Not yet checked.*What to do next.*Nothing has checked it/s);
    expect(text).not.toMatch(/primary|program's word|recorded in \d|\bOther\b/);
    expect(await page.locator("main").innerHTML()).toBe(before);
    expect(complaints).toEqual([]);
  });
});

function wordsIn(value: unknown): string[] {
  return typeof value === "object" ? Object.values(value).flatMap(wordsIn) : (`${value}`.match(/[^\s",[\]]+/g) ?? []);
}

/** The words that the text does not have whole, or not often enough. */
function lacking(words: readonly string[], text: string): string[] {
  const left = wordsIn(text);
  return words.filter((word) => {
    const at = left.indexOf(word);
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
}

/** It runs in the browser. The text has a line end wherever a character is not beside the last. */
function drawnText(root: Element): string {
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  let [text, last] = ["", new DOMRect()];
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    for (let at = 0; at < node.textContent.length; at++) {
      range.setStart(node, at);
      range.setEnd(node, at + 1);
      const box = range.getBoundingClientRect();
      if (Math.abs(box.top - last.top) > 2 || Math.abs(box.left - last.right) > 2) text += "\n";
      text += node.textContent[at];
      last = box;
    }
  }
  return text;
}
