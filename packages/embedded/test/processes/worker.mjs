/** Counts in a shared folder until it is killed. Each line on stdout is one step of its history. */
import { writeSync } from "node:fs";
import { json, map, utf8Text } from "@sealane/kv";
import { defineApp, everyone, read, write } from "@sealane/node/app";
import { open } from "../../dist/index.js";

const [folder, name] = process.argv.slice(2);
const counts = map("counts", { key: utf8Text, value: json((value) => value) });
const add = (tx, key) => {
  const count = (tx.map(counts).get(key) ?? 0) + 1;
  tx.map(counts).put(key, count);
  return count;
};
const app = defineApp({
  name: "counts",
  endpoints: {
    "POST /counts/:key/:id": write({
      allow: everyone,
      handler: (tx, { params }) => ({ times: add(tx, params.id), count: add(tx, params.key) }),
    }),
    "GET /counts/:key": read({
      allow: everyone,
      handler: (state, { params }) => ({ count: state.map(counts).get(params.key) ?? 0 }),
    }),
    "GET /counts": read({ allow: everyone, handler: (state) => [...state.map(counts).entries()] }),
  },
});
// All processes of a machine share this clock.
const say = (step) => writeSync(1, `${JSON.stringify({ ...step, at: Number(process.hrtime.bigint() / 1000n) })}\n`);
function observer({ type, why }) {
  if (type === "role") say({ holds: true });
  if (type === "rebuilding") say({ rebuilds: why });
}
// With a cache of a few pages, the holder is nearly always in the middle of a checkpoint.
const ledger = await open(folder, { app, as: name, observer, timeoutMs: 120_000, cacheBytes: 32_768 });
if (name === "reader") process.stdout.write(JSON.stringify(await ledger.call("GET /counts")));
for (let number = 0; name !== "reader"; number++) {
  const [id, key, isWrite] = [`${name}-${number}`, `k${Math.floor(Math.random() * 16)}`, number % 4 !== 0];
  say({ id, key, isWrite });
  say({ id, ...(await ledger.call(isWrite ? `POST /counts/${key}/${id}` : `GET /counts/${key}`)) });
}
