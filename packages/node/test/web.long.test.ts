/** The port for web pages in a real browser: a page of a listed site, and one of another site. */
import { createServer } from "node:http";
import { fileURLToPath } from "node:url";
import { parseCertificate, pemDecode } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { bundleForWeb } from "@sealane/test-support/bundle";
import { chromiumLaunch } from "@sealane/test-support/chromium";
import { base64 } from "@sealane/wire";
import { chromium, type Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { startCluster } from "../src/testing.js";
import { webPort } from "./support.js";

const launch = chromiumLaunch();
const CLIENT = fileURLToPath(new URL("../../client", import.meta.url));

/** Serves an empty page. @returns its origin. */
async function site(): Promise<string> {
  const server = createServer((_, response) => response.setHeader("content-type", "text/html").end("<p>a page"));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close().closeAllConnections());
  const address = server.address();
  return `http://127.0.0.1:${typeof address === "object" ? address?.port : ""}`;
}

/** Makes a client in the page, as the global `client`. */
async function connectIn(page: Page, origin: string, urls: readonly string[]): Promise<void> {
  await page.goto(origin);
  const bundle = await bundleForWeb('export { connect } from "@sealane/client";', CLIENT);
  const module = JSON.stringify(`data:text/javascript,${encodeURIComponent(bundle)}`);
  const options = JSON.stringify({ urls, timeoutMs: 60_000 });
  await page.evaluate(`import(${module}).then(({ connect }) => { globalThis.client = connect(${options}); })`);
}

test("a page of a listed site uses the service, also when a node fails, and other pages cannot", async () => {
  const own = await site();
  const foreign = await site();
  const { web, certificate } = await webPort(own);
  const cluster = await startCluster({ public: true, nodes: 3, web });
  onTestFinished(() => cluster.stop());
  const urls = cluster.nodes.map(({ webAddress }) => `https://${webAddress}`);
  // The browser trusts this key and no other, so not those of the nodes.
  const { spki } = parseCertificate(suite, pemDecode("CERTIFICATE", certificate)).publicKey;
  const trusted = `--ignore-certificate-errors-spki-list=${base64(suite.sha256(spki))}`;
  const browser = await chromium.launch({ ...launch, args: [...(launch?.args ?? []), trusted] });
  onTestFinished(() => browser.close());

  const page = await browser.newPage();
  const session = page.waitForEvent("websocket", { timeout: 0 });
  await connectIn(page, own, urls);
  expect(await page.evaluate("client.put('ship', 1)")).toMatchObject({ status: "committed" });
  expect((await session).url()).toContain(cluster.nodes[0]?.webAddress);

  const other = await browser.newPage();
  await connectIn(other, foreign, urls);
  const code = "then(() => 'done', ({ code }) => code)";
  expect(await other.evaluate(`client.put('ship', 2, { timeoutMs: 2_000 }).${code}`)).not.toBe("done");
  const read = `fetch("${urls[0]}/records/ship").then((answer) => answer.text(), () => "unreadable")`;
  expect([await other.evaluate(read), await page.evaluate(read)]).toEqual([
    "unreadable",
    expect.stringContaining('"value":1'),
  ]);

  await cluster.nodes[0]?.stop();
  expect(await page.evaluate("client.get('ship')")).toMatchObject({ value: 1 });
});
