import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { DataDir } from "../directory/data-dir.js";
import { Problems } from "../shared/problems.js";
import { BehindNote } from "./behind-note.js";

it("the note stays until the node has what its primary had committed", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-behind-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  const dataDir = new DataDir(dir);
  const note = new BehindNote({ dataDir, problems: new Problems() });
  const look = async (lastSeqno, primaryCommit, view = 3) => {
    note.look({ replication: { view, lastSeqno }, vitals: { primaryCommit } });
    await note.settled();
    return readFile(join(dir, "behind.json"), "utf8").then(JSON.parse, () => "none");
  };
  expect(await look(10, 10)).toBe("none");
  expect(await look(10, 50)).toEqual({ version: 1, view: 3, seqno: 50 });
  expect(await look(20, 0)).toMatchObject({ seqno: 50 }); // The primary is gone.
  expect(await look(60, 70)).toMatchObject({ seqno: 70 });
  expect(await look(75, 72)).toBe("none");

  // Entries that wait for room on the disk are only in memory.
  const room = vi.spyOn(dataDir.room, "state", "get").mockReturnValue("full");
  expect(await look(75, 73)).toMatchObject({ seqno: 73 });
  room.mockRestore();
  expect(await look(75, 73)).toBe("none");

  // A false claim in one view does not hide the lag in the next one.
  await look(75, 1e15);
  expect(await look(75, 90, 4)).toMatchObject({ view: 4, seqno: 90 });
});
