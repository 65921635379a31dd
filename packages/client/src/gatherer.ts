/**
 * Sends the writes that wait as one request, which becomes one entry (docs/spec/node.md §5.10). A
 * write waits only for the end of its turn, or while two earlier requests are under way.
 */
import { utf8 } from "@sealane/wire";
import {
  canGather,
  encodeGathered,
  GATHERED_CALLS_MAX,
  GATHERED_PATH,
  gatheredBytes,
  parseGatheredAnswer,
  parseJson,
} from "@sealane/wire/api";
import type { Headers, Reply } from "@sealane/wire/session";
import type { LinedWrite } from "./append-line.js";
import type { Clock } from "./clock.js";
import { ClientError, wasRefused } from "./errors.js";
import { type Question, readAnswer } from "./exchange.js";
import { readError } from "./refusals.js";
import type { Deadline } from "./waits.js";
import { isAsynchronous, type Rebuild } from "./writer.js";

/** The node runs one request while it stores the other. */
const UNDER_WAY_MAX = 2;
const GROUP_BYTES_MAX = 512 * 1024;
/** A larger body gains nothing from company. */
const CALL_BYTES_MAX = 64 * 1024;
/**
 * A node runs all handlers of a request in one turn. So groups begin small, and grow only while
 * their answers come quickly.
 */
const GROUP_CALLS_MIN = 16;
const QUICK_MS = 100;
const SLOW_MS = 250;
/** After a node of an earlier release has refused a group, calls go alone for this long. */
const OLD_NODE_MS = 60_000;
const NO_HEADERS: Headers = {};

interface Call extends LinedWrite {
  readonly wasLeftOut?: true;
}

/** The calls with the same headers. An entry has one caller. */
interface Lane {
  readonly name: string;
  readonly headers: Headers;
  calls: Call[];
  bytes: number;
  underWay: number;
  isDue: boolean;
}

export interface GathererConfig {
  send(write: LinedWrite): void;
  /** Whether no call may overtake one with other headers. */
  readonly keepsOrder: boolean;
  readonly clock: Clock;
  afterTurn(callback: () => void): void;
}

export class Gatherer {
  readonly #config: GathererConfig;
  readonly #lanes = new Map<string, Lane>();
  #lastLane: Lane | undefined;
  #groupCalls = GROUP_CALLS_MIN;
  #aloneUntilMs = 0;

  constructor(config: GathererConfig) {
    this.#config = config;
  }

  /** Whether a call can share a request. */
  takes(question: Question<unknown>): boolean {
    const isOwn = isAsynchronous(question.path) || Object.keys(question.headers).length > 0;
    const isPaused = this.#aloneUntilMs > 0 && this.#config.clock.nowMs() < this.#aloneUntilMs;
    return !isOwn && !isPaused && question.body.length <= CALL_BYTES_MAX && canGather(question);
  }

  /**
   * Like `write` of the writer. A group ends at the earliest deadline of its calls.
   * @param deadline - It has all headers of the call.
   */
  write<T>(question: Question<T>, deadline: Deadline, rebuild?: Rebuild<T>): Promise<T> {
    const lane = this.#laneOf(deadline.headers);
    if (this.#config.keepsOrder && lane !== this.#lastLane) this.flush();
    this.#lastLane = lane;
    return new Promise((resolve, reject) => this.#add(lane, { question, deadline, rebuild, resolve, reject }));
  }

  /** Sends the calls that wait, so that a call which goes alone does not overtake them. */
  flush(): void {
    if (!this.#config.keepsOrder) for (const lane of this.#lanes.values()) this.#send(lane);
    else if (this.#lastLane !== undefined) this.#send(this.#lastLane);
  }

  #add(lane: Lane, call: Call): void {
    lane.calls.push(call);
    lane.bytes += gatheredBytes(call.question);
    if (lane.calls.length >= this.#groupCalls || lane.bytes >= GROUP_BYTES_MAX) this.#send(lane);
    else this.#sendSoon(lane);
  }

  #laneOf(headers: Headers | undefined): Lane {
    const name = headers === undefined ? "" : JSON.stringify(headers);
    let lane = this.#lanes.get(name);
    if (lane === undefined) {
      lane = { name, headers: headers ?? NO_HEADERS, calls: [], bytes: 0, underWay: 0, isDue: false };
      this.#lanes.set(name, lane);
    }
    return lane;
  }

  #sendSoon(lane: Lane): void {
    if (lane.isDue || lane.underWay >= UNDER_WAY_MAX) return;
    lane.isDue = true;
    this.#config.afterTurn(() => {
      lane.isDue = false;
      if (lane.calls.length > 0 && lane.underWay < UNDER_WAY_MAX) this.#send(lane);
      else if (lane.calls.length === 0 && lane.underWay === 0) this.#lanes.delete(lane.name);
    });
  }

