import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
} from "node:fs";
import { join } from "node:path";
import { defineApp, everyone, read } from "@sealane/node/app";
import { parseTxId } from "@sealane/wire";
import { expect, onTestFinished, test, vi } from "vitest";
import { changeFields, removeWithCopy, withCopy } from "../../node/test/kept-files.js";
import { open } from "../src/index.js";
import { newFolder, opened } from "./support.js";

const remove = (...path) => rmSync(join(...path), { recursive: true });
const copy = (from, to) => cpSync(from, to, { recursive: true, filter: (path) => !/lock\.|guests/.test(path) });
const chunks = (folder) => readdirSync(join(folder, "ledger")).map((name) => join(folder, "ledger", name));
const codeOf = (call) => call.then(JSON.stringify, ({ code }) => code);

/** Each one gets the folder, and a copy from before its last write. */
const HARMS = {
  "is removed": (folder) => remove(folder),
  "is emptied": (folder) => remove(folder) ?? mkdirSync(folder),
  "is replaced by another ledger": async (folder) => {
    await (await open(`${folder}-other`)).close();
    remove(folder);
    renameSync(`${folder}-other`, folder);
  },
  "is replaced by an older copy": (folder, older) => remove(folder) ?? renameSync(older, folder),
  "is overwritten with an older copy": (folder, older) => copy(older, folder),
  "loses its keys": (folder) => removeWithCopy(join(folder, "node.private.json")),
};

// Windows lets nobody remove or move a folder whose lock is open.
test
  .skipIf(process.platform === "win32")
  .each(Object.keys(HARMS).flatMap((harm) => ["holder", "guest", "neighbour"].map((who) => [harm, who])))(
  "when the folder %s, a %s confirms nothing more",
  async (harm, who) => {
    const folder = await newFolder();
    const holder = await open(folder);
    const ledger = who === "holder" ? holder : await (who === "guest" ? opened : open)(folder);
    const { serviceCertificate } = ledger;
    await ledger.put("first", 1);
    copy(folder, `${folder}-older`);
    await ledger.put("second", 2);
    await HARMS[harm](folder, `${folder}-older`);
    expect(await codeOf(ledger.put("third", 3))).toMatch(/^(undecided|no-ledger)$/);
    for (const call of [() => ledger.put("fourth", 4), () => ledger.get("first"), () => ledger.proof("first")])
      expect(await codeOf(call())).toBe("no-ledger");
    expect(ledger.serviceCertificate).toBe(serviceCertificate);
    await Promise.allSettled([ledger.close(), holder.close()]);
    if (harm === "is removed") expect(existsSync(folder)).toBe(false);
    if (harm === "is emptied") expect(readdirSync(folder)).toEqual([]);
    // The copy is not damaged, and a new handle may use it.
    if (/older/.test(harm)) expect((await (await opened(folder)).get("first")).value).toBe(1);
  },
);

test
  .skipIf(process.platform === "win32")
  .each(["is removed", "is replaced by an older copy", "is overwritten with an older copy"])(
  "when the folder %s, a write of the same value is not confirmed either",
  async (harm) => {
    const folder = await newFolder();
    const ledger = await opened(folder);
    await ledger.put("first", 1);
    copy(folder, `${folder}-older`);
    await ledger.put("second", 2);
    await ledger.get("second");
    HARMS[harm](folder, `${folder}-older`);
    expect(await codeOf(ledger.put("second", 2))).toMatch(/^(undecided|no-ledger)$/);
    await ledger.close().catch(() => {});
  },
);

test.each([
  ["the folder of chunks is removed", (folder) => remove(folder, "ledger")],
  ["the chunks are removed", (folder) => chunks(folder).map((path) => remove(path))],
  ["a full chunk is removed", (folder) => remove(chunks(folder).find((path) => statSync(path).size > 1e6))],
  [
    "the keys are changed",
    (folder) => withCopy(join(folder, "node.private.json")).map((path) => appendFileSync(path, "x")),
  ],
])("no write is confirmed after %s", async (_, harm) => {
  const folder = await newFolder();
  const ledger = await opened(folder, { timeoutMs: 5_000 });
  const writes = /full/.test(_) ? 8 : 1;
  for (let index = 0; index < writes; index++) await ledger.put("large", `${index}`.repeat(900_000));
  await ledger.put("small", 1);
  harm(folder);
  expect(await codeOf(ledger.put("next", 1))).toMatch(/^(undecided|storage-failed)$/);
  expect(await codeOf(ledger.put("later", 1))).toMatch(/^(storage-failed|no-ledger)$/);
});

test("a folder continues with one damaged copy of each file, and the next `open` repairs them", async () => {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  for (const side of [0, 1]) {
    const folder = await newFolder();
    const ledger = await opened(folder);
    await ledger.put("a", 1);
    const paths = ["node.private.json", "node.json", "state.json"].map((name) => withCopy(join(folder, name))[side]);
    const keys = readFileSync(paths[0]);
    truncateSync(paths[0], 20);
    remove(paths[1]);
    await ledger.put("b", 2);
    await ledger.close();
    truncateSync(paths[2], 20);
    warn.mockClear();
    const again = await opened(folder);
    expect((await again.get("b")).value).toBe(2);
    expect(readFileSync(paths[0])).toEqual(keys);
    const named = warn.mock.calls.map(([text]) => join(folder, /has repaired (\S+) from/.exec(text)[1]));
    expect(named.sort()).toEqual(paths.sort());
  }
});

