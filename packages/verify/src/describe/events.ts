/** Puts the events of an audit log into words. */
import { plainText, rawMembers } from "../audit-file/layers.js";
import type { EventFacts } from "../audit-file/selection.js";
import { quoted, visibleText } from "../visible-text.js";
import { counted, type Field, field, iso, limit, type Part } from "./words.js";

/** What an event says. Values are JSON as it is written, and all texts are the user's. */
export interface ShownEvent {
  readonly at: string;
  readonly what: string;
  /** Whether a table, the application or the log itself made it. Release 0.3.0 did not say. */
  readonly source: string | undefined;
  readonly table: string | undefined;
  /** Whom the session named, its login, and the role that it had set. */
  readonly who: string | undefined;
  readonly login: string | undefined;
  readonly role: string | undefined;
  /** Such as `id = 17`. */
  readonly key: string | undefined;
  /** Each column that has changed, such as `total: 900 → 950`, or else what the event says. */
  readonly lines: readonly string[];
}

const GAPS_SHOWN_MAX = 20;
const HEAD = new Set(["at", "what", "source", "table", "erasable", "who", "login", "role", "transaction"]);
const DOUBTS: Readonly<Record<NonNullable<EventFacts["doubt"]>, string>> = {
  unsettled:
    "The log did not have every row then. Its baseline was not done, or the table was detached, dropped or changed without events.",
  erased: "Some rows of that time were erased, although they name no person.",
  behind: "More events were waiting then, so the file may show only a part of a transaction.",
  rekeyed:
    "The table or its key was replaced, or may have been. Under the other key, the file may lack events, or show those of another row.",
};

/** @param text - An event, or the head that is left of one. */
export function showEvent(text: string): ShownEvent {
  const members = rawMembers(text);
  const [at = "", what = "", source, table, who, login, role] = [
    "at",
    "what",
    "source",
    "table",
    "who",
    "login",
    "role",
  ]
    .map((name) => members.get(name))
    .map((value) => (value?.startsWith('"') ? plainText(value) : undefined));
  const [before, after] = [rawMembers(members.get("before")), rawMembers(members.get("after"))];
  const isRow = members.has("after");
  const others = [...members].filter(([name, value]) => !HEAD.has(name) && value !== "null");
  let lines = columnLines(isRow ? (after.size > 0 ? after : before) : new Map(others));
  if (before.size > 0 && after.size > 0) {
    const changed = [...after].filter(([name, value]) => before.get(name) !== value);
    lines = changed.map(([name, value]) => `${nameText(name)}: ${before.get(name)} → ${value}`);
    lines.push(...unloggedIn(members.get("data")).map((name) => `${nameText(name)} has changed (not logged)`));
  }
  return { at, what, source, table, who, login, role, key: keyText(members.get("key")), lines };
}

/** The columns that an update has changed, and on which nobody had decided. */
function unloggedIn(data: string | undefined): string[] {
  const names = rawMembers(data).get("changed") ?? "";
  return Array.from(names.matchAll(/"(?:[^"\\]|\\.)*"/g), ([name]) => plainText(name));
}

/** Names who acted. The login and the role follow only if they say more. */
export function actorText({ who, login, role }: ShownEvent, quote: (name: string) => string): string {
  if (who === undefined && login === undefined && role === undefined) return "(not known)";
  const more = [login === who ? undefined : login, role === login ? undefined : role].flatMap((name, index) =>
    name === undefined ? [] : [`${index === 0 ? "login" : "role"} ${JSON.stringify(name)}`],
  );
  return [quote(who ?? ""), ...(more.length > 0 ? [`(${more.join(", ")})`] : [])].join(" ");
}

export function columnLines(row: ReadonlyMap<string, string>): string[] {
  return [...row].map(([name, value]) => `${nameText(name)}: ${value}`);
}

/** @param key - A JSON object. */
export function keyText(key: string | undefined): string | undefined {
  const parts = [...rawMembers(key)].map(([name, value]) => `${nameText(name)} = ${value}`);
  return parts.length === 0 ? undefined : parts.join(", ");
}

/** A name with other characters is in quotes, so that it cannot look like a value. */
export function nameText(name: string): string {
  return /^[\p{L}\p{N}_.]+$/u.test(name) ? name : JSON.stringify(name);
}

/** The parts of a description that only an audit log has. `state` replaces "is complete". */
export function eventWords(
  events: EventFacts,
  until: number,
): { subject: string; count: string; state: string | undefined; fields: Field[]; limits: Part[] } {
  const { log, count, erased, expired = 0, lost = 0, missing, gaps = [], table, row, isState, doubt } = events;
  const { nameThen, hasFormerColumns, migrations = 0, isDropped, spellings } = events;
  const key = typeof row === "string" ? keyText(row) : undefined;
  let subject = table === undefined ? "The period" : `The history of the table ${quoted(table)}`;
  if (row !== undefined) subject = `The history of ${key ? visibleText(key) : "one row"} in ${quoted(table ?? "")}`;
  if (isState) subject = `The table ${quoted(table ?? "")} at ${iso(until - 1)}`;
  if (nameThen !== undefined) subject += `, when its name was ${quoted(nameThen)},`;
  const absent = Object.entries({ erased, expired, lost, missing }).filter(([, number]) => number > 0);

  const limits = gaps.slice(0, GAPS_SHOWN_MAX).map(({ table: name, since, until: end }) => {
    const time = `${since > 0 ? `from ${iso(since)}` : "from an unknown time"} ${end === undefined ? "on" : `to ${iso(end)}`}`;
    return limit(`The table ${quoted(name)} may not have been watched ${time}.`);
  });
  if (gaps.length > GAPS_SHOWN_MAX) limits.push(limit(`The log has ${gaps.length - GAPS_SHOWN_MAX} more such gaps.`));
  if (lost > 0) limits.push(limit("A restore of the database has lost events. The ledger has only their digests."));
  if (doubt !== undefined) limits.push(limit(DOUBTS[doubt]));
  if (spellings === "several")
    limits.push(limit("Equal keys of this table can have several spellings. The file of the table has them all."));
  if (row === null) limits.push(limit("No event in this file shows the key, so nothing says which row it is about."));
  if (isState && expired > 0) limits.push(limit("Some rows of that time have expired."));

  let state = limits.length > 0 ? "may not be complete" : undefined;
  if (gaps.length > 0) state = "may lack changes, because a table was not watched";
  if (lost > 0) state = "lacks events that a restore has lost";
  if (missing > 0) state = "is not complete";
  if (migrations > 0)
    limits.push(
      limit(
        "A migration can add, drop or rename columns without an event of this row. The file of its table shows that.",
      ),
    );
  if (hasFormerColumns)
    limits.push(
      limit("The data in this file also has values of dropped or omitted columns. The rows do not show them."),
    );
  return {
    subject,
    count: [
      counted(count, isState ? "row" : "event") + (spellings ? " under this spelling of the key" : ""),
      ...absent.map(([why, n]) => `${n.toLocaleString("en-US")} ${why}`),
      ...(migrations > 0 ? [`apart from ${counted(migrations, "migration")} of its table`] : []),
      ...(isDropped ? ["and its table was dropped"] : []),
    ].join(", "),
    state,
    fields: [
      field("Audit log", log),
      ...(table === undefined ? [] : [field("Table", table)]),
      ...(key ? [field("Row", key)] : []),
    ],
    limits,
  };
}
