/** The commands that the page shows work as they are, in a shell in the repository's folder. */
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, expect, test } from "vitest";
import * as commands from "../src/page/commands.js";
import type { ClusterView, WriteView } from "../src/server/feed.js";
import { type Running, runDemo } from "./built.js";

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
/** Runs the built command, because npx takes seconds to start. One command below uses npx. */
const SHORT_CUT = 'npx() { shift 3; node apps/cli/dist/main.js "$@"; }; ';
const run = promisify(execFile);
let demo: Running | undefined;
afterAll(async () => {
  demo?.child.kill("SIGTERM");
  await demo?.ended;
});

test("each command that the page shows works in a terminal", { timeout: 1_200_000 }, async () => {
  demo = runDemo(["--port", "0"]);
  const [, url = ""] = await demo.printed(/Open (http:\S+)\//);
  // The server answers with the view of feed.ts.
  const { nodes, certificateFile } = (await (await fetch(`${url}/api/cluster`)).json()) as ClusterView;
  const [first, second] = nodes;
  if (first === undefined || second === undefined) throw new Error("two nodes expected");
  const target: commands.CommandTarget = { certificateFile, node: first };
  const shell = async (command: string) => (await run("sh", ["-c", SHORT_CUT + command], { cwd: ROOT })).stdout;
  const act = (path: string) =>
    fetch(url + path, { method: "POST", headers: { "content-type": "application/json" }, body: "{}" });
  const value = { ship: "Vega", note: "the captain's" };

  const write = commands.writeCommands(target, "vega-1", value);
  const { txId } = JSON.parse(await shell(write.curl)) as WriteView;
  if (txId === null) throw new Error("a transaction id expected");
  // The record is there already, so the command names the transaction that wrote it.
  expect(await shell(write.sealane)).toBe(`${txId} vega-1\n`);

  const proof = commands.proofCommands(target, txId);
  expect(JSON.parse(await shell(proof.curl))).toHaveProperty("signature");
  expect(await shell(proof.sealane)).toContain(txId);

  const wire = commands.wireCommands(target, txId);
  expect(JSON.parse(await shell(wire.curl))).toMatchObject({ txId, privateMaps: [] });
  expect(await shell(wire.sealane)).toContain(txId);
  const { stdout } = await run("sh", ["-c", commands.ledgerCommands(target, txId).sealane], { cwd: ROOT });
  expect(stdout).toContain("ledger ok");

  const attack = commands.attackCommands({ ...target, node: second }, "replay");
  expect(await (await act("/api/attacks/replay")).json()).toMatchObject({ code: "replayed-counter" });
  expect(await shell(attack.curl)).toContain("replayed-counter");
  expect(await shell(attack.sealane)).toContain("last refused: replayed-counter");

  const join = commands.joinCommands({ ...target, node: second });
  expect(JSON.parse(await shell(join.curl)).nodes).toContainEqual(expect.objectContaining({ id: second.id }));
  expect(await shell(join.sealane)).toContain("the node is trusted");

  const kill = commands.killCommands(target, second.pid);
  expect(JSON.parse(await shell(kill.curl))).toMatchObject({ nodeId: first.id });
  const effect = () => shell(commands.effectCommands(target).sealane).catch((failed) => failed);
  await expect.poll(effect).toMatchObject({ code: 1, stdout: expect.stringContaining(`missing:     ${second.id}`) });
  expect(commands.killCommands(target, first.pid).sealane).toBe(`kill -9 ${first.pid}`);
});
