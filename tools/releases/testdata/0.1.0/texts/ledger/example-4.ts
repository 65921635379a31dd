import { createServiceIdentity, endorse, pemEncode, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import * as tables from "@sealane/ledger";
import {
  decodeEntry,
  encodeSnapshot,
  Ledger,
  LedgerSecrets,
  receiptOf,
  snapshotEvidence,
  verifySnapshot,
} from "@sealane/ledger";
import { concatBytes, parseNodeId, seqno, utf8, view } from "@sealane/wire";

const times = { notBefore: new Date("2025-01-01"), notAfter: new Date("2035-01-01") };
const service = createServiceIdentity(suite, { name: "service", ...times });
const keyPair = suite.generateKeyPair("P-384");
const certificate = endorse(suite, service, {
  publicKey: keyPair.publicKey,
  name: "node",
  hosts: ["127.0.0.1"],
  ...times,
});
const nodeId = parseNodeId(spkiHash(suite, keyPair.publicKey.spki));
const signer = {
  view: view(2),
  nodeId,
  keyPair,
  certificatePem: pemEncode("CERTIFICATE", certificate),
  endsChunk: true,
};

const secrets = new LedgerSecrets([{ from: seqno(1), key: suite.randomBytes(32) }]);
const ledger = new Ledger({ suite, secrets });
const writeSet = [{ name: "records", writes: [[utf8("key"), utf8("value")] as const], removes: [] }];
ledger.append({ view: view(2), writeSet });
const signature = decodeEntry(suite, secrets, ledger.appendSignature(signer).bytes);

// The state at the signature: what `store.committedMaps()` of @sealane/kv hands out. Here, two transactions.
const maps = [writeSet, signature.writeSet].flatMap((changes, index) =>
  changes.map(({ name, writes }) => ({
    name,
    changedAt: index + 1,
    entries: writes.map(([key, value]) => ({ key, value, writtenAt: index + 1 })),
  })),
);
const at = signature.seqno;
const snapshot = encodeSnapshot(suite, secrets, {
  seqno: at,
  leaf: ledger.leaf(at),
  viewHistory: ledger.viewHistory(at),
  maps,
});
const evidence = ledger.append({ view: view(2), ...snapshotEvidence(snapshot) });
const proof = ledger.appendSignature(signer); // once it is committed, the receipt may be given out
const [first, second] = [evidence, proof].map(({ bytes }) => decodeEntry(suite, secrets, bytes));
if (first === undefined || second === undefined) throw new Error("both were written");
const { json } = receiptOf(first, second, { suite, secrets });

const file = concatBytes(snapshot.bytes, utf8(JSON.stringify(json)));
const serviceCertificates = [pemEncode("CERTIFICATE", service.certificate)];
const { base } = await verifySnapshot(file, { suite, secrets, serviceCertificates });
const other = new Ledger({ suite, secrets, base });
other.appendReplicated(first);
if (other.lastSeqno !== 3 || tables.SNAPSHOT_EVIDENCE_TABLE !== first.publicMaps[0]?.name)
  throw new Error("it goes on");
