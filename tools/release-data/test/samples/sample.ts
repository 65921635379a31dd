/** What a sample of a message or file is, and where the number of each format lives. */

export interface Format {
  /** With the number of its version. */
  readonly name: string;
  /** The constant that holds this number, and its file. */
  readonly number: string;
}

export interface Sample {
  readonly format: Format;
  readonly name: string;
  /** What today's code makes of the sample's value. Text is recorded as it is, and bytes in hex. */
  readonly encoded: Uint8Array | string;
  /** Reads bytes, or text in UTF-8. The result must have at least the fields of `value`. */
  decode(bytes: Uint8Array): unknown;
  readonly value: unknown;
  /** Where the byte is that tells this kind of message from the others that `decode` reads. */
  readonly kindAt?: number;
}

const CHANNEL_VERSION = "VERSION in packages/wire/src/channel/handshake.ts";
const SERVICE_FORMATS = "FORMATS_NEWEST in packages/node/src/core/state/formats.ts";

/** A new version of a format gets a row of its own, and samples of its own. */
export const FORMATS = {
  channel: { name: "channel/2", number: CHANNEL_VERSION },
  hybridChannel: { name: "channel/3", number: "VERSION_HYBRID in packages/wire/src/channel/handshake.ts" },
  consensusOfCcf: { name: "consensus/1", number: CHANNEL_VERSION },
  consensus: { name: "consensus/2", number: `${CHANNEL_VERSION}, with ${SERVICE_FORMATS}` },
  link: { name: "link/1", number: "MAGIC in packages/transport/src/tcp/link-frame.ts" },
  forwarded: { name: "forwarded/1", number: "FORMAT in packages/wire/src/messages/forwarded.ts" },
  session: { name: "session/1", number: "SESSION_PROTOCOL in packages/wire/src/session/messages.ts" },
  documents: { name: "formats/2", number: SERVICE_FORMATS },
  ballot: { name: "ballot/2", number: "BALLOT_LABEL in packages/wire/src/api/governance.ts" },
  entry: { name: "entry/1", number: "VERSION in packages/ledger/src/entry/encode-entry.ts" },
  snapshot: { name: "snapshot/1", number: "VERSION in packages/ledger/src/snapshot/encode-snapshot.ts" },
  sealing: { name: "sealing/2", number: "RESERVED in packages/ledger/src/entry/sealing.ts" },
  unstampedSealing: { name: "sealing/3", number: "RESERVED in packages/ledger/src/entry/sealing.ts" },
  receiptLink: { name: "receipt-link/1", number: "VERSION in packages/receipt/src/link.ts" },
} as const satisfies Record<string, Format>;

export function filled(length: number, byte: number): Uint8Array {
  return new Uint8Array(length).fill(byte);
}
