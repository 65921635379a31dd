/** What the compiler knows about a handler's result. `reply.ts` has the same rules at run time. */
import type { Serialized } from "@sealane/wire/api";

/** What the node adds to the answer of a write. */
export interface WriteResult {
  readonly txId: string;
  readonly status: "committed" | "pending";
}

/** The answer to a read whose handler returns this value. */
export type ReadAnswer<Value> = Answer<Value, unknown>;

/** The answer to a write whose handler returns this value. */
export type WriteAnswer<Value> = Answer<Value, WithoutFields<Exclude<Value, object>>>;

/** @typeParam More - A write's answer if the value is not an object. It is `unknown` for a read. */
type Answer<Value, More> = Value extends object
  ? Flat<unknown extends More ? Serialized<Value> : WithCommit<Serialized<Value>>>
  : unknown extends More
    ? Serialized<Value>
    : More;

type WithoutFields<Value> = Value extends string | number | boolean | bigint ? Flat<WithCommit<Value>> : WriteResult;

type WithCommit<Json> = Json extends readonly unknown[] | string | number | boolean | bigint
  ? { readonly result: Json } & WriteResult
  : [Named<Json, "status" | "txId">] extends [never]
    ? Json & WriteResult
    : Omit<Json, "status" | "txId"> & Pick<WriteResult, "txId"> & StatusOf<Json> & Displaced<Json>;

/** Which of these fields an object has. Fields of an index signature do not count. */
type Named<Json, Field> = string extends keyof Json ? never : Field & keyof Json;

type StatusOf<Json> = Json extends { readonly status: infer Own }
  ? { readonly status: Own; readonly txStatus: WriteResult["status"] }
  : "status" extends keyof Json
    ? {
        readonly status: Exclude<Json["status"], undefined> | WriteResult["status"];
        readonly txStatus?: WriteResult["status"];
      }
    : Pick<WriteResult, "status">;

type Displaced<Json> = Json extends { readonly txId: unknown }
  ? { readonly result: Json }
  : "txId" extends keyof Json
    ? { readonly result?: Json }
    : unknown;

/** The same type, as editors should show it. */
type Flat<T> = { [Key in keyof T]: T[Key] };

/** `defineApp` refuses an endpoint whose result JSON cannot keep. The compiler shows this text. */
export type SendableResult<Value> = {
  readonly "JSON cannot keep a Map, a Set or bytes: return an array, an object or a text"?: [Unsendable<Value>];
};

type NotJson = ReadonlyMap<unknown, unknown> | ReadonlySet<unknown> | ArrayBufferView | ArrayBuffer | RegExp | symbol;

/**
 * Is `never` unless the value holds something that JSON cannot keep. It looks four levels deep,
 * because types can be recursive. The other result is `any`, so that the compiler takes this type
 * for `never` while the value has a type parameter. So generic handlers compile.
 */
type Unsendable<Value, Depth extends readonly unknown[] = []> = 0 extends 1 & Value
  ? never
  : Value extends { toJSON(): unknown }
    ? never
    : Value extends NotJson
      ? // biome-ignore lint/suspicious/noExplicitAny: see above
        any
      : Depth["length"] extends 4
        ? never
        : Value extends readonly (infer Item)[]
          ? Unsendable<Item, [...Depth, 0]>
          : Value extends object
            ? Unsendable<Value[keyof Value], [...Depth, 0]>
            : never;
