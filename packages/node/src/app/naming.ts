/**
 * Reads the option `as` of a call. The client sends it in a header, as the name and its roles, each
 * percent-encoded, with commas between them:
 *
 *     sealane-as: Zo%C3%AB,teller
 */
import { isName, nameRule, USER_ID_CHARS_MAX } from "@sealane/wire/api";
import { malformed, unlessThrown } from "../base/errors.js";
import type { Authenticator } from "./callers.js";

export const AS_HEADER = "sealane-as";

/** It proves nothing. So use it only for a request whose sender may name any caller. */
export const naming: Authenticator = {
  headers: [AS_HEADER],
  identify({ headers }) {
    const [id, ...roles] = headers[AS_HEADER]?.split(",").map(nameIn) ?? [];
    return id === undefined ? undefined : { id, roles, isProgramsWord: true };
  },
};

/** @throws RequestError `malformed`. */
function nameIn(encoded: string): string {
  // HTTP would give each byte of a name that is not encoded as a character of its own.
  const name = /^[ -~]*$/.test(encoded) ? unlessThrown(URIError, () => decodeURIComponent(encoded)) : undefined;
  if (name !== undefined && isName(name, USER_ID_CHARS_MAX)) return name;
  throw malformed(`Percent-encode the names in the header "${AS_HEADER}". Each has ${nameRule(USER_ID_CHARS_MAX)}.`);
}
