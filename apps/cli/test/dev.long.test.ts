import { readFile, rm, writeFile } from "node:fs/promises";
import { connect } from "@sealane/client";
import { expect, onTestFinished, test } from "vitest";
import { finished, launch } from "./command.js";
import { moduleDirectory } from "./fake-io.js";

function appSaying(text: string): string {
  return `import { defineApp, everyone, read } from "@sealane/node";
export default defineApp({ name: "hello", endpoints: { "GET /hello": read({ allow: everyone, handler: () => "${text}" }) } });
`;
}

test("dev runs an application, and starts it again when its file changes", async () => {
  const dir = await moduleDirectory();
  onTestFinished(() => rm(dir, { recursive: true }));
  await writeFile(`${dir}/app.js`, appSaying("Hello"));
  const child = launch(["dev", `${dir}/app.js`, "--nodes", "2", "--dir", `${dir}/data`]);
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
  const client = connect({ urls, serviceCertificate, timeoutMs: 300_000 });
  onTestFinished(() => client.close());
  expect(await client.call("GET /hello")).toBe("Hello");
  await writeFile(`${dir}/app.js`, appSaying("Hello again"));
  // Node.js may notice one write of the file as two changes.
  await expect.poll(runs).toBeGreaterThan(1);
  expect(await client.call("GET /hello")).toBe("Hello again");
});
