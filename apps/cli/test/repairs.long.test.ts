/** Real processes that are all damaged at once, and the command for a node that is alone. */
import { cp, readFile, rm } from "node:fs/promises";
import { open } from "@sealane/embedded";
import { expect, test, vi } from "vitest";
import { contentsOf, digestsOf } from "./directories/contents.js";
import { command } from "./fake-io.js";
import { LISTEN } from "./listen.js";
import { expectHealed, FLAGS, filledService, harm, keepWriting, pathOf } from "./repairs.js";
import { newDirectory, ok, run } from "./service.js";

const LONG = { timeout: 400_000 };
const PLACES = [0.2, 0.5, 0.8];

test("one fault on each of three nodes stops nothing", LONG, async () => {
  const { at, nodes, values } = await filledService();
  const clients = keepWriting(nodes, values);
  const cases = [
    PLACES.map((place) => ["open chunk", "block", place]),
    [
      ["committed chunk", "header"],
      ["snapshot", "block"],
      ["state.json", "block"],
    ],
    PLACES.map((place) => ["committed chunk", "block", place]),
  ];
  for (const harms of cases) {
    await Promise.all(nodes.map(({ stop }) => stop("SIGKILL")));
    for (const [index, [what, how, place]] of harms.entries())
      await harm(await pathOf(nodes[index].dataDir, what), how, place);
    // The first one starts while nobody can help it.
    for (const [index, { dataDir }] of nodes.entries()) nodes[index] = await run(dataDir, "start", ...FLAGS);
    await clients.more();
    for (const [index, node] of nodes.entries()) await expectHealed(node, nodes.toSpliced(index, 1));
  }
  await clients.end();
  await ok("backup", at("backup"), "--data-dir", nodes[0].dataDir);
  await nodes[0].stop();
  expect((await nodes[0].end).stderr).toMatch(/repaired ledger_\S+ from the node at/);
});

/** A closed folder with several chunks and a backup of all of it. */
async function backedUpFolder() {
  const at = await newDirectory();
  const ledger = await open(at("folder"));
  for (let count = 0; count < 36; count++) await ledger.put(`key-${count % 3}`, `${count}`.padEnd(500_000));
  await ledger.close();
  await ok("backup", at("backup"), "--data-dir", at("folder"));
  return at;
}

test("one command repairs a folder from its backup, and says what no backup has", LONG, async () => {
  vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const at = await backedUpFolder();
  const whole = digestsOf(await contentsOf(at("folder/ledger")));
  const repair = (name: string, ...flags: string[]) => command(["ledger", "repair", at(name), ...flags]);
  expect(await repair("folder")).toMatchObject({ code: 0, out: [expect.stringMatching(/nothing is damaged$/)] });

  for (const what of ["committed chunk", "open chunk", "first chunk"]) {
    for (const how of ["block", "deleted"]) {
      await cp(at("folder"), at("copy"), { recursive: true });
      const [first] = [...(await contentsOf(at("copy/ledger"))).keys()].filter((name) => name.startsWith("ledger_1-"));
      await harm(what === "first chunk" ? at(`copy/ledger/${first}`) : await pathOf(at("copy"), what), how);
      expect(await repair("copy"), `${what} ${how}`).toMatchObject({ code: 1 });
      const repaired = await repair("copy", "--from", at("backup"));
      expect(repaired, `${what} ${how}`).toMatchObject({ code: 0, err: "" });
      expect(repaired.out[0]).toMatch(/^repaired ledger_\S+ from .*backup$/);
      expect(digestsOf(await contentsOf(at("copy/ledger")))).toEqual(whole);
      await (await open(at("copy"))).close();
      await rm(at("copy"), { recursive: true });
    }
  }

  // The folder is open, and the backup is damaged in other places of the same chunk.
  const ledger = await open(at("folder"));
  const path = await pathOf(at("folder"), "committed chunk");
  const good = await readFile(path);
  await harm(path, "block", 0.25);
  await harm(await pathOf(at("backup"), "committed chunk"), "block", 0.75);
  await harm(await pathOf(at("backup"), "committed chunk"), "header");
  await ok("ledger", "repair", at("folder"), "--from", at("backup"));
  expect((await readFile(path)).equals(good)).toBe(true);
  await harm(path, "block", 0.75);
  expect(await repair("folder", "--from", at("backup"))).toMatchObject({
    code: 1,
    err: expect.stringMatching(/no good copy of entry \d+ was found\. Try an older backup\. If there is none/),
  });
  await ledger.close();
});

test("the only node repairs itself from the backup that it was given", LONG, async () => {
  const at = await backedUpFolder();
  const whole = await contentsOf(at("folder/ledger"));
  await harm(await pathOf(at("folder"), "committed chunk"), "deleted");
  await harm(await pathOf(at("folder"), "open chunk"), "block");
  await rm(at("folder/pages.cache"), { force: true });
  const flags = ["start", ...LISTEN, "--public", "--scrub-every", "1s"];
  expect(await command([...flags, "--data-dir", at("folder")])).toMatchObject({
    code: 1,
    err: expect.stringMatching(/sealane ledger repair.*No good copy of/),
  });
  const node = await run(at("folder"), ...flags, "--archive", at("backup"));
  const path = await pathOf(at("folder"), "committed chunk").catch(() => "");
  await expect.poll(async () => [...(await contentsOf(at("folder/ledger"))).keys()]).toEqual([...whole.keys()]);
  await harm(path, "bit");
  await expectHealed(node, [node]);
  expect((await node.client.get("key-2")).value).toBe("35".padEnd(500_000));
});

test("a folder that was not closed takes no shorter end from its backup", LONG, async () => {
  const at = await backedUpFolder();
  const node = await run(at("folder"), "start", ...LISTEN, "--public");
  await ok("backup", at("backup"), "--data-dir", at("folder"));
  await node.client.put("confirmed", 1);
  await node.stop("SIGKILL");
  await harm(await pathOf(at("folder"), "open chunk"), "deleted");
  expect(await command(["ledger", "repair", at("folder"), "--from", at("backup")])).toMatchObject({ code: 1 });
  expect(await command(["start", "--data-dir", at("folder"), "--archive", at("backup")])).toMatchObject({ code: 1 });
});
