/** The package's own error. A `LedgerError` or a `WitnessError` passes through it unchanged. */
import { ANY, checkOptions, FLAG } from "@sealane/wire/internal";

/** These options are true or false in every call. */
const FLAGS = ["dryRun", "isCommitted", "newestFirst"];

export type OperateErrorCode =
  /** An option is missing, or has the wrong form. Nothing was changed. */
  | "bad-option"
  /** The location holds a node, or a public log would hold something private. */
  | "unsafe-location"
  | "s3-not-installed"
  /** A bucket or a web server does not answer, or refuses. A later attempt may succeed. */
  | "store-failed"
  | "no-ledger"
  | "bad-certificate"
  /** The location of the log has a file that is damaged, or belongs to another log. */
  | "bad-log"
  /** The state directory is damaged, or belongs to something else. */
  | "bad-state"
  /** Another process has the state directory, or another call has the publisher. */
  | "in-use"
  /** The nodes run a release that cannot answer the question. */
  | "old-release"
  | "cannot-listen";

export class OperateError extends Error {
  override readonly name = "OperateError";
  readonly code: OperateErrorCode;
  /** The option to look at, such as `stateDir`, if the message does not make that plain. */
  readonly option: string | undefined;
  constructor(code: OperateErrorCode, message: string, options: ErrorOptions & { readonly option?: string } = {}) {
    super(message, options);
    this.code = code;
    this.option = options.option;
  }
}

/**
 * An option with a typo must not be ignored. For example, it could name the end of a restore.
 * @throws {OperateError} `bad-option` for an option that is missing or unknown.
 */
export function requireOptions<T extends object>(
  call: string,
  options: T,
  required: readonly (keyof T)[],
  optional: readonly (keyof T)[],
): void {
  const rowOf = (name: keyof T) => [name, FLAGS.includes(String(name)) ? FLAG : ANY];
  const known = Object.fromEntries([...required, ...optional].map(rowOf));
  checkOptions(call, options ?? null, known, (message) => new OperateError("bad-option", message));
  const missing = required.find((name) => options[name] === undefined);
  if (missing !== undefined) throw new OperateError("bad-option", `the option "${String(missing)}" is missing`);
}
