/** A programmer changes what an index sorts by, and forgets its `version`. */
import { map, utf8Text } from "@sealane/kv";
import { defineApp, everyone, read, write } from "@sealane/node/app";
import { expect, test } from "vitest";
import { newFolder, opened } from "./support.js";

const SHIPS = 1_100;
let portOf: (name: string) => string;
const ships = map("ships", {
  key: utf8Text,
  value: utf8Text,
  indexes: { port: { key: utf8Text, of: (_, name) => portOf(name), version: 1 } },
});
const app = defineApp({
  name: "ships",
  indexedMaps: [ships],
  endpoints: {
    "POST /ships/:count": write({
      allow: everyone,
      handler(tx, { params }) {
        const first = tx.map(ships).size;
        for (let at = 0; at < Number(params.count); at++) tx.map(ships).put(`ship ${first + at}`, "");
      },
    }),
    "GET /ports/:port": read({
      allow: everyone,
      handler: (state, { params }) => [...state.map(ships).entriesBy("port", { prefix: [params.port] })].length,
    }),
  },
});

async function watched(folder) {
  const said = [];
  const observer = ({ type, why }) => (type === "rebuilding" || type === "problem") && said.push(why);
  return { said, ledger: await opened(folder, { app, cacheBytes: 256 * 1024, observer }) };
}

/** The change comes after the start, so that no sample of the start can find it. */
async function changedTo(changed) {
  portOf = () => "Oslo";
  const folder = await newFolder();
  const { ledger } = await watched(folder);
  await ledger.call(`POST /ships/${SHIPS}`);
  await ledger.close();
  const second = await watched(folder);
  portOf = changed;
  return { folder, ...second };
}

test("a ledger finds the one entry that has moved, says so, and mends the index while it is written", async () => {
  const { folder, said, ledger } = await changedTo((name) => (name === "ship 77" ? "Riga" : "Oslo"));
  let added = 0;
  for (; said.length === 0; added++) await ledger.call("POST /ships/1");
  expect(said).toEqual([expect.stringMatching(/their `version` has not/)]);
  const counts = (from) => Promise.all(["Riga", "Oslo"].map((port) => from.call(`GET /ports/${port}`)));
  expect(await counts(ledger)).toEqual([1, SHIPS - 1 + added]);
  await ledger.close();
  expect(await counts((await watched(folder)).ledger)).toEqual([1, SHIPS - 1 + added]);
});

test("a start whose sample finds the change says so too", async () => {
  const { folder, ledger } = await changedTo(() => "Oslo");
  await ledger.close();
  portOf = () => "Riga";
  const next = await watched(folder);
  expect(next.said).toEqual([expect.stringMatching(/their `version` has not/)]);
  expect(await next.ledger.call("GET /ports/Riga")).toBe(SHIPS);
});

test("an index that depends on more than its entry is derived again only once", async () => {
  let calls = 0;
  const { said, ledger } = await changedTo(() => `port ${calls++}`);
  const expected = [/their `version` has not/, /at different times/].map((words) => expect.stringMatching(words));
  await expect.poll(() => said, { timeout: 30_000 }).toEqual(expected);
  expect(await ledger.call("GET /ports/Oslo")).toBe(0);
});
