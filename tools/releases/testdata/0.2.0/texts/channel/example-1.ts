import { Channel, type ChannelOptions } from "@sealane/channel";
import { createServiceIdentity, endorse, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { concatBytes, fromUtf8, NodeId, utf8 } from "@sealane/wire";
import { FRAME_CHANNEL, FRAME_FORWARDED } from "@sealane/wire/messages";

type Sink = (bytes: Uint8Array) => void;
const NO_HEADER = new Uint8Array(0);

/** @param send - Carries one frame to the peer. @param receive - Gets each message of the peer. */
function encrypt(options: ChannelOptions, send: Sink, receive: Sink) {
  const channel = new Channel(options);
  const flush = (): void => {
    const output = channel.pollOutput();
    if (output.type === "wait" || output.type === "idle") return;
    if (output.type === "transmit") send(concatBytes(Uint8Array.of(output.frameType), ...output.parts));
    flush();
  };
  return {
    write(message: Uint8Array): void {
      const sealed = channel.sealEncrypted(NO_HEADER, message, performance.now());
      flush(); // The first message starts the key exchange, and goes out after it.
      if (typeof sealed !== "string") send(concatBytes(Uint8Array.of(FRAME_FORWARDED), sealed));
    },
    handle([type, ...payload]: Uint8Array): void {
      const bytes = Uint8Array.from(payload);
      if (type === FRAME_CHANNEL) channel.handleFrame(bytes, performance.now());
      if (type !== FRAME_FORWARDED) return flush();
      const record = channel.open(type, 0, bytes, performance.now());
      flush();
      if (record !== undefined) receive(record.plaintext);
    },
  };
}

// Two nodes of one service, in one process:
const times = { notBefore: new Date("2025-01-01"), notAfter: new Date("2035-01-01") };
const service = createServiceIdentity(suite, { name: "My service", ...times });
const makeNode = (name: string) => {
  const keyPair = suite.generateKeyPair("P-384");
  const certificate = endorse(suite, service, { publicKey: keyPair.publicKey, name, hosts: [], ...times });
  return { id: NodeId.parse(spkiHash(suite, keyPair.publicKey.spki)), keyPair, certificate };
};
const [alice, bob] = [makeNode("alice"), makeNode("bob")];
const trust = { serviceCertificate: service.certificate, trusted: (id: NodeId) => id === alice.id || id === bob.id };

const received: string[] = [];
const atBob = encrypt(
  { suite, self: bob, peer: alice.id, trust },
  (frame) => atAlice.handle(frame),
  (message) => {
    received.push(fromUtf8(message));
  },
);
const atAlice = encrypt(
  { suite, self: alice, peer: bob.id, trust },
  (frame) => atBob.handle(frame),
  () => {},
);
atAlice.write(utf8("hello"));
if (received[0] !== "hello") throw new Error("the message is lost");
