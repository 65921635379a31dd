import { expect, test } from "vitest";
import { all, temporary } from "./support.js";

const valuesIn = async (ledger) => Object.fromEntries((await all(ledger.list())).map(({ key, value }) => [key, value]));

test("twenty transfers at once lose no update, and each moves both balances in one entry", async () => {
  const ledger = await temporary({ gather: true });
  await ledger.putMany(Object.entries({ a: 100, b: 0 }));
  async function transfer() {
    const [a, b] = [await ledger.get("a"), await ledger.get("b")];
    const records = [
      { key: "a", value: a.value - 1, if: a.txId },
      { key: "b", value: b.value + 1, if: b.txId },
    ];
    await ledger
      .putMany(records, { atomic: true })
      .catch((error) => (error.code === "conflict" ? transfer() : Promise.reject(error)));
  }
  await Promise.all(Array.from({ length: 20 }, transfer));
  expect(await valuesIn(ledger)).toEqual({ a: 80, b: 20 });
  expect((await all(ledger.changes())).map(({ writes }) => writes.length)).toEqual(Array(21).fill(2));
});

test("one conflict stops the other records only with `atomic`", async () => {
  const ledger = await temporary();
  const [{ txId }] = await ledger.putMany(Object.entries({ a: 1, b: 1, c: 1 }));
  const records = [
    ["new", null],
    { key: "a", remove: true, if: txId },
    { key: "none", remove: true },
    { key: "b", value: 1, if: txId },
    { key: "c", value: 1, if: "absent" },
  ];
  await expect(ledger.putMany(records, { atomic: true })).rejects.toMatchObject({
    code: "conflict",
    message: expect.stringContaining("record c exists"),
  });
  await expect(
    ledger.putMany(
      [
        ["d", 1],
        ["c", 1],
      ],
      { atomic: true, if: "absent" },
    ),
  ).rejects.toMatchObject({ code: "conflict" });
  expect(await valuesIn(ledger)).toEqual({ a: 1, b: 1, c: 1 });
  const results = (await ledger.putMany(records)).map(({ result }) => result);
  expect(results).toEqual(["written", "written", "unchanged", "unchanged", "conflict"]);
  expect(await valuesIn(ledger)).toEqual({ b: 1, c: 1, new: null });
});

test("the client and the node each refuse a record that is not clear", async () => {
  const ledger = await temporary();
  await ledger.put("a", 1);
  for (const fields of [
    {},
    { value: 2, remove: true },
    { remove: false },
    { value: 2, iff: "2.1" },
    { value: 2, if: 2.3 },
    { value: 2, if: null },
  ]) {
    const records = [["b", 1], { key: "a", ...fields }];
    await expect(ledger.putMany(records)).rejects.toMatchObject({ code: "malformed" });
    await expect(ledger.call("POST /records", { body: { records } })).rejects.toMatchObject({ code: "malformed" });
  }
  await expect(ledger.putMany([{ key: "a", remove: true }], { if: "absent" })).rejects.toMatchObject({
    code: "malformed",
  });
  expect(await valuesIn(ledger)).toEqual({ a: 1 });
});
