/**
 * Keeps a program's credentials current, and warns before they end (docs/spec/connection.md §7).
 *
 * It reads them again and compares the bytes. So it does not matter how a tool replaces a file, or
 * whether the file system reports changes. Each round looks at the time of day, and no timer waits
 * for a date. So a suspended process or a changed clock delays nothing by more than one round.
 */
import type { Issued } from "@sealane/crypto/internal";
import { equalBytes } from "@sealane/wire";
import { timeText } from "./authorities.js";
import type { ConnectionEvent } from "./connection.js";
import type { Pem } from "./credentials.js";
import { ConnectionError } from "./errors.js";
import { checkRenewal, type Identity, readIdentity } from "./identity.js";
import { type Peer, quoted } from "./peer.js";
import { type Fetched, type Source, unusable } from "./source.js";

const DAY_MS = 86_400_000;
const ROUND_MS_MIN = 100;
const ROUND_MS_MAX = 5000;
/**
 * Tools renew when a third of a certificate's life is left. So if only a fifth is left, the renewal
 * has failed.
 */
const WARNING_SHARE = 1 / 5;
const WARNING_MS_MAX = 30 * DAY_MS;
/** A tool may write the key and the certificate one after the other. That is not yet a fault. */
const FAULT_MS_MIN = 1000;
const WARNINGS_MAX = 4096;

/** All connections of a process share it, so that a thousand of them print one warning. */
const printed = new Map<string, number>();

export class Keeper {
  #identity: Identity;
  #fetched: Fetched;
  readonly #source: Source;
  readonly #notify: (event: ConnectionEvent) => void;
  /** Invariant: the current certificate proves each of them. */
  readonly #names = new Set<string>();
  readonly #reported = new Map<string, number>();
  /**
   * New credentials from the last round. The next round must read the same bytes, which shows that
   * no tool is still writing the file.
   */
  #candidate: Fetched | undefined;
  #fault: { readonly error: ConnectionError; readonly sinceMs: number } | undefined;
  #timer: NodeJS.Timeout | undefined;
  #dueMs = 0;
  #isReading = false;

  /** @throws {ConnectionError} `bad-credentials`. */
  constructor(source: Source, fetched: Fetched, notify: (event: ConnectionEvent) => void) {
    this.#source = source;
    this.#notify = notify;
    this.#fetched = fetched;
    this.#identity = readIdentity(fetched, Date.now());
    this.#names.add(this.#identity.peer.name);
    this.#warnOfEnds();
    this.#schedule(this.#roundMs());
  }

  get identity(): Identity {
    return this.#identity;
  }

