/** Builds the site, follows every link on it, and runs every simulation. */
import { execFile } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { chromiumLaunch } from "@sealane/test-support/chromium";
import { chromium, type FrameLocator } from "playwright-core";
import { beforeAll, expect, onTestFinished, test } from "vitest";

const folder = fileURLToPath(new URL("..", import.meta.url));
const site = join(folder, ".vitepress/dist");
/** The pages by their addresses. */
let text: ReadonlyMap<string, string>;

beforeAll(async () => {
  const run = promisify(execFile);
  const bin = (name: string) => join(folder, "node_modules/.bin", name);
  await run(bin("typedoc"), ["--logLevel", "Error"], { cwd: folder });
  await run(bin("vitepress"), ["build"], { cwd: folder }); // fails when a page does not exist
  const pages = readdirSync(site, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".html"));
  text = new Map(pages.map((name) => [`/${name}`, readFileSync(join(site, name), "utf8")]));
});

test("all links lead somewhere, and no page needs another server", () => {
  const broken: string[] = [];
  for (const [page, html] of text) {
    for (const [, href = ""] of html.matchAll(/<a [^>]*href="([^"]+)"/g)) {
      const { origin, pathname, hash } = new URL(href.replaceAll("&amp;", "&"), `http://site${page}`);
      if (origin !== "http://site") continue;
      const file = decodeURI(pathname.replace(/\/$/, "/index.html"));
      const anchor = decodeURIComponent(hash.slice(1));
      const isThere = existsSync(join(site, file)) && (anchor === "" || text.get(file)?.includes(`id="${anchor}"`));
      if (!isThere) broken.push(`${page}: ${href}`);
    }
    const foreign = html.match(/<(script|link|img)[^>]+(src|href)="https?:[^"]+/);
    if (foreign) broken.push(`${page} loads ${foreign[0]}`);
  }
  expect(broken).toEqual([]);
  expect(text.get("/reference/@sealane/client.html")).toContain("connect");
});

test("the reference has no deprecated names, and has moved ones in their current place", () => {
  // The notes on releases are not generated, and list the deprecated names on purpose.
  const reference = [...text].filter(([page]) => page.startsWith("/reference/") && page !== "/reference/releases.html");
  expect(
    reference.filter(([, html]) => /id="deprecated|createClient|KitOptions/.test(html)).map(([page]) => page),
  ).toEqual([]);
  expect(text.get("/reference/@sealane/ledger.html")).not.toContain('id="encodesnapshot"');
  expect(text.get("/reference/@sealane/ledger/snapshot.html")).toContain('id="encodesnapshot"');
});

test("the reference lists the core first, then the building blocks, and nothing internal", () => {
  const ranks = JSON.parse(readFileSync(join(folder, "ranks.json"), "utf8"));
  const page = readFileSync(join(folder, "reference/README.md"), "utf8");
  const [core, blocks] = page.split("## Building blocks").map((part) => part.match(/(?<=^- \[)[^\]]+/gm));
  expect(core).toEqual(ranks.core);
  expect(ranks["building block"]).toEqual(expect.arrayContaining(blocks ?? []));
  expect(blocks).toContain("@sealane/consensus");
});

/** Puts a line before another one in the application. */
const insert = (line: string, before: string) => async (frame: FrameLocator) => {
  const application = frame.getByRole("textbox", { name: "Application" });
  await frame.getByText("Change the application").press("Enter");
  await application.fill((await application.inputValue()).replace(before, `${line}\n${before}`));
  await frame.getByRole("button", { name: "Run" }).press("Enter");
};

/**
 * The result that the text below each simulation promises, and how a reader can mend the
 * application.
 */
const SIMULATIONS = [
  {
    page: "/applications.html",
    found: "ada has more than all transfers together",
    mend: insert("if (tx.map(transfers).has(id)) return;", "tx.map(transfers).put(id, 10);"),
  },
  {
    page: "/reference/simulator.html",
    found: "nothing was written for four seconds",
    mend: (frame: FrameLocator) =>
      frame
        .getByRole("button", { name: /^Remove/ })
        .first()
        .press("Enter"),
  },
  {
    page: "/examples/locks/",
    found: "an old report has replaced a newer one",
    mend: insert(
      'if (token < newest) throw new RequestError("conflict", "Somebody else has the lock by now.");',
      'tx.map(numbers).put("report", token);',
    ),
  },
];

test("this file knows every simulation", () => {
  const all = [...text.values()].flatMap((html) => html.match(/<details class="simulation"/g) ?? []);
  expect(all).toHaveLength(SIMULATIONS.length);
});

const launch = chromiumLaunch();
test.each(SIMULATIONS)(
  "the simulation on $page finds that $found, until a reader mends it",
  async ({ page: address, found, mend }) => {
    const browser = await chromium.launch(launch);
    onTestFinished(() => browser.close());
    const page = await browser.newPage({ viewport: { width: 390, height: 844 }, colorScheme: "dark" });
    page.setDefaultTimeout(300_000);
    const complaints: string[] = [];
    page.on("pageerror", ({ message }) => complaints.push(message));
    const loaded: string[] = [];
    await page.route("**", (route) => {
      const { pathname } = new URL(route.request().url());
      loaded.push(pathname);
      return route.fulfill({ path: join(site, pathname.replace(/\/$/, "/index.html")) });
    });
    await page.goto(`http://localhost${address}`);
    expect(loaded).not.toContain("/simulator.html");

    const simulation = page.locator(`xpath=//p[code[.="${found}"]]/preceding-sibling::details[1]`);
    await simulation.locator("summary").press("Enter");
    const frame = simulation.locator("iframe").contentFrame();
    await frame.locator(".verdict.bad", { hasText: found }).waitFor();
    await mend(frame);
    await frame.locator(".verdict.good").waitFor();
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
    expect(complaints).toEqual([]);
  },
);
