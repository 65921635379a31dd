import { hex, seqno, utf8, view } from "@sealane/wire";
import { describe, expect, test } from "vitest";
import { json, map, utf8Text } from "../src/index.js";
import { LostPageError, NoRoomError, PageFile } from "../src/internal.js";
import { Disk, notes, PowerCut, World } from "./paged-world.js";

const SLOT = 4_096;

function filled(seed = 1, entries = 10) {
  const world = new World(seed);
  for (let left = entries; left > 0; left--) world.write();
  world.checkpoint();
  return world;
}

test.each([1, 2, 3])("a cache of four pages gives the answers of the model, with seed %i", (seed) => {
  const world = new World(seed);
  const { store } = world;
  for (let step = 0; step < 60; step++) {
    world.write(20, 400, false);
    const at = seqno(store.committedSeqno + world.below(store.lastSeqno - store.committedSeqno + 1));
    const choice = world.below(6);
    if (choice === 0) store.rollback(at);
    else if (choice === 1) world.checkpoint(() => world.write(5));
    else store.compact(at);
    world.states.length = store.lastSeqno + 1;
    if (step % 10 === 9) world.check();
    store.read("latest").has(notes.name, utf8("none"));
    expect(store.paged.cache.bytes).toBeLessThanOrEqual(8 * SLOT);
  }
  expect(store.paged.cache.stateBytes).toBeGreaterThan(100 * SLOT);
});

test("a power cut at any step of a checkpoint leaves that checkpoint or the one before it", () => {
  const found = new Set();
  for (let steps = 0, isWhole = false; !isWhole; steps++) {
    for (const share of [0, 2, 4]) {
      const world = new World(1, new Disk(16 * SLOT));
      for (let round = 0; round < 3; round++) {
        world.write(12, 30);
        if (round < 2) world.checkpoint();
      }
      world.disk.stepsLeft = steps;
      try {
        isWhole = world.checkpoint(() => world.write(6, 30));
      } catch (error) {
        if (!(error instanceof PowerCut)) throw error;
      }
      world.disk.cutPower(() => world.below(4) < share);
      world.restart();
      expect(isWhole ? [3] : [2, 3]).toContain(world.store.lastSeqno);
      found.add(`${isWhole} ${world.store.lastSeqno}`);
      world.check();
    }
  }
  expect([...found].sort()).toEqual(["false 2", "false 3", "true 3"]);
});

describe("a store gives no wrong answer", () => {
  const slotOf = (bytes, slot) => bytes.subarray(slot * SLOT, (slot + 1) * SLOT);
  const faults = {
    "a bit is changed": (bytes, slot) => void bytes.writeUInt8(bytes[slot * SLOT + 30] ^ 1, slot * SLOT + 30),
    "a page is zeros": (bytes, slot) => void slotOf(bytes, slot).fill(0),
    "the file is cut": (bytes, slot) => bytes.subarray(0, slot * SLOT + 100),
    "a page is in the place of another": (bytes, slot) => void slotOf(bytes, slot + 1).copy(slotOf(bytes, slot)),
    "a page is an older one": (bytes, slot, { old }) => void slotOf(old, slot).copy(slotOf(bytes, slot)),
    "a page is from a copy of the folder": (bytes, slot, { twin }) => void slotOf(twin, slot).copy(slotOf(bytes, slot)),
    "all but the heads is older": (bytes, slot, { old }) =>
      void old.subarray((slot + 2) * SLOT).copy(bytes, (slot + 2) * SLOT),
  };
  /** Both copies continue from one checkpoint, and write other values of the same lengths. */
  const first = new World();
  first.write(40, 30);
  first.checkpoint();
  const old = Buffer.from(first.disk.bytes);
  const [own, twin] = ["a", "b"].map((letter) => {
    const world = new World();
    [world.disk.bytes, world.states] = [Buffer.from(old), [...first.states]];
    world.restart();
    for (let round = 0; round < 4; round++) {
      const state = new Map(
        [...world.states.at(-1)].map(([key, text]) => [key, `${round}`.padEnd(text.length, letter)]),
      );
      const tx = world.store.begin();
      for (const [key, text] of state) tx.map(notes).put(key, text);
      world.store.apply(tx.writeSet(), { view: view(1), seqno: seqno(world.states.push(state) - 1) });
      world.store.compact(world.store.lastSeqno);
      world.checkpoint();
    }
    return world;
  });

  test.each(Object.entries(faults))("if %s", (_, damage) => {
    let losses = 0;
    for (let slot = 0; slot * SLOT + 30 < own.disk.bytes.length; slot++) {
      const [world, bytes] = [new World(), Buffer.from(own.disk.bytes)];
      world.disk.bytes = damage(bytes, slot, { old, twin: twin.disk.bytes }) ?? bytes;
      world.states = [...own.states];
      try {
        world.restart();
        world.check();
      } catch (error) {
        if (!(error instanceof LostPageError)) throw error;
        losses += 1;
      }
    }
    expect(losses).toBeGreaterThan(5);
  });

  test("and copies of a folder use no nonce twice, and show no value", () => {
    const nonces = [first, own, twin].flatMap(({ disk }) => disk.sealed.map(({ nonce }) => nonce));
    expect(new Set(nonces).size).toBe(nonces.length);
    expect(["secret", "aaaaaaaa", "key 1", "notes"].filter((text) => own.disk.bytes.includes(text))).toEqual([]);
  });
});

