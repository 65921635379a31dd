/** Verifies a ledger whose first entries were archived, and the snapshots beside it. */
import { pemEncode } from "@sealane/crypto";
import { concatBytes, equalBytes, seqno, utf8 } from "@sealane/wire";
import { describe, expect, test } from "vitest";
import {
  createLedger,
  createService,
  decode,
  fill,
  node,
  put,
  secrets,
  servicePem,
  sign,
  suite,
  V2,
} from "../../test/fixture.js";
import { entriesOf, flip, type ProvenSnapshot, proveSnapshot, stateOf, takeSnapshot } from "../../test/state.js";
import { memorySource } from "../chunks/ledger-source.js";
import { archiveBelow } from "../files/archive.js";
import { ledgerDirectory, snapshotDirectory } from "../files/ledger-directory.js";
import { openLedger } from "../files/node-ledger.js";
import type { LedgerEntry } from "../log/ledger.js";
import { receiptOf } from "../prove/build-receipt.js";
import { encodeSnapshot } from "../snapshot/encode-snapshot.js";
import { MemoryDisk } from "../testing/memory-disk.js";
import { verifyLedger } from "./verify-ledger.js";

type Files = Map<string, Uint8Array>;

/**
 * The chunks have the entries 1–5, 6–9, 10–11 (with the evidence of the snapshot at 9) and 12–15.
 * An open chunk has the evidence of the snapshot at 15.
 */
async function world() {
  const ledger = createLedger({ chunkBytes: 1 });
  const entries: LedgerEntry[] = fill(ledger, 6);
  const snapshots: ProvenSnapshot[] = [];
  const snapshot = () => {
    const proven = proveSnapshot(ledger);
    snapshots.push(proven);
    entries.push(proven.evidence, proven.signature);
  };
  snapshot();
  for (let index = 0; index < 3; index++)
    entries.push(ledger.append({ view: V2, writeSet: put("late", `${index}`, "public:late") }));
  entries.push(sign(ledger));
  snapshot();
  entries.push(ledger.append({ view: V2, writeSet: put("last", "one") }));
  const disk = new MemoryDisk();
  const { storage } = await openLedger("dir", { disk });
  storage.append(entries);
  storage.commit(seqno(15));
  await storage.close();
  const first = (name: string) => Number(/\d+/.exec(name)?.[0]);
  const files = new Map([...disk.contents()].sort(([a], [b]) => first(a) - first(b)));
  const named = snapshots.map((one) => [`snapshot_${one.seqno}_${one.evidence.seqno}.committed`, one.file] as const);
  return { ledger, entries, snapshots, files, beside: new Map<string, Uint8Array>(named) };
}

const { ledger, files, beside, snapshots } = await world();
const without = (...names: string[]): Files => new Map([...files].filter(([name]) => !names.includes(name)));
const late = () => without("ledger_1-5.committed", "ledger_6-9.committed");

async function verify(chunks: Files, snapshotFiles: Files = beside, options = {}) {
  const snapshotSource = memorySource(snapshotFiles);
  return verifyLedger(memorySource(chunks), { suite, secrets, snapshots: snapshotSource, ...options });
}

test("the files have the expected names", () => {
  expect([...files.keys()]).toEqual([
    "ledger_1-5.committed",
    "ledger_6-9.committed",
    "ledger_10-11.committed",
    "ledger_12-15.committed",
    "ledger_16",
    "ledger_18",
  ]);
  expect([...beside.keys()]).toEqual(["snapshot_9_10.committed", "snapshot_15_16.committed"]);
});

test("a whole ledger matches its snapshots", async () => {
  expect(await verify(files)).toMatchObject({ ok: true, entries: 18, firstSeqno: 1, snapshots: 2 });
  expect((await verify(files)) as object).not.toHaveProperty("base");
});

