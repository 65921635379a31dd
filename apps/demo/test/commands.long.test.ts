/** The equivalents that the page shows for its buttons work as they are. */

import { execFile } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { need } from "@sealane/test-support/programs";
import { parseTxId } from "@sealane/wire";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import {
  auditorCommands,
  type CommandTarget,
  decryptCommands,
  effectCommands,
  ledgerCommands,
  proofCommands,
  repairCommands,
  wireCommands,
  writeCommands,
} from "../src/page/commands.js";
import type { ClusterView } from "../src/server/feed.js";
import { type Running, runDemo } from "./built.js";

need("curl");

const CLI = fileURLToPath(new URL("../../cli/dist/main.js", import.meta.url));
const VALUE = { cargo: "coffee" };

let demo: Running;
let target: CommandTarget;
let txId = "";

beforeAll(async () => {
  demo = runDemo(["--nodes", "1", "--port", "0"]);
  const [, page = ""] = await demo.printed(/Open (http:\S+)\//);
  await demo.printed(/Ctrl-C stops everything/);
  // The server answers with the view of feed.ts.
  const { nodes, certificateFile } = (await (await fetch(`${page}/api/cluster`)).json()) as ClusterView;
  if (nodes[0] === undefined) throw new Error("the demo has a node");
  target = { certificateFile, node: nodes[0] };
  txId = (await shell(writeCommands(target, "vega-1", VALUE).sealane)).split(" ")[0] ?? "";
});
afterAll(async () => {
  demo?.child.kill("SIGTERM");
  await demo?.ended;
});

test("the commands for sealane", async () => {
  expect(txId).toMatch(/^\d+\.\d+$/);
  expect(await shell(proofCommands(target, txId).sealane)).toContain(txId);
  expect(await shell(auditorCommands(target, "vega-1", txId).sealane)).toContain(VALUE.cargo);
  expect(await shell(ledgerCommands(target, txId).sealane)).toContain("ledger ok");
  expect(await shell(wireCommands(target, txId).sealane)).toContain("private maps are encrypted");
  // A member's key opens what the files alone do not show.
  expect(await shell(decryptCommands(target, txId).sealane)).toContain(VALUE.cargo);
});

test("the commands for curl", async () => {
  expect(JSON.parse(await shell(writeCommands(target, "lyra-1", VALUE).curl))).toMatchObject({ status: "committed" });
  expect(JSON.parse(await shell(proofCommands(target, txId).curl))).toHaveProperty("signature");
  expect(await shell(auditorCommands(target, "vega-1", txId).curl)).toContain(VALUE.cargo);
  const entry: unknown = JSON.parse(await shell(decryptCommands(target, txId).curl));
  expect(entry).toMatchObject({ txId, privateMaps: [] });
});

test("the programs", async () => {
  const print = vi.spyOn(console, "log").mockReturnValue();
  const folder = new URL("../.sealane/commands/", import.meta.url);
  await mkdir(folder, { recursive: true });
  const programs = {
    write: writeCommands(target, "mira-1", VALUE),
    prove: proofCommands(target, txId),
    decrypt: decryptCommands(target, txId),
    auditor: auditorCommands(target, "vega-1", txId),
    effect: effectCommands(target),
    repair: repairCommands(target),
  };
  for (const [name, { typescript }] of Object.entries(programs)) {
    const file = new URL(`${name}.ts`, folder);
    await writeFile(file, typescript);
    await import(/* @vite-ignore */ file.href);
  }
  expect(print.mock.calls).toEqual([
    [expect.stringMatching(/^\d+\.\d+$/)],
    [expect.objectContaining({ transactionId: parseTxId(txId) })],
    [[], expect.any(Number)],
    [expect.objectContaining({ txId: parseTxId(txId) })],
    [expect.objectContaining({ nodeId: target.node.id })],
    [expect.stringContaining('"holds"')],
  ]);
  print.mockRestore();
});

async function shell(command: string): Promise<string> {
  const installed = command.replaceAll("npx -y pnpm@12 sealane", `"${process.execPath}" "${CLI}"`);
  return (await promisify(execFile)("sh", ["-c", installed])).stdout;
}
