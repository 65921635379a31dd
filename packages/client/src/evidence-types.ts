/** What `receipt` and `proof` take and return. */
import type { ProofFacts, ReceiptCrypto, Valid } from "@sealane/verify";
import type { ReceiptFacts } from "@sealane/verify/parts";
import type { CallOptions } from "./call-options.js";

export type ReceiptForm = "json" | "cose";

export interface TrustOptions {
  /** The current certificate of the service, in PEM. Default: the one that `connect` got. */
  readonly serviceCertificate?: string | undefined;
  /** Default: Web Crypto. */
  readonly crypto?: ReceiptCrypto | undefined;
}

/** What a receipt must prove. */
export interface ReceiptChecks extends TrustOptions {
  /** The certificate of the service that committed the transaction. PEM. */
  readonly serviceCertificate: string;
  /** The claims that the application must have attached to the transaction. */
  readonly claims?: Uint8Array | undefined;
}

/** A valid receipt. Anyone can check it again with `@sealane/verify`, without a node. */
export interface VerifiedReceipt {
  /** The receipt in COSE, or its JSON text as UTF-8. */
  readonly receipt: Uint8Array;
  /** What the receipt proves. */
  readonly facts: ReceiptFacts;
  /** Its result is `limited` if the receipt rests on a key from before a recovery. */
  readonly verdict: Valid<"receipt">;
}

/** The key of a record, or the path of an application's `history` endpoint with its parameters. */
export type Subject = string | { readonly endpoint: string };

/** A time, or the id of a transaction. Changes up to and including it count. */
export type At = Date | string;

export interface ProofRequest extends CallOptions, TrustOptions {
  /** Default: now. */
  readonly at?: At | undefined;
  /**
   * Has the service write into its ledger that the key had no other change. That takes a quorum of
   * the nodes, and witnesses can then sign it.
   */
  readonly record?: boolean | undefined;
  /**
   * Adds the roles and credentials that the caller of the change had at that time. The client needs
   * the right to read the users under `/node/maps`.
   */
  readonly callers?: boolean | undefined;
}

export interface VerifiedProof {
  /** JSON. Anyone can check it later with `verify` or `sealane verify`. */
  readonly proof: string;
  readonly facts: ProofFacts;
  /** Says in words what the proof shows. Its result is `limited` if it leaves something open. */
  readonly verdict: Valid<"proof">;
}
