import { expect, test } from "vitest";
import { startNode } from "../../test/backup-node.js";
import { servicePem, sign, suite } from "../../test/fixture.js";
import { leavesOf, memoryPlace, slowRoot } from "../../test/witness.js";
import { type ExtendedLog, extendLog } from "./extend-log.js";

type Node = Awaited<ReturnType<typeof startNode>>;

const options = { suite, serviceCertificate: servicePem };
const after = (log?: ExtendedLog) => ({
  ...options,
  progress: log?.progress,
  published: log && { ...log, origin: "o" },
});

const rootOf = (node: Node, last: number): Uint8Array => slowRoot(leavesOf(node.log, last));

async function nodeWith(...counts: number[]): Promise<Node> {
  const node = await startNode();
  for (const count of counts) await node.write(count);
  return node;
}

/** The same node after its chunks that begin before `first` were archived. */
function from(node: Node, first: number): Node {
  const files = async () => (await node.ledger.files()).filter(({ name }) => Number(/\d+/.exec(name)) >= first);
  return { ...node, ledger: { files } };
}

test("publishes only committed entries, and reads no chunk twice", async () => {
  const [node, place] = [await startNode(), memoryPlace()];
  await node.write(2, false);
  expect(await extendLog(node, place, options)).toBeUndefined();
  let log: ExtendedLog | undefined;
  for (const count of [1, 30, 0, 230, 2]) {
    await node.write(count);
    const last = node.log.lastSeqno;
    await node.write(1, false);
    log = await extendLog(from(node, (log?.progress.verified?.seqno ?? 0) + 1), place, after(log));
    expect(log).toMatchObject({ size: last + 1, root: rootOf(node, last) });
  }
  expect(log?.progress.verified?.seqno).toBeGreaterThan(256);
  await expect(extendLog(from(node, 2), memoryPlace(), options)).rejects.toMatchObject({ code: "gap" });
});

test("leaves out a signature that is not committed", async () => {
  const node = await nodeWith(1);
  node.append(sign(node.log));
  await node.write(0, false);
  const log = await extendLog(node, memoryPlace(), options);
  expect(log?.size).toBe(4);
});

test("refuses a fork and a cut-off end, by its own memory or by the place alone, and writes nothing", async () => {
  const [node, place] = [await nodeWith(1, 3), memoryPlace()];
  const { progress, published } = after(await extendLog(node, place, options));
  const before = new Map(place.files);
  for (const [other, code] of [
    [await nodeWith(2, 2), "fork"],
    [await nodeWith(9), "fork"],
    [await nodeWith(1), "cut-off"],
  ] as const) {
    await expect(extendLog(other, memoryPlace(), { ...options, progress })).rejects.toMatchObject({ code });
    await expect(extendLog(other, place, { ...options, published })).rejects.toMatchObject({ code });
  }
  expect(place.files).toEqual(before);
});

test("writes no tile of a ledger that proves damaged at its end", async () => {
  const [node, place] = [await nodeWith(260, 1), memoryPlace()];
  const files = async () =>
    (await node.ledger.files()).map((file) => ({
      ...file,
      read: async (offset: number, length: number) =>
        (await file.read(offset, length)).map(
          (byte, at) => byte ^ Number(file.name === "ledger_263" && offset + at === 150),
        ),
    }));
  await expect(extendLog({ ...node, ledger: { files } }, place, options)).rejects.toMatchObject({
    name: "LedgerError",
  });
  expect(place.files.size).toBe(0);
});

test("continues after a failure at each write, and fills a new place", async () => {
  const [node, first] = [await nodeWith(1), memoryPlace()];
  const old = after(await extendLog(node, first, options));
  await node.write(255);
  const whole = memoryPlace(new Map(first.files));
  const log = await extendLog(node, whole, old);
  for (let writes = 0; writes < whole.files.size - first.files.size; writes++) {
    const place = memoryPlace(new Map(first.files));
    const write = (path: string, bytes: Uint8Array) =>
      place.files.size < first.files.size + writes ? place.write(path, bytes) : Promise.reject(new Error("killed"));
    await expect(extendLog(node, { ...place, write }, old)).rejects.toThrow("killed");
    expect(await extendLog(node, place, old)).toEqual(log);
    expect(place.files).toEqual(whole.files);
  }
  const empty = memoryPlace();
  expect((await extendLog(node, empty, { ...options, progress: log?.progress }))?.root).toEqual(log?.root);
  expect(empty.files.get("tile/0/000")).toEqual(whole.files.get("tile/0/000"));
});

test("follows a chunk that the node renames meanwhile", async () => {
  const [node, place] = [await nodeWith(260, 1), memoryPlace()];
  const last = node.log.lastSeqno;
  const write = async (path: string, bytes: Uint8Array) => {
    if (place.files.size === 0) await node.write(30);
    await place.write(path, bytes);
  };
  expect((await extendLog(node, { ...place, write }, options))?.root).toEqual(rootOf(node, last));
});
