/** The console of an embedded ledger, with events as a web application writes them. */
import { readFile, rm } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { Decimal } from "@sealane/client";
import { open } from "@sealane/embedded";
import { defineApp, everyone, read } from "@sealane/node";
import { chromiumLaunch } from "@sealane/test-support/chromium";
import { chromium } from "playwright-core";
import { expect, onTestFinished, test, vi } from "vitest";
import { finished, launch } from "./command.js";
import { askConsole, consoleOf, serveConsole } from "./console.js";
import { newDirectory } from "./service.js";

const browserFlags = chromiumLaunch();
/** Set it to a directory to get screenshots. */
const SHOTS = process.env.SEALANE_SHOTS;
const CLUSTER_WORDS = /node|primary|quorum|ballot|governance|majority|127\.0\.0\.1|program's word/i;
const START_MS = Date.parse("2025-11-03T08:00:00Z");
const STEP_MS = 2_831_000;
const UUID = "7c9e6679-7425-40de-944b-e07fc1f90ae7";
const MARKUP = "<img src=x onerror=alert(1)>";
const EVENTS = [
  {
    action: "invoice.approved",
    invoice: UUID,
    total: 112504.5,
    currency: "EUR",
    due: "2025-12-31",
    customer: { name: "Vega Shipping AS", email: "accounts-payable@vega.example" },
  },
  { action: "user.signed-in", email: "grace@example.org", ip: "203.0.113.42", mfa: true, session: UUID, agent: MARKUP },
  {
    action: "payment.refunded",
    amount: new Decimal("-1234567890.123456789012"),
    currency: "NOK",
    payment: 9007199254740993n,
    settled: "2025-11-04T09:30:00+01:00",
    lines: [
      { sku: "A-100", price: 19.99 },
      { sku: "B-2200", price: 112504.5 },
    ],
    card: { brand: "visa", last4: "4242", holder: { country: "NO" } },
    reason:
      "The customer paid 1,250.00 twice, first on 2025-10-28 and again on 2025-10-29, for the order PO-2025-0042.",
  },
];

/** The ledger has 54 events. Ada has 6 of them, and the log `acme/` has 13. */
async function writeLog(folder) {
  let now = START_MS;
  const ledger = await open(folder, { clock: () => now });
  for (let index = 0; index < 54; index += 1) {
    now = START_MS + index * STEP_MS;
    const as = index % 10 === 3 ? "ada" : ["grace@example.org", "adam"][index % 2];
    await ledger.append(EVENTS[index % 3], {
      as,
      tags: [`invoice:${index % 20}`],
      ...(index % 4 === 3 && { prefix: "acme/" }),
    });
  }
  await ledger.put(`acme-2025-11-03T08:00:00.000Z-${UUID}`, EVENTS[0]);
  await ledger.close();
}

/** It runs in the page. @returns short words that span two lines, and boxes that overflow. */
function flaws() {
  const root = document.querySelector("dialog") ?? document.documentElement;
  const found = [root, ...root.querySelectorAll("*:not(.out-of-sight, input, .segments *)")]
    .filter((box) => box.clientWidth > 0 && box.scrollWidth > box.clientWidth)
    .map((box) => `overflow of ${box.tagName}.${box.className}`);
  for (const box of root.querySelectorAll("bdi, time, pre > *, th")) {
    const places = [];
    const texts = document.createTreeWalker(box, NodeFilter.SHOW_TEXT);
    for (let node = texts.nextNode(); node; node = texts.nextNode())
      for (let at = 0; at < node.length; at += 1) places.push([node, at]);
    for (const { 0: word, index } of box.textContent.matchAll(/(?:[\w@.+-]|(?<=\d)[,:](?=\d))+/g)) {
      const range = new Range();
      const [last, at] = places[index + word.length - 1];
      range.setStart(...places[index]);
      range.setEnd(last, at + 1);
      const lines = new Set([...range.getClientRects()].map(({ top }) => Math.round(top)));
      if (word.length <= 36 && lines.size > 1) found.push(word);
    }
  }
  return found;
}