  #send(lane: Lane): void {
    const { calls, headers } = lane;
    const [first] = calls;
    if (first === undefined) return;
    [lane.calls, lane.bytes] = [[], 0];
    lane.underWay += 1;
    const sent = calls.length === 1 ? this.#sendAlone(first, headers) : this.#sendGroup(calls, lane);
    void sent.then(() => {
      lane.underWay -= 1;
      this.#sendSoon(lane);
    });
  }

  /** It never rejects. */
  #sendAlone({ deadline, ...call }: Call, headers: Headers): Promise<void> {
    return this.#sent({ ...call, deadline: { ...deadline, headers, hasAllHeaders: true } });
  }

  #sent({ question, deadline, rebuild, resolve, reject }: LinedWrite): Promise<void> {
    return new Promise((end) => {
      const ending = (settle: (outcome: unknown) => void) => (outcome: unknown) => end(settle(outcome));
      this.#config.send({ question, deadline, rebuild, resolve: ending(resolve), reject: ending(reject) });
    });
  }

  /** It never rejects. */
  #sendGroup(calls: readonly Call[], lane: Lane): Promise<void> {
    const { headers } = lane;
    const body = encodeGathered(calls.map(({ question }) => question));
    const read = (reply: Reply) => parseGatheredAnswer(parseJson(reply.body), calls.length);
    const atMs = Math.min(...calls.map((call) => call.deadline.atMs));
    const beganMs = this.#config.clock.nowMs();
    return this.#sent({
      question: { method: "POST", path: GATHERED_PATH, headers: NO_HEADERS, body, read },
      deadline: { atMs, signal: undefined, headers, hasAllHeaders: true },
      rebuild: undefined,
      resolve: (answer: ReturnType<typeof read>) => this.#handleAnswer(calls, lane, answer, beganMs),
      reject: (error) => this.#handleFailure(calls, headers, error),
    });
  }

  #handleAnswer(
    calls: readonly Call[],
    lane: Lane,
    answer: ReturnType<typeof parseGatheredAnswer>,
    beganMs: number,
  ): void {
    const tookMs = this.#config.clock.nowMs() - beganMs;
    if (tookMs > SLOW_MS) this.#groupCalls = Math.max(GROUP_CALLS_MIN, this.#groupCalls / 2);
    else if (tookMs < QUICK_MS && calls.length >= this.#groupCalls)
      this.#groupCalls = Math.min(GATHERED_CALLS_MAX / UNDER_WAY_MAX, 2 * this.#groupCalls);
    const replies = answer.outcomes.map(([status, text, lacksTxId]): Reply => {
      const whole = lacksTxId ? `${text.slice(0, -1)},"txId":"${answer.txId}"}` : text;
      return { id: 0, more: false, status, headers: NO_HEADERS, body: utf8(whole) };
    });
    for (const [index, call] of calls.entries()) {
      const reply = replies[answer.calls[index] ?? -1];
      try {
        // Most such calls have met another one by chance, and fit into the next group.
        if (reply === undefined && !call.wasLeftOut && tookMs < SLOW_MS) this.#add(lane, { ...call, wasLeftOut: true });
        else if (reply === undefined) void this.#sendAlone(call, lane.headers);
        else if (reply.status < 300) call.resolve(readAnswer(call.question, "a node", reply));
        else call.reject(readError("a node", reply));
      } catch (error) {
        call.reject(error);
      }
    }
  }

  #handleFailure(calls: readonly Call[], headers: Headers, error: unknown): void {
    this.#groupCalls = GROUP_CALLS_MIN;
    const known = error instanceof ClientError ? error : undefined;
    if (known?.code === "method-not-allowed") this.#aloneUntilMs = this.#config.clock.nowMs() + OLD_NODE_MS;
    const hasNotRun = wasRefused(error);
    for (const call of calls) {
      if (hasNotRun) void this.#sendAlone(call, headers);
      else call.reject(known?.code === "undecided" ? inDoubt(known) : error);
    }
  }
}

/** The status of the group's transaction does not tell whether this call succeeded in it. */
function inDoubt(cause: ClientError): ClientError {
  const message = "the write was gathered with others, and may have been executed. Read its data before you repeat it";
  return new ClientError("undecided", message, { retryable: cause.retryable, status: cause.status, cause });
}
