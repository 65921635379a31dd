import { existsSync } from "node:fs";
import { cp, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { openStore } from "@sealane/operate/store";
import { expect, test } from "vitest";
import { open } from "../src/index.js";
import { all, newFolder, opened, warnings } from "./support.js";

async function backedUp() {
  const folder = await newFolder();
  const at = (name) => join(dirname(folder), name);
  const heard = warnings();
  const write = async (path, options = { backup: at("backup") }) => {
    const ledger = await open(path, options);
    const written = await ledger.append(1);
    await ledger.close();
    return written;
  };
  await write(folder);
  return { folder, at, heard, write, backup: at("backup") };
}

/** A store that fails or hangs while `state.is` says so. */
async function unreliable(path) {
  const store = await openStore(path);
  const state = { is: "up" };
  const guarded = ["list", "read", "write", "remove"].map((name) => [
    name,
    async (...given) => {
      if (state.is === "down") throw new Error("no route to host");
      return state.is === "silent" ? new Promise(() => {}) : store[name](...given);
    },
  ]);
  return { state, store: { ...store, ...Object.fromEntries(guarded) } };
}

test("says that a ledger is new, because an unmounted backup looks empty, and `create: false` refuses", async () => {
  const { folder, at, heard, write } = await backedUp();
  expect(heard).toEqual([expect.stringContaining(`${folder} is a new ledger`)]);
  await write(at("older"), {});
  await write(at("older"), { backup: at("its-backup") });
  expect(heard[1]).toMatch(/^only .* opens the backups/);
  await expect(open(at("lost"), { backup: at("unmounted"), create: false })).rejects.toMatchObject({
    code: "no-ledger",
  });
  await expect(open(at("lost"), { backup: at("backup"), create: false })).rejects.toMatchObject({
    code: "backup-ahead",
  });
});

test("says once which file to keep, and no file of the backup has a key", async () => {
  const { folder, heard, write, backup } = await backedUp();
  const path = join(folder, "recovery-key.pem");
  const text = await readFile(path, "utf8");
  expect((await stat(path)).mode & 0o077).toBe(0);
  await rm(path);
  await write(folder);
  expect(await readFile(path, "utf8")).toBe(text);
  expect(heard).toEqual([expect.stringContaining(`only ${path} opens the backups`)]);
  for (const name of await readdir(backup, { recursive: true }))
    expect(await readFile(join(backup, name), "latin1").catch(() => "")).not.toContain("PRIVATE KEY");
});

test("a folder that is missing, older or of another history does not open, and nothing changes", async () => {
  const { folder, at, write, backup } = await backedUp();
  for (const name of ["older", "forked"]) await cp(folder, at(name), { recursive: true });
  await write(folder);
  await write(folder);
  await cp(at("forked"), at("short"), { recursive: true });
  for (const name of ["short", ...Array(4).fill(["forked", "stranger"]).flat()]) await write(at(name), {});
  const before = await readFile(at("older/ledger/ledger_1"));
  const expected = {
    lost: "has no ledger",
    older: "older copy",
    short: "To lose them",
    forked: "another history",
    stranger: "another history",
  };
  for (const [name, why] of Object.entries(expected)) {
    const error = await open(at(name), { backup }).catch((refusal) => refusal);
    expect(error, name).toMatchObject({ code: "backup-ahead", message: expect.stringContaining(why) });
    expect(error.message).toContain(`sealane restore ${backup} --key recovery-key.pem --data-dir ${at(name)}`);
  }
  expect(existsSync(at("lost"))).toBe(false);
  expect(await readFile(at("older/ledger/ledger_1"))).toEqual(before);
  // Its notes only save work.
  await rm(join(folder, "backing-up"), { recursive: true });
  expect((await write(folder)).key).toBe("0000000004");
});

test.each(["down", "silent"])(
  "with a store that is %s, only an existing folder opens, and close says so",
  async (how) => {
    const { folder, at, heard, backup } = await backedUp();
    const { state, store } = await unreliable(backup);
    state.is = how;
    await expect(open(at("new"), { backup: store, timeoutMs: 100 })).rejects.toMatchObject({ code: "backup-failed" });
    const ledger = await open(folder, { backup: store, timeoutMs: 2_000 });
    expect(heard.at(-1)).toContain(`the backup in ${backup} cannot be read`);
    await ledger.append(2);
    expect(await ledger.backupStatus()).toMatchObject({
      isCurrent: false,
      error: expect.stringContaining("cannot be read"),
    });
    await expect(ledger.close()).rejects.toMatchObject({ code: "backup-failed" });

    state.is = "up";
    await (await open(folder, { backup: store })).close();
    await expect(open(at("new"), { backup: store })).rejects.toMatchObject({ code: "backup-ahead" });
    expect(await all((await opened(folder)).events())).toHaveLength(2);
  },
);

test("a backup that has vanished is made again, with a warning", async () => {
  const { folder, heard, write, backup } = await backedUp();
  await rm(backup, { recursive: true });
  const { txId } = await write(folder);
  expect(heard.at(-1)).toContain("was gone, and begins again");
  expect(await readdir(join(backup, "ledger"))).toEqual([`tail_1-${Number(txId.split(".")[1]) + 1}`]);
});

test("an idle ledger notices that its backup is gone, when it is asked or closed", async () => {
  const { folder, heard, backup } = await backedUp();
  const ledger = await open(folder, { backup });
  await (await open(folder, { backup })).close();
  for (const act of [() => ledger.backupStatus(), () => ledger.close()]) {
    await rm(backup, { recursive: true });
    await act();
    expect(await readdir(join(backup, "ledger"))).toHaveLength(1);
  }
  expect(heard.at(-1)).toContain("was gone, and begins again");
});

test("warns if a folder with a backup is opened without it", async () => {
  const { folder, heard, write } = await backedUp();
  await write(folder, {});
  expect(heard.slice(1)).toEqual([expect.stringContaining('has a backup, but `open` got no "backup"')]);
  await rm(join(folder, "backing-up"), { recursive: true });
  await write(folder, {});
  expect(heard).toHaveLength(2);
});

test("takes a file URL that is given as text", async () => {
  const { folder, at, write } = await backedUp();
  await write(folder, { backup: pathToFileURL(at("other place")).href });
  expect(await readdir(at("other place"))).toContain("ledger");
});

test("a folder repairs its last chunk from the pieces in its backup", async () => {
  const { folder, write, backup } = await backedUp();
  await write(folder);
  expect((await readdir(join(backup, "ledger"))).length).toBeGreaterThan(1);
  const path = join(folder, "ledger", "ledger_1");
  const bytes = await readFile(path);
  await writeFile(path, Buffer.from(bytes).fill(0, bytes.length - 2_500, bytes.length - 2_000));
  expect(await all((await opened(folder, { backup })).events())).toHaveLength(2);
  expect((await readFile(path)).subarray(0, bytes.length)).toEqual(bytes);
});

test("refuses a place that would be no backup, and warns of an unset one", async () => {
  const folder = await newFolder();
  const heard = warnings();
  for (const backup of [
    "",
    "s3://bucket/a",
    new URL("s3://bucket/a"),
    folder,
    join(folder, "copy"),
    dirname(folder),
    1,
    null,
    openStore(folder),
  ])
    await expect(open(folder, { backup }), `${backup}`).rejects.toThrow(TypeError);
  const ledger = await opened(folder, { backup: undefined });
  expect(heard).toEqual([expect.stringContaining('"backup" is undefined')]);
  await expect(ledger.backupStatus()).rejects.toThrow(TypeError);
});