test("a machine that is put back with its memory seals other pages with other nonces", () => {
  const [first, second] = ["one value", "the other"].map((text) => {
    const disk = Object.assign(new Disk(), { randomBytes: (length) => new Uint8Array(length).fill(7) });
    const file = new PageFile(disk);
    file.write({ slot: 2, version: file.nextVersion() }, Buffer.from(text));
    return disk.sealed[0];
  });
  expect(first.key).toBe(second.key);
  expect(first.nonce).not.toBe(second.nonce);
});

test("each process has a key of its own, and takes another one after 2^24 pages", () => {
  const disk = new Disk();
  const refs = [new PageFile(disk), new PageFile(disk)].map((file, slot) => ({ slot, version: file.nextVersion() }));
  refs.push({ slot: 2, version: (refs[1].version + 2 ** 24) % 2 ** 48 });
  for (const ref of refs) new PageFile(disk).write(ref, Buffer.from("page"));
  expect(new Set(disk.sealed.map(({ key }) => key)).size).toBe(3);
  const later = new PageFile(Object.assign(new Disk(), { bytes: disk.bytes }));
  expect(refs.map((ref) => Buffer.from(later.read(ref, 4)).toString())).toEqual(["page", "page", "page"]);
});

test("the host hears of a lost page, even if the caller catches the error", () => {
  const world = filled();
  world.disk.bytes.fill(1);
  expect(() => world.check()).toThrow(LostPageError);
  expect(world.disk.losses).toHaveLength(1);
});

test("pages that a full disk refuses stay in memory, and the last checkpoint stays whole", () => {
  const world = filled();
  world.disk.isFull = true;
  for (let left = 10; left > 0; left--) world.write();
  expect(world.checkpoint()).toBe(false);
  world.check();
  const copy = world.store.paged.copyCommitted({ rankOf: () => 0, bytesOf: () => 0 });
  expect(() => [...copy.maps]).toThrow(NoRoomError);
  copy.release();
  const then = Object.assign(new World(), { states: [...world.states] });
  then.disk.bytes = Buffer.from(world.disk.bytes);
  then.restart();
  then.check();
  expect(then.store.lastSeqno).toBe(10);

  world.disk.isFull = false;
  expect(world.checkpoint()).toBe(true);
  world.write();
  expect(world.store.paged.cache.bytes).toBeLessThanOrEqual(10 * SLOT);
});

test("a file whose keys are written again and again stops growing, also across restarts", () => {
  const world = new World(1, new Disk(32 * SLOT));
  const sizes = Array.from({ length: 80 }, (_, round) => {
    world.write(30, 60);
    world.checkpoint();
    if (round % 7 === 0) world.restart();
    return world.disk.bytes.length;
  });
  expect(Math.max(...sizes.slice(40))).toBeLessThan(1.25 * Math.max(...sizes.slice(0, 40)));
  const tx = world.store.begin();
  tx.clear(notes.name);
  world.store.apply(tx.writeSet(), { view: view(1), seqno: seqno(world.store.lastSeqno + 1) });
  world.store.compact(world.store.lastSeqno);
  world.checkpoint();
  expect(world.store.paged.cache.stateBytes).toBe(SLOT); // the record
});

