/** Takes the content out of events: those of one person, and those of a certain age. */
import { DEPTH, type Notices, type Span } from "@sealane/receipt/audit";
import { safeText } from "@sealane/wire";
import { lastBefore } from "./compare.js";
import { AuditError, misuse } from "./errors.js";
import { type Stored, seal } from "./event.js";
import { type Note, type OpenLog, signed, spansOf } from "./log.js";
import { type Found, numberedIn, search, storedAt } from "./stored.js";

export interface EraseOptions extends Note {
  /** What the person is, such as "customer". You need it if the same value names several. */
  readonly kind?: string;
  /** What to do with events that name the person, but no kind. It is needed only if in doubt. */
  readonly withoutKind?: "erase" | "keep";
}

export interface Expiry {
  /** Events that have lost their content now, and old ones that a hold has kept. */
  readonly expired: number;
  readonly held: number;
}

const HAS_CONTENT = `case when e.digest is null then coalesce(e.depth, ${DEPTH.whole}) > ${DEPTH.head} else e.event is not null end`;

/** All events must have their numbers. @throws {AuditError} `ambiguous`, `held`. */
export async function erase(log: OpenLog, person: string, options: EraseOptions): Promise<number> {
  const { query } = log;
  type Match = { kind: string | null; hold: string | null };
  const sql = {
    columns: "kind_of(e) as kind, hold_on(e) as hold",
    where: "$3 = any(e.persons) and (e.is_erasable or e.digest is not null)",
  };
  const matches: (Found & Match)[] = [];
  for await (const found of search<Match>(query, await numberedIn(query), sql, person))
    for (const each of found) matches.push(each);
  const known = await query<{ kind: string }>(
    "select distinct settings->>'kind' as kind from tables where settings->>'kind' is not null",
  );
  const chosen = choose(
    matches,
    known.map(({ kind }) => kind),
    options,
  );
  const hold = chosen.find((each) => each.hold !== null)?.hold;
  if (hold)
    throw new AuditError("held", `the hold "${safeText(hold)}" covers events of this person. Nothing was erased`);
  // A row that has passed to somebody else is now that one's data.
  const keepsRow = (event: Stored) => event.after !== null && event.person !== person;
  return strip(log, chosen, keepsRow, { what: "erase", facts: {}, note: options });
}

/** A hold with a typo would protect nothing. @throws {AuditError} `ambiguous`. */
export async function requirePerson({ query }: OpenLog, person: string, kind: string | undefined): Promise<void> {
  const sql = { columns: "kind_of(e) as kind", where: "$3 = any(e.persons)" };
  const kinds = new Set<string | null>();
  for await (const found of search<{ kind: string | null }>(query, await numberedIn(query), sql, person)) {
    for (const each of found) kinds.add(each.kind);
    if (kind === undefined ? kinds.size > 0 : kinds.has(kind)) return;
  }
  if (kinds.delete(null) && kinds.size === 0) return; // An event without a kind is of each.
  const others = safeText([...kinds].map((each) => JSON.stringify(each)).join(", "));
  const why = kinds.size === 0 ? "no event names this person" : `events name this person only with the kind ${others}`;
  throw new AuditError("ambiguous", `${why}. No hold was made`);
}

function choose<Match extends { kind: string | null }>(
  matches: readonly Match[],
  known: readonly string[],
  options: EraseOptions,
): Match[] {
  const { kind, withoutKind } = options;
  const found = [...new Set(matches.flatMap((each) => each.kind ?? []))];
  const all = [...new Set([...known, ...found])];
  const listed = (kinds: readonly string[]) =>
    safeText(
      kinds
        .toSorted()
        .map((each) => JSON.stringify(each))
        .join(", ") || "none",
    );
  const refuse = (why: string) => new AuditError("ambiguous", `${why}. Nothing was erased`);
  if (kind === undefined && found.length > 1)
    throw refuse(`this value names persons of the kinds ${listed(found)}. Say which kind you mean`);
  if (kind !== undefined && all.length > 0 && !all.includes(kind) && withoutKind === undefined)
    throw refuse(`no table and no event of this person has that kind. The log knows ${listed(all)}`);
  const unclear = matches.filter((each) => each.kind === null).length;
  if (kind !== undefined && unclear > 0 && withoutKind === undefined && all.some((other) => other !== kind))
    throw refuse(`${unclear} events name this value without a kind. Say whether to erase or keep those`);
  return matches.filter((each) =>
    each.kind === null ? withoutKind !== "keep" : kind === undefined || each.kind === kind,
  );
}

