import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { browser, focus, open, useBrowser } from "./page.js";

useBrowser();

test("a pair that loses a node says so, and a waiting write commits later", async () => {
  const { page, complaints } = await open(1_440);
  await focus(page, "Kill Node 1");
  await page.keyboard.press("Enter");
  await page.locator(".health.bad", { hasText: "No quorum: 1 of 2 nodes since" }).waitFor();
  await page.locator("input[name=key]").fill("waits");
  await page.keyboard.press("Enter");
  await page.locator('[data-write="waits"]', { hasText: "No quorum" }).waitFor();
  await focus(page, "Start Node 1");
  await page.keyboard.press("Enter");
  await page.locator(".health.good").waitFor();

  await page.locator("input[name=key]").fill("later");
  await page.keyboard.press("Enter");
  await page.locator('[data-write="later"][data-state="committed"]').waitFor();

  // The receipt opens in a page that checks it without any node.
  const opened = page.context().waitForEvent("page");
  await focus(page, "Receipt");
  await page.keyboard.press("Enter");
  const receipt = await opened;
  receipt.on("console", (message) => complaints.push(message.text()));
  await receipt.locator("sealane-receipt .title.open").waitFor();
  await receipt.close();

  // The proof shows the content. The report has it too, and opens from disk.
  await page.locator('[data-write="later"]').getByRole("link", { name: "Proof" }).press("Enter");
  await page.locator(".shown-proof .title.good").waitFor();
  const [key, value, , , time] = await page.locator(".shown-proof dd").allTextContents();
  expect([key, value, time]).toEqual(["later", '"Hello from the harbour"', expect.stringMatching(/^\d{4}-.*T.*Z$/)]);
  const downloading = page.waitForEvent("download");
  await focus(page, "Download all changes");
  await page.keyboard.press("Enter");
  const download = await downloading;
  const saved = `${await download.path()}.html`;
  await download.saveAs(saved);
  const file = await browser.newPage({ offline: true });
  await file.goto(pathToFileURL(saved).href);
  await file.locator("#verdict.open").waitFor();
  expect(await file.locator("tbody tr").last().textContent()).toContain(
    `${time.replace("T", " ").replace("Z", "")}ada${key}${value}`,
  );
  await page.frameLocator("iframe").getByRole("cell", { name: key }).waitFor();
  await file.close();

  // A page that is opened later shows the exchange too. Playing it again makes a new one.
  const diagram = page.locator(".diagram");
  const before = await diagram.getAttribute("data-meeting");
  await focus(page, /play it again$/);
  await page.keyboard.press("Enter");
  await page.locator(`.diagram:not([data-meeting="${before}"]) [data-step="confirm"][data-happened="true"]`).waitFor();
  expect(complaints).toEqual([]);
  await page.close();
});