test("`open` names a damaged file in the words of a folder", async () => {
  const good = await newFolder();
  const ledger = await open(good);
  await ledger.put("a", 1);
  await ledger.close();
  for (const name of ["node.json", "node.private.json", "state.json", "ledger/ledger_1"]) {
    for (const [how, harm] of [remove, (path) => truncateSync(path, 20)].entries()) {
      const folder = `${good}-${how}-${name.replace("/", "-")}`;
      copy(good, folder);
      for (const path of withCopy(join(folder, name))) harm(path);
      const { code, message } = await open(folder).catch((error) => error);
      expect(code).toMatch(/^(data-dir-damaged|fault)$/);
      expect(message.replaceAll(folder, "")).not.toMatch(/\b(nodes?|service)\b(?!\.\w)/);
    }
  }
});

test("`open` names the secrets of another ledger in the words of a folder", async () => {
  const [folder, other] = [await newFolder(), await newFolder()];
  for (const each of [folder, other]) await (await open(each)).close();
  const { ledgerSecrets } = JSON.parse(readFileSync(join(other, "node.private.json"), "utf8"));
  changeFields(join(folder, "node.private.json"), { ledgerSecrets });
  await expect(open(folder)).rejects.toThrow(/or from another folder\. Put the right files back\.$/);
});

test.skipIf(process.platform === "win32").each([
  ["the folder", (folder) => folder],
  ["its open chunk", (folder) => chunks(folder)[0]],
])("no confirmed write is lost when an exact copy replaces %s", async (_, pathIn) => {
  const folder = await newFolder();
  for (const hasWritten of [true, false]) {
    const ledger = await opened(folder);
    if (hasWritten) await ledger.put("first", 1);
    const path = pathIn(folder);
    copy(path, `${folder}-copy`);
    remove(path);
    renameSync(`${folder}-copy`, path);
    const keys = Array.from({ length: 50 }, (_, index) => `${hasWritten}${index}`);
    // The copy is the same ledger, so the handle continues with it.
    await Promise.all(keys.map((key) => ledger.put(key, 1)));
    await ledger.close();
    const again = await opened(folder);
    await Promise.all(keys.map((key) => again.get(key)));
    await again.close();
  }
});

test.skipIf(process.platform === "win32")("a handle that writes nothing notices an older copy too", async () => {
  const folder = await newFolder();
  const ledger = await opened(folder);
  copy(folder, `${folder}-older`);
  await ledger.put("first", 1);
  const { seqno } = parseTxId((await ledger.state()).committed);
  // Noting a commit is a write, which would find the copy by itself.
  await expect.poll(() => JSON.parse(readFileSync(join(folder, "state.json"), "utf8")).commitSeqno).toBe(seqno);
  HARMS["is replaced by an older copy"](folder, `${folder}-older`);
  await expect.poll(() => codeOf(ledger.put("first", 1))).toMatch(/^no-ledger$/);
});

test.skipIf(process.platform === "win32")("a handle continues when its folder is back", async () => {
  const folder = await newFolder();
  const ledger = await opened(folder);
  await ledger.put("first", 1);
  renameSync(folder, `${folder}-away`);
  await expect(ledger.put("second", 2)).rejects.toThrow(/was removed/);
  renameSync(`${folder}-away`, folder);
  await expect.poll(() => codeOf(ledger.put("second", 3))).toContain("committed");
  expect([(await ledger.get("first")).value, (await ledger.get("second")).value]).toEqual([1, 3]);
});

test.skipIf(process.platform === "win32")("an old handle leaves the socket of a new ledger alone", async () => {
  const folder = await newFolder();
  const old = await opened(folder);
  await old.put("a", 1); // The start writes state.json after it has answered, and before this.
  remove(folder);
  await opened(folder);
  await old.close().catch(() => {});
  await opened(folder, { timeoutMs: 5_000 });
});

test("`create: false` opens only a ledger that exists", async () => {
  const folder = await newFolder();
  await expect(open(folder, { create: false })).rejects.toMatchObject({ code: "no-ledger" });
  expect(existsSync(folder)).toBe(false);
  mkdirSync(folder);
  await expect(open(folder, { create: false })).rejects.toMatchObject({ code: "no-ledger" });
  expect(readdirSync(folder)).toEqual([]);
  await expect(open(folder, { create: "no" })).rejects.toThrow(TypeError);
  await (await open(folder)).close();
  await (await opened(folder, { create: false })).put("a", 1);
});

test("an application that is named records does not pass for the default one", async () => {
  const folder = await newFolder();
  const app = defineApp({ name: "records", endpoints: { "GET /own": read({ allow: everyone, handler: () => 1 }) } });
  const plain = await opened(folder);
  const own = await opened(folder, { app });
  expect(await own.call("GET /own")).toBe(1); // It has taken over, and is no guest of the default one.
  await plain.close();
  await expect(open(folder)).rejects.toMatchObject({ code: "other-app" });
  await own.close();
  await expect(open(folder)).rejects.toMatchObject({ code: "other-app" });
  await expect((await opened(folder, { visit: true })).put("a", 1)).rejects.toMatchObject({ code: "not-found" });
  expect(await (await opened(folder, { app })).call("GET /own")).toBe(1);
});
