/** The page in a real browser, as a file and from a web server. */
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { chromiumLaunch } from "@sealane/test-support/chromium";
import { utf8 } from "@sealane/wire";
import { type Browser, chromium, type Page } from "playwright-core";
import decodeCode from "qr/decode.js";
import { afterAll, beforeAll, expect, test } from "vitest";
import { service, servicePem as stampedPem } from "../../ledger/test/fixture.js";
import { receiptWorld } from "../../ledger/test/receipts.js";
import { policyText } from "../../ledger/test/witness-proof.js";
import { invoices, MARCH } from "./exports.js";
import { packed } from "./forge.js";
import { history } from "./history.js";

const launch = chromiumLaunch();
const PAGE = new URL("../dist/receipt.html", import.meta.url);
const SCALE = 4;
const WIDTHS = [390, 768, 1_440];

let browser: Browser;
const server = createServer((_request, response) => {
  response.setHeader("content-type", "text/html").end(readFileSync(PAGE));
});
let address = "";
beforeAll(async () => {
  browser = await chromium.launch(launch);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const bound = server.address();
  address = typeof bound === "object" ? `http://127.0.0.1:${bound?.port}/` : "";
});
afterAll(async () => {
  await browser?.close();
  server.close();
});

const open = async (url: string): Promise<{ readonly page: Page; readonly complaints: readonly string[] }> => {
  const page = await browser.newPage();
  page.setDefaultTimeout(60_000);
  const complaints: string[] = [];
  page.on("console", (message) => complaints.push(message.text()));
  page.on("pageerror", (error) => complaints.push(error.message));
  await page.goto(url);
  return { page, complaints };
};
const isProven = (page: Page) => page.getByText("Transaction 2.17 is committed").waitFor();

test("the keyboard alone opens the example, and any change is found", async () => {
  const { page, complaints } = await open(fileURLToPath(PAGE).replace(/^/, "file://"));
  for (let tabs = 0; tabs < 3; tabs++) await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await isProven(page);
  await page.getByLabel("Paste a proof").press("End");
  await page.keyboard.press("Backspace");
  await page.getByText("This proves nothing").waitFor();
  expect(complaints).toEqual([]);
  await page.close();
});

test("a phone that reads the QR code opens the same receipt", async () => {
  const { page, complaints } = await open(address);
  await page.getByRole("button", { name: "Show an example" }).click();
  const code = page.getByRole("img", { name: "QR code of the link" });
  await code.waitFor();
  const { width, data } = await code.evaluate((element) => {
    const canvas = element as HTMLCanvasElement;
    const pixels = canvas.getContext("2d")?.getImageData(0, 0, canvas.width, canvas.width).data ?? [];
    return { width: canvas.width, data: [...pixels].filter((_, index) => index % 4 === 0) };
  });
  // A screen shows each module with several pixels.
  const size = SCALE * width;
  const image = new Uint8Array(3 * size * size);
  for (let at = 0; at < size * size; at++) {
    const [row, column] = [Math.floor(at / size / SCALE), Math.floor((at % size) / SCALE)];
    image.fill(data[row * width + column] ?? 0, 3 * at, 3 * at + 3);
  }
  const link = decodeCode({ width: size, height: size, data: image }, { timeLimit: 60_000 });
  expect(link).toMatch(new RegExp(`^${address}#\\d+$`));
  const other = await open(String(link));
  await isProven(other.page);
  expect([...complaints, ...other.complaints]).toEqual([]);
  await page.close();
  await other.page.close();
});

test("files in any order: a receipt, the certificate of the service, and a record", async () => {
  const { page } = await open(address);
  const { receipt, servicePem } = receiptWorld();
  const file = (name: string, content: string) => ({ name, mimeType: "", buffer: Buffer.from(utf8(content)) });
  await page
    .locator("input[type=file]")
    .setInputFiles([
      file("record.txt", "the application says so"),
      file("service.pem", servicePem),
      file("receipt.json", JSON.stringify(receipt(3).json)),
    ]);
  await page.getByText("The record is exactly what was committed").waitFor();
  await page.getByText("This page trusts this service").waitFor();
  await page.close();
});

