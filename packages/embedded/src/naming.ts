/**
 * Carries the option `as` from a call to the node, in a header that only an embedded node reads.
 */
import type { NamedCaller } from "@sealane/client";
import { ClientError } from "@sealane/client/platform";
import type { Authenticator } from "@sealane/node";
import { fieldsOf } from "@sealane/wire";
import { isName, nameRule, USER_ID_CHARS_MAX } from "@sealane/wire/api";

const HEADER = "sealane-as";

/** @throws {ClientError} `malformed`. */
export function headersFor(caller: NamedCaller): Record<string, string> {
  const { id, roles = [], ...others } = typeof caller === "string" ? { id: caller } : fieldsOf(caller);
  const names: unknown[] = [id, ...(Array.isArray(roles) ? roles : [undefined])];
  const isValid = (name: unknown): name is string => typeof name === "string" && isName(name, USER_ID_CHARS_MAX);
  if (names.every(isValid) && Object.keys(others).length === 0)
    return { [HEADER]: names.map(encodeURIComponent).join() };
  const message = `"as" takes a name, or { id, roles }. Each name has ${nameRule(USER_ID_CHARS_MAX)}`;
  throw new ClientError("malformed", message, { retryable: false });
}

export const naming: Authenticator = {
  headers: [HEADER],
  identify({ headers }) {
    const [id, ...roles] = headers[HEADER]?.split(",").map(decodeURIComponent) ?? [];
    return id === undefined ? undefined : { id, roles, isProgramsWord: true };
  },
};
