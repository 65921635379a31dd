/**
 * Faults that break "a write runs once" or "an answer is true". Only the simulation with the real
 * client can find them.
 */
import type { Fault } from "./plant.js";

function fault(
  name: string,
  what: string,
  ...edits: readonly (readonly [file: string, find: string, replace: string])[]
): Fault {
  return { name: `client: ${name}`, what, edits: edits.map(([file, find, replace]) => ({ file, find, replace })) };
}

const RECORD_WRITES = "client/src/record-writes.ts";
const WRITER = "client/src/writer.ts";
const WRITE_IDS = "client/src/write-ids.ts";
const WRITES = "node/src/core/requests/writes.ts";
const FIND_FATE = "const fate = write && log.state.writeIds.find(write, recordedId(circumstances.caller));";
const IS_CALL = 'request.headers["call-id"] !== undefined';
const FIND_ANSWER = "const first = keyed && firstAnswer(tx, keyed, fate !== undefined);";

export const CLIENT_FAULTS: readonly Fault[] = [
  fault("new id after a roll-back", "a write takes a new id when its transaction was rolled back", [
    WRITER,
    "        txId = undefined;\n",
    "        txId = undefined;\n        named.writeId = writeId = this.#writeIds.next(rebuild === undefined);\n",
  ]),
  fault("batch written again", "putMany sends its batch again to learn the results", [
    RECORD_WRITES,
    "batchAnswerOf(client, txId, sent.records, calls.restOf(deadline));",
    'calls.writer.write({ ...question, path: "/records?if=absent" }, deadline).then((again) => ({ ...again, txId }));',
  ]),
  fault("equal value passes a condition", "a stale condition holds if the record has the new value already", [
    "node/src/app/records-app.ts",
    ' || (typeof outcome === "object" && !fits(outcome, condition))',
    "",
  ]),
  fault("no turns", "a write does not wait for the earlier ones of its record", [
    "client/src/write-order.ts",
    "const isBehind = ",
    "const isBehind = false && ",
  ]),
  fault("no fence", "a write that has ended in doubt can overtake the next one", [
    "client/src/write-order.ts",
    "this.#noteDoubt(write, error);",
    "",
  ]),
  fault("append overtakes", "a node runs an append before the one that it follows", [
    "node/src/app/follows.ts",
    "if (follows && ",
    "if (false && ",
  ]),
  fault("append in doubt", "an append that has ended in doubt can overtake the next one", [
    "client/src/append-line.ts",
    "const doubt = this.#writer.doubtOf(error);",
    "const doubt = undefined;",
  ]),
  fault("call without id", "call sends only an idempotency key", [
    WRITE_IDS,
    "  nextHeaders(): Headers {\n",
    '  nextHeaders(): Headers {\n    if (this.#needsAnswer) return { "idempotency-key": this.text };\n',
  ]),
  fault("call after large answers", "a call runs again when other answers have pushed out its own", [
    WRITES,
    "decideWrite({ fate, first,",
    `decideWrite({ fate: typeof fate === "number" && ${IS_CALL} ? undefined : fate, first,`,
  ]),
  fault("call after a clock jump", "a call runs again when the clock says that its answer is too old", [
    WRITES,
    FIND_FATE,
    `const isOld = ${IS_CALL} && firstAnswer(tx, keyed, true) && !firstAnswer(tx, keyed, false);\n` +
      "const fate = isOld ? undefined : write && log.state.writeIds.find(write, recordedId(circumstances.caller));",
  ]),
  fault("refused call runs later", "the refusal of a repeated call is not recorded", [
    WRITES,
    "if (!isRepeated || !isRefusal(error, FINAL)) throw error;",
    `if (!isRepeated || !isRefusal(error, FINAL) || ${IS_CALL}) throw error;`,
  ]),
  fault("gathered refusal stays", "the changes of a refused call stay in the entry of the others", [
    "kv/src/transaction.ts",
    "for (const [map, id] of part.changed) this.#forget(map, id);",
    "",
  ]),
  fault("gathered changes of one key", "two changes of one key share an entry", [
    "kv/src/transaction.ts",
    "if (isReplaced) this.#part?.requireOwn(map, id);",
    "",
  ]),
  fault("gathered callers", "calls with different credentials share a request", [
    "client/src/gatherer.ts",
    'const name = headers === undefined ? "" : JSON.stringify(headers);',
    'const name = "";',
  ]),
  fault("gathered doubt", "a group that may have run is sent again call by call", [
    "client/src/gatherer.ts",
    "const hasNotRun = ",
    'const hasNotRun = known?.code === "undecided" || ',
  ]),
  fault("refusal at once", "a refusal does not wait until what it saw is committed and the newest", [
    WRITES,
    "this.#answerAsRead(refusal(error), NOT_CONFIRMED, listener.answer, nowMs);",
    "listener.answer(refusal(error));",
  ]),
  fault("doubt forgotten", 'a write in doubt ends with a later error such as "Nothing was changed"', [
    WRITER,
    "(isRefused || !writeId.isInDoubt)",
    '(isRefused || !writeId.isInDoubt || error.code === "no-quorum")',
  ]),
  fault("forbidden in doubt", "a write in doubt ends with forbidden", [
    WRITER,
    "(isRefused || !writeId.isInDoubt)",
    '(isRefused || !writeId.isInDoubt || error.code === "forbidden")',
  ]),
  fault("rule before first answer", "a committed write that took its caller's right away gets forbidden", [
    WRITES,
    FIND_ANSWER,
    "try { route.run(beginWithEnds(log.store), request, circumstances); }\n" +
      `catch (error) { if (error.code === "forbidden") throw error; }\n${FIND_ANSWER}`,
  ]),
  fault("late attempt after a snapshot", "a node runs a late first attempt although it has forgotten ids", [
    WRITES,
    "first, hasForgotten });",
    "first, hasForgotten: false });",
  ]),
  fault(
    "first write taken for new",
    "a client's first write has no seqno, and a node that has forgotten ids takes it for a new one",
    [WRITE_IDS, "return !this.#known.hasAsked;", "return false;"],
    [
      "node/src/core/state/write-ids.ts",
      "return this.knowsAllAfter(after) &&",
      "return (after === 0 || this.knowsAllAfter(after)) &&",
    ],
    ["node/src/core/state/write-ids.ts", "if (since === undefined) return false;", "if (!since) return false;"],
  ),
  fault("lease without promises", "a primary assumes that its peers refuse votes for as long as it would", [
    "consensus/src/reads.ts",
    " && lease.isPromised(node, nowMs);",
    ";",
  ]),
];
