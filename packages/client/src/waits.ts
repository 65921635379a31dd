/**
 * Everything in a client that waits: for a reply, or for the end of a pause. One timer serves all
 * waits, because a timer for each would cost more than the rest of a call.
 */
import { YoungMap } from "@sealane/wire/session";
import type { Clock } from "./clock.js";
import { ClientError } from "./errors.js";

/** When a call ends, and the signal that can end it earlier. */
export interface Deadline {
  readonly atMs: number;
  readonly signal: AbortSignal | undefined;
  /** Each request of the call has these. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
  /** Whether `headers` has those of the option `headers` already. */
  readonly hasAllHeaders?: boolean;
}

/** Waits in a line end at multiples of this, so that thousands need few turns of the timer. */
const GRAIN_MS = 50;

export function coarse({ atMs, signal }: Deadline): Deadline {
  return { atMs: atMs - (atMs % GRAIN_MS), signal };
}

/** What `Waits` knows of a wait. */
interface Open {
  readonly endsAtMs: number;
  readonly signal: AbortSignal | undefined;
  expire(): void;
  end(error: ClientError): void;
}

/** Waits for a value. The first call of `resolve` or `reject` counts, and later ones do nothing. */
export abstract class Wait<T> implements Open {
  readonly endsAtMs: number;
  readonly signal: AbortSignal | undefined;
  readonly promise: Promise<T>;
  #resolve: ((value: T) => void) | undefined;
  #reject: ((error: ClientError) => void) | undefined;
  #waits: Waits | undefined;

  constructor({ atMs, signal }: Deadline) {
    this.endsAtMs = atMs;
    this.signal = signal;
    this.promise = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  /** Whether nothing has ended the wait yet. */
  get isOpen(): boolean {
    return this.#waits !== undefined;
  }

  /** Called at `endsAtMs`. It must resolve or reject. */
  abstract expire(): void;

  /** Called when the caller, and not the world, ends the wait. */
  protected giveUp(): void {}

  resolve(value: T): void {
    this.#resolve?.(value);
    this.#leave();
  }

  reject(error: ClientError): void {
    this.#reject?.(error);
    this.#leave();
  }

  /** Only `Waits` calls this. */
  enter(waits: Waits): void {
    this.#waits = waits;
  }

  end(error: ClientError): void {
    this.giveUp();
    this.reject(error);
  }

  #leave(): void {
    this.#waits?.remove(this);
    this.#waits = undefined;
  }
}

/** A wait that ends with undefined when its time is over. */
export class Chance<T> extends Wait<T | undefined> {
  override expire(): void {
    this.resolve(undefined);
  }
}

export class Waits {
  readonly #clock: Clock;
  readonly #open = new YoungMap<Open, true>();
  /** One listener serves all waits with one signal. Node warns when it has more than ten. */
  readonly #signals = new Map<AbortSignal, SharedSignal>();
  /** When the timer fires. Infinity without a timer. Invariant: no wait ends before it. */
  #timerAtMs = Number.POSITIVE_INFINITY;
  #cancelTimer = (): void => {};
  #isClosed = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** @throws {ClientError} `aborted` when the signal has aborted or the client is closed. */
  add<T>(wait: Wait<T>): Promise<T> {
    throwIfAborted(wait.signal);
    if (this.#isClosed) throw closed();
    this.#open.set(wait, true);
    wait.enter(this);
    if (wait.signal !== undefined) this.#listen(wait.signal, wait);
    if (wait.endsAtMs < this.#timerAtMs) this.#setTimer(wait.endsAtMs);
    return wait.promise;
  }

  remove(wait: Open): void {
    this.#open.delete(wait);
    if (wait.signal !== undefined) this.#signals.get(wait.signal)?.remove(wait);
    // A timer would keep the process alive.
    if (this.#open.size === 0) this.#setTimer(Number.POSITIVE_INFINITY);
  }

  /** Waits for `ms`. @throws {ClientError} `aborted` */
  pause(ms: number, signal: AbortSignal | undefined): Promise<void> {
    return this.add(new Chance<void>({ atMs: this.#clock.nowMs() + ms, signal }));
  }

  /** Ends all waits with `aborted`, and refuses new ones. */
  close(): void {
    this.#isClosed = true;
    for (const wait of this.#open.entries.keys()) wait.end(closed());
  }

  #listen(signal: AbortSignal, wait: Open): void {
    const known = this.#signals.get(signal) ?? new SharedSignal(signal, () => this.#signals.delete(signal));
    this.#signals.set(signal, known);
    known.waits.add(wait);
  }

  #setTimer(atMs: number): void {
    this.#cancelTimer();
    this.#timerAtMs = atMs;
    if (atMs === Number.POSITIVE_INFINITY) this.#cancelTimer = () => {};
    else this.#cancelTimer = this.#clock.after(Math.max(0, atMs - this.#clock.nowMs()), () => this.#ring());
  }

  #ring(): void {
    this.#timerAtMs = Number.POSITIVE_INFINITY;
    const nowMs = this.#clock.nowMs();
    let nextMs = Number.POSITIVE_INFINITY;
    for (const wait of this.#open.entries.keys()) {
      if (wait.endsAtMs <= nowMs) wait.expire();
      else nextMs = Math.min(nextMs, wait.endsAtMs);
    }
    if (nextMs < this.#timerAtMs) this.#setTimer(nextMs);
  }
}

/** Ends its waits when the signal aborts. */
class SharedSignal {
  readonly waits = new Set<Open>();
  readonly #signal: AbortSignal;
  readonly #onEmpty: () => void;

  constructor(signal: AbortSignal, onEmpty: () => void) {
    this.#signal = signal;
    this.#onEmpty = onEmpty;
    signal.addEventListener("abort", this);
  }

  handleEvent(): void {
    for (const wait of this.waits) wait.end(aborted(this.#signal));
  }

  remove(wait: Open): void {
    this.waits.delete(wait);
    if (this.waits.size > 0) return;
    this.#signal.removeEventListener("abort", this);
    this.#onEmpty();
  }
}

/** @throws {ClientError} `aborted` when the signal has aborted. */
export function throwIfAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted) throw aborted(signal);
}

function aborted(signal: AbortSignal | undefined): ClientError {
  return new ClientError("aborted", "the caller ended the call", { retryable: false, cause: signal?.reason });
}

function closed(): ClientError {
  return new ClientError("aborted", "this client is closed. A write that was under way may still take effect", {
    retryable: false,
  });
}
