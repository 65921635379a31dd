/** The client of the default application, with the verbs of a log and the types of a schema. */
import type { Decimal, RecordAnswer } from "@sealane/wire/api";
import type { Headers } from "@sealane/wire/session";
import type { CallOptions } from "./call-options.js";
import type { ProofRequest } from "./evidence-types.js";
import type {
  GetOptions,
  ListOptions,
  ProvingClient,
  PutAnswer,
  PutManyOptions,
  PutManyResult,
  PutOptions,
} from "./interface.js";
import type { Reporting, ReportOptions } from "./report/options.js";

/**
 * What `connect` and `open` return without an application of your own. `Input` is what the option
 * `schema` takes, and `Output` is what it makes of that.
 */
export interface RecordsClient<Input = unknown, Output = Input> extends ProvingClient, Reporting {
  /**
   * Stores a value under the next number of its log, such as `0000000017`. The numbers have no gap,
   * equal values all stay, and no call can change or remove the record. The client repeats the call
   * after a failure, and that never makes a second record. The appends of one client keep the order
   * of their calls, also if nothing awaits them. One that fails does not stop the later ones.
   * @returns `unchanged` if the log had this `id` already. The key is then that of the first event.
   * @example
   * const { key } = await ledger.append({ action: "invoice.approved", total: 900 }, { as: "ada" });
   */
  append(
    value: Input,
    options?: AppendOptions,
  ): Promise<{ readonly key: string; readonly txId: string; readonly unchanged?: true }>;
  /**
   * Returns what was appended, in that order. It reads only the events that it returns, and the
   * notices of `noteErasure`, which it skips.
   * @example
   * for await (const { time, value } of ledger.events({ caller: "ada", newestFirst: true, limit: 50 })) show(time, value);
   */
  events(options?: EventsOptions): AsyncGenerator<AppendedEvent<Stored<Output>>, void, undefined>;
  /**
   * Appends a notice that the details of earlier events of one log are erased. **It deletes
   * nothing.** Delete the rows yourself, after this call. A repeat is harmless, so repeat it after
   * a failure or a restore. Each client that `connect` or `open` returns has this method.
   *
   * The notice is an event of that log, and takes a number. The schema does not check it. `events`
   * skips it, but reports, `get`, `list` and `changes` show it. It counts only for exactly that
   * log, even if one report covers several logs. It fails with `conflict` if that has no event.
   * @returns the keys of the notices. Each has up to 1,000 digests, and `timeoutMs` counts for
   * each.
   * @example
   * await ledger.noteErasure({ digests }, { as: "dpo" });
   */
  noteErasure?(erased: Erased, options?: ErasureOptions): Promise<{ readonly keys: readonly string[] }>;
  /**
   * Returns a handle for the log with this name, such as that of one tenant. The handle reaches
   * nothing but that log's events, and its report fails with `not-found` if it never had one. Names
   * are the same only if their code points are. Each client that `connect` or `open` returns has
   * this method.
   * @throws {ClientError} `malformed` for a name that is missing, empty or very long.
   * @example
   * await ledger.log(session.tenant).append({ action: "invoice.paid" }, { tags: ["invoice:17"] });
   */
  log?(name: string): {
    /** The keys of its events begin so. It is the name after `encodeURIComponent`, and a slash. */
    readonly prefix: string;
    append(value: Input, options?: Omit<AppendOptions, "prefix">): ReturnType<RecordsClient["append"]>;
    events(options?: Omit<EventsOptions, "prefix">): AsyncGenerator<AppendedEvent<Stored<Output>>, void, undefined>;
    noteErasure(
      erased: Erased,
      options?: Omit<ErasureOptions, "prefix">,
    ): Promise<{ readonly keys: readonly string[] }>;
    // A program that exports a handle could not name the type `ReportStream` in its declarations.
    report(
      options?: Omit<ReportOptions, "prefix" | "endpoint" | "callers" | "as">,
    ): Promise<ReadableStream<Uint8Array> & AsyncIterable<Uint8Array>>;
    proof(key: string, options?: Omit<ProofRequest, "callers">): ReturnType<ProvingClient["proof"]>;
  };
  put(key: string, value: Input, options?: PutOptions): Promise<PutAnswer>;
  putMany(
    records: readonly (readonly [key: string, value: Input])[],
    options?: PutManyOptions,
  ): Promise<readonly PutManyResult[]>;
  /**
   * Writes and removes up to 1,000 records in one transaction. The `if` of a record is
   * compare-and-set, as in `put`. A conflict stops the other records only with `atomic`.
   * @returns one result for each record, in the same order.
   * @example
   * await ledger.putMany([{ key: "draft", remove: true, if: txId }, { key: "final", value, if: "absent" }], { atomic: true });
   */
  putMany(records: readonly BatchRecord<Input>[], options?: PutManyOptions): Promise<readonly PutManyResult[]>;
  get(key: string, options?: GetOptions): Promise<TypedRecord<Output>>;
  list(options?: ListOptions): AsyncGenerator<TypedRecord<Output>, void, undefined>;
}

