/** Samples of what is stored. Nodes also send entries and snapshots to each other as they are. */
import { pemEncode } from "@sealane/crypto";
import { decodeEntry, LedgerSecrets } from "@sealane/ledger";
import { Ledger } from "@sealane/ledger/append";
import { stampFor } from "@sealane/ledger/internal";
import { decodeSnapshot, encodeSnapshot } from "@sealane/ledger/snapshot";
import { linkTo, openLink } from "@sealane/receipt/link";
import { fromUtf8, seqno, utf8, view } from "@sealane/wire";
import { alice, repeatingSuite } from "./identities.js";
import { FORMATS, filled, type Sample } from "./sample.js";

export function storedSamples(): readonly Sample[] {
  const suite = repeatingSuite(0xc1);
  const secrets = new LedgerSecrets([{ from: seqno(1), key: filled(32, 0x51) }]);
  const ledger = new Ledger({ suite, secrets });
  const key = utf8("key");
  const value = utf8("value");
  const names = ["notes", "public:notes"];

  const writeSet = names.map((name) => ({ name, writes: [[key, value] as const], removes: [utf8("old")] }));
  const claimsDigest = filled(32, 0xd1);
  const transaction = ledger.append({ view: view(7), writeSet, claimsDigest, sealing: 1 });
  const certificatePem = pemEncode("CERTIFICATE", alice.certificate);
  const signature = ledger.appendSignature({
    view: view(7),
    nodeId: alice.id,
    keyPair: alice.keyPair,
    certificatePem,
    sealing: 1,
  });

  const empty = { get: () => undefined, versionOf: () => undefined, size: () => 0, changedAt: () => 0 };
  const stamped = stampFor(2, suite, secrets, empty, { view: view(7), seqno: seqno(3), writeSet }, 1_000);

  const maps = names.map((name) => ({ name, changedAt: 1, entries: [{ key, value, writtenAt: 1 }] }));
  const start = { seqno: seqno(2), leaf: filled(32, 0x1e), viewHistory: [1, 1, 2] };
  const proof = { service: utf8("service"), receipt: utf8("receipt"), record: utf8("record") };
  return [
    {
      format: FORMATS.entry,
      name: "transaction",
      value: { view: 7, seqno: 1, writeSet, claimsDigest },
      encoded: transaction.bytes,
      decode: (bytes) => decodeEntry(suite, secrets, bytes),
    },
    {
      format: FORMATS.entry,
      name: "signature",
      value: { view: 7, seqno: 2, isSignature: true },
      encoded: signature.bytes,
      decode: (bytes) => decodeEntry(suite, secrets, bytes),
    },
    {
      format: FORMATS.snapshot,
      name: "state",
      value: { seqno: 2, privateMaps: maps.slice(0, 1), publicMaps: maps.slice(1) },
      encoded: encodeSnapshot(suite, secrets, { ...start, maps, sealing: 1 }).bytes,
      decode: (bytes) => decodeSnapshot(suite, secrets, bytes),
    },
    {
      format: FORMATS.sealing,
      name: "transaction",
      value: { view: 7, seqno: 3, writeSet: stamped.writeSet },
      encoded: ledger.append({ view: view(7), ...stamped }).bytes,
      decode: (bytes) => decodeEntry(suite, secrets, bytes),
    },
    {
      format: FORMATS.unstampedSealing,
      name: "transaction",
      value: { view: 7, seqno: 4, writeSet },
      encoded: ledger.append({ view: view(7), writeSet }).bytes,
      decode: (bytes) => decodeEntry(suite, secrets, bytes),
    },
    {
      format: FORMATS.sealing,
      name: "state",
      value: { seqno: 2, privateMaps: maps.slice(0, 1), publicMaps: maps.slice(1) },
      encoded: encodeSnapshot(suite, secrets, { ...start, maps, sealing: 2 }).bytes,
      decode: (bytes) => decodeSnapshot(suite, secrets, bytes),
    },
    {
      format: FORMATS.receiptLink,
      name: "text",
      value: proof,
      encoded: linkTo(proof),
      decode: (bytes) => openLink(fromUtf8(bytes)),
    },
  ];
}
