/** Runs the three-node program of examples/greetings as its readers do, with the built package. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { NodeId } from "@sealane/wire";
import { expect, it, onTestFinished } from "vitest";
import { call, memberKey, signedBy, temporaryDir } from "./support.js";

const PACKAGE = fileURLToPath(new URL("..", import.meta.url));
const README = new URL("../../../examples/greetings/README.md", import.meta.url);

/** Starts the program, and reads the first line that it prints. */
async function start(program: string, ...args: string[]) {
  const child: ChildProcess = spawn(process.execPath, [program, ...args], { stdio: ["ignore", "pipe", "inherit"] });
  onTestFinished(async () => {
    if (child.exitCode !== null) return;
    child.kill("SIGINT");
    await once(child, "exit");
  });
  if (child.stdout === null) throw new Error("the output is a pipe");
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const [, id = "", apiUrl = ""] = /^Node (\S+) listens at (\S+)\.$/.exec((await lines.next()).value) ?? [];
  return { id: NodeId.parse(id), apiUrl, nextLine: async (): Promise<string> => (await lines.next()).value };
}

it("three nodes run the program of the README", async () => {
  const [, text = ""] = /^```js\n(.*?)^```$/ms.exec(readFileSync(README, "utf8")) ?? [];
  const folder = join(PACKAGE, ".sealane", "three-nodes");
  mkdirSync(folder, { recursive: true });
  const program = join(folder, "my-app.js");
  writeFileSync(program, text);

  const dir = await temporaryDir();
  const first = await start(program, dir, "0");
  expect(await first.nextLine()).toContain("takes part");
  const certificate = join(dir, "service.pem");
  const serviceCertificate = readFileSync(certificate, "utf8");
  const server = { apiUrl: first.apiUrl, serviceCertificate };
  for (const greeting of ["Good morning", "Good evening"]) {
    const joiner = await start(program, await temporaryDir(), "0", first.apiUrl, certificate);
    const action = { type: "trust-node", nodeId: joiner.id, host: "127.0.0.1" } as const;
    const ballot = signedBy(await memberKey({ dir }), action, { node: server });
    while ((await call(server, "POST", "/governance/ballots", ballot)).status !== 200);
    expect(await joiner.nextLine()).toContain("takes part");
    const other = { apiUrl: joiner.apiUrl, serviceCertificate };
    expect(await call(other, "PUT", "/greetings/ada", { text: greeting })).toMatchObject({ status: 200 });
    expect(await call(server, "GET", "/greetings/ada")).toMatchObject({ body: greeting });
  }
});
