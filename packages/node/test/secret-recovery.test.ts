/** Members who recover the ledger secrets from files. `governance.long.test.ts` has more. */
import { cp, readdir } from "node:fs/promises";
import { join } from "node:path";
import { createSelfSigned, pemEncode, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite, nativeKeyWrapping as wrapping } from "@sealane/crypto/native";
import { LedgerSecrets, verifyLedger } from "@sealane/ledger";
import { ledgerDirectory } from "@sealane/ledger/files";
import { seqno } from "@sealane/wire";
import { expect, it } from "vitest";
import { startNode } from "../src/index.js";
import { recoverFrom } from "./recover-secrets.js";
import { call, found, put, refused, secretsIn, signedBy, temporaryDir, WatchedNode } from "./support.js";

function newMember(name: string) {
  const keyPair = suite.generateKeyPair("P-384");
  const times = { notBefore: new Date(Date.now() - 60_000), notAfter: new Date(Date.now() + 3_600_000) };
  const certificate = pemEncode("CERTIFICATE", createSelfSigned(suite, keyPair, { name, hosts: [], ...times }));
  return { keyPair, certificate, encryption: wrapping.generateKeyPair() };
}

it("it takes as many members to recover the ledger secrets as the service was founded with", async () => {
  const consortium = ["a", "b", "c"].map(newMember);
  const members = [
    ...consortium.map(({ certificate, encryption }) => ({ certificate, encryptionKey: encryption.publicKey })),
    newMember("without an encryption key").certificate,
  ];
  const first = await WatchedNode.start({ service: { type: "new", members } });
  // Replacing the secret takes three of the four members. Recovering it takes two of the three
  // shares.
  const action = { type: "rotate-ledger-secret", current: seqno(1) } as const;
  for (const { keyPair } of consortium) {
    const ballot = signedBy(keyPair, action, first);
    expect(await call(first.node, "POST", "/governance/ballots", ballot)).toMatchObject({ status: 200 });
  }
  await put(first, "after");
  await first.node.stop();
  const keys = consortium.map(({ encryption }) => encryption.privateKey);
  const kept = await secretsIn(first.dir);
  expect(kept).toHaveLength(2);
  for (const enough of [keys.slice(0, 2), keys.slice(1), keys])
    expect((await recoverFrom(first.dir, enough)).secrets).toEqual(kept);
  await expect(recoverFrom(first.dir, keys.slice(0, 1))).rejects.toMatchObject({ code: "bad-share" });
  expect((await readdir(first.dir)).filter((name) => name.startsWith("member"))).toEqual([]);
});

it("a removed member's share opens nothing that was written after the removal, not even with an old ledger", async () => {
  const a = newMember("a");
  const b = newMember("b");
  const leaver = newMember("c");
  const members = [a, b, leaver].map(({ certificate, encryption }) => ({
    certificate,
    encryptionKey: encryption.publicKey,
  }));
  const first = await WatchedNode.start({ service: { type: "new", members } });
  await put(first, "before");
  const old = await temporaryDir();
  await cp(join(first.dir, "ledger"), join(old, "ledger"), { recursive: true });
  const memberId = spkiHash(suite, leaver.keyPair.publicKey.spki);
  for (const { keyPair } of [a, b]) {
    const ballot = signedBy(keyPair, { type: "remove-member", memberId }, first);
    expect(await call(first.node, "POST", "/governance/ballots", ballot)).toMatchObject({ status: 200 });
  }
  await put(first, "after");
  await first.node.stop();

  const keys = [a, b, leaver].map(({ encryption }) => encryption.privateKey);
  const staying = keys.slice(0, 2);
  const withLeaver = keys.slice(1);
  const all = await secretsIn(first.dir);
  expect((await recoverFrom(first.dir, staying)).secrets).toEqual(all);
  await expect(recoverFrom(first.dir, withLeaver)).rejects.toMatchObject({ code: "bad-share" });
  // In a copy from before the removal the share still counts, but only for what stands there.
  const opened = await recoverFrom(old, withLeaver);
  expect(opened.secrets).toEqual(all.slice(0, 1));
  const secrets = new LedgerSecrets(opened.secrets);
  const source = ledgerDirectory(join(first.dir, "ledger"));
  expect(await verifyLedger(source, { suite, secrets })).toMatchObject({ ok: false });
});

it("the ledger holds no shares when no member has an encryption key", async () => {
  const first = await found({ service: { type: "new", members: [newMember("a").certificate] } });
  await put(first, "a");
  await first.node.stop();
  await expect(recoverFrom(first.dir, [])).rejects.toMatchObject({ code: "no-shares" });
});

it("a service is not founded with a threshold or an encryption key that could never work", async () => {
  const dataDir = await temporaryDir();
  const { certificate, encryption } = newMember("a");
  const withKey = { certificate, encryptionKey: encryption.publicKey };
  for (const service of [
    { members: [certificate], recoveryThreshold: 1 },
    { members: [withKey], recoveryThreshold: 2 },
    { members: [withKey], recoveryThreshold: 0 },
    { members: [{ certificate, encryptionKey: certificate }] },
  ])
    await expect(startNode({ dataDir, service: { type: "new", ...service } })).rejects.toEqual(refused("bad-members"));
});
