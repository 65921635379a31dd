/**
 * Remembers the keys in clients' certificates. A joiner sends the same certificate four times a
 * second, and parsing it takes longer than the rest of the request.
 */

import { CertificateError, type CryptoSuite, type PublicKey, parseCertificate } from "@sealane/crypto";
import { hex, type NodeId } from "@sealane/wire";
import { BoundedMap } from "../../base/bounded-map.js";
import { unlessThrown } from "../../base/errors.js";
import { nodeIdOf } from "../state/identity.js";

/** How many certificates are remembered: twice as many as there can be waiting joiners. */
const CALLERS_MAX = 512;

export interface CallerKey {
  readonly id: NodeId;
  readonly publicKey: PublicKey;
}

export class CallerKeys {
  readonly #suite: CryptoSuite;
  /** By SHA-256 of the certificate. The least recently used comes first. */
  readonly #known = new BoundedMap<string, CallerKey>(CALLERS_MAX);

  constructor(suite: CryptoSuite) {
    this.#suite = suite;
  }

  /** @param certificate - DER. @throws CertificateError. */
  of(certificate: Uint8Array): CallerKey {
    const digest = hex(this.#suite.sha256(certificate));
    const key = this.#known.get(digest) ?? this.#read(certificate);
    this.#known.renew(digest, key);
    return key;
  }

  /** The id of the key that TLS has proven. Undefined also for a kind of key that no node has. */
  idOf(certificate: Uint8Array | undefined): NodeId | undefined {
    return certificate && unlessThrown(CertificateError, () => this.of(certificate).id);
  }

  #read(certificate: Uint8Array): CallerKey {
    const { publicKey } = parseCertificate(this.#suite, certificate);
    return { id: nodeIdOf(this.#suite, publicKey), publicKey };
  }
}
