/** Ballots that replace the ledger secret or remove nodes, across restarts of several nodes. */
import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { pemDecode } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { LedgerSecrets, verifyLedger } from "@sealane/ledger";
import { ledgerDirectory } from "@sealane/ledger/files";
import { suiteCrypto, verifyReceipt } from "@sealane/ledger/receipt";
import { settled } from "@sealane/test-support/settled";
import { describe, expect, it } from "vitest";
import { recoverFrom } from "./recover-secrets.js";
import {
  callBytes,
  found,
  get,
  joined,
  joinPending,
  leaderOf,
  ledgerSecretSeqno,
  pair,
  put,
  refused,
  remove,
  resume,
  resumeAll,
  rotate,
  secretsIn,
  verifyDirectory,
  WatchedNode,
} from "./support.js";

describe("replacing the ledger secret", () => {
  it("reaches every node, survives restarts, and leaves the whole ledger readable", async () => {
    const { primary, backup } = await pair();
    const txIds = [await put(primary, "before")];
    expect(await ledgerSecretSeqno(primary)).toBe(1);
    const accepted = { status: 200, body: { status: "accepted" } };
    expect(await rotate(primary, 1)).toMatchObject(accepted);
    const second = await ledgerSecretSeqno(primary);
    expect(second).toBeGreaterThan(1);
    txIds.push(await put(backup, "after"));

    // Repeating the ballot changes nothing. A ballot that names an unknown secret is refused.
    expect(await rotate(primary, 1)).toMatchObject(accepted);
    expect(await ledgerSecretSeqno(primary)).toBe(second);
    expect(await rotate(primary, second + 1)).toMatchObject({ status: 409, body: { error: { code: "conflict" } } });

    const joiner = await joined(primary);
    expect(await rotate(primary, second)).toMatchObject(accepted);
    txIds.push(await put(joiner, "last"));

    const dirs = [primary, backup, joiner].map(({ dir }) => dir);
    await Promise.all([primary, backup, joiner].map(({ node }) => node.stop()));
    for (const dir of dirs) {
      const secrets = await secretsIn(dir);
      expect(secrets.map(({ from }) => from)).toEqual([1, second, expect.any(Number)]);
      expect(await verifyDirectory(dir)).toMatchObject({ ok: true });
      const tooFew = { suite, secrets: new LedgerSecrets(secrets.slice(0, 2)) };
      expect(await verifyLedger(ledgerDirectory(join(dir, "ledger")), tooFew)).toMatchObject({ ok: false });
    }

    const back = await resumeAll(dirs);
    await put(back.primary, "more");
    const { node } = back.primary;
    for (const key of ["before", "after", "last"]) expect(await get(back.primary, key)).toBe(key);
    for (const txId of txIds) {
      const { body } = await callBytes(node, `/tx/${txId}/receipt`);
      await verifyReceipt(body, { crypto: suiteCrypto(suite), serviceCertificate: node.serviceCertificate ?? "" });
    }
  });

  it("leaves all secrets recoverable by the first member, after restarts and a recovered service", async () => {
    const options = { snapshotEvery: 10 };
    const first = await found(options);
    const second = await joined(first, options);
    await put(first, "before");
    await rotate(first, await ledgerSecretSeqno(first));
    for (let index = 0; index < 20; index++) await put(second, `k${index}`);
    await Promise.all([first, second].map(({ node }) => node.stop()));
    const { nodes, primary } = await resumeAll([first.dir, second.dir]);
    await put(primary, "between");
    await rotate(first, await ledgerSecretSeqno(primary)).catch(() => {});
    await put(primary, "after");
    await Promise.all(nodes.map(({ node }) => node.stop()));

    // Recovering the service adds a secret, and so does the next ballot.
    const recovered = await WatchedNode.start({ dataDir: first.dir, service: { type: "recover" } });
    await put(recovered, "recovered");
    await rotate(recovered, await ledgerSecretSeqno(recovered));
    await put(recovered, "last");
    await recovered.node.stop();

    const file = join(first.dir, "member0.encryption.private.pem");
    expect((await stat(file)).mode & 0o777).toBe(0o600);
    const kept = await secretsIn(first.dir);
    const { secrets, openFrom } = await recoverFrom(first.dir, [
      pemDecode("PRIVATE KEY", await readFile(file, "utf8")),
    ]);
    expect({ secrets, openFrom }).toEqual({ secrets: kept, openFrom: undefined });
    expect(await verifyDirectory(first.dir)).toMatchObject({ ok: true });
  });
});

describe("removing a node", () => {
  const isRemoved = ({ node }: WatchedNode, nodeId: string): boolean =>
    node.state().nodes.some(({ id, retiredCommitted }) => id === nodeId && retiredCommitted === true);

  it("is noticed by a node that was down, which asks the others and does not start again", async () => {
    const founder = await found();
    await joined(founder);
    const leaver = await joined(founder);
    const { nodeId } = leaver.node;
    await settled(founder.node, leaver.node);
    await leaver.node.stop();
    expect(await remove(founder, nodeId)).toMatchObject({ status: 200 });
    await founder.until(() => isRemoved(founder, nodeId));
    const back = await resume(leaver.dir, { electionTimeoutMs: 1_000 });
    await back.node.retired;
    expect(back.node.state()).toMatchObject({ phase: "retired", role: "none" });
    await back.node.stop();
    await expect(resume(leaver.dir)).rejects.toEqual(refused("retired"));
  });

  it("works for the founder and primary: a successor leads at once and takes the next ballots", async () => {
    const founder = await found();
    const others = [await joined(founder), await joined(founder)];
    await put(founder, "kept");
    // The primary may leave only when it knows that enough others take part.
    while ((await remove(founder, founder.node.nodeId)).status === 409);
    await founder.node.retired;
    await founder.node.stop();
    const leader = await leaderOf(others);
    await put(leader, "new");
    expect(await get(leader, "kept")).toBe("kept");
    const pending = await joinPending(leader);
    expect(await remove(founder, pending.node.nodeId, leader)).toMatchObject({ status: 200 });
    await expect(pending.node.closed).rejects.toEqual(refused("join-refused"));
    const other = others.find((node) => node !== leader);
    if (other === undefined) throw new Error("there are two others");
    expect(await remove(founder, other.node.nodeId, leader)).toMatchObject({ status: 200 });
    await other.node.retired;
    await put(leader, "alone");
  });
});
