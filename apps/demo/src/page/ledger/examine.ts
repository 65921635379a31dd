/**
 * Checks whether the service signed the bytes of an entry (docs/spec/ledger.md §9.3). The steps go
 * from the bytes to their digest, to the leaf, along the path to the root, to the signature, and to
 * the service. With a changed byte, the result shows where the proof breaks.
 */
import { nobleSuite } from "@sealane/crypto";
import { type DecodedEntry, decodeEntry, LedgerError } from "@sealane/ledger";
import { MerkleTree } from "@sealane/ledger/append";
import { type Invalid, type ReceiptCrypto, ReceiptError, verify } from "@sealane/verify";
import type { JsonReceipt, ReceiptStep } from "@sealane/verify/parts";
import { base64, equalBytes, hex } from "@sealane/wire";
import type { ReceiptView } from "../../server/feed.js";

export interface Check {
  /**
   * `changed` means that the digest differs from that of the original entry. `broken` ends the
   * proof.
   */
  readonly state: "holds" | "changed" | "broken";
  readonly title: string;
  readonly detail?: string;
  /** 64 hex digits. */
  readonly digest?: string | undefined;
}

export interface Examined {
  readonly holds: boolean;
  readonly checks: readonly Check[];
}

/**
 * @param bytes - The entry, perhaps with changed bytes.
 * @param original - The entry from the node.
 * @param given - The receipt of the original entry.
 */
export async function examine(
  bytes: Uint8Array,
  original: DecodedEntry,
  given: ReceiptView,
  crypto: ReceiptCrypto,
): Promise<Examined> {
  const checks: Check[] = [];
  const entry = readEntry(bytes, checks);
  const digest = await crypto.sha256(bytes);
  const isSame = equalBytes(digest, original.writeSetDigest);
  checks.push({
    state: isSame ? "holds" : "changed",
    title: "Digest of the stored bytes",
    detail: isSame
      ? "SHA-256 of header, tag, IV, public part and ciphertext"
      : "SHA-256 of other bytes, so the digest differs",
    digest: hex(digest),
  });
  if (original.isSignature && entry !== undefined) checkTree(entry, checks);

  // We do not trust the server that built the receipt, so we put the digest of these bytes into it.
  const receipt: JsonReceipt = JSON.parse(given.receipt);
  const claimed = withBytes(receipt, original.isSignature ? entry : undefined, digest);
  const options = { crypto, serviceCertificate: given.serviceCertificate };
  const expected = await stepsOf(JSON.stringify(receipt), options);
  const got = await stepsOf(JSON.stringify(claimed), options);
  for (const [index, step] of got.steps.entries()) checks.push(checkOf(step, expected.steps[index]));
  if (got.error !== undefined) checks.push(brokenBy(got.error));
  return { holds: checks.every(({ state }) => state === "holds"), checks };
}

function readEntry(bytes: Uint8Array, checks: Check[]): DecodedEntry | undefined {
  try {
    const entry = decodeEntry(nobleSuite, undefined, bytes);
    checks.push({ state: "holds", title: "The entry can be read", detail: `type ${entry.entryType}, without any key` });
    return entry;
  } catch (error) {
    if (!(error instanceof LedgerError)) throw error;
    checks.push({ state: "broken", title: "The entry cannot be read", detail: error.message });
    return undefined;
  }
}

/** A signature entry contains the tree that it signs (docs/spec/ledger.md §6.4). */
function checkTree({ signature }: DecodedEntry, checks: Check[]): void {
  if (signature === undefined) return;
  let root: Uint8Array | undefined;
  try {
    root = MerkleTree.deserialise(nobleSuite, signature.tree).root();
  } catch (error) {
    if (!(error instanceof LedgerError)) throw error;
  }
  const holds = root !== undefined && equalBytes(root, signature.root);
  checks.push({
    state: holds ? "holds" : "broken",
    title: holds
      ? "The tree in this entry has the signed root"
      : "The tree in this entry has another root than the signed one",
    digest: root && hex(root),
  });
}

/**
 * Puts the given digest into the receipt. The receipt of a signature entry gets the entry's
 * signature and root instead, because it proves that root (docs/spec/ledger.md §9.1).
 */
function withBytes(receipt: JsonReceipt, signatureEntry: DecodedEntry | undefined, digest: Uint8Array): JsonReceipt {
  const { signature } = signatureEntry ?? {};
  if (signature !== undefined)
    return { ...receipt, signature: base64(signature.sig), leaf: hex(signature.root), node_id: signature.node };
  const { leaf_components: components } = receipt;
  if (components === undefined) return receipt;
  return { ...receipt, leaf_components: { ...components, write_set_digest: hex(digest) } };
}

async function stepsOf(
  receipt: string,
  options: { readonly crypto: ReceiptCrypto; readonly serviceCertificate: string },
): Promise<{ readonly steps: readonly ReceiptStep[]; readonly error: Invalid["error"] | undefined }> {
  const verdict = await verify(receipt, { ...options, kinds: ["receipt"] });
  const { error } = verdict;
  if (verdict.error === undefined) return { steps: verdict.signed?.steps ?? [], error };
  return { steps: error instanceof ReceiptError ? error.steps : [], error };
}

function checkOf(step: ReceiptStep, expected: ReceiptStep | undefined): Check {
  const digest = digestOf(step);
  const before = expected && digestOf(expected);
  const state = digest === before ? "holds" : "changed";
  switch (step.type) {
    case "evidence":
      return { state, title: "Commit evidence", detail: step.text, digest };
    case "claims":
      return { state, title: "Claims of the application", detail: claimsText(step.digest), digest };
    case "leaf":
      return { state, title: "Leaf of the Merkle tree", detail: "SHA-256 of the three digests above", digest };
    case "fold":
      return {
        state,
        title: step.side === "left" ? "Joined with its left sibling" : "Joined with its right sibling",
        detail: hex(step.side === "left" ? step.left : step.right),
        digest,
      };
    case "signature":
      return { state, title: `The root is signed by the ${step.by}`, detail: step.keyId, digest };
    case "endorsement":
      return { state, title: "That node is endorsed by the service", detail: step.issuerKeyId };
    default:
      return step satisfies never;
  }
}

function digestOf(step: ReceiptStep): string | undefined {
  switch (step.type) {
    case "evidence":
    case "claims":
    case "leaf":
      return hex(step.digest);
    case "fold":
      return hex(step.node);
    case "signature":
      return hex(step.root);
    case "endorsement":
      return undefined;
    default:
      return step satisfies never;
  }
}

function claimsText(digest: Uint8Array): string {
  return digest.every((byte) => byte === 0) ? "none" : "the digest of the application's claims";
}

function brokenBy({ code, message }: Invalid["error"]): Check {
  const detail =
    code === "bad-signature" ? "The signature is for another root, so the service never signed these bytes." : message;
  return { state: "broken", title: "The proof breaks here", detail };
}
