/** Readers of a directory whose node does its next step at each of their calls to the disk. */
import { hex, seqno } from "@sealane/wire";
import { beforeAll, describe, expect, test } from "vitest";
import { startNode } from "../../test/backup-node.js";
import { secrets, servicePem, suite, V2 } from "../../test/fixture.js";
import { proveSnapshot } from "../../test/state.js";
import { backUp } from "../backup/back-up.js";
import { backupContents } from "../backup/place.js";
import { entriesFrom } from "../chunks/chunk-walk.js";
import { buildReceipt } from "../prove/build-receipt.js";
import { MemoryDisk } from "../testing/memory-disk.js";
import { verifyLedgerContains } from "../verify/contains.js";
import { verifyLedger } from "../verify/verify-ledger.js";
import { archiveBelow } from "./archive.js";
import { backupDirectory } from "./directory-store.js";
import type { Disk } from "./disk.js";
import { ledgerDirectory, ledgerWithArchives, snapshotDirectory } from "./ledger-directory.js";

const options = { suite, serviceCertificate: servicePem };

/** The files of a node after one of its steps, by their paths, and its last committed entry. */
interface Moment {
  files: Map<string, Uint8Array>;
  committed: number;
}
const moments: Moment[] = [];
/** The first moment with two snapshots. */
let start = 0;
/** The last entry that the first snapshot covers. */
let covered = 0;

beforeAll(async () => {
  const node = await startNode();
  const snapshots = new Map<string, Uint8Array>();
  let committed = 0;
  const record = () => {
    const chunks = [...node.disk.contents()].map(([name, bytes]) => [`node/ledger/${name}`, bytes] as const);
    const files = new Map([...chunks, ...snapshots]);
    // A reader can also see half of a write.
    for (const [path, bytes] of chunks) {
      const before = moments.at(-1)?.files.get(path)?.length ?? bytes.length;
      if (before < bytes.length)
        moments.push({ files: new Map(files).set(path, bytes.subarray(0, (before + bytes.length) >> 1)), committed });
    }
    const shape = (each = new Map()) => [...each].map(([path, bytes]) => [path, bytes.length, bytes[0]]).join();
    if (shape(files) !== shape(moments.at(-1)?.files)) moments.push({ files, committed });
  };
  node.disk.onChange = record;
  for (let round = 0; round < 6; round++) {
    await node.write(12);
    const at = node.log.lastSeqno;
    const { evidence, signature, file } = proveSnapshot(node.log);
    node.append(evidence, signature);
    await node.write(0);
    committed = node.log.lastSeqno;
    snapshots.set(`node/snapshots/snapshot_${at}_${evidence.seqno}.committed`, file);
    record();
    if (snapshots.size > 2) snapshots.delete([...snapshots.keys()][0]);
    record();
    covered ||= at;
    if (round === 1) start = moments.length - 1;
  }
});

/**
 * A disk on which the node does `steps` steps at each call from the call `from` on. An open file
 * follows its chunk through a new name, and keeps its bytes when it is removed.
 */
function busyDisk(story: readonly Moment[], first: number, from: number, steps: number) {
  let at = first;
  let calls = 0;
  let opened = 0;
  const step = () => {
    if (calls++ >= from) at = Math.min(at + steps, story.length - 1);
    return story[at].files;
  };
  const disk = {
    async list(directory) {
      if (directory === "node") return ["node.json", "occupant"];
      // Like readdir(3), it may miss what is made or renamed meanwhile.
      const [before, after] = [story[at].files, step()];
      const isRead = (path) => before.has(path) && (after.has(path) || calls % 2 === 0);
      const paths = [...new Set([...before.keys(), ...after.keys()])].filter(
        (path) => isRead(path) || (!before.has(path) && calls % 4 < 2 && steps === 1),
      );
      return paths.filter((path) => path.startsWith(`${directory}/`)).map((path) => path.slice(directory.length + 1));
    },
    async open(path) {
      let bytes = step().get(path);
      if (bytes === undefined) throw Object.assign(new Error(`no ${path}`), { code: "ENOENT" });
      opened++;
      let isOpen = true;
      const now = () => {
        if (!isOpen) throw new Error(`${path} is closed`);
        const [, found] = [...step()].find(([other]) => other === path || other.startsWith(`${path}-`)) ?? [];
        bytes = found ?? bytes;
        return bytes;
      };
      return {
        size: async () => now().length,
        read: async (position, length) => now().slice(position, position + length),
        async close() {
          isOpen = false;
          opened--;
        },
      };
    },
    makeDirectory: async () => {},
  } as unknown as Disk;
  return { disk, calls: () => calls, opened: () => opened, committed: () => seqno(story[at].committed) };
}

type Busy = ReturnType<typeof busyDisk>;