describe("a ledger that starts after a snapshot", () => {
  test.each([{ secrets }, { secrets: undefined }])("verifies with it", async (options) => {
    expect(await verify(late(), beside, options)).toMatchObject({
      ok: true,
      entries: 9,
      firstSeqno: 10,
      base: { seqno: 9, file: "snapshot_9_10.committed" },
      snapshots: 2,
      lastSigned: { seqno: 17 },
      unsigned: 1,
      root: ledger.root(),
      signatures: 3,
    });
  });

  test("needs one", async () => {
    const newer = new Map([...beside].slice(1));
    expect(await verify(late(), new Map())).toMatchObject({ ok: false, code: "gap" });
    const result = await verify(
      without("ledger_1-5.committed", "ledger_6-9.committed", "ledger_10-11.committed"),
      new Map([...beside].slice(0, 1)),
    );
    expect(result).toMatchObject({ ok: false, code: "gap", at: { seqno: 12 } });
    // The newer snapshot must match the entries 10 to 15.
    expect(await verify(late(), newer)).toMatchObject({
      ok: true,
      entries: 9,
      base: { seqno: 15 },
      lastSigned: { seqno: 17 },
    });
  });

  test("must belong to the given service", async () => {
    expect(await verify(late(), beside, { serviceCertificate: servicePem })).toMatchObject({ ok: true });
    const serviceCertificate = pemEncode("CERTIFICATE", createService("another").certificate);
    expect(await verify(late(), beside, { serviceCertificate })).toMatchObject({ ok: false, code: "other-service" });
  });

  test("must not end before the snapshot", async () => {
    const cut = new Map([...late()].slice(0, 1));
    expect(await verify(cut, new Map([...beside].slice(1)))).toMatchObject({ ok: false, code: "gap" });
  });
});

describe("older entries than the snapshot", () => {
  const from6 = () => without("ledger_1-5.committed");
  const newest = new Map([...beside].slice(1));

  test("must lead to the snapshot's tree", async () => {
    expect(await verify(from6(), beside)).toMatchObject({ ok: true, firstSeqno: 6, base: { seqno: 9 }, entries: 13 });
    expect(await verify(from6(), newest)).toMatchObject({ ok: true, firstSeqno: 6, base: { seqno: 15 }, entries: 13 });
  });

  test("are refused if one was changed, with and without secrets", async () => {
    const chunk = files.get("ledger_6-9.committed") ?? new Uint8Array();
    // The first entry of the file starts at byte 8.
    for (const [byte, at] of [
      [60, 6],
      [20, 6],
    ] as const) {
      const changed = new Map(from6()).set("ledger_6-9.committed", flip(chunk, 8 * byte));
      for (const snapshotFiles of [beside, newest]) {
        const result = await verify(changed, snapshotFiles);
        expect(result).toMatchObject({ ok: false, at: { seqno: at, file: "ledger_6-9.committed" } });
        const blind = await verify(changed, snapshotFiles, { secrets: undefined });
        expect(blind).toMatchObject({ ok: false });
      }
    }
  });

  test("are refused if they belong to another ledger", async () => {
    const other = createLedger({ chunkBytes: 1 });
    const entries = fill(other, 6);
    const disk = new MemoryDisk();
    const { storage } = await openLedger("dir", { disk });
    storage.append(entries);
    storage.commit(seqno(9));
    await storage.close();
    const foreign = disk.contents().get("ledger_6-9.committed") ?? new Uint8Array();
    const changed = new Map(from6()).set("ledger_6-9.committed", foreign);
    expect(await verify(changed)).toMatchObject({ ok: false, code: "root-mismatch", at: { seqno: 9 } });
  });
});