/**
 * The rows that the tables had at that time stay, without who wrote them and what was there before.
 * So the log can still be compared with the tables, and can prove them at any later date.
 */
export async function expire(log: OpenLog, before: Date, now: Date, note: Note): Promise<Expiry> {
  const { query, slowQuery } = log;
  if (before > now)
    throw misuse(new RangeError(`that time is in the future. The service's time is ${now.toISOString()}`));
  const last = await lastBefore(log, before);
  const kept = new Set<number>();
  const tables = await query<{ id: number }>(
    "select id from tables where ended is null or ended_at >= $1::timestamptz",
    before.toISOString(),
  );
  for (const { id } of tables) {
    const sql = `select array(select versions($1::int, $2::bigint) union select * from versions($1::int, (select numbered from state)) as n
      where n <= $2::bigint) as numbers`;
    const [row] = await slowQuery<{ numbers: number[] }>(sql, id, last);
    for (const number of row?.numbers ?? []) kept.add(number);
  }
  const result = { expired: 0, held: 0 };
  const sql = {
    columns: "e.depth, case when exists (select from holds) then hold_on(e) end as hold",
    where: `e.notice is null and ${HAS_CONTENT} and (e.at < $3::timestamptz) is not false`,
  };
  for await (const found of search<{ depth: number | null; hold: string | null }>(
    query,
    last,
    sql,
    before.toISOString(),
  )) {
    const due = found.filter(({ number, depth }) => depth === null || !kept.has(number));
    const free = due.filter(({ hold }) => hold === null);
    result.held += due.length - free.length;
    const notice = { what: "expire", facts: { before: before.toISOString() }, note };
    result.expired += await strip(log, free, ({ number, after }) => after !== null && kept.has(number), notice);
  }
  return result;
}

/**
 * Repeats each erasure and expiry that the ledger knows. @returns how many events it has changed.
 */
export async function forgetAgain(log: OpenLog, notices: Notices): Promise<number> {
  const has = (spans: readonly Span[], number: number) =>
    spans.some(([first, last]) => first <= number && number <= last);
  const removals = notices.all.filter(({ what }) => what === "erase" || what === "expire");
  const keepsRow = (number: number) => removals.every(({ events, kept }) => !has(events, number) || has(kept, number));
  let count = 0;
  for await (const found of search<{ depth: number | null }>(log.query, await numberedIn(log.query), {
    columns: "e.depth",
    where: HAS_CONTENT,
  })) {
    const named = found.filter(({ number }) => notices.naming("erase", number) ?? notices.naming("expire", number));
    const due = named.filter(({ number, depth }) => depth === null || !keepsRow(number));
    count += await strip(log, due, ({ number, after }) => after !== null && keepsRow(number));
  }
  return count;
}

/** Each group of events loses its content in one transaction with its notice. */
async function strip(
  { query, signal }: OpenLog,
  found: readonly Found[],
  keepsRow: (event: Stored) => boolean,
  notice?: { readonly what: string; readonly facts: object; readonly note: Note },
): Promise<number> {
  for await (const events of storedAt(query, found)) {
    signal.throwIfAborted();
    const stripped = events.map((event) => {
      const depth = keepsRow(event) ? DEPTH.row : DEPTH.head;
      return { id: event.id, number: event.number, depth, seed: seal(event)?.seeds[depth] ?? null };
    });
    const numbers = (depth: number) =>
      spansOf(stripped.filter((each) => each.depth >= depth).map(({ number }) => number));
    const facts = { ...notice?.facts, events: numbers(DEPTH.head), kept: numbers(DEPTH.row) };
    await query(
      "select strip($1::json, $2, $3::jsonb, $4, $5)",
      stripped,
      notice?.what ?? null,
      facts,
      ...signed(notice?.note ?? {}),
    );
  }
  return found.length;
}
