/** Builds the parts of a client from its options, and has what all its methods share. */
import { fromUtf8 } from "@sealane/wire";
import { exactNumber, parseJsonNumbers } from "@sealane/wire/api";
import type { Reply } from "@sealane/wire/session";
import type { CallOptions } from "./call-options.js";
import { FetchCarrier } from "./carriers/fetch-carrier.js";
import type { Platform } from "./carriers/platform.js";
import { Sessions } from "./carriers/sessions.js";
import { type Clock, systemClock, systemRandom } from "./clock.js";
import { malformed } from "./errors.js";
import { Exchange } from "./exchange.js";
import type { Book } from "./history.js";
import type { ConnectOptions } from "./interface.js";
import { NO_NAMES } from "./known-options.js";
import { originsOf } from "./origins.js";
import { get } from "./requests.js";
import { type ValueWriter, valueWriter } from "./values.js";
import type { Deadline } from "./waits.js";
import { WritePath } from "./write-path.js";
import { Writer } from "./writer.js";

/** The default time limit for a call, including all retries. */
export const TIMEOUT_MS_DEFAULT = 30_000;
/** The default time limit for one attempt. A node waits for a commit for a shorter time. */
export const ATTEMPT_TIMEOUT_MS_DEFAULT = 15_000;

export class Calls {
  readonly exchange: Exchange;
  readonly writer: Writer;
  readonly writes: WritePath;
  readonly textOf: ValueWriter;
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #naming: Platform["folder" | "setting"];

  /** @throws {ClientError} `malformed` when a URL or a timeout is invalid. */
  constructor(options: ConnectOptions, platform: Platform) {
    if (options.attested && !platform.attests) throw malformed("`attested` needs Node.js");
    this.#clock = options.clock ?? platform.clock ?? systemClock;
    const random = options.random ?? systemRandom;
    this.#timeoutMs = duration(options.timeoutMs ?? TIMEOUT_MS_DEFAULT);
    this.textOf = valueWriter(options.schema);
    this.#naming = platform.folder ?? platform.setting;
    const origins = platform.folder ? [platform.folder.path] : originsOf(options.urls, platform.pageOrigin);
    const attemptTimeoutMs = duration(options.attemptTimeoutMs ?? ATTEMPT_TIMEOUT_MS_DEFAULT);
    this.exchange = new Exchange({
      origins,
      carrier:
        options.fetch === undefined
          ? new Sessions(platform, this.#clock, random)
          : new FetchCarrier(options.fetch, platform.distrust),
      clock: this.#clock,
      random,
      attemptTimeoutMs,
      headers: options.headers,
      // The service names the ports for programs. No browser trusts their certificates.
      follow: options.follow ?? (origins.length > 1 && platform.pageOrigin === undefined),
      followsAtOnce: platform.setting !== undefined,
      explain: platform.folder?.explain,
    });
    this.writer = new Writer(this.exchange, this.#clock, random);
    const parts = { writer: this.writer, exchange: this.exchange, clock: this.#clock };
    this.writes = new WritePath(options, platform, parts);
    platform.setting?.onThaw(() => {
      this.exchange.handleThaw();
      this.writer.handleThaw();
    });
  }

  async get<T>(path: string, read: (reply: Reply) => T, options: CallOptions): Promise<T> {
    return this.exchange.ask(get(path, read), this.deadline(options));
  }

  /** Reads an answer that holds the values of users. */
  values<T>(parse: (value: unknown) => T): (reply: Reply) => T {
    return ({ body }) => parse(parseJsonNumbers(fromUtf8(body), exactNumber));
  }

  /** How to get the pages of a history. */
  book<P>(read: (reply: Reply) => P, options: CallOptions): Book<P> {
    return {
      page: (path, headers) => this.exchange.ask({ ...get(path, read), headers }, this.deadline(options)),
      watch: (path, headers) => this.exchange.watch({ ...get(path, read), headers }, this.deadline(options)),
      status: (txId) => this.writer.status(txId, this.deadline(options)),
    };
  }

  /** The options for a read that is a part of another call. */
  restOf({ atMs, signal }: Deadline): CallOptions {
    return { timeoutMs: Math.max(1, atMs - this.#clock.nowMs()), signal };
  }

  deadline({ signal, timeoutMs, as: caller }: CallOptions): Deadline {
    const headers = caller === undefined ? undefined : this.#naming?.headersFor(caller);
    if (caller !== undefined && headers === undefined) throw malformed(NO_NAMES);
    return { atMs: this.#clock.nowMs() + duration(timeoutMs ?? this.#timeoutMs), signal, headers };
  }
}

/** Gathered calls end together, so one with an end of its own goes alone. */
export function mayGather({ signal, timeoutMs }: CallOptions): boolean {
  return (signal ?? timeoutMs) === undefined;
}

function duration(ms: number): number {
  if (!(ms > 0 && Number.isFinite(ms))) throw malformed("a timeout is a positive number of milliseconds");
  return ms;
}
