/** A backup of damaged files copies what it can, and names what is wrong. */
import { seqno } from "@sealane/wire";
import { beforeAll, expect, test } from "vitest";
import { startNode } from "../../test/backup-node.js";
import { servicePem, suite } from "../../test/fixture.js";
import { proveSnapshot } from "../../test/state.js";
import { memorySource } from "../chunks/ledger-source.js";
import { backupDirectory } from "../files/directory-store.js";
import { MemoryDisk } from "../testing/memory-disk.js";
import { backUp } from "./back-up.js";

const options = { suite, serviceCertificate: servicePem };
let files: Map<string, Uint8Array>;
let committed = 0;
/** The names of the node's files, oldest first. */
let chunks: string[];
const snapshots: string[] = [];

beforeAll(async () => {
  const node = await startNode();
  for (let round = 0; round < 3; round++) {
    await node.write(20);
    const at = node.log.lastSeqno;
    const { evidence, signature, file } = proveSnapshot(node.log);
    node.append(evidence, signature);
    snapshots.push(`snapshot_${at}_${evidence.seqno}.committed`);
    node.disk.put(`snapshots/${snapshots[round]}`, file);
  }
  await node.write(1);
  await node.write(0);
  committed = node.log.lastSeqno;
  files = node.disk.contents();
  chunks = (await node.ledger.files()).map(({ name }) => name);
  expect(chunks).toEqual([...Array(4).fill(expect.stringMatching(/committed$/)), expect.stringMatching(/_\d+$/)]);
});

/** The node, with other bytes for some files. Undefined removes a file. */
function nodeWith(changes: Record<string, Uint8Array | undefined> = {}) {
  const changed = new Map([...new Map([...files, ...Object.entries(changes)])].filter(([, bytes]) => bytes));
  const source = memorySource(changed);
  return { ledger: source, snapshots: source, isCommitStored: true, committedSeqno: async () => seqno(committed) };
}

const flipped = (name: string) => ({ [name]: files.get(name).with(300, files.get(name)[300] ^ 1) });

function newPlace() {
  const disk = new MemoryDisk();
  return { disk, place: backupDirectory("place", disk), names: () => [...disk.contents().keys()].sort() };
}

test("a refusal names the file, and blames no new place", async () => {
  const { place, names } = newPlace();
  const refusals: [Record<string, Uint8Array | undefined>, string][] = [
    [{ [chunks[4]]: new Uint8Array() }, `The last of them is ${chunks[4]}. The ledger has lost entries`],
    [{ [chunks[1]]: undefined }, `before ${chunks[2]}. Put their files back, or back up another node`],
    [flipped(chunks[1]), `the ledger of this node is not valid: ${chunks[1]}`],
  ];
  for (const [changes, message] of refusals)
    await expect(backUp(nodeWith(changes), place, options)).rejects.toThrow(message);
  expect(names()).toEqual([]);
});

test("says which entries the node has lost, if the place has them", async () => {
  const { place } = newPlace();
  await backUp(nodeWith(), place, options);
  const [first, last] = chunks[1].match(/\d+/g).map(Number);
  expect((await backUp(nodeWith({ [chunks[1]]: undefined }), place, options)).lostByNode).toEqual({ first, last });
  const { lostByNode } = await backUp(nodeWith({ [chunks[4]]: new Uint8Array() }), place, options);
  expect(lostByNode).toEqual({ first: Number(chunks[4].slice("ledger_".length)), last: committed });
  expect((await backUp(nodeWith(), place, options)).lostByNode).toBeUndefined();
});

test("a bad snapshot fails the run, after all entries are copied", async () => {
  const { place, names } = newPlace();
  const run = backUp(nodeWith(flipped(snapshots[2])), place, { ...options, snapshotsKept: 1 });
  await expect(run).rejects.toThrow(`the backup reaches 2.${committed}, but the node's ${snapshots[2]} is bad`);
  expect(names().filter((name) => name.startsWith("snapshot_"))).toEqual(snapshots.slice(0, 2));
});

