/** Carries each request with `fetch`. */
import { errorCode, fieldsOf, fromUtf8 } from "@sealane/wire";
import type { Headers } from "@sealane/wire/session";
import type { Distrust } from "../errors.js";
import type { Attempt, Carrier } from "./carrier.js";
import type { Fetch } from "./platform.js";

const NOT_CONNECTED = /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT)$/;

export class FetchCarrier implements Carrier {
  readonly #fetch: Fetch;
  readonly #distrust: (error: unknown) => Distrust | undefined;

  constructor(fetch: Fetch, distrust: (error: unknown) => Distrust | undefined) {
    this.#fetch = fetch;
    this.#distrust = distrust;
  }

  carry(attempt: Attempt): void {
    void this.#carry(attempt);
  }

  close(): void {}

  async #carry(attempt: Attempt): Promise<void> {
    const { id, origin, path, method, body } = attempt;
    attempt.wasSent = true;
    const controller = new AbortController();
    attempt.holder = { giveUp: () => controller.abort() };
    const headers: Record<string, string> = { accept: "application/json", ...attempt.headers };
    if (body.length > 0) headers["content-type"] = "application/json";
    try {
      const answer = await this.#fetch(origin + path, {
        method,
        headers,
        ...(body.length > 0 && { body: fromUtf8(body) }),
        signal: controller.signal,
        // The client follows redirects itself, because they must lead only to other nodes.
        redirect: "manual",
      });
      const bytes = new Uint8Array(await answer.arrayBuffer());
      attempt.take({ id, more: false, status: answer.status, headers: headersOf(answer.headers), body: bytes });
    } catch (cause) {
      const distrust = this.#distrust(cause);
      // Only Node.js says at which step `fetch` has failed.
      attempt.wasSent = distrust === undefined && !NOT_CONNECTED.test(errorCode(fieldsOf(cause).cause) ?? "");
      refuse(attempt, distrust, cause);
    }
  }
}

/** Ends an attempt whose connection failed. */
export function refuse(attempt: Attempt, distrust: Distrust | undefined, cause: unknown): void {
  const { origin } = attempt;
  if (distrust === undefined) {
    attempt.fail("unreachable", `${origin} cannot be reached`, { cause });
    return;
  }
  attempt.fail("untrusted", `${origin} ${distrust.reason}`, { cause, retryable: distrust.mayEnd });
}

function headersOf(headers: Iterable<readonly [string, string]>): Headers {
  const all: Record<string, string> = {};
  for (const [name, value] of headers) all[name.toLowerCase()] = value;
  return all;
}
