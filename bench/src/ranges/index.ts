/**
 * Measures whether a range takes time only for what it returns. The same range is read from a map
 * with few keys and from one with a million, in the order of the keys and in that of an index.
 */
import { integer, json, type MapHandle, map, Store, utf8Text } from "@sealane/kv";
import { seqno, view } from "@sealane/wire";
import { collectGarbage } from "../measure/collect.js";
import { startCpu } from "../measure/cpu.js";
import { type Measure, type Section, type Verdict, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { benchRoute } from "./route.js";

const SIZES = { "10,000 keys": 10_000, "1,000,000 keys": 1_000_000 } as const;
const LENGTHS = [10, 100, 1_000, 10_000];
/** So many keys are written in one transaction. */
const BATCH = 500;
/** A prime, so that the order of the index has nothing to do with the order of the keys. */
const STRIDE = 7_919;

interface Record {
  readonly rank: number;
  readonly text: string;
}

const TEXT = "x".repeat(80);
const records: MapHandle<string, Record, { rank: number }> = map("records", {
  key: utf8Text,
  value: json((value) => value as Record),
  indexes: { rank: { key: integer, of: ({ rank }) => rank } },
});

export async function benchRanges(quick: boolean): Promise<Section> {
  const stores = {
    "10,000 keys": filled(SIZES["10,000 keys"]),
    "1,000,000 keys": filled(SIZES["1,000,000 keys"]),
  };
  const entriesEach = quick ? 20_000 : 100_000;
  const measures: Measure[] = [];
  const verdicts: Verdict[] = [];
  for (const order of ["keys", "an index"] as const) {
    for (const length of LENGTHS) {
      const result = await Rounds.run(["10,000 keys", "1,000,000 keys"], quick ? 3 : 11, async (name) => {
        collectGarbage();
        return read(stores[name], order, SIZES[name], length, entriesEach);
      });
      const what = `range of ${length.toLocaleString("en")}, in the order of ${order}`;
      for (const contestant of result.names)
        measures.push({ what, contestant, unit: "CPU us an entry", value: result.spread(contestant) });
      const ratio = result.ratio("1,000,000 keys", "10,000 keys");
      verdicts.push({ ...verdict(what, "10,000 keys", ratio), contestant: "1,000,000 keys" });
    }
  }
  const route = await benchRoute(quick);
  return {
    title: "Ranges",
    measures: [...measures, ...route.measures],
    verdicts: [...verdicts, route.verdict],
    remarks: ["Values are JSON of about 100 bytes. A range parses them, and a page of a node sends them as text."],
  };
}

/** Applies write sets, as a backup does. */
function filled(keys: number): Store {
  const store = new Store([records]);
  for (let first = 0; first < keys; first += BATCH) {
    const writes = Array.from({ length: BATCH }, (_, at): [Uint8Array, Uint8Array] => [
      records.key.encode(keyOf(first + at)),
      records.value.encode({ rank: ((first + at) * STRIDE) % keys, text: TEXT }),
    ]);
    const txId = { view: view(1), seqno: seqno(store.lastSeqno + 1) };
    store.apply([{ name: records.name, writes, removes: [] }], txId);
    store.compact(store.lastSeqno);
  }
  return store;
}

/** @returns CPU µs for each entry. */
function read(store: Store, order: "keys" | "an index", keys: number, length: number, entries: number): number {
  const reader = store.read("committed").map(records);
  const spent = startCpu();
  for (let round = 0; round < entries / length; round++) {
    // Each range fits before the end of the map.
    const first = (round * STRIDE) % (keys - length + 1);
    const range =
      order === "keys"
        ? reader.entries({ gte: keyOf(first), limit: length })
        : reader.entriesBy("rank", { gte: [first], limit: length });
    for (const _ of range);
  }
  return spent() / entries;
}

function keyOf(index: number): string {
  return `${index}`.padStart(10, "0");
}
