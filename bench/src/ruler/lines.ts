/**
 * What the ruler counts. A round is one message of a client, with the headers that it would send.
 */
import { utf8 } from "@sealane/wire";
import { encodeGathered } from "@sealane/wire/api";
import { CALL_ID, type Call, WRITE_ID, WRITE_ID_V2, WRITE_SINCE } from "@sealane/wire/session";

const KEYS = 10_007;
const BATCH = 128;
/** It has no common factor with `KEYS`, so the keys of a round differ and are far apart. */
const KEY_STEP = 3_571;

export interface RulerLine {
  readonly name: string;
  /** How many rounds count. As many warm up, unless the line is lukewarm. */
  readonly rounds: number;
  readonly writes: number;
  /** V8 gets no optimising compiler, as in a service that writes a few times a second. */
  readonly isLukewarm?: true;
  calls(round: number): readonly Call[];
}

export const RULER_LINES: readonly RulerLine[] = [
  puts("lone write", 1, 1_500),
  { ...puts("lone write, lukewarm", 1, 300), isLukewarm: true },
  puts("64 in flight", 64, 150),
  puts("10 KiB values, 64 in flight", 64, 20, 10 * 1024),
  {
    name: "batches of 128",
    rounds: 200,
    writes: BATCH,
    calls(round) {
      const records = numbers(round, BATCH).map((number) => [keyOf(number), textOf(number)]);
      return [callOf(round, { method: "POST", path: "/records", body: utf8(JSON.stringify({ records })) })];
    },
  },
  {
    name: "128 gathered",
    rounds: 200,
    writes: BATCH,
    calls(round) {
      const body = encodeGathered(numbers(round, BATCH).map((number) => putOf(number)));
      const id = idOf(round);
      return [{ id: round, method: "POST", path: "/tx", body, headers: { [CALL_ID]: id, "idempotency-key": id } }];
    },
  },
];

function puts(name: string, writes: number, rounds: number, valueBytes?: number): RulerLine {
  const calls = (round: number) => numbers(round, writes).map((number) => callOf(number, putOf(number, valueBytes)));
  return { name, rounds, writes, calls };
}

function numbers(round: number, count: number): number[] {
  return Array.from({ length: count }, (_, index) => round * count + index);
}

function putOf(number: number, valueBytes?: number): Omit<Call, "id" | "headers"> {
  const body = utf8(JSON.stringify({ value: textOf(number, valueBytes) }));
  return { method: "PUT", path: `/records/${keyOf(number)}`, body };
}

function callOf(id: number, request: Omit<Call, "id" | "headers">): Call {
  return { id, ...request, headers: { [WRITE_ID]: idOf(id), [WRITE_SINCE]: "1" } };
}

function idOf(number: number): string {
  return `${WRITE_ID_V2}0123456789abcdef.${number.toString(36)}`;
}

function keyOf(number: number): string {
  return `key-${String((number * KEY_STEP) % KEYS).padStart(7, "0")}`;
}

function textOf(number: number, bytes = 100): string {
  return String(number).padStart(bytes, "v");
}
