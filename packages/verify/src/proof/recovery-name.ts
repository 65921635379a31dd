/**
 * A reader accepts a recovery by its name. Two restores of one backup get the same transaction, so
 * the full name also has the time, as in `4.7@2026-03-01T11:05:12.480Z`.
 */
import { formatTxId } from "@sealane/wire";
import { readTxId } from "../cose/tx-id-text.js";
import type { Recovery } from "./facts.js";

export function recoveryName({ txId, to }: Recovery): string {
  return to === undefined ? formatTxId(txId) : `${formatTxId(txId)}@${new Date(to).toISOString()}`;
}

export function isRecoveryName(name: unknown): boolean {
  return typeof name === "string" && readTxId(name.replace(/@\d{4}-[\d-]{5}T[\d:.]{12}Z$/, "")) !== undefined;
}

/** Returns those that the reader has not accepted. A name without a time accepts any time. */
export function openRecoveries(all: readonly Recovery[] = [], accepted: readonly string[] = []): Recovery[] {
  return all.filter((each) => !accepted.includes(recoveryName(each)) && !accepted.includes(formatTxId(each.txId)));
}
