import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { DataDir } from "../directory/data-dir.js";
import { Problems } from "../shared/problems.js";
import { BehindNote } from "./behind-note.js";

const LEVEL = { version: 1, view: 0, seqno: 0 };

async function directory() {
  const dir = await mkdtemp(join(tmpdir(), "sealane-behind-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  return dir;
}

/** `look` gives what a backup then finds. */
async function startIn(dir) {
  const dataDir = new DataDir(dir);
  await dataDir.behind.open();
  const note = new BehindNote({ dataDir, problems: new Problems() });
  const look = async (lastSeqno, primaryCommit, more = {}) => {
    const replication = { view: 3, role: "backup", lastSeqno, durableSeqno: 0, commitSeqno: 0, ...more };
    note.look({ replication, vitals: { primaryCommit } });
    await note.settled();
    return existsSync(join(dir, "behind.valid"))
      ? JSON.parse(await readFile(join(dir, "behind.json"), "utf8"))
      : "lost";
  };
  return { dataDir, note, look };
}

it("the note stays until the node has what its primary had committed", async () => {
  const dir = await directory();
  const { dataDir, look } = await startIn(dir);
  expect(await look(10, 10)).toEqual(LEVEL);
  expect(await look(10, 50)).toEqual({ version: 1, view: 3, seqno: 50 });
  expect(await look(20, 0)).toMatchObject({ seqno: 50 }); // The primary is gone.
  expect(await (await startIn(dir)).look(20, 0)).toMatchObject({ seqno: 50 });
  expect(await look(60, 70)).toMatchObject({ seqno: 70 });
  expect(await look(75, 72)).toEqual(LEVEL);

  // Entries that wait for room on the disk are only in memory, also on a primary.
  const room = vi.spyOn(dataDir.room, "state", "get").mockReturnValue("full");
  expect(await look(75, 72, { durableSeqno: 72 })).toEqual(LEVEL);
  expect(await look(75, 73, { durableSeqno: 72 })).toMatchObject({ seqno: 73 });
  expect(await look(75, 0, { role: "primary", durableSeqno: 72, commitSeqno: 75 })).toMatchObject({ seqno: 75 });
  room.mockRestore();
  expect(await look(75, 73)).toEqual(LEVEL);

  // A false claim in one view does not hide the lag in the next one.
  await look(75, 1e15);
  expect(await look(75, 90, { view: 4 })).toMatchObject({ view: 4, seqno: 90 });
});

it("a node that stops notes what its disk has not taken", async () => {
  const dir = await directory();
  const { note } = await startIn(dir);
  const replication = { view: 3, role: "backup", lastSeqno: 50, durableSeqno: 10, commitSeqno: 50 };
  await note.stop({ replication, vitals: { primaryCommit: 50 } });
  expect(await (await startIn(dir)).look(10, 0)).toMatchObject({ seqno: 50 });
});

it("a note that cannot be written is lost, until the node knows what it should say", async () => {
  const dir = await directory();
  /** A folder with the name of the draft makes each write fail. */
  const whileBlocked = async (use) => {
    await mkdir(join(dir, "part-behind.json"));
    await use();
    await rm(join(dir, "part-behind.json"), { recursive: true });
  };
  await whileBlocked(() => expect(startIn(dir)).rejects.toThrow("behind.json cannot be written"));
  const { look } = await startIn(dir);
  await whileBlocked(async () => expect(await look(10, 50)).toBe("lost"));
  expect(await look(10, 0)).toMatchObject({ seqno: 50 });

  for (const [primaryCommit, role, expected] of [
    [60, "backup", { seqno: 60 }],
    [10, "backup", LEVEL],
    [0, "primary", LEVEL],
  ]) {
    await whileBlocked(async () => (await startIn(dir)).look(10, 50));
    const restarted = await startIn(dir);
    expect(await restarted.look(10, 0)).toBe("lost");
    expect(await restarted.look(10, primaryCommit, { role })).toMatchObject(expected);
  }

  await writeFile(join(dir, "behind.json"), "{");
  expect(await (await startIn(dir)).look(10, 10)).toEqual(LEVEL);

  // A start does not replace a removed note with one that says nothing is missing.
  await Promise.all(["behind.json", "behind.valid"].map((name) => rm(join(dir, name))));
  const restarted = await startIn(dir);
  expect([await restarted.look(10, 0), await restarted.look(10, 10)]).toEqual(["lost", LEVEL]);
});
