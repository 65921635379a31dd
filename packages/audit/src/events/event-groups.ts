/**
 * The form in which events leave the database. The relay reads each event, and printing is most of
 * what that costs PostgreSQL. So a _group_ has once what its events have in common, and has their
 * values of a fixed size as one string of bytes for each column.
 */
import { COLUMNS, type Stored } from "./event.js";

/** PostgreSQL counts microseconds from then. */
const EPOCH_MS = Date.UTC(2000, 0);

interface Fixed {
  readonly bytes: string;
  /** Events with the same result of this have values of the same size, or all have none. */
  readonly size: string;
  /** It gives the text of `COLUMNS`. */
  text(bytes: Buffer): string | null;
}

const FIXED: Readonly<Record<string, Fixed>> = {
  id: { bytes: "int8send(e.id)", size: "e.id is null", text: (bytes) => `${bytes.readBigInt64BE()}` },
  tx: { bytes: "xid8send(e.tx)", size: "e.tx is null", text: (bytes) => `${bytes.readBigUInt64BE()}` },
  at: { bytes: "timestamptz_send(e.at)", size: "e.at is null", text: timeText },
  salt: { bytes: "e.salt", size: "length(e.salt)", text: (bytes) => bytes.toString("hex") },
  from: { bytes: "nullif(e.from_tag, e.to_tag)", size: "length(e.from_tag)", text: tagText },
  to: { bytes: "e.to_tag", size: "length(e.to_tag)", text: tagText },
};
const LISTED = ["who", "person", "formerPerson"] as const;
const SHARED = Object.entries(COLUMNS).filter(([name]) => !(name in FIXED) && !LISTED.some((own) => own === name));
const KEEPS_TAG = "e.from_tag = e.to_tag";
/** It is always null. Its type has no order, so the planner must group by hashing. */
const UNSORTABLE = "case when e.id is null then e.tx::xid end";

type Texts = readonly (string | null)[];

export interface Group
  extends Record<"shared" | "fixed" | (typeof LISTED)[number], Texts>,
    Record<"before" | "after", readonly (Texts | null)[]> {
  readonly keepsTag: boolean | null;
}

export type Unnumbered = Omit<Stored, "number">;

/** Stands for an event that the database lacks. */
export const NO_EVENT = Object.fromEntries(
  [...Object.keys(COLUMNS), "before", "after"].map((name) => [name, null]),
) as Unnumbered; // It has each name.

/** @param events - What follows `from`. It must call the events `e`. */
export function groupsSql(events: string): string {
  const fixed = Object.values(FIXED);
  return `select array[${SHARED.map(([, sql]) => `${sql}::text`)}] as shared, ${KEEPS_TAG} as "keepsTag",
      array[${fixed.map(({ bytes }) => `encode(string_agg(${bytes}, ''), 'base64')`)}] as fixed,
      ${LISTED.map((name) => `array_agg(${COLUMNS[name]}) as "${name}"`)}, json_agg(e.before) as before, json_agg(e.after) as after
    from ${events}
    group by ${UNSORTABLE}, ${KEEPS_TAG}, ${fixed.map(({ size }) => size)}, ${SHARED.map(([, sql]) => /\be\.\w+/.exec(sql))}`;
}

export function eventsIn(group: Group): Unnumbered[] {
  const shared = { ...NO_EVENT, ...Object.fromEntries(SHARED.map(([name], place) => [name, group.shared[place]])) };
  const events = group.after.map((after, index) => {
    const event: Record<string, unknown> = { ...shared, before: group.before[index], after };
    for (const name of LISTED) event[name] = group[name][index];
    return event;
  });
  for (const [place, [name, { text }]] of Object.entries(FIXED).entries()) {
    const base64 = group.fixed[place];
    if (typeof base64 !== "string") continue;
    const bytes = Buffer.from(base64, "base64");
    const size = bytes.length / events.length;
    for (const [index, event] of events.entries()) event[name] = text(bytes.subarray(index * size, (index + 1) * size));
  }
  if (group.keepsTag) for (const event of events) event.from = event.to;
  return events as Unnumbered[]; // Each began as a copy of NO_EVENT.
}

/** It rounds down, as `to_char` does. Infinity has no text. */
function timeText(bytes: Buffer): string | null {
  const microseconds = bytes.readBigInt64BE();
  return new Date(EPOCH_MS + Number((microseconds - (microseconds < 0n ? 999n : 0n)) / 1_000n)).toJSON();
}

function tagText(bytes: Buffer): string {
  return bytes.toString("base64");
}
