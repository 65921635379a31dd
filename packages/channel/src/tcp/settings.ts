/** The options that `connect` and `listen` share, with their defaults. */
import { ANY, type Known } from "@sealane/wire/internal";
import type { ConnectionEvent } from "./connection.js";
import type { Credentials } from "./credentials.js";
import { Keeper } from "./keeper.js";
import { Source } from "./source.js";

/** A timer of Node.js cannot wait longer. */
const TIMER_MS_MAX = 2 ** 31 - 1;

export const OF_CONNECTION: Known<ConnectionOptions> = {
  ...{ host: ANY, port: ANY, credentials: ANY, onEvent: ANY, requirePostQuantum: [true] },
  ...{ timeoutMs: ANY, stallTimeoutMs: ANY, rekeyAfterMs: ANY },
};

export interface ConnectionOptions {
  /** Default "127.0.0.1", so that a listener is reachable from other machines only on purpose. */
  readonly host?: string | undefined;
  readonly port: number;
  /**
   * They are read again every 5 s, and renewed ones replace them without the loss of a connection.
   * To renew credentials that are not in files, give a function that returns the current ones.
   */
  readonly credentials: Credentials | (() => Credentials);
  /**
   * How long a broken connection may take to come back. A TCP connection counts as broken after a
   * third of this time in which nothing arrives. Default 30 s.
   */
  readonly timeoutMs?: number | undefined;
  /** How long `send`, `flush` and `close` wait for a peer that takes nothing. Default 10 min. */
  readonly stallTimeoutMs?: number | undefined;
  /** How long keys are used. Default 1 h. They also change after 2^18 frames. */
  readonly rekeyAfterMs?: number | undefined;
  /** May only be true, because a peer without ML-KEM is always refused. */
  readonly requirePostQuantum?: boolean | undefined;
  /** Gets what a program may want to log. No event needs an answer. */
  readonly onEvent?: ((event: ConnectionEvent) => void) | undefined;
}

export interface Settings {
  readonly host: string;
  /** Its owner must stop it. */
  readonly keeper: Keeper;
  /** The names that a peer may have. Undefined allows every name. */
  readonly names: readonly string[] | undefined;
  readonly timeoutMs: number;
  readonly stallTimeoutMs: number;
  readonly rekeyAfterMs: number;
  readonly notify: (event: ConnectionEvent) => void;
}

/** @throws {RangeError | TypeError} for a wrong option, and `ConnectionError` for credentials. */
export async function readSettings(
  options: ConnectionOptions & { readonly peer?: string | readonly string[] | undefined },
): Promise<Settings> {
  const { host = "127.0.0.1", peer, onEvent } = options;
  const names = peer === undefined ? undefined : [peer].flat();
  // An unset variable must not let everybody in.
  if ("peer" in options && !(names?.length && names.every((name) => typeof name === "string" && name !== ""))) {
    const how = "To let in every holder of a certificate, leave it out.";
    throw new TypeError(`The option \`peer\` must be a name, or a list with at least one name. ${how}`);
  }
  if (typeof host !== "string" || host === "")
    throw new TypeError("The option `host` must be a name or an IP address.");
  const times = {
    timeoutMs: wholeNumber("timeoutMs", options.timeoutMs ?? 30_000),
    stallTimeoutMs: wholeNumber("stallTimeoutMs", options.stallTimeoutMs ?? 600_000),
    rekeyAfterMs: wholeNumber("rekeyAfterMs", options.rekeyAfterMs ?? 3_600_000),
  };
  const source = new Source(options.credentials);
  const fetched = await source.fetch();
  // The program's code runs later, so it never sees or disturbs a half-made change.
  const notify = (event: ConnectionEvent): void => onEvent && queueMicrotask(() => onEvent(event));
  return { host, keeper: new Keeper(source, fetched, notify), names, ...times, notify };
}

export function wholeNumber(option: string, value: number, min = 1, max = TIMER_MS_MAX): number {
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  throw new RangeError(`The option \`${option}\` must be a whole number from ${min} to ${max}.`);
}
