/**
 * Makes one client's writes of a record take effect in the order of its calls (docs/spec/node.md
 * §5.11). Retries, gathering and parallel connections can each change the order of two requests. So
 * a write is sent only when the earlier ones of its records can no longer take effect after it.
 */
import { fieldsOf } from "@sealane/wire";
import type { Request } from "./carriers/carrier.js";
import type { Clock } from "./clock.js";
import { ClientError } from "./errors.js";
import { type Exchange, lastSendOf } from "./exchange.js";
import { type Turn, Turns } from "./turns.js";
import { Chance, coarse, type Deadline } from "./waits.js";
import type { Doubt, Writer } from "./writer.js";

/** After so many records whose last write is in doubt, the oldest one is forgotten. */
const DOUBTS_MAX = 65_536;

export interface OrderedWrite<T> {
  /** What it changes: keys of records, or else the path of an endpoint. It may be empty. */
  readonly records: readonly string[];
  readonly request: Request;
  readonly deadline: Deadline;
  send(): Promise<T>;
}

/** It keeps no body, because it may be kept for ever. */
export interface WriteInDoubt {
  readonly doubt: Doubt;
  readonly head: Omit<Request, "body">;
}

export class WriteOrder {
  readonly #writer: Writer;
  readonly #exchange: Pick<Exchange, "waits" | "calls">;
  readonly #clock: Clock;
  readonly #turns = new Turns();
  /** For each record, its last write if an attempt of that may still arrive. */
  readonly #doubts = new Map<string, WriteInDoubt>();

  constructor(writer: Writer, exchange: Exchange, clock: Clock) {
    this.#writer = writer;
    this.#exchange = exchange;
    this.#clock = clock;
  }

  /** Whether a write of these records cannot be sent at once. */
  mustWait(records: readonly string[]): boolean {
    return records.some((record) => this.#turns.has(record) || this.#doubts.has(record));
  }

  /** Sends the write before it returns, unless it has to wait. */
  async run<T>(write: OrderedWrite<T>): Promise<T> {
    const isBehind = write.records.some((record) => this.#turns.has(record));
    if (isBehind) this.#exchange.calls.enter(write.request.body.length);
    const turn = this.#turns.join(write.records);
    try {
      if (isBehind) await this.#hold(turn, write);
      const isInDoubt = this.#doubts.size > 0 && write.records.some((record) => this.#doubts.has(record));
      return await (isInDoubt ? this.#sendFenced(write) : write.send());
    } catch (error) {
      this.#noteDoubt(write, error);
      throw error;
    } finally {
      this.#turns.end(turn);
    }
  }

  /** @throws {ClientError} `overloaded`, `aborted`. */
  async #hold(turn: Turn, { request, deadline }: OrderedWrite<unknown>): Promise<void> {
    const due = new Chance<true>(coarse({ ...deadline, atMs: lastSendOf(deadline, this.#clock.nowMs()) }));
    turn.onDue = () => {
      this.#exchange.calls.leave(request.body.length);
      due.resolve(true);
    };
    if (await this.#exchange.waits.add(due)) return;
    const message = "earlier writes of this record took too long, so this one was not sent. Make fewer calls";
    throw new ClientError("overloaded", message, { retryable: true });
  }

  async #sendFenced<T>(write: OrderedWrite<T>): Promise<T> {
    const forget = (): void => {
      for (const record of write.records) this.#doubts.delete(record);
    };
    const doubts = new Set(write.records.flatMap((record) => this.#doubts.get(record) ?? []));
    if (await fenceAll(this.#writer, [...doubts], write.deadline)) forget();
    // A caller whose fence was refused may get its right back. So the next write tries again,
    // unless this one succeeds, as it does with a primary that is too old to know fences.
    const answer = await write.send();
    forget();
    return answer;
  }

  #noteDoubt({ records, request: { method, path, headers } }: OrderedWrite<unknown>, error: unknown): void {
    // The error of a gathered call has that of its group as the cause.
    const doubt = this.#writer.doubtOf(error) ?? this.#writer.doubtOf(fieldsOf(error).cause);
    if (doubt === undefined) return;
    const inDoubt = { doubt, head: { method, path, headers } };
    for (const record of records) this.#doubts.set(record, inDoubt);
    for (const oldest of this.#doubts.keys()) {
      if (this.#doubts.size <= DOUBTS_MAX) return;
      this.#doubts.delete(oldest);
    }
  }
}

/** @returns false if a fence was refused. */
export async function fenceAll(writer: Writer, doubts: readonly WriteInDoubt[], deadline: Deadline): Promise<boolean> {
  try {
    return (await Promise.all(doubts.map(({ doubt, head }) => writer.fence(doubt, head, deadline)))).every(Boolean);
  } catch (cause) {
    if (!(cause instanceof ClientError) || cause.code === "aborted") throw cause;
    // A transaction that the error names is not one of this write.
    const message = `this write was not sent, because one that must come before it is in doubt: ${cause.message}`;
    throw new ClientError(cause.code, message, { retryable: cause.retryable, status: cause.status, cause });
  }
}
