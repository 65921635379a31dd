/** `examples/web-log`, as a user builds it and as an auditor checks its report. */
import { cp, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { chromiumLaunch } from "@sealane/tidy/chromium";
import { chromium } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { freePorts } from "../../../packages/node/src/testing.js";
import { packBuilt } from "./built-package.js";
import { npmInstall, ROOT, sh } from "./machine.js";
import { newUser } from "./new-user.js";
import { NEXT_ENV, serving, writeFiles } from "./users-tools.js";

const EXAMPLE = join(ROOT, "examples/web-log");
const today = new Date();
const [from, to] = [-1, 0].map((months) => new Date(Date.UTC(today.getUTCFullYear(), today.getUTCMonth() + months)));

/** Two of its four events lie in last month, at its first and its last moment. */
const EARLIER = `import { open } from "sealane";
  let now = ${from - 1};
  const ledger = await open(process.argv[2], { clock: () => now });
  for (const [index, time] of [now, now + 1, ${to - 1}, ${+to}].entries()) {
    now = time;
    const amount = { total: 112504.5, currency: "EUR" };
    const event = { action: "invoice.approved", invoice: "old-" + index, supplier: "Vega", amount };
    await ledger.append({ ...event, request: crypto.randomUUID() }, { as: index === 1 ? "ada" : "grace" });
  }
  await ledger.close();`;

test("one file of at most twenty lines knows Sealane", async () => {
  expect(await sh("grep -rliE 'sealane|ledger\\.' app next.config.mjs", { cwd: EXAMPLE })).toBe("app/log.ts\n");
  expect((await readFile(join(EXAMPLE, "app/log.ts"), "utf8")).split("\n").length).toBeLessThanOrEqual(20);
});

test("its standalone server logs, shows one user's events, and gives a report that verifies", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-web-log-"));
  onTestFinished(() => rm(dir, { recursive: true, force: true, maxRetries: 5 }));
  const project = await newUser(join(dir, "project"), NEXT_ENV);
  await cp(EXAMPLE, project.cwd, { recursive: true });
  await writeFiles(project.cwd, { "earlier.mjs": EARLIER });
  const [ledger, cwd, report] = ["ledger", "server", "report.html"].map((name) => join(dir, name));
  await npmInstall(await packBuilt(join(dir, "package")), project);
  await sh(`node earlier.mjs ${ledger}`, project);
  await sh("npm run build && cp -r .next/static .next/standalone/.next/", project);
  await cp(join(project.cwd, ".next/standalone"), cwd, { recursive: true, verbatimSymlinks: true });
  expect(await sh("find . -name '*.private.*' -o -name service.pem", { cwd })).toBe("");
  const [port] = await freePorts(1);
  await serving("node server.js", { cwd, env: { PORT: `${port}`, LEDGER: ledger } });

  const browser = await chromium.launch(chromiumLaunch());
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(120_000);
  for (const [user, button] of [
    ["grace", "Approve"],
    ["ada", "Approve"],
    ["ada", "Reject"],
  ]) {
    await page.goto(`http://127.0.0.1:${port}`);
    await page.getByLabel("User").selectOption(user);
    for (const [label, text] of Object.entries({ Invoice: "new", Supplier: "<b>Lyra</b>", Total: "900" }))
      await page.getByLabel(label).fill(text);
    await page.getByRole("button", { name: button }).click();
    await page.getByRole("heading", { name: `events of ${user}` }).waitFor();
  }
  expect(await page.locator("li span").allTextContents()).toEqual([
    "Rejected new of <b>Lyra</b>",
    "Approved new of <b>Lyra</b>",
    "Approved old-1 of Vega",
  ]);

  const [download] = await Promise.all([page.waitForEvent("download"), page.getByText("Last month's report").click()]);
  await download.saveAs(report);
  const asked = `--from ${from.toISOString()} --to ${to.toISOString()} --service-cert ${ledger}/service.pem`;
  const verdict = await sh(`npx sealane verify ${report} --list ${asked} 2>&1`, project);
  expect(verdict).toMatch(/The period is complete: events \d to \d, without a gap/);
  expect(verdict.match(/old-\d/g)).toEqual(["old-1", "old-2"]);
  await page.goto(pathToFileURL(report).href);
  await page.getByText("Not yet checked").first().waitFor();
  await page.locator("input[type=file]").first().setInputFiles(join(ledger, "service.pem"));
  await page
    .getByText(/^The period is complete/)
    .first()
    .waitFor();
});
