/**
 * The two certificates of one link, over its life (docs/spec/connection.md §7). A link keeps the
 * ones with which it was opened, so a renewal needs a new link.
 */
import { CertificateError, type PublicKey } from "@sealane/crypto";
import type { Issued } from "@sealane/crypto/internal";
import { mlKemOf } from "@sealane/crypto/ml-kem/internal";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { equalBytes, NodeId } from "@sealane/wire";
import { ChannelEnd } from "../channel-end.js";
import { Exchange } from "../exchange/exchange.js";
import type { ChannelLimits } from "../limits.js";
import { isSameAuthority, issuerOf } from "./authorities.js";
import { ConnectionError } from "./errors.js";
import type { Identity } from "./identity.js";
import type { Keeper } from "./keeper.js";
import { quoted, type Trusted } from "./peer.js";
import type { Settings } from "./settings.js";

/** The links of a listener are replaced over this time, so their key exchanges do not pile up. */
const SPREAD_MS_MAX = 5000;
/** How long a link keeps an old certificate after the peer has refused the renewed one. */
const RETRY_MS_MIN = 1000;
const RETRY_MS_MAX = 600_000;

const LIMITS: Partial<ChannelLimits> = {
  // With full pieces, one key encrypts 2^38 bytes. RFC 8446 §5.5 allows 2^38.5.
  rekeyAtRecords: 2 ** 18,
  // On a slow network, an exchange and the records under the old keys wait behind a whole window.
  handshakeTimeoutMs: 600_000,
  oldReceiveKeyMs: 600_000,
  // This limit can be high, because a link allows an unproven peer only one exchange.
  attemptsPerSecond: 1000,
};

export class Standing {
  readonly #own: Identity;
  readonly other: Trusted;
  readonly #keeper: Keeper;
  /** The credentials that the last check has seen. */
  #seen: Identity;
  /**
   * The peer's issuer. The link keeps it even if the program removes it from its list, so a wrong
   * file ends no link.
   */
  #authority: Issued;
  /** On the clock of `performance.now`. */
  #replaceAtMs = Infinity;

  constructor(keeper: Keeper, own: Identity, other: Trusted, isFallback: boolean) {
    this.#own = own;
    this.other = other;
    this.#keeper = keeper;
    this.#seen = isFallback ? keeper.identity : own;
    this.#authority = other.authority;
    if (!isFallback) return;
    const pauseMs = Math.max(RETRY_MS_MIN, Math.min(RETRY_MS_MAX, (own.endMs - Date.now()) / 4));
    this.#replaceAtMs = performance.now() + pauseMs;
  }

  /**
   * Makes the link's channel. The channel lets this object check the peer's certificates, because
   * its own reader accepts only those of Sealane's services.
   */
  createChannel({ rekeyAfterMs }: Settings): ChannelEnd {
    const keyOf = (der: Uint8Array): PublicKey => this.#keyOf(der);
    const options = {
      suite,
      self: this.#own.self,
      peer: NodeId.parse(this.other.peer.fingerprint),
      trust: { serviceCertificate: this.#authority.der, trusted: () => true },
      limits: { ...LIMITS, rekeyAtAgeMs: rekeyAfterMs },
    };
    class LinkExchange extends Exchange {
      constructor(...[party, ...rest]: ConstructorParameters<typeof Exchange>) {
        super({ ...party, keyOf }, ...rest);
      }
    }
    return new ChannelEnd(options, { Exchange: LinkExchange, kem: mlKemOf(suite) });
  }

  /**
   * Checks the certificate in a message of a key exchange.
   * @throws {CertificateError}
   */
  #keyOf(der: Uint8Array): PublicKey {
    const { certificate, publicKey } = this.other;
    // Otherwise the peer could greet with one certificate, and continue with another one.
    if (!equalBytes(der, certificate.der)) throw new CertificateError("issuer-mismatch");
    issuerOf(certificate, [this.#authority], Date.now());
    return publicKey;
  }

  /**
   * Warns of what ends soon. Call it only when the peer has proven its key.
   * @returns Whether a new link should replace this one now.
   */
  check(): boolean {
    const { identity } = this.#keeper;
    if (identity !== this.#seen) this.#handleRenewal(identity);
    this.#keeper.watch(this.other.certificate, this.other.peer, "peer");
    this.#keeper.watch(this.#authority, this.other.peer, "authority");
    return performance.now() >= this.#replaceAtMs;
  }

  #handleRenewal(identity: Identity): void {
    this.#seen = identity;
    const renewed = identity.authorities.filter((each) => isSameAuthority(each, this.#authority));
    try {
      this.#authority = issuerOf(this.other.certificate, renewed, Date.now());
    } catch (cause) {
      if (!(cause instanceof CertificateError)) throw cause;
      // No new link could replace this one. `check` reports a certificate that has expired.
      if (Date.now() >= this.other.certificate.endMs) return;
      this.#replaceAtMs = Infinity;
      const what = `The renewed credentials lack the authority of ${quoted(this.other.peer.name)}.`;
      const message = `${what} Its connection cannot come back after a break. Add that authority, or close the connection.`;
      this.#keeper.warn("not-renewed", this.other.peer, new ConnectionError("untrusted", message));
      return;
    }
    if (equalBytes(identity.certificate.der, this.#own.certificate.der)) return;
    const delayMs = Math.random() * Math.min(SPREAD_MS_MAX, (this.#own.endMs - Date.now()) / 4);
    this.#replaceAtMs = Math.min(this.#replaceAtMs, performance.now() + delayMs);
  }
}
