/** Asks a service about the backup that its nodes keep. */
import type { Client } from "@sealane/client";
import { errorCode, errorMessage, fieldsOf, safeText } from "@sealane/wire";

/** The primary may first ask the store. */
const TIMEOUT_MS = 10_000;
const UNTOLD: readonly unknown[] = ["not-found", "forbidden", "unauthenticated"];

export interface KeptBackup {
  readonly txId: string | undefined;
  readonly error: string | undefined;
}

/** @returns undefined if the nodes keep none. */
export async function backupOf(client: Pick<Client, "call">): Promise<KeptBackup | undefined> {
  try {
    const { status } = fieldsOf(await client.call("GET /node/backup", { timeoutMs: TIMEOUT_MS }));
    const [txId, error] = [fieldsOf(status).txId, fieldsOf(status).error].map((text) =>
      typeof text === "string" ? safeText(text) : undefined,
    );
    return status === undefined ? undefined : { txId, error };
  } catch (cause) {
    return UNTOLD.includes(errorCode(cause)) ? undefined : { txId: undefined, error: errorMessage(cause) };
  }
}

export function backupText({ txId, error }: KeptBackup): string {
  return error ?? (txId === undefined ? "its first run has not ended" : `up to ${txId}`);
}
