import { seqno, view } from "@sealane/wire";
import { expect, test } from "vitest";
import type { SimulatedNode } from "../src/cluster.js";
import { ObservedLog, type StoredEntry, sameEntry } from "../src/index.js";
import { startCluster } from "./support.js";

test("the checks know a signature by the field `signature` of 0.1.0", () => {
  const fields = { view: view(2), seqno: seqno(1), bytes: 1, data: "" };
  const old = { ...fields, signature: true } as StoredEntry;
  expect(sameEntry(old, { ...fields, isSignature: true })).toBe(true);
  expect(sameEntry(old, { ...old, signature: false })).toBe(false);
  const log = new ObservedLog();
  log.append(old);
  expect(log.lastSignature).toBe(1);
  expect(log.prefix(1)).not.toBe(log.prefix(0));
});

test("rotateSecret and rotationOf(seqno) replace the ledger secret", () => {
  const { cluster } = startCluster(1);
  const primary = cluster.primary as SimulatedNode;
  cluster.rotateSecret(primary);
  const current = primary.disk.secrets?.at(-1)?.from ?? 0;
  expect(cluster.ask(primary, cluster.rotationOf(seqno(current)))?.status).toBe(200);
  expect(primary.disk.secrets).toHaveLength(3);
  expect(primary.disk.entries).toHaveLength(primary.disk.lastSeqno - primary.disk.firstSeqno + 1);
});