test("a folder opens on its newest events, which stay whole on a phone and on a laptop", async () => {
  const at = await newDirectory();
  const [browser] = await Promise.all([chromium.launch(browserFlags), writeLog(at("ledger"))]);
  onTestFinished(() => browser.close());
  const child = launch(["console", "--data-dir", at("ledger")]);
  const ended = finished(child);
  onTestFinished(() => void child.kill("SIGKILL"));
  const [url, page] = await Promise.all([consoleOf(child), browser.newPage({ timezoneId: "UTC" })]);
  page.setDefaultTimeout(60_000);
  const complaints = [];
  page.on("console", (message) => complaints.push(message.text()));
  page.on("pageerror", (error) => complaints.push(error.message));
  const see = (text) => page.getByText(text).first().waitFor();
  const click = (text) => page.locator("a, button, label", { hasText: text }).first().click();
  const texts = (selector) => page.locator(selector).allTextContents();
  const keys = () => texts(".events .key bdi");
  async function look(name, { withAxe = false } = {}) {
    for (const width of [390, 1_440]) {
      await page.setViewportSize({ width, height: 900 });
      complaints.push(...(await page.evaluate(flaws)).map((flaw) => `${name}, ${width}: ${flaw}`));
      for (const colorScheme of withAxe || SHOTS ? ["dark", "light"] : []) {
        await page.emulateMedia({ colorScheme });
        if (SHOTS) await page.screenshot({ path: join(SHOTS, `folder-${name}-${width}-${colorScheme}.png`) });
        if (!withAxe) continue;
        const { violations } = await page.evaluate('axe.run({ resultTypes: ["violations"], preload: false })');
        const serious = violations.filter(({ impact }) => impact === "serious" || impact === "critical");
        complaints.push(
          ...serious.map(({ id, nodes }) => `${name}, ${width}, ${colorScheme}: ${id}: ${nodes[0].html}`),
        );
      }
    }
    const body = await page.textContent("body");
    expect(body).not.toMatch(CLUSTER_WORDS);
    expect(body).not.toContain("shortened");
  }

  await page.goto(url);
  await expect.poll(keys).toHaveLength(50);
  expect((await keys()).slice(0, 3)).toEqual(["0000000041", "0000000040", "acme/0000000013"]);
  expect(await texts(".side nav a")).toEqual(["Events", "Data", "Endpoints", "Health"]);
  const values = ["112504.5", "-1234567890.123456789012", "9007199254740993", '"4242"', UUID, MARKUP];
  expect(await texts("dd")).toEqual(expect.arrayContaining(values));
  expect(await page.getByText("the program gave the name").count()).toBe(1);
  await see("The ledger takes writes");
  await look("events");
  await click("Show older events");
  await expect
    .poll(async () => (await keys()).slice(50))
    .toEqual(["acme/0000000001", "0000000003", "0000000002", "0000000001"]);

  await page.getByLabel("Tag").fill("invoice:19");
  await page.keyboard.press("Enter");
  await expect.poll(keys).toEqual(["acme/0000000010", "acme/0000000005"]);
  await page.getByLabel("Tag").fill("");
  await page.getByLabel("Caller").fill("ada");
  await page.keyboard.press("Enter");
  await expect.poll(() => texts(".who")).toEqual(Array(6).fill("ada unverified"));
  await page.getByLabel("Log").fill("acme");
  await page.getByLabel("Before").fill("2025-12-01T00:00");
  await Promise.all([page.waitForEvent("download"), click("Get a report of all events")]);
  await see("The period is complete: events 1 to 13, without a gap");
  await look("report");
  await click("Search");
  await page.getByText("The period is complete").waitFor({ state: "detached" });
  expect(page.url()).toMatch(/#\/events\?caller=ada&log=acme&until=2025-12-01/);
  await page.reload();
  await expect.poll(keys).toEqual(["acme/0000000011", "acme/0000000006", "acme/0000000001"]);
  await see("A tag or a caller filters only this list");
  await page.evaluate(`${await readFile(createRequire(import.meta.url).resolve("axe-core/axe.min.js"))}; undefined`);
  await look("ada", { withAxe: true });

  await click("acme/0000000001");
  await click("Get a proof");
  await page.locator("dialog .evidence .tag", { hasText: "Verified" }).waitFor();
  await look("proof");
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });

  await click("Data");
  await see("Key and value");
  expect(await texts("dd")).toEqual(expect.arrayContaining(values));
  expect(await texts(".items bdi")).toEqual(["records"]);
  await look("keys");
  await click("Changes");
  await see("the program gave the name");
  await look("changes");
  await click(`Z-${UUID}`);
  await see("Show the map then");
  await look("history");
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  await page.getByLabel("Caller").fill("ada");
  await page.keyboard.press("Enter");
  await expect.poll(() => texts(".changes td:first-child bdi")).toEqual(Array(6).fill("ada"));
  await click("Health");
  await Promise.all([see("--backup"), see("--checkpoints")]);
  await look("health");

  const plain = await open(at("plain"));
  await plain.put("price", 900);
  await page.goto(await serveConsole(plain));
  await see("price");
  expect(await texts(".side nav a, [role=alert]")).toEqual(["Data", "Endpoints", "Health"]);

  expect(complaints).toEqual([]);
  child.kill("SIGINT");
  // The client would warn there of an option that it does not know.
  expect(await ended).toMatchObject({ code: 0, stderr: "" });
});

test("the server finds events by caller, log and period, and tells of a lost folder", async () => {
  const at = await newDirectory();
  await writeLog(at("ledger"));
  const ledger = await open(at("ledger"));
  const url = await serveConsole(ledger);
  const events = vi.spyOn(ledger, "events");
  const ask = (fields) => askConsole(url, "events", fields);
  const keys = async (fields) => (await ask(fields)).answer.items.map(({ key }) => key.text);
  const time = (index) => new Date(START_MS + index * STEP_MS).toISOString();

  expect(await keys({ caller: "ada", since: time(3), until: time(23) })).toEqual(["0000000011", "acme/0000000001"]);
  expect(events.mock.calls).toMatchObject([[{ caller: "ada", limit: 51 }]]);
  expect(await keys({ prefix: "acme/", next: "acme/0000000002" })).toEqual(["acme/0000000001"]);
  expect((await ask({ since: time(4) })).answer).toMatchObject({ items: { length: 50 }, next: null });
  expect((await ask({ since: time(3) })).answer).toMatchObject({ items: { length: 50 }, next: "0000000004" });
  expect((await ask({ since: "soon" })).problem).toContain("Expected a time");
  expect((await ask({ since: time(2), until: time(1) })).problem).toContain("must begin before its end");

  await rm(at("ledger"), { recursive: true });
  await expect
    .poll(async () => (await askConsole(url, "health")).answer)
    .toMatchObject({
      state: "bad",
      text: "The ledger does not answer",
      detail: expect.stringContaining("was removed"),
    });
});

test("an application's own path /events is no log, and the console does not call it", async () => {
  const at = await newDirectory();
  const handler = vi.fn(() => ({ concerts: [] }));
  const app = defineApp({ name: "tickets", endpoints: { "GET /events": read({ allow: everyone, handler }) } });
  const url = await serveConsole(await open(at("ledger"), { app }));
  expect(await askConsole(url, "outline")).toEqual({ answer: { isFolder: true, hasEvents: false, hasUsers: false } });
  expect(handler).not.toHaveBeenCalled();
});
