import { createServiceIdentity, EndorsementCache, endorse, spkiHash, verifyEndorsement } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";

const times = { notBefore: new Date("2025-01-01"), notAfter: new Date("2035-01-01") };
const service = createServiceIdentity(suite, { name: "My service", ...times });
const { publicKey } = suite.generateKeyPair("P-384");
const nodeId = spkiHash(suite, publicKey.spki);
const certificate = endorse(suite, service, { publicKey, name: nodeId, hosts: ["127.0.0.1"], ...times });

// Somewhere else, knowing the service certificate alone:
const cache = new EndorsementCache();
const believed = verifyEndorsement(suite, certificate, service.certificate, { cache });
if (spkiHash(suite, believed.publicKey.spki) !== nodeId) throw new Error("another node");
