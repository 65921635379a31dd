/** A ledger of 0.5.0 gets the name of the default application only when that is certain. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { open } from "@sealane/embedded";
import { startNode } from "@sealane/node";
import { expect, test } from "vitest";
import { LINUX, openedOn } from "../../../packages/embedded/test/processes/system.js";
import { commit } from "../src/ask.js";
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

test("a ledger with callers gets the name only when its owner makes it public", async () => {
  const dataDir = join((await dataOf("0.5.0")).dir, "embedded/ledger");
  const start = async (options = {}) =>
    startNode({
      ...{ dataDir, service: { type: "resume" }, electionTimeoutMs: 100, heartbeatMs: 20 },
      ...{ node: await freeAddress(), api: await freeAddress(), ...options },
    });
  await write(dataDir);
  await expect(start()).rejects.toMatchObject({ code: "not-public" });
  expect(await hasName(dataDir)).toBe(false);
  const node = await start({ public: true });
  await commit(node, "PUT", "/records/new", { value: 1 });
  await node.stop();
  expect(await hasName(dataDir)).toBe(true);
  await (await start()).stop();
});
