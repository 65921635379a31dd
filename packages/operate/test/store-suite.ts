/** The tests that every kind of store must pass. */
import type { LedgerFile } from "@sealane/ledger";
import { NOTE_BYTES_MAX } from "@sealane/ledger/witness";
import { utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { type FileStore, openLogSource, openStore } from "../src/store.js";

/** A bucket gets it in two parts. */
export const LONG = new Uint8Array(9 * 1024 * 1024).map((_, index) => index % 251);

export interface NewStore {
  /** The location of an empty store. */
  readonly location: string;
  /** For a store that can only be read: the location at which its files are written. */
  readonly writtenAt?: string;
}

export function testStore(kind: "read-only" | "writable", make: () => Promise<NewStore>): void {
  async function filled(files: Readonly<Record<string, Uint8Array>> = {}): Promise<FileStore> {
    const { location, writtenAt = location } = await make();
    const writer = await openStore(writtenAt);
    for (const [name, bytes] of Object.entries(files)) await writer.write(name, bytes);
    return openStore(location);
  }

  test("reads a file in a folder, an empty one, and none that is missing", async () => {
    const store = await filled({ "tile/0/000.p/3": utf8("abc"), empty: utf8("") });
    expect(await store.read("tile/0/000.p/3", 10)).toEqual(utf8("abc"));
    expect(await store.read("empty", 10)).toEqual(utf8(""));
    expect(await store.read("tile/1/000", 10)).toBeUndefined();
  });

  test("reads no more than it is asked for, and a log refuses a file that is too long", async () => {
    const store = await filled({ most: LONG.subarray(0, NOTE_BYTES_MAX), more: LONG.subarray(0, NOTE_BYTES_MAX + 1) });
    expect(await store.read("more", 3)).toEqual(LONG.slice(0, 3));
    const log = await openLogSource(store);
    expect((await log.read("most"))?.length).toBe(NOTE_BYTES_MAX);
    await expect(log.read("more")).rejects.toMatchObject({ name: "OperateError", code: "bad-log" });
  });

  test("a slash at the end of its location changes nothing", async () => {
    const store = await filled({ file: utf8("a") });
    const same = await openStore(`${store.location}/`);
    expect(await same.read("file", 1)).toEqual(utf8("a"));
    expect(await same.locate()).toEqual(await store.locate());
  });

  if (kind === "read-only") {
    test("refuses to list, write and remove", async () => {
      const store = await filled({ "a/b": utf8("kept") });
      const calls = [store.list([""]), store.write("a/b", utf8("")), store.remove("a/b"), store.removeFolder("a")];
      await Promise.all(calls.map((call) => expect(call).rejects.toMatchObject({ code: "bad-option" })));
      expect(await store.read("a/b", 9)).toEqual(utf8("kept"));
    });
    return;
  }

  const namesIn = async (store: FileStore, ...prefixes: string[]) =>
    (await store.list(prefixes)).map(({ name }) => name).sort();
  const byte = utf8("x");

  test("lists by prefix, without what lies in folders", async () => {
    const store = await filled({ a_1: byte, b_1: byte, "a_2/x": byte, "in/a_3": byte, "in/b_2": byte });
    expect(await namesIn(store, "a_", "in/b", "absent/")).toEqual(["a_1", "in/b_2"]);
    expect(await namesIn(await filled(), "")).toEqual([]);
  });

  test("replaces a file with a shorter one", async () => {
    const store = await filled({ file: utf8("longer") });
    await store.write("file", byte);
    expect(await store.read("file", 9)).toEqual(byte);
  });

  test("copies a long file, and reads any part of it", async () => {
    const store = await filled();
    await store.write("snapshots/long", fileOf(LONG));
    const [file] = await store.list(["snapshots/"]);
    expect(file).toMatchObject({ name: "snapshots/long", size: LONG.length });
    const at = 8 * 1024 * 1024 - 2;
    expect(await file?.read(at, 4)).toEqual(LONG.slice(at, at + 4));
    expect(await file?.read(LONG.length - 1, 10)).toEqual(LONG.slice(-1));
  });

  test("a copy whose source fails or shrinks does not appear", async () => {
    const store = await filled();
    const gone = Object.assign(new Error("gone"), { code: "ENOENT" });
    await expect(store.write("file", { ...fileOf(byte), read: () => Promise.reject(gone) })).rejects.toBe(gone);
    await expect(store.write("file", { ...fileOf(byte), size: 2 })).rejects.toThrow("became shorter");
    expect(await store.read("file", 9)).toBeUndefined();
  });

  test("removes files and folders, also those that are gone", async () => {
    const store = await filled({ file: byte, "000.p/1": byte, "000.p/2": byte, "000.plain": byte });
    const [file] = await store.list(["file"]);
    for (const _ of ["there", "gone"]) {
      await store.remove("file");
      await store.removeFolder("000.p");
    }
    await expect(file?.read(0, 1)).rejects.toMatchObject({ code: "ENOENT" });
    expect(await namesIn(store, "", "000.p/")).toEqual(["000.plain"]);
  });

  test("knows which stores are inside of it", async () => {
    const store = await filled();
    const [root = ""] = await store.locate();
    const isInside = async (end: string) => (await (await openStore(store.location + end)).locate()).includes(root);
    expect(await Promise.all(["", "/a/b", "-beside"].map(isInside))).toEqual([true, true, false]);
  });
}

function fileOf(bytes: Uint8Array): LedgerFile {
  return {
    name: "source",
    size: bytes.length,
    read: async (offset, length) => bytes.subarray(offset, offset + length),
  };
}
