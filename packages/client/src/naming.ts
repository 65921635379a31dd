/** Carries the option `as` from a call to the node, in a header. */
import { fieldsOf } from "@sealane/wire";
import { isName, nameRule, USER_ID_CHARS_MAX } from "@sealane/wire/api";
import type { NamedCaller } from "./call-options.js";
import { malformed } from "./errors.js";

/** @throws {ClientError} `malformed`. */
export function headersFor(caller: NamedCaller): Record<string, string> {
  const { id, roles = [], ...others } = typeof caller === "string" ? { id: caller } : fieldsOf(caller);
  const names: unknown[] = [id, ...(Array.isArray(roles) ? roles : [undefined])];
  const isValid = (name: unknown): name is string => typeof name === "string" && isName(name, USER_ID_CHARS_MAX);
  if (names.every(isValid) && Object.keys(others).length === 0)
    return { "sealane-as": names.map(encodeURIComponent).join() };
  throw malformed(`"as" takes a name, or { id, roles }. Each name has ${nameRule(USER_ID_CHARS_MAX)}`);
}
