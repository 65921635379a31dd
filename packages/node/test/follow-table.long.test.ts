/** A follower fills a table of PGlite. The deep part `followers` has a real server and kills. */
import { PGlite } from "@electric-sql/pglite";
import { Decimal } from "@sealane/client";
import { type Database, followToTable, type TableOptions } from "@sealane/client/follow";
import { json, map } from "@sealane/kv";
import { parseTxId } from "@sealane/wire";
import { afterAll, expect, test } from "vitest";
import { z } from "zod";
import { authenticated, changes, defineApp, write } from "../src/index.js";
import { clientOf } from "./follow-world.js";
import { found, sharedByTests } from "./support.js";

const database = await PGlite.create();
afterAll(() => database.close());
const shared = sharedByTests(found);

/** Each test has a table of its own, and records that begin with its name. */
function following(table: string) {
  const { client, serviceCertificate } = clientOf(shared());
  const options = { serviceCertificate, prefix: table, database, table, watch: false, retryForMs: 0 };
  return { client, follow: (more: Partial<TableOptions> = {}) => followToTable(client, { ...options, ...more }) };
}

async function select(columns: string, table: string): Promise<unknown[]> {
  return (await database.query(`SELECT ${columns} FROM ${table} ORDER BY seqno, ordinal`, [], { rowMode: "array" }))
    .rows;
}

test("removals, null, long numbers, Unicode and NUL arrive as they were written", async () => {
  const { client, follow } = following("order");
  const key = 'order\'; DROP TABLE "order"; -- ü😀\\';
  await client.putMany([
    ["order", null],
    [key, [2n ** 64n, new Decimal("0.10000000000000001"), "\0\ud800é"]],
  ]);
  await client.remove("order");
  await follow();
  await follow();
  expect(await select("ordinal, key, value::text, removed, time <= now(), caller", '"order"')).toEqual([
    [0, "order", "null", false, true, null],
    [1, key, '[18446744073709551616,0.10000000000000001,"\\u0000\\ud800é"]', false, true, null],
    [0, "order", null, true, true, null],
  ]);
});

test("an application's endpoint gives its callers, and keys that are not text", async () => {
  const notes = map("notes", { key: json((key) => key), value: json((value) => value) });
  const app = defineApp({
    name: "notes",
    authenticate: [
      { headers: ["user"], identify: ({ headers: { user } }) => (user ? { id: user, roles: [] } : undefined) },
    ],
    endpoints: {
      "POST /notes": write({
        allow: authenticated,
        body: z.object({ key: z.unknown() }),
        handler: (tx, { body }) => tx.map(notes).put(body.key, 1),
      }),
      "GET /notes": changes({
        allow: authenticated,
        map: { ...notes, key: { ...notes.key, encode: () => new Uint8Array(0) } },
        prefix: () => "",
      }),
    },
  });
  const node = await found({ app });
  const { client, serviceCertificate } = clientOf(node, { user: "ada" });
  for (const key of ["a\0b", [2026, "x"], "plain"]) await client.call("POST /notes", { body: { key } });
  await database.query("CREATE SCHEMA app");
  const options = { serviceCertificate, endpoint: "/notes", database, table: "app.notes", watch: false };
  await expect(followToTable(clientOf(node).client, options)).rejects.toMatchObject({ code: "unauthenticated" });
  await followToTable(client, options);
  expect(await select("key, key_json::text, caller", "app.notes")).toEqual([
    [null, '"a\\u0000b"', "ada"],
    [null, '[2026,"x"]', "ada"],
    ["plain", '"plain"', "ada"],
  ]);
});

test.each(["DO", "WITH"])("after its signal, it returns only when its statement %s has ended", async (first) => {
  const { client, follow } = following(`stop_${first.toLowerCase()}`);
  await client.put(`stop_${first.toLowerCase()}`, 1);
  const stop = new AbortController();
  let running = 0;
  const query: Database["query"] = async (text, values) => {
    running++;
    if (text.startsWith(first)) stop.abort();
    await new Promise(setImmediate);
    return database.query(text, values).finally(() => running--);
  };
  await follow({ database: { query }, watch: true, signal: stop.signal });
  expect(running).toBe(0);
});

test("each change arrives once if another follower is faster, or an answer is lost", async () => {
  const { client, follow } = following("once");
  const meanwhile: ((run: () => Promise<unknown>) => Promise<unknown>)[] = [
    () => follow(),
    (run) => run().then(() => Promise.reject(new Error("the connection is lost"))),
    (run) => run(),
  ];
  for (const [index, happen] of meanwhile.entries()) {
    await client.put("once", index);
    let hasHappened = false;
    const query: Database["query"] = async (text, values) => {
      if (!hasHappened && text.startsWith("WITH")) {
        hasHappened = true;
        await happen(() => database.query(text, values));
      }
      return database.query(text, values);
    };
    await follow({ database: { query }, retryForMs: 60_000, onRetry() {} });
    expect(hasHappened).toBe(true);
  }
  expect(await select("value", "once")).toEqual([[0], [1], [2]]);
});

test("the cursor stays if a row is refused, and goes with its table", async () => {
  const { client, follow } = following("picky");
  await client.put("picky", 1);
  await follow();
  await database.query("ALTER TABLE picky ADD CONSTRAINT small CHECK (value::text <> '2')");
  const { txId } = await client.put("picky", 2);
  await expect(follow({ retryForMs: 60_000 })).rejects.toThrow(/refuses the changes for "picky".*small.*23514/);
  await database.query("ALTER TABLE picky DROP CONSTRAINT small");
  await follow();
  expect(await select("value", "picky")).toEqual([[1], [2]]);
  await database.query("DROP TABLE picky");
  await follow({ from: parseTxId(txId).seqno });
  expect(await select("tx_id", "picky")).toEqual([[txId]]);
});

test("wrong names are refused, and a database that hangs is given up", async () => {
  const { follow } = following("wrong");
  for (const table of ["", "a;b", "Changes", "a.b.c", "a".repeat(64), "sealane_cursors"])
    await expect(follow({ table }), table).rejects.toMatchObject({ code: "malformed" });
  const hangs = { query: () => new Promise<never>(() => {}) };
  await expect(follow({ database: hangs, timeoutMs: 20 })).rejects.toMatchObject({ code: "timeout" });
});
