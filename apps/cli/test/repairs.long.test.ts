/** Real processes that are all damaged at once, and the command for a node that is alone. */
import { cp, readdir, readFile, rename, rm, stat, truncate, writeFile } from "node:fs/promises";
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

  // The command asks the other nodes too.
  const { dataDir } = nodes[0];
  const whole = digestsOf(await contentsOf(`${dataDir}/ledger`));
  await rm(await pathOf(dataDir, "committed chunk"));
  await rm(await pathOf(dataDir, "first chunk"));
  await ok("ledger", "repair", dataDir);
  expect(digestsOf(await contentsOf(`${dataDir}/ledger`))).toEqual(whole);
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
      await harm(await pathOf(at("copy"), what), how);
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
    err: expect.stringMatching(/no good copy of entry \d+ was found\. Try another backup .* Without a copy/),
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

test.each([0, 2])(
  "an unclosed folder that also lacks %i committed chunks takes no shorter end",
  LONG,
  async (lacked) => {
    const at = await backedUpFolder();
    const node = await run(at("folder"), "start", ...LISTEN, "--public");
    await ok("backup", at("backup"), "--data-dir", at("folder"));
    await node.client.put("confirmed", 1);
    await node.stop("SIGKILL");
    await harm(await pathOf(at("folder"), "open chunk"), "deleted");
    const names = (await readdir(at("folder/ledger"))).filter((name) => name.endsWith(".committed"));
    const newestFirst = names.sort((a, b) => b.localeCompare(a, "en", { numeric: true }));
    for (const name of newestFirst.slice(0, lacked)) await rm(at(`folder/ledger/${name}`));
    expect(await command(["ledger", "repair", at("folder"), "--from", at("backup")])).toMatchObject({ code: 1 });
    expect(await readdir(at("folder/ledger"))).toEqual(expect.arrayContaining(names));
    expect(await command(["start", "--data-dir", at("folder"), "--archive", at("backup")])).toMatchObject({ code: 1 });
  },
);

async function flip(path: string, at: number): Promise<void> {
  const bytes = await readFile(path);
  await writeFile(path, bytes.with(at, (bytes.at(at) ?? 0) ^ 1));
}

test("a backup that is ahead of a lone ledger repairs its end, or stops its start", LONG, async () => {
  const at = await newDirectory();
  const fill = async (name: string, ...keys: string[]) => {
    const ledger = await open(at(name));
    for (const key of keys) await ledger.put(key, key);
    await ledger.close();
  };
  await fill("folder", "first");
  for (const name of ["old", "fork"]) await cp(at("folder"), at(name), { recursive: true });
  await fill("folder", "second", "third");
  await fill("fork", "other");
  await ok("backup", at("backup"), "--data-dir", at("folder"));
  const repair = (name: string) => command(["ledger", "repair", at(name), "--from", at("backup")]);
  // A process that is killed leaves a record from before its last writes.
  const killed = async (name: string): Promise<string> => {
    await cp(at("folder"), at(name), { recursive: true });
    for (const file of (await readdir(at("old"))).filter((each) => each.startsWith("state.")))
      await cp(at(`old/${file}`), at(`${name}/${file}`));
    return pathOf(at(name), "open chunk");
  };

  const [cut, flipped] = [await killed("cut"), await killed("flipped")];
  await truncate(cut, (await stat(cut)).size - 2_500);
  const refusal = { code: 1, err: expect.stringMatching(/he backup has entry \d+, but the ledger ends/) };
  for (const name of ["cut", "old"]) {
    expect(await repair(name)).toMatchObject(refusal);
    const flags = ["--data-dir", at(name), ...LISTEN, "--public", "--archive", at("backup")];
    expect(await command(["start", ...flags])).toMatchObject(refusal);
  }
  await flip(flipped, -500);
  const node = await run(at("flipped"), "start", ...LISTEN, "--public", "--archive", at("backup"));
  expect((await node.client.get("third")).value).toBe("third");

  const own = digestsOf(await contentsOf(at("fork/ledger")));
  expect(await repair("fork")).toMatchObject({ code: 0 });
  expect(digestsOf(await contentsOf(at("fork/ledger")))).toEqual(own);
});

