import {
  type CertificateTimes,
  createServiceIdentity,
  endorse,
  parseCertificate,
  pemDecode,
  pemEncode,
  verifyEndorsement,
} from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { Store } from "@sealane/kv";
import { base64, seqno, view, type WriteSet } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { LoneCore } from "../../../../test/lone-core.js";
import { SINGLE } from "../../../base/tables.js";
import { ALWAYS, newServiceKeys, nodeIdOf, serviceKeys } from "../../state/identity.js";
import { configuration, endorsedCertificates, nodeInfos } from "../../state/tables.js";
import { Renewals } from "./renewals.js";

const DAY_MS = 86_400_000;
const YEAR_MS = 365 * DAY_MS;

/** Release 0.1.0 issued certificates like this, by a clock that may have been wrong. */
function yearFrom(beginMs: number): CertificateTimes {
  return { notBefore: new Date(beginMs), notAfter: new Date(beginMs + YEAR_MS) };
}

/** The certificates (DER) that the node tells its host to keep. */
function certificatesOf(world: LoneCore): Uint8Array[] {
  return world.settle().flatMap((output) => (output.type === "certificate" ? [output.certificate] : []));
}

describe("the certificate of a primary", () => {
  it.each([
    ["begins a year from now", yearFrom(YEAR_MS)],
    ["ended a year ago", yearFrom(-2 * YEAR_MS)],
    ["is valid now, and will end", yearFrom(0)],
  ])("is replaced once, for the same key and host, if it %s", (_name, times) => {
    const world = new LoneCore({}, undefined, times);
    const [renewed, ...more] = certificatesOf(world);
    expect(more).toEqual([]);
    if (renewed === undefined) throw new Error("not renewed");
    verifyEndorsement(suite, renewed, world.service.certificate);
    const { publicKey, hosts, notBefore, notAfter } = parseCertificate(suite, renewed);
    expect(publicKey.spki).toEqual(world.keyPair.publicKey.spki);
    expect(hosts).toEqual(["127.0.0.1"]);
    expect({ notBefore, notAfter }).toEqual(ALWAYS);
    world.nowMs = 10 * YEAR_MS;
    world.core.handle({ type: "tick" }, world.nowMs);
    expect(certificatesOf(world)).toEqual([]);
  });

  it("stays if it never expires", () => {
    expect(certificatesOf(new LoneCore())).toEqual([]);
  });
});

it("a service certificate that ends is renewed, for the same key, and what the old one issued stays valid", () => {
  const identity = createServiceIdentity(suite, { name: "Sealane service", ...yearFrom(0) });
  const service = serviceKeys(suite, identity.keyPair, identity.certificate);
  const world = new LoneCore({}, undefined, ALWAYS, { service });
  const [renewed, ...more] = world.settle().flatMap((output) => (output.type === "certificate" ? [output] : []));
  if (renewed === undefined) throw new Error("not renewed");
  expect(more).toEqual([]);
  const { publicKey, notBefore, notAfter } = parseCertificate(suite, renewed.serviceCertificate);
  expect(publicKey.spki).toEqual(identity.keyPair.publicKey.spki);
  expect({ notBefore, notAfter }).toEqual(ALWAYS);
  // Clients with the old certificate and with the new one accept the same node.
  for (const pinned of [identity.certificate, renewed.serviceCertificate])
    verifyEndorsement(suite, renewed.certificate, pinned, { ignoresTime: true });
});

it("a primary checks the certificates of all nodes, and checks again when it leads again", () => {
  const service = newServiceKeys(suite);
  const store = new Store();
  let last = 0;
  const apply = (writeSet: WriteSet): void => store.apply(writeSet, { view: view(2), seqno: seqno(++last) });
  const ids = Array.from({ length: 3 }, (_, index) => {
    const { publicKey } = suite.generateKeyPair("P-384");
    const id = nodeIdOf(suite, publicKey);
    const certificate = endorse(suite, service, { publicKey, name: id, hosts: [], ...yearFrom(index * YEAR_MS) });
    const tx = store.begin();
    const addresses = { node_address: `n${index}:1`, api_address: `n${index}:2` };
    tx.map(nodeInfos).put(id, { status: "Trusted", public_key: base64(publicKey.spki), ...addresses, joined: true });
    tx.map(endorsedCertificates).put(id, pemEncode("CERTIFICATE", certificate));
    const nodes = tx.map(configuration).get(SINGLE)?.nodes ?? [];
    tx.map(configuration).put(SINGLE, { nodes: [...nodes, id].sort() });
    apply(tx.writeSet());
    return id;
  });
  const renewals = new Renewals(suite, { service: { ...service, previous: undefined } });
  const lead = (): number => {
    const before = last;
    while (renewals.dueAt === 0) apply(renewals.take(store));
    renewals.handleNoPrimary();
    return last - before;
  };
  expect(lead()).toBe(ids.length);
  const certificates = store.read("latest").map(endorsedCertificates);
  for (const id of ids) {
    const { notBefore, notAfter } = parseCertificate(suite, pemDecode("CERTIFICATE", certificates.get(id) ?? ""));
    expect({ notBefore, notAfter }).toEqual(ALWAYS);
  }
  expect(renewals.dueAt).toBe(0);
});
