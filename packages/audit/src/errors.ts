import { checkOptions, isDate, type Known } from "@sealane/wire/internal";

export type AuditErrorCode =
  /**
   * The database is a copy, or is behind its ledger. If it replaces the original, say `restored`.
   */
  | "copy"
  /** The database has no log of this release. Attach as its administrator. */
  | "no-log"
  /** The database has a log with another name. Leave the name out. */
  | "other-log"
  /** This role may not do that. Use the role that has installed the log. */
  | "forbidden"
  /** The nodes run another application than that of this release, or a later one made the log. */
  | "other-release"
  /** The person could be several. Nothing was erased. Say the kind, or set it for a table. */
  | "ambiguous"
  /** The query has failed, or selects what the call cannot take. Nothing was changed. */
  | "bad-query"
  /** The query of a hold has failed or is outdated. Nothing was removed. Give the hold again. */
  | "stale-hold"
  /** A hold has just begun, or covers events of the person. Nothing was erased. */
  | "held"
  /** `erase` has left the events that its report names, or `history` may lack some of the row. */
  | "incomplete"
  /** The report would have values that are omitted, or that it hides. See `hiddenValues`. */
  | "hidden-values"
  /** A restore has undone a hold or a setting. Nothing was removed. Decide it again. */
  | "undone"
  /** A new column has a foreign key, and is neither omitted nor revealed. Nothing was removed. */
  | "undecided"
  /** Neither the database nor the ledger has a hold of that name. */
  | "no-hold"
  /** The log has never watched that table or row. */
  | "not-watched"
  /** An erasure or expiry has taken events of the file while it was written. Export again. */
  | "overtaken"
  /** The database has not answered. The statement may still complete. */
  | "timeout";

/** Errors of the database and of the service stay their own. */
export class AuditError extends Error {
  override readonly name = "AuditError";
  readonly code: AuditErrorCode;

  constructor(code: AuditErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/** Marks an error as a mistake of the caller, so that a command can tell it from a bug. */
export function misuse<E extends TypeError | RangeError>(error: E): E {
  return Object.assign(error, { code: "misuse" });
}

/** @throws {TypeError} for an option that `call` does not have. */
export function requireOptions<Options>(call: string, options: Options, known: Known<NoInfer<Options>>): void {
  checkOptions(call, options, known, (message) => misuse(new TypeError(message)));
}

export function copyError(log: string): AuditError {
  const what = `this database is a copy of the one with the log "${log}", or it is behind that log, so it must not continue it`;
  const restore = "If it replaces that database, declare a restore with `sealane audit attach --restored`";
  return new AuditError(
    "copy",
    `${what}. ${restore}. For a log of its own, drop the schema sealane_audit and choose another name`,
  );
}

/** @throws {TypeError} unless the option is a valid `Date`, or is left out. */
export function requireDate(name: string, time: unknown): void {
  if (time !== undefined && (!isDate(time) || Number.isNaN(time.getTime())))
    throw misuse(new TypeError(`"${name}" must be a Date`));
}
