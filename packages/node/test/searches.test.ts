/** The work for proofs has bounds, and does not trust the host's files. */
import { fieldsOf, seqno } from "@sealane/wire";
import { parseErrorAnswer, parseJson } from "@sealane/wire/api";
import { expect, test } from "vitest";
import { OutputQueue } from "../src/base/outputs.js";
import { type Answer, jsonAnswer } from "../src/base/request.js";
import { EntryReads, type ReadOutput } from "../src/core/log/entry-reads.js";
import type { SearchLog } from "../src/core/past/entry-finder.js";
import {
  ENTRIES_PER_TURN_MAX,
  QUESTIONS_MAX,
  type Search,
  Searches,
  SIGNATURE_COST,
  unreadable,
} from "../src/core/past/searches.js";
import { LogState } from "../src/core/state/log-state.js";
import { LoneCore } from "./lone-core.js";
import { outputsOf } from "./outputs-of.js";

/** The entries 2, 6 and 8 are signatures. */
const lone = new LoneCore();
const outputs = lone.settle();
for (const keys of ["abc", "d"]) {
  for (const key of keys) lone.request("PUT", `/records/${key}`, { value: 1 });
  outputs.push(...lone.settle());
}
const entries = outputs.flatMap((output) => (output.type === "append" ? output.entries.map(({ bytes }) => bytes) : []));
const { secrets } = new LogState(lone.config);

function world(isInMemory: boolean, status: "committed" | "invalid" = "committed") {
  const reads = new OutputQueue<ReadOutput>();
  const entryReads = new EntryReads(reads);
  const log: SearchLog = {
    replica: { commitSeqno: seqno(entries.length), status: () => status },
    state: { secrets, entryAt: (at) => (isInMemory ? entries[at - 1] : undefined) },
  };
  const searches = new Searches("proofs", log, entryReads);
  const answers: unknown[] = [];
  function* signatureAfter(at: number): Search {
    const entry = yield { type: "signature", at };
    if (entry === undefined) throw unreadable(at);
    return jsonAnswer(200, { at: entry.seqno });
  }
  const answer = ({ status, body }: Answer) =>
    answers.push(status === 200 ? parseJson(body) : parseErrorAnswer(parseJson(body)).error.code);
  let id = 0;
  const ask = (at: number, remoteAddress = "192.0.2.1") =>
    searches.handleRequest({ what: "it", begin: () => signatureAfter(at) }, { id: id++, remoteAddress, answer }, 1_000);
  /** Ends a turn, and answers its reads. @returns how many there were. */
  const turn = (read: (from: number) => Uint8Array[]): number => {
    searches.handleFlush(0);
    const asked = [...outputsOf(reads)];
    for (const { id, from } of asked) entryReads.handleEntries(id, read(from), 0);
    return asked.length;
  };
  return { searches, answers, ask, turn };
}

test("strangers get a part of each turn, and a bounded number of places", () => {
  const { searches, answers, ask, turn } = world(true);
  for (let count = 0; count < QUESTIONS_MAX; count++) ask(3);
  ask(7, "198.51.100.1");
  expect(answers.splice(0)).toEqual(["overloaded"]);
  turn(() => []);
  expect(answers).toHaveLength(ENTRIES_PER_TURN_MAX / SIGNATURE_COST / 2);
  expect(answers).toContainEqual({ at: 8 }); // the other sender has not waited for the flood
  expect(searches.waitUntilMs).toBe(0);
  searches.handleTick(1_000);
  expect([answers.length, answers.at(-1)]).toEqual([QUESTIONS_MAX, "timeout"]);
});

test("at most two searches of a sender read from files at a time", () => {
  const { searches, answers, ask, turn } = world(false);
  for (const at of [1, 3, 6, 7, 4]) ask(at);
  while (searches.waitUntilMs === 0) expect(turn((from) => entries.slice(from - 1, from))).toBeLessThanOrEqual(2);
  expect(answers.map((answer) => fieldsOf(answer).at).sort()).toEqual([2, 6, 6, 6, 8]);
});

test.each([
  ["nothing", "committed", () => []],
  ["another signature", "committed", () => entries.slice(1, 2)],
  ["a changed entry", "committed", () => entries.slice(5, 6).map((bytes) => bytes.with(10, (bytes[10] ?? 0) ^ 1))],
  ["an entry that was rolled back", "invalid", () => entries.slice(5, 6)],
] as const)("a host that returns %s gets no proof", (_, status, read) => {
  const { searches, answers, ask, turn } = world(false, status);
  ask(6);
  while (searches.waitUntilMs === 0) turn(read);
  expect(answers).toEqual(["not-held"]);
});
