/** The past of a service, as clients read it. `history.long.test.ts` has more. */
import { map, utf8Text } from "@sealane/kv";
import { fieldsOf } from "@sealane/wire";
import { parseEntriesPage, parseHistoricalEntry, parseKeyHistoryPage } from "@sealane/wire/api";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { defineApp, everyone, history, type RunningNode, write } from "../src/index.js";
import { call, found, pair, put, rotate } from "./support.js";

async function ask(node: RunningNode, path: string): Promise<unknown> {
  const { status, body } = await call(node, "GET", path);
  expect({ path, status, error: fieldsOf(body).error }).toEqual({ path, status: 200, error: undefined });
  return body;
}

const seqnoOf = (txId: string) => Number(txId.split(".")[1]);

describe("the past of a service", () => {
  it("is the same at every node, and across ledger secrets", async () => {
    const { primary, backup } = await pair();
    const txIds = [await put(primary, "ship", "Vega")];
    await put(backup, "other", 1);
    await rotate(primary, 1);
    txIds.push(await put(backup, "ship", { name: "Altair" }), await put(primary, "ship", null));
    const last = seqnoOf(txIds[2] ?? "");
    const changes = ["Vega", { name: "Altair" }, null].map((value, index) => ({ txId: txIds[index], value }));

    const seen = [];
    for (const { node } of [primary, backup]) {
      const path = `/records/ship/history?to=${last}`;
      expect(parseKeyHistoryPage(await ask(node, path))).toEqual({ changes, from: 1, to: last, next: null });
      const newest = parseKeyHistoryPage(await ask(node, `${path}&order=descending&limit=2`));
      expect(newest.changes).toEqual(changes.slice(1).reverse());
      const second = `${path}&limit=1&from=${seqnoOf(txIds[0] ?? "") + 1}`;
      expect(parseKeyHistoryPage(await ask(node, second)).changes).toEqual([changes[1]]);

      // Records are private: whoever does not know a key sees nothing of its value.
      const entry = parseHistoricalEntry(await ask(node, `/tx/${txIds[1]}/entry`));
      expect(entry).toMatchObject({ publicMaps: [], privateMaps: [], privateBytes: expect.any(Number) });
      const receipt = fieldsOf(await ask(node, `/tx/${txIds[1]}/receipt`));
      expect(receipt.leaf_components.write_set_digest).toBe(entry.writeSetDigest);

      const { entries } = parseEntriesPage(await ask(node, `/tx?limit=1000&to=${last}`));
      expect(entries.map(({ txId }) => seqnoOf(txId))).toEqual(Array.from({ length: last }, (_, index) => index + 1));
      expect(entries.some(({ signature }) => signature !== null)).toBe(true);
      seen.push(entries);
    }
    expect(seen[1]).toEqual(seen[0]);
  });

  it("shows only those private maps that the application names", async () => {
    const notes = map("notes", { key: utf8Text, value: utf8Text });
    const diary = map("diary", { key: utf8Text, value: utf8Text });
    const app = (shownMaps: { readonly name: string }[]) =>
      defineApp({
        name: "notes",
        shownMaps,
        endpoints: {
          "GET /notes/:key/history": history({ allow: everyone, map: notes, key: ({ params }) => params.key }),
          "PUT /notes/:key": write({
            allow: everyone,
            body: z.strictObject({ text: z.string() }),
            handler(tx, { params, body }) {
              tx.map(notes).put(params.key, body.text);
              tx.map(diary).put("today", body.text);
            },
          }),
          "DELETE /notes/:key": write({
            allow: everyone,
            handler: (tx, { params }) => ({ existed: tx.map(notes).delete(params.key) }),
          }),
        },
      });
    for (const shown of [[], [notes]]) {
      const { node } = await found({ app: app(shown) });
      const { txId } = fieldsOf((await call(node, "PUT", "/notes/a", { text: "low tide" })).body);
      await call(node, "DELETE", "/notes/a");
      const entry = parseHistoricalEntry(await ask(node, `/tx/${txId}/entry`));
      expect(entry.privateMaps.map(({ name }) => name)).toEqual(shown.map(({ name }) => name));
      expect(entry.privateBytes).toBeGreaterThan(0);
      const { changes } = parseKeyHistoryPage(await ask(node, "/notes/a/history"));
      expect(changes).toEqual([
        { txId, value: "low tide" },
        { txId: expect.any(String), removed: true },
      ]);
      expect(await call(node, "GET", "/diary/today/history")).toMatchObject({ status: 404 });
    }
  });

  it("refuses invalid questions, and keeps serving", async () => {
    const { node } = await found();
    for (const [path, status, code] of [
      ["/tx?from=0", 400, "malformed"],
      ["/tx?from=2&to=1", 400, "malformed"],
      ["/tx?limit=1e9", 400, "malformed"],
      ["/tx?from=%00", 400, "malformed"],
      ["/tx?from=%", 400, "malformed"],
      ["/tx?order=sideways", 400, "malformed"],
      [`/tx?from=${"9".repeat(4_000)}`, 400, "malformed"],
      ["/tx/1.1/entry", 404, "not-found"],
      ["/tx/x/entry", 400, "malformed"],
      ["/tx/2.1/entry/x", 404, "not-found"],
      ["/records/a%0Ab/history", 400, "malformed"],
      ["/records/a%FF/history", 400, "malformed"],
    ] as const) {
      expect([path, await call(node, "GET", path)]).toMatchObject([path, { status, body: { error: { code } } }]);
    }
    expect(await call(node, "PUT", "/tx", {})).toMatchObject({ status: 405 });
    expect(await ask(node, "/records/none/history")).toMatchObject({ changes: [], next: null });
  });

  it.each(["/tx?to=9007199254740991&from=9007199254740991", "/tx/2.9007199254740991/entry"])(
    "waits only for a time for %s",
    async (path) => {
      const { node } = await found({ commitTimeoutMs: 200 });
      expect(await call(node, "GET", path)).toMatchObject({ status: 503, body: { error: { code: "timeout" } } });
    },
  );
});