test("a proof shows what, who and when, from a file and from its link, until a letter changes", async () => {
  const { page, complaints } = await open(address);
  const proof = invoices().proof("records", "invoice-1", { time: MARCH + 60_000 });
  const file = (name: string, content: string) => ({ name, mimeType: "", buffer: Buffer.from(content) });
  await page.locator("input[type=file]").setInputFiles([file("a.json", proof), file("service.pem", stampedPem)]);
  const shown = async (from: Page) => {
    await from.getByText("Transaction 2.3 wrote this value").waitFor();
    return from.locator("sealane-receipt dd").allTextContents();
  };
  const content = ["invoice-1", '{"eur":100}', "records", "ada", "2026-03-01T00:00:00.999Z", "2.3"];
  expect((await shown(page)).slice(0, 6)).toEqual(content);
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.getByRole("button", { name: "Copy the link" }).click();
  await page.getByRole("button", { name: "Copied" }).waitFor();
  const other = await open(await page.evaluate(() => navigator.clipboard.readText()));
  expect((await shown(other.page)).slice(0, 6)).toEqual(content);
  await other.page.getByText("Anybody could have made this").waitFor();
  await page.getByLabel("Paste a proof").fill(proof.replace('"ada"', '"eve"'));
  await page.getByText("This proves nothing").waitFor();
  expect(await page.locator("sealane-receipt dd").count()).toBe(0);
  expect([...complaints, ...other.complaints]).toEqual([]);
  await page.close();
  await other.page.close();
});

test("a policy among the files is checked against the checkpoint in the proof", async () => {
  const { page } = await open(address);
  const { honest, logs } = await history();
  const evidence = honest.find(({ name }) => name === "a change and its caller, recorded");
  const file = (name: string, content: string) => ({ name, mimeType: "", buffer: Buffer.from(content) });
  const proof = file("a.json", await packed(evidence, service, logs.true));
  const input = page.locator("input[type=file]");
  await input.setInputFiles([file("policy.txt", policyText("quorum b")), proof, file("service.pem", stampedPem)]);
  await page.locator(".title.good", { hasText: "(witnessed)" }).waitFor();
  expect(await page.locator("sealane-receipt dd").allTextContents()).toContain('"clerk", "admin"');
  await input.setInputFiles([file("other.txt", policyText("quorum c"))]);
  await page.locator(".title.bad", { hasText: "The witnesses do not confirm this" }).waitFor();
  await page.close();
});

test("files as Windows PowerShell writes them", async () => {
  const { page } = await open(address);
  const { receipt, servicePem } = receiptWorld();
  const file = (name: string, content: string) => ({
    name,
    mimeType: "",
    buffer: Buffer.from(`\uFEFF${content}\r\n`, "utf16le"),
  });
  const input = page.locator("input[type=file]");
  await input.setInputFiles([file("notes.txt", "no receipt")]);
  await page.getByText("None of these files is a receipt").waitFor();
  await input.setInputFiles([
    file("service.pem", `subject=a\n${servicePem}`),
    file("receipt.json", JSON.stringify(receipt(3).json)),
  ]);
  await page.getByText("This page trusts this service").waitFor();
  await page.close();
});

test("a receipt that loads slowly does not replace the result of a newer check", async () => {
  const { page } = await open(address);
  const { receipt, servicePem } = receiptWorld();
  const shown = await page.locator("sealane-receipt").evaluate(
    async (element, { servicePem, proof }) => {
      const loads: ((proof: unknown) => void)[] = [];
      const find = () => new Promise((loaded) => loads.push(loaded));
      const receipt = element as unknown as { show(from: typeof find): Promise<unknown> };
      const older = receipt.show(find);
      element.setAttribute("service", servicePem);
      const newer = receipt.show(find);
      loads.pop()?.(proof);
      await newer;
      for (const load of loads) load(proof);
      await older;
      return element.shadowRoot?.textContent;
    },
    { servicePem, proof: { receipt: JSON.stringify(receipt(3).json) } },
  );
  expect(shown).toContain("This page trusts this service");
  await page.close();
});

test("no result stays while another receipt loads", async () => {
  const { page } = await open(address);
  await page.getByRole("button", { name: "Show an example" }).click();
  await isProven(page);
  await page.route("**/receipt.json", () => undefined); // never answers
  const shown = await page.locator("sealane-receipt").evaluate((element) => {
    element.setAttribute("src", "/receipt.json");
    return element.shadowRoot?.textContent;
  });
  expect(shown).toBe("");
  await page.close();
});

test.each(WIDTHS.flatMap((width) => (["light", "dark"] as const).map((scheme) => ({ width, scheme }))))(
  "nothing is hard to read or reach at $width pixels, $scheme",
  async ({ width, scheme }) => {
    const { page } = await open(address);
    await page.setViewportSize({ width, height: 900 });
    await page.emulateMedia({ colorScheme: scheme });
    await page.getByRole("button", { name: "Show an example" }).click();
    await isProven(page);
    await page.addScriptTag({ path: createRequire(import.meta.url).resolve("axe-core/axe.min.js") });
    const found = await page.evaluate(async () => {
      const { violations } = await (globalThis as unknown as { axe: typeof import("axe-core") }).axe.run();
      return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join()}`);
    });
    expect(found).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    await page.close();
  },
);
