/** Reads the option `as` of a call from its header. */
import type { Authenticator } from "@sealane/node";

const HEADER = "sealane-as";

export const naming: Authenticator = {
  headers: [HEADER],
  identify({ headers }) {
    const [id, ...roles] = headers[HEADER]?.split(",").map(decodeURIComponent) ?? [];
    return id === undefined ? undefined : { id, roles, isProgramsWord: true };
  },
};
