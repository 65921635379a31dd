import { Proofs } from "@sealane/client";
import { defineApp } from "@sealane/node/app";
import { expect, expectTypeOf, onTestFinished, test } from "vitest";
import * as yup from "yup";
import { z } from "zod";
import { open, openTemporary } from "../src/index.js";
import { all, newFolder, opened, temporary } from "./support.js";

test("a schema checks each write, and types what is read as JSON has kept it", async () => {
  const lines = z.array(z.object({ total: z.number() }));
  const ledger = await openTemporary({
    schema: z.object({ due: z.date(), currency: z.string().default("EUR"), lines }),
  });
  onTestFinished(() => ledger.close());
  const event = { due: new Date(0), lines: [{ total: 9 }] };
  const { key } = await ledger.append(event);
  const { value } = await ledger.get(key);
  expectTypeOf(value).toEqualTypeOf<{ due: string; currency: string; lines: { total: number }[] }>();
  expect(value).toEqual({ ...event, due: "1970-01-01T00:00:00.000Z", currency: "EUR" });
  for await (const each of ledger.events()) expectTypeOf(each.value).toEqualTypeOf(value);
  expect(await all(new Proofs(ledger).history(key))).toHaveLength(1);

  const wrong = { ...event, lines: [{ total: "9" }] };
  const refusal = { code: "malformed", message: expect.stringContaining('"lines[0].total"') };
  // @ts-expect-error
  await expect(ledger.append(wrong)).rejects.toMatchObject(refusal);
  // @ts-expect-error
  await expect(ledger.put("a", wrong)).rejects.toMatchObject(refusal);
  // @ts-expect-error
  await expect(ledger.putMany([["a", event], { key: "b", value: wrong }])).rejects.toMatchObject(refusal);
  const wider = { ...event, lines: [{ total: 9, tax: 1 }] };
  await expect(ledger.append(wider)).rejects.toThrow('would drop the field "lines[0].tax"');
  expect(await all(ledger.list())).toHaveLength(1);
});

test("Yup checks too, although it answers later", async () => {
  const ledger = await temporary({ schema: yup.object({ total: yup.number().required() }) });
  await expect(ledger.putMany(Object.entries({ a: {}, b: {} }))).rejects.toMatchObject({ code: "malformed" });
  expect((await ledger.append({ total: 1 })).key).toBe("0000000001");
});

test("a value is stored as it was at its call, although the schema answers later", async () => {
  const ledger = await temporary({ schema: z.any().refine(async () => true) });
  const line = { total: 1 };
  const event = { at: new Date(0), lines: [line] };
  const appended = ledger.append(event);
  line.total = 2;
  event.at.setTime(1);
  expect((await ledger.get((await appended).key)).value).toEqual({ at: new Date(0).toJSON(), lines: [{ total: 1 }] });
  await expect(ledger.append(Object.assign(line, { event }))).rejects.toMatchObject({ code: "malformed" });
});

test("writes keep their order behind a slow schema, and `close` waits for them", async () => {
  const answers: (() => void)[] = [];
  const validate = (value: unknown) =>
    new Promise<{ value: unknown }>((resolve) => answers.push(() => resolve({ value })));
  const folder = await newFolder();
  const ledger = await open(folder, { schema: { "~standard": { version: 1, vendor: "slow", validate } } });
  const writes: Promise<unknown>[] = [ledger.put("a", 1)];
  await expect(ledger.put("a", "late", { timeoutMs: 1 })).rejects.toMatchObject({ code: "timeout" });
  writes.push(ledger.remove("a"), ledger.put("a", 2), ledger.close());
  for (const answer of answers.reverse()) await new Promise((resolve) => setImmediate(resolve, answer()));
  await Promise.all(writes);
  expect(await all((await opened(folder)).history("a"))).toMatchObject([{ value: 1 }, { removed: true }, { value: 2 }]);
});

test("a schema that nothing would use is refused", async () => {
  await expect(temporary({ schema: { total: z.number() } })).rejects.toThrow("Standard Schema");
  await expect(temporary({ schema: z.number(), app: defineApp({ name: "own" }) })).rejects.toThrow("has none");
});
