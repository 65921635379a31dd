/**
 * Makes one client's appends take effect in the order of its calls (docs/spec/node.md §5.11). To
 * wait for each answer would allow only one append for each commit. So a request names the one
 * before it, and the node refuses it if that has not been executed. After any failure the line
 * waits until nothing is under way, and then sends again what was refused.
 */
import { GATHERED_PATH } from "@sealane/wire/api";
import type { Clock } from "./clock.js";
import { ClientError, wasRefused } from "./errors.js";
import { type Exchange, lastSendOf, type Question } from "./exchange.js";
import { PLACES_MAX } from "./pacing.js";
import { withQuery } from "./requests.js";
import { Chance, coarse, type Deadline } from "./waits.js";
import { fenceAll, type WriteInDoubt } from "./write-order.js";
import type { Rebuild, Writer } from "./writer.js";

/** One append, or a group of them. */
export interface LinedWrite {
  readonly question: Question<unknown>;
  /** Unless the line is empty, it has all headers of the call. */
  readonly deadline: Deadline;
  readonly rebuild: Rebuild<unknown> | undefined;
  resolve(answer: unknown): void;
  /** The writes that this adds to the line take the place of the one that has failed. */
  reject(error: unknown): void;
}

interface Waiting {
  readonly write: LinedWrite;
  readonly due: Chance<true>;
}

export class AppendLine {
  readonly #writer: Writer;
  readonly #exchange: Pick<Exchange, "waits" | "calls">;
  readonly #clock: Clock;
  /** The writes that have not been sent. One whose time is over stays until it is the first. */
  #waiting: Waiting[] = [];
  /** For each request under way or failed, in their order: the writes that are to replace it. */
  readonly #sent = new Set<Waiting[]>();
  /** Where `add` puts a write while another one is told of its failure. */
  #instead: Waiting[] | undefined;
  #underWay = 0;
  /** The id of the newest request, until it has succeeded. */
  #newest: string | undefined;
  #isStalled = false;
  /** How many requests may be under way. It halves if they overtake each other, as in TCP. */
  #window = PLACES_MAX;
  #doubts: WriteInDoubt[] = [];

  constructor(writer: Writer, exchange: Exchange, clock: Clock) {
    this.#writer = writer;
    this.#exchange = exchange;
    this.#clock = clock;
  }

  /** Whether the next write is sent at once, and never again by this line. */
  get isEmpty(): boolean {
    return this.#underWay === 0 && this.#doubts.length === 0;
  }

  /** Sends the write before it returns, unless it has to wait. */
  add(write: LinedWrite): void {
    if (this.#instead === undefined && this.#waiting.length === 0 && this.#maySend) void this.#send(write);
    else this.#hold(write, this.#instead ?? this.#waiting);
  }

  get #maySend(): boolean {
    return !this.#isStalled && this.#underWay + 1 <= this.#window;
  }

  #hold(write: LinedWrite, line: Waiting[]): void {
    const { calls, waits } = this.#exchange;
    const { question, deadline } = write;
    const due = new Chance<true>(coarse({ ...deadline, atMs: lastSendOf(deadline, this.#clock.nowMs()) }));
    const wait = async (): Promise<void> => {
      calls.enter(question.body.length);
      try {
        const waited = waits.add(due);
        line.push({ write, due });
        if (await waited) return;
      } finally {
        calls.leave(question.body.length);
      }
      const message = "earlier appends took too long, so this one was not made. Make fewer calls";
      throw new ClientError("overloaded", message, { retryable: true });
    };
    wait().catch(write.reject);
  }

  /** It never rejects. */
  async #send(write: LinedWrite): Promise<void> {
    const { question, deadline, rebuild } = write;
    const writeId = this.#writer.nextId(rebuild);
    const previous = this.#newest;
    // A group always has the parameter, so that the node leaves none of its calls out.
    const follows = previous ?? (question.path === GATHERED_PATH ? "" : undefined);
    const path = follows === undefined ? question.path : withQuery(question.path, { follows });
    const instead: Waiting[] = [];
    this.#sent.add(instead);
    this.#underWay += 1;
    this.#newest = writeId.text;
    const isFenced = this.#doubts.length > 0;
    try {
      this.#isStalled ||= isFenced;
      if (isFenced && (await fenceAll(this.#writer, this.#doubts, deadline))) this.#doubts = [];
      write.resolve(await this.#writer.write({ ...question, path }, deadline, rebuild, writeId));
      if (isFenced) this.#doubts = [];
      if (this.#newest === writeId.text) this.#newest = undefined;
      this.#sent.delete(instead);
      this.#window = Math.min(PLACES_MAX, this.#window + 1 / this.#window);
    } catch (error) {
      const mayHaveOvertaken = previous !== undefined && wasRefused(error);
      if (mayHaveOvertaken && !this.#isStalled) this.#window = Math.max(1, Math.min(this.#window, this.#underWay) / 2);
      this.#isStalled = true;
      const doubt = this.#writer.doubtOf(error);
      if (doubt !== undefined)
        this.#doubts.push({ doubt, head: { method: "POST", path: "/events", headers: question.headers } });
      this.#instead = instead;
      if (mayHaveOvertaken) this.add(write);
      else write.reject(error);
      this.#instead = undefined;
    }
    this.#underWay -= 1;
    this.#goOn();
  }

  #goOn(): void {
    if (this.#isStalled && this.#underWay === 0) {
      this.#waiting = [...this.#sent, this.#waiting].flat();
      this.#sent.clear();
      [this.#newest, this.#isStalled] = [undefined, false];
    }
    while (this.#maySend) {
      const next = this.#waiting.shift();
      if (next === undefined) return;
      if (!next.due.isOpen) continue;
      next.due.resolve(true);
      void this.#send(next.write);
    }
  }
}
