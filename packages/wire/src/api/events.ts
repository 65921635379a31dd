/** The answers about appended records (docs/spec/node.md §5.12). */
import { documentParser, type Parser, TxIdText } from "./document.js";
import { isRecordKey, KEY_CHARS_MAX } from "./names.js";
import { integer, json, knownFields, list, nullable, oneOf, optional, type TypeOf, text } from "./shape.js";

/** The most events in one answer. */
export const EVENTS_PAGE_MAX = 1_000;
/** An authenticator of an application may return an id of any length. */
const CALLER_CHARS_MAX = Number.MAX_SAFE_INTEGER;
const TIME_CHARS_MAX = 32;

const Key = text(2 * KEY_CHARS_MAX, isRecordKey, "expected the key of a record");
const Time = text(TIME_CHARS_MAX);

/** `POST /events`. */
const AppendAnswer = knownFields({
  key: Key,
  txId: TxIdText,
  status: oneOf("committed", "pending"),
  /** The log had the id already, and this is the first event with it. */
  unchanged: optional(oneOf(true)),
  /** Only a node of release 0.6.0 sends this, in place of `conflict`. */
  hasOtherValue: optional(oneOf(true)),
});

/** `GET /events`. */
const EventsPage = knownFields({
  events: list(
    knownFields({
      key: Key,
      value: optional(json),
      /**
       * Set if the event's record was changed later. The event then has no value here, and the
       * history of its record has the original value.
       */
      isChanged: optional(oneOf(true)),
      caller: optional(text(CALLER_CHARS_MAX)),
      isProgramsWord: optional(oneOf(true)),
      via: optional(text(CALLER_CHARS_MAX)),
      time: Time,
      txId: TxIdText,
    }),
    EVENTS_PAGE_MAX,
  ),
  /** The `after` of the next page. Null after the last one. */
  next: nullable(Key),
  /** This very log has never had an event. */
  isUnknownLog: optional(oneOf(true)),
  /** Other keys begin with the prefix of this log, so its report needs the narrow prefix. */
  sharesPrefix: optional(oneOf(true)),
  /** The restores within this page. Each happened after the first `index` events. */
  restores: optional(list(knownFields({ txId: TxIdText, from: Time, to: Time, index: integer(0) }), EVENTS_PAGE_MAX)),
});

export const NO_EVENTS = "log has never had an event";

/** Why an append with a known id is refused. @param key - That of the first event. */
export function otherEventText(key: string): string {
  const advice = "Give each event an id of its own, and repeat an append with the same value, caller and tags";
  return `The event ${JSON.stringify(key)} has this id, and is another event, so nothing was stored. ${advice}`;
}

export const parseAppendAnswer: Parser<TypeOf<typeof AppendAnswer>> = documentParser(
  "answer to an append",
  AppendAnswer,
);
export const parseEventsPage: Parser<TypeOf<typeof EventsPage>> = documentParser("list of events", EventsPage);
