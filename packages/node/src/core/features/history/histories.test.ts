import { nativeSuite as suite } from "@sealane/crypto/native";
import { Ledger } from "@sealane/ledger/append";
import { fromUtf8, hex, seqno, type TxId, utf8, view } from "@sealane/wire";
import { parseEntriesPage, parseHistoricalEntry, parseKeyHistoryPage } from "@sealane/wire/api";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  type Asked,
  changesIn,
  changesOf,
  ENTRIES,
  entriesOf,
  HistoryWorld,
  historyOf,
  LAST,
  SECRETS,
  SHOWN,
  V2,
} from "../../../../test/core/history-world.js";
import { SCANNED_ENTRIES_MAX } from "../../past/page.js";
import type { Query } from "../../past/parameters.js";
import { ENTRIES_PER_TURN_MAX, QUESTIONS_MAX } from "../../past/searches.js";
import * as queries from "./history-query.js";

const entryQuery =
  (txId: TxId, shown: ReadonlySet<string>): Asked =>
  (past) =>
    queries.entryQuery(past, txId, shown);
const entriesQuery =
  (query: Query, shown: ReadonlySet<string>): Asked =>
  (past) =>
    queries.entriesQuery(past, query, shown);

const NOTHING_IN_MEMORY = { memoryFrom: LAST + 1 };

describe("a watch", () => {
  it("waits for the next entry, and says where to continue", () => {
    const world = new HistoryWorld({ commitSeqno: 100 });
    const id = world.ask(historyOf(1, { watch: "true", from: "101" }));
    world.run();
    expect(world.answers.get(id)).toBeUndefined();
    world.commit(103);
    world.run();
    expect(changesIn(world.answerOf(id))).toEqual([[103, 103]]);
    expect(world.answers.get(id)?.watch).toEqual({ next: 104, isEmpty: false });
  });

  it("gets an empty page at its deadline", () => {
    const world = new HistoryWorld({ commitSeqno: 100 });
    const id = world.ask(historyOf(1, { watch: "true", from: "101" }));
    world.run();
    world.histories.handleTick(1_000);
    expect(world.answerOf(id)).toEqual({ changes: [], from: 101, to: 100, next: 101 });
    expect(world.answers.get(id)?.watch).toEqual({ next: 101, isEmpty: true });
  });

  it.each(["2.101", "3.50"])("gets no empty page at its deadline after %s, which is not checked", (after) => {
    const world = new HistoryWorld({ commitSeqno: 100 });
    const id = world.ask(historyOf(1, { watch: "true", after }));
    world.histories.handleTick(1_000);
    expect(world.answerOf(id)).toBe("timeout");
  });

  it.each([{ to: "9" }, { order: "descending" }, { watch: "1" }])("cannot have %j", (query) => {
    expect(() => new HistoryWorld().ask(historyOf(1, { watch: "true", ...query }))).toThrow(
      expect.objectContaining({ code: "malformed" }),
    );
  });
});

