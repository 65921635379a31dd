/** Commands refuse directories in which they would lose something, and their way out works. */
import { cp, link, mkdir, readdir, readFile, rename, rm, symlink, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { startCluster } from "@sealane/node/testing";
import { describe, expect, test } from "vitest";
import { changeFields, removeWithCopy, withCopy } from "../../../../packages/node/test/kept-files.js";
import { command, type Ended } from "../fake-io.js";
import { contentsOf, digestsOf, keysOf } from "./contents.js";
import { MEMBER_KEY, type Original, QUICK, read, recoverSecrets, start, World, write } from "./world.js";

const world = new World();

/** Copies directories, and returns a function that makes paths in the copy. */
async function copies(...names: Original[]): Promise<(...path: string[]) => string> {
  const root = await world.copy(...names);
  return (...path) => join(root, ...path);
}

async function expectRefusal(root: string, message: RegExp, run: () => Promise<Ended>): Promise<void> {
  const before = digestsOf(await contentsOf(root));
  const { code, err } = await run();
  expect(digestsOf(await contentsOf(root))).toEqual(before);
  expect({ code, err }).toEqual({ code: 1, err: expect.stringMatching(message) });
}

async function expectSuccess(running: Promise<Ended>): Promise<void> {
  const { code, err } = await running;
  expect(code, err).toBe(0);
}

async function replace(dir: string, from: Original, ...names: string[]): Promise<void> {
  for (const name of names.flatMap((each) => withCopy(join(dir, each))).map((path) => basename(path))) {
    await rm(join(dir, name), { recursive: true });
    await cp(world.path(from, name), join(dir, name), { recursive: true });
  }
}

const startIn = (dir: string): Promise<Ended> => start(["start", "--data-dir", dir]);
const recoverIn = (dir: string): Promise<Ended> => start(["recover", "--majority-is-lost", "--data-dir", dir]);
const restore = (from: string, dir: string, ...more: string[]): Promise<Ended> =>
  start(["restore", from, "--data-dir", dir, ...world.secrets, ...more]);

/** A node makes the copies of its other files only after its first record. */
async function asBeforeCopies(dir: string): Promise<void> {
  for (const name of ["state.json", "state.copy.json", "node.copy.json", "node.copy.private.json"])
    await rm(`${dir}/${name}`, { force: true });
}

describe("a node", () => {
  test("does not start without its private file, and members can restore it from its ledger", async () => {
    const at = await copies("node");
    removeWithCopy(at("node", "node.private.json"));
    const missing = /node\.private\.json is missing/;
    await expectRefusal(at(), missing, () => startIn(at("node")));
    await expectRefusal(at(), missing, () => start(["join", "--data-dir", at("node"), ...world.service]));
    await expectRefusal(at(), /is the backup itself/, () => restore(at("node"), at("node")));
    await expectSuccess(recoverSecrets(at("node"), at("secrets.json")));
    await expectSuccess(restore(at("node"), at("restored"), "--secrets", at("secrets.json")));
    expect(await read(at("restored"), "last")).toBe("last");
  });

  test("does not start with a ledger that is older than its snapshots, but recovers from them", async () => {
    const at = await copies("node");
    await replace(at("node"), "stale", "ledger", "state.json");
    await expectRefusal(at(), /snapshot_\S+ is newer/, () => startIn(at("node")));
    await expectRefusal(at(), /snapshot_\S+ is newer/, () => recoverIn(at("node")));
    await rename(at("node", "ledger"), at("old-ledger"));
    await expectSuccess(recoverIn(at("node")));
    expect(await read(at("node"), "filler")).toBeTypeOf("number");
  });

  test.each([
    ["a flipped bit", (bytes: Buffer) => bytes.with(-300, bytes.at(-300) ^ 1)],
    ["zeros", (bytes: Buffer) => bytes.fill(0, bytes.length - 300)],
    ["a lost end", (bytes: Buffer) => bytes.subarray(0, -300)],
  ])("neither starts nor recovers with %s in its open chunk, and the way out works", async (_, harm) => {
    const at = await copies("stale");
    await write(at("stale"), ["one", "two"]);
    const chunk = at(
      "stale",
      "ledger",
      (await readdir(at("stale", "ledger"))).find((name) => /_\d+$/.test(name)),
    );
    await writeFile(chunk, harm(await readFile(chunk)));
    const named = /has lost (the entries \d+ to|entry) \d+: ledger_\d+ /;
    await expectRefusal(at(), named, () => startIn(at("stale")));
    await expectRefusal(at(), named, () => recoverIn(at("stale")));
    await expectRefusal(at(), /--to/, () => command(["recover", "--dry-run", "--data-dir", at("stale")]));
    const [, to] = /--to (\d+\.\d+)/.exec((await recoverIn(at("stale"))).err);
    await expectSuccess(restore(at("stale"), at("restored"), "--to", to));
    expect(await read(at("restored"), "one")).toBe("one");
  });

  test("does not start without its votes, but recovers if it has no copies", async () => {
    const at = await copies("node");
    await asBeforeCopies(at("node"));
    await expectRefusal(at(), /state\.json of this node is missing/, () => startIn(at("node")));
    await expectSuccess(recoverIn(at("node")));
    expect(await read(at("node"), "last")).toBe("last");
  });

  test("does not take entries for torn because it has the keys of another service", async () => {
    const at = await copies("stale");
    await replace(at("stale"), "other", "node.json", "node.private.json");
    await asBeforeCopies(at("stale"));
    await expectRefusal(at(), /do not open the ledger/, () => recoverIn(at("stale")));
  });

  test("keeps a copy of a chunk before it cuts off entries that do not decrypt", async () => {
    const at = await copies("stale");
    changeFields(at("stale", "state.json"), { commitSeqno: 2, durable: undefined });
    const chunk = await readFile(at("stale", "ledger", "ledger_1"));
    chunk[chunk.length - 1] ^= 1;
    await writeFile(at("stale", "ledger", "ledger_1"), chunk);
    const inTheWay = at("stale", "ledger", "ledger_1.draft.ignored");
    await mkdir(inTheWay);
    await expectRefusal(at(), /ledger_1\.draft\.ignored.* Check the disk/, () => startIn(at("stale")));
    await rm(inTheWay, { recursive: true });
    for (const _ of ["repairs", "has nothing to repair"]) await expectSuccess(startIn(at("stale")));
    const kept = (await readdir(at("stale", "ledger"))).filter((name) => name.endsWith(".ignored"));
    expect(await Promise.all(kept.map((name) => readFile(at("stale", "ledger", name))))).toEqual([chunk]);
    await expectSuccess(command(["ledger", "verify", at("stale")]));
  });

  test("gives the secrets from before a hole in its ledger, and says that they may not be all", async () => {
    const at = await copies("stale");
    const recover = (out) =>
      command([
        "ledger",
        "recover-secrets",
        at("stale"),
        "--encryption-key",
        at("stale", MEMBER_KEY),
        "--out",
        at(out),
      ]);
    await expectSuccess(recover("whole"));
    await writeFile(at("stale", "ledger", "ledger_1"), Buffer.alloc(4_096), { flag: "a" });
    expect(await recover("part")).toMatchObject({ code: 1, err: expect.stringMatching(/may lack later secrets/) });
    expect((await readFile(at("part.incomplete"))).equals(await readFile(at("whole")))).toBe(true);
  });

  test("does not start with the keys of another node, or with a link to its ledger", async () => {
    const at = await copies("node", "stale", "other");
    await replace(at("node"), "other", "node.private.json");
    await expectRefusal(at(), /belong to different nodes/, () => startIn(at("node")));
    await rm(at("stale", "ledger"), { recursive: true });
    await symlink(at("node", "ledger"), at("stale", "ledger"));
    await expectRefusal(at(), /belongs to another node/, () => startIn(at("stale")));
  });

  test("does not found a new service when its ledger and state are away", async () => {
    const at = await copies("stale");
    await rm(at("stale", "ledger"), { recursive: true });
    await asBeforeCopies(at("stale"));
    await expectRefusal(at(), /its ledger is missing/, () => startIn(at("stale")));
  });

  test("does not start in a backup", async () => {
    const at = await copies("stale-backup");
    await expectRefusal(at(), /holds a backup/, () => startIn(at("stale-backup")));
  });

  test("of a cluster does not start beside nodes of another service", async () => {
    const at = await copies("node", "other");
    await rename(at("node"), at("node0"));
    await rename(at("other"), at("node1"));
    const cluster = startCluster({ ...QUICK, node: undefined, api: undefined, nodes: 2, dir: at() }).then(({ stop }) =>
      stop(),
    );
    await expect(cluster).rejects.toMatchObject({ code: "data-dir-damaged" });
  });
});

describe("after a kill", () => {
  const STEPS = ["member0.private.pem", "member0.pem", MEMBER_KEY, "service.pem", "node.json", "node.private.json"];

  test.each([1, 5, 6])("a founding that wrote %i files starts again, and keeps their keys", async (count) => {
    const at = await copies();
    await mkdir(at("node", "ledger"), { recursive: true });
    for (const name of STEPS.slice(0, count)) await cp(world.path("stale", name), at("node", name));
    const before = keysOf(await contentsOf(at()), () => true);
    await expectSuccess(startIn(at("node")));
    expect(keysOf(await contentsOf(at()), () => true)).toEqual(expect.arrayContaining(before));
    await expectSuccess(recoverSecrets(at("node"), at("secrets.json")));
  });

  test("a founder continues whose first entries were stored before its state", async () => {
    const at = await copies();
    await expectSuccess(start(["start", "--curve", "P-256", "--data-dir", at("node")]));
    const chunk = await readFile(at("node", "ledger", "ledger_1"));
    const endOf = (offset: number): number => offset + 8 + chunk.readUIntLE(offset + 2, 6);
    await writeFile(at("node", "ledger", "ledger_1"), chunk.subarray(0, endOf(endOf(8))));
    await asBeforeCopies(at("node"));
    await write(at("node"), ["first"]);
  });

  test("a restore starts again, but only over copies of its backup", async () => {
    const at = await copies("backup", "stale-backup");
    await cp(world.path("node", "snapshots"), at("restored", "snapshots"), { recursive: true });
    await cp(world.path("stale", "ledger"), at("restored", "ledger"), { recursive: true });
    await expectRefusal(at(), /If a restore was interrupted/, () => startIn(at("restored")));
    await expectRefusal(at(), /the backup lacks/, () => restore(at("stale-backup"), at("restored")));
    await expectSuccess(restore(at("backup"), at("restored")));

    // This restore was killed after it wrote its keys, and before its first new entry.
    await replace(at("restored"), "stale", "ledger");
    await writeFile(at("restored", "ledger", "ledger_999"), "");
    changeFields(at("restored", "node.json"), { recovering: true });
    await expectRefusal(at(), /restore that again/, () => startIn(at("restored")));
    await expectSuccess(restore(at("backup"), at("restored")));
    expect(await read(at("restored"), "last")).toBe("last");
  });
});

describe("ledger archive", () => {
  const archive = (dir: string, target: string): Promise<Ended> => command(["ledger", "archive", dir, target]);

  test.each(["node/ledger", "link", "node/none/../ledger", "link/inside", "node", "other/ledger"])(
    "refuses the target %s",
    async (target) => {
      const at = await copies("node", "other");
      await symlink(at("node", "ledger"), at("link"));
      await expectRefusal(at(), /Choose another directory/, () => archive(at("node"), `${at()}/${target}`));
    },
  );

  test("takes a hard link for a copy, but not a symbolic link", async () => {
    const at = await copies("node");
    const [name = ""] = (await readdir(at("node", "ledger"))).filter((each) => each.startsWith("ledger_1-"));
    await mkdir(at("archive"));
    await symlink(at("node", "ledger", name), at("archive", name));
    await expectRefusal(at(), /are one file/, () => archive(at("node"), at("archive")));
    await rm(at("archive", name));
    await link(at("node", "ledger", name), at("archive", name));
    await expectSuccess(archive(at("node"), at("archive")));
    expect(await readFile(at("archive", name))).toEqual(await readFile(world.path("node", "ledger", name)));
  });

  test("does not rely on the snapshots of another service", async () => {
    const at = await copies("node");
    await replace(at("node"), "other", "snapshots");
    await expectRefusal(at(), /does not belong to this ledger|ledger ends before/, () =>
      archive(at("node"), at("archive")),
    );
  });
});

describe("backup", () => {
  const backUp = (dir: string, place: string): Promise<Ended> => command(["backup", place, "--data-dir", dir]);

  test("refuses the folders of a node, also through a link", async () => {
    const at = await copies("stale", "node");
    await mkdir(at("linked"));
    await symlink(at("stale", "ledger"), at("linked", "ledger"));
    for (const place of [at("stale"), at("stale", "ledger"), at("linked")])
      await expectRefusal(at(), /Choose an\w* (empty )?place/, () => backUp(at("node"), place));
  });

  test("keeps entries that a restored service has replaced with others", async () => {
    const at = await copies("stale-backup");
    await expectSuccess(restore(at("stale-backup"), at("restored"), "--to", "2.2"));
    await write(at("restored"), ["a", "b", "c"]);
    await expectRefusal(at(), /Keep that backup/, () => backUp(at("restored"), at("stale-backup")));
  });
});
