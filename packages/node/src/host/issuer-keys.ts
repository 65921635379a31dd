/**
 * Fetches the public keys with which an identity provider signs its tokens (OpenID Connect
 * Discovery 1.0, section 4).
 */
import { setTimeout as delay } from "node:timers/promises";
import { errorCode, errorMessage, fieldsOf } from "@sealane/wire";
import { type IssuerKeys, parseIssuerKeys } from "@sealane/wire/api";
import type { Dispatcher } from "undici";
import { causesOf } from "../base/errors.js";
import type { NodeEvent } from "../base/events.js";
import type { Input } from "../core/input.js";
import type { NodeCore } from "../core/node-core.js";
import { nowMs } from "./shared/clock.js";
import { deadline } from "./shared/deadline.js";

/** A key that an issuer has withdrawn counts for at most this long, while the issuer answers. */
const REFRESH_MS = 5 * 60_000;
/** When an issuer does not answer, the node asks again after this many ms. */
const RETRY_MS = 10_000;
const TIMEOUT_MS = 10_000;
/** How often a node looks whether it leads, and a primary hands in the keys that it has. */
const LOOK_MS = 1_000;
const ANSWER_BYTES_MAX = 256 * 1024;
const REDIRECTS_MAX = 3;
const THIS_MACHINE = ["127.0.0.1", "localhost", "[::1]"];
/** The codes with which OpenSSL says that it does not know who signed a certificate. */
const UNKNOWN_AUTHORITY = /SELF_SIGNED_CERT|^UNABLE_TO_/;

/** The node for which the keys are fetched. */
interface Host {
  readonly core: Pick<NodeCore, "role">;
  handle(input: Input): void;
}

/**
 * Fetches the keys again and again while this node leads, because only the primary records them. A
 * new primary fetches them at once.
 */
export function issuerFollower(issuer: string, host: Host, observer?: (event: NodeEvent) => void) {
  /** Aborted when somebody wants a fetch before it is due. */
  let wanted = new AbortController();

  function fetchNow(): void {
    wanted.abort();
  }

  /** Resolves when `signal` is aborted. */
  async function follow(signal: AbortSignal): Promise<void> {
    // The core gets the keys again and again, because a busy primary refuses to record them, and an
    // election can undo what it has recorded.
    const take = (keys: IssuerKeys): void => host.handle({ type: "issuer-keys", issuer, keys });
    signal.addEventListener("abort", fetchNow, { once: true });
    let keys: IssuerKeys | undefined;
    for (let dueMs = 0; !signal.aborted;) {
      const isDue = wanted.signal.aborted || nowMs() >= dueMs;
      wanted = new AbortController();
      if (host.core.role !== "primary") {
        if (dueMs > 0) observer?.({ type: "issuer", issuer, state: "idle", atMs: nowMs() });
        dueMs = 0;
        keys = undefined;
      } else if (isDue) {
        const fetched = await fetchIssuerKeys(issuer, signal).catch(errorMessage);
        if (signal.aborted) return;
        const problem = typeof fetched === "string" ? fetched : undefined;
        if (typeof fetched !== "string") keys = fetched;
        if (keys !== undefined) take(keys);
        host.handle({ type: "issuer-fetched", issuer, problem });
        const outcome = problem === undefined ? { state: "fetched" as const } : { state: "failed" as const, problem };
        observer?.({ type: "issuer", issuer, ...outcome, atMs: nowMs() });
        dueMs = nowMs() + (problem === undefined ? REFRESH_MS : RETRY_MS);
      } else if (keys !== undefined) take(keys);
      // This rejects only to end the pause early.
      await delay(LOOK_MS, undefined, { signal: wanted.signal, ref: false }).catch(() => {});
    }
  }

  return { follow, fetchNow };
}

/** @throws an error whose message is a sentence with the address and the reason. */
export async function fetchIssuerKeys(issuer: string, signal: AbortSignal): Promise<IssuerKeys> {
  const address = `${issuer.replace(/\/$/, "")}/.well-known/openid-configuration`;
  const isLocal = URL.canParse(issuer) && THIS_MACHINE.includes(new URL(issuer).hostname);
  const limits = { maxResponseSize: ANSWER_BYTES_MAX };
  const { Agent, EnvHttpProxyAgent } = await import("undici"); // It takes long to load.
  const dispatcher = isLocal ? new Agent(limits) : new EnvHttpProxyAgent(limits);
  try {
    const asking = { dispatcher, isLocal, signal };
    const keysAddress = await read(address, asking, ({ jwks_uri }) => {
      if (typeof jwks_uri === "string") return jwks_uri;
      throw new TypeError('its answer has no "jwks_uri"');
    });
    return await read(keysAddress, asking, signingKeys);
  } finally {
    await dispatcher.destroy();
  }
}

/** Keys for encryption must not count towards the limit. */
function signingKeys({ keys }: Readonly<Record<string, unknown>>): IssuerKeys {
  const signing = Array.isArray(keys) ? keys.filter((key) => fieldsOf(key).use !== "enc") : keys;
  return parseIssuerKeys({ keys: signing });
}

interface Asking {
  readonly dispatcher: Dispatcher;
  /** Whether the issuer is on this machine. */
  readonly isLocal: boolean;
  readonly signal: AbortSignal;
}

async function read<T>(
  address: string,
  asking: Asking,
  parse: (json: Readonly<Record<string, unknown>>) => T,
): Promise<T> {
  const signal = deadline(asking.signal, TIMEOUT_MS);
  try {
    return parse(fieldsOf(await getJson(new URL(address), { ...asking, signal })));
  } catch (cause) {
    const why = signal.aborted ? `it did not answer within ${TIMEOUT_MS / 1_000} s` : reasonOf(cause);
    throw new TypeError(`${address} cannot be used: ${why}.`, { cause });
  }
}

/** Anyone on the way could change an answer without TLS. So each step of a redirect needs it. */
async function getJson(first: URL, { dispatcher, isLocal, signal }: Asking): Promise<unknown> {
  const { fetch } = await import("undici");
  let url = first;
  for (let redirects = 0; redirects <= REDIRECTS_MAX; redirects += 1) {
    if (url.protocol !== "https:" && !(isLocal && THIS_MACHINE.includes(url.hostname))) {
      throw new TypeError(`${url.origin} does not use HTTPS`);
    }
    const response = await fetch(url, { dispatcher, signal, redirect: "manual" });
    if (response.ok) return response.json();
    await response.body?.cancel();
    const location = response.status < 400 ? response.headers.get("location") : null;
    if (location === null) throw new TypeError(`it answered with status ${response.status}`);
    url = new URL(location, url);
  }
  throw new TypeError(`it redirects more than ${REDIRECTS_MAX} times`);
}

/** `fetch` says only "fetch failed". The reason is its last cause. */
function reasonOf(error: unknown): string {
  if (error instanceof SyntaxError) return "its answer is not JSON";
  const cause = error instanceof TypeError ? (causesOf(error.cause).at(-1) ?? error) : error;
  const code = errorCode(cause) ?? "";
  if (UNKNOWN_AUTHORITY.test(code))
    return "its certificate is from an unknown authority, which NODE_EXTRA_CA_CERTS can name";
  return errorMessage(cause).replace(/\.$/, "") || code;
}
