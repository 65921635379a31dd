/**
 * The keys under which the ledger lists the events of each table and row (docs/spec/audit-log.md
 * §2.1). Each key ends at its only semicolon, so no key is the beginning of another.
 */
import { hex, utf8 } from "@sealane/wire";

export const INDEX_MAP = "audit.index";
/** The erasures and expiries of this many consecutive events share a key. */
export const RANGE_EVENTS = 1_024;
export const TAG = /^[A-Za-z0-9+/]{16}$/;

export const indexKeys = {
  /** What every file of the log must show. */
  common: (log: string): string => `${log}/common;`,
  /** Each notice that is not under `removals`. No file shows this key. */
  decisions: (log: string): string => `${log}/decisions;`,
  /** The ids of the tables that have had this name. */
  name: (log: string, table: string): string => `${log}/name/${hex(utf8(table))};`,
  /** The notices of a table, and the events that remove all its rows. */
  notices: (log: string, tableId: number): string => `${log}/notices/${tableId};`,
  table: (log: string, tableId: number): string => `${log}/table/${tableId};`,
  row: (log: string, tag: string): string => `${log}/row/${tag};`,
  removals: (log: string, range: number): string => `${removalsPrefix(log)}${range};`,
};

export function removalsPrefix(log: string): string {
  return `${log}/removals/`;
}

export function rangeOf(number: number): number {
  return Math.floor(number / RANGE_EVENTS);
}
