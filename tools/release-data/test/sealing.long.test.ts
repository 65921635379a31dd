/** A folder of 0.5.0 changes to version 2 of the sealing. */
import { cp, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { open } from "@sealane/embedded";
import { expect, test } from "vitest";
import { TRUSTING } from "../src/make-embedded.js";
import { dataOf, programsOf } from "./support.js";
import { todayIn } from "./today.js";

async function put(folder, value) {
  const ledger = await open(folder);
  const { txId } = await ledger.put("note", value);
  await ledger.close();
  return txId;
}

async function lastChunkOf(folder) {
  const names = await readdir(join(folder, "ledger"));
  const last = names.find((name) => /^ledger_\d+$/.test(name));
  return readFile(join(folder, "ledger", last));
}

test("two histories of an old folder reveal nothing, from their first write on", async () => {
  const dir = join((await dataOf("0.5.0")).dir, "embedded");
  const [one, other] = [join(dir, "ledger"), join(dir, "copy")];
  await cp(one, other, { recursive: true });
  expect(await put(one, "a".repeat(64))).toBe(await put(other, "b".repeat(64)));
  const [first, second] = await Promise.all([one, other].map(lastChunkOf));
  // The signatures before the notes can differ in length.
  for (let shift = -8; shift <= 8; shift++) {
    const xor = Buffer.from(first.map((byte, at) => byte ^ (second[at + shift] ?? 0)));
    expect(xor.includes(Buffer.alloc(64, 0x61 ^ 0x62))).toBe(false);
  }
});

test("a command that only looks keeps 0.5.0 working, and afterwards it still verifies the public part", async () => {
  const dir = join((await dataOf("0.5.0")).dir, "embedded");
  const [old, today] = [(await programsOf("0.5.0")).command.in(dir), todayIn(dir)];
  const looking = ["events", "--data-dir", "ledger"];
  expect(await today.run(...looking)).toContain("acme/0000000001");
  expect(await old.run(...looking)).toContain("acme/0000000001");

  await put(join(dir, "ledger"), "today");
  await expect(old.run(...looking)).rejects.toThrow(/Install Sealane [\d.]+ or later/);
  await old.run("ledger", "verify", "ledger", ...TRUSTING);
  await today.run("backup", "backup", "--data-dir", "ledger");
  await today.run("restore", "backup", "--embedded", "--data-dir", "again", "--secrets", "secrets.json", ...TRUSTING);
  expect(await today.run("get", "note", "--data-dir", "again")).toContain("today");
});
