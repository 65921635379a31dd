import { Channel } from "@sealane/channel";
import { createServiceIdentity, endorse, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { concatBytes, FRAME_CHANNEL, FRAME_CONSENSUS, NodeId, utf8 } from "@sealane/wire";

const times = { notBefore: new Date("2025-01-01"), notAfter: new Date("2035-01-01") };
const service = createServiceIdentity(suite, { name: "example service", ...times });
const [one, two] = ["node one", "node two"].map((name) => {
  const keyPair = suite.generateKeyPair("P-384");
  const certificate = endorse(suite, service, { publicKey: keyPair.publicKey, name, hosts: [], ...times });
  return { id: NodeId.parse(spkiHash(suite, keyPair.publicKey.spki)), keyPair, certificate };
});
if (one === undefined || two === undefined) throw new Error("two nodes were made");
const trust = { serviceCertificate: service.certificate, trusted: (id: NodeId) => id === one.id || id === two.id };
const alice = new Channel({ suite, version: 2, self: one, peer: two.id, trust });
const bob = new Channel({ suite, version: 2, self: two, peer: one.id, trust });

/** Carries frames of the key exchange to the other end until neither has any left. */
const exchange = (from: Channel, to: Channel, nowMs: number): void => {
  let frames = 0;
  for (let output = from.pollOutput(); output.type !== "wait" && output.type !== "idle"; output = from.pollOutput()) {
    if (output.type === "transmit" && output.frameType === FRAME_CHANNEL)
      to.handleFrame(concatBytes(...output.parts), nowMs);
    if (output.type === "transmit") frames += 1;
  }
  if (frames > 0) exchange(to, from, nowMs);
};
alice.initiate(0);
exchange(alice, bob, 0);

const header = utf8("in clear, but nobody can change it");
const trailer = alice.seal(header, 1);
if (trailer === undefined) throw new Error("the channel is open");
const opened = bob.open(FRAME_CONSENSUS, header.length, concatBytes(header, trailer), 2);
if (opened === undefined) throw new Error("the record is genuine");
