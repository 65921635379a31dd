/**
 * Lays out the changes of a map: a column for each member of its values, and what each replaced.
 */
import type { AuditRow, UserRecord } from "@sealane/verify";
import { erasureBy, looksLikeEvent } from "@sealane/verify/internal";
import { COLUMNS_MAX, cellText, columnsOf, decoded, iso } from "@sealane/verify/parts";
import { type CodecForm, formatTxId, hex, migrationOf, PROGRAM_SUFFIX } from "@sealane/wire";
import { callerParts } from "@sealane/wire/internal";
import { detailsCell, noticeCell } from "./details.js";
import { type Content, fieldsOf, hasMembers, memberCell, pastOf, wholeCell } from "./fields.js";
import { type Cell, type Line, NO_CALLER, type Row, type Table, UNVERIFIED } from "./rows.js";
import { Zone } from "./time.js";

const EMPTY: Line = { mark: "empty", text: "" };
const CHANGED_EVENT: Line = { mark: "changed event", text: "" };
const NO_EVENT: Line = { mark: "no event", text: "" };
/** A longer name is no heading for a column. */
const HEADING_CHARS_MAX = 40;
/** A spreadsheet has more room than a page. Each row has a cell for each of these members. */
const CSV_COLUMNS_MAX = 64;

interface Change {
  readonly before: Row;
  readonly key: Line;
  /** It shows beside the key if the file says which keys are events. */
  readonly warning: Line | undefined;
  readonly value: Content;
  /** The last value of the same key in this file. */
  readonly earlier: Content | undefined;
  /** What an event's details say, or what a notice of erasure does. */
  readonly details: Cell | undefined;
  readonly after: Row;
}

export class ChangeRows {
  readonly #changes: Change[] = [];
  /** By the key in hex. */
  readonly #last = new Map<string, Content>();
  readonly #members = new Set<string>();
  /** Whether some value does not fit into the columns of `#members`. */
  #needsRest = false;
  #hasUsers = false;
  #hasUnverifiedCallers = false;
  /** Whether the values are nested, or have too many members for a column each. */
  #isWide = false;

  readonly #zone: Zone;

  constructor(zone = new Zone()) {
    this.#zone = zone;
  }

  add(row: AuditRow): void {
    const { time, caller, key, value, txId, absent = "removed", user, codecs, event, details } = row;
    const erasure = erasureBy(row);
    const line = value === undefined ? { mark: absent, text: "" } : lineOf(value, codecs?.value);
    const isJson = typeof line === "string" && (codecs?.value ?? "json") === "json";
    let members = isJson ? columnsOf(line) : undefined;
    // The column of the details says these in words.
    if (erasure !== undefined) members = new Map();
    else if (members && details) members = new Map([...members].filter(([name]) => name !== "details"));
    for (const [name, text] of members ?? []) {
      if (this.#members.size < CSV_COLUMNS_MAX) this.#members.add(name);
      else if (!this.#members.has(name)) this.#needsRest = true;
      this.#isWide ||= this.#members.size > COLUMNS_MAX || name.length > HEADING_CHARS_MAX || /^\[?\{"/.test(text);
    }
    this.#needsRest ||= members === undefined;
    this.#hasUsers ||= user !== undefined;
    this.#hasUnverifiedCallers ||= caller?.endsWith(PROGRAM_SUFFIX) === true;
    const id = hex(key);
    this.#changes.push({
      before: [this.#zone.iso(time), callerCell(caller)],
      key: lineOf(key, codecs?.key),
      warning: event === "changed" ? CHANGED_EVENT : event === undefined && looksLikeEvent(key) ? NO_EVENT : undefined,
      value: members ?? line,
      earlier: this.#last.get(id),
      details: erasure ? noticeCell(erasure, this.#zone) : details && detailsCell(details, this.#zone),
      after: [formatTxId(txId), ...(user === undefined ? [] : [userCell(user)])],
    });
    if (value === undefined) this.#last.delete(id);
    else this.#last.set(id, members ?? line);
  }

  /** @param isMarked - Whether the file says which keys are events. */
  end(keyLabel = "Key", isMarked = false): Omit<Table, "name"> {
    const first = [`Time (${this.#zone.name})`, "Caller", keyLabel];
    const names = [...this.#members];
    const hasRest = this.#needsRest || names.length === 0;
    const hasDetails = this.#changes.some(({ details }) => details !== undefined);
    const rows: Row[] = this.#changes.map(({ before, key, warning, value, earlier, details = "", after }) => [
      ...before,
      isMarked && warning !== undefined ? [key, warning] : key,
      ...names.map((name) => memberCell(name, value, earlier)),
      ...(hasRest ? [this.#restCell(value, earlier)] : []),
      ...(hasDetails ? [details] : []),
      ...after,
    ]);
    const values = [...names.map((text) => ({ text })), ...(hasRest ? [names.length === 0 ? "Value" : "Other"] : [])];
    const table = {
      labels: [
        ...first,
        ...values,
        ...(hasDetails ? ["Details"] : []),
        "Transaction",
        ...(this.#hasUsers ? ["Caller had"] : []),
      ],
      rows,
      values: { start: first.length, end: first.length + values.length },
      hasUnverifiedCallers: this.#hasUnverifiedCallers,
    };
    if (!this.#isWide) return table;
    const byRow = new Map(rows.map((row, index) => [row, this.#changes[index]]));
    return { ...table, fieldsOf: (row) => fieldsOf(byRow.get(row)?.value ?? EMPTY, byRow.get(row)?.earlier) };
  }

  #restCell(value: Content, earlier: Content | undefined): Cell {
    const whole = wholeCell(value, earlier);
    const names = new Set([value, earlier].flatMap((each) => (hasMembers(each) ? [...each.keys()] : [])));
    const others = [...names].flatMap((name) => {
      if (this.#members.has(name)) return [];
      const [now, was] = [value, earlier].map((each) => (hasMembers(each) ? each.get(name) : undefined));
      const named = (text: string) => `${JSON.stringify(name)}: ${text}`;
      return [
        ...(now === undefined ? [] : [named(now)]),
        ...(was === undefined || was === now ? [] : [pastOf(named(was))]),
      ];
    });
    return [...whole, ...others];
  }
}

function lineOf(bytes: Uint8Array, form: CodecForm | undefined): Line {
  if (bytes.length === 0) return EMPTY;
  const { type, text } = decoded(bytes, form);
  if (type === "hex") return { mark: "hex", text };
  return form === "text" ? cellText(text) : text;
}

function callerCell(caller: string | undefined): Cell {
  const { caller: text, isProgramsWord, via } = callerParts(caller ?? "");
  if (via !== undefined)
    return [
      { mark: UNVERIFIED, text },
      { mark: "via", text: via },
    ];
  if (isProgramsWord) return { mark: UNVERIFIED, text };
  const migration = migrationOf(caller);
  return migration === undefined ? (caller ?? NO_CALLER) : { mark: "migration", text: migration };
}

/** Roles are in quotes, so that none can pass for two, or for a credential. */
function userCell(user: UserRecord | null): Cell {
  if (user === null) return { mark: "no record", text: "" };
  const roles = user.roles.map((role) => JSON.stringify(role)).join(", ");
  const credentials = user.credentials.map(
    ({ type, digest, until }) => `${type} ${digest}${until === undefined ? "" : ` until ${iso(until)}`}`,
  );
  return [roles === "" ? "no roles" : `roles ${roles}`, ...credentials].join("; ");
}
