/** A ledger whose time is ahead shows that everywhere, and a restore brings true times back. */
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { verifyInPython } from "../../../packages/verify/test/python.js";
import { launch, started } from "./command.js";
import { command } from "./fake-io.js";
import { LISTEN } from "./listen.js";
import { newDirectory, ok } from "./service.js";

const YEAR_AHEAD = `--import=data:text/javascript,${encodeURIComponent(
  "const { now } = Date; Date.now = () => now() + 365 * 86_400_000;",
)}`;
const PATIENCE = { timeout: 120_000 };
const AHEAD = /ledger's time is 365 days ahead/;

async function start(args: readonly string[], dataDir: string, NODE_OPTIONS = "") {
  const flags = [...LISTEN, "--monitor", "127.0.0.1:0", "--data-dir", dataDir, "--json"];
  const child = launch([...args, ...flags], { NODE_OPTIONS });
  onTestFinished(() => void child.kill("SIGKILL"));
  let log = "";
  child.stderr?.on("data", (chunk) => {
    log += chunk;
  });
  const node = await started(child);
  const trust = ["--service-cert", join(dataDir, "service.pem")];
  return {
    trust,
    service: ["--url", node.apiUrl, ...trust],
    log: () => log,
    shown: async (path: string) => (await fetch(`${node.monitorUrl}${path}`)).text(),
    async stop() {
      child.kill("SIGTERM");
      await node.end;
    },
  };
}

test("a ledger whose time is ahead is reported, until a restore cuts the late entries off", async () => {
  const at = await newDirectory();
  let node = await start(["start", "--public"], at("node"));
  const [lastTrue = ""] = /\d+\.\d+/.exec((await ok("put", "a", "1", ...node.service)).join()) ?? [];
  await node.stop();
  // After a restart, a single node cannot tell a wrong clock from a pause of a year.
  node = await start(["start"], at("node"), YEAR_AHEAD);
  await ok("put", "b", "2", ...node.service);
  const early = await command(["proof", "get", "b", "--out", at("early.json"), ...node.service]);
  expect(early).toMatchObject({ code: 1, err: expect.stringContaining("the proof is written, but it has limits") });
  await node.stop();
  node = await start(["start"], at("node"));
  await ok("put", "c", "3", ...node.service);

  await expect.poll(node.log, PATIENCE).toMatch(AHEAD);
  expect(await node.shown("/ready")).toMatch(AHEAD);
  expect(await node.shown("/metrics")).toMatch(/^sealane_ledger_time_ahead_seconds 315\d{5}/m);
  expect((await command(["status", ...node.service])).err).toMatch(AHEAD);
  expect((await command(["get", "a", "--at", "now", ...node.service])).err).toMatch(AHEAD);
  const exporting = (name: string, ...more: string[]) =>
    command(["proof", "export", "--from", "2020-01-01", "--out", at(name), ...more, ...node.service]);
  const doubt = "may not be complete: 1 change, but the ledger's time is ahead";
  expect(await exporting("late.html")).toMatchObject({
    code: 1,
    out: expect.arrayContaining([expect.stringContaining(doubt)]),
  });
  expect(await exporting("part.html", "--prefix", "a-")).toMatchObject({ code: 1 });
  // Only the reader's clock can refute a file that a wrong clock has signed.
  const files = [
    [at("late.html"), "the service's clock said"],
    [at("part.html"), "the service's clock said"],
    [at("early.json"), "your clock says"],
  ] as const;
  for (const [file, words] of files) {
    const { code, out } = await command(["verify", file, ...node.trust]);
    expect([code, out.join()]).toEqual([1, expect.stringContaining(words)]);
    const found = verifyInPython([[file, ...node.trust]], at("."));
    expect(found).toMatchObject([{ result: "limited", limits: [expect.stringContaining(words)] }]);
  }

  await node.stop();
  await ok("backup", at("backup"), "--data-dir", at("node"));
  const key = ["--encryption-key", join(at("node"), "member0.encryption.private.pem")];
  await ok("ledger", "recover-secrets", at("backup"), ...key, "--out", at("secrets.json"));
  const secrets = ["--secrets", at("secrets.json")];
  expect((await command(["ledger", "verify", at("backup"), ...secrets])).err).toMatch(AHEAD);
  const stoppedMs = Date.now();
  node = await start(["restore", at("backup"), ...secrets, ...node.trust, "--to", lastTrue], at("restored"));
  await ok("put", "c", "3", ...node.service);
  expect((await command(["status", ...node.service])).err).toBe("");
  await exporting("true.html");
  const { out } = await command(["verify", at("true.html"), ...node.trust]);
  // What was cut off was written before the restore, however old the last kept entry is.
  expect(Date.parse(/ to (\S+Z) may be missing/.exec(out.join())?.[1] ?? "")).toBeGreaterThanOrEqual(stoppedMs);
  expect(out.join()).toMatch(/^The period may be incomplete because of a recovery or restore: 2 changes \(/);
}, 240_000);
