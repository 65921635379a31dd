/** The client in a real browser, which has only `WebSocket` and `fetch`. */
import { fileURLToPath } from "node:url";
import { bundleForWeb } from "@sealane/test-support/bundle";
import { chromiumLaunch } from "@sealane/test-support/chromium";
import { SESSION_PATH } from "@sealane/wire/session";
import { chromium } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { answering, type FakeNode, fakeNode } from "./session-server.js";

const launch = chromiumLaunch();
const RECORD = { key: "k", value: 1, txId: "2.3" };
/** Two calls that start together, in a page of the node. */
const PAGE = `
  import { connect } from "@sealane/client";
  const client = connect({ urls: [location.origin] });
  export default await Promise.all([client.get("k"), client.get("k")]);
`;

/** Opens a page of this node and returns what the code exports. */
async function inBrowser({ url }: FakeNode): Promise<unknown> {
  const browser = await chromium.launch(launch);
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ ignoreHTTPSErrors: true });
  await page.goto(url);
  const bundle = await bundleForWeb(PAGE, fileURLToPath(new URL("..", import.meta.url)));
  return page.evaluate(
    `import("data:text/javascript," + ${JSON.stringify(encodeURIComponent(bundle))}).then((all) => all.default)`,
  );
}

test("a page sends all calls over one session", async () => {
  const messages: number[] = [];
  const answer = answering(() => RECORD);
  const node = await fakeNode({
    plain: () => "a page",
    session: (message, socket) => {
      if (message.type === "calls") messages.push(message.calls.length);
      answer(message, socket);
    },
  });
  expect(await inBrowser(node)).toEqual([RECORD, RECORD]);
  expect(messages).toEqual([2]);
});

test("a page uses fetch where sessions are refused", async () => {
  const node = await fakeNode({ plain: ({ path }) => (path === "/records/k" ? RECORD : {}) });
  expect(await inBrowser(node)).toEqual([RECORD, RECORD]);
  expect(node.requests).toContain(`GET ${SESSION_PATH}`);
});
