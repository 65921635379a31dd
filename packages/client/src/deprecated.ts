/** The names of release 0.1.0, on top of today's client. Nothing else in the package uses them. */
import { fieldsOf, utf8 } from "@sealane/wire";
import { browserPlatform } from "./browser/platform.js";
import type { Fetch, FetchAnswer, FetchInit } from "./carriers/platform.js";
import { ServiceClient } from "./client.js";
import type { Client, ConnectOptions } from "./interface.js";
import { checkConnect } from "./known-options.js";

/** @deprecated The client chooses its pauses. Limit a call with `timeoutMs`. */
export const BACKOFF_MS_MIN = 50;
/** @deprecated The client chooses its pauses. Limit a call with `timeoutMs`. */
export const BACKOFF_MS_MAX = 2_000;

/** @deprecated Use `ConnectOptions`. */
export interface ClientOptions
  extends Pick<ConnectOptions, "urls" | "timeoutMs" | "attemptTimeoutMs" | "follow" | "random" | "clock"> {
  /** Must refuse servers that have no certificate from the service. */
  readonly fetch: (url: string, init: FetchInit) => Promise<FetchAnswer | TextAnswer>;
  /** Says which errors of `fetch` no retry can cure, such as a refused certificate. */
  readonly isFatal?: (error: unknown) => boolean;
}

interface TextAnswer {
  readonly status: number;
  text(): Promise<string>;
  arrayBuffer?(): Promise<ArrayBuffer>;
}

/** @deprecated Use `connect({ urls, serviceCertificate })`, which needs no `fetch`. */
export function createClient(given: ClientOptions): Client {
  const { fetch, isFatal, follow = false, ...options } = given;
  checkConnect(options);
  const whole: Fetch = async (url, init) => wholeAnswer(await fetch(url, init));
  const distrust = (error: unknown) =>
    isFatal?.(error)
      ? { mayEnd: false, reason: "has no valid certificate from the service. Check the address" }
      : undefined;
  // With a `fetch` of its own, a client opens no connections of the platform.
  return new ServiceClient({ ...options, follow, fetch: whole }, { ...browserPlatform, distrust });
}

/** Adds what a `fetch` for 0.1.0 could leave out. */
function wholeAnswer(answer: FetchAnswer | TextAnswer): FetchAnswer {
  const hasHeaders = "headers" in answer && Symbol.iterator in fieldsOf(answer.headers);
  // An answer without `arrayBuffer` is a `TextAnswer`, and `slice` allocates no shared memory.
  const fromText = async () => utf8(await (answer as TextAnswer).text()).slice().buffer as ArrayBuffer;
  return {
    status: answer.status,
    headers: hasHeaders ? answer.headers : [],
    arrayBuffer: () => answer.arrayBuffer?.() ?? fromText(),
  };
}
