/** Compares how each call ended with what the committed journal says about it. */
import { isDeepStrictEqual } from "node:util";
import type { Reader } from "@sealane/kv";
import { fieldsOf, formatTxId, type TxId } from "@sealane/wire";
import type { Operation } from "../../src/history/history.js";
import { requireLinearizable } from "../../src/history/linearizability.js";
import { ViolationError } from "../../src/violation.js";
import { journal } from "./application.js";
import { model, type Seen, type Step } from "./model.js";
import type { Input, Output } from "./operations.js";

/** These errors say something about the data. So they must be as true as a read. */
const REFUSALS: ReadonlySet<string> = new Set(["conflict", "not-found", "forbidden"]);
/** These errors mean that the application or the client is broken. */
const NEVER: ReadonlySet<string> = new Set(["malformed", "internal", "bad-answer", "aborted"]);

interface Execution {
  readonly txId: TxId;
  /** What the handler returned. */
  readonly body: Readonly<Record<string, unknown>>;
}

/**
 * @param ends - How each operation ended, by its id.
 * @throws {ViolationError}
 */
export function judge(
  committed: Reader,
  operations: readonly Operation<Input, unknown>[],
  ends: ReadonlyMap<number, Output>,
): void {
  const steps = operations.flatMap((operation) => {
    const { id, input } = operation;
    const end = ends.get(id);
    const what = `operation ${id}, ${JSON.stringify(input)},`;
    if (end === undefined) throw new ViolationError("no-progress", `${what} has not ended`);
    const execution = executionOf(committed, id, what);
    checkEnd(input, end, execution, what);
    const isTold = "answer" in end || REFUSALS.has(end.code);
    if (!isTold && execution === undefined) return [];
    return stepsOf(input, end, execution).map(
      ([step, seen]): Operation<Step, Seen> => ({ ...operation, input: step, outcome: { type: "ok", output: seen } }),
    );
  });
  requireLinearizable(model, steps);
}

function executionOf(committed: Reader, id: number, what: string): Execution | undefined {
  const bodies = committed.map(journal).get(id) ?? [];
  if (bodies.length > 1) throw new ViolationError("applied-twice", `${what} was executed ${bodies.length} times`);
  const txId = committed.map(journal).versionOf(id);
  return txId && { txId, body: fieldsOf(bodies[0]) };
}

function checkEnd(input: Input, end: Output, execution: Execution | undefined, what: string): void {
  if ("code" in end) {
    if (NEVER.has(end.cause ?? end.code)) throw new ViolationError("crashed", `${what} met ${end.cause ?? end.code}`);
    if (execution === undefined) return;
    const executed = `${what} is committed as ${formatTxId(execution.txId)}`;
    if (end.code !== "undecided") {
      throw new ViolationError("applied-though-refused", `${executed}, but it ended with ${end.code}`);
    }
    if (end.cause === "forbidden" && execution.txId.seqno <= end.committedSeqno) {
      throw new ViolationError("applied-though-refused", `${executed}, and after that a node answered forbidden`);
    }
  } else if (input.type === "pay" || input.type === "give" || input.type === "note") {
    if (execution === undefined) throw new ViolationError("acknowledged-lost", `${what} succeeded, but it is lost`);
    const first = { status: "committed", ...execution.body, txId: formatTxId(execution.txId) };
    if (isDeepStrictEqual(end.answer, first)) return;
    throw new ViolationError("wrong-state", `${what} got ${JSON.stringify(end.answer)}, not ${JSON.stringify(first)}`);
  }
}

function stepsOf(input: Input, end: Output, execution: Execution | undefined): readonly (readonly [Step, Seen])[] {
  const wrote = execution && formatTxId(execution.txId);
  if (input.type === "note") return [];
  if (input.type !== "putMany") return [[input, { wrote, told: toldOf(input, end) }]];
  return input.records.map(([key, value], index) => {
    const isWritten = fieldsOf(fieldsOf(execution?.body.results)[index]).result === "written";
    const { result, txId } = fieldsOf("answer" in end ? fieldsOf(end.answer)[index] : undefined);
    const version = result === "unchanged" ? `${txId} unchanged` : (txId ?? result);
    // No model has this answer, so a result that differs from the ledger fails the check.
    const told = result !== undefined && (result === "written") !== isWritten ? `wrongly ${result}` : version;
    return [
      { type: "put", key, value, if: input.if, isInBatch: true },
      { wrote: isWritten ? wrote : undefined, told },
    ];
  });
}

function toldOf({ type }: Step, end: Output): string | undefined {
  if ("code" in end) return REFUSALS.has(end.code) ? end.code : undefined;
  const { value, txId, balance, owner, unchanged } = fieldsOf(end.answer);
  const put = unchanged ? `${txId} unchanged` : txId;
  const told = { get: `${value} from ${txId}`, put, remove: end.answer, balance, pay: balance, give: owner };
  return `${told[type]}`;
}
