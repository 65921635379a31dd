/** What the commands say about a service that strangers can use. */
import type { Client } from "@sealane/client";
import { errorCode, fieldsOf } from "@sealane/wire";

export const ACCESS_TEXTS = {
  public: "public: anybody who reaches a node may read and write, unless an application has its own rules",
  closing:
    "not closed yet: this node demands API keys, but the others may let anybody in until a node with --app sealane/log leads. " +
    "Restart them with that flag too",
} as const;

export type Access = keyof typeof ACCESS_TEXTS;

/** @returns undefined if the service is closed, or if the node's release does not say it. */
export async function askAccess(client: Pick<Client, "call">): Promise<Access | undefined> {
  try {
    const { access } = fieldsOf(await client.call("GET /node/state", { query: { access: "true" } }));
    return access === "public" || access === "closing" ? access : undefined;
  } catch (error) {
    if (errorCode(error) === "malformed") return undefined; // such a release refuses the parameter
    throw error;
  }
}