export type BatchRecord<Value = unknown> =
  | readonly [key: string, value: Value]
  | { readonly key: string; readonly value: Value; readonly if?: string | undefined }
  | { readonly key: string; readonly remove: true; readonly if?: string | undefined };

export interface AppendOptions extends CallOptions {
  /** The stored form of a log's name, such as `acme/`. Prefer `log(name)`. */
  readonly prefix?: string | undefined;
  /**
   * Up to 16 texts by which `events` finds the event, such as `invoice:17`. The ledger keeps only
   * their hashes, in an index. So put what a list or a report must show into the value too.
   */
  readonly tags?: readonly string[] | undefined;
  /**
   * If the log has this event with this id, the call stores nothing and returns that event. It
   * fails with `conflict` if that event has another value or caller, or lacks one of the tags. An
   * id lasts as long as the ledger, and has 1 to 256 characters.
   */
  readonly id?: string | undefined;
  /**
   * The credentials of this call's user at a service, or an `idempotency-key` for a call that you
   * may repeat yourself. A call with headers is not gathered.
   */
  readonly headers?: Headers | undefined;
}

/**
 * The `digest` of some rows from `conceal`, or all events before a time that has come.
 *
 * A row is a little older than its event. So after `before`, delete only the rows from a day or
 * more before that time. A report still shows a row that you keep, as for a legal hold. It hides a
 * row that `digests` has named, even if your database has it again.
 */
type Erased =
  | { readonly digests: readonly string[]; readonly before?: undefined }
  | { readonly before: Date; readonly digests?: undefined };

/** A notice counts only for the log with exactly this `prefix`. */
type ErasureOptions = Omit<AppendOptions, "tags" | "id">;

/**
 * The arguments of `noteErasure`. Their own types are not exported. TypeScript would otherwise try
 * to name this file in the declarations of a program that exports the handle of a log.
 */
export type Erasing = [erased: Erased, options: ErasureOptions];

/** It has no `as`, which would look like a filter. */
export interface EventsOptions extends Omit<CallOptions, "as"> {
  /** Only the events of the caller with this name. */
  readonly caller?: string | undefined;
  /** Only the events with this tag. Together with `caller`, the call reads all of those. */
  readonly tag?: string | undefined;
  /** Only the log with exactly this prefix, such as `acme/eu/`. For all logs, leave it out. */
  readonly prefix?: string | undefined;
  readonly from?: Date | undefined;
  /** The first time that is not part of the period. */
  readonly to?: Date | undefined;
  readonly newestFirst?: boolean | undefined;
  readonly limit?: number | undefined;
  /** Continues after the event with this key, for the next page of a list. */
  readonly after?: string | undefined;
  /**
   * Hears of each restore or recovery in the list, at its place between the events. Events between
   * its two times (ISO 8601) may be lost. Default: a warning.
   */
  readonly onRestore?:
    | ((restore: { readonly txId: string; readonly from: string; readonly to: string }) => void)
    | undefined;
}

export interface AppendedEvent<Value = unknown> {
  readonly key: string;
  readonly value: Value;
  /** Undefined if the append has named nobody. */
  readonly caller?: string | undefined;
  /** Set if a program has named the caller with `as`, and nothing has checked that name. */
  readonly isProgramsWord?: true | undefined;
  /** The user whose API key has vouched for the name in `as`. A folder has no keys. */
  readonly via?: string | undefined;
  /**
   * Set if a handler or a migration has changed or removed the record, as 0.5.0 has allowed.
   * `value` is still the one that was appended, or undefined if its history is out of reach.
   */
  readonly isChanged?: true | undefined;
  /** ISO 8601 in UTC. A proof shows the same time. */
  readonly time: string;
  readonly txId: string;
}

type TypedRecord<Output> = Omit<RecordAnswer, "value"> & { readonly value: Stored<Output> };

/** What a value is after JSON. A `Date` returns as a text, and a short `bigint` as a number. */
type Stored<T> = T extends string | number | boolean | null | undefined
  ? T
  : T extends bigint | Decimal
    ? T | bigint | number
    : T extends { toJSON(): infer Json }
      ? Json
      : T extends readonly (infer Item)[]
        ? Item[] extends T
          ? Stored<Item>[]
          : { [Index in keyof T]: Stored<T[Index]> }
        : T extends object
          ? { [Name in keyof T]: Stored<T[Name]> }
          : T;
