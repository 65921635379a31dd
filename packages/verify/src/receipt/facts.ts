/**
 * What a verified receipt proves, and how (docs/spec/ledger.md §9.3). Digests and keys are bytes,
 * ids are hex.
 */
import type { TxId } from "@sealane/wire";

/** One step of the verifier. `steps` lists them in order. Every digest has 32 bytes. */
export type ReceiptStep =
  /** `digest` is SHA-256 of the evidence text. */
  | { readonly type: "evidence"; readonly text: string; readonly digest: Uint8Array }
  /** The claims digest in the receipt. If claims were given, it is also their SHA-256. */
  | { readonly type: "claims"; readonly digest: Uint8Array }
  /** `digest` is SHA-256(write set digest ‖ evidence digest ‖ claims digest). */
  | { readonly type: "leaf"; readonly digest: Uint8Array }
  /** `node` is SHA-256(`left` ‖ `right`). The receipt contains the sibling, which is on `side`. */
  | {
      readonly type: "fold";
      readonly side: "left" | "right";
      readonly left: Uint8Array;
      readonly right: Uint8Array;
      readonly node: Uint8Array;
    }
  /** The signature over `root` verifies. `keyId` is the SHA-256 of the signer's public key. */
  | { readonly type: "signature"; readonly by: "node" | "service"; readonly root: Uint8Array; readonly keyId: string }
  /**
   * The key `issuerKeyId` signed the certificate of the key `keyId`. The last issuer is the given
   * service.
   */
  | { readonly type: "endorsement"; readonly keyId: string; readonly issuerKeyId: string };

/**
 * What a receipt proves to anyone who trusts the service: the service committed a transaction with
 * these digests. An entry is that transaction if its SHA-256 is `writeSetDigest`. Claims belong to
 * it if their SHA-256 is `claimsDigest`.
 */
export interface ReceiptFacts {
  readonly form: "json" | "cose";
  /**
   * `undefined` for entries of type 0 and signature transactions, whose receipts name no
   * transaction.
   */
  readonly transactionId?: TxId;
  /**
   * `undefined` for the same receipts. They only prove that `leaf` is in the tree. For an entry of
   * type 0, `leaf` is the SHA-256 of the entry: compare it with the entry you have.
   */
  readonly writeSetDigest?: Uint8Array;
  /** `undefined` for types 0 and 3. 32 zero bytes mean that the application made no claims. */
  readonly claimsDigest?: Uint8Array;
  /** For a signature transaction, this is the root that it signed. */
  readonly leaf: Uint8Array;
  readonly root: Uint8Array;
  /** The node that signed. Only in the JSON form. */
  readonly nodeId?: string;
  /**
   * What the service signed beside the root. Only in the COSE form. `issuedAt` is Unix time in
   * seconds.
   */
  readonly signature?: {
    readonly txId: TxId;
    readonly issuer: string;
    readonly subject: string;
    readonly issuedAt: number;
  };
  /** The service's public key: SubjectPublicKeyInfo in DER. Everything above rests on this key. */
  readonly serviceKey: Uint8Array;
  /** The hex SHA-256 of `serviceKey`. */
  readonly serviceId: string;
  readonly steps: readonly ReceiptStep[];
}
