/** Checks true and changed files of a real service with nothing but `@sealane/verify`. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { chromiumLaunch } from "@sealane/test-support/chromium";
import { chromium } from "playwright-core";
import { expect, onTestFinished } from "vitest";
import { type Shell, sh, start } from "./machine.js";

const EXPECTED = "receipt proven, proof proven, audit-file proven, proof refused, audit-file refused";

/** @param operator - Has the command. @param vite - The path of that program. */
export async function runVerifier(auditor: Shell, operator: Shell, vite: string): Promise<void> {
  const told = start("sealane start --public --data-dir verified --node 127.0.0.1:0 --api 127.0.0.1:0", operator);
  const [, url] = await told(/clients: +(\S+)/);
  const env = { ...operator.env, SEALANE_URL: url, SEALANE_SERVICE_CERT: "verified/service.pem" };
  const run = (line: string) => sh(`sealane ${line}`, { ...operator, env });
  const [txId] = (await run("put invoice-1 900")).split(" ");
  await run("proof export --from 2020-01-01 --out verified.html");
  const read = (name: string) => readFile(join(operator.cwd, name), "utf8");
  const shown = [await run("proof get invoice-1"), await read("verified.html")];
  const files = [
    await run(`receipt get ${url} ${txId}`),
    ...shown,
    ...shown.map((text) => text.replace('"900"', '"100"')),
  ];
  const program = `import { verify } from "@sealane/verify";
    const serviceCertificate = ${JSON.stringify(await read("verified/service.pem"))};
    Promise.all(${JSON.stringify(files)}.map((file) => verify(file, { serviceCertificate }))).then((verdicts) =>
      console.log(verdicts.map(({ kind, result }) => kind + " " + result).join(", ")));`;
  await writeFile(join(auditor.cwd, "check.mjs"), program);
  expect(await sh("node check.mjs", auditor)).toBe(`${EXPECTED}\n`);

  const launch = chromiumLaunch();
  const build = { lib: { entry: "check.mjs", formats: ["iife"], name: "check", fileName: "check" } };
  await writeFile(join(auditor.cwd, "vite.config.mjs"), `export default ${JSON.stringify({ build })};`);
  await sh(`${vite} build`, auditor);
  await writeFile(join(auditor.cwd, "page.html"), '<meta charset="utf-8"><script src="dist/check.iife.js"></script>');
  const browser = await chromium.launch(launch);
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ offline: true });
  const printed = page.waitForEvent("console", { timeout: 300_000 });
  await page.goto(pathToFileURL(join(auditor.cwd, "page.html")).href);
  expect((await printed).text()).toBe(EXPECTED);
}
