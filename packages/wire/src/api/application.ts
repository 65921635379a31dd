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
  /** A cursor, or the id of a transaction. The page begins after it, if the ledger has it. */
  readonly after?: string | undefined;
  /** With `true`, the page and each item have their `position`. */
  readonly positions?: "true" | "false" | undefined;
  /** With `true`, a change of a key has `before` even if today's codec accepts its value. */
  readonly migrations?: "true" | "false" | undefined;
}

/** What each item of a page says besides its keys and values. */
interface Item {
  readonly txId: string;
  readonly position?: string;
  /** In ISO 8601 (UTC). */
  readonly time?: string;
  /** `migrationOf` tells whether this is a migration. */
  readonly caller?: string;
  /**
   * The migration that has changed the map since. Keys and values then have the form from before
   * that migration, and not today's type.
   */
  readonly before?: string;
  /**
   * The node knows no codec for this entry. So it shows the stored form: each value is `{ stored:
   * content }`, and each key is its stored content.
   */
  readonly stored?: true;
}

interface KeyWrite<Value> extends Item {
  readonly value: Value;
}

interface KeyRemoval extends Item {
  readonly removed: true;
}

/** A committed change of a key. */
type KeyChange<Value> = KeyWrite<Value> | KeyRemoval;

interface MapChange<Key, Value> extends Item {
  readonly writes: readonly (readonly [key: Key, value: Value])[];
  readonly removes: readonly Key[];
}

/** The answer to `?at=`: the last change until then, or null if the key had none. */
export interface KeyChangeAt<Value> {
  readonly change: KeyChange<Value> | null;
  /**
   * Set if there is no change, but this migration has changed the map later. The value may have had
   * another key, or have been in another map.
   */
  readonly before?: string;
}

/** A page of the history of a key whose values have the type `Value`. */
export interface KeyChanges<Value> {
  readonly changes: readonly KeyChange<Value>[];
  readonly from: number;
  readonly to: number;
  /** Where the next page starts. Null after the last page. */
  readonly next: number | null;
  readonly position?: string;
}

/** A page of the history of all keys that begin alike. It has one item for each transaction. */
export interface MapChanges<Key, Value> {
  readonly transactions: readonly MapChange<Key, Value>[];
  readonly from: number;
  readonly to: number;
  /** Where the next page starts. Null after the last page. */
  readonly next: number | null;
  readonly position?: string;
}

/** What is left of a value after `JSON.stringify` and `JSON.parse`. */
export type Serialized<T> = T extends { toJSON(): infer Text }
  ? Text
  : T extends object
    ? { [Key in keyof T]: Serialized<T[Key]> }
    : T;
