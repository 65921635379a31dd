/**
 * Lays out the changes of a map: a column for each member of its values, and what each replaced.
 */
import type { AuditRow, UserRecord } from "@sealane/verify";
import { COLUMNS_MAX, cellText, columnsOf, decoded, iso } from "@sealane/verify/parts";
import { type CodecForm, formatTxId, hex, migrationOf } from "@sealane/wire";
import { type Cell, type Label, type Line, NO_CALLER, type Row, WAS } from "./rows.js";

const EMPTY: Line = { mark: "empty", text: "" };
const NO_MEMBER: Line = { mark: "none", text: "" };

/** A value as one line, or as its members. */
type Content = Line | ReadonlyMap<string, string>;

interface Change {
  readonly before: Row;
  readonly value: Content;
  /** The last value of the same key in this file. */
  readonly earlier: Content | undefined;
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

  add({ time, caller, key, value, txId, absent = "removed", user, codecs }: AuditRow): void {
    const line = value === undefined ? { mark: absent, text: "" } : lineOf(value, codecs?.value);
    const isJson = typeof line === "string" && (codecs?.value ?? "json") === "json";
    const members = isJson ? columnsOf(line) : undefined;
    for (const name of members?.keys() ?? []) {
      if (this.#members.size < COLUMNS_MAX) this.#members.add(name);
      else if (!this.#members.has(name)) this.#needsRest = true;
    }
    this.#needsRest ||= members === undefined;
    this.#hasUsers ||= user !== undefined;
    const id = hex(key);
    this.#changes.push({
      before: [iso(time), callerCell(caller), lineOf(key, codecs?.key)],
      value: members ?? line,
      earlier: this.#last.get(id),
      after: [formatTxId(txId), ...(user === undefined ? [] : [userCell(user)])],
    });
    if (value === undefined) this.#last.delete(id);
    else this.#last.set(id, members ?? line);
  }

  end(): { readonly labels: readonly Label[]; readonly rows: readonly Row[] } {
    const names = [...this.#members];
    const hasRest = this.#needsRest || names.length === 0;
    const rows = this.#changes.map(({ before, value, earlier, after }) => [
      ...before,
      ...names.map((name) => memberCell(name, value, earlier)),
      ...(hasRest ? [this.#restCell(value, earlier)] : []),
      ...after,
    ]);
    const values = [...names.map((text) => ({ text })), ...(hasRest ? [names.length === 0 ? "Value" : "Other"] : [])];
    const labels = ["Time (UTC)", "Caller", "Key", ...values, "Transaction", ...(this.#hasUsers ? ["Caller had"] : [])];
    return { labels, rows };
  }

  #restCell(value: Content, earlier: Content | undefined): Cell {
    if (!hasMembers(value)) {
      const isOther = typeof earlier === "string" && earlier !== value;
      return isOther ? [value, { mark: WAS, text: earlier }] : value;
    }
    const names = new Set([...value.keys(), ...(hasMembers(earlier) ? earlier.keys() : [])]);
    return [...names].flatMap((name) => {
      if (this.#members.has(name)) return [];
      const [now, was] = [value.get(name), hasMembers(earlier) ? earlier.get(name) : undefined];
      const named = (text: string) => `${JSON.stringify(name)}: ${text}`;
      return [
        ...(now === undefined ? [] : [named(now)]),
        ...(was === undefined || was === now ? [] : [{ mark: WAS, text: named(was) }]),
      ];
    });
  }
}

function memberCell(name: string, value: Content, earlier: Content | undefined): Cell {
  const now = hasMembers(value) ? value.get(name) : undefined;
  if (!hasMembers(earlier) || earlier.get(name) === now) return now ?? "";
  return [now ?? NO_MEMBER, { mark: WAS, text: earlier.get(name) ?? "" }];
}

function hasMembers(content: Content | undefined): content is ReadonlyMap<string, string> {
  return content instanceof Map;
}

function lineOf(bytes: Uint8Array, form: CodecForm | undefined): Line {
  if (bytes.length === 0) return EMPTY;
  const { type, text } = decoded(bytes, form);
  if (type === "hex") return { mark: "hex", text };
  return form === "text" ? cellText(text) : text;
}

function callerCell(caller: string | undefined): Cell {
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
