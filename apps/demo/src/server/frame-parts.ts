/**
 * Says what the bytes of a frame between two nodes mean, and what protects them. It needs no key,
 * so it shows what anybody on the network can learn (docs/spec/channel.md §2 and §5).
 */
import { CertificateError, readCertificate } from "@sealane/crypto";
import { nativeSuite } from "@sealane/crypto/native";
import { decodeEntry, LedgerError } from "@sealane/ledger";
import { splitEntries } from "@sealane/ledger/append";
import { hex, WireError } from "@sealane/wire";
import {
  decodeHandshake,
  decodeRecordTrailer,
  type HandshakeMessage,
  RECORD_TRAILER_BYTES,
} from "@sealane/wire/channel";
import {
  type ConsensusMessage,
  consensusHeaderBytes,
  decodeConsensus,
  decodeForwardedHeader,
  ENTRIES_DIGEST_BYTES,
  FORWARDED_HEADER_BYTES,
  FRAME_CHANNEL,
  FRAME_CONSENSUS,
  FRAME_HEADER_BYTES,
} from "@sealane/wire/messages";
import type { SeenFrame } from "../cluster/wiretap.js";
import type { PartView, Protection } from "./feed.js";

/** The page shows at most this many bytes of a part. */
const HEX_BYTES_MAX = 64;
/** Entries behind one header that are shown one by one. */
const ENTRIES_SHOWN_MAX = 6;

export type ReadFrame =
  | { readonly type: "handshake"; readonly message: HandshakeMessage }
  | { readonly type: "consensus"; readonly message: ConsensusMessage; readonly entries: readonly Uint8Array[] }
  | { readonly type: "forwarded"; readonly what: "calls" | "replies" };

/**
 * @returns undefined for a frame that belongs to no channel, such as one that keeps a link alive.
 */
export function readFrame({ type, payload }: SeenFrame): ReadFrame | undefined {
  return unlessInvalid(() => {
    if (type === FRAME_CHANNEL) return { type: "handshake", message: decodeHandshake(payload) };
    if (type !== FRAME_CONSENSUS) {
      return { type: "forwarded", what: decodeForwardedHeader(payload.subarray(0, FORWARDED_HEADER_BYTES)).type };
    }
    const headerBytes = consensusHeaderBytes(payload);
    const { message } = decodeConsensus(payload.subarray(0, headerBytes));
    return { type: "consensus", message, entries: splitEntries(payload.subarray(headerBytes + RECORD_TRAILER_BYTES)) };
  });
}

/**
 * @param nameOf - The name of the node with this id.
 * @returns undefined for a frame that no node of the service can have sent.
 */
export function partsOf(
  frame: SeenFrame,
  read: ReadFrame,
  nameOf: (id: string) => string,
): readonly PartView[] | undefined {
  return unlessInvalid(() => takeApart(frame, read, nameOf));
}

/** Anybody can send frames with invalid contents. */
function unlessInvalid<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    const isInvalid = error instanceof WireError || error instanceof LedgerError || error instanceof CertificateError;
    if (isInvalid) return undefined;
    throw error;
  }
}

function takeApart(frame: SeenFrame, read: ReadFrame, nameOf: (id: string) => string): PartView[] {
  const parts = new Parts(frame.bytes);
  parts.take(FRAME_HEADER_BYTES, "open", "Frame", `says that it comes from ${nameOf(frame.from)}`);
  switch (read.type) {
    case "handshake":
      takeHandshake(parts, read.message, nameOf);
      break;
    case "consensus": {
      const { message, entries } = read;
      const digestBytes = message.type === "append-entries" ? ENTRIES_DIGEST_BYTES : 0;
      parts.take(consensusHeaderBytes(frame.payload) - digestBytes, "authenticated", "Header", headerText(message));
      if (digestBytes > 0) {
        const what = entries.length === 0 ? "there are no entries" : "over the entries below, so nobody can swap them";
        parts.take(digestBytes, "authenticated", "Digest", what);
      }
      takeTrailer(parts);
      takeEntries(parts, entries);
      break;
    }
    case "forwarded":
      parts.take(FORWARDED_HEADER_BYTES, "authenticated", "Header", `${read.what} of clients`);
      takeTrailer(parts);
      parts.take(parts.left, "encrypted", "Content", "method, path, headers and body");
  }
  return parts.all;
}

