/** Asks the node of a folder about the log that its ledger keeps. */
import { type Platform, ServiceClient } from "@sealane/client/platform";
import type { AskNode } from "@sealane/operate/in-folder/internal";
import { fieldsOf, parseTxId } from "@sealane/wire";
import type { Access } from "./access.js";

/** `close` waits for these calls. */
const TIMEOUT_MS = 10_000;

export interface LogKeeper {
  readonly ask: AskNode;
  /** The seqno of the last committed entry. */
  committed(): Promise<number>;
}

/**
 * Runs work with a client of its own. That one names no caller, and may still write while the
 * program's client closes.
 */
export async function withKeeper<T>(access: Access, work: (keeper: LogKeeper) => Promise<T>): Promise<T> {
  const { folder, clock, openSocket, fetch, afterTurn, distrust } = access;
  const platform: Platform = { folder, clock, openSocket, fetch, afterTurn, distrust, close() {} };
  const client = new ServiceClient({ urls: [], timeoutMs: TIMEOUT_MS }, platform);
  try {
    return await work({
      ask: (endpoint, request) => client.call(endpoint, request),
      committed: async () => parseTxId(`${fieldsOf(await client.call("GET /node/state")).committed}`).seqno,
    });
  } finally {
    client.close();
  }
}
