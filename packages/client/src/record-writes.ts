/** The calls that change records. Each one can rebuild a lost answer from the ledger. */
import { parseTxId } from "@sealane/wire";
import { type BatchAnswer, exactNumber, parseJsonNumbers, parseRemoveAnswer } from "@sealane/wire/api";
import { ANY, FLAG } from "@sealane/wire/internal";
import { json, parsePutAnswer, readBatch, withCommitStatus } from "./answers.js";
import { type Batch, batchOf } from "./batch.js";
import { batchAnswerOf } from "./batch-answer.js";
import { type Calls, mayGather } from "./calls.js";
import type { Client, PutAnswer, PutManyOptions, PutManyResult, PutOptions, RemoveOptions } from "./interface.js";
import { OF_A_CALL, refuseUnknown } from "./known-options.js";
import type { BatchRecord } from "./records-client.js";
import { conditionOf, recordKey, recordPath, write } from "./requests.js";
import { when } from "./values.js";
import type { Write } from "./write-path.js";
import type { WriteStatus } from "./writer.js";

export async function putRecord(
  client: Client,
  calls: Calls,
  key: string,
  value: unknown,
  options: PutOptions,
): Promise<PutAnswer> {
  refuseUnknown("put", options, { if: ANY, commit: ["committed", "async"], ...OF_A_CALL });
  const deadline = calls.deadline(options);
  const query = [...(options.commit === "async" ? ["commit=async"] : []), ...conditionOf(options.if)].join("&");
  const path = recordPath(recordKey(key)) + (query === "" ? "" : `?${query}`);
  const writeOf = (text: string): Write<PutAnswer> => ({
    question: write("PUT", path, `{"value":${text}}`, json(parsePutAnswer)),
    records: [key],
    mayGather: mayGather(options),
    rebuild: async (txId, status, wasRepeated) => {
      const written = { txId, status, created: options.if === "absent" };
      if (!wasRepeated) return written;
      const sent = parseJsonNumbers(text, exactNumber);
      const { results } = await batchAnswerOf(client, txId, [[key, sent]], calls.restOf(deadline));
      if (results[0]?.result !== "unchanged") return written;
      return { txId: results[0].txId, status, created: false, unchanged: true };
    },
  });
  return calls.writes.run(when(calls.textOf(value, "value"), writeOf), deadline, options.commit === "async");
}

export async function putRecords(
  client: Client,
  calls: Calls,
  records: readonly BatchRecord[],
  options: PutManyOptions,
): Promise<readonly PutManyResult[]> {
  refuseUnknown("putMany", options, { if: ["absent"], atomic: FLAG, ...OF_A_CALL });
  const deadline = calls.deadline(options);
  const writeOf = ({ path, body, keys, isPlain }: Batch): Write<BatchAnswer> => {
    const rebuild = (txId: string): Promise<BatchAnswer> => {
      const sent = parseJsonNumbers(body, exactNumber) as { records: [string, unknown][] }; // it is our own text
      return batchAnswerOf(client, txId, sent.records, calls.restOf(deadline));
    };
    const question = write("POST", path, body, (reply) => readBatch(keys.length, reply));
    return { question, records: keys, mayGather: false, rebuild: isPlain ? rebuild : undefined };
  };
  const { txId, results } = await calls.writes.run(when(batchOf(records, options, calls.textOf), writeOf), deadline);
  return results.map((each) => {
    if (each.result === "absent") return { result: "unchanged", txId };
    return each.result === "written" ? { result: "written", txId } : each;
  });
}

export async function removeRecord(
  client: Client,
  calls: Calls,
  key: string,
  options: RemoveOptions,
): Promise<boolean> {
  refuseUnknown("remove", options, { if: ANY, ...OF_A_CALL });
  const path = [recordPath(key), ...conditionOf(options.if)].join("?");
  const deadline = calls.deadline(options);
  const lost = async (txId: string, status: WriteStatus, wasRepeated?: boolean) => {
    if (!wasRepeated) return { txId, status, removed: true };
    const { seqno } = parseTxId(txId);
    const { done } = await client.history(key, { ...calls.restOf(deadline), from: seqno, to: seqno }).next();
    return { txId, status, removed: !done };
  };
  const read = json((value) => parseRemoveAnswer(withCommitStatus(value)));
  const way = { question: write("DELETE", path, "", read), records: [key], mayGather: mayGather(options) };
  return (await calls.writes.run({ rebuild: lost, ...way }, deadline)).removed;
}
