/**
 * - `unreadable`: the file cannot be opened, or its name is not a path.
 * - `too-large`: the input is too large for its purpose.
 * - `not-text`: it is neither UTF-8 nor UTF-16.
 * - `damaged`: it has the right form, but a part is missing or changed.
 * - `wrong-kind`: it holds something else than the caller needs.
 * - `ambiguous`: it holds several things, and only one can be used.
 * - `encrypted`: the key needs a passphrase.
 * - `wrong-passphrase`: the passphrase does not open the key.
 */
export type InputErrorCode =
  "unreadable" | "too-large" | "not-text" | "damaged" | "wrong-kind" | "ambiguous" | "encrypted" | "wrong-passphrase";

/**
 * What a person supplied cannot be used. The message is made to follow the name of the input and a
 * colon, as in "key.pem: it is encrypted". It never quotes the input.
 */
export class InputError extends Error {
  override readonly name = "InputError";
  readonly code: InputErrorCode;
  constructor(code: InputErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
