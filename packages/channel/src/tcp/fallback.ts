/**
 * Lets a connection continue with its old certificate while its peer refuses the renewed one
 * (docs/spec/connection.md §7). Anyone on the path can forge a refusal, so the next links alternate
 * between the old and the current certificate.
 */
import { equalBytes } from "@sealane/wire";
import { timeText } from "./authorities.js";
import { ConnectionError } from "./errors.js";
import type { Identity } from "./identity.js";
import { type Peer, quoted } from "./peer.js";

export class Fallback {
  /** The credentials of the last link that has carried the connection. */
  #last: Identity | undefined;
  /** Why the peer has refused newer credentials after that link ended. */
  #refusal: ConnectionError | undefined;

  /** The credentials for the next link. Undefined stands for the current ones. */
  get identity(): Identity | undefined {
    return this.#refusal === undefined ? undefined : this.#usable();
  }

  /** Whether these credentials have a new key, and the old ones are still valid. */
  hasOtherKey({ self }: Identity): boolean {
    const last = this.#usable();
    return last !== undefined && last.self.id !== self.id;
  }

  handleRefusal(refused: Identity, error: ConnectionError): void {
    this.#refusal = this.#isLast(refused) ? undefined : error;
  }

  /** @returns A warning, if the link has the old certificate because of a refusal. */
  handleAttached(own: Identity, peer: Peer): ConnectionError | undefined {
    const cause = this.#isLast(own) ? this.#refusal : undefined;
    this.#last = own;
    this.#refusal = undefined;
    if (cause === undefined) return undefined;
    const what = `The connection to ${quoted(peer.name)} keeps the old certificate, which ends at ${timeText(own.endMs)}.`;
    return new ConnectionError("refused", `${what} ${cause.message}`, { cause });
  }

  #usable(): Identity | undefined {
    return this.#last !== undefined && Date.now() < this.#last.endMs ? this.#last : undefined;
  }

  #isLast({ certificate }: Identity): boolean {
    return this.#last !== undefined && equalBytes(certificate.der, this.#last.certificate.der);
  }
}
