/**
 * The methods of a client. Each one makes a request and reads its answer. `Writer` and `Exchange`
 * do the rest.
 */
import { fieldsOf, fromUtf8, parseTxId } from "@sealane/wire";
import {
  BATCH_RECORDS_MAX,
  type Ballot,
  type BallotAnswer,
  exactNumber,
  type GovernanceState,
  type HistoricalEntry,
  type NetworkState,
  type NodeState,
  type NumberReader,
  parseBallotAnswer,
  parseEntriesPage,
  parseGovernanceState,
  parseHistoricalEntry,
  parseJsonNumbers,
  parseKeyHistoryPage,
  parseNetworkState,
  parseNodeState,
  parseRecordAnswer,
  parseRecordsHistoryPage,
  parseRecordsPage,
  parseRemoveAnswer,
  plainNumber,
  type RecordAnswer,
  type TxStatus,
} from "@sealane/wire/api";
import type { Reply } from "@sealane/wire/session";
import { fromHead, hasBody, json, parsePutAnswer, readBatch, withCommitStatus } from "./answers.js";
import { batchAnswerOf } from "./batch-answer.js";
import type { CallOptions } from "./call-options.js";
import { FetchCarrier } from "./carriers/fetch-carrier.js";
import type { Platform } from "./carriers/platform.js";
import { Sessions } from "./carriers/sessions.js";
import { type Clock, systemClock, systemRandom } from "./clock.js";
import { ClientError, malformed } from "./errors.js";
import type { ProofRequest, Subject, VerifiedProof, VerifiedReceipt } from "./evidence-types.js";
import { Exchange, type Question } from "./exchange.js";
import { Gatherer } from "./gatherer.js";
import {
  type Book,
  type ChangesOptions,
  pages,
  type RangeOptions,
  type RecordChange,
  type RecordsChange,
} from "./history.js";
import type {
  CallRequest,
  ConnectOptions,
  GetOptions,
  ListOptions,
  ProvingClient,
  PutAnswer,
  PutManyOptions,
  PutManyResult,
  PutOptions,
  ReceiptOptions,
  RemoveOptions,
} from "./interface.js";
import { OpenWrites } from "./open-writes.js";
import {
  conditionOf,
  get,
  headersOf,
  jsonText,
  recordKey,
  recordPath,
  recordsOf,
  requestTo,
  txIdText,
  withQuery,
  write,
} from "./requests.js";
import type { Deadline } from "./waits.js";
import { type OrderedWrite, WriteOrder } from "./write-order.js";
import { isAsynchronous, type Rebuild, Writer, type WriteStatus } from "./writer.js";

/** The default time limit for a call, including all retries. */
export const TIMEOUT_MS_DEFAULT = 30_000;
/** The default time limit for one attempt. A node waits for a commit for a shorter time. */
export const ATTEMPT_TIMEOUT_MS_DEFAULT = 15_000;
/** The most URLs that a client accepts. */
export const URLS_MAX = 64;

const NO_NAMES = "only an embedded ledger takes `as`. A service needs the credentials of a user";

interface Way extends Pick<OrderedWrite<unknown>, "records"> {
  readonly mayGather: boolean;
}

export class ServiceClient implements ProvingClient {
  readonly #exchange: Exchange;
  readonly #writer: Writer;
  readonly #order: WriteOrder;
  readonly #gatherer: Gatherer | undefined;
  readonly #open: OpenWrites | undefined;
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #readNumber: NumberReader;
  readonly #headers: ConnectOptions["headers"];
  readonly #folder: Platform["folder"];
  readonly serviceCertificate: string | undefined;

