/** `examples/web-log`, as a user builds it and as an auditor checks its report. */
import { cp, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { chromiumLaunch } from "@sealane/test-support/chromium";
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
const EARLIER = `import { writeFileSync } from "node:fs";
  import { conceal, open } from "sealane";
  let now = ${from - 1};
  const ledger = await open(process.argv[2], { clock: () => now });
  const users = [{ name: "Grace Hopper", id: "user-5be1c07a94d2" }, { name: "Ada Lovelace", id: "user-0c47f9e2a8b3" }];
  const rows = [];
  for (const [index, time] of [now, now + 1, ${to - 1}, ${+to}].entries()) {
    now = time;
    const amount = { total: 112504.5, currency: "EUR" };
    const event = { action: "invoice.approved", invoice: "old-" + index, supplier: "Vega", amount };
    const { name, id } = users[index === 1 ? 1 : 0];
    const { row, details } = conceal({ name, address: "192.0.2." + index });
    rows.push({ ...row, id });
    await ledger.append({ ...event, details }, { as: id });
  }
  writeFileSync(process.argv[3], JSON.stringify({ users, rows }));
  await ledger.close();`;

const BACKUP = `import { open } from "sealane";
  await (await open(process.argv[2], { backup: process.argv[3] })).close();`;

test("one file of at most twenty lines knows Sealane", async () => {
  expect(await sh("grep -rliE 'sealane|ledger\\.' app next.config.mjs", { cwd: EXAMPLE })).toBe("app/log.ts\n");
  expect((await readFile(join(EXAMPLE, "app/log.ts"), "utf8")).split("\n").length).toBeLessThanOrEqual(20);
});

test("its standalone server logs, shows one user's events, forgets her, and gives a report that verifies", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-web-log-"));
  onTestFinished(() => rm(dir, { recursive: true, force: true, maxRetries: 5 }));
  const project = await newUser(join(dir, "project"), NEXT_ENV);
  await cp(EXAMPLE, project.cwd, { recursive: true });
  await writeFiles(project.cwd, { "earlier.mjs": EARLIER });
  const [ledger, cwd, report, people] = ["ledger", "server", "report.html", "people.json"].map((name) =>
    join(dir, name),
  );
  await npmInstall(await packBuilt(join(dir, "package")), project);
  await sh(`node earlier.mjs ${ledger} ${people}`, project);
  await sh("npm run build && cp -r .next/static .next/standalone/.next/", project);
  await cp(join(project.cwd, ".next/standalone"), cwd, { recursive: true, verbatimSymlinks: true });
  expect(await sh("find . -name '*.private.*' -o -name service.pem", { cwd })).toBe("");
  const [port] = await freePorts(1);
  await serving("node server.js", { cwd, env: { PORT: `${port}`, LEDGER: ledger, PEOPLE: people } });

  const browser = await chromium.launch(chromiumLaunch());
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(120_000);
  for (const [user, button] of [
    ["Grace Hopper", "Approve"],
    ["Ada Lovelace", "Approve"],
    ["Ada Lovelace", "Reject"],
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

  await page.getByRole("button", { name: "Forget this user" }).click();
  await page.getByText("There are none yet").waitFor();
  expect(await readFile(people, "utf8")).not.toContain("Lovelace");

  const [download] = await Promise.all([page.waitForEvent("download"), page.getByText("Last month's report").click()]);
  await download.saveAs(report);
  const asked = `--from ${from.toISOString()} --to ${to.toISOString()} --service-cert ${ledger}/service.pem`;
  const verdict = await sh(`npx sealane verify ${report} --list --details ${asked} 2>&1`, project);
  expect(verdict).toMatch(/The period is complete: events \d to \d, without a gap; details of 1 shown, 1 erased/);
  expect(verdict.match(/old-\d/g)).toEqual(["old-1", "old-2"]);
  await page.goto(pathToFileURL(report).href);
  await page.getByText("Not yet checked").first().waitFor();
  await page.locator("input[type=file]").first().setInputFiles(join(ledger, "service.pem"));
  await page
    .getByText(/^The period is complete/)
    .first()
    .waitFor();
  const cells = await page.locator("td[data-label=Details]").allInnerTexts();
  expect(cells).toEqual([
    expect.stringMatching(/^erased\s*by "privacy-office" \(unverified\) at \d{4}-/i),
    expect.stringMatching(/^name: Grace Hopper\s+address: 192\.0\.2\.2$/),
  ]);

  // The ledger is encrypted, so only its decrypted entries show what it has ever held.
  const backup = join(dir, "backup");
  await writeFiles(project.cwd, { "backup.mjs": BACKUP });
  await sh(`node backup.mjs ${ledger} ${backup}`, project);
  await sh(
    `npx sealane ledger recover-secrets ${backup} --encryption-key ${ledger}/recovery-key.pem --out secrets.json`,
    project,
  );
  for (const place of [ledger, backup]) {
    const entries = await sh(`npx sealane ledger show ${place} --secrets secrets.json --json`, project);
    const decoded = entries
      .match(/[\w+/]{8,}/g)
      .flatMap((word) => [Buffer.from(word, "base64"), Buffer.from(word.replace(/^0x/, ""), "hex")]);
    const text = [entries, ...decoded].join("\n");
    const found = ["old-1", "user-0c47f9e2a8b3", "privacy-office", "Lovelace", "Hopper", "192.0.2."];
    expect(
      found.map((each) => text.includes(each)),
      place,
    ).toEqual([true, true, true, false, false, false]);
  }
});
