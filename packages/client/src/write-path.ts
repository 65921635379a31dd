/** Takes a write to the writer. It waits for its turn, and leaves with others or alone. */
import { AppendLine, type LinedWrite } from "./append-line.js";
import type { Platform } from "./carriers/platform.js";
import type { Clock } from "./clock.js";
import { ClientError } from "./errors.js";
import type { Exchange, Question } from "./exchange.js";
import { Gatherer } from "./gatherer.js";
import type { ConnectOptions } from "./interface.js";
import { OpenWrites } from "./open-writes.js";
import { headersOf } from "./requests.js";
import { isPromise, type Soon } from "./values.js";
import { Chance, type Deadline } from "./waits.js";
import { WriteOrder } from "./write-order.js";
import type { Rebuild, Writer } from "./writer.js";

export interface Write<T> {
  readonly question: Question<T>;
  /** What it changes, as `WriteOrder` takes it. All appends keep their order among each other. */
  readonly records: readonly string[] | "append";
  readonly mayGather: boolean;
  readonly rebuild?: Rebuild<T> | undefined;
}

interface WriteParts {
  readonly writer: Writer;
  readonly exchange: Exchange;
  readonly clock: Clock;
}

export class WritePath {
  /** Only the client of a folder or of a setting keeps count of its writes. */
  readonly open: OpenWrites | undefined;
  readonly #writer: Writer;
  readonly #exchange: Exchange;
  readonly #clock: Clock;
  readonly #order: WriteOrder;
  readonly #appends: AppendLine;
  readonly #gatherer: Gatherer | undefined;
  readonly #appendGatherer: Gatherer | undefined;
  readonly #headers: ConnectOptions["headers"];
  /** Resolves when no earlier write waits for an asynchronous schema any more. */
  #line: Promise<unknown> | undefined;

  constructor(options: ConnectOptions, platform: Platform, { writer, exchange, clock }: WriteParts) {
    this.#writer = writer;
    this.#exchange = exchange;
    this.#clock = clock;
    this.#headers = options.headers;
    this.#order = new WriteOrder(writer, exchange, clock);
    this.open = (platform.folder ?? platform.setting) && new OpenWrites();
    const afterTurn =
      options.clock === undefined ? platform.afterTurn : (then: () => void) => void clock.after(0, then);
    this.#appends = new AppendLine(writer, exchange, clock);
    if (options.gather !== true) return;
    const send = ({ question, deadline, rebuild, resolve, reject }: LinedWrite): void =>
      void writer.write(question, deadline, rebuild).then(resolve, reject);
    this.#gatherer = new Gatherer({ send, keepsOrder: false, clock, afterTurn });
    this.#appendGatherer = new Gatherer({
      send: (write) => this.#appends.add(write),
      keepsOrder: true,
      clock,
      afterTurn,
    });
  }

  /** @param isAsynchronous - Whether its answer comes before its commit. */
  run<T>(write: Soon<Write<T>>, deadline: Deadline, isAsynchronous = false): Promise<T> {
    // The call may fail for another reason before anything awaits its schema.
    if (isPromise(write)) write.catch(() => {});
    const begin = (): Promise<T> =>
      isPromise(write) || this.#line !== undefined ? this.#afterSchemas(write, deadline) : this.#send(write, deadline);
    return this.open === undefined ? begin() : this.open.add(begin, isAsynchronous, deadline.signal);
  }

  #send<T>(write: Write<T>, given: Deadline): Promise<T> {
    const { question, records, mayGather, rebuild } = write;
    if (records === "append") return this.#append(write, given);
    const gatherer = mayGather && this.#gatherer?.takes(question) ? this.#gatherer : undefined;
    const deadline = gatherer !== undefined || this.#order.mustWait(records) ? this.#withHeaders(given) : given;
    const send = (): Promise<T> => {
      if (gatherer === undefined) this.#gatherer?.flush();
      return (gatherer ?? this.#writer).write(question, deadline, rebuild);
    };
    return this.#order.run({ records, request: question, deadline, send });
  }

  async #append<T>({ question, mayGather, rebuild }: Write<T>, given: Deadline): Promise<T> {
    const gatherer = this.#appendGatherer;
    if (mayGather && gatherer?.takes(question)) return gatherer.write(question, this.#withHeaders(given), rebuild);
    gatherer?.flush();
    const deadline = this.#appends.isEmpty ? given : this.#withHeaders(given);
    return new Promise((resolve, reject) => this.#appends.add({ question, deadline, rebuild, resolve, reject }));
  }

  /** A value that is checked quickly must not overtake an earlier one. */
  async #afterSchemas<T>(write: Soon<Write<T>>, given: Deadline): Promise<T> {
    const deadline = this.#withHeaders(given);
    const before = this.#line;
    // Otherwise it would be sent when the write before it has timed out, and end in doubt.
    const lastSendMs = deadline.atMs - (deadline.atMs - this.#clock.nowMs()) / 10;
    const due = new Chance<true>(deadline);
    const waited = this.#waitFor(due);
    void Promise.allSettled([write, before]).then(() => due.resolve(true));
    const begun = waited.then(async (isInTime) => {
      if (isInTime && this.#clock.nowMs() < lastSendMs) return { answer: this.#send(await write, deadline) };
      const what = before === undefined ? "" : " for this write or an earlier one";
      const message = `the schema has not answered in time${what}, so nothing was written`;
      throw new ClientError("timeout", message, { retryable: true });
    });
    const line: Promise<void> = Promise.allSettled([begun, before]).then(() => {
      if (this.#line === line) this.#line = undefined;
    });
    this.#line = line;
    return (await begun).answer;
  }

  /** The write counts among the open calls meanwhile, so that the line has a bound. */
  async #waitFor(due: Chance<true>): Promise<true | undefined> {
    const { calls, waits } = this.#exchange;
    calls.enter(0);
    try {
      return await waits.add(due);
    } finally {
      calls.leave(0);
    }
  }

  /** The option `headers` may depend on who calls. So it runs now for a write that leaves later. */
  #withHeaders(deadline: Deadline): Deadline {
    if (this.#headers === undefined || deadline.hasAllHeaders) return deadline;
    const { atMs, signal } = deadline;
    return { atMs, signal, headers: { ...headersOf(this.#headers()), ...deadline.headers }, hasAllHeaders: true };
  }
}