describe("refuses a snapshot", () => {
  const name = "snapshot_15_16.committed";
  const with15 = (file: Uint8Array, as = name) => new Map([...beside].slice(0, 1)).set(as, file);

  test.each<[string, Map<string, Uint8Array>]>([
    ["that is empty", with15(new Uint8Array())],
    ["that was cut", with15(snapshots[1]?.file.subarray(0, -1) ?? new Uint8Array())],
    ["without its receipt", with15(snapshots[1]?.bytes ?? new Uint8Array())],
    [
      "with the receipt of another snapshot",
      with15(concatBytes(snapshots[1]?.bytes ?? new Uint8Array(), snapshots[0]?.receipt ?? new Uint8Array())),
    ],
    ["with the name of another snapshot", with15(snapshots[0]?.file ?? new Uint8Array())],
    [
      "with another evidence transaction than its name says",
      with15(snapshots[1]?.file ?? new Uint8Array(), "snapshot_15_17.committed"),
    ],
  ])("%s", async (_, snapshotFiles) => {
    for (const chunks of [files, late()]) {
      const result = await verify(chunks, snapshotFiles);
      expect(result).toMatchObject({ ok: false, at: { file: [...snapshotFiles.keys()].at(-1) } });
    }
  });

  test("of another ledger of the same service", async () => {
    const other = createLedger();
    fill(other, 6);
    const foreign = proveSnapshot(other);
    const mixed = new Map([["snapshot_9_10.committed", foreign.file]]);
    expect(await verify(files, mixed)).toMatchObject({ ok: false, code: "bad-snapshot" });
    expect(await verify(late(), mixed)).toMatchObject({ ok: false, code: "root-mismatch", at: { seqno: 11 } });
  });

  /** Verifies a ledger with one snapshot. */
  async function verifyOne(made: readonly LedgerEntry[], name: string, file: Uint8Array) {
    const chunk = concatBytes(new Uint8Array(8), ...made.map(({ bytes }) => bytes));
    return verify(new Map([["ledger_1", chunk]]), new Map([[name, file]]));
  }

  test("with another leaf than the ledger's, although the ledger has its evidence", async () => {
    const again = createLedger();
    const entries = fill(again, 3);
    const wrong = encodeSnapshot(suite, secrets, {
      seqno: seqno(5),
      leaf: new Uint8Array(32),
      viewHistory: [1, 1],
      maps: stateOf(entriesOf(again)),
    });
    const { evidence, signature, file } = proveSnapshot(again, wrong);
    const result = await verifyOne([...entries, evidence, signature], "snapshot_5_6.committed", file);
    expect(result).toMatchObject({ ok: false, code: "bad-snapshot" });
  });

  test("whose digest was claimed by an ordinary transaction", async () => {
    const other = createLedger();
    const made = fill(other, 3);
    const forged = takeSnapshot(
      other,
      stateOf(entriesOf(other)).filter(({ name }) => name !== "records"),
    );
    const claim = other.append({ view: V2, writeSet: put("k", "v"), claimsDigest: forged.digest });
    const signature = sign(other);
    const { json } = receiptOf(decode(claim), decode(signature), { suite, secrets });
    const file = concatBytes(forged.bytes, utf8(JSON.stringify(json)));
    const result = await verifyOne([...made, claim, signature], "snapshot_5_6.committed", file);
    expect(result).toMatchObject({ ok: false, code: "bad-snapshot" });
  });

  test("but ignores provisional ones", async () => {
    const result = await verify(files, new Map([["snapshot_9_10", new Uint8Array(3)]]));
    expect(result).toMatchObject({ ok: true, snapshots: 0 });
  });
});

