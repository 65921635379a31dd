/** What the readers of all formats share. */

/** A value of 1 MiB fits, with room for white space. */
export const RECORD_CHARS_MAX = 2 * 1024 * 1024;
export const BYTE_ORDER_MARK = "\ufeff";

export interface InputRecord {
  /** The line on which the record begins, from 1. */
  readonly line: number;
  /** The place in an array or a table, from 1. It replaces the line in the default key. */
  readonly place?: number;
  /** Replaces the default key. */
  readonly key?: string;
  readonly value: unknown;
  /** The length of its JSON. */
  readonly bytes: number;
}

/**
 * Takes a text in pieces, and returns the records that each piece completes. The records do not
 * depend on where the pieces are cut. Read each result to its end before the next call. It throws
 * `CliError` at the first invalid record.
 */
export interface Reader {
  read(piece: string): Iterable<InputRecord>;
  end(): Iterable<InputRecord>;
}

/** Tells the user what was skipped or assumed. */
export type Note = (message: string) => void;

export const FORMATS = ["json", "array", "csv", "tsv"] as const;
export type Format = (typeof FORMATS)[number];

/** The flags that say how to read the input. docs/reference/append.md describes them. */
export interface ReadOptions {
  readonly format?: Format;
  readonly encoding?: string;
  readonly keyColumn?: string;
  readonly valueColumn?: string;
  readonly prefix?: string;
  readonly delimiter?: string;
  readonly headerRow?: number;
  readonly columns?: readonly string[];
  readonly numberColumns?: readonly string[];
  readonly jsonColumns?: readonly string[];
  readonly decimal?: "point" | "comma";
  readonly totals?: "keep" | "skip";
}
