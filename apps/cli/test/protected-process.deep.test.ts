/** A real process under a made-up SEV-SNP shows its host neither memory nor data. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { get } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, onTestFinished, test } from "vitest";
import "./command.js"; // It builds the command.
import { FOUNDING, hostAsks } from "./host.js";

const SECRET = "pin-4711-secret";
const here = (name: string) => fileURLToPath(new URL(name, import.meta.url));
const dir = mkdtempSync(join(tmpdir(), "sealane-protected-"));
afterAll(() => rmSync(dir, { recursive: true }));

function boot(env: Record<string, string> = {}, options: string[] = [], flags: string[] = []) {
  const dataDir = mkdtempSync(join(dir, "node-"));
  const args = [...hostAsks(dataDir, FOUNDING), "--app", here("leaking.js"), "--monitor", "127.0.0.1:0", ...flags];
  const child = spawn(process.execPath, [...options, here("attested-main.js"), ...args], { env, cwd: dataDir });
  onTestFinished(() => void child.kill("SIGKILL"));
  const output = { stdout: "", stderr: "" };
  for (const name of ["stdout", "stderr"]) child[name].on("data", (text) => (output[name] += text));
  const ended = once(child, "close");
  async function facts() {
    await expect.poll(() => output.stdout.includes("\n") || child.exitCode !== null).toBe(true);
    expect(child.exitCode, output.stderr).toBeNull();
    return JSON.parse(output.stdout);
  }
  async function ask(route: string) {
    const { apiUrl, serviceCertificate } = await facts();
    const request = get(`${apiUrl}/${route}/${SECRET}`, { ca: readFileSync(serviceCertificate), agent: false });
    // The process may end before it answers.
    await new Promise((resolve) => request.on("response", (answer) => resolve(answer.resume())).on("error", resolve));
  }
  const says = (text: string) => expect.poll(() => output.stderr).toContain(text);
  return { child, output, ended, facts, ask, says };
}

test.each<[string, Record<string, string>, string[]?]>([
  ["with --inspect", {}, ["--inspect=127.0.0.1:0"]],
  ["with --heapsnapshot-signal", { NODE_OPTIONS: "--heapsnapshot-signal=SIGUSR2" }],
  ["while the inspector", { FAULT: "inspector" }],
  ["while Node.js writes reports", { FAULT: "report" }],
  ["with NODE_TLS_REJECT_UNAUTHORIZED", { NODE_TLS_REJECT_UNAUTHORIZED: "0" }],
  ["while NODE_EXTRA_CA_CERTS is in the data directory", { NODE_EXTRA_CA_CERTS: "roots.pem" }],
])("a node does not run %s", async (reason, env, options) => {
  const node = boot(env, options);
  await expect.poll(() => node.output.stdout !== "" || node.child.exitCode !== null).toBe(true);
  expect(node.output.stdout).toBe("");
  expect((await node.ended)[0]).toBe(1);
  expect(node.output.stderr).toContain(`does not run ${reason}`);
});

test("SIGUSR1 opens no inspector, and no failure quotes data", async () => {
  const node = boot();
  const { monitorUrl } = await node.facts();
  node.child.kill("SIGUSR1");
  for (const route of ["handler", "rule", "warning"]) await node.ask(route);
  for (const what of [
    "GET /handler/:key",
    "GET /rule/:key",
    'scheduled "interest"',
    'scheduled "index"',
    "Node.js warns",
  ])
    await expect.poll(() => node.output.stderr.includes(what) || node.output.stderr.includes(SECRET)).toBe(true);
  const metrics = await (await fetch(`${monitorUrl}/metrics`)).text();
  expect(metrics).toContain("/handler/:key");
  await node.ask("uncaught");
  expect((await node.ended)[0]).toBe(1);
  const { stdout, stderr } = node.output;
  expect(`${stdout}${stderr}${metrics}`).not.toContain(SECRET);
  expect(stderr).not.toMatch(/debugger|inspector/i);
  expect(stderr).toMatch(/failed in GET \/handler\/:key: SyntaxError\n {4}at \S+leaking.js:\d+/);
  expect(stderr).toMatch(/nothing has caught this error: SyntaxError\n {4}at \S+leaking.js:\d+/);
});

test("a rejection that ends the process quotes no data", async () => {
  const node = boot();
  await node.ask("rejection");
  expect((await node.ended)[0]).toBe(1);
  expect(node.output.stderr).not.toContain(SECRET);
  expect(node.output.stderr).toContain("nothing has caught this error");
});

test("a failed migration quotes no data, also in JSON", async () => {
  const node = boot({ FAULT: "migration" }, [], ["--log-json"]);
  await node.says("failed and changed nothing");
  expect(node.output.stderr).not.toContain(SECRET);
  expect(node.output.stderr).toContain("SyntaxError");
});