test.each([
  ["spread", (key) => key.reduce((rank, byte) => Math.imul(rank + byte, 0x9e3779b1) >>> 0, 0)],
  ["close together", (key) => key.at(-1) + 256 * key.at(-2)],
])("a copy has the committed state in small parts, if the ranks are %s", (_, rankOf) => {
  const world = filled(1, 30);
  const { store } = world;
  const state = world.states.at(-1);
  const copy = store.paged.copyCommitted({ rankOf, bytesOf: () => 1 });
  let step = copy.maps.next();
  for (; !step.done; step = copy.maps.next()) world.write();
  const [{ parts, length, bytes }] = step.value;
  const found = [];
  for (const part of parts()) {
    const entries = Array.from(part?.keys() ?? [], (place) => part.at(place));
    expect(entries.reduce((sum, { value }) => sum + value.length, 0)).toBeLessThanOrEqual(8 * 16_384);
    expect(entries.every(({ key }) => found.every(({ rank }) => rank < rankOf(key)))).toBe(true);
    found.push(...entries.map(({ key, value }) => ({ rank: rankOf(key), text: hex(key) + hex(value) })));
  }
  const expected = [...state].map(([key, value]) => hex(utf8(key + value)));
  expect(
    found
      .map(({ text }) => text)
      .sort()
      .join() === expected.sort().join(),
  ).toBe(true);
  expect([length, bytes]).toEqual([state.size, state.size]);
  const before = store.paged.cache.stateBytes;
  copy.release();
  expect(store.paged.cache.stateBytes).toBeLessThan(before - 100 * SLOT);
});

test("a state that fits the cache is kept without a copy, also while the store outgrows the cache", () => {
  const world = new World(1, new Disk(128 * SLOT));
  const { store } = world;
  world.write(40);
  world.checkpoint();
  const state = [...world.states.at(-1)].sort(([a], [b]) => (a < b ? -1 : 1));
  expect(store.paged.canKeep).toBe(true);
  const { maps, release } = store.keepCommitted();
  const [{ entries }] = maps;
  const places = [...entries.keys()];
  const borrowed = places.map((place) => entries.at(place));
  for (let round = 0; round < 40; round++) {
    world.write(40);
    if (round % 10 === 9) world.checkpoint();
  }
  for (const found of [borrowed, places.map((place) => entries.at(place))])
    expect(found.map(({ key, value }) => [`${Buffer.from(key)}`, `${Buffer.from(value)}`])).toEqual(state);
  expect(store.paged.cache.bytes).toBeLessThan(140 * SLOT);
  release();
  expect(store.paged.canKeep).toBe(false);
  world.check();
});