describe("the history of a key", () => {
  it("lists all committed changes in order, also removals and those under an older secret", () => {
    const page = parseKeyHistoryPage(new HistoryWorld().page(historyOf(1, { limit: "1000" })));
    expect(page).toMatchObject({ from: 1, to: LAST, next: null });
    expect(changesIn(page)).toEqual(changesOf(1, 1, LAST));
    expect(page.changes.find(({ txId }) => txId === "2.40")).toEqual({ txId: "2.40", removed: true });
  });

  it("is the same page by page, in both directions, from memory and from files", async () => {
    const arbitrary = fc.record({
      from: fc.integer({ min: 1, max: LAST }),
      length: fc.integer({ min: 0, max: LAST }),
      limit: fc.integer({ min: 1, max: 40 }),
      order: fc.constantFrom("ascending", "descending"),
      memoryFrom: fc.integer({ min: 1, max: LAST + 1 }),
      readMax: fc.integer({ min: 1, max: 70 }),
    });
    await fc.assert(
      fc.property(arbitrary, ({ from, length, limit, order, memoryFrom, readMax }) => {
        const world = new HistoryWorld({ memoryFrom });
        const last = Math.min(LAST, from + length);
        const all: unknown[] = [];
        const rest = { from, to: last };
        for (let next: number | null = 0; next !== null;) {
          const query = historyOf(1, { from: `${rest.from}`, to: `${rest.to}`, limit: `${limit}`, order });
          const page = parseKeyHistoryPage(world.page(query, readMax));
          expect(page.changes.length).toBeLessThanOrEqual(limit);
          all.push(...changesIn(page));
          next = page.next;
          if (next !== null) rest[order === "ascending" ? "from" : "to"] = next;
        }
        const expected = changesOf(1, from, last);
        expect(all).toEqual(order === "ascending" ? expected : expected.reverse());
      }),
      { numRuns: 30 },
    );
  });

  it("ends at the last committed entry, or waits for a later end", () => {
    const world = new HistoryWorld({ commitSeqno: 50 });
    expect(world.page(historyOf(1))).toMatchObject({ to: 50, next: null });
    expect(world.page(historyOf(1, { from: "51" }))).toEqual({ changes: [], from: 51, to: 50, next: null });
    expect(world.page(historyOf(1, { to: "60" }))).toMatchObject({ to: 60, next: 51 });
    const later = world.ask(historyOf(1, { from: "51", to: "60" }));
    const back = world.ask(historyOf(1, { from: "1", to: "60", order: "descending" }));
    world.run();
    expect([world.answerOf(later), world.answerOf(back)]).toEqual([undefined, undefined]);
    world.commit(70);
    world.run();
    expect(changesIn(world.answerOf(later))).toEqual(changesOf(1, 51, 60));
    expect(changesIn(world.answerOf(back))).toEqual(changesOf(1, 1, 60).reverse());
  });

  it("is refused at its deadline if its end is not committed", () => {
    const world = new HistoryWorld({ commitSeqno: 50 });
    const id = world.ask(historyOf(1, { from: "51", to: "60" }), 500);
    world.run();
    expect(world.histories.waitUntilMs).toBe(500);
    world.histories.handleTick(499);
    expect(world.answers.size).toBe(0);
    world.histories.handleTick(500);
    expect(world.answerOf(id)).toBe("timeout");
    world.run();
    expect(world.histories.waitUntilMs).toBe(Number.POSITIVE_INFINITY);
  });

  it("ends at its own deadline, even if a question before it has a later one", () => {
    const world = new HistoryWorld({ commitSeqno: 50 });
    world.ask(historyOf(1, { from: "51", to: "60" }), 900);
    const id = world.ask(historyOf(1, { from: "51", to: "60" }), 500);
    world.run();
    expect(world.histories.waitUntilMs).toBe(500);
    world.histories.handleTick(500);
    world.run();
    expect([world.answerOf(id), world.answers.size, world.histories.waitUntilMs]).toEqual(["timeout", 1, 900]);
  });

  it("has a value as stored if the application cannot show it, and does not reveal the reason", () => {
    const broken = {
      map: "records",
      key: utf8("k1"),
      show() {
        throw new TypeError("of a secret");
      },
    };
    const world = new HistoryWorld();
    const id = world.ask((past) => queries.changesQuery(past, broken, {}));
    world.run();
    const [first] = parseKeyHistoryPage(world.answerOf(id)).changes;
    expect(first).toEqual({ txId: "2.1", value: { stored: "1" }, stored: true });
    expect(fromUtf8(world.answers.get(id)?.body ?? utf8(""))).not.toContain("secret");
  });
});

describe("entries", () => {
  it("show public maps, and only those private maps that clients may read", () => {
    const page = parseEntriesPage(new HistoryWorld().page(entriesQuery({ from: "7", to: "9" }, SHOWN)));
    expect(page.entries.map(({ txId }) => txId)).toEqual(["2.7", "2.8", "2.9"]);
    const [entry] = page.entries;
    expect(entry?.publicMaps.map(({ name }) => name)).toEqual(["public:notes"]);
    expect(entry?.privateMaps.map(({ name }) => name)).toEqual(["records"]);
    expect(entry?.privateMaps[0]?.writes[0]?.map(fromUtf8)).toEqual(["k1", "7"]);
    const hidden = parseEntriesPage(new HistoryWorld().page(entriesQuery({ from: "7", to: "7" }, new Set())));
    expect(hidden.entries[0]).toMatchObject({ privateMaps: [], privateBytes: entry?.privateBytes });
    expect(JSON.stringify(hidden)).not.toContain("secrets");
  });

  it("name the digest of their bytes", () => {
    const world = new HistoryWorld(NOTHING_IN_MEMORY);
    const entry = parseHistoricalEntry(world.page(entryQuery({ view: V2, seqno: seqno(120) }, SHOWN)));
    const bytes = ENTRIES[119] ?? new Uint8Array();
    expect(entry).toMatchObject({
      txId: "2.120",
      bytes: bytes.length,
      writeSetDigest: hex(suite.sha256(bytes)),
      signature: null,
    });
    expect(entry.privateMaps[0]?.removes.map(fromUtf8)).toEqual(["k0"]);
  });

  it("are refused when they were rolled back, and waited for when they are not committed", () => {
    const world = new HistoryWorld({ commitSeqno: 50 });
    const entry = (inView: number, at: number) => entryQuery({ view: view(inView), seqno: seqno(at) }, SHOWN);
    for (const query of [entry(3, 9), entry(2, 0)]) expect(world.page(query)).toBe("not-found");
    world.answers.clear();
    const committedLater = world.ask(entry(2, 60));
    const rolledBackLater = world.ask(entry(3, 60));
    world.run();
    expect(world.answers.size).toBe(0);
    world.commit(60);
    world.run();
    expect(world.answerOf(committedLater)).toMatchObject({ txId: "2.60" });
    expect(world.answerOf(rolledBackLater)).toBe("not-found");
  });
});

