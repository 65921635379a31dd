/** On any node: has the primary record the statement of a last page (docs/spec/node.md §5.9). */
import { type Draft, lastTime, type Prover, SALT_BYTES, statementText } from "@sealane/ledger/append";
import { formatTxId, parseTxId, type TxId } from "@sealane/wire";
import { applySchema, parseErrorAnswer, parseJson } from "@sealane/wire/api";
import { shape } from "@sealane/wire/internal";
import { malformed, RequestError } from "../../../base/errors.js";
import type { Answer } from "../../../base/request.js";
import { type Asking, textAnswer } from "../../past/past.js";
import { needed, pause, type Search } from "../../past/searches.js";
import { StatementAnswer, type StatementRequest } from "./statement-desk.js";

const NEVER = Number.POSITIVE_INFINITY;

export interface RecordingPlan {
  /** The statement is about the time before this. Undefined for a transaction, and for now. */
  readonly until: number | undefined;
  /** Whether even the first page needs a committed entry from `until` on. */
  readonly needsLaterEntry?: true;
  /** Must read the committed state at once, because the prover names that commit. */
  begin(prover: Prover): Search<string | Draft>;
}

/** @param proverAt - Returns a prover for the commit of this moment. */
export function* recording(asking: Asking, plan: RecordingPlan, proverAt: (now: number) => Prover): Search {
  const { config, log, machine } = asking.parts;
  const { until } = plan;
  const committedTime = (): number => lastTime(asking.past.state) ?? 0;
  // Without `until` this stays as it is, so that the commits of a busy key overtake it.
  let now = Math.floor(asking.timeOfDay);
  if (until !== undefined && now < until && committedTime() < until)
    yield* pause((nowMs) =>
      machine.agreedTime(nowMs) >= until ? 0 : nowMs + Math.ceil(until - machine.agreedTime(nowMs)),
    );
  now = Math.max(now, until ?? 0);

  for (;;) {
    const known = { after: formatTxId(log.committedTxId), time: committedTime() };
    const isUnsettled = until !== undefined && plan.needsLaterEntry === true && known.time < until;
    const draft = isUnsettled ? undefined : yield* plan.begin(proverAt(Math.max(now, known.time)));
    if (typeof draft === "string") return textAnswer(draft);
    const text = draft && statementText({ ...draft.claim, salt: config.suite.randomBytes(SALT_BYTES) });
    const answer = yield* askPrimary(asking, { ...known, statement: text ?? { until: until ?? 0 } });
    if (answer.txId !== undefined) {
      const txId = parseTxId(answer.txId);
      if ((yield* isCommitted(asking, txId)) && draft !== undefined)
        return textAnswer(yield* draft.finish(yield* needed(txId.seqno)));
      continue;
    }
    // This node's clock may be ahead of the primary's.
    if (until === undefined) now = Math.min(now, answer.time);
    let dueMs: number | undefined;
    yield* pause((nowMs) => {
      dueMs ??= nowMs + (until ?? 0) - answer.time;
      return log.replica.commitSeqno < answer.awaits ? NEVER : dueMs;
    });
  }
}

function* isCommitted({ parts: { log } }: Asking, txId: TxId): Search<boolean> {
  yield* pause(() => (["committed", "invalid"].includes(log.replica.status(txId)) ? 0 : NEVER));
  return log.replica.status(txId) === "committed";
}

function* askPrimary({ parts: { forwarder } }: Asking, request: StatementRequest): Search<StatementAnswer> {
  const call: { isSent?: true; answer?: Answer } = {};
  while (call.answer === undefined)
    yield* pause((nowMs, wake) => {
      if (call.isSent === undefined)
        forwarder.ask("PUT /node/statement", request, nowMs, (answer) => {
          call.answer = answer;
          wake();
        });
      call.isSent = true;
      return call.answer === undefined ? NEVER : 0;
    });
  const { status, body } = call.answer;
  if (status === 200) return applySchema(shape.asSchema(StatementAnswer), parseJson(body), "answer");
  if (status === 404) throw malformed(`The primary runs a release that cannot record statements. ${UPGRADE}`);
  const { code, message } = parseErrorAnswer(parseJson(body)).error;
  // A statement that nobody gets does no harm, so the client can simply ask again.
  if (code === "undecided")
    throw new RequestError("no-primary", "The primary did not record the statement. Ask again.");
  throw new RequestError(code, message);
}

export const UPGRADE = "Upgrade all nodes, or ask for a proof or an export that is not recorded.";
