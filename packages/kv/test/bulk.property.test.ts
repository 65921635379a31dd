import { hex, seqno, utf8, view } from "@sealane/wire";
import { expect, test } from "vitest";
import { Store } from "../src/index.js";
import { PageFile } from "../src/internal.js";
import { Disk, notes, PowerCut, World } from "./paged-world.js";

const SLOT = 4_096;

/** A world that begins with a snapshot. Keys of 1,000 bytes make a deep tree. */
function installed(seed: number, count: number, cacheBytes: number, padding = 0) {
  const world = new World(seed, new Disk(cacheBytes));
  const state = new Map();
  while (state.size < count) {
    const length = [0, 10, 10, 300, 300, 300, 300, 1_900, 4_068, 9_000][world.below(padding > 0 ? 3 : 10)];
    const key = `${"k".repeat(world.below(2) * padding)}key ${world.below(10 * count)}`;
    state.set(key, `${world.below(1_000)} secret`.padEnd(length, ".").slice(0, length));
  }
  const installation = world.store.install({ view: view(1), seqno: seqno(1) }, () => view(1));
  const take = installation.map({ name: notes.name, changedAt: 1 });
  for (const [key, text] of state) take({ key: utf8(key), value: utf8(text), writtenAt: 1 });
  installation.end();
  world.states.push(state);
  return world;
}

test.each([
  [0, 4, 0],
  [1, 4, 0],
  [150, 4, 0],
  [400, 24, 1_000],
  [700, 24, 0],
  [1_500, 100_000, 600],
])("%i keys that were built with a cache of %i pages behave like the model", (count, pages, padding) => {
  const world = installed(count + pages, count, pages * SLOT, padding);
  world.check();
  expect(world.disk.bytes.includes("secret")).toBe(false);
  const inserted = new Store([notes]);
  const tx = inserted.begin();
  for (const [key, text] of world.states[1]) tx.map(notes).put(key, text);
  inserted.apply(tx.writeSet(), { view: view(1), seqno: seqno(1) });
  expect(world.store.latestBytes).toBe(inserted.latestBytes);
  for (const key of world.states[1].keys()) expect(world.store.read("latest").has(notes.name, utf8(key))).toBe(true);

  for (let left = 3; left > 0; left--) world.write(30, 10 * count + 1);
  world.checkpoint();
  world.restart();
  world.check();
  removeAll(world, () => true);
  world.checkpoint();
  expect(world.store.paged.cache.stateBytes).toBe(SLOT); // No block of the sort is left.
});

test("a build reads and writes each byte a few times, however small the cache is", () => {
  const disk = new Disk(64 * SLOT);
  const store = new Store([], new PageFile(disk));
  const installation = store.install({ view: view(1), seqno: seqno(1) }, () => view(1));
  const take = installation.map({ name: "a", changedAt: 1 });
  for (let index = 0; index < 20_000; index++)
    take({ key: utf8(hex(disk.randomBytes(8))), value: new Uint8Array(100), writtenAt: 1 });
  const progress = [...installation.steps()];
  installation.end();
  expect(progress).toEqual(progress.toSorted((a, b) => a - b));
  expect(progress.at(-1)).toBeGreaterThan(0.8);
  const { reads, writes, stateBytes, bytes } = store.paged.cache;
  // One by one, each key would take a read and a write.
  expect(reads + writes).toBeLessThan(1_200);
  expect(stateBytes).toBeLessThan(1.05 * 20_000 * 130);
  expect(bytes).toBeLessThanOrEqual(68 * SLOT);
});

function removeAll(world: World, isRemoved: (key: string) => boolean): void {
  const [tx, state] = [world.store.begin(), new Map(world.states.at(-1))];
  for (const key of [...state.keys()].filter(isRemoved)) state.delete(key) && tx.remove(notes.name, utf8(key));
  world.store.apply(tx.writeSet(), { view: view(1), seqno: seqno(world.states.push(state) - 1) });
  world.store.compact(world.store.lastSeqno);
}

function mostlyEmpty(): World {
  const world = installed(1, 400, 16 * SLOT);
  removeAll(world, () => world.below(20) > 0);
  world.checkpoint();
  return world;
}

test("a start gives back the room of a file that is mostly empty, and only once", () => {
  const world = mostlyEmpty();
  const before = world.disk.bytes.length;
  world.restart();
  world.checkpoint();
  expect(world.disk.bytes.length).toBeLessThan(before / 5);
  world.check();
  world.restart();
  expect(world.store.paged.hasNewIndexes).toBe(false);
  world.check();
});

test("a power cut at any step of that loses nothing", () => {
  const first = mostlyEmpty();
  let steps = 0;
  for (let isWhole = false; !isWhole; steps++) {
    const world = Object.assign(new World(steps, new Disk(16 * SLOT)), { states: [...first.states] });
    Object.assign(world.disk, { bytes: Buffer.from(first.disk.bytes), durable: first.disk.bytes, stepsLeft: steps });
    try {
      world.restart();
      isWhole = world.checkpoint();
    } catch (error) {
      if (!(error instanceof PowerCut)) throw error;
    }
    world.disk.cutPower(() => world.below(2) === 0);
    world.restart();
    expect(world.store.lastSeqno).toBe(2);
    world.check();
  }
  expect(steps).toBeGreaterThan(10);
});
