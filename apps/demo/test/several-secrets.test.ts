/** A node whose ledger secret changed twice: the explorer decrypts entries of all three secrets. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { nativeSuite } from "@sealane/crypto/native";
import { suiteCrypto, verifyReceipt } from "@sealane/ledger/receipt";
import { startNode } from "@sealane/node";
import { parseTxId, type Seqno, seqno } from "@sealane/wire";
import { expect, onTestFinished, test } from "vitest";
import { memberKey, signBallot } from "../src/cluster/ballots.js";
import { ledgerPage, openedEntry, receiptFor } from "../src/server/ledger-explorer.js";

test("the explorer decrypts each entry with the right secret", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-secrets-test-"));
  onTestFinished(() => rm(dir, { recursive: true, force: true }));
  const dataDir = join(dir, "node");
  const node = await startNode({ dataDir, service: { type: "new" }, public: true });
  onTestFinished(() => node.stop());
  const serviceCertificate = node.serviceCertificate ?? "";
  const client = connect({ urls: [node.apiUrl], serviceCertificate });
  onTestFinished(() => client.close());

  const key = await memberKey(dataDir);
  const rotate = async () => {
    const { ledgerSecretSeqno: current } = await client.network();
    await client.ballot(signBallot(key, serviceCertificate, { type: "rotate-ledger-secret", current }));
  };
  const written: Seqno[] = [];
  const put = async (value: string) => written.push(parseTxId((await client.put("ship", value)).txId).seqno);
  for (const value of ["first", "second", "third"]) {
    if (value !== "first") await rotate();
    await put(value);
  }
  const committed = parseTxId(node.state().committed).seqno;

  for (const [index, at] of written.entries()) {
    const value = JSON.stringify(["first", "second", "third"][index]);
    // The entry also holds the id of the write.
    const { maps } = await openedEntry(dataDir, at);
    expect(maps).toContainEqual({ name: "records", writes: [{ key: "ship", value }], removes: [] });
    const { receipt } = await receiptFor(dataDir, at, committed);
    const facts = await verifyReceipt(receipt, { crypto: suiteCrypto(nativeSuite), serviceCertificate });
    expect(facts.transactionId?.seqno).toBe(at);
  }
  const { entries } = await ledgerPage(dataDir, 1, 100);
  for (const { seqno: at } of entries) await openedEntry(dataDir, seqno(at));
});
