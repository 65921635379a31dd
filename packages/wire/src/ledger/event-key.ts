/**
 * The key of an event, and the row that says that the record with this key is one
 * (docs/spec/node.md §5.12). Nodes write both, and the makers and verifiers of reports read them.
 *
 *     key    log | number: 10 digits | after a restore: - | mark
 *     row    log | 0 | number: u32 BE   ->   place | caller | after a restore: 0 | mark
 *
 * A restore can lose events, and new events then get the same numbers. They must not get the same
 * keys, because programs store keys. So each later key ends with the mark of the restore, as in
 * `0000000002-3fa94c1e`.
 */
import { concatBytes, utf8 } from "../base/bytes.js";

declare const TextDecoder: new (label: string, options: { ignoreBOM: true }) => { decode(bytes: Uint8Array): string };

export const EVENTS_TABLE = "sealane.events";
/** A map has at most 2^31 keys. With leading zeros, keys have the order of their numbers. */
export const EVENT_DIGITS = 10;
export const MARK_CHARS = 8;
/** The place of an event orders it among those of all logs. */
const PLACE_BYTES = 10;
const NUMBER_BYTES = 4;
const EVENT_KEY = /^(|.*\/)(\d{10})(?:-([0-9a-f]{8}))?$/s;
/** Any bytes can be a key, so this decoder accepts invalid UTF-8. */
const decoder = /* @__PURE__ */ new TextDecoder("utf-8", { ignoreBOM: true });

export interface EventKey {
  /** The prefix of the log. */
  readonly log: string;
  readonly number: number;
  readonly mark: string | undefined;
}

export interface EventRow extends EventKey {
  readonly place: Uint8Array;
  readonly caller: string | undefined;
}

/** @returns undefined if no event can have this key. */
export function eventKeyIn(key: string | Uint8Array): EventKey | undefined {
  const [, log, digits, mark] = EVENT_KEY.exec(typeof key === "string" ? key : decoder.decode(key)) ?? [];
  return log === undefined ? undefined : { log, number: Number(digits), mark };
}

export function eventKeyText({ log, number, mark }: EventKey): string {
  return log + `${number}`.padStart(EVENT_DIGITS, "0") + (mark === undefined ? "" : `-${mark}`);
}

/** No prefix has a control character, so the rows of the logs `a/` and `a/b/` stay apart. */
export function eventRowsOf(log: string): Uint8Array {
  return utf8(`${log}\0`);
}

/**
 * The id holds only 32 bits of the number, so a larger number collides with a smaller one. Compare
 * the number with that of the row.
 */
export function eventRowId({ log, number }: EventKey): Uint8Array {
  return concatBytes(eventRowsOf(log), Uint8Array.of(number >>> 24, number >>> 16, number >>> 8, number));
}

export function eventRowValue({ mark }: EventKey, place: Uint8Array, caller = ""): Uint8Array {
  return concatBytes(place, utf8(mark === undefined ? caller : `${caller}\0${mark}`));
}

export function readEventRow(id: Uint8Array, value: Uint8Array): EventRow {
  const rest = decoder.decode(value.subarray(PLACE_BYTES));
  const hasMark = rest.at(-MARK_CHARS - 1) === "\0";
  return {
    log: decoder.decode(id.subarray(0, -NUMBER_BYTES - 1)),
    number: id.subarray(-NUMBER_BYTES).reduce((number, byte) => 256 * number + byte, 0),
    mark: hasMark ? rest.slice(-MARK_CHARS) : undefined,
    place: value.slice(0, PLACE_BYTES),
    caller: (hasMark ? rest.slice(0, -MARK_CHARS - 1) : rest) || undefined,
  };
}