/** Each reader returns the last entry that it has got. */
const READERS: Record<string, (busy: Busy) => Promise<number | undefined>> = {
  async "a backup"({ disk, committed }) {
    const place = backupDirectory("place", new MemoryDisk());
    const source = { ...sourceOn(disk), committedSeqno: async () => committed(), isCommitStored: true };
    const { last, written } = await backUp(source, place, options);
    expect(written).toContainEqual(expect.stringMatching(/^snapshots/));
    return last?.seqno;
  },
  async "the verifier"({ disk }) {
    const { ledger, snapshots } = sourceOn(disk);
    const result = await verifyLedger(ledger, { ...options, snapshots });
    expect(result).toMatchObject({ ok: true });
    expect(result.snapshots).toBeGreaterThan(0);
    return result.lastSigned.seqno;
  },
  async "a walk through verified entries"({ disk }) {
    const { ledger, snapshots } = sourceOn(disk);
    const result = await verifyLedgerContains(ledger, { ...options, snapshots }, []);
    expect(result).toMatchObject({ ok: true });
    return result.lastSigned.seqno;
  },
  async "a list of entries"({ disk }) {
    let last: number | undefined;
    for await (const entry of entriesFrom(sourceOn(disk).ledger, 1)) last = entry.seqno;
    return last;
  },
  async "a receipt"({ disk, committed }) {
    const txId = { view: V2, seqno: committed() };
    await buildReceipt(sourceOn(disk).ledger, txId, { suite, secrets, committed: txId.seqno });
    return txId.seqno;
  },
  async "the plan of an archive"({ disk, committed }) {
    await archiveBelow("node/ledger", "cold", { ...options, disk, snapshots: "node/snapshots", below: seqno(1) });
    return committed();
  },
};

function sourceOn(disk: Disk) {
  return { ledger: ledgerWithArchives("node/ledger", disk), snapshots: snapshotDirectory("node/snapshots", disk) };
}

/** The node lacks its first chunk, so a reader depends on a snapshot that the node soon removes. */
function withoutBeginning(): Moment[] {
  const isKept = ([path]) => !/ledger_1(-|$)/.test(path);
  return moments.map(({ files, committed }) => ({ files: new Map([...files].filter(isKept)), committed }));
}

/** Each chunk moves to an archive as soon as a later one is committed. */
function archived(): Moment[] {
  const note = new TextEncoder().encode(JSON.stringify({ version: 1, last: covered, folders: ["archive"] }));
  return moments.map(({ files, committed }, index) => {
    const moved =
      index <= start ? [] : [...files.keys()].filter((path) => /ledger_.*committed/.test(path)).slice(0, -1);
    const pathOf = (path) => (moved.includes(path) ? path.replace("node/ledger", "archive") : path);
    const own = [...files].map(([path, bytes]) => [pathOf(path), bytes] as const);
    return { files: new Map([...own, ["node/archives.json", note]]), committed };
  });
}

describe.each([
  ["a whole ledger", () => moments],
  ["a ledger without its beginning", withoutBeginning],
  ["a ledger that is being archived", archived],
])("beside %s", (_, storyOf) => {
  test.each(Object.entries(READERS))("%s gets all that was committed, and leaves no file open", async (_, read) => {
    const story = storyOf();
    const run = async (from: number, steps: number) => {
      const busy = busyDisk(story, start, from, steps);
      expect(await read(busy), `from call ${from} on, ${steps} steps`).toBeGreaterThanOrEqual(story[start].committed);
      expect(busy.opened()).toBe(0);
      return busy.calls();
    };
    const calls = await run(Number.POSITIVE_INFINITY, 0);
    for (let from = 0; from < calls; from++) await run(from, [1, 3, story.length][from % 3]);
  });
});

test("a listing has no half of a write, at whichever step of the node it begins", async () => {
  for (let first = start; first < moments.length; first++) {
    // The node stands still until the reader has opened the last chunk.
    const { disk } = busyDisk(moments, first, 7, 1);
    expect(await verifyLedger(ledgerDirectory("node/ledger", disk), options)).toMatchObject({ ok: true });
  }
});

test("a name that stays, but cannot be opened, is an error", async () => {
  const { disk } = busyDisk(moments, start, 0, 0);
  const broken = { ...disk, open: () => disk.open("nowhere", "read") };
  await expect(ledgerDirectory("node/ledger", broken).files()).rejects.toMatchObject({ code: "ENOENT" });
  await expect(snapshotDirectory("node/snapshots", broken).files()).rejects.toMatchObject({ code: "ENOENT" });
});

test("a reader of a backup outlasts the runs that replace its tail", async () => {
  const node = await startNode();
  const place = backupDirectory("place", new MemoryDisk());
  await node.write(1);
  await backUp(node, place, options);
  const [tail] = await backupContents(place).ledger.files();
  const bytes = hex(await tail.read(0, tail.size));
  for (const count of [1, 30]) {
    await node.write(count);
    await backUp(node, place, options);
    expect(hex(await tail.read(0, tail.size + 100))).toBe(bytes);
  }
});