test("a damaged earlier chunk fails the run, after the chunks that follow it are copied", async () => {
  const { place, names } = newPlace();
  await backUp(nodeWith({ [chunks[0]]: undefined, [chunks[1]]: undefined }), place, options);
  const run = backUp(nodeWith(flipped(chunks[0])), place, options);
  await expect(run).rejects.toThrow(`the backup reaches 2.${committed}, but ${chunks[0]} is damaged`);
  expect(names()).toContain(chunks[1]);
  expect(names()).not.toContain(chunks[0]);
});

test("fills a hole in the place, and until then fails and removes no snapshot", async () => {
  const { place, names } = newPlace();
  await backUp(nodeWith(), place, options);
  const whole = names();
  await place.remove(`ledger/${chunks[1]}`);
  const late = nodeWith({ [chunks[0]]: undefined, [chunks[1]]: undefined });
  await expect(backUp(late, place, { ...options, snapshotsKept: 1 })).rejects.toThrow(/but it lacks the entries/);
  await expect(backUp(nodeWith(flipped(chunks[1])), place, options)).rejects.toThrow(`${chunks[1]} is damaged`);
  expect((await backUp(nodeWith(), place, options)).written).toEqual([`ledger/${chunks[1]}`]);
  expect(names()).toEqual(whole);
});

test.each([
  ["a whole ledger", () => ({}), 2],
  ["a ledger without its beginning", () => ({ [chunks[0]]: undefined }), 1],
])("a dry run with %s changes nothing, and says what the real run does", async (_, changes, count) => {
  const { place, disk } = newPlace();
  const pruning = { ...options, snapshotsKept: 1 };
  await backUp(nodeWith({ ...changes(), [snapshots[2]]: undefined }), place, options);
  const before = disk.contents();
  const planned = await backUp(nodeWith(changes()), place, { ...pruning, dryRun: true });
  expect(disk.contents()).toEqual(before);
  expect(planned.removed).toHaveLength(count);
  expect(planned.spared).toBe(count === 1 ? `snapshots/${snapshots[0]}` : undefined);
  expect(await backUp(nodeWith(changes()), place, pruning)).toEqual(planned);
});

test("only a step that was asked for fails a run that has copied everything", async () => {
  const { place } = newPlace();
  const refuse = () => Promise.reject(Object.assign(new Error("refused"), { code: "EIO" }));
  const write = (file) => (/^checkpoint_[1-9]/.test(file.name) ? refuse() : place.write(file));
  const early = { ...nodeWith(Object.fromEntries(chunks.slice(1).map((name) => [name, undefined]))) };
  await backUp({ ...early, isCommitStored: false, snapshots: memorySource(new Map()) }, place, options);
  const { warnings } = await backUp(nodeWith(), { ...place, write }, options);
  expect(warnings).toEqual(
    ["its progress file was not written", "no note of its end"].map((text) => expect.stringContaining(text)),
  );
  const locked = { ...place, remove: refuse };
  expect((await backUp(nodeWith(), locked, options)).warnings).toEqual([expect.stringContaining("cannot be removed")]);
  const pruning = backUp(nodeWith(), locked, { ...options, snapshotsKept: 2 });
  await expect(pruning).rejects.toThrow(`${snapshots[0]} is no longer needed, but cannot be removed`);
});

test("refuses a place whose tail begins inside a chunk of the node, before it writes", async () => {
  const { place, disk, names } = newPlace();
  await backUp(nodeWith(), place, options);
  for (const name of snapshots) await place.remove(`snapshots/${name}`);
  disk.put("place/ledger/tail_3-4", new Uint8Array(8));
  const before = names();
  await expect(backUp(nodeWith(), place, options)).rejects.toMatchObject({ code: "other-service" });
  expect(names()).toEqual(before);
});
