/** The console in a real browser, on three real nodes with users. No mouse is used. */

import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { mkdir, readdir, readFile, rm, utimes, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { connect } from "@sealane/client";
import { createServiceIdentity, pemEncode } from "@sealane/crypto";
import { nativeSuite } from "@sealane/crypto/native";
import { open } from "@sealane/embedded";
import { chromiumLaunch } from "@sealane/test-support/chromium";
import type { AxeResults } from "axe-core";
import { chromium, type Locator, type Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { startAuthority } from "../../../packages/embedded/test/authority.js";
import { finished, launch } from "./command.js";
import { askConsole, consoleOf, serveConsole } from "./console.js";
import { command } from "./fake-io.js";
import { LISTEN } from "./listen.js";
import { newDirectory, ok, run, threeNodes } from "./service.js";

const APP = ["--app", fileURLToPath(new URL("shipping.js", import.meta.url))];
const browserFlags = chromiumLaunch();
/** Set it to a directory to get screenshots. */
const SHOTS = process.env.SEALANE_SHOTS;
const WAIT_MS = 240_000;
/** There are fewer places for the focus on the page. */
const TABS_MAX = 200;
const HOSTILE = '<img src=x onerror="window.hacked=1"></td><script>window.hacked=1</script>';
const REVERSED = "invoice-\u202efdp.exe";
const VEGA = { ship: "Vega", from: "Rotterdam", to: "Oslo", containers: 12, status: "booked" };

type At = (name: string) => string;

async function startConsole(...flags: readonly string[]) {
  const child = launch(["console", ...flags]);
  const ended = finished(child);
  onTestFinished(() => void child.kill("SIGKILL"));
  return { url: await consoleOf(child), child, ended };
}

/** Backs up a node, and has a witness sign its log. @returns the flags for the console. */
async function safeguard(at: At, dataDir: string): Promise<readonly string[]> {
  const publish = ["checkpoint", "publish", at("log"), "--ledger", dataDir, "--state-dir", at("publisher"), "--json"];
  await expect.poll(async () => (await ok("backup", at("backup"), "--data-dir", dataDir))[0]).toContain("backed up");
  const { key: log } = JSON.parse((await ok(...publish, "--origin", "example.com/shipping"))[0] ?? "");
  const witness = launch([
    "witness",
    "--state-dir",
    at("witness"),
    "--name",
    "w",
    "--log",
    log,
    "--listen",
    "127.0.0.1:0",
    "--json",
  ]);
  onTestFinished(() => void witness.kill("SIGKILL"));
  const [line] = await once(createInterface({ input: witness.stdout ?? process.stdin }), "line");
  const { key, url } = JSON.parse(line);
  await writeFile(at("policy"), `log ${log}\nwitness auditor ${key} ${url}\nquorum auditor\n`);
  await ok(...publish, "--policy", at("policy"));
  return ["--backup", at("backup"), "--checkpoints", at("log"), "--policy", at("policy")];
}

async function newService() {
  const at = await newDirectory();
  const { nodes, member } = await threeNodes(at("node"), ...APP);
  const [{ service, serviceCertificate, dataDir }] = nodes;
  const user = async (id: string, role: string) => {
    await ok("user", "add", id, "--role", role, "--api-key", at(`${id}.key`), ...member, ...service);
    const key = (await readFile(at(`${id}.key`), "utf8")).trim();
    const client = connect({
      urls: nodes.map(({ apiUrl }) => apiUrl),
      serviceCertificate,
      headers: () => ({ "x-api-key": key }),
    });
    onTestFinished(() => client.close());
    const put = (id: string, body: unknown) => client.call("PUT /shipments/:id", { params: { id }, body });
    return { key, client, put, flags: ["--user-api-key", at(`${id}.key`)] };
  };
  const ada = await user("ada", "auditor");
  const bob = await user("bob", "manager");
  await ada.put("order-1001", VEGA);
  await ada.put("gone", VEGA);
  await bob.put("order-1001", { ...VEGA, containers: 14, status: "loaded", seal: "NL-4711" });
  await bob.client.call("DELETE /shipments/gone");
  await Promise.all(
    Array.from({ length: 55 }, (_, index) =>
      ada.put(`order-${1002 + index}`, { ...VEGA, ship: ["Lyra", "Altair", "Mira"][index % 3], containers: index }),
    ),
  );
  await bob.put(HOSTILE, { [HOSTILE]: HOSTILE, long: "x".repeat(9_000) });
  await bob.put(REVERSED, REVERSED);
  // The ballot stays open, because the new member must sign too.
  const { publicKey } = generateKeyPairSync("ec", { namedCurve: "P-384" });
  await writeFile(at("carol.pub.pem"), publicKey.export({ type: "spki", format: "pem" }));
  await ok("member", "add", at("carol.pub.pem"), ...member, ...service);
  return { at, nodes, member, service, ada, bob, places: await safeguard(at, dataDir) };
}

test("the console shows three nodes and their data, and outlives any of them", async () => {
  const { at, nodes, member, service, ada, bob, places } = await newService();
  const running = await startConsole(...service, ...ada.flags, ...places);
  const browser = await chromium.launch(browserFlags);
  onTestFinished(() => browser.close());
  const axe = await readFile(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
  const page = await browser.newPage({ viewport: { width: 1_440, height: 900 }, timezoneId: "Europe/Oslo" });
  page.setDefaultTimeout(WAIT_MS);
  const complaints: string[] = [];
  const received: Promise<string>[] = [];
  page.on(
    "console",
    (message) => void (["error", "warning"].includes(message.type()) && complaints.push(message.text())),
  );
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("response", (response) => received.push(response.text().catch(() => "")));
  const see = (text: string | RegExp) => page.getByText(text).first().waitFor();
  const button = (name: string) => page.getByRole("button", { name }).first();
  const go = (name: string) => press(page, page.getByRole("link", { name }).first());
  const rows = () => page.locator("tbody tr").count();
  const save = async (target: Locator): Promise<string> => {
    const [download] = await Promise.all([page.waitForEvent("download"), press(page, target)]);
    await download.saveAs(at(download.suggestedFilename()));
    return (await ok("verify", at(download.suggestedFilename()), ...nodes[0].trust)).join("\n");
  };
  const look = async (name: string): Promise<void> => {
    for (const width of [390, 1_440]) {
      await page.setViewportSize({ width, height: 900 });
      const overflow =
        "Math.max(...[document.documentElement, ...document.querySelectorAll('dialog, .table')].map((box) => box.scrollWidth - box.clientWidth))";
      expect(await page.evaluate(overflow), `${name} fits into ${width} pixels`).toBe(0);
      for (const colorScheme of ["dark", "light"] as const) {
        await page.emulateMedia({ colorScheme });
        // The page's content security policy forbids inline scripts, but not this.
        const { violations } = await page.evaluate<AxeResults>(
          'axe.run({ resultTypes: ["violations"], preload: false })',
        );
        const serious = violations.filter(({ impact }) => impact === "serious" || impact === "critical");
        complaints.push(
          ...serious.map(({ id, nodes }) => `${name}, ${width}, ${colorScheme}: ${id}: ${nodes[0]?.html}`),
        );
        if (SHOTS !== undefined) await page.screenshot({ path: join(SHOTS, `${name}-${width}-${colorScheme}.png`) });
      }
    }
  };
  if (SHOTS !== undefined) await mkdir(SHOTS, { recursive: true });

  await page.goto(running.url);
  await see("3 of 3 nodes are up");
  expect(page.url()).not.toContain("secret");
  await page.reload();
  await page.evaluate(`${axe}; undefined`);
  await see("Enough witnesses have signed this ledger's history");
  await page.locator("[aria-label=Backup][data-state=good]").waitFor();
  await see("3 of 3 nodes are up");
  await look("health");

  await go("Data");
  await go("shipments");
  await see("1 private map is hidden");
  await expect.poll(rows).toBe(50);
  await see('"invoice-\\u202efdp.exe"');
  await press(page, button(HOSTILE));
  await page
    .getByRole("dialog")
    .getByText(`${JSON.stringify(HOSTILE)}: ${JSON.stringify(HOSTILE)}`)
    .waitFor();
  await look("hostile");
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  await press(page, button("Show more"));
  await expect.poll(rows).toBe(58);
  await type(page, page.getByLabel("Key begins with"), "order-100");
  await expect.poll(rows).toBe(9);
  await look("keys");

  await press(page, button("order-1001"));
  await page.locator("ins", { hasText: '"seal": "NL-4711"' }).waitFor();
  expect(await page.locator("del").allTextContents()).toEqual(['  "containers": 12,', '  "status": "booked",']);
  expect(await save(button("Get a proof"))).toMatch(/Key: order-1001.*Caller: bob/s);
  await page.getByRole("dialog").getByText("wrote this value").waitFor();
  await look("history");
  await press(page, page.getByRole("button", { name: "Show the map then" }).last());
  await see("This is the map as it was");
  await page.getByRole("cell", { name: "12", exact: true }).waitFor();
  expect(await rows()).toBe(1);
  await press(page, button("Back to the present"));
  await expect.poll(rows).toBe(9);

  await press(page, page.getByRole("radio", { name: "Keys" }), "ArrowRight");
  await type(page, page.getByLabel("Caller"), "bob");
  await expect.poll(rows).toBe(4);
  await see("removed");
  await press(page, button("Get a report"));
  await see("Empty the field Caller");
  await page.getByLabel("Caller").clear();
  expect(await save(button("Get a report"))).toContain("The period is complete: 61 changes");
  await page.locator(".evidence .tag.warn", { hasText: "on the operators' word" }).waitFor();
  await press(page, page.getByText("Check a kept file"));
  const kept = (await readdir(at("."))).find((name) => name.startsWith("audit-")) ?? "";
  await page.getByLabel("of any age").setInputFiles(at(kept));
  await see("has confirmed with its current key");
  await look("changes");
  await page.getByLabel(/^Before/).fill("2020-01-01T00:00");
  await press(page, button("Search"));
  await see("No change fits");
  await go("public:seals");
  await page.getByRole("button", { name: "hex 00ff" }).waitFor();

  // The console knows only the address of this node.
  await nodes[0].stop("SIGKILL");
  await go("Health");
  await see("2 of 3 nodes are up. If one more fails, writes wait.");
  await see("Start it again");
  await look("down");

  await go("Governance");
  await see(/This ballot is to add the member [0-9a-f]{64}/);
  await see("2 of 2 decide (now 1 of 1)");
  await page.getByRole("row", { name: "bob manager an API key" }).waitFor();
  await look("governance");

  await page.setViewportSize({ width: 390, height: 900 });
  await go("Endpoints");
  await go("PUT /shipments/{id}");
  await expect.poll(() => page.getByLabel("Body").inputValue()).toBe('{\n  "ship": ""\n}');
  await type(page, page.getByLabel("id", { exact: true }), "a/b?c");
  await see('"status": "committed"');
  expect(await bob.client.call("GET /shipments/:id", { params: { id: "a/b?c" } })).toEqual({ ship: "" });
  await look("endpoints");
  await go("DELETE /shipments/{id}");
  await page.getByRole("heading", { name: "DELETE" }).waitFor();
  await type(page, page.getByLabel("id", { exact: true }), "a/b?c");
  await see("403 forbidden");

  const rest = ["--url", nodes[1].apiUrl, ...nodes[0].trust];
  const asMember = (await startConsole(...rest, ...member)).url;
  expect((await askConsole(asMember, "maps")).answer?.hidden).toBe(2);
  expect((await askConsole(asMember, "keys", { map: "shipments" })).problem).toContain("`browse` in `defineApp`");
  expect((await askConsole(asMember, "backup")).answer).toMatchObject({ state: "unknown" });
  const asBob = (await startConsole(...rest, ...bob.flags)).url;
  expect((await askConsole(asBob, "health")).answer?.detail).toContain("Start the console with `--member-key`");
  expect(await command(["console", ...rest])).toMatchObject({
    code: 1,
    err: expect.stringContaining("A member adds --member-key"),
  });

  await nodes[1].stop("SIGKILL");
  await see("Writes do not commit");
  await nodes[2].stop("SIGKILL");
  await see("No node answers");
  expect(await page.evaluate("window.hacked")).toBeUndefined();
  expect(complaints).toEqual([]);
  expect((await Promise.all(received)).join()).not.toMatch(new RegExp(`${ada.key}|a private price`));

  running.child.kill("SIGINT");
  expect(await running.ended).toMatchObject({ code: 0, stderr: "" });
  await see("Check that its command still runs");
});

test("another site in the browser can neither use nor frame the console", async () => {
  const at = await newDirectory();
  const node = await run(at("node"), "start", ...LISTEN);
  const { url } = await startConsole(...node.service);
  const { origin, hash } = new URL(url);
  const cookies: unknown[] = [];
  const site = createServer((request, response) => {
    cookies.push(request.headers.cookie);
    response.setHeader("content-type", "text/html").end(`<iframe src="${url}"></iframe>`);
  }).listen(0, "127.0.0.1");
  await once(site, "listening");
  onTestFinished(() => void site.close());
  const browser = await chromium.launch(browserFlags);
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(WAIT_MS);
  await page.goto(origin);
  await page.getByText("This console is locked").waitFor();
  await page.goto(url);
  await page.getByText("Writes commit").first().waitFor();

  await page.goto(`http://127.0.0.1:${(site.address() as AddressInfo).port}`);
  expect(await page.frames()[1]?.locator("#app").count()).toBe(0);
  const body = JSON.stringify({ endpoint: "PUT /records/{key}", "path.key": "k", body: '{"value":1}' });
  const send = (more: object) =>
    page.evaluate(
      `fetch("${origin}/api/call", ${JSON.stringify({ method: "POST", body, ...more })}).then(() => "sent", () => "blocked")`,
    );
  expect(await send({ headers: { authorization: hash.replace("#secret=", "Bearer ") } })).toBe("blocked");
  await send({ mode: "no-cors", credentials: "include" });
  await expect(node.client.get("k")).rejects.toMatchObject({ code: "not-found" });
  expect(await page.evaluate("localStorage.length")).toBe(0);
  expect(new Set(cookies)).toEqual(new Set([undefined]));
  expect((await askConsole(url, "call", JSON.parse(body))).answer?.isSuccess).toBe(true);
});

test("a service gets the section Events with its first event", async () => {
  const at = await newDirectory();
  const node = await run(at("node"), "start", ...LISTEN);
  const { url } = await startConsole(...node.service);
  const browser = await chromium.launch(browserFlags);
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(WAIT_MS);
  await page.goto(url);
  await page.getByRole("heading", { name: "Nodes" }).waitFor();
  expect(await page.getByRole("link").allTextContents()).toEqual(["Health", "Data", "Governance", "Endpoints"]);
  await node.client.append(VEGA);
  await press(page, page.getByRole("link", { name: "Events" }));
  await page.getByText("Rotterdam").waitFor();
  await page.setViewportSize({ width: 390, height: 900 });
  expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
  await press(page, page.getByRole("button", { name: "Filter or report" }));
  await press(page, page.getByRole("button", { name: "Get a report" }));
  await page.getByText("The period is complete: event 1, without a gap").waitFor();
});

test("a late or missing backup and the files of another service do not count as healthy", async () => {
  const at = await newDirectory();
  const [own, other] = await Promise.all([run(at("own"), "start", ...LISTEN), run(at("other"), "start", ...LISTEN)]);
  const places = await safeguard(at, own.dataDir);
  for (const { client } of [own, other]) for (const key of "abcde") await client.put(key, 1);
  const [right, wrong] = await Promise.all([
    startConsole(...own.service, ...places),
    startConsole(...other.service, ...places),
  ]);
  const state = async ({ url }: { url: string }, name: "backup" | "witnesses") =>
    (await askConsole(url, name)).answer?.state;
  expect([await state(right, "backup"), await state(right, "witnesses")]).toEqual(["good", "good"]);
  expect([await state(wrong, "backup"), await state(wrong, "witnesses")]).toEqual(["unknown", "bad"]);
  for (const name of await readdir(at("backup/ledger"))) await utimes(at(`backup/ledger/${name}`), 1, 1);
  expect(await state(right, "backup")).toBe("warn");
  await rm(at("backup"), { recursive: true });
  const note = await readFile(at("log/checkpoint"), "utf8");
  await writeFile(at("log/checkpoint"), note.replace(/^— w .*\n/m, ""));
  expect([await state(right, "backup"), await state(right, "witnesses")]).toEqual(["bad", "bad"]);
});

test("a member's console outlives a new service key, and a certificate lets a user see data", async () => {
  const at = await newDirectory();
  const { nodes, member } = await threeNodes(at("node"), ...APP);
  const [{ service, trust }] = nodes;
  const times = { notBefore: new Date(Date.now() - 60_000), notAfter: new Date(Date.now() + 86_400_000) };
  const { certificate, keyPair } = createServiceIdentity(nativeSuite, { name: "eve", ...times });
  await writeFile(at("eve.pem"), pemEncode("CERTIFICATE", certificate));
  await writeFile(at("eve.key"), pemEncode("PRIVATE KEY", nativeSuite.exportPrivateKey(keyPair.privateKey)), {
    mode: 0o600,
  });
  await ok("user", "add", "eve", "--role", "auditor", "--certificate", at("eve.pem"), ...member, ...service);
  const asMember = (await startConsole(...service, ...member)).url;
  const proof = ["--client-cert", at("eve.pem"), "--client-key", at("eve.key")];
  const asEve = (await startConsole("--url", nodes[1].apiUrl, ...trust, ...proof)).url;
  const health = async (url: string) => (await askConsole(url, "health")).answer;

  await expect.poll(() => health(asEve)).toMatchObject({ detail: expect.stringContaining("3 of 3 nodes are up") });
  const put = { endpoint: "PUT /shipments/{id}", "path.id": "k", body: "1" };
  expect((await askConsole(asEve, "call", put)).answer?.isSuccess).toBe(true);
  expect((await askConsole(asEve, "call", { ...put, body: "{" })).problem).toContain("The body must be JSON");
  expect((await askConsole(asEve, "call", { endpoint: "POST /governance/ballots" })).problem).toContain(
    "no such endpoint",
  );
  const [change] = (await askConsole(asEve, "changes", { map: "shipments" })).answer?.items ?? [];
  expect(change?.caller?.text).toBe("eve");
  const keysAt = async (ms: number) =>
    (await askConsole(asEve, "keys", { map: "shipments", at: new Date(ms).toISOString() })).answer?.items.length;
  expect([await keysAt(Number(change?.time) - 1), await keysAt(Number(change?.time))]).toEqual([0, 1]);

  await ok("rotate-service-key", ...member, ...service);
  await expect.poll(() => readFile(trust[1] ?? "", "utf8")).not.toBe(nodes[0].serviceCertificate);
  await expect.poll(() => health(asMember), { interval: 500 }).toMatchObject({ state: "good", warnings: [] });
  const subject = { map: "shipments", key: change?.changes[0]?.key.id, at: change?.txId };
  await expect
    .poll(async () => (await askConsole(asEve, "proof", subject)).answer?.isWhole, { interval: 500 })
    .toBe(true);
});

test("a folder's report has its time stamps, and a client without `report` gets a file too", async () => {
  const at = await newDirectory();
  const authority = await startAuthority(at("tsa"));
  const writer = await open(at("ledger"), { checkpoints: { timestamp: authority.url } });
  await writer.append(VEGA);
  await writer.close();
  async function check(name: string, lacks: object, ...flags: string[]) {
    const url = await serveConsole(
      Object.assign(await open(at("ledger"), { checkpoints: { timestamp: authority.url } }), lacks),
    );
    const { answer } = await askConsole(url, "audit", { map: "records" });
    expect(JSON.stringify(answer?.parts).includes("has time stamps")).toBe(flags.length > 0);
    await writeFile(at(name), answer?.content ?? "");
    return (await ok("verify", at(name), "--service-cert", at("ledger/service.pem"), ...flags)).join("\n");
  }
  const [stamped, plain] = await Promise.all([
    check("stamped.html", {}, "--timestamp-ca", at("tsa/root.pem")),
    check("plain.html", { report: undefined, events: undefined }),
  ]);
  expect(stamped).toMatch(/event 1, without a gap.*with time stamps/);
  expect(plain).toContain("The period is complete: event 1, without a gap");
});

/** Moves the focus there with the Tab key. */
async function reach(page: Page, target: Locator): Promise<void> {
  await target.waitFor();
  // Positive if the target comes after the focus.
  const side = () =>
    target.evaluate((element) => {
      const { activeElement } = element.ownerDocument;
      return element === activeElement ? 0 : (activeElement.compareDocumentPosition(element) & 4) - 2;
    });
  for (let presses = 0; presses < TABS_MAX; presses += 1) {
    const where = await side();
    if (where === 0) return;
    await page.keyboard.press(where > 0 ? "Tab" : "Shift+Tab");
  }
  throw new Error(`the keyboard does not reach ${target}`);
}

async function press(page: Page, target: Locator, key = "Enter"): Promise<void> {
  await reach(page, target);
  await page.keyboard.press(key);
}

async function type(page: Page, target: Locator, text: string): Promise<void> {
  await reach(page, target);
  await page.keyboard.type(`${text}\n`);
}
