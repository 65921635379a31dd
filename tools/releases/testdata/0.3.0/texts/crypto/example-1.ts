import { createServiceIdentity, endorse, spkiHash, verifyEndorsement } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";

const times = { notBefore: new Date("2025-01-01"), notAfter: new Date("2035-01-01") };
const service = createServiceIdentity(suite, { name: "My service", ...times });
const { publicKey } = suite.generateKeyPair("P-384");
const nodeId = spkiHash(suite, publicKey.spki);
const certificate = endorse(suite, service, { publicKey, name: nodeId, hosts: ["127.0.0.1"], ...times });

// Somewhere else, with nothing but the service certificate:
const endorsed = verifyEndorsement(suite, certificate, service.certificate);
spkiHash(suite, endorsed.publicKey.spki) === nodeId; // => true
