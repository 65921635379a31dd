import { createServiceIdentity, endorse, nobleSuite as suite, pemEncode, spkiHash } from "@sealane/crypto";
import { decodeEntry, LedgerSecrets, receiptOf } from "@sealane/ledger";
import { Ledger } from "@sealane/ledger/append";
import { verifyReceipt, webCrypto } from "@sealane/ledger/receipt";
import { parseNodeId, seqno, utf8, view } from "@sealane/wire";

// A service with one node.
const times = { notBefore: new Date("2025-01-01"), notAfter: new Date("2035-01-01") };
const service = createServiceIdentity(suite, { name: "service", ...times });
const keyPair = suite.generateKeyPair("P-384");
const certificate = endorse(suite, service, { publicKey: keyPair.publicKey, name: "node", hosts: [], ...times });
const nodeId = parseNodeId(spkiHash(suite, keyPair.publicKey.spki));
const certificatePem = pemEncode("CERTIFICATE", certificate);

// The node writes an entry and signs it.
const secrets = new LedgerSecrets([{ from: seqno(1), key: suite.randomBytes(32) }]);
const ledger = new Ledger({ suite, secrets });
const writeSet = [{ name: "records", writes: [[utf8("key"), utf8("value")] as const], removes: [] }];
const entry = decodeEntry(suite, secrets, ledger.append({ view: view(2), writeSet }).bytes);
const signed = ledger.appendSignature({ view: view(2), nodeId, keyPair, certificatePem });

// Build the receipt once the entry is committed. From a directory, use `buildReceipt`.
const { json } = receiptOf(entry, decodeEntry(suite, secrets, signed.bytes), { suite, secrets });

// Anyone can verify it, for example in a web page.
const { transactionId } = await verifyReceipt(JSON.stringify(json), {
  crypto: webCrypto(globalThis.crypto.subtle),
  serviceCertificate: pemEncode("CERTIFICATE", service.certificate),
});
if (transactionId?.seqno !== 1) throw new Error("expected a proof of the first transaction");
