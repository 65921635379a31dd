import { createServiceIdentity, endorse, nobleSuite as suite, pemEncode, spkiHash } from "@sealane/crypto";
import { decodeEntry, Ledger, LedgerSecrets, receiptOf } from "@sealane/ledger";
import { verifyReceipt, webCrypto } from "@sealane/ledger/receipt";
import { parseNodeId, seqno, utf8, view } from "@sealane/wire";

const times = { notBefore: new Date("2025-01-01"), notAfter: new Date("2035-01-01") };
const service = createServiceIdentity(suite, { name: "service", ...times });
const keyPair = suite.generateKeyPair("P-384");
const node = endorse(suite, service, { publicKey: keyPair.publicKey, name: "node", hosts: ["127.0.0.1"], ...times });
const nodeId = parseNodeId(spkiHash(suite, keyPair.publicKey.spki));

const secrets = new LedgerSecrets([{ from: seqno(1), key: suite.randomBytes(32) }]);
const ledger = new Ledger({ suite, secrets });
const writeSet = [{ name: "records", writes: [[utf8("key"), utf8("value")] as const], removes: [] }];
const claims = utf8("the value was checked");
const written = ledger.append({ view: view(2), writeSet, claimsDigest: suite.sha256(claims) });
const signed = ledger.appendSignature({
  view: view(2),
  nodeId,
  keyPair,
  certificatePem: pemEncode("CERTIFICATE", node),
});

const [entry, signature] = [written, signed].map(({ bytes }) => decodeEntry(suite, secrets, bytes));
if (entry === undefined || signature === undefined) throw new Error("both were written");
const { json } = receiptOf(entry, signature, { suite, secrets, claims }); // once it is committed
const serviceCertificate = pemEncode("CERTIFICATE", service.certificate);
const options = { crypto: webCrypto(globalThis.crypto.subtle), serviceCertificate, claims };
const { transactionId, steps } = await verifyReceipt(JSON.stringify(json), options);
if (transactionId?.seqno !== 1 || steps.at(-1)?.type !== "endorsement") throw new Error("proved, step by step");
