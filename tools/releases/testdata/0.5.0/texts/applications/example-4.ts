import { map, utf8Text } from "sealane/kv";
import { any, type Authenticator, defineApp, RequestError, role, type Rule, write } from "sealane/node/app";

const notes = map("notes", { key: utf8Text, value: utf8Text });

/** Believes a proxy that knows a secret. */
const proxy: Authenticator = {
  headers: ["x-user", "x-proxy-secret"],
  identify({ headers }) {
    const user = headers["x-user"];
    if (user === undefined) return undefined; // This request proves nothing in this way.
    if (headers["x-proxy-secret"] !== "correct horse") {
      throw new RequestError("unauthenticated", "This request does not come from the proxy.");
    }
    return { id: user, roles: user === "ada" ? ["editor"] : [] };
  },
};

const owner: Rule<{ id: string }> = (_state, { caller, params }) => caller.id === params.id;

export const app = defineApp({
  name: "notes",
  authenticate: [proxy],
  endpoints: {
    "PUT /notes/:id": write({
      allow: any(role("editor"), owner),
      handler: (tx, { params, caller }) => tx.map(notes).put(params.id, `written by ${caller.id}`),
    }),
  },
});
