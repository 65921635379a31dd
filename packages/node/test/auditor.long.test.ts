/** A client that keeps its root follows a service through all that may happen to it. */
import { cp } from "node:fs/promises";
import { connect } from "@sealane/client";
import { Auditor } from "@sealane/client/auditor";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { confirmReceipt, suiteCrypto, verifyIdentities } from "@sealane/ledger/receipt";
import { parseTxId } from "@sealane/wire";
import { expect, onTestFinished, test } from "vitest";
import {
  call,
  callBytes,
  cast,
  found,
  joined,
  ledgerSecretSeqno,
  put,
  resume,
  resumeAll,
  rotate,
  temporaryDir,
  WatchedNode,
} from "./support.js";

const crypto = suiteCrypto(suite);

function auditorOf({ node }: WatchedNode, saved?: string): Auditor {
  const { apiUrl, serviceCertificate = "" } = node;
  const client = connect({ urls: [apiUrl], serviceCertificate });
  onTestFinished(() => client.close());
  return new Auditor(client, { serviceCertificate, saved });
}

async function newServiceKey(first: WatchedNode, via: WatchedNode): Promise<void> {
  const before = via.node.serviceCertificate;
  const { serviceId: current } = await auditorOf(via).check();
  expect(await cast(first, via, { type: "rotate-service-key", current })).toMatchObject({ status: 200 });
  await expect.poll(() => via.node.serviceCertificate).not.toBe(before);
}

test("roots and receipts outlast elections, snapshots, new secrets, new keys and a recovery", async () => {
  const options = { snapshotEvery: 8 };
  const receipts: Uint8Array[] = [];
  const roots: string[] = [];
  /** Writes at one node. Then another node must prove all that was kept so far. */
  const stage = async (writer: WatchedNode, asked: WatchedNode): Promise<void> => {
    let txId = "";
    for (let count = 0; count < 5; count++) txId = await put(writer, `${roots.length}-${count}`);
    const auditor = auditorOf(asked, roots.at(-1));
    const facts = await Promise.all([auditor.check(), auditor.check()]);
    expect(facts[0].txId.seqno).toBeGreaterThan(parseTxId(txId).seqno);
    for (const saved of roots) await auditorOf(asked, saved).check();
    roots.push(auditor.save() ?? "");
    for (const form of ["json", "cose"])
      receipts.push((await callBytes(asked.node, `/tx/${txId}/receipt?form=${form}`)).body);
    for (const receipt of receipts) expect(await auditor.confirm(receipt)).toMatchObject({ standing: "confirmed" });
  };

  const first = await found(options);
  const second = await joined(first, options);
  await stage(first, second);
  expect(await rotate(first, await ledgerSecretSeqno(first))).toMatchObject({ status: 200 });
  await stage(first, second);
  for (let count = 0; count < 2; count++) {
    await newServiceKey(first, first);
    await expect.poll(() => second.node.serviceCertificate).toBe(first.node.serviceCertificate);
    await stage(first, second);
  }
  await expect.poll(() => first.node.state().snapshots.last).toBeGreaterThan(20);

  // After a restart from a snapshot, the older entries are only in files.
  await Promise.all([first.node.stop(), second.node.stop()]);
  const { nodes, primary } = await resumeAll([first.dir, second.dir], options);
  await stage(primary, nodes.find((each) => each !== primary) ?? primary);
  await Promise.all(nodes.map(({ node }) => node.stop()));
  const recovered = await WatchedNode.start({ dataDir: first.dir, service: { type: "recover" }, ...options });
  await stage(recovered, recovered);

  const trust = { crypto, serviceCertificate: recovered.node.serviceCertificate ?? "" };
  const { body: identities } = await callBytes(recovered.node, "/node/identities");
  const chain = await verifyIdentities(identities, trust);
  expect(chain.map(({ endedBy }) => endedBy)).toEqual(["new-key", "new-key", "recovery"]);
  const signers: number[] = [];
  for (const receipt of receipts) {
    const { former } = await confirmReceipt(receipt, { ...trust, identities });
    signers.push(chain.findIndex(({ id }) => id === former?.id));
  }
  expect(signers).toEqual([0, 0, 0, 0, 1, 1, 2, 2, 2, 2, -1, -1]);
});

test("a node that is behind contradicts nobody", async () => {
  const first = await found();
  const second = await joined(first);
  const third = await joined(first);
  await put(first, "early");
  await third.node.stop();
  await put(first, "late");
  const auditor = auditorOf(first);
  const { txId } = await auditor.check();
  await Promise.all([first.node.stop(), second.node.stop()]);

  const behind = await resume(third.dir);
  expect(behind.node.state().lastSeqno).toBeLessThan(txId.seqno);
  const again = auditorOf(behind, auditor.save());
  await expect(again.check({ timeoutMs: 500 })).rejects.toMatchObject({ name: "ClientError", retryable: true });
  const check = again.check();
  await resumeAll([first.dir, second.dir]);
  expect((await check).txId.seqno).toBeGreaterThanOrEqual(txId.seqno);
});

test("a recovery from an old copy shows what it has lost", async () => {
  const first = await found();
  const kept = await put(first, "kept");
  await first.node.stop();
  const copy = await temporaryDir();
  await cp(first.dir, copy, { recursive: true });
  const later = await resume(first.dir);
  const lost = await put(later, "lost");
  const receiptOf = async (txId: string) => (await callBytes(later.node, `/tx/${txId}/receipt`)).body;
  const receipts = { kept: await receiptOf(kept), lost: await receiptOf(lost) };
  const before = auditorOf(later);
  await before.check();
  await later.node.stop();

  const recovered = await WatchedNode.start({ dataDir: copy, service: { type: "recover" } });
  const auditor = auditorOf(recovered, before.save());
  await expect(auditor.check()).rejects.toMatchObject({ name: "ContradictionError", code: "after-end" });
  expect(auditor.save()).toBe(before.save());
  await expect(auditor.confirm(receipts.lost)).rejects.toMatchObject({ code: "after-end" });
  expect(await auditor.confirm(receipts.kept)).toMatchObject({ standing: "confirmed" });
});

test("bad questions, damaged roots and false receipts get clear errors", async () => {
  const first = await found();
  const txId = await put(first, "a");
  for (const [path, code] of [
    ["/tx/x/consistency", "malformed"],
    [`/tx/${txId}/consistency?to=2.1`, "malformed"],
    [`/tx/${txId}/consistency?form=xml`, "malformed"],
    [`/tx/${txId}/consistency?to=2.999`, "not-found"],
    ["/tx/1.1/consistency", "not-found"],
    ["/tx/2.0/consistency", "not-found"],
    ["/node/root?to=2.1", "malformed"],
  ] as const)
    expect(await call(first.node, "GET", path), path).toMatchObject({ body: { error: { code } } });

  const auditor = auditorOf(first);
  await auditor.check();
  const saved = Buffer.from(auditor.save() ?? "", "base64");
  const damaged = Buffer.from(saved.with(-110, (saved.at(-110) ?? 0) ^ 1)).toString("base64");
  await expect(auditorOf(first, damaged).check()).rejects.toMatchObject({ code: "malformed" });
  expect(() => auditorOf(first, "")).toThrow(expect.objectContaining({ code: "malformed" }));
  const other = await found();
  const { body } = await callBytes(other.node, `/tx/${await put(other, "a")}/receipt`);
  await expect(auditor.confirm(body)).rejects.toMatchObject({ name: "ClientError", code: "bad-receipt" });
});
