import { mkdtemp, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type LocalDisk, nodeDisk } from "@sealane/ledger/files";
import { seqno, view } from "@sealane/wire";
import { shape } from "@sealane/wire/internal";
import { expect, it, onTestFinished } from "vitest";
import { KeptFile } from "./kept-file.js";
import { SmallFiles } from "./small-files.js";
import { StateFile } from "./state-file.js";

const KIND = { name: "a.private.json", shape: shape.object({ key: shape.anyText }), mode: 0o600 };
const NAMES = ["a.private.json", "a.copy.private.json"] as const;
const VALUE = { key: "top hidden" };
const UNBOUND = { view: view(3), votedFor: undefined, commitSeqno: seqno(7), promisedMs: 500 };
const BOUND = { ...UNBOUND, needs: { formats: 5, release: "0.6.0" }, durable: { view: view(3), seqno: seqno(9) } };

async function folder() {
  const path = await mkdtemp(join(tmpdir(), "sealane-kept-"));
  onTestFinished(() => rm(path, { recursive: true, force: true }));
  const told: string[] = [];
  const log = { noteRepair: (what: string) => told.push(what) };
  const files = (disk: LocalDisk) => new SmallFiles(path, disk, (write) => write());
  return {
    told,
    at: (name: string) => join(path, name),
    names: async () => (await readdir(path)).sort(),
    kept: (disk = nodeDisk) => new KeptFile(KIND, files(disk), log),
    state: (disk = nodeDisk) => new StateFile(files(disk), log, false),
  };
}

function failing(code: string, isHit: (path: string) => boolean): LocalDisk {
  const open: LocalDisk["open"] = (path, mode, ...rest) =>
    mode === "read" && isHit(path)
      ? Promise.reject(Object.assign(new Error(code), { code }))
      : nodeDisk.open(path, mode, ...rest);
  return { ...nodeDisk, open };
}

/** Writes the file with one flipped bit in each of its bytes in turn, and then as it was. */
async function withEachFlip(path: string, check: () => Promise<void>): Promise<void> {
  const good = await readFile(path);
  for (const [at, byte] of good.entries()) {
    await writeFile(path, good.with(at, byte ^ (1 << (at % 3))));
    await check();
  }
  await writeFile(path, good);
}

it("no flipped bit in one file changes what is read", async () => {
  const { at, kept, state } = await folder();
  await kept().write(VALUE, true);
  await state().write(BOUND);
  for (const name of NAMES) await withEachFlip(at(name), async () => expect(await kept().read()).toEqual(VALUE));
  for (const name of ["state.json", "state.copy.json"])
    await withEachFlip(at(name), async () => expect(await state().find()).toEqual(BOUND));
});

it.each(NAMES.flatMap((name) => ["zeroed", "deleted", "unreadable"].map((how) => [name, how])))(
  "repairs %s when it is %s, and names only that file",
  async (name, how) => {
    const { at, kept, told } = await folder();
    await kept().write(VALUE, true);
    const [good, before] = [await readFile(at(name)), await stat(at(name))];
    if (how !== "unreadable") await (how === "deleted" ? rm(at(name)) : writeFile(at(name), new Uint8Array(99)));
    const file = kept(failing("EIO", (path) => how === "unreadable" && path === at(name)));
    expect(await file.read()).toEqual(VALUE);
    await file.repair(true);
    expect(await readFile(at(name))).toEqual(good);
    if (how === "unreadable") expect((await stat(at(name))).ino).not.toBe(before.ino);
    if (process.platform !== "win32") expect((await stat(at(name))).mode & 0o777).toBe(0o600);
    expect(told).toEqual([name]);
  },
);

it("sets another valid original aside, and does not destroy it", async () => {
  const { at, kept } = await folder();
  await kept().write(VALUE, true);
  await writeFile(at(NAMES[0]), '{"key":"other"}');
  const file = kept();
  expect(await file.read()).toEqual(VALUE);
  await file.repair(true);
  expect(await readFile(at(`${NAMES[0]}.1.ignored`), "utf8")).toBe('{"key":"other"}');
});

it("names both files if each has a flipped bit, and quotes neither", async () => {
  const { at, kept } = await folder();
  await kept().write(VALUE, true);
  await writeFile(at(NAMES[0]), (await readFile(at(NAMES[0]), "utf8")).replace("top", "tip"));
  await writeFile(at(NAMES[1]), (await readFile(at(NAMES[1]), "utf8")).replace("top", "tnp"));
  const error = await kept()
    .read()
    .catch((thrown) => thrown);
  expect(error).toMatchObject({ code: "data-dir-damaged", message: expect.stringContaining(NAMES[1]) });
  expect(error.message).toContain(NAMES[0]);
  expect(`${error.stack} ${error.cause}`).not.toContain("hidden");
});

it("makes no copy that nobody has asked for, also while no file can be read", async () => {
  const { kept, names } = await folder();
  await kept().write(VALUE);
  await kept(failing("EMFILE", () => true)).write({ key: "other" });
  expect(await names()).toEqual([NAMES[0]]);
});

it.each(["state.json", "state.copy.json"])("takes the newer record if a crash has left %s older", async (name) => {
  const { at, state, told } = await folder();
  const writer = state();
  await writer.write(BOUND);
  const older = await readFile(at(name));
  await writer.write({ ...BOUND, view: view(4) });
  const newer = await readFile(at(name));
  await writeFile(at(name), older);
  const reader = state();
  expect(await reader.find()).toMatchObject({ view: 4 });
  await reader.kept.repair(true);
  expect(await readFile(at(name))).toEqual(newer);
  expect(told).toEqual([]);
});

it("keeps the form of release 0.5.0 until the directory is bound, and then locks it out first", async () => {
  const { at, state, names } = await folder();
  await state().write({ ...BOUND, needs: { formats: 4, release: "0.5.0" } });
  expect(await names()).toEqual(["lease.json", "state.json"]);
  const fields = Object.keys(JSON.parse(await readFile(at("state.json"), "utf8")));
  expect(fields).toEqual(["version", "needs", "view", "votedFor", "commitSeqno"]);

  const steps: string[] = [];
  const file = state({
    ...nodeDisk,
    rename: (from, to) => nodeDisk.rename(from, to).then(() => void steps.push(to)),
    syncDirectory: async () => void steps.push("sync"),
  });
  const { promisedMs: _, ...withoutPromise } = BOUND;
  await file.find();
  await file.write(withoutPromise);
  expect(steps).toEqual([at("state.json"), "sync", at("state.copy.json"), "sync"]);
  await rm(at("lease.json"));
  expect(await state().find()).toEqual(BOUND);
});
