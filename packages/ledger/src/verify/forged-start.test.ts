/**
 * Somebody removes the first entries of a ledger and puts a snapshot of his own in their place. He
 * can make a service identity, a receipt and a state that fit each other.
 */
import { pemEncode, spkiHash } from "@sealane/crypto";
import { concatBytes, seqno, utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import {
  createLedger,
  createNode,
  createService,
  decode,
  fill,
  genesis,
  put,
  secrets,
  servicePem,
  sign,
  suite,
  V2,
} from "../../test/fixture.js";
import { entriesOf, stateOf } from "../../test/state.js";
import { memorySource } from "../chunks/ledger-source.js";
import { FORMER_SERVICES_TABLE, SERVICE_INFO_TABLE } from "../entry/service-tables.js";
import { receiptOf } from "../prove/build-receipt.js";
import { encodeSnapshot } from "../snapshot/encode-snapshot.js";
import { snapshotEvidence } from "../snapshot/snapshot-evidence.js";
import { verifyLedger } from "./verify-ledger.js";

const THIEF = createService("thief");
const THIEF_PEM = pemEncode("CERTIFICATE", THIEF.certificate);

/** @param former - A service id that the real ledger calls a former identity after the snapshot. */
async function verifyForged(former?: string) {
  const real = createLedger();
  fill(real, 3);
  const start = seqno(real.lastSeqno);
  const maps = stateOf(entriesOf(real)).map((map) => {
    if (map.name !== SERVICE_INFO_TABLE) return map;
    const record = utf8(JSON.stringify({ cert: THIEF_PEM, status: "Opening" }));
    return { ...map, entries: [...map.entries].map((entry) => ({ ...entry, value: record })) };
  });
  const state = { seqno: start, leaf: real.leaf(start).slice(), viewHistory: real.viewHistory(start), maps };
  // The real service writes its record again, which makes it the current identity.
  const writes = [...genesis({ serviceStatus: "Open" })];
  if (former !== undefined) writes.push(...put(former, "{}", FORMER_SERVICES_TABLE));
  const rest = [real.append({ view: V2, writeSet: writes }), sign(real)];

  const node = createNode(THIEF);
  const own = createLedger({ nodeCertificate: () => node.certificatePem, serviceCertificate: () => THIEF_PEM });
  for (let index = 0; index < 8; index++)
    own.append({ view: V2, writeSet: index === 0 ? genesis({ node, cert: THIEF_PEM }) : put("k", "v") });
  const forged = encodeSnapshot(suite, secrets, state);
  const evidence = own.append({ view: V2, ...snapshotEvidence(forged) });
  const { json } = receiptOf(decode(evidence), decode(sign(own, node)), { suite, secrets });
  const file = concatBytes(forged.bytes, utf8(JSON.stringify(json)));
  const chunk = concatBytes(new Uint8Array(8), ...rest.map(({ bytes }) => bytes));
  return verifyLedger(memorySource(new Map([[`ledger_${start + 1}`, chunk]])), {
    suite,
    serviceCertificate: servicePem,
    snapshots: memorySource(new Map([[`snapshot_${start}_${evidence.seqno}.committed`, file]])),
  });
}

test("a snapshot of another service cannot replace the first entries", async () => {
  expect(await verifyForged()).toMatchObject({ ok: false, code: "other-service" });
});

test("a snapshot of a former identity of the service can", async () => {
  const former = spkiHash(suite, THIEF.keyPair.publicKey.spki);
  expect(await verifyForged(former)).toMatchObject({ ok: true });
});
