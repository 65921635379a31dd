/**
 * The console and the auditor's report in a browser. `pnpm screenshots` runs this file to renew the
 * pictures of the manual.
 */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { connect } from "@sealane/client";
import { openTemporary } from "@sealane/embedded";
import { json, map, utf8Text } from "@sealane/kv";
import { apiKey, defineApp, role, write } from "@sealane/node";
import { startCluster } from "@sealane/node/testing";
import { chromiumLaunch } from "@sealane/test-support/chromium";
import { parse } from "csv-parse/sync";
import { chromium } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { devUsers, openDevConsole } from "../src/dev-service.js";
import { newDirectory, ok } from "./service.js";

const launch = chromiumLaunch();
const PICTURES = process.env.SEALANE_SCREENSHOTS && fileURLToPath(new URL("../../../docs/images", import.meta.url));
const Invoice = z.object({ supplier: z.string(), total: z.int(), state: z.string() });
const invoices = map("invoices", {
  key: utf8Text,
  value: json(Invoice.parse),
  indexes: { supplier: { key: utf8Text, of: ({ supplier }) => supplier } },
});
const staff = role("clerk", "manager");
const app = defineApp({
  name: "invoices",
  authenticate: [apiKey()],
  inspect: staff,
  browse: staff,
  indexedMaps: [invoices],
  endpoints: {
    "PUT /invoices/:id": write({
      allow: staff,
      body: Invoice,
      handler: (tx, { params, body }) => tx.map(invoices).put(params.id, body),
    }),
  },
});

test("people browse invoices, and get a report", { timeout: 300_000 }, async () => {
  const at = await newDirectory();
  const dir = at("service");
  const users = await devUsers(app, dir, { ada: ["clerk"] });
  expect(Object.keys(users)).toEqual(["ada", "manager"]);
  const cluster = await startCluster({ app, nodes: 1, dir, users });
  const running = await openDevConsole({ warnLine: expect.fail }, { dir, urls: cluster.urls, users }, {});
  const browser = await chromium.launch(launch);
  onTestFinished(() => browser.close().then(running.stop).then(cluster.stop));
  async function put(user, id, supplier, total, state = "submitted") {
    const { urls, serviceCertificate } = cluster;
    const client = connect({ urls, serviceCertificate, headers: () => ({ "x-api-key": users[user].apiKey }) });
    await client.call("PUT /invoices/:id", { params: { id }, body: { supplier, total, state } });
    client.close();
  }
  await put("ada", "2026-001", "Vega Shipping", 900);
  await put("ada", "2026-002", "Altair Paper", 75);
  await put("manager", "2026-001", "Vega Shipping", 900, "approved");
  await put("ada", "2026-003", "Vega Shipping", 1_250);
  await put("ada", "2026-002", "Altair Paper", 57);

  const page = await browser.newPage({ viewport: { width: 1_200, height: 460 } });
  page.setDefaultTimeout(60_000);
  const errors = [];
  page.on("pageerror", (error) => errors.push(error));
  const picture = (name, options) => PICTURES && page.screenshot({ path: join(PICTURES, `${name}.png`), ...options });
  const rows = () =>
    page.locator("tbody tr").evaluateAll((all) => all.map((row) => [...row.children].map((cell) => cell.textContent)));
  const keys = async () => (await rows()).map(([key]) => key);
  async function csv() {
    const downloading = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download CSV" }).click();
    return parse(await readFile(await (await downloading).path()), { bom: true });
  }

  await page.goto(running.url);
  await page.getByRole("link", { name: "Data" }).click();
  await page.locator(".acting", { hasText: "Acting as ada clerk" }).waitFor();
  await expect.poll(keys).toEqual(["2026-001", "2026-002", "2026-003"]);
  expect(await page.locator("th").allTextContents()).toEqual(["Key", "state", "supplier", "total", "Transaction"]);
  expect((await rows())[0].slice(1, 4)).toEqual(["approved", "Vega Shipping", "900"]);
  await picture("console");

  const flags = ["--url", cluster.urls[0], "--service-cert", join(dir, "node0/service.pem")];
  const asAda = [...flags, "--user-api-key", join(dir, "users/ada.key"), "--map", "invoices", "--from", "2020-01-01"];
  await ok(
    "proof",
    "export",
    ...asAda,
    "--record",
    "--title",
    "All invoices",
    "--issuer",
    "Example Ltd",
    "--out",
    at("report.html"),
  );
  await put("ada", "2026-004", "=cmd|' /C calc'!A0", 1);

  // The address has the search and the open key.
  await page.getByLabel("Search in").selectOption("supplier");
  await page.getByLabel("Begins with").fill("Vega");
  await page.getByRole("button", { name: "Search", exact: true }).click();
  await expect.poll(keys).toEqual(["2026-001", "2026-003"]);
  await page.getByRole("button", { name: "2026-001" }).click();
  await page.reload();
  await page.getByRole("heading", { name: "History of 2026-001" }).waitFor();
  await page.getByRole("button", { name: "Get a proof" }).first().click();
  await page.locator(".evidence", { hasText: "Callermanager" }).waitFor();
  await page.keyboard.press("Escape");
  await expect.poll(keys).toEqual(["2026-001", "2026-003"]);
  await page.getByLabel("Begins with").fill("=");
  expect((await csv()).map((row) => row.slice(0, 4))).toEqual([
    ["key", "value.state", "value.supplier", "value.total"],
    ["2026-004", "submitted", "'=cmd|' /C calc'!A0", "1"],
  ]);
  await page.getByLabel("Switch user").selectOption("manager");
  await page.locator(".acting", { hasText: "Acting as manager" }).waitFor();

  await page.goto(pathToFileURL(at("report.html")).href);
  await page.locator("#summary", { hasText: "You have not checked who made this report" }).waitFor();
  await writeFile(at("service.pem"), cluster.serviceCertificate);
  await page.locator("input#certificate").setInputFiles(at("service.pem"));
  await page.locator("#verdict.good #summary", { hasText: "agrees with the issuer's ledger" }).waitFor();
  expect(await page.locator("#name, #issuer").allTextContents()).toEqual(["All invoices", "Issued by Example Ltd"]);
  expect((await rows()).map((row) => row.slice(1, -1)).slice(2)).toEqual([
    ["manager", "2026-001", "approvedwassubmitted", "Vega Shipping", "900"],
    ["ada", "2026-003", "submitted", "Vega Shipping", "1250"],
    ["ada", "2026-002", "submitted", "Altair Paper", "57was75"],
  ]);
  expect((await csv()).at(-1).slice(1, -1)).toEqual(["ada", "2026-002", "submitted", "Altair Paper", "57"]);
  await picture("report", { fullPage: true });

  // After a restore, a reader has several certificates, in one file or in several.
  const other = await openTemporary();
  await other.close();
  await writeFile(at("other.pem"), other.serviceCertificate);
  await writeFile(at("both.pem"), other.serviceCertificate + cluster.serviceCertificate);
  const choose = (...names) => page.locator("input#certificate").setInputFiles(names.map((name) => at(name)));
  await choose("other.pem");
  await page.locator("#verdict.bad", { hasText: "choose all that you have got" }).waitFor();
  for (const [names, signer] of [
    [["other.pem", "service.pem"], "certificate service.pem signed"],
    [["both.pem"], "certificate number 2 of 2 in both.pem signed"],
  ]) {
    await choose(...names);
    await page.locator("#signer", { hasText: signer }).waitFor({ state: "attached" });
    await page.locator("#verdict.good").waitFor();
  }
  expect(errors).toEqual([]);
});