describe("archiving", () => {
  function onDisk(chunks: Files = files, snapshotFiles: Files = beside): MemoryDisk {
    const disk = new MemoryDisk();
    for (const [name, bytes] of chunks) disk.put(`ledger/${name}`, bytes);
    for (const [name, bytes] of snapshotFiles) disk.put(`snapshots/${name}`, bytes);
    return disk;
  }
  const options = (disk: MemoryDisk) => ({ suite, secrets, snapshots: "snapshots", disk });

  test("moves the chunks below the oldest snapshot, and the rest still verifies", async () => {
    const disk = onDisk();
    const result = await archiveBelow("ledger", "archive", options(disk));
    expect(result).toEqual({
      moved: ["ledger_1-5.committed", "ledger_6-9.committed"],
      firstSeqno: 10,
      snapshot: { name: "snapshot_9_10.committed", seqno: 9 },
    });
    const left = verifyLedger(ledgerDirectory("ledger", disk), {
      suite,
      snapshots: snapshotDirectory("snapshots", disk),
    });
    expect(await left).toMatchObject({ ok: true, firstSeqno: 10 });
    const both = new Map([...disk.contents("archive"), ...disk.contents("ledger")]);
    expect(await verify(both)).toMatchObject({ ok: true, entries: 18 });
    expect(await archiveBelow("ledger", "archive", options(disk))).toMatchObject({ moved: [], firstSeqno: 10 });
  });

  test.each(["ledger_1-5.committed", "ledger_6-9.committed"])("names damage anywhere in %s", async (name) => {
    for (let at = 0; at < files.get(name).length; at += 211) {
      const disk = onDisk(new Map([...files, [name, flip(files.get(name), at)]]));
      // Damage on the way to the snapshot's entry is met before anything moves.
      const result = await archiveBelow("ledger", "archive", options(disk)).catch((error) => error);
      if (result instanceof Error) expect([result.name, disk.contents("archive").size]).toEqual(["LedgerError", 0]);
      else expect(result.damage, `byte ${at}`).toContain(`${name} is damaged`);
    }
  });

  /** The directory of a node, in which some attempts to read the first entries of one file fail. */
  function failing(chunks: Files, name: string, code: string, count = 1) {
    const disk = onDisk(new Map());
    for (const [each, bytes] of chunks) disk.put(`node/ledger/${each}`, bytes);
    const open = disk.open.bind(disk);
    let left = count;
    disk.open = async (path, mode) => {
      const file = await open(path, mode);
      const fails = (length: number) => path === name && length > 100 && left-- > 0;
      const error = Object.assign(new Error(code), { code });
      return { ...file, read: (at, length) => (fails(length) ? Promise.reject(error) : file.read(at, length)) };
    };
    return { disk, archive: () => archiveBelow("node/ledger", "/cold", options(disk)) };
  }
  const OLDEST = "ledger_1-5.committed";
  const flipped = () => new Map([...files, [OLDEST, flip(files.get(OLDEST), 900)]]);

  test("moves nothing before its check has ended", async () => {
    const { disk, archive } = failing(flipped(), `node/ledger/${OLDEST}`, "EMFILE");
    await expect(archive()).rejects.toMatchObject({ code: "storage-failed" });
    expect(disk.contents("/cold").size).toBe(0);
    expect((await archive()).damage).toContain(`${OLDEST} is damaged`);
    expect((await disk.list("/cold")).sort()).toEqual([OLDEST, "ledger_6-9.committed"]);
  });

  test.each([1, 2])("takes only a lasting read error for damage: %i", async (count) => {
    const { archive } = failing(files, `node/ledger/${OLDEST}`, "EIO", count);
    expect("damage" in (await archive())).toBe(count > 1);
  });

  test("stops before the given seqno, and never moves the last chunk", async () => {
    const disk = onDisk();
    const below = await archiveBelow("ledger", "archive", { ...options(disk), below: seqno(9) });
    expect(below).toMatchObject({ moved: ["ledger_1-5.committed"], firstSeqno: 6 });
    const few = onDisk(new Map([...files].slice(0, 2)));
    expect(await archiveBelow("ledger", "archive", options(few))).toMatchObject({ moved: ["ledger_1-5.committed"] });
  });

  test.each<[string, MemoryDisk, object]>([
    ["without a snapshot", onDisk(files, new Map()), { code: "no-snapshot" }],
    ["with a damaged snapshot", onDisk(files, new Map([...beside].map(([name, file]) => [name, flip(file, 900)]))), {}],
    ["with a snapshot after the end of the ledger", onDisk(new Map([...files].slice(0, 1))), { code: "gap" }],
    ["with a gap", onDisk(without("ledger_6-9.committed")), { code: "corrupt" }],
  ])("is refused %s", async (_, disk, error) => {
    const before = disk.contents("ledger");
    await expect(archiveBelow("ledger", "archive", options(disk))).rejects.toMatchObject({
      name: "LedgerError",
      ...error,
    });
    expect(disk.contents("ledger")).toEqual(before);
  });

  test("is refused if the target has another file of that name, or for another service", async () => {
    const disk = onDisk();
    disk.put("archive/ledger_6-9.committed", new Uint8Array(3));
    await expect(archiveBelow("ledger", "archive", options(disk))).rejects.toMatchObject({ code: "corrupt" });
    expect(disk.contents("ledger")).toEqual(files);
    const serviceCertificate = pemEncode("CERTIFICATE", createService("another").certificate);
    const asked = archiveBelow("ledger", "archive", { ...options(onDisk()), serviceCertificate });
    await expect(asked).rejects.toMatchObject({ code: "bad-snapshot" });
  });

  test("copies to another file system, and continues after a crash at any point", async () => {
    const crashed: MemoryDisk[] = [];
    const otherSystem = (disk: MemoryDisk) => {
      const rename = disk.rename.bind(disk);
      disk.rename = async (from, to) => {
        if (from.split("/")[0] !== to.split("/")[0]) throw Object.assign(new Error("EXDEV"), { code: "EXDEV" });
        await rename(from, to);
      };
      return disk;
    };
    for (const wrap of [otherSystem, (disk: MemoryDisk) => disk]) {
      const disk = wrap(onDisk());
      let seed = 7;
      disk.onChange = () => {
        for (let index = 0; index < 1; index++) {
          const random = () => {
            seed = (seed * 16_807) % 0x7fff_ffff;
            return seed / 0x7fff_ffff;
          };
          crashed.push(disk.crash(random));
        }
      };
      expect(await archiveBelow("ledger", "archive", options(disk))).toMatchObject({ firstSeqno: 10 });
      // A chunk must be durable at its new place before it is removed, because the two places may
      // be on different disks.
      for (const name of ["ledger_1-5.committed", "ledger_6-9.committed"]) {
        const removed = disk.log.indexOf(`remove ledger/${name}`);
        if (removed < 0) continue;
        const arrived = disk.log.indexOf(`rename archive/part-${name} archive/${name}`);
        expect(disk.log.slice(arrived, removed)).toContain("sync directory");
      }
    }
    expect(crashed.length).toBeGreaterThan(15);
    for (const [index, disk] of crashed.entries()) {
      const again = await archiveBelow("ledger", "archive", options(index % 2 === 0 ? otherSystem(disk) : disk));
      expect(again.firstSeqno).toBe(10);
      expect([...disk.contents("ledger").keys()].sort()).toEqual([...late().keys()].sort());
      for (const name of ["ledger_1-5.committed", "ledger_6-9.committed"]) {
        const [moved, whole] = [disk.contents("archive").get(name), files.get(name)];
        expect(moved !== undefined && whole !== undefined && equalBytes(moved, whole)).toBe(true);
      }
    }
  });

  test("an open storage answers not-found for archived entries and continues", async () => {
    const disk = onDisk();
    const { storage } = await openLedger("ledger", { disk });
    await archiveBelow("ledger", "archive", options(disk));
    await expect(storage.read(seqno(3), seqno(12))).rejects.toMatchObject({ code: "not-found" });
    expect(storage.firstSeqno).toBe(10);
    await expect(storage.read(seqno(9), seqno(9))).rejects.toMatchObject({ code: "not-found" });
    expect((await storage.read(seqno(10), seqno(18))).length).toBe(9);
    storage.append([ledger.append({ view: V2, writeSet: put("k", "v") }), sign(ledger, node)]);
    await storage.flush();
    storage.commit(seqno(20));
    await storage.close();
    const left = { suite, secrets, snapshots: snapshotDirectory("snapshots", disk) };
    expect(await verifyLedger(ledgerDirectory("ledger", disk), left)).toMatchObject({ ok: true, entries: 11 });
  });
});
