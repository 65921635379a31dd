/** The pieces of which a description is made. */
import { sha256 } from "@noble/hashes/sha2.js";
import { type CodecForm, hex, migrationOf } from "@sealane/wire";
import type { Level } from "../level.js";
import { decoded } from "../proof/decoded.js";
import { TEXT_BYTES_MAX } from "../proof/document.js";
import type { UserRecord } from "../proof/facts.js";
import { quoted, visibleText } from "../visible-text.js";
import { cellText } from "./columns.js";

/** All text is one line, shows its hidden characters, and cannot steer a terminal. */
export interface Description {
  readonly title: string;
  /** False if it is valid, but leaves something open. A limit then says what. */
  readonly isWhole: boolean;
  readonly level?: Level;
  readonly fields: readonly Field[];
  readonly parts: readonly Part[];
}

export interface Field {
  readonly label: string;
  readonly text: string;
}

export interface Part {
  /** Whether the sentence says what is not proven. */
  readonly isLimit: boolean;
  readonly text: string;
}

export function counted(count: number, noun: string): string {
  return `${count.toLocaleString("en-US")} ${noun}${count === 1 ? "" : "s"}`;
}

/** Shows a date, or the number itself if it is too large for one. */
export function iso(timeMs: number): string {
  const time = new Date(timeMs);
  return Number.isNaN(time.getTime()) ? `${timeMs / 1_000} s after 1970` : time.toISOString();
}

/** What is no plain text shows in the label, because any text could be the user's own. */
export function bytesField(label: string, bytes: Uint8Array, form?: CodecForm): Field {
  if (bytes.length > TEXT_BYTES_MAX)
    return field(`${label} (SHA-256 of its ${counted(bytes.length, "byte")})`, hex(sha256(bytes)));
  const { type, text } = decoded(bytes, form);
  if (type === "tuple") return { label: `${label} (tuple)`, text: visibleText(text) };
  // Such a text could be taken for a number or for JSON.
  if (form === "text" && type === "text" && text !== "" && cellText(text) !== text)
    return { label: `${label} (JSON string)`, text: quoted(text) };
  return field(type === "text" ? label : `${label} (${type})`, text);
}

export function callerField(caller: string | undefined): Field {
  const migration = migrationOf(caller);
  if (migration !== undefined) return field("Changed by the migration", migration);
  return caller === undefined ? field("No caller", "the service recorded none") : field("Caller", caller);
}

export function userFields(user: UserRecord | null): Field[] {
  if (user === null) return [field("User", "the file shows no record of this caller")];
  const credentials = user.credentials.map(({ type, digest, until }) =>
    field("Credential", `${type} with the SHA-256 ${digest}${until === undefined ? "" : `, until ${iso(until)}`}`),
  );
  return [{ label: "Roles", text: user.roles.map(quoted).join(", ") || "none" }, ...credentials];
}

export function field(label: string, text: string): Field {
  if (visibleText(text) !== text || text.trim() !== text)
    return { label: `${label} (JSON string)`, text: quoted(text) };
  return { label: text === "" ? `${label} (empty)` : label, text };
}

export function holds(text: string): Part {
  return { isLimit: false, text };
}

export function limit(text: string): Part {
  return { isLimit: true, text };
}
