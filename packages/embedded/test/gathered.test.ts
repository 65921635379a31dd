import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { defineApp, detailed, everyone, write } from "@sealane/node/app";
import { utf8 } from "@sealane/wire";
import { expect, it, onTestFinished } from "vitest";
import { open } from "../src/index.js";

const reused = { count: 0 };
const inner = { count: 0 };
/** Neighbours differ as little as they can. */
const RESULTS = [
  () => ({ a: 0, b: 1 }),
  () => ({ a: 0, b: 1 }),
  () => ({ a: -0, b: 1 }),
  () => ({ a: -0 }),
  () => ({ b: -0 }),
  () => ({ b: -0, c: "1" }),
  () => ({ b: -0, c: 1 }),
  () => Object.assign(reused, { count: 1 }),
  () => Object.assign(reused, { count: 2 }),
  () => ({ inner: Object.assign(inner, { count: 1 }) }),
  () => ({ inner: Object.assign(inner, { count: 2 }) }),
  () => ({}),
  () => [],
  () => detailed({ d: 1 }, { status: 201 }),
  () => undefined,
];

const app = defineApp({
  name: "answers",
  endpoints: {
    "POST /answers/:index": write({
      allow: everyone,
      handler(tx, { params }) {
        tx.put("asked", utf8(params.index), utf8("yes"));
        return RESULTS[Number(params.index)]();
      },
    }),
  },
});

it("gives each gathered call the answer that it gets alone", async () => {
  const folder = await mkdtemp(join(tmpdir(), "sealane-gathered-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  const ledger = await open(join(folder, "ledger"), { app, gather: true });
  onTestFinished(() => ledger.close());
  const ask = (index) => ledger.call("POST /answers/:index", { params: { index } });
  const gathered = await Promise.all([...RESULTS.keys()].map(ask));
  for (const [index, answer] of gathered.entries())
    expect(answer).toStrictEqual({ ...(await ask(index)), txId: gathered[0].txId });
});
