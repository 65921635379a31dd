/** Writes one batch of `append`, and says what became of each line. */
import { type Client, ClientError, type PutManyResult } from "@sealane/client";
import { errorCode } from "@sealane/wire";
import type { Fate, KeyedRecord } from "./pipeline.js";

/**
 * A node refuses a whole batch for one invalid record, and writes nothing. Nodes of an earlier
 * version take no batches, and answer `not-found`.
 */
const ONE_BY_ONE: ReadonlySet<unknown> = new Set(["malformed", "too-large", "not-found"]);

const CONFLICT = new ClientError("conflict", "the record already has another value", { retryable: false });

/**
 * Replaces nothing. So a batch can be sent again, as a whole or line by line.
 * @throws {ClientError} when all lines have the same fate.
 */
export async function putBatch(
  client: Pick<Client, "put" | "putMany">,
  batch: readonly KeyedRecord[],
  signal: AbortSignal,
): Promise<readonly Fate[]> {
  const options = { if: "absent", signal } as const;
  if (batch.length > 1) {
    try {
      const pairs = batch.map(({ key, value }) => [key, value] as const);
      const results = await client.putMany(pairs, options);
      return results.map(fateOf);
    } catch (error) {
      if (!ONE_BY_ONE.has(errorCode(error))) throw error;
    }
  }
  const fates: Fate[] = [];
  for (const { key, value } of batch) {
    try {
      fates.push({ txId: (await client.put(key, value, options)).txId });
    } catch (error) {
      if (errorCode(error) !== "conflict") return [...fates, { error }];
      // Only a batch says whether the record has this very value, as it does after an earlier run.
      const fate = await client.putMany([[key, value]], options).then(
        ([result]) => fateOf(result),
        (cause: unknown) => ({ error: ONE_BY_ONE.has(errorCode(cause)) ? error : cause }),
      );
      fates.push(fate);
      if ("error" in fate) break;
    }
  }
  return fates;
}

function fateOf(answer: PutManyResult | undefined): Fate {
  return answer === undefined || answer.result === "conflict" ? { error: CONFLICT } : { txId: answer.txId };
}