/** Cuts bytes into parts, from the start to the end. */
class Parts {
  readonly all: PartView[] = [];
  readonly #bytes: Uint8Array;
  #offset = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get left(): number {
    return this.#bytes.length - this.#offset;
  }

  /** The next bytes, without taking them. */
  peek(count: number): Uint8Array {
    return this.#bytes.subarray(this.#offset, this.#offset + count);
  }

  take(count: number, protection: Protection, name: string, value: string): void {
    if (count === 0) return;
    this.all.push({ name, value, protection, bytes: count, hex: hex(this.peek(Math.min(count, HEX_BYTES_MAX))) });
    this.#offset += count;
  }
}

/** How the nonce of an init begins if it offers version 3 (docs/spec/channel.md §2). */
const OFFER = "7365616c616e6503";

function takeHandshake(parts: Parts, message: HandshakeMessage, nameOf: (id: string) => string): void {
  const take = (bytes: Uint8Array, name: string, value: string): void =>
    parts.take(bytes.length, "authenticated", name, value);
  parts.take(16, "authenticated", "Kind", `${message.kind}, version ${parts.peek(16)[8]}`);
  if (message.kind === "init") {
    parts.take(64, "authenticated", "Who", `${nameOf(message.initiator)} to ${nameOf(message.responder)}`);
  } else take(message.handshakeId, "Exchange", "a hash of the init, so it answers no other one");
  if (message.kind === "confirm") {
    takeTrailer(parts);
    return;
  }
  if (message.kind === "final") {
    const sealed = "the post-quantum half: a secret that only the owner of that ML-KEM key can open";
    if (message.kemCiphertext) take(message.kemCiphertext, "ML-KEM ciphertext", sealed);
  } else {
    const isOffer = message.kind === "init" && hex(message.nonce).startsWith(OFFER);
    take(message.nonce, "Nonce", isOffer ? "a mark that offers version 3, then random bytes" : "random, used once");
    take(message.share, "Key share", "the classical half: Diffie-Hellman on P-384, made for this exchange alone");
    if (message.kind === "response" && message.kemKey) {
      take(message.kemKey, "ML-KEM key", "the post-quantum half: a key of ML-KEM-1024, made for this exchange alone");
    }
    parts.take(
      4 + message.certificate.length,
      "authenticated",
      "Certificate",
      certificateText(message.certificate, nameOf),
    );
  }
  take(message.signature, "Signature", "by the sender's node key, over everything said so far");
}

function certificateText(der: Uint8Array, nameOf: (id: string) => string): string {
  const { subject, issuer } = readCertificate(der);
  return `the key of ${nameOf(subject)}, endorsed by "${issuer}"`;
}

function takeTrailer(parts: Parts): void {
  const { counter } = decodeRecordTrailer(parts.peek(RECORD_TRAILER_BYTES));
  parts.take(
    RECORD_TRAILER_BYTES,
    "authenticated",
    "Tag",
    `AES-256-GCM, message ${counter} under this key. Each number is accepted once`,
  );
}

function takeEntries(parts: Parts, entries: readonly Uint8Array[]): void {
  for (const bytes of entries.slice(0, ENTRIES_SHOWN_MAX)) {
    const { seqno, view, isSignature, privateBytes } = decodeEntry(nativeSuite, undefined, bytes);
    const name = `Entry ${view}.${seqno}`;
    const what = isSignature ? "a signature over the whole ledger" : "its public part";
    parts.take(bytes.length - privateBytes, "authenticated", name, what);
    parts.take(privateBytes, "encrypted", name, "its private part: keys and values of records");
  }
  parts.take(parts.left, "encrypted", "More entries", `${entries.length - ENTRIES_SHOWN_MAX} more`);
}

function headerText(message: ConsensusMessage): string {
  switch (message.type) {
    case "append-entries": {
      const count = message.seqno - message.prevSeqno;
      const entries = count === 1 ? `entry ${message.seqno}` : `entries ${message.prevSeqno + 1} to ${message.seqno}`;
      return `view ${message.view}, ${count === 0 ? "no entries" : entries}, committed up to ${message.commitSeqno}`;
    }
    case "append-entries-response":
      return `view ${message.view}, ${message.success ? "stored" : "needs entries"} up to ${message.lastSeqno}`;
    default:
      return `${message.type}, view ${message.view}`;
  }
}
