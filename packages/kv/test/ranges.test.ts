/** What a range costs, as the number of times that it looks at a page. */
import { seqno, view } from "@sealane/wire";
import { expect, test, vi } from "vitest";
import { integer, map, Store, utf8Text } from "../src/index.js";
import { Pages } from "../src/pages/pages.js";

const LENGTH = 1_000;
const numbers = map("numbers", {
  key: integer,
  value: utf8Text,
  indexes: { text: { key: utf8Text, of: (text) => text } },
});

function filled(keys: number): Store {
  const store = new Store([numbers]);
  const writes = Array.from({ length: keys }, (_, number): [Uint8Array, Uint8Array] => [
    numbers.key.encode(number),
    numbers.value.encode(`${(number * 7_919) % keys}`.padStart(7, "0")),
  ]);
  store.apply([{ name: numbers.name, writes, removes: [] }], { view: view(1), seqno: seqno(1) });
  return store;
}

test("a range of a large map reads hardly more pages than one of a small map", () => {
  const looksIn = (store: Store) => {
    const reader = store.read("latest").map(numbers);
    const looks = vi.spyOn(Pages.prototype, "cached");
    const count = (entries: Iterable<unknown>): number => {
      looks.mockClear();
      expect([...entries]).toHaveLength(LENGTH);
      return looks.mock.calls.length;
    };
    const byKey = count(reader.entries({ gte: 500, limit: LENGTH }));
    const byText = count(reader.entriesBy("text", { gte: ["0000500"], limit: LENGTH }));
    looks.mockRestore();
    return { byKey, byText };
  };
  const small = looksIn(filled(2_000));
  const large = looksIn(filled(100_000));
  expect(large.byKey).toBeLessThan(1.1 * small.byKey);
  // An index finds each entry in the map, and a larger map has another level.
  expect(large.byText).toBeLessThan(1.5 * small.byText);
});