describe("entries that this node does not hold", () => {
  it("are refused, and the message names the first one that it holds", () => {
    const world = new HistoryWorld({ memoryFrom: 150, filesFrom: 100 });
    const id = world.ask(historyOf(1));
    world.run();
    expect(world.answerOf(id)).toBe("not-held");
    expect(fromUtf8(world.answers.get(id)?.body ?? utf8(""))).toContain("It holds entries from 100 on.");
    expect(world.page(entryQuery({ view: V2, seqno: seqno(99) }, SHOWN))).toBe("not-held");
    expect(changesIn(world.page(historyOf(1, { from: "100", limit: "1000" })))).toEqual(changesOf(1, 100, LAST));
  });

  it("end a page on the way back; the next page is refused", () => {
    const world = new HistoryWorld({ memoryFrom: 150, filesFrom: 100 });
    const page = parseKeyHistoryPage(world.page(historyOf(1, { order: "descending", limit: "1000" })));
    expect(page.next).toBeGreaterThanOrEqual(99);
    expect(changesIn(page)).toEqual(changesOf(1, (page.next ?? 0) + 1, LAST).reverse());
    expect(world.page(historyOf(1, { to: `${page.next}`, order: "descending" }))).toBe("not-held");
  });

  it("cannot be replaced by a broken or hostile host", () => {
    const changed = ENTRIES.map((entry) => entry.map((byte, index) => (index === entry.length - 1 ? byte ^ 1 : byte)));
    const shifted = [...ENTRIES.slice(1), new Uint8Array(3)];
    const rolledBack = entriesOf(view(3)); // authentic, but never committed
    for (const files of [changed, shifted, rolledBack, ENTRIES.map(() => new Uint8Array(0))]) {
      const world = new HistoryWorld({ ...NOTHING_IN_MEMORY, files });
      expect(world.page(historyOf(1))).toBe("not-held");
      expect(world.page(entriesQuery({ order: "descending" }, SHOWN))).toBe("not-held");
    }
  });
});

describe("parameters", () => {
  it.each([
    { from: "0" },
    { from: "-1" },
    { from: "" },
    { from: "1e3" },
    { from: "01" },
    { from: "9007199254740992" },
    { from: "99999999999999999999" },
    { to: "x" },
    { from: "3", to: "2" },
    { limit: "0" },
    { limit: "1001" },
    { order: "newest" },
    { order: "__proto__" },
  ])("%j are malformed", (query) => {
    for (const asked of [historyOf(1, query), entriesQuery(query, SHOWN)]) {
      expect(() => new HistoryWorld().ask(asked)).toThrow(expect.objectContaining({ code: "malformed" }));
    }
  });

  it("with the greatest values cause no work", () => {
    const world = new HistoryWorld();
    const id = world.ask(historyOf(1, { from: "9007199254740991", to: "9007199254740991" }));
    world.run();
    expect([world.answers.size, world.reads.pollOutput()]).toEqual([0, undefined]);
    world.histories.handleTick(1_000);
    expect(world.answerOf(id)).toBe("timeout");
  });
});

