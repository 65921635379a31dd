/** Measures how long a client waits for a page of a small and of a large map, at a real node. */
import { connect } from "@sealane/client";
import { map, utf8Text } from "@sealane/kv";
import { defineApp, everyone, write } from "@sealane/node";
import { startCluster } from "@sealane/node/testing";
import { type Measure, type Verdict, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";

const SIZES = { "1,000 keys": 1_000, "1,000,000 keys": 1_000_000 } as const;
const NAMES = ["1,000 keys", "1,000,000 keys"] as const;
const [PAGE_KEYS, PAGES_EACH, BATCH] = [100, 200, 1_000];
/** A prime, so that the pages come from all over the map. */
const STRIDE = 104_729;
const VALUE = JSON.stringify({ text: "x".repeat(90) });

const keyOf = (index: number): string => `${index}`.padStart(10, "0");

const app = defineApp({
  name: "pages",
  browse: everyone,
  endpoints: {
    "PUT /fill/:name/:first": write({
      allow: everyone,
      handler(tx, { params: { name, first } }) {
        const filled = tx.map(map(name, { key: utf8Text, value: utf8Text }));
        for (let at = 0; at < BATCH; at++) filled.put(keyOf(Number(first) + at), VALUE);
      },
    }),
  },
});

export async function benchRoute(quick: boolean): Promise<{ measures: readonly Measure[]; verdict: Verdict }> {
  const cluster = await startCluster({ app, nodes: 1 });
  const client = connect(cluster);
  try {
    for (const name of NAMES)
      for (let first = 0; first < SIZES[name]; first += BATCH)
        await client.call("PUT /fill/:name/:first", { params: { name, first: `${first}` } });
    let pages = 0;
    const result = await Rounds.run(NAMES, quick ? 3 : 11, async (name) => {
      const startMs = performance.now();
      for (let count = 0; count < PAGES_EACH; count++) {
        const query = { after: keyOf((pages++ * STRIDE) % (SIZES[name] - PAGE_KEYS)) };
        const { entries } = Object(await client.call("GET /node/maps/:map", { params: { map: name }, query }));
        if (entries.length !== PAGE_KEYS) throw new Error(`a page has ${entries.length} keys`);
      }
      return (performance.now() - startMs) / PAGES_EACH;
    });
    const what = `page of ${PAGE_KEYS} from a node`;
    const ratio = result.ratio("1,000,000 keys", "1,000 keys");
    return {
      measures: NAMES.map((contestant) => ({ what, contestant, unit: "ms", value: result.spread(contestant) })),
      verdict: { ...verdict(what, "1,000 keys", ratio), contestant: "1,000,000 keys" },
    };
  } finally {
    client.close();
    await cluster.stop();
  }
}
