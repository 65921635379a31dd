/** The simulator's page in a real browser, opened as a file. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { map, type Reader, u64, utf8Text } from "@sealane/kv";
import { defineApp, everyone, write } from "@sealane/node/core";
import { chromiumLaunch } from "@sealane/test-support/chromium";
import { type Browser, chromium, type Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { findFailure } from "../src/index.js";
import { recordedPage } from "../src/recording.js";
import { recordFailure } from "../src/simulation/find-failure.js";

const launch = chromiumLaunch();
const PAGE = new URL("../dist/simulator.html", import.meta.url);
const hits = map("hits", { key: utf8Text, value: u64 });

/** Counts a visit again when a client repeats its request. */
const forgetful = {
  app: defineApp({
    name: "hits",
    endpoints: {
      "POST /hits": write({
        allow: everyone,
        handler(tx) {
          tx.map(hits).put("home", (tx.map(hits).get("home") ?? 0) + 1);
          return {};
        },
      }),
    },
  }),
  workload: () => ({
    next: () => "visit",
    *run() {
      yield { method: "POST", path: "/hits" };
      return "counted";
    },
  }),
  judge(committed: Reader, all: readonly unknown[]) {
    const counted = committed.map(hits).get("home") ?? 0;
    if (counted > all.length) throw new Error(`${all.length} visits were counted as ${counted}`);
  },
  durationMs: 6_000,
  kinds: ["kill", "partition"],
  shrinkRunsMax: 12,
  policy: { inDoubt: "repeat", requestTimeoutMs: 800, thinkMs: [50, 400] },
} as const;

let browser: Browser;
beforeAll(async () => {
  browser = await chromium.launch(launch);
});
afterAll(() => browser?.close());

const open = async (url: string): Promise<Page> => {
  const page = await browser.newPage();
  page.setDefaultTimeout(120_000);
  const complaints: string[] = [];
  page.on("console", (message) => complaints.push(message.text()));
  page.on("pageerror", (error) => complaints.push(error.message));
  onTestFinished(async () => {
    await page.close();
    expect(complaints).toEqual([]);
  });
  await page.goto(url);
  await page.locator(".verdict:is(.good, .bad)").waitFor();
  return page;
};
const current = (page: Page) => page.locator("[aria-current=step]");

test("the keyboard goes through a run, follows a message and removes a fault", async () => {
  const page = await open(PAGE.href);
  const first = await current(page).textContent();
  await page.keyboard.press("ArrowRight");
  expect(await current(page).textContent()).not.toBe(first);
  await page.keyboard.press("ArrowLeft");
  expect(await current(page).textContent()).toBe(first);

  const follow = page.getByRole("button", { name: "Follow this message" });
  while (await follow.isDisabled()) await page.keyboard.press("ArrowRight");
  await follow.press("Enter");
  await page.getByRole("button", { name: "Show all steps" }).press("Enter");

  const faults = page.getByRole("button", { name: /^Remove/ });
  const count = await faults.count();
  await faults.first().press("Enter");
  await faults.nth(count - 1).waitFor({ state: "detached" });
});

test("the link shows the same picture in another window", async () => {
  const page = await open(PAGE.href);
  await page.waitForURL(/#/);
  const before = page.url();
  await page.keyboard.press("ArrowRight");
  await page.waitForURL((url) => url.href !== before);
  const other = await open(page.url());
  expect(await current(other).textContent()).toBe(await current(page).textContent());
  const picture = (one: Page) => one.locator(".run").screenshot({ animations: "disabled" });
  expect((await picture(other)).equals(await picture(page))).toBe(true);
});

test("a failed test opens the user's application at the moment when it failed", async () => {
  const failure = findFailure(forgetful);
  if (failure === undefined) throw new Error("this application counts visits twice");
  const folder = mkdtempSync(join(tmpdir(), "simulator-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "failed.html");
  writeFileSync(file, recordedPage(readFileSync(PAGE, "utf8"), recordFailure(forgetful, failure)));
  const page = await open(`file://${file}`);
  expect(await page.locator(".verdict.bad").textContent()).toMatch(/visits were counted as/);
  expect(await page.getByRole("slider").inputValue()).toBe(await page.getByRole("slider").getAttribute("max"));
  await page
    .getByRole("button", { name: /^Remove/ })
    .first()
    .click();
  await page.getByRole("button", { name: "Put all faults back" }).click();
  await page.locator(".verdict.bad").waitFor();
});

test.each([390, 768, 1_440])("nothing is hard to read or reach at %d pixels", async (width) => {
  const page = await open(PAGE.href);
  await page.setViewportSize({ width, height: 900 });
  await page.addScriptTag({ path: createRequire(import.meta.url).resolve("axe-core/axe.min.js") });
  for (const colorScheme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme });
    const found = await page.evaluate(async () => {
      const { violations } = await (globalThis as unknown as { axe: typeof import("axe-core") }).axe.run();
      return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join()}`);
    });
    expect(found).toEqual([]);
  }
  expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(width);
});
