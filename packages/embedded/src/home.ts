/** What checkpoints and backups need of their ledger. That is a folder, or a node of a service. */
import { type Platform, ServiceClient } from "@sealane/client/platform";
import type { AskNode } from "@sealane/operate/in-folder/internal";
import { fieldsOf, parseTxId } from "@sealane/wire";
import type { Access } from "./access.js";

/** `close` waits for these calls. */
const TIMEOUT_MS = 10_000;

export interface Home {
  readonly folder: string;
  /** A node takes its settings from the ledger. A folder notes them for that day. */
  readonly isNode: boolean;
  /** @throws if the folder is gone, or has another ledger by now. */
  requireFiles(): Promise<void>;
  withLog<T>(work: (log: KeptLog) => Promise<T>): Promise<T>;
  warn(text: string): void;
}

/** The part of the log that the ledger keeps. */
export interface KeptLog {
  /** Gives the log in the folder what it lacks of that. */
  fetch(origin: string | undefined): Promise<void>;
  /** Gives the ledger what it lacks of the log in the folder. */
  keep(): Promise<void>;
  /** The seqno of the last committed entry. */
  committed(): Promise<number>;
}

export function folderHome(access: Access): Home {
  return {
    folder: access.folder.path,
    isNode: false,
    requireFiles: () => access.ledger.requireFiles(),
    withLog: (work) => withLog(access, work),
    warn: (text) => process.emitWarning(text, "Sealane"),
  };
}

/**
 * Runs work with a client of its own. That one names no caller, and may still write while the
 * program's client closes.
 */
async function withLog<T>(access: Access, work: (log: KeptLog) => Promise<T>): Promise<T> {
  const { bringLogBack, keepLog } = await import("@sealane/operate/in-folder/internal");
  const { folder, clock, openSocket, fetch, afterTurn, distrust } = access;
  const platform: Platform = { folder, clock, openSocket, fetch, afterTurn, distrust, close() {} };
  const client = new ServiceClient({ urls: [], timeoutMs: TIMEOUT_MS }, platform);
  const ask: AskNode = (endpoint, request) => client.call(endpoint, request);
  try {
    return await work({
      fetch: (origin) => bringLogBack(folder.path, ask, origin),
      keep: () => keepLog(folder.path, ask),
      committed: async () => parseTxId(`${fieldsOf(await client.call("GET /node/state")).committed}`).seqno,
    });
  } finally {
    client.close();
  }
}
