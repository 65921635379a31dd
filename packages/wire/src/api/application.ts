/**
 * The types of an application, as its clients see them. Nothing here exists when the program runs:
 * a client imports only the type of the application, and no line of its code.
 */
import type { Schema } from "./schema.js";

/** What a client sends to an endpoint, and what it gets back. */
export interface EndpointTypes {
  readonly params: unknown;
  readonly query: unknown;
  readonly body: unknown;
  readonly reply: unknown;
}

/** An application with these endpoints. Their names have the form `"METHOD /path/:param"`. */
export interface ApplicationTypes<Endpoints = Readonly<Record<string, EndpointTypes>>> {
  /** Exists only for the compiler. */
  readonly types?: Endpoints;
}

/** The endpoints of an application, by their names. */
export type EndpointsOf<App> = App extends ApplicationTypes<infer Endpoints> ? Endpoints : never;

/** The parameters in a path: `{ id: string }` for `"GET /accounts/:id"`. */
export type PathParams<Path> = string extends Path
  ? Readonly<Record<string, string>>
  : { readonly [Name in ParamNames<Path>]: string };

type ParamNames<Path> = Path extends `${string}:${infer Rest}`
  ? Rest extends `${infer Name}/${infer More}`
    ? Name | ParamNames<More>
    : Rest
  : never;

/** What a schema accepts; `Otherwise` without a schema. */
export type InputOf<S, Otherwise> = S extends Schema<infer Input, unknown> ? Input : Otherwise;
/** What a schema makes of its input; `Otherwise` without a schema. */
export type OutputOf<S, Otherwise> = S extends Schema<unknown, infer Output> ? Output : Otherwise;

/** The parameters of a request for the history of a key (docs/spec/node.md §5.3). */
export interface HistoryRange {
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  readonly limit?: string | undefined;
  readonly order?: "ascending" | "descending" | undefined;
  readonly consistency?: "linearizable" | "serializable" | undefined;
  /** With `true`, each item has its `time`, unless its entry is from before formats 3. */
  readonly times?: "true" | "false" | undefined;
}

/** A committed change of a key. A time is in ISO 8601 (UTC). */
type KeyChange<Value> =
  | { readonly txId: string; readonly time?: string; readonly value: Value; readonly caller?: string }
  | { readonly txId: string; readonly time?: string; readonly removed: true; readonly caller?: string };

/** The answer to `?at=`: the last change until then, or null if the key had none. */
export interface KeyChangeAt<Value> {
  readonly change: KeyChange<Value> | null;
}

/** A page of the history of a key whose values have the type `Value`. */
export interface KeyChanges<Value> {
  readonly changes: readonly KeyChange<Value>[];
  readonly from: number;
  readonly to: number;
  /** Where the next page starts. Null after the last page. */
  readonly next: number | null;
}

/** A page of the history of all keys that begin alike. It has one item for each transaction. */
export interface MapChanges<Key, Value> {
  readonly transactions: readonly {
    readonly txId: string;
    readonly time?: string;
    readonly writes: readonly (readonly [key: Key, value: Value])[];
    readonly removes: readonly Key[];
    readonly caller?: string;
  }[];
  readonly from: number;
  readonly to: number;
  /** Where the next page starts. Null after the last page. */
  readonly next: number | null;
}

/** What is left of a value after `JSON.stringify` and `JSON.parse`. */
export type Serialized<T> = T extends { toJSON(): infer Text }
  ? Text
  : T extends object
    ? { [Key in keyof T]: Serialized<T[Key]> }
    : T;
