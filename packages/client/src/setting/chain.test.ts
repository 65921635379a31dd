import { X509Certificate } from "node:crypto";
import { createSelfSigned, createServiceIdentity, endorse, endorseService, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { expect, test } from "vitest";
import { serviceIn } from "./chain.js";

const NOW_MS = Date.parse("2030-01-01");
const times = { notBefore: new Date(0), notAfter: new Date("2040-01-01") };
const ended = { ...times, notAfter: new Date("2029-01-01") };
const newService = (more = {}) =>
  createServiceIdentity(suite, { name: "Sealane service", curve: "P-256", ...times, ...more });
const [service, next, stranger, expired] = [newService(), newService(), newService(), newService(ended)];
const nodeKey = suite.generateKeyPair("P-256");
const names = { name: "node", hosts: ["127.0.0.1", "node.example", "2001:db8::2"], ...times };
const nodeOf = (issuer, more = {}) => endorse(suite, issuer, { ...names, publicKey: nodeKey.publicKey, ...more });
const signed = (issuer, { certificate }, more = {}) =>
  endorseService(suite, issuer, certificate, { pathLength: 0, ...times, ...more });
const rotated = [nodeOf(next), signed(service, next), service.certificate, next.certificate];

function check(chain, { host = "node.example", named = service } = {}) {
  const fingerprint = spkiHash(suite, named.keyPair.publicKey.spki);
  const { certificate, hasNewKey } = serviceIn(
    chain.map((der) => new X509Certificate(der)),
    fingerprint,
    host,
    NOW_MS,
  );
  return { certificate: Uint8Array.from(certificate.raw), hasNewKey };
}

test.each(["node.example", "NODE.example", "127.0.0.1", "localhost", "2001:db8:0::2"])(
  "a node may be called %s",
  (host) => {
    const chain = [nodeOf(service), service.certificate];
    expect(check(chain, { host })).toEqual({ certificate: service.certificate, hasNewKey: false });
  },
);

test("after a change of the key, both fingerprints lead to the new certificate", () => {
  expect(check(rotated)).toEqual({ certificate: next.certificate, hasNewKey: true });
  expect(check(rotated, { named: next })).toEqual({ certificate: next.certificate, hasNewKey: false });
});

test("a fingerprint outlasts the renewal of a certificate that has ended", () => {
  const renewed = signed(expired, expired);
  expect(() => check([nodeOf(expired), expired.certificate], { named: expired })).toThrow();
  expect(check([nodeOf(expired), renewed], { named: expired }).certificate).toEqual(renewed);
});

const withService = (first, second) => [first, second, service.certificate, next.certificate];

test.each([
  ["nothing", false, []],
  ["only its own certificate, as in 0.5.0", false, [nodeOf(service)]],
  ["a certificate from nobody", true, [createSelfSigned(suite, nodeKey, names)]],
  ["another service", false, [nodeOf(stranger), stranger.certificate]],
  ["a copy of the service certificate", false, [nodeOf(stranger), stranger.certificate, service.certificate]],
  ["a copy of the introduction", false, [nodeOf(stranger), ...rotated.slice(1)]],
  ["an introduction by a stranger", false, withService(nodeOf(next), signed(stranger, next))],
  ["a former identity", false, withService(nodeOf(next), signed(service, next, { notForTls: true }))],
  ["a node as its issuer", false, withService(nodeOf(next), nodeOf(service, { publicKey: next.keyPair.publicKey }))],
  ["an authority in the place of a node", false, [signed(service, next), service.certificate]],
  ["another host", true, [nodeOf(service, { hosts: ["other.example"] }), service.certificate]],
  ["its host only as a name", true, [nodeOf(service, { name: "node.example", hosts: [] }), service.certificate]],
  ["a certificate that has ended", true, [nodeOf(service, ended), service.certificate]],
  ["an introduction that has ended", true, withService(nodeOf(next), signed(service, next, ended))],
])("a server that shows %s is refused", (_, mayEnd, chain) => {
  expect(() => check(chain)).toThrow(expect.objectContaining({ name: "Refusal", mayEnd }));
});
