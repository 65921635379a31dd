/**
 * Samples of a real key exchange, and of records under its keys. They change with the layout of a
 * message, and also with what is signed and with how the keys are derived.
 */
import { Channel } from "@sealane/channel";
import { concatBytes, utf8 } from "@sealane/wire";
import { decodeHandshake } from "@sealane/wire/channel";
import { FRAME_CONSENSUS, FRAME_FORWARDED } from "@sealane/wire/messages";
import { alice, bob, repeatingSuite, service } from "./identities.js";
import { FORMATS, type Format, type Sample } from "./sample.js";

export function exchangeSamples(): readonly Sample[] {
  // Without parts for ML-KEM, a channel speaks only version 2.
  return [...samplesOf(FORMATS.channel, {}), ...samplesOf(FORMATS.hybridChannel)];
}

function samplesOf(format: Format, parts?: Record<string, never>): readonly Sample[] {
  const trust = { serviceCertificate: service.certificate, trusted: () => true, ignoresTime: true };
  const atAlice = new Channel({ suite: repeatingSuite(0xa1), self: alice, peer: bob.id, trust }, parts);
  const atBob = new Channel({ suite: repeatingSuite(0xb1), self: bob, peer: alice.id, trust }, parts);

  const samples: Sample[] = [];
  atAlice.initiate(0);
  for (const [index, kind] of ["init", "response", "final", "confirm"].entries()) {
    const [sender, receiver] = index % 2 === 0 ? [atAlice, atBob] : [atBob, atAlice];
    const encoded = nextFrame(sender, kind);
    receiver.handleFrame(encoded, 0);
    samples.push({ format, name: kind, value: { kind }, encoded, decode: decodeHandshake, kindAt: 0 });
  }

  const header = utf8("header");
  const plaintext = utf8("plaintext");
  const trailer = atAlice.seal(header, 0);
  const encrypted = atBob.sealEncrypted(header, plaintext, 0);
  if (trailer === undefined || typeof encrypted === "string") throw failure("has made no keys");
  return [
    ...samples,
    {
      format,
      name: "authenticated-record",
      value: { header },
      encoded: concatBytes(header, trailer),
      decode: (bytes) => atBob.open(FRAME_CONSENSUS, header.length, bytes, 0),
    },
    {
      format,
      name: "encrypted-record",
      value: { header, plaintext },
      encoded: concatBytes(header, encrypted),
      decode: (bytes) => atAlice.open(FRAME_FORWARDED, header.length, bytes, 0),
    },
  ];
}

function nextFrame(channel: Channel, kind: string): Uint8Array {
  for (;;) {
    const output = channel.pollOutput();
    if (output.type === "transmit") return concatBytes(...output.parts);
    if (output.type === "wait" || output.type === "idle") throw failure(`has sent no ${kind}`);
  }
}

function failure(what: string): Error {
  return new Error(
    `The key exchange ${what}. A changed exchange needs a new version: ${FORMATS.hybridChannel.number}.`,
  );
}
