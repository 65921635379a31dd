/** Runs one exchange with known secrets, and notes every value of it. */
import { fileURLToPath } from "node:url";
import { nobleSuite, spkiHash } from "@sealane/crypto";
import { mlKemOf } from "@sealane/crypto/ml-kem/internal";
import { concatBytes, fromHex, hex } from "@sealane/wire";
import { Channel } from "../src/index.js";

export const VECTORS = fileURLToPath(new URL("../../../docs/spec/channel-vectors.json", import.meta.url));
/** PKCS #8 for P-256 and P-384, up to the 32 or 48 bytes of the key (RFC 5915). */
const KEY_HEADS = {
  32: "3041020100301306072a8648ce3d020106082a8648ce3d030107042730250201010420",
  48: "304e020100301006072a8648ce3d020106052b81040022043730350201010430",
};

export const keyOf = (scalar: string) => nobleSuite.importPrivateKey(fromHex(KEY_HEADS[scalar.length / 2] + scalar));

/**
 * @param inputs - The part `inputs` of an exchange. @returns The other parts.
 * @param refusal - Its payload arrives in the place of a message. Then this returns what follows.
 */
export function replay({ serviceCertificate, initiator, responder, header, plaintext }, refusal?) {
  const derived = {};
  const selfOf = ({ nodeKey, certificate }) => {
    const keyPair = keyOf(nodeKey);
    return { id: spkiHash(nobleSuite, keyPair.publicKey.spki), keyPair, certificate: fromHex(certificate) };
  };
  const channelOf = (own, peer) => {
    const mlKem = mlKemOf({ ...nobleSuite, randomBytes: () => fromHex(own.kemSeed ?? own.kemMessage) });
    const suite = {
      ...nobleSuite,
      mlKem,
      randomBytes: () => fromHex(own.nonce),
      generateKeyPair: () => keyOf(own.ephemeralKey),
      hkdfExtract(hash, salt, input) {
        const key = nobleSuite.hkdfExtract(hash, salt, input);
        Object.assign(derived, {
          Z: hex(input.subarray(0, 48)),
          ...(input.length > 48 && { K: hex(input.subarray(48)) }),
          TH: hex(salt),
          PRK: hex(key),
        });
        return key;
      },
      hkdfExpand(hash, key, info, length) {
        const bytes = nobleSuite.hkdfExpand(hash, key, info, length);
        const from = hex(info.subarray(-64, -32)) === selfOf(initiator).id ? "fromInitiator" : "fromResponder";
        derived[from] = { ...derived[from], [{ 32: "key", 12: "iv", 4: "keyId" }[length]]: hex(bytes) };
        return bytes;
      },
    };
    const requirePostQuantum = refusal?.requiresVersion3 === true && own === initiator;
    const trust = {
      serviceCertificate: fromHex(serviceCertificate),
      trusted: () => true,
      requirePostQuantum,
      ignoresTime: true,
    };
    const kem = own.version === 2 ? undefined : mlKem;
    return new Channel({ suite, self: selfOf(own), peer: selfOf(peer).id, trust }, { kem });
  };
  const ends = [channelOf(initiator, responder), channelOf(responder, initiator)];
  const messages = {};
  ends[0].initiate(0);
  for (const [index, name] of ["init", "response", "final", "confirm"].entries()) {
    let output = ends[index % 2].pollOutput();
    while (output.type === "exchange" || output.type === "established") output = ends[index % 2].pollOutput();
    messages[name] = hex(concatBytes(...output.parts));
    const receiver = ends[1 - (index % 2)];
    if (name === refusal?.replaces) {
      outputsOf(receiver);
      receiver.handleFrame(fromHex(refusal.payload), 0);
      return outputsOf(receiver);
    }
    receiver.handleFrame(fromHex(messages[name]), 0);
  }
  messages.record = header + hex(ends[0].sealEncrypted(fromHex(header), fromHex(plaintext), 0));
  return { derived, messages };
}

function outputsOf(channel: Channel) {
  const output = channel.pollOutput();
  return output.type === "wait" || output.type === "idle" ? [] : [output, ...outputsOf(channel)];
}
