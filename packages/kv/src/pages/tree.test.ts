import { seqno, utf8, view } from "@sealane/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { childAt, countOf, levelOf, PAGE_BYTES, usedBytes, valuePageAt } from "./page.js";
import { EMPTY, type PageChanges, Pages } from "./pages.js";
import { Tree } from "./tree.js";

/** All pages of a version. */
function* pagesOf(pages: Pages, root: typeof EMPTY): Generator<Uint8Array, void, undefined> {
  if (root === EMPTY) return;
  const page = pages.at(root).bytes;
  yield page;
  for (let index = 0; index < countOf(page); index++) {
    if (levelOf(page) > 0) yield* pagesOf(pages, childAt(page, index));
    else if (valuePageAt(page, index) !== undefined) yield pages.at(valuePageAt(page, index) ?? EMPTY).bytes;
  }
}

class World {
  readonly pages = new Pages();
  readonly tree = new Tree(this.pages);
  readonly model = new Map<string, number>();
  root = EMPTY;
  #at = 0;

  /** Runs some changes as one entry, and commits it. */
  commit(change: () => void): PageChanges {
    this.#at += 1;
    const changes = this.pages.begin();
    change();
    this.pages.commit(changes);
    return changes;
  }

  put(key: string, bytes: number): void {
    const txId = { view: view(1), seqno: seqno(this.#at) };
    const { root, replacedBytes } = this.tree.put(this.root, utf8(key), new Uint8Array(bytes), txId);
    expect(replacedBytes).toBe(this.model.get(key));
    this.root = root;
    this.model.set(key, bytes);
  }

  remove(key: string): void {
    if (!this.model.delete(key)) return;
    this.root = this.tree.remove(this.root, utf8(key));
  }

  check(): void {
    const found = Array.from(this.tree.places(this.root), (place) => {
      const key = this.tree.keyAt(place);
      expect(this.tree.find(this.root, key)).toBe(place);
      return `${new TextDecoder().decode(key)} ${this.tree.valueAt(place).length}`;
    });
    expect(found).toEqual(
      [...this.model].sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, bytes]) => `${key} ${bytes}`),
    );
    // No page is lost, and none is in use that the tree does not know.
    expect(this.pages.slots.takenCount).toBe([...pagesOf(this.pages, this.root)].length);
  }
}

test("a tree with many levels keeps its order, and uses exactly the pages that it holds", async () => {
  const step = fc.record({
    from: fc.nat(3_000),
    count: fc.nat(700),
    /** In which steps the keys come, so also descending and mixed. */
    stride: fc.constantFrom(1, -1, 7, 1_009),
    bytes: fc.constantFrom(0, 30, 900, 1_900, 3_000),
    removes: fc.boolean(),
  });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 12, size: "max" }), fc.constantFrom(1, 250), (steps, keyBytes) => {
      const world = new World();
      for (const { from, count, stride, bytes, removes } of steps) {
        world.commit(() => {
          for (let index = 0; index < count; index++) {
            const key = `${(from + 3_000 + index * stride) % 3_000}`.padStart(keyBytes, "0");
            if (removes) world.remove(key);
            else world.put(key, bytes);
          }
        });
        world.check();
      }
      world.commit(() => {
        for (const key of [...world.model.keys()]) world.remove(key);
      });
      expect([world.root, world.pages.slots.takenCount]).toEqual([EMPTY, 0]);
    }),
    { numRuns: 20 },
  );
});

test("keys in ascending order fill their pages, and removing most of them frees most pages", () => {
  const world = new World();
  const keys = Array.from({ length: 20_000 }, (_, index) => `${index}`.padStart(8, "0"));
  world.commit(() => {
    for (const key of keys) world.put(key, 100);
  });
  const used = [...pagesOf(world.pages, world.root)].reduce((sum, page) => sum + usedBytes(page), 0);
  expect(used / (world.pages.slots.takenCount * PAGE_BYTES)).toBeGreaterThan(0.95);
  const before = world.pages.slots.takenCount;
  world.commit(() => {
    for (const [index, key] of keys.entries()) if (index % 10 !== 0) world.remove(key);
  });
  world.check();
  expect(world.pages.slots.takenCount).toBeLessThan(before / 4);
});

test("memory for pages that nobody needs is given back", () => {
  const world = new World();
  world.commit(() => {
    for (let index = 0; index < 60_000; index++) world.put(`${index}`, 200);
  });
  const full = world.pages.cache.allocatedBytes;
  world.commit(() => {
    for (let index = 0; index < 60_000; index++) world.remove(`${index}`);
  });
  expect(world.pages.cache.allocatedBytes).toBeLessThan(full / 3);
});
