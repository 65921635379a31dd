import { SeededRandom } from "@sealane/sim";
import { checkLinearizable, History } from "@sealane/sim/checks";
import { expect, test } from "vitest";
import { all, newFolder, opened, seeds } from "./support.js";

const codeOf = (error) => error.code;

test.each([false, true])("twenty tasks that count with `if` reach twenty, gather: %s", async (gather) => {
  const ledger = await opened(await newFolder(), { gather });
  async function count() {
    for (;;) {
      const { value, txId } = await ledger.get("count").catch(() => ({ value: 0, txId: "absent" }));
      if ((await ledger.put("count", value + 1, { if: txId }).catch(codeOf)) !== "conflict") return;
    }
  }
  await Promise.all(Array.from({ length: 20 }, count));
  expect((await ledger.get("count")).value).toBe(20);
});

test("a write of the same value says so, and stays out of the history", async () => {
  const ledger = await opened(await newFolder());
  const first = await ledger.put("door", "opened", { as: "ada" });
  expect(first).toEqual({ txId: expect.any(String), status: "committed", created: true });
  expect(await ledger.put("door", "opened", { as: "bob" })).toEqual({ ...first, created: false, unchanged: true });
  expect(await all(ledger.history("door"))).toHaveLength(1);
  await expect(ledger.putMany([["door", "shut"]], { if: first.txId })).rejects.toMatchObject({ code: "malformed" });
});

/** A register whose version changes with its value. A confirmed write needs its condition. */
const register = {
  initial: { value: undefined, txId: "absent" },
  step(held, { value, condition }, told) {
    if (value === undefined) return told.txId === held.txId && told.value === held.value ? held : undefined;
    if (condition !== held.txId) return told === "conflict" ? held : undefined;
    if (value === held.value) return told.txId === held.txId ? held : undefined;
    return told === "conflict" || told.txId === held.txId ? undefined : { value, txId: told.txId };
  },
  textOf: ({ txId }) => txId,
  keyOf: ({ key }) => key,
};

test.each(seeds(2))("conditional writes of few values from three handles are linearizable: seed %i", async (seed) => {
  const random = new SeededRandom(seed);
  const folder = await newFolder();
  const handles = [await opened(folder), await opened(folder, { gather: true }), await opened(folder)];
  const history = new History();
  let now = 0;
  async function record(input, call) {
    const id = history.invoke(0, input, now++);
    const output = await call();
    history.complete(id, { type: "ok", output }, now++);
    return output;
  }
  async function work(ledger) {
    for (let round = 0; round < 12; round++) {
      const [key, value] = [random.pick(["a", "b"]), random.pick([0, 1])];
      const { txId } = await record({ key }, () => ledger.get(key).catch(() => register.initial));
      await record({ key, value, condition: txId }, () => ledger.put(key, value, { if: txId }).catch(codeOf));
    }
  }
  await Promise.all([...handles, ...handles].map(work));
  expect(checkLinearizable(register, history.operations).type).toBe("linearizable");
  expect(history.operations.filter(({ outcome }) => outcome.output === "conflict").length).toBeGreaterThan(2);
});
