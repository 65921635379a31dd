/**
 * Opens TLS connections to the nodes of the service that a setting names, and learns its
 * certificate from them. Nobody gets a connection before its certificates are checked.
 */
import type { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { connect, createSecureContext, type SecureContext, type TLSSocket } from "node:tls";
import type { Clock } from "../clock.js";
import { CONNECT_TIMEOUT_MS, targetOf } from "../node/dial.js";
import { warnOnce } from "../warn-once.js";
import { serviceIn } from "./chain.js";

/** A node shows at most four. */
const CHAIN_LENGTH_MAX = 8;
const NEW_KEY =
  "the service has a new key, and the setting has the fingerprint of the one before. It stops working at the next " +
  "change. Ask the operators for the new fingerprint (`sealane status`), and put it into the setting";

export class KnownService {
  /** PEM. It is undefined until the first handshake. */
  certificate: string | undefined;
  readonly #fingerprint: string;
  readonly #clock: Clock;
  #context: SecureContext | undefined;
  #hasNewKey = false;
  #lastUrl: URL | undefined;

  constructor(fingerprint: string, clock: Clock) {
    this.#fingerprint = fingerprint;
    this.#clock = clock;
  }

  /**
   * @param signal - Ends the attempt. It has no effect on a connection that was returned.
   * @throws The errors of the connection, or a `Refusal`.
   */
  async connect(url: URL, signal?: AbortSignal): Promise<TLSSocket> {
    signal?.throwIfAborted();
    const target = targetOf(url);
    // The empty list replaces the authorities of Node. No session is resumed, because a resumed
    // handshake shows no certificates.
    this.#context ??= createSecureContext({ minVersion: "TLSv1.3", ca: [] });
    const socket = connect({ ...target, secureContext: this.#context, rejectUnauthorized: false });
    // An error may come while nobody else listens. The closed socket then fails its next user.
    socket.setNoDelay(true).on("error", () => {});
    const giveUp = () =>
      socket.destroy(Object.assign(new Error("the handshake has not ended in time"), { code: "ETIMEDOUT" }));
    const cancelTimer = this.#clock.after(CONNECT_TIMEOUT_MS, giveUp, true);
    signal?.addEventListener("abort", giveUp);
    try {
      await once(socket, "secureConnect");
      const { certificate, hasNewKey } = serviceIn(chainOf(socket), this.#fingerprint, target.host, Date.now());
      if (hasNewKey) warnOnce(NEW_KEY);
      // A lagging node still shows the previous certificate.
      if (hasNewKey || !this.#hasNewKey) this.certificate = certificate.toString();
      this.#hasNewKey ||= hasNewKey;
      this.#lastUrl = url;
      return socket;
    } catch (error) {
      socket.destroy();
      throw error;
    } finally {
      cancelTimer();
      signal?.removeEventListener("abort", giveUp);
    }
  }

  /** An open connection does not show that the service has a new key. This never rejects. */
  async lookAgain(signal: AbortSignal | undefined): Promise<void> {
    if (this.#lastUrl === undefined) return;
    const socket = await this.connect(this.#lastUrl, signal).catch(() => undefined);
    socket?.destroy();
  }
}

function chainOf(socket: TLSSocket): X509Certificate[] {
  const chain: X509Certificate[] = [];
  let next = socket.getPeerX509Certificate();
  for (; next !== undefined && chain.length < CHAIN_LENGTH_MAX; next = next.issuerCertificate) chain.push(next);
  return chain;
}
