/** The error of this package. */

/**
 * - `truncated`: the input ends before a field does.
 * - `trailing`: bytes follow the last field.
 * - `unknown-kind`: the kind, frame type or version is unknown.
 * - `out-of-range`: a number has a value that its field cannot have, such as a view above 2^31 − 1.
 * - `too-large`: a length is above its limit. Nothing of that length was allocated.
 * - `utf8`: the bytes are not well-formed UTF-8.
 * - `malformed`: a text or a document has the wrong form. The message names the field.
 */
export type WireErrorCode =
  "truncated" | "trailing" | "unknown-kind" | "out-of-range" | "too-large" | "utf8" | "malformed";

/** An error whose `code` tells a program what happened. The message is for people. */
export class CodedError<Code extends string> extends Error {
  readonly code: Code;
  constructor(code: Code, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/**
 * Input from outside was refused. Drop a peer's message, and close the connection if its frame was
 * refused. Answer a client with the error `malformed`. The message names fields and lengths but
 * never quotes the input, so it is safe to log.
 */
export class WireError extends CodedError<WireErrorCode> {
  override readonly name = "WireError";
}
