import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nodeDisk } from "@sealane/ledger/files";
import { expect, onTestFinished, test } from "vitest";
import { diskWith, Room } from "./room.js";

async function openRoom() {
  const path = await mkdtemp(join(tmpdir(), "sealane-room-"));
  onTestFinished(() => rm(path, { recursive: true, force: true }));
  const room = new Room(path);
  onTestFinished(() => room.end());
  return room;
}

/** A write that fails until `isFull` is false. */
function diskWriter(code: string) {
  const disk = {
    isFull: true,
    write: async () => {
      if (disk.isFull) throw Object.assign(new Error(code), { code });
      return "written";
    },
  };
  return disk;
}

test("a write waits for room, and the node hears of it", async () => {
  const room = await openRoom();
  const disk = diskWriter("ENOSPC");
  const states: string[] = [];
  room.watch((state) => {
    states.push(state);
    disk.isFull = false;
  });
  expect(await room.use(disk.write)).toBe("written");
  expect(states).toEqual(["full", "ok"]);
});

test.each(["EMFILE", "ENFILE"])("a write waits after %s too, and the node hears why", async (code) => {
  const room = await openRoom();
  const disk = diskWriter(code);
  const told = [];
  room.watch((state, _, lacksDescriptors) => {
    told.push(state, lacksDescriptors);
    disk.isFull = false;
  });
  expect(await room.use(disk.write)).toBe("written");
  expect(told).toEqual(["full", true, "ok", false]);
});

test("a write fails at once while nobody watches, and when the node stops", async () => {
  const room = await openRoom();
  const disk = diskWriter("EDQUOT");
  await expect(room.use(disk.write)).rejects.toMatchObject({ code: "EDQUOT" });
  const waits = new Promise((resolve) => room.watch(resolve));
  const writing = room.use(disk.write);
  writing.catch(() => {});
  await waits;
  room.end();
  await expect(writing).rejects.toMatchObject({ code: "EDQUOT" });
});

test("files that wait for room sync their writes as others do", async () => {
  const path = await mkdtemp(join(tmpdir(), "sealane-room-"));
  onTestFinished(() => rm(path, { recursive: true, force: true }));
  const kinds: boolean[] = [];
  for (const [index, disk] of [nodeDisk, diskWith({ room: new Room(path), disk: nodeDisk })].entries()) {
    const file = await disk.open(join(path, `${index}`), "create", true);
    kinds.push(file.syncsWrites);
    await file.close();
  }
  expect(kinds).toEqual(Array(2).fill(process.platform === "linux"));
});

test("any other error is reported at once", async () => {
  const room = await openRoom();
  room.watch(() => {});
  await expect(room.use(diskWriter("EIO").write)).rejects.toMatchObject({ code: "EIO" });
});
