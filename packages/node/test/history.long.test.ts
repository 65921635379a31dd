/**
 * The past of a service when it is larger than a node's memory, or asked for by too many clients.
 */
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { connect, type TLSSocket } from "node:tls";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { verifyProof } from "@sealane/ledger/proof";
import { suiteCrypto, verifyReceipt } from "@sealane/ledger/receipt";
import { fieldsOf, utf8 } from "@sealane/wire";
import { parseEntriesPage, parseKeyHistoryPage } from "@sealane/wire/api";
import { expect, it, onTestFinished } from "vitest";
import type { RunningNode } from "../src/index.js";
import { call, callBytes, found, put, resumeAll, type WatchedNode } from "./support.js";

const seqnoIn = (name: string): number => Number(/^ledger_(\d+)/.exec(name)?.[1] ?? Number.NaN);
const seqnoOf = (txId: string) => Number(txId.split(".")[1]);

async function ask({ node }: WatchedNode, path: string): Promise<unknown> {
  const { status, body } = await call(node, "GET", path);
  expect(status).toBe(200);
  return body;
}

async function verifyReceiptOf({ node }: WatchedNode, txId: string): Promise<void> {
  const { body } = await callBytes(node, `/tx/${txId}/receipt`);
  await verifyReceipt(body, { crypto: suiteCrypto(suite), serviceCertificate: node.serviceCertificate ?? "" });
}

it("a node reads old entries from its files, and says so when the files are gone", async () => {
  const first = await found({ snapshotEvery: 10 });
  const txId = await put(first, "first", 1);
  // More than the 16 MiB of entries that a node keeps in memory.
  const large = "x".repeat(1_000_000);
  for (let index = 0; index < 40; index++) await put(first, "large", `${index}${large}`);
  expect(parseKeyHistoryPage(await ask(first, "/records/first/history")).changes).toEqual([{ txId, value: 1 }]);
  await verifyReceiptOf(first, txId);
  const newest = parseKeyHistoryPage(await ask(first, "/records/large/history?order=descending&limit=3"));
  expect(newest.changes).toHaveLength(2); // A page ends with the item that takes it over 1 MiB.
  await first.node.stop();
  const again = (await resumeAll([first.dir])).primary;
  await verifyReceiptOf(again, txId);
  const { body: proof } = await callBytes(again.node, "/records/first/history?proof=true");
  const trust = { crypto: suiteCrypto(suite), serviceCertificate: again.node.serviceCertificate ?? "" };
  expect((await verifyProof(proof, trust)).change?.value).toEqual(utf8("1"));
  await again.node.stop();

  const chunks = (await readdir(join(first.dir, "ledger"))).sort((a, b) => seqnoIn(a) - seqnoIn(b));
  const [snapshot = ""] = (await readdir(join(first.dir, "snapshots"))).filter((name) => name.endsWith(".committed"));
  const start = seqnoIn(chunks.findLast((name) => seqnoIn(name) <= Number(snapshot.split("_")[1]) + 1) ?? "");
  for (const name of chunks) if (seqnoIn(name) < start) await rm(join(first.dir, "ledger", name));
  expect(start).toBeGreaterThan(seqnoOf(txId));
  const { primary } = await resumeAll([first.dir]);
  const notHeld = { status: 404, body: { error: { code: "not-held", retryable: true } } };
  const history = ["", `?at=${txId}`, "?proof=true"].map((query) => `/records/first/history${query}`);
  for (const path of [...history, "/changes?proof=true&since=1970-01-01T00:00:00Z&until=9999-01-01T00:00:00Z"]) {
    const refusal = await call(primary.node, "GET", path);
    expect(refusal).toMatchObject(notHeld);
    expect(fieldsOf(fieldsOf(refusal.body).error).message).toContain(`It holds entries from ${start} on.`);
  }
  expect(await call(primary.node, "GET", `/tx/${txId}/entry`)).toMatchObject(notHeld);
  const rest = parseEntriesPage(await ask(primary, `/tx?from=${start}&limit=1`));
  expect(seqnoOf(rest.entries[0]?.txId ?? "")).toBe(start);
});

it("a node forgets questions when their clients go away", async () => {
  const { node } = await found({ commitTimeoutMs: 1_200_000 });
  const waiting = Array.from({ length: 200 }, () => request(node, "/tx/2.9000/entry"));
  const held = () => node.vitals?.queues.find(({ name }) => name === "histories")?.length;
  await expect.poll(held).toBe(waiting.length);
  for (const socket of waiting) socket.destroy();
  await expect.poll(held).toBe(0);
});

/** Sends a request whose answer nobody reads. */
function request(node: RunningNode, path: string): TLSSocket {
  const url = new URL(node.apiUrl);
  const socket = connect({ host: url.hostname, port: Number(url.port), ca: node.serviceCertificate });
  onTestFinished(() => void socket.destroy());
  socket.write(`GET ${path} HTTP/1.1\r\nhost: a\r\n\r\n`);
  return socket;
}
