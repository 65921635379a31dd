/** A hot reload runs a module again, and forgets the handle that it had opened. */
import { symlink } from "node:fs/promises";
import { map, u64, utf8Text } from "@sealane/kv";
import { defineApp, everyone, migration, read, write } from "@sealane/node/app";
import { expect, onTestFinished, test } from "vitest";
import { open as openFolder } from "../src/index.js";
import { newFolder } from "./support.js";

const totals = map("totals", { key: utf8Text, value: u64 });

function appWith(fee, more = {}, rest = {}) {
  const charge = (tx) => {
    tx.map(totals).put("sum", (tx.map(totals).get("sum") ?? 0) + 1);
    return fee;
  };
  const endpoints = {
    "POST /fees": write({ allow: everyone, handler: charge }),
    "GET /count": read({ allow: everyone, handler: (state) => state.map(totals).get("sum") }),
  };
  return defineApp({ name: "fees", endpoints: { ...endpoints, ...more }, ...rest });
}

async function open(folder, options) {
  const ledger = await openFolder(folder, options);
  onTestFinished(() => ledger.close().catch(() => {}));
  return ledger;
}
const feeOf = async (ledger) => (await ledger.call("POST /fees")).result;

test("the newest handlers run for all handles, also with new endpoints and by another path", async () => {
  const folder = await newFolder();
  const first = await open(folder, { app: appWith(1) });
  expect(await feeOf(first)).toBe(1);
  const second = await open(folder, { app: appWith(2) });
  expect([await feeOf(first), await feeOf(second)]).toEqual([2, 2]);
  // Not every Windows can make a link.
  const link = await symlink(folder, `${folder}-link`, "junction").then(
    () => `${folder}-link`,
    () => folder.toUpperCase(),
  );
  const more = { "GET /new": read({ allow: everyone, handler: () => "new" }) };
  const third = await open(link, { app: appWith(3, more) });
  expect([await feeOf(first), await feeOf(second), await third.call("GET /new")]).toEqual([3, 3, "new"]);
  await third.close();
  expect([await feeOf(first), await first.call("GET /count")]).toEqual([2, 6]);
});

test("writes that are under way during reloads run once", async () => {
  const folder = await newFolder();
  const first = await open(folder, { app: appWith(0) });
  let [count, isReloading] = [0, true];
  const writers = Array.from({ length: 8 }, async () => {
    for (; isReloading; count++) await feeOf(first);
  });
  for (const fees of [[1], [2, 3, 4], [5]]) await Promise.all(fees.map((fee) => open(folder, { app: appWith(fee) })));
  isReloading = false;
  await Promise.all(writers);
  expect([await first.call("GET /count"), await feeOf(first)]).toEqual([count, 5]);
});

test("the old handlers continue if the new ones cannot start", async () => {
  const folder = await newFolder();
  const first = await open(folder, { app: appWith(1) });
  await feeOf(first);
  const migrations = [migration("broken", { map: totals, each: () => expect.fail("a typo") })];
  await expect(open(folder, { app: appWith(2, {}, { migrations }) })).rejects.toMatchObject({
    code: "migration-failed",
  });
  expect(await feeOf(first)).toBe(1);
  await expect(open(folder, { app: appWith(3, {}, { name: "other" }) })).rejects.toMatchObject({
    code: "other-app",
    message: expect.stringContaining("a handle of this process"),
  });
  expect(await feeOf(first)).toBe(1);
});

test("the old handlers do not open data that a failed migration has changed in part", async () => {
  const folder = await newFolder();
  const fill = migration("fill", (tx) => {
    for (let key = 0; key < 5_000; key++) tx.map(totals).put(`${10_000 + key}`, 1);
  });
  const half = migration("half", { map: totals, each: (_, key) => expect(key).not.toBe("14999") });
  await expect(open(folder, { app: appWith(1, {}, { migrations: [fill, half] }) })).rejects.toThrow('"half" failed');
  await expect(open(folder, { app: appWith(1, {}, { migrations: [fill] }) })).rejects.toThrow(
    /has begun "half" as migration 2, and has not finished it/,
  );
});

test("the same handlers take nothing over, and a new observer does", async () => {
  const folder = await newFolder();
  const starts = [];
  const observer = ({ type, role }) => type === "role" && role === "primary" && starts.push(role);
  const first = await open(folder, { observer });
  const second = await open(folder, { observer });
  await first.put("a", 1);
  expect([(await second.get("a")).value, starts.length]).toEqual([1, 1]);

  const heard = [];
  await open(folder, { observer: ({ type }) => heard.push(type) });
  await first.put("a", 2);
  expect(heard).toContain("appended");
});

test.each([[["y"]], [["x", "w", "z"]], [["z", "x"]], [["x"]]])(
  "the migrations %j do not open the data of x and z",
  async (names) => {
    const folder = await newFolder();
    const appOf = (all) =>
      appWith(1, {}, { migrations: all.map((name) => migration(name, { map: totals, each() {} })) });
    const first = await open(folder, { app: appOf(["x", "z"]) });
    await expect(open(folder, { app: appOf(names) })).rejects.toMatchObject({
      code: "other-app",
      message: expect.stringMatching(/has run "[xz]" as migration [12], /),
    });
    expect(await feeOf(first)).toBe(1);
  },
);