describe("many questions", () => {
  const ask = (world: HistoryWorld) =>
    Array.from({ length: 20 }, (_, index) => world.ask(historyOf(index % 3, { limit: "1000" })));
  const countReads = ({ reads }: HistoryWorld): number => {
    let count = 0;
    while (reads.pollOutput() !== undefined) count += 1;
    return count;
  };

  it("are worked on a few at a time", () => {
    const world = new HistoryWorld(NOTHING_IN_MEMORY);
    ask(world);
    world.histories.handleFlush(0);
    expect(countReads(world)).toBe(4);
  });

  it("are all answered, with a little work in each turn", () => {
    const world = new HistoryWorld(NOTHING_IN_MEMORY);
    const ids = ask(world);
    expect(world.run()).toBeGreaterThanOrEqual((ids.length * LAST) / ENTRIES_PER_TURN_MAX);
    for (const [index, id] of ids.entries()) {
      expect(changesIn(world.answerOf(id))).toEqual(changesOf(index % 3, 1, LAST));
    }
  });

  it("of one sender do not hold up those of another", () => {
    const world = new HistoryWorld();
    const flood = Array.from({ length: 100 }, () => world.ask(historyOf(1, { limit: "1000" })));
    world.histories.handleFlush(0);
    const other = world.ask(historyOf(2, { limit: "1000" }), 1_000, "198.51.100.1");
    while (!world.answers.has(other)) world.histories.handleFlush(0);
    expect(flood.filter((id) => world.answers.has(id)).length).toBeLessThanOrEqual(8);
  });

  it("make room for those of others, and for those on which the node works", () => {
    const world = new HistoryWorld({ ...NOTHING_IN_MEMORY, commitSeqno: 51 });
    const flooder = "192.0.2.1";
    const other = "198.51.100.1";
    const begun = world.ask(historyOf(1), 1_000, flooder);
    world.histories.handleFlush(0);
    const watch = historyOf(1, { watch: "true", from: "52" });
    const watches = Array.from({ length: QUESTIONS_MAX - 1 }, () => world.ask(watch, 1_000, flooder));
    expect(world.answers.size).toBe(0);
    const asked = world.ask(watch, 1_000, other);
    world.ask(watch, 1_000, flooder);
    expect([...world.answers.keys()]).toEqual(watches.slice(0, 2));
    expect(world.answerOf(watches[0] ?? 0)).toBe("overloaded");
    world.run();
    expect(world.answerOf(begun)).toMatchObject({ to: 51 });
    world.commit(52);
    world.run();
    expect(changesIn(world.answerOf(asked))).toEqual(changesOf(1, 52, 52));
  });

  it("are dropped when their clients go away, and make room for the next", () => {
    const world = new HistoryWorld(NOTHING_IN_MEMORY);
    const gone = Array.from({ length: 4 }, () => world.ask(historyOf(1)));
    const last = world.ask(historyOf(1, { limit: "1000" }));
    world.histories.handleFlush(0);
    for (const id of gone) world.histories.handleGone(id);
    world.run();
    expect([...world.answers.keys()]).toEqual([last]);
    world.histories.handleGone(last); // it has its answer already
    expect(world.histories.waitUntilMs).toBe(Number.POSITIVE_INFINITY);
  });

  it("end at their deadline if the host does not answer, and the next ones continue", () => {
    const world = new HistoryWorld(NOTHING_IN_MEMORY);
    const stuck = Array.from({ length: 4 }, () => world.ask(historyOf(1), 500));
    const next = world.ask(historyOf(1), 900);
    world.histories.handleFlush(0);
    expect(countReads(world)).toBe(4); // and nobody answers them
    expect(world.histories.waitUntilMs).toBe(500);
    world.histories.handleTick(500);
    expect(stuck.map((id) => world.answerOf(id))).toEqual(Array(4).fill("timeout"));
    world.run();
    expect(world.answerOf(next)).toMatchObject({ next: null });
  });
});

describe("a page", () => {
  const filesWith = (key: string, values: readonly string[]): Uint8Array[] => {
    const ledger = new Ledger({ suite, secrets: SECRETS });
    return values.map((value) => {
      const writes = [[utf8(key), utf8(value)] as const];
      return ledger.append({ view: V2, writeSet: [{ name: "records", writes, removes: [] }] }).bytes;
    });
  };

  it("ends after a number of entries, even if it has found nothing", () => {
    const files = filesWith("other", Array(SCANNED_ENTRIES_MAX + 10).fill("1"));
    const { length } = files;
    const world = new HistoryWorld({ memoryFrom: length + 1, commitSeqno: length, files });
    expect(world.page(historyOf(1))).toEqual({ changes: [], from: 1, to: length, next: SCANNED_ENTRIES_MAX + 1 });
  });

  it("ends with the item that makes it too long, and an item that is too large itself is refused", () => {
    const files = filesWith(
      "k1",
      [400_000, 400_000, 400_000, 5_000_000, 10].map((size) => `"${"x".repeat(size)}"`),
    );
    const world = new HistoryWorld({ ...NOTHING_IN_MEMORY, commitSeqno: files.length, files });
    expect(parseKeyHistoryPage(world.page(historyOf(1)))).toMatchObject({ changes: { length: 3 }, next: 4 });
    const first = parseEntriesPage(world.page(entriesQuery({ from: "3" }, SHOWN)));
    expect(first).toMatchObject({ entries: { length: 1 }, next: 4 });
    expect(world.page(entriesQuery({ from: "4" }, SHOWN))).toBe("too-large");
    expect(world.page(entryQuery({ view: V2, seqno: seqno(4) }, SHOWN))).toBe("too-large");
    expect(world.page(entriesQuery({ from: "5" }, SHOWN))).toMatchObject({ next: null });
  });
});