test("the command that repairs passes nothing that a later command refuses", LONG, async () => {
  const at = await backedUpFolder();
  const repair = (...flags: string[]) => command(["ledger", "repair", at("copy"), ...flags]);
  const fresh = async (): Promise<void> => {
    await rm(at("copy"), { recursive: true, force: true });
    await cp(at("folder"), at("copy"), { recursive: true });
  };
  await fresh();
  expect(await repair("--from", at("mistyped"))).toMatchObject({ code: 2 });
  await flip(await pathOf(at("copy"), "open chunk"), -500);
  expect(await repair()).toMatchObject({ code: 1 });
  expect(await repair("--from", at("backup"))).toMatchObject({ code: 0 });

  await flip(at("copy/member0.encryption.private.pem"), 100);
  const badKey = { code: 1, err: expect.stringMatching(/member0\.encryption\.private\.pem is damaged/) };
  expect(await repair()).toMatchObject(badKey);
  expect(await command(["backup", at("backup"), "--data-dir", at("copy")])).toMatchObject(badKey);

  await (await open(at("stranger"))).close();
  await fresh();
  const foreign = await readFile(at("stranger/ledger/ledger_1"));
  await writeFile(await pathOf(at("copy"), "committed chunk"), foreign);
  expect((await repair("--from", at("backup"))).out[0]).toMatch(/other entries, which are now in ledger_\S+\.ignored/);
  const [kept] = (await readdir(at("copy/ledger"))).filter((name) => name.endsWith(".ignored"));
  expect((await readFile(at(`copy/ledger/${kept}`))).equals(foreign)).toBe(true);

  // The only copy of the last entries lies under the name of an older chunk.
  await fresh();
  const [older, last] = [await pathOf(at("copy"), "committed chunk"), await pathOf(at("copy"), "open chunk")];
  const misplaced = await readFile(last);
  await rename(last, older);
  await ok("ledger", "repair", at("copy"), "--from", at("backup"));
  const [aside] = (await readdir(at("copy/ledger"))).filter((name) => name.endsWith(".ignored"));
  expect((await readFile(at(`copy/ledger/${aside}`))).equals(misplaced)).toBe(true);
});

test("the command says how to continue without lost entries, until that is done", LONG, async () => {
  const at = await newDirectory();
  const node = await run(at("node"), "start", ...LISTEN, "--snapshot-every", "10");
  for (let count = 0; count < 40; count++) await node.client.put("key", count);
  await node.stop();
  await rm(await pathOf(at("node"), "committed chunk"));
  const { err } = await command(["ledger", "repair", at("node")]);
  const [, snapshot, last] = /because (\S+) has all values\. .* chunks up to entry (\d+)/.exec(err);
  for (const name of await readdir(at("node/snapshots"))) if (name !== snapshot) await rm(at(`node/snapshots/${name}`));
  for (const name of await readdir(at("node/ledger")))
    if (Number(/^ledger_(\d+)/.exec(name)?.[1]) <= Number(last)) await rm(at(`node/ledger/${name}`));
  expect(await command(["ledger", "repair", at("node")])).toMatchObject({
    code: 1,
    err: expect.stringMatching(/has all values\.\n$/),
  });
  expect((await (await run(at("node"), "start")).client.get("key")).value).toBe(39);
});

test("the command that repairs fills an archive again, unless its folder is gone", LONG, async () => {
  const at = await newDirectory();
  const node = await run(at("node"), "start", ...LISTEN, "--snapshot-every", "10");
  for (let count = 0; count < 40; count++) await node.client.put("key", count);
  await node.stop();
  await ok("backup", at("backup"), "--data-dir", at("node"));
  await ok("ledger", "archive", at("node"), at("archive"));
  const whole = digestsOf(await contentsOf(at("archive")));
  const names = await readdir(at("archive"));
  const repair = (...flags: string[]) => command(["ledger", "repair", at("node"), ...flags]);
  for (const gone of [...names.map((name) => [name]), names]) {
    for (const name of gone) await rm(at(`archive/${name}`));
    expect(await repair(), gone.join()).toMatchObject({ code: 1 });
    expect(await repair("--from", at("backup")), gone.join()).toMatchObject({ code: 0 });
    expect(digestsOf(await contentsOf(at("archive")))).toEqual(whole);
  }
  await rm(at("archive"), { recursive: true });
  expect(await repair("--from", at("backup"))).toMatchObject({ code: 1 });
  await expect(stat(at("archive"))).rejects.toThrow("ENOENT");
});
