/** What each part of the library works on. */
import type { Client, Proofs } from "@sealane/client";
import { errorCode, fieldsOf, safeText } from "@sealane/wire";
import { writeJson } from "@sealane/wire/api";
import type { Query } from "./database.js";
import { AuditError } from "./errors.js";

export interface Log {
  readonly name: string;
  readonly query: Query;
  readonly ledger: Client;
}

export interface OpenLog extends Log {
  /** For statements that read a whole table. */
  readonly slowQuery: Query;
  /** Lets new events take the room of removed content. */
  vacuum(): Promise<void>;
  readonly proofs: Proofs;
  readonly signal: AbortSignal;
}

export interface Note {
  /** Default: the setting `audit.who` of the session, or else its user. */
  readonly who?: string;
  /** Any JSON. */
  readonly data?: unknown;
}

/** How far the ledger has the log. */
export interface Head {
  readonly count: number;
  /** The mark of its last batch. Release 0.3.0 sent none. */
  readonly mark: string | null;
  /** The index has all events from this one on, or null. Nodes of release 0.4.0 know no index. */
  readonly indexedFrom?: number | null;
}

export async function headOf({ name: log, ledger }: Pick<Log, "name" | "ledger">, signal: AbortSignal): Promise<Head> {
  const { count, mark, indexedFrom } = fieldsOf(await ledger.call("GET /audit/logs/:log", { params: { log }, signal }));
  if (typeof count !== "number" || !Number.isSafeInteger(count) || count < 0)
    throw new AuditError("other-release", "the service does not run the application of audit logs");
  const index = typeof indexedFrom === "number" || indexedFrom === null ? { indexedFrom } : {};
  if (typeof mark === "string" || mark === null) return { count, mark, ...index };
  throw new AuditError(
    "other-release",
    "the nodes run the application of release 0.3.0. Upgrade them. Events wait until then",
  );
}

/** The last two arguments of each function that writes a notice. */
export function signed({ who, data }: Note): [who: string | null, data: string | null] {
  return [who ?? null, data === undefined ? null : writeJson(data)];
}

/** For `catch`. */
export function explainRefusal(cause: unknown): never {
  if (errorCode(cause) !== "42501") throw cause;
  const what = `the role of this connection lacks a right (${fieldsOf(cause).message})`;
  const how =
    'Only the role that has installed the log may change or erase it. That role can name "writers" and "relays"';
  throw new AuditError("forbidden", `${what}. ${how}`, { cause });
}

/** Quotes names for a message. */
export function listed(names: Iterable<string>): string {
  const quoted = [...names].sort().map((name) => JSON.stringify(name));
  return safeText(quoted.join(", ") || "none");
}

/** The numbers must ascend. */
export function spansOf(numbers: Iterable<number>, spans: [number, number][] = []): [number, number][] {
  for (const number of numbers) {
    const last = spans.at(-1);
    if (last?.[1] === number - 1) last[1] = number;
    else spans.push([number, number]);
  }
  return spans;
}

export function* groupsOf<T>(items: readonly T[], size: number): Generator<T[]> {
  for (let at = 0; at < items.length; at += size) yield items.slice(at, at + size);
}
