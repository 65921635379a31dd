/** The page in a real browser, with real nodes. All buttons are pressed with the keyboard. */
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { chromiumLaunch } from "@sealane/test-support/chromium";
import type { AxeResults } from "axe-core";
import { type Browser, chromium, type Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished } from "vitest";
import { runDemo } from "./built.js";

const launch = chromiumLaunch();
/** A busy machine needs most of it to start a node. */
const WAIT_MS = 240_000;
/** There are fewer places for the focus on the page. */
const TABS_MAX = 400;

const TOUR = ["join", "write", "kill", "wire", "prove", "flip", "show", "cut", "heal", "damage", "stranger"];
const ATTACKS = {
  replay: ["Replay a message", "replayed-counter"],
  sender: ["Forge a sender", "bad-tag"],
  certificate: ["Show a foreign certificate", "certificate-"],
  flip: ["Flip a bit on the wire", /bad-tag|entries-digest/],
  init: ["Replay an old key exchange", "replayed-init"],
  ledger: ["Change a ledger file", /-mismatch|signature/],
  stranger: ["Knock as a stranger", "forbidden"],
} as const;

export let browser: Browser;
let axe = "";

/** The tests of a file share one browser. */
export function useBrowser(): void {
  beforeAll(async () => {
    browser = await chromium.launch(launch);
    axe = await readFile(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
  });
  afterAll(() => browser?.close());
}

/** Starts a pair and opens its page. @returns what the browser complained about. */
export const open = async (width: number): Promise<{ readonly page: Page; readonly complaints: string[] }> => {
  const demo = runDemo(["--port", "0"]);
  onTestFinished(async () => {
    demo.child.kill("SIGTERM");
    await demo.ended;
  });
  const [, url = ""] = await demo.printed(/Open (http:\S+)/);
  const page = await browser.newPage({ viewport: { width, height: 900 }, reducedMotion: "reduce" });
  page.setDefaultTimeout(WAIT_MS);
  const complaints: string[] = [];
  page.on("console", (message) => {
    if (message.type() === "error" || message.type() === "warning") complaints.push(message.text());
  });
  page.on("pageerror", (error) => complaints.push(error.message));
  await page.goto(url);
  await page.locator(".health.good").waitFor();
  return { page, complaints };
};

/** What axe-core finds in both colour schemes. */
export const barriers = async (page: Page): Promise<string[]> => {
  const found: string[] = [];
  for (const colorScheme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme });
    // The page's content security policy forbids inline scripts, but not this.
    const { violations } = await page.evaluate<AxeResults>(`${axe}; axe.run({ resultTypes: ["violations"] })`);
    for (const { id, impact, nodes } of violations) {
      if (impact === "serious" || impact === "critical") found.push(`${colorScheme}: ${id}: ${nodes[0]?.html}`);
    }
  }
  return found;
};

/** Takes the tour, and tries all attacks. */
export async function takeTour(width: number): Promise<void> {
  const { page, complaints } = await open(width);
  expect(await barriers(page)).toEqual([]);
  await focus(page, /^Start: /);
  for (const step of TOUR) {
    await page.keyboard.press("Enter");
    const ended = page.locator(`.tour li[data-step="${step}"]:is([data-state="done"], [data-state="failed"])`);
    await ended.waitFor();
    expect([step, await ended.getAttribute("data-state"), await text(page, ".stage > p")]).toEqual([
      step,
      "done",
      expect.any(String),
    ]);
  }
  // An election may come in between on a busy machine. So only the exchange of keys is certain.
  for (const kind of ["init", "response", "final", "confirm"]) {
    await page.locator(`.diagram [data-step="${kind}"][data-happened="true"]`).waitFor();
  }
  await focus(page, /^init: /);
  await page.keyboard.press("Enter");
  await page.locator(".diagram .parts", { hasText: "endorsed by" }).waitFor();
  await focus(page, /^response: /);
  await page.keyboard.press("Enter");
  await page.locator(".diagram .parts", { hasText: /the classical half.*the post-quantum half.*1,568 B/s }).waitFor();
  await page.locator(".verdict.broken").waitFor();
  expect(await text(page, ".nodes .damage")).toMatch(/^It has repaired ledger_\S+ from /);
  await page.locator(".shown-proof dd", { hasText: "coffee" }).waitFor();
  expect(await barriers(page)).toEqual([]);

  for (const [name, [title, code]] of Object.entries(ATTACKS)) {
    await focus(page, title);
    await page.keyboard.press("Enter");
    const outcome = page.locator(`.outcome[data-attack="${name}"][data-ended="true"]`);
    await outcome.waitFor();
    expect(await outcome.textContent()).toMatch(/^Refused by Node \d/);
    expect(await outcome.locator(".mono").textContent()).toMatch(code);
  }
  // It takes long, so one width is enough.
  if (width === 390) {
    await focus(page, "Put an old disk back");
    await page.keyboard.press("Enter");
    const outcome = await text(page, '.outcome[data-attack="disk"][data-ended="true"]');
    expect(outcome).toMatch(/^Refused by the witness.*refused a checkpoint/);
    await page.locator(".health.good").waitFor();
  }
  expect(await barriers(page)).toEqual([]);
  const isTooWide = await page.evaluate("document.documentElement.scrollWidth > document.documentElement.clientWidth");
  expect(isTooWide).toBe(false);
  expect(complaints).toEqual([]);
  await page.close();
}

/** Presses Tab until a button or link with this name has the focus. */
export const focus = async (page: Page, name: string | RegExp): Promise<void> => {
  for (let tabs = 0; tabs < TABS_MAX; tabs++) {
    const focused = await page.evaluate<string>(
      'document.activeElement?.getAttribute("aria-label") ?? document.activeElement?.textContent ?? ""',
    );
    if (typeof name === "string" ? focused.startsWith(name) : name.test(focused)) return;
    await page.keyboard.press("Tab");
  }
  throw new Error(`the keyboard does not reach ${name}`);
};

export const text = (page: Page, selector: string) => page.locator(selector).textContent();
