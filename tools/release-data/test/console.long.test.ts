/** Today's console on a node of an earlier release. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { expect, onTestFinished, test } from "vitest";
import { LISTEN, programsOf, serviceIn, TODAY, temporaryDir } from "./support.js";

test("the console shows the health and endpoints of 0.2.0, and says that data needs an upgrade", async () => {
  const service = serviceIn(await temporaryDir());
  await service.nodes[0].start((await programsOf("0.2.0")).command, "start", ...LISTEN);
  const child = spawn(process.execPath, [TODAY.main, "console", ...service.asking]);
  onTestFinished(() => void child.kill("SIGKILL"));
  const [line] = await once(createInterface({ input: child.stdout }), "line");
  const { origin, hash } = new URL(line.replace("console: ", ""));
  const headers = { origin, authorization: hash.replace("#secret=", "Bearer ") };
  const ask = async (name: string, fields = {}) =>
    (await fetch(`${origin}/api/${name}`, { method: "POST", headers, body: JSON.stringify(fields) })).json();

  await expect.poll(() => ask("health")).toMatchObject({ answer: { state: "good", nodes: [{ role: "primary" }] } });
  expect(await ask("governance")).toMatchObject({ answer: { ballots: [], members: [{ hasShare: true }] } });
  const put = { endpoint: "PUT /records/{key}", "path.key": "k", body: '{"value":1}' };
  expect(await ask("call", put)).toMatchObject({ answer: { isSuccess: true } });
  expect(await ask("outline")).toMatchObject({ answer: { isFolder: false, hasEvents: false } });
  expect(await ask("events")).toEqual({ problem: expect.stringContaining("0.5.0 or later") });
  expect(await ask("maps")).toEqual({ problem: expect.stringContaining("Upgrade all nodes") });
});
