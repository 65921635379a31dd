/** Tells the user when the time of a service's ledger differs from the clocks. */
import type { Client } from "@sealane/client";
import { type LedgerTime, ledgerTimeText, parseLedgerTime } from "@sealane/wire/api";
import type { Io } from "./io.js";

const TIMEOUT_MS = 2_000;

/** @returns undefined when the node does not answer, or runs a release before 0.4.0. */
export async function askLedgerTime(client: Client): Promise<LedgerTime | undefined> {
  const { ClientError } = await import("@sealane/client");
  try {
    return parseLedgerTime(await client.call("GET /node/time", { timeoutMs: TIMEOUT_MS }));
  } catch (error) {
    if (error instanceof ClientError) return undefined;
    throw error;
  }
}

export function warnOfLedgerTime(io: Io, aheadMs = 0): void {
  const text = ledgerTimeText(aheadMs);
  if (text !== undefined) io.warnLine(`sealane: ${text.replace("The", "the")}.`);
}
