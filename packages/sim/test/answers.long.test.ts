/** After a failed write, the error code alone says what happened to the write. */
import { fromUtf8, utf8 } from "@sealane/wire";
import { parseBatchAnswer } from "@sealane/wire/api";
import { describe, expect, it } from "vitest";
import type { Cluster, SimulatedNode } from "../src/cluster.js";
import { ask, seeds, startCluster } from "./support.js";

interface Written {
  readonly path: string;
  status?: number;
  code?: string;
  txId?: string;
}

/** Sends a write to each node in every millisecond. */
function writeThrough(cluster: Cluster, nodes: readonly SimulatedNode[], forMs: number, keys: string): Written[] {
  const writes: Written[] = [];
  for (let ms = 0; ms < forMs; ms++) {
    for (const node of nodes) {
      const written: Written = { path: `/records/${keys}${writes.length}` };
      writes.push(written);
      node.request({ method: "PUT", path: written.path, body: utf8('{"value":1}') }, cluster.nowMs, (answer) => {
        const { txId, error } = JSON.parse(fromUtf8(answer.body));
        Object.assign(written, { status: answer.status, txId: error?.txId ?? txId, code: error?.code });
      });
    }
    cluster.run(1);
  }
  return writes;
}

describe.each([
  ["dies", (_cluster: Cluster, node: SimulatedNode) => node.kill("torn-write")],
  ["is disconnected", (cluster: Cluster) => cluster.inject({ kind: "partition", side: [0], forMs: 8_000 })],
])("when the primary %s during writes", (_how, lose) => {
  it.each(seeds(4))("each error code says what happened to its write: seed %i", (seed) => {
    const { cluster, nodes } = startCluster(seed);
    const [primary, ...backups] = nodes;
    const writes = writeThrough(cluster, nodes, 10 + (seed % 10), "before");
    lose(cluster, primary);
    writes.push(...writeThrough(cluster, backups, 5, "after"));
    cluster.run(400);
    // The backups now know that the primary is gone, so they keep later writes for the next
    // primary.
    const late = writeThrough(cluster, backups, 5, "late");
    cluster.run(10_000);
    expect(late.map(({ status }) => status)).toEqual(late.map(() => 200));

    const [witness] = backups;
    const answered = writes.filter(({ status }) => status !== undefined);
    expect(answered.length).toBeGreaterThan(writes.length / 2);
    for (const { path, status, code, txId } of answered) {
      const isStored = ask(cluster, witness, "GET", path).status === 200;
      if (code !== "undecided") expect([path, code, isStored]).toEqual([path, code, status === 200]);
      else if (txId === undefined) expect([path, isStored]).toEqual([path, false]);
      else {
        const expected = { txId, status: isStored ? "committed" : "invalid" };
        expect(ask(cluster, witness, "GET", `/tx/${txId}`).body).toEqual(expected);
      }
    }
    expect(answered.some(({ code, txId }) => code === "undecided" && txId !== undefined)).toBe(true);
  });
});

const BATCH = ["a", "b", "c"];

interface SentBatch {
  readonly records: readonly (readonly [key: string, value: unknown])[];
  answer?: { readonly status: number; readonly body: { readonly txId?: string; readonly error?: { txId?: string } } };
}

/** Returns the transaction that wrote all records of a batch. */
function writerOf(answer: Readonly<Record<string, unknown>> | undefined): string {
  const { txId, results } = parseBatchAnswer(answer);
  const writers = new Set(results.map((each) => (each.result === "unchanged" ? each.txId : txId)));
  expect(writers.size).toBe(1);
  return [...writers][0] ?? "";
}

it.each(seeds(4))("a batch that is sent again after the primary died is written once: seed %i", (seed) => {
  const { cluster, nodes } = startCluster(seed);
  const [primary, ...backups] = nodes;
  const batches: SentBatch[] = [];
  for (let ms = 0; ms < 10 + (seed % 10); ms++) {
    for (const node of nodes) {
      const batch: SentBatch = { records: BATCH.map((name) => [`${name}${batches.length}`, name]) };
      batches.push(batch);
      const body = utf8(JSON.stringify({ records: batch.records }));
      node.request({ method: "POST", path: "/records?if=absent", body }, cluster.nowMs, (answer) => {
        batch.answer = { status: answer.status, body: JSON.parse(fromUtf8(answer.body)) };
      });
    }
    cluster.run(1);
  }
  primary.kill("torn-write");
  cluster.run(10_000);

  let undecided = 0;
  for (const { records, answer } of batches) {
    const writers = backups.map((node) => {
      const again = ask(cluster, node, "POST", "/records?if=absent", { records });
      expect(again.status).toBe(200);
      return writerOf(again.body);
    });
    expect(writers[0]).toMatch(/^\d+\.\d+$/);
    expect(new Set(writers).size).toBe(1);
    if (answer?.status === 200) expect(writers[0]).toBe(answer.body.txId);
    if (answer?.body.error?.txId === undefined) continue;
    undecided += 1;
    // It was committed, or rolled back and written by the repetition.
    const status = ask(cluster, backups[0], "GET", `/tx/${answer.body.error.txId}`).body?.status;
    expect(status === "committed").toBe(writers[0] === answer.body.error.txId);
  }
  expect(undecided).toBeGreaterThan(0);
});