  /** @throws {ClientError} `malformed` when a URL or a timeout is invalid. */
  constructor(options: ConnectOptions, platform: Platform) {
    if (options.attested && !platform.attests) throw malformed("`attested` needs Node.js");
    if (fieldsOf(options).as !== undefined) throw malformed(NO_NAMES);
    this.#clock = options.clock ?? platform.clock ?? systemClock;
    const random = options.random ?? systemRandom;
    this.#timeoutMs = duration(options.timeoutMs ?? TIMEOUT_MS_DEFAULT);
    this.#readNumber = options.numbers === "exact" ? exactNumber : plainNumber;
    this.serviceCertificate = options.serviceCertificate;
    this.#headers = options.headers;
    this.#folder = platform.folder;
    const origins = platform.folder ? [platform.folder.path] : originsOf(options.urls, platform.pageOrigin);
    const attemptTimeoutMs = duration(options.attemptTimeoutMs ?? ATTEMPT_TIMEOUT_MS_DEFAULT);
    this.#exchange = new Exchange({
      origins,
      carrier:
        options.fetch === undefined
          ? new Sessions(platform, this.#clock, random)
          : new FetchCarrier(options.fetch, platform.distrust),
      clock: this.#clock,
      random,
      attemptTimeoutMs,
      headers: options.headers,
      // The service names the ports for programs. No browser trusts their certificates.
      follow: options.follow ?? (origins.length > 1 && platform.pageOrigin === undefined),
      explain: platform.folder?.explain,
    });
    this.#writer = new Writer(this.#exchange, this.#clock, random);
    this.#order = new WriteOrder(this.#writer, this.#exchange, this.#clock);
    this.#open = platform.folder && new OpenWrites();
    const { clock } = options;
    const afterTurn = clock === undefined ? platform.afterTurn : (then: () => void) => void clock.after(0, then);
    if (options.gather === true) this.#gatherer = new Gatherer({ writer: this.#writer, clock: this.#clock, afterTurn });
  }

  async call(endpoint: string, request: CallRequest = {}): Promise<unknown> {
    const asked = requestTo(endpoint, request);
    const readAny = this.#values((value) => value);
    const question = { read: (reply: Reply) => (hasBody(reply) ? readAny(reply) : fromHead(asked, reply)), ...asked };
    const deadline = this.#deadline(request);
    if (asked.method === "GET") return this.#exchange.ask(question, deadline);
    return this.#write(question, deadline, { records: recordsOf(asked, request.body), mayGather: mayGather(request) });
  }

  close(): void {
    this.#exchange.close();
  }

  /** The newest transaction that this client has been told is committed. */
  protected get confirmed(): string | undefined {
    return this.#writer.confirmed;
  }

  /** Only an embedded ledger keeps count of its writes. See `finish` of `OpenWrites`. */
  protected async finishWrites(): Promise<readonly unknown[]> {
    return (await this.#open?.finish((txId) => this.waitForCommit(txId))) ?? [];
  }

  async put(key: string, value: unknown, options: PutOptions = {}): Promise<PutAnswer> {
    const deadline = this.#deadline(options);
    const query = [...(options.commit === "async" ? ["commit=async"] : []), ...conditionOf(options.if)].join("&");
    const path = recordPath(recordKey(key)) + (query === "" ? "" : `?${query}`);
    const text = jsonText(value);
    const question = write("PUT", path, `{"value":${text}}`, json(parsePutAnswer));
    const way = { records: [key], mayGather: mayGather(options) };
    return this.#write(question, deadline, way, async (txId, status, wasRepeated) => {
      const written = { txId, status, created: options.if === "absent" };
      if (!wasRepeated) return written;
      const { results } = await batchAnswerOf(
        this,
        txId,
        [[key, parseJsonNumbers(text, this.#readNumber)]],
        this.#restOf(deadline),
      );
      if (results[0]?.result !== "unchanged") return written;
      return { txId: results[0].txId, status, created: false, unchanged: true };
    });
  }

  async putMany(
    records: readonly (readonly [key: string, value: unknown])[],
    options: PutManyOptions = {},
  ): Promise<readonly PutManyResult[]> {
    const deadline = this.#deadline(options);
    if (!Array.isArray(records) || !records.every(Array.isArray)) throw malformed("a batch is a list of [key, value]");
    if (records.length > BATCH_RECORDS_MAX)
      throw malformed(`a batch has at most ${BATCH_RECORDS_MAX} records, not ${records.length}`);
    if (options.if !== undefined && options.if !== "absent") throw malformed('a batch takes only `if: "absent"`');
    const pairs = records.map(([key, value]) => `[${JSON.stringify(recordKey(key))},${jsonText(value)}]`);
    const body = `{"records":[${pairs.join()}]}`;
    const path = options.if === "absent" ? "/records?if=absent" : "/records";
    const question = write("POST", path, body, (reply) => readBatch(records.length, reply));
    const way = { records: records.map(([key]) => key), mayGather: false };
    const { txId, results } = await this.#write(question, deadline, way, (txId) => {
      const sent = parseJsonNumbers(body, this.#readNumber) as { records: [string, unknown][] }; // it is our own text
      return batchAnswerOf(this, txId, sent.records, this.#restOf(deadline));
    });
    return results.map((each) => (each.result === "written" ? { result: "written", txId } : each));
  }

  async get(key: string, options: GetOptions = {}): Promise<RecordAnswer> {
    const path = recordPath(key) + (options.consistency === "serializable" ? "?consistency=serializable" : "");
    return this.#get(path, this.#values(parseRecordAnswer), options);
  }

  async remove(key: string, options: RemoveOptions = {}): Promise<boolean> {
    const path = [recordPath(key), ...conditionOf(options.if)].join("?");
    const deadline = this.#deadline(options);
    const lost = async (txId: string, status: WriteStatus, wasRepeated?: boolean) => {
      if (!wasRepeated) return { txId, status, removed: true };
      const { seqno } = parseTxId(txId);
      const { done } = await this.history(key, { ...this.#restOf(deadline), from: seqno, to: seqno }).next();
      return { txId, status, removed: !done };
    };
    const read = json((value) => parseRemoveAnswer(withCommitStatus(value)));
    const way = { records: [key], mayGather: mayGather(options) };
    return (await this.#write(write("DELETE", path, "", read), deadline, way, lost)).removed;
  }

  async *list({ prefix, after, order, ...options }: ListOptions = {}): AsyncGenerator<RecordAnswer, void, undefined> {
    for (let next = after; ; ) {
      const path = withQuery("/records", { prefix, after: next, order });
      const page = await this.#get(path, this.#values(parseRecordsPage), options);
      yield* page.records;
      if (page.next === null) return;
      next = page.next;
    }
  }

  async status(txId: string, options: CallOptions = {}): Promise<TxStatus> {
    return this.#writer.status(txId, this.#deadline(options));
  }

  async waitForCommit(txId: string, options: CallOptions = {}): Promise<void> {
    await this.#writer.waitForCommit(txId, this.#deadline(options));
  }

  async receipt(txId: string, options: ReceiptOptions = {}): Promise<VerifiedReceipt> {
    const { form = "json", serviceCertificate = this.serviceCertificate } = options;
    if (serviceCertificate === undefined) throw malformed("a receipt needs the option `serviceCertificate`");
    const path = withQuery(`/tx/${txIdText(txId)}/receipt`, { form });
    const receipt = await this.#get(path, ({ body }) => body.slice(), options);
    return (await loadEvidence()).checkReceipt(txId, receipt, { ...options, serviceCertificate });
  }

  async proof(subject: Subject, options: ProofRequest = {}): Promise<VerifiedProof> {
    return (await loadEvidence()).getProof(this, subject, options);
  }

  history(key: string, options: RangeOptions = {}): AsyncGenerator<RecordChange, void, undefined> {
    return pages(
      `${recordPath(key)}/history`,
      options,
      this.#book(this.#values(parseKeyHistoryPage), options),
      ({ changes }) => changes,
    );
  }

  changes({ prefix = "", ...options }: ChangesOptions = {}): AsyncGenerator<RecordsChange, void, undefined> {
    const path = withQuery("/changes", { prefix });
    return pages(
      path,
      options,
      this.#book(this.#values(parseRecordsHistoryPage), options),
      ({ transactions }) => transactions,
    );
  }

  entries(options: RangeOptions = {}): AsyncGenerator<HistoricalEntry, void, undefined> {
    return pages("/tx", options, this.#book(json(parseEntriesPage), options), ({ entries }) => entries);
  }

  async entry(txId: string, options: CallOptions = {}): Promise<HistoricalEntry> {
    const entry = await this.#get(`/tx/${txIdText(txId)}/entry`, json(parseHistoricalEntry), options);
    if (entry.txId === txId) return entry;
    throw new ClientError("bad-answer", `a node sent the entry of ${entry.txId}, not of ${txId}`, { retryable: false });
  }

  async state(options: CallOptions = {}): Promise<NodeState> {
    return this.#get("/node/state", json(parseNodeState), options);
  }

  async network(options: CallOptions = {}): Promise<NetworkState> {
    return this.#get("/node/network", json(parseNetworkState), options);
  }

  async governance(options: CallOptions = {}): Promise<GovernanceState> {
    return this.#get("/governance", json(parseGovernanceState), options);
  }

  async ballot(ballot: Ballot, options: CallOptions = {}): Promise<BallotAnswer> {
    const question = write("POST", "/governance/ballots", jsonText(ballot), json(parseBallotAnswer));
    return this.#write(question, this.#deadline(options), { records: [], mayGather: false });
  }

  /** A write waits for its turn, and then leaves with others or alone. */
  #write<T>(question: Question<T>, given: Deadline, way: Way, rebuild?: Rebuild<T>): Promise<T> {
    const gatherer = way.mayGather && this.#gatherer?.takes(question) ? this.#gatherer : undefined;
    const deadline = gatherer !== undefined || this.#order.mustWait(way.records) ? this.#withHeaders(given) : given;
    const send = (): Promise<T> => {
      if (gatherer === undefined) this.#gatherer?.flush();
      return (gatherer ?? this.#writer).write(question, deadline, rebuild);
    };
    const ordered = { records: way.records, request: question, deadline, send };
    if (this.#open === undefined) return this.#order.run(ordered);
    return this.#open.add(() => this.#order.run(ordered), isAsynchronous(question.path), given.signal);
  }

  /** The option `headers` may depend on who calls. So it runs now for a write that leaves later. */
  #withHeaders(deadline: Deadline): Deadline {
    if (this.#headers === undefined) return deadline;
    const { atMs, signal } = deadline;
    return { atMs, signal, headers: { ...headersOf(this.#headers()), ...deadline.headers }, hasAllHeaders: true };
  }

  async #get<T>(path: string, read: (reply: Reply) => T, options: CallOptions): Promise<T> {
    return this.#exchange.ask(get(path, read), this.#deadline(options));
  }

  /** Reads an answer that holds the values of users. */
  #values<T>(parse: (value: unknown) => T): (reply: Reply) => T {
    return ({ body }) => parse(parseJsonNumbers(fromUtf8(body), this.#readNumber));
  }

  /** How to get the pages of a history. */
  #book<P>(read: (reply: Reply) => P, options: CallOptions): Book<P> {
    return {
      page: (path, headers) => this.#exchange.ask({ ...get(path, read), headers }, this.#deadline(options)),
      watch: (path, headers) => this.#exchange.watch({ ...get(path, read), headers }, this.#deadline(options)),
      status: (txId) => this.status(txId, options),
    };
  }

  /** The options for a read that is a part of another call. */
  #restOf({ atMs, signal }: Deadline): CallOptions {
    return { timeoutMs: Math.max(1, atMs - this.#clock.nowMs()), signal };
  }

  #deadline({ signal, timeoutMs, as: caller }: CallOptions): Deadline {
    const headers = caller === undefined ? undefined : this.#folder?.headersFor(caller);
    if (caller !== undefined && headers === undefined) throw malformed(NO_NAMES);
    return { atMs: this.#clock.nowMs() + duration(timeoutMs ?? this.#timeoutMs), signal, headers };
  }
}

/** Gathered calls end together, so one with an end of its own goes alone. */
function mayGather({ signal, timeoutMs }: CallOptions): boolean {
  return (signal ?? timeoutMs) === undefined;
}

/** The verifier is larger than the client, and most pages never need it. */
function loadEvidence(): Promise<typeof import("./evidence.js")> {
  return import("./evidence.js").catch((cause: unknown) => {
    throw new ClientError("unreachable", "the page could not load the verifier", { retryable: true, cause });
  });
}

function originsOf(urls: readonly string[], pageOrigin: string | undefined): readonly string[] {
  if (urls.length === 0 || urls.length > URLS_MAX)
    throw malformed(`a client needs 1 to ${URLS_MAX} URLs, not ${urls.length}`);
  return urls.map((text) => {
    const url = URL.canParse(text) ? new URL(text) : undefined;
    const isSafe = url?.protocol === "https:" || (url !== undefined && url.origin === pageOrigin);
    if (!isSafe || url.href !== `${url.origin}/`) {
      throw malformed(`"${text}" is not a node's URL, such as https://127.0.0.1:8001`);
    }
    return url.origin;
  });
}

function duration(ms: number): number {
  if (!(ms > 0 && Number.isFinite(ms))) throw malformed("a timeout is a positive number of milliseconds");
  return ms;
}
