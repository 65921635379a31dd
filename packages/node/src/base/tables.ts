/** The tables that an application shares with the log: callers of entries, formats and restores. */
import { type Codec, json, type MapHandle, map, type Reader, u64, utf8Text } from "@sealane/kv";
import { shape } from "@sealane/wire/internal";
import { malformed } from "./errors.js";

/** The key in tables with only one value: eight zero bytes. */
export const SINGLE = 0;

/** What a service uses that has never recorded any formats. */
const FORMATS_FIRST = 1;
/** The first formats with Unicode in names, and with long numbers. */
const FORMATS_WITH_ANY_DATA = 3;

/**
 * Says who caused an entry. Every entry that a known caller has caused writes the caller's id to
 * the key 0. So the history of this one key names the callers of all entries.
 */
export const callerOfEntry = map("sealane.caller", { key: u64, value: utf8Text });

export const FORMATS_FIELDS = {
  /** The number of a set of formats. */
  formats: shape.integer(1),
  /** A release that knows them. */
  release: shape.anyText,
};
export const Formats = shape.object(FORMATS_FIELDS);
export type Formats = shape.TypeOf<typeof Formats>;
/** The formats that the service uses from this entry on. Missing in services that use the first. */
export const serviceFormats = jsonTable("public:sealane.service.formats", u64, Formats);

const Restore = shape.knownFields({
  /** The beginning of the new service key's id. The keys of later events end with it. */
  mark: shape.anyText,
  /** Writes between these times, in ms since 1970, may be lost. */
  from: shape.integer(0),
  to: shape.integer(0),
});
/** The restores and recoveries of the service, by the last entry that each has kept. */
export const restores = jsonTable("sealane.restores", u64, Restore);

/** The formats that the service uses. */
export function formatsIn(reader: Reader): number {
  return reader.map(serviceFormats).get(SINGLE)?.formats ?? FORMATS_FIRST;
}

/** Whether all nodes can read Unicode in names, and long numbers. */
export function takesAnyData(reader: Reader): boolean {
  return formatsIn(reader) >= FORMATS_WITH_ANY_DATA;
}

/**
 * Call this before you store what a node of 0.2.0 would refuse or round.
 * @param what - Names the data, in the plural.
 * @throws RequestError `malformed` while such a node may be part of the service.
 */
export function assertTakesAnyData(reader: Reader, what: string): void {
  if (takesAnyData(reader)) return;
  throw malformed(
    `This service uses formats ${formatsIn(reader)}, which have no ${what}. Upgrade all nodes, and send this again when ` +
      `\`sealane status\` shows formats ${FORMATS_WITH_ANY_DATA}.`,
  );
}

/** A table whose values are JSON with this schema. */
export function jsonTable<K, V>(name: string, key: Codec<K>, schema: shape.Shape<V>): MapHandle<K, V> {
  return map(name, { key, value: json(schema) });
}
