/** What must hold on each system about the holder of a folder. */
import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { newFolder } from "../support.js";
import { actorOn, openedOn, type System } from "./system.js";

const [KEY, VALUE] = ["the-private-key-name", "the-private-value"];
const framed = (message) => {
  const text = typeof message === "string" ? message : JSON.stringify(message);
  return `\0\0${String.fromCharCode(text.length >> 8, text.length & 255)}${text}`;
};
const HELLO = framed({ version: 2, nonce: "00" });
const WELCOME = framed({ app: "records", lastCommit: "2.9" });
const ONLY_HELLO = /^\0\0\0.\{"version":2,"nonce":"\w+"\}$/s;
/** A newcomer would have taken the folder from a dead machine after 8 s. */
const LONGER_THAN_A_WATCH = { timeoutMs: 9_500 };

async function doorOf(folder: string) {
  const file = join(folder, "guests/holder.json");
  const note = JSON.parse(await readFile(file, "utf8"));
  const pathOf = (address) => (/^[\\/]/.test(address) ? address : join(folder, "guests", address));
  const change = (fields) => writeFile(file, JSON.stringify({ ...note, ...fields }));
  return { address: note.address, path: pathOf(note.address), pathOf, change };
}

export function testStrangers(system: () => System): void {
  test.each([
    ["says nothing", ""],
    ["greets as 0.4.0 did", framed({ version: 1, app: "records", lastCommit: "2.9" })],
    ["greets without the secret", HELLO + WELCOME],
  ])("a stranger at the address of a dead holder gets no call, and stops nobody, if it %s", async (_, answer) => {
    const folder = await newFolder();
    const [holder, stranger] = await Promise.all([openedOn(system(), folder), actorOn(system())]);
    const { path } = await doorOf(folder);
    await holder.kill();
    await rm(path, { force: true });
    await stranger("listen", path, { answer });
    const program = await openedOn(system(), folder);
    expect(await program("put", KEY, VALUE)).toBe("committed");
    // It has heard a nonce, and perhaps the sealed name of the application.
    const heard = (await stranger("heard")).join("");
    expect(heard).toMatch(/^(\0\0\0.\{"version":2,"nonce":"\w+"\}(\0\0\0!.{33})?)+$/s);
  });

  test("a process that knows the address and the protocol, but not the secret, is not served", async () => {
    const folder = await newFolder();
    const [holder, guest] = await Promise.all([openedOn(system(), folder), actorOn(system())]);
    await holder("put", KEY, VALUE);
    const { change } = await doorOf(folder);
    await change({ secret: "0".repeat(64) });
    await expect(guest("open", folder, { timeoutMs: 3_000 })).rejects.toMatchObject({ code: "timeout" });
    await change({});
    await guest("open", folder, {});
    expect(await guest("get", KEY)).toBe(VALUE);
  });

  test("a stranger gets no value from the holder, and learns nothing by passing messages on", async () => {
    const folder = await newFolder();
    const [holder, stranger] = await Promise.all([openedOn(system(), folder), actorOn(system())]);
    await holder("put", KEY, VALUE);
    const { address, path, pathOf, change } = await doorOf(folder);
    for (const bytes of [framed({ version: 1 }), HELLO + framed({}), HELLO + framed("x".repeat(5_000))])
      expect(await stranger("send", path, bytes)).toMatch(ONLY_HELLO);

    await stranger("listen", pathOf(`${address}-relay`), { relayTo: path });
    await change({ address: `${address}-relay` });
    const guest = await openedOn(system(), folder);
    expect(await guest("get", KEY)).toBe(VALUE);
    await guest("put", KEY, `${VALUE}!`);
    await holder("put", KEY, "later");
    const heard = await stranger("heard");
    expect(heard.length).toBeGreaterThan(5);
    expect(heard.join("")).not.toMatch(/private|records/);
    const again = heard.filter((bytes) => !bytes.startsWith("<")).join("");
    expect(await stranger("send", path, again)).toMatch(ONLY_HELLO);
    expect(await holder("get", KEY)).toBe("later");
  });
}

/** @param between - Happens while the holder is suspended. */
export async function expectNobodyTakesOver(holding: System, coming: System, between?: (folder: string) => unknown) {
  const folder = await newFolder();
  const [holder, newcomer] = await Promise.all([openedOn(holding, folder), actorOn(coming)]);
  holder.child.kill("SIGSTOP");
  await between?.(folder);
  const occupant = await readFile(join(folder, "occupant"), "utf8");
  const error = await newcomer("open", folder, LONGER_THAN_A_WATCH).catch((cause) => cause);
  expect(error?.code).toMatch(/^(timeout|unreachable)$/);
  expect(await readFile(join(folder, "occupant"), "utf8")).toBe(occupant);
  holder.child.kill("SIGCONT");
  expect(await holder("put", KEY, VALUE)).toBe("committed");
  await holder.kill();
  await newcomer("open", folder, {});
  expect(await newcomer("get", KEY)).toBe(VALUE);
}

/** The copy has the address and the secret of the holder. */
export async function expectCopyIsApart(system: System): Promise<void> {
  const folder = await newFolder();
  const holder = await openedOn(system, folder);
  await holder("put", KEY, "original");
  const copies = ["near", "far"].map((name) => `${folder}-${name}`);
  const filter = (path) => !/lock|occupant|guests.([0-9a-f]{16}|socket)$/.test(path.slice(folder.length));
  for (const copy of copies) await cp(folder, copy, { recursive: true, filter });
  const other = await openedOn(system, copies[1]);
  await other("put", KEY, "far");
  await holder("open", copies[0], {});
  await holder("put", KEY, "near");
  await other("open", folder, {});
  expect(await other("get", KEY)).toBe("original");
}

export async function expectTakeOverBesideBusyGuest(system: System): Promise<void> {
  const folder = await newFolder();
  const holder = await openedOn(system, folder);
  const busy = await openedOn(system, folder);
  await busy("put", KEY, VALUE);
  await busy("block");
  await holder.kill();
  // There is no time to watch `occupant`, so the lock has shown that the holder is dead.
  expect(await (await openedOn(system, folder, { timeoutMs: 7_500 }))("get", KEY)).toBe(VALUE);
}

/** @param isTold - Whether the second process can learn that the holder has another release. */
export async function expectReleasesApart(
  holding: System,
  coming: System,
  earlier: System,
  isTold = true,
): Promise<void> {
  const folder = await newFolder();
  // An earlier release opens only a folder that has its formats, so today's must not write.
  const founder = await openedOn(earlier, folder);
  expect(await founder("put", KEY, VALUE)).toBe("committed");
  await founder.kill();
  const [holder, newcomer] = await Promise.all([openedOn(holding, folder), actorOn(coming)]);
  const occupant = await readFile(join(folder, "occupant"), "utf8");
  await expect(newcomer("open", folder, { timeoutMs: 12_000 })).rejects.toMatchObject(
    isTold ? { code: "other-app", message: expect.stringContaining("another release") } : { code: "timeout" },
  );
  expect(await readFile(join(folder, "occupant"), "utf8")).toBe(occupant);
  expect(await holder("get", KEY)).toBe(VALUE);
  await holder.kill();
  await newcomer("open", folder, {});
  expect(await newcomer("get", KEY)).toBe(VALUE);
}
