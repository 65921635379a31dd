/**
 * Finds out what a committed batch has done, when its answer was lost. It only reads, because
 * others may have changed the records since.
 */
import { parseTxId } from "@sealane/wire";
import { type BatchAnswer, type BatchResult, Decimal, writeJson } from "@sealane/wire/api";
import type { Client, PutManyOptions } from "./interface.js";

export async function batchAnswerOf(
  client: Pick<Client, "changes" | "get" | "history">,
  txId: string,
  records: readonly (readonly [key: string, value: unknown])[],
  options: PutManyOptions,
): Promise<BatchAnswer> {
  const { seqno } = parseTxId(txId);
  const written = new Set<string>();
  for await (const { writes } of client.changes({ ...options, from: seqno, to: seqno })) {
    for (const [key] of writes) written.add(key);
  }

  async function resultOf([key, value]: readonly [string, unknown]): Promise<BatchResult> {
    if (written.has(key)) return { result: "written" };
    // The batch has found this record, and left it. Its history is slow, and seldom needed.
    let found: { readonly txId: string; readonly value?: unknown } | undefined = await client
      .get(key, options)
      .catch(() => undefined);
    if (found === undefined || parseTxId(found.txId).seqno > seqno) {
      found =
        (await client.history(key, { ...options, to: seqno, newestFirst: true, pageSize: 1 }).next()).value ??
        undefined;
    }
    return found !== undefined && sorted(found.value) === sorted(value)
      ? { result: "unchanged", txId: found.txId }
      : { result: "conflict" };
  }
  return { txId, status: "committed", results: await Promise.all(records.map(resultOf)) };
}

/** A JSON text that does not depend on the order of names. */
function sorted(value: unknown): string {
  if (typeof value !== "object" || value === null || value instanceof Decimal) return writeJson(value ?? null);
  if (Array.isArray(value)) return `[${value.map(sorted)}]`;
  return `{${Object.entries(value)
    .map(([name, member]) => `${JSON.stringify(name)}:${sorted(member)}`)
    .sort()}}`;
}
