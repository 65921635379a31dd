import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { readFile, rm, writeFile } from "node:fs/promises";
import type { AddressInfo } from "node:net";
import { createServer } from "node:net";
import { fileURLToPath } from "node:url";
import { connect } from "@sealane/client";
import { expect, onTestFinished, test } from "vitest";
import { finished, launch } from "./command.js";
import { askConsole, consoleOf } from "./console.js";
import { moduleDirectory } from "./fake-io.js";

const CONSENTS = fileURLToPath(new URL("consents.js", import.meta.url));

function appSaying(text: string): string {
  return `import { defineApp, everyone, read } from "@sealane/node";
export default defineApp({ name: "hello", endpoints: { "GET /hello": read({ allow: everyone, handler: () => "${text}" }) } });
`;
}

test("dev runs an application, and starts it again when its file changes", async () => {
  const dir = await moduleDirectory();
  onTestFinished(() => rm(dir, { recursive: true }));
  await writeFile(`${dir}/app.js`, appSaying("Hello"));
  const child = launch(["dev", `${dir}/app.js`, "--nodes", "2", "--curve", "P-384", "--dir", `${dir}/data`]);
  const ended = finished(child);
  onTestFinished(async () => {
    child.kill("SIGTERM");
    await ended;
  });
  let output = "";
  child.stdout?.on("data", (chunk) => {
    output += String(chunk);
  });
  const runs = (): number => output.split("hello runs.").length - 1;
  await expect.poll(runs).toBeGreaterThan(0);
  const urls = [...output.matchAll(/^node \d: (.+)$/gm)].map(([, url = ""]) => url);
  const serviceCertificate = await readFile(`${dir}/data/node0/service.pem`, "utf8");
  expect(new X509Certificate(serviceCertificate).publicKey.asymmetricKeyDetails?.namedCurve).toBe("secp384r1");
  const client = connect({ urls, serviceCertificate, timeoutMs: 300_000 });
  onTestFinished(() => client.close());
  expect(await client.call("GET /hello")).toBe("Hello");
  const [, page = ""] = /^console: (.+)$/m.exec(output) ?? [];
  const greeting = async () => (await askConsole(page, "call", { endpoint: "GET /hello" })).answer?.body.text;
  expect(await greeting()).toBe('"Hello"');
  await writeFile(`${dir}/app.js`, appSaying("Hello again"));
  // Node.js may notice one write of the file as two changes.
  await expect.poll(runs).toBeGreaterThan(1);
  expect(await client.call("GET /hello")).toBe("Hello again");
  await expect
    .poll(() => greeting().catch(() => undefined), { message: "an open page keeps working" })
    .toBe('"Hello again"');
});

test("dev shows private maps in its console, also if the port for it is taken", async () => {
  const other = createServer().listen(0, "127.0.0.1");
  await once(other, "listening");
  onTestFinished(() => void other.close());
  const child = launch(["dev", CONSENTS, "--nodes", "1", "--console-port", `${(other.address() as AddressInfo).port}`]);
  const ended = finished(child);
  onTestFinished(() => void child.kill("SIGTERM"));
  const page = await consoleOf(child);
  expect((await askConsole(page, "keys", { map: "consents" })).problem).toBeUndefined();
  child.kill("SIGINT");
  expect((await ended).stderr).toContain("is not free, so the console uses another one");
  await expect(askConsole(page, "health")).rejects.toThrow();
});