describe("an index in a checkpoint", () => {
  const definitionOf = (of) => ({ key: utf8Text, value: utf8Text, indexes: { start: { key: utf8Text, of } } });
  const indexedBy = (of) => map("notes", definitionOf(of));

  test("stays if nothing has changed, and is derived again if its function has", () => {
    const world = filled();
    expect(world.restart()).toEqual([]);
    const other = indexedBy((text) => text.slice(0, 2));
    expect(world.restart([other])).toEqual(["derive notes"]);
    world.check(other);
  });

  function large(handle) {
    const world = new World(1, new Disk(64 * SLOT), [handle]);
    const state = new Map(Array.from({ length: 1_500 }, (_, at) => [`key ${at}`, `"${1_000 + at}"`]));
    const writes = [...state].map(([key, text]) => [utf8(key), utf8(text)]).sort(([a], [b]) => Buffer.compare(a, b));
    world.store.apply([{ name: "notes", writes, removes: [] }], { view: view(1), seqno: seqno(1) });
    world.store.compact(seqno(1));
    world.states.push(state);
    world.checkpoint();
    return world;
  }

  test("of a large map is not read if its function needs nothing else", () => {
    const handle = indexedBy((text) => text[2]);
    const world = large(handle);
    expect(world.restart([handle])).toEqual([]);
    world.check(handle);
  });

  test("is derived again if a constant moves a single entry of a large map", () => {
    let special = '"1077"';
    const handle = indexedBy((text) => (text === special ? "special" : "usual"));
    const world = large(handle);
    expect(world.restart([handle])).toEqual(["compare notes"]);
    special = '"1078"';
    expect(world.restart([handle])).toEqual(["compare notes", "derive notes"]);
    world.check(handle);
  });

  test("is derived again if a schema parses the values in another way", () => {
    const parsedBy = (parse) => map("notes", { ...definitionOf((text) => text), value: json(parse) });
    const world = large(parsedBy((text) => text));
    expect(world.restart([parsedBy((text) => text)])).toEqual([]);
    expect(world.restart([parsedBy((text) => `0${text}`)])).toEqual(["derive notes"]);
  });

  const moving = (special) => (text) => (text === special ? "mov" : text);
  const movedIn = ({ store }, handle) =>
    Array.from(
      store
        .read("latest")
        .map(handle)
        .entriesBy("start", { prefix: ["mov"] }),
      ([[, key]]) => key,
    );

  test.each([
    ["a schema", (parse) => json(parse)],
    ["a function around a schema", (parse) => json((value) => parse(value))],
    ["a bound function", (parse) => json(parse.bind(null))],
    ["a changed copy of a codec", (parse) => ({ ...utf8Text, decode: json(parse).decode })],
  ])("is derived again if %s moves a single entry of a large map", (_, codecOf) => {
    const [before, after] = ["none", "1077"].map((text) =>
      map("notes", { ...definitionOf((text) => text), value: codecOf(moving(text)) }),
    );
    const world = large(before);
    expect(world.restart([before])).toEqual(["compare notes"]);
    expect(world.restart([after])).toEqual(["compare notes", "derive notes"]);
    expect(movedIn(world, after)).toEqual(["key 77"]);
  });

  const inVersion = (version, parse) =>
    map("notes", {
      key: utf8Text,
      value: json((text) => parse(text)),
      indexes: { start: { ...notes.indexes.start, version } },
    });

  test("with a version is not read until that changes, or a sample shows that it should have", () => {
    const world = large(inVersion(1, moving("none")));
    expect(world.restart([inVersion(1, moving("none"))])).toEqual([]);
    expect(world.restart([inVersion(1, (text) => `0${text}`)])).toEqual(["stale notes", "derive notes"]);
    const second = inVersion(2, moving("1077"));
    expect([world.restart([second]), movedIn(world, second)]).toEqual([["derive notes"], ["key 77"]]);
  });

  test.each([
    ["no entry has changed", (text) => text, undefined],
    ["one entry has moved", moving("1077"), "notes"],
    ["one entry has left it", (text) => (text === "1077" ? undefined : text), "notes"],
  ])("with a version is checked completely while the map is written, if %s", (_, later, stale) => {
    let of = (text) => text;
    const indexes = { start: { key: utf8Text, of: (text) => of(text), version: 1 } };
    const handle = map("notes", { key: utf8Text, value: json((text) => text), indexes });
    const { store } = large(handle);
    of = later;
    const search = () => [
      ...store
        .begin()
        .map(handle)
        .entriesBy("start", { prefix: ["1077"] }),
    ];
    if (stale === undefined) expect(search()).toHaveLength(1);
    else expect(search).toThrow(expect.objectContaining({ code: "malformed" }));
    const steps = store.paged.findStaleIndex(store.read("latest"));
    let step = steps.next();
    for (let count = 100; !step.done; step = steps.next(), count++) {
      expect(count).toBeLessThan(20_000);
      if (count % 50 !== 0) continue;
      const tx = store.begin();
      tx.map(handle).delete(`key ${count}`);
      tx.map(handle).put(`key ${7 * count + 1}`, `${3 * count}x`);
      // The map grows at its end as fast as it is checked.
      for (let at = count; at < count + 50; at++) tx.map(handle).put(`late ${1e6 + at}`, "z");
      store.apply(tx.writeSet(), { view: view(2), seqno: seqno(store.lastSeqno + 1) });
      store.compact(store.lastSeqno);
    }
    expect(step.value).toBe(stale);
  });

  test.each([Number.NaN, null, "1", () => 1])("cannot have the version %s", (version) => {
    expect(() => large(inVersion(version, String))).toThrow(TypeError);
  });

  test("outlasts a program without it, unless that program changes the map", () => {
    const world = filled();
    const { stateBytes } = world.store.paged.cache;
    world.restart([]);
    world.checkpoint();
    expect([world.restart(), world.store.paged.cache.stateBytes]).toEqual([[], stateBytes]);
    world.restart([]);
    world.write();
    world.checkpoint();
    expect(world.restart()).toEqual(["derive notes"]);
    world.check();
  });
});