  /** Says why this program has no newer credentials. It is empty, or begins with a space. */
  get advice(): string {
    if (this.#fault !== undefined)
      return ` This program has not taken its renewed credentials. ${this.#fault.error.message}`;
    return this.#source.canChange
      ? ""
      : " This program cannot read its credentials again, so restart it with the new ones.";
  }

  /** Looks for new credentials soon, because one program has refused the other. */
  hurry(): void {
    // Any stranger can cause a refusal, so refusals must not start a round each.
    if (this.#timer !== undefined && this.#dueMs - performance.now() > 5 * ROUND_MS_MIN)
      this.#schedule(5 * ROUND_MS_MIN);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  /** Warns if a certificate is near its end, or past it. */
  watch(certificate: Issued, peer: Peer, role: "own" | "peer" | "authority"): void {
    const { notBeforeMs, endMs, commonNames } = certificate;
    const leftMs = endMs - Date.now();
    if (leftMs > Math.min(WARNING_MS_MAX, (endMs - notBeforeMs) * WARNING_SHARE)) return;
    const what = {
      own: `The certificate of this program, ${quoted(peer.name)},`,
      peer: `The certificate of the other program, ${quoted(peer.name)},`,
      authority: `The certificate of the authority${commonNames.length > 0 ? ` ${quoted(commonNames.join("/"))}` : ""}`,
    }[role];
    const when =
      leftMs > 0 ? `expires at ${timeText(endMs)}. Connections fail after that` : `has expired at ${timeText(endMs)}`;
    const advice = role === "peer" ? " If you have done so, read the warnings of that program." : this.advice;
    this.warn("expiring", peer, new ConnectionError("expiring", `${what} ${when}. Renew it.${advice}`));
  }

  /**
   * Reports the same thing once a day. The process gets a warning too, because a program may have
   * no `onEvent`, or one that skips the types that it does not know.
   */
  warn(type: "expiring" | "not-renewed", peer: Peer, error: ConnectionError): void {
    if (!isDue(this.#reported, error.message)) return;
    this.#notify({ type, peer, error });
    if (isDue(printed, error.message)) process.emitWarning(error);
  }

  #schedule(delayMs: number): void {
    clearTimeout(this.#timer);
    this.#dueMs = performance.now() + delayMs;
    this.#timer = setTimeout(() => this.#round(), delayMs).unref();
  }

  /** Rounds are more frequent near the end, so that a short certificate is renewed in time. */
  #roundMs(): number {
    return Math.max(ROUND_MS_MIN, Math.min(ROUND_MS_MAX, Math.abs(this.#identity.endMs - Date.now()) / 20));
  }

  #round(): void {
    this.#schedule(this.#roundMs());
    // A file system may hang. So the warnings do not wait for the read, and only one read runs at a
    // time.
    if (this.#source.canChange && !this.#isReading) void this.#read();
    else this.#warnOfEnds();
  }

  async #read(): Promise<void> {
    this.#isReading = true;
    try {
      const fetched = await this.#source.fetch();
      if (this.#timer !== undefined) this.#consider(fetched);
    } catch (cause) {
      const error =
        cause instanceof ConnectionError ? cause : unusable("credentials", "reading them has failed", cause);
      if (this.#timer !== undefined) this.#handleFault(error);
    }
    this.#isReading = false;
    if (this.#timer !== undefined && this.#candidate === undefined) this.#warnOfEnds();
  }

  #consider(fetched: Fetched): void {
    const before = this.#candidate;
    this.#candidate = undefined;
    if (isSame(fetched, this.#fetched) && Date.now() < this.#identity.spareAtMs) {
      this.#fault = undefined;
      return;
    }
    const nowMs = Date.now();
    const next = readIdentity(fetched, nowMs);
    checkRenewal(this.#identity, next, this.#names, fetched, nowMs);
    this.#fault = undefined;
    // A half-written list of authorities may look valid, so wait until two rounds read the same
    // bytes.
    if (before === undefined || !isSame(fetched, before)) {
      this.#candidate = fetched;
      this.#schedule(ROUND_MS_MIN);
      return;
    }
    this.#identity = next;
    this.#fetched = fetched;
    this.#names.add(next.peer.name);
    this.#schedule(this.#roundMs());
    this.#notify({ type: "renewed", peer: next.peer });
  }

  #handleFault(error: ConnectionError): void {
    const nowMs = performance.now();
    const sinceMs = this.#fault?.sinceMs ?? nowMs;
    this.#candidate = undefined;
    this.#fault = { error, sinceMs };
    if (nowMs - sinceMs < FAULT_MS_MIN) {
      this.hurry();
      return;
    }
    const message = `${error.message} This program keeps the credentials that it has, and tries again.`;
    this.warn("not-renewed", this.#identity.peer, new ConnectionError("bad-credentials", message, { cause: error }));
  }

  #warnOfEnds(): void {
    const { certificate, peer, issuer, authorities } = this.#identity;
    this.watch(certificate, peer, "own");
    // An authority that was replaced may stay in the list. So only the one that ends last is
    // watched here, and each link watches the authority of its peer.
    const last = authorities.reduce((a, b) => (b.endMs > a.endMs ? b : a));
    for (const each of new Set([issuer ?? last, last])) this.watch(each, peer, "authority");
  }
}

function isSame(a: Fetched, b: Fetched): boolean {
  const isEqual = (x: Pem, y: Pem): boolean =>
    typeof x === "string" || typeof y === "string" ? x === y : equalBytes(x, y);
  const parts = ["key", "certificate", "authority"] as const;
  return a.passphrase === b.passphrase && parts.every((part) => isEqual(a[part].content, b[part].content));
}

/** Whether a day has passed since the last time, in either direction. */
function isDue(times: Map<string, number>, key: string): boolean {
  const nowMs = Date.now();
  if (Math.abs(nowMs - (times.get(key) ?? -Infinity)) < DAY_MS) return false;
  times.delete(key);
  times.set(key, nowMs);
  const [oldest] = times.keys();
  if (times.size > WARNINGS_MAX && oldest !== undefined) times.delete(oldest);
  return true;
}
