/** Reads the batches in which the ledger has the digests of a log (docs/spec/audit-log.md §2). */
import { equalBytes, fieldsOf, fromUtf8, utf8 } from "@sealane/wire";
import type { ProvenChange } from "../proof/facts.js";
import { falseFile, strictly } from "./layers.js";

export const BATCHES = "audit";
export const NOTICES = "audit.notices";
const BATCH_EVENTS_MAX = 1_000;

/** An event as the ledger has it. */
export interface ListedEvent {
  readonly number: number;
  readonly digest: string;
  readonly batch: ProvenChange;
}

/** The maps of batches and notices have one key for each log. */
export function changesOf(log: string, changes: readonly ProvenChange[]): readonly ProvenChange[] {
  const name = utf8(log);
  return changes.filter(({ key }) => equalBytes(key, name));
}

export function eventsIn(batch: ProvenChange): { first: number; events: ListedEvent[]; isFull: boolean } {
  const { first, digests } = readBatch(batch.value);
  const events = digests.map((digest, index) => ({ number: first + index, digest, batch }));
  return { first, events, isFull: events.length >= BATCH_EVENTS_MAX };
}

/** Reads a value of the map of batches. @throws {ReceiptError} `false-proof`. */
export function readBatch(value: Uint8Array | undefined): { first: number; digests: readonly string[] } {
  const { first, digests } = fieldsOf(jsonOf(value));
  const isList = Array.isArray(digests) && digests.every((one) => typeof one === "string");
  if (isList && typeof first === "number" && Number.isSafeInteger(first)) return { first, digests };
  throw falseFile("the ledger has no batch of events here");
}

/** Reads the erasures that release 0.3.0 has written. @throws {ReceiptError} `false-proof`. */
export function readErased(value: Uint8Array | undefined): readonly number[] {
  const numbers = jsonOf(value);
  if (Array.isArray(numbers) && numbers.every(Number.isSafeInteger)) return numbers;
  throw falseFile("the ledger has no list of erased events here");
}

export function jsonOf(value: Uint8Array | undefined): unknown {
  return value && strictly(() => JSON.parse(fromUtf8(value)));
}
