/**
 * The check of options that every public function makes. The compiler finds most unknown options,
 * but not in plain JavaScript, in a variable, or in settings that were read from a file. A call
 * that ignored one would do something else than its caller has asked for.
 */
import { safeText } from "../text/safe-text.js";
import { fieldsOf } from "./unknown.js";

/**
 * The options of one call, each with the values that it may have. The call itself checks those with
 * `ANY`. The compiler demands a row for each option, so the table cannot fall behind its type.
 */
export type Known<Options = Record<string, unknown>> = {
  readonly [Name in keyof Options]-?: readonly unknown[];
};

export const ANY: readonly unknown[] = [];
export const FLAG: readonly unknown[] = [true, false];

/** A program may make the names of its options from data. */
const NAME_CHARS_MAX = 40;

/**
 * Refuses options that `call` does not have. One whose value is undefined counts as left out. No
 * message quotes a value, which may be a secret.
 * @param refusal - Makes the error, for a package that promises errors of its own class.
 * @throws {TypeError} unless `refusal` is given.
 * @example
 * checkOptions("get", { at: new Date() }, { signal: ANY }); // get has no option "at". It has signal
 */
export function checkOptions(
  call: string,
  options: unknown,
  known: Known,
  refusal: (message: string) => Error = (message) => new TypeError(message),
): void {
  if (options === undefined) return;
  // A Date, a Map, a signal and URLSearchParams would look empty.
  if (Object.prototype.toString.call(options) !== "[object Object]")
    throw refusal(`${call} takes its options as a plain object, with ${Object.keys(known).join(", ")}`);
  const given = fieldsOf(options);
  for (const name in given) {
    const value = given[name];
    if (value === undefined) continue;
    const values = Object.hasOwn(known, name) ? known[name] : undefined;
    if (values === undefined) {
      const shown = safeText(name.slice(0, NAME_CHARS_MAX));
      throw refusal(`${call} has no option "${shown}". It has ${Object.keys(known).join(", ")}`);
    }
    if (values !== ANY && !values.includes(value))
      throw refusal(
        `the option "${name}" of ${call} must be ${values.map((each) => JSON.stringify(each)).join(" or ")}`,
      );
  }
}
