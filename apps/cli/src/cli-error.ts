/** The command's own error class, and its exit codes. */
import { errorCode, fieldsOf } from "@sealane/wire";

export const EXIT_OK = 0;
export const EXIT_FAILURE = 1;
export const EXIT_USAGE = 2;

/** An error that ends the command. The user sees its message after `sealane: `. */
export class CliError extends Error {
  override readonly name = "CliError";
  readonly exitCode: number;
  constructor(message: string, options: ErrorOptions & { readonly exitCode?: number } = {}) {
    super(message, options);
    this.exitCode = options.exitCode ?? EXIT_FAILURE;
  }
}

/** An error for wrong flags or arguments. */
export function usageError(message: string, options?: ErrorOptions): CliError {
  return new CliError(message, { ...options, exitCode: EXIT_USAGE });
}

export function exitCodeOf(error: unknown): number {
  if (error instanceof CliError) return error.exitCode;
  return fieldsOf(error).name === "OperateError" && errorCode(error) === "bad-option" ? EXIT_USAGE : EXIT_FAILURE;
}
