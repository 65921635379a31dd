/**
 * Step 3: the primary encrypts an entry once. The same bytes go to its disk, over the network, and
 * to the backup's disk. This is a short form of docs/spec/ledger.md §2:
 *
 *     u32 size | u64 seqno | u32 view | u8 kind | u32 size | public part | tag | encrypted text
 *
 * The seqno and the view are the nonce. It never repeats, because a view has one primary, and a
 * seqno that a rollback or a crash has freed is used again only in a later view.
 */
import type { ChannelSelf } from "@sealane/channel";
import type { Entry } from "@sealane/consensus";
import { AEAD_TAG_BYTES, type AeadKey, CertificateError, verifyEndorsement } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { concatBytes, fromUtf8, type NodeId, parseNodeId, type TxId, utf8, view, WireError } from "@sealane/wire";
import { Reader, Writer } from "@sealane/wire/codec";

const [WRITE, CONFIGURATION, SIGNATURE] = [0, 1, 2];
const NONCE_BYTES = 12;
const EMPTY = new Uint8Array(0);

export type Content = { text: string } | { configuration: readonly NodeId[] } | { signature: Uint8Array };
export type LedgerEntry = Entry & Content & { readonly sealed: Uint8Array };

export function seal(key: AeadKey, txId: TxId, content: Content): LedgerEntry {
  const fields = new Writer().u64(txId.seqno).u32(txId.view);
  if ("text" in content) fields.u8(WRITE).blob32(EMPTY);
  else if ("signature" in content) fields.u8(SIGNATURE).blob32(content.signature);
  else fields.u8(CONFIGURATION).blob32(utf8(content.configuration.join(",")));
  const clear = fields.done();
  const plaintext = "text" in content ? utf8(content.text) : EMPTY;
  const { tag, ciphertext } = key.seal(clear.subarray(0, NONCE_BYTES), clear, plaintext);
  return entryOf(txId, content, new Writer().blob32(concatBytes(clear, tag, ciphertext)).done());
}

/** Decrypts entries, up to the first one that is incomplete or was not sealed with this key. */
export function open(key: AeadKey, bytes: Uint8Array): LedgerEntry[] {
  const entries: LedgerEntry[] = [];
  try {
    for (const all = new Reader(bytes); all.remaining > 0; ) {
      const [start, body] = [all.offset, all.blob32()];
      const fields = new Reader(body);
      const txId = { seqno: fields.seqno(), view: view(fields.u32()) };
      const [kind, publicPart] = [fields.u8(), fields.blob32()];
      const [clear, tag] = [body.subarray(0, fields.offset), fields.bytes(AEAD_TAG_BYTES)];
      const plaintext = key.open(clear.subarray(0, NONCE_BYTES), clear, fields.rest(), tag);
      if (plaintext === undefined) break;
      let content: Content = { text: fromUtf8(plaintext) };
      if (kind === SIGNATURE) content = { signature: publicPart };
      if (kind === CONFIGURATION) content = { configuration: fromUtf8(publicPart).split(",").map(parseNodeId) };
      entries.push(entryOf(txId, content, bytes.subarray(start, all.offset)));
    }
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
  }
  return entries;
}

/** @param hash - Covers all entries before the signature. */
export function sign({ keyPair, certificate }: ChannelSelf, hash: Uint8Array): Content {
  return { signature: new Writer().blob32(certificate).bytes(suite.sign(keyPair.privateKey, hash)).done() };
}

/** Whether a node that the service has endorsed has signed this hash. */
export function verify(signature: Uint8Array, hash: Uint8Array, serviceCertificate: Uint8Array): boolean {
  try {
    const fields = new Reader(signature);
    return suite.verify(verifyEndorsement(suite, fields.blob32(), serviceCertificate).publicKey, hash, fields.rest());
  } catch (error) {
    if (error instanceof CertificateError || error instanceof WireError) return false;
    throw error;
  }
}

function entryOf(txId: TxId, content: Content, sealed: Uint8Array): LedgerEntry {
  return { ...txId, ...content, isSignature: "signature" in content, bytes: sealed.length, sealed };
}
