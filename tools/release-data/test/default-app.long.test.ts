/** A ledger of 0.5.0 gets the name of the default application only when that is certain. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { open } from "@sealane/embedded";
import { type App, recordsApp, startNode } from "@sealane/node";
import { expect, test } from "vitest";
import { LINUX, openedOn } from "../../../packages/embedded/test/processes/system.js";
import { untilActive } from "../src/programs.js";
import { dataOf, freeAddress, libraryOf, temporaryDir } from "./support.js";

async function hasName(folder: string): Promise<boolean> {
  const names = await readdir(join(folder, "ledger"));
  const chunks = await Promise.all(names.map((name) => readFile(join(folder, "ledger", name))));
  return chunks.some((chunk) => chunk.includes("sealane.service.application"));
}

async function write(folder: string): Promise<void> {
  const ledger = await open(folder);
  for (const value of [1, 2, 3]) await ledger.put("note", value);
  await ledger.close();
}

test("a folder without callers gets the name once 0.5.0 can no longer open it", async () => {
  const folder = join(await temporaryDir(), "ledger");
  const earlier = await openedOn({ ...LINUX, entry: await libraryOf("0.5.0") }, folder);
  await earlier("put", "note", "earlier");
  await earlier.kill();
  const ledger = await open(folder);
  await ledger.get("note");
  await ledger.close();
  expect(await hasName(folder)).toBe(false);
  await write(folder);
  expect(await hasName(folder)).toBe(true);
});

test("a ledger with callers warns at each start, until the operator names the default application", async () => {
  const dataDir = join((await dataOf("0.5.0")).dir, "embedded/ledger");
  const warnings = async (app?: App): Promise<number> => {
    const types: string[] = [];
    const node = await startNode({
      ...{ dataDir, service: { type: "resume" }, public: true, electionTimeoutMs: 100, heartbeatMs: 20 },
      ...{ node: await freeAddress(), api: await freeAddress(), ...(app && { app }) },
      observer: ({ type }) => types.push(type),
    });
    await untilActive(node);
    if (app !== undefined) await expect.poll(() => hasName(dataDir)).toBe(true);
    await node.stop();
    return types.filter((type) => type === "no-application").length;
  };
  await write(dataDir);
  expect([await warnings(), await warnings(), await hasName(dataDir)]).toEqual([1, 1, false]);
  expect([await warnings(recordsApp), await warnings()]).toEqual([0, 0]);
});
