/**
 * The methods of a client. Each one makes a request and reads its answer. `WritePath` and
 * `Exchange` do the rest.
 */
import { fieldsOf, fromUtf8, parseTxId } from "@sealane/wire";
import {
  type Ballot,
  type BallotAnswer,
  type BatchAnswer,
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
import { parseAppendAnswer, parseEventsPage } from "@sealane/wire/internal";
import type { Reply } from "@sealane/wire/session";
import { fromHead, hasBody, json, parsePutAnswer, readBatch, withCommitStatus } from "./answers.js";
import { type Batch, batchOf } from "./batch.js";
import { batchAnswerOf } from "./batch-answer.js";
import type { CallOptions } from "./call-options.js";
import { FetchCarrier } from "./carriers/fetch-carrier.js";
import type { Platform } from "./carriers/platform.js";
import { Sessions } from "./carriers/sessions.js";
import { type Clock, systemClock, systemRandom } from "./clock.js";
import { ClientError, malformed } from "./errors.js";
import { appendParts, appendResult, eventsOf, explainNoEvents, keyAppendedIn } from "./events.js";
import type { ProofRequest, Subject, VerifiedProof, VerifiedReceipt } from "./evidence-types.js";
import { Exchange } from "./exchange.js";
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
  PutAnswer,
  PutManyOptions,
  PutManyResult,
  PutOptions,
  ReceiptOptions,
  RemoveOptions,
} from "./interface.js";
import { warnOfConnect, warnOfUnknown } from "./known-options.js";
import { type Log, logOf } from "./log.js";
import { originsOf } from "./origins.js";
import { keysIn, requireWithin, warnOfEmptyPrefix } from "./prefix.js";
import type { AppendedEvent, AppendOptions, BatchRecord, EventsOptions, RecordsClient } from "./records-client.js";
import type { ReportOptions, ReportStream } from "./report/options.js";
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
import { type ValueWriter, valueWriter, when } from "./values.js";
import type { Deadline } from "./waits.js";
import { type Write, WritePath } from "./write-path.js";
import { isAsynchronous, Writer, type WriteStatus } from "./writer.js";

/** The default time limit for a call, including all retries. */
export const TIMEOUT_MS_DEFAULT = 30_000;
/** The default time limit for one attempt. A node waits for a commit for a shorter time. */
export const ATTEMPT_TIMEOUT_MS_DEFAULT = 15_000;

const NO_NAMES = "only an embedded ledger takes `as`. A service needs the credentials of a user";

export class ServiceClient implements RecordsClient {
  readonly #exchange: Exchange;
  readonly #writer: Writer;
  readonly #writes: WritePath;
  readonly #textOf: ValueWriter;
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #readNumber: NumberReader;
  readonly #folder: Platform["folder"];
  readonly serviceCertificate: string | undefined;

  /** @throws {ClientError} `malformed` when a URL or a timeout is invalid. */
  constructor(options: ConnectOptions, platform: Platform) {
    if (options.attested && !platform.attests) throw malformed("`attested` needs Node.js");
    if (fieldsOf(options).as !== undefined) throw malformed(NO_NAMES);
    if (options.headers && typeof options.headers !== "function")
      throw malformed('"headers" must be a function that returns the headers');
    warnOfConnect(platform.folder ? "open" : "connect", options);
    this.#clock = options.clock ?? platform.clock ?? systemClock;
    const random = options.random ?? systemRandom;
    this.#timeoutMs = duration(options.timeoutMs ?? TIMEOUT_MS_DEFAULT);
    this.#readNumber = options.numbers === "exact" ? exactNumber : plainNumber;
    this.serviceCertificate = options.serviceCertificate;
    this.#textOf = valueWriter(options.schema);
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
    const parts = { writer: this.#writer, exchange: this.#exchange, clock: this.#clock };
    this.#writes = new WritePath(options, platform, parts);
  }

  async call(endpoint: string, request: CallRequest = {}): Promise<unknown> {
    warnOfUnknown("call", request);
    const asked = requestTo(endpoint, request);
    const readAny = this.#values((value) => value);
    const question = { read: (reply: Reply) => (hasBody(reply) ? readAny(reply) : fromHead(asked, reply)), ...asked };
    const deadline = this.#deadline(request);
    if (asked.method === "GET") return this.#exchange.ask(question, deadline);
    const records = recordsOf(asked, request.body);
    return this.#writes.run({ question, records, mayGather: mayGather(request) }, deadline, isAsynchronous(asked.path));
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
    return (await this.#writes.open?.finish((txId) => this.waitForCommit(txId))) ?? [];
  }

  async put(key: string, value: unknown, options: PutOptions = {}): Promise<PutAnswer> {
    warnOfUnknown("put", options);
    const deadline = this.#deadline(options);
    const query = [...(options.commit === "async" ? ["commit=async"] : []), ...conditionOf(options.if)].join("&");
    const path = recordPath(recordKey(key)) + (query === "" ? "" : `?${query}`);
    const writeOf = (text: string): Write<PutAnswer> => ({
      question: write("PUT", path, `{"value":${text}}`, json(parsePutAnswer)),
      records: [key],
      mayGather: mayGather(options),
      rebuild: async (txId, status, wasRepeated) => {
        const written = { txId, status, created: options.if === "absent" };
        if (!wasRepeated) return written;
        const sent = parseJsonNumbers(text, this.#readNumber);
        const { results } = await batchAnswerOf(this, txId, [[key, sent]], this.#restOf(deadline));
        if (results[0]?.result !== "unchanged") return written;
        return { txId: results[0].txId, status, created: false, unchanged: true };
      },
    });
    return this.#writes.run(when(this.#textOf(value, "value"), writeOf), deadline, options.commit === "async");
  }

  async putMany(records: readonly BatchRecord[], options: PutManyOptions = {}): Promise<readonly PutManyResult[]> {
    const deadline = this.#deadline(options);
    const writeOf = ({ path, body, keys, isPlain }: Batch): Write<BatchAnswer> => {
      const rebuild = (txId: string): Promise<BatchAnswer> => {
        const sent = parseJsonNumbers(body, this.#readNumber) as { records: [string, unknown][] }; // it is our own text
        return batchAnswerOf(this, txId, sent.records, this.#restOf(deadline));
      };
      const question = write("POST", path, body, (reply) => readBatch(keys.length, reply));
      return { question, records: keys, mayGather: false, rebuild: isPlain ? rebuild : undefined };
    };
    const { txId, results } = await this.#writes.run(when(batchOf(records, options, this.#textOf), writeOf), deadline);
    return results.map((each) => {
      if (each.result === "absent") return { result: "unchanged", txId };
      return each.result === "written" ? { result: "written", txId } : each;
    });
  }

  async append(value: unknown, options: AppendOptions = {}): ReturnType<RecordsClient["append"]> {
    const { path, members } = appendParts(options);
    const deadline = this.#deadline(options);
    const headers = headersOf(options.headers);
    const rebuild = async (txId: string, status: WriteStatus) => {
      return { txId, status, key: await keyAppendedIn(this, txId, this.#restOf(deadline)) };
    };
    const writeOf = (text: string): Write<ReturnType<typeof parseAppendAnswer>> => ({
      question: { ...write("POST", path, `{"value":${text}${members}}`, json(parseAppendAnswer)), headers },
      records: "append",
      mayGather: mayGather(options),
      // Without its headers the client may have no right to read, so the service keeps that answer.
      rebuild: options.headers === undefined ? rebuild : undefined,
    });
    const written = this.#writes.run(when(this.#textOf(value, "event"), writeOf), deadline);
    return written.then(appendResult, explainNoEvents);
  }

  events(options: EventsOptions = {}): AsyncGenerator<AppendedEvent, void, undefined> {
    return this.#events(options, false);
  }

  log(name: string): Log {
    const events = (options: EventsOptions = {}) => this.#events(options, true);
    return logOf(
      { events, append: this.append.bind(this), report: this.report.bind(this), proof: this.proof.bind(this) },
      name,
    );
  }

  /** Only Node.js makes reports, so that no bundle of a page has their large viewer. */
  async report(_options?: ReportOptions): Promise<ReportStream> {
    throw malformed("`report` needs Node.js. Let your server make the file");
  }

  async get(key: string, options: GetOptions = {}): Promise<RecordAnswer> {
    warnOfUnknown("get", options);
    const path = recordPath(key) + (options.consistency === "serializable" ? "?consistency=serializable" : "");
    return this.#get(path, this.#values(parseRecordAnswer), options);
  }

  async remove(key: string, options: RemoveOptions = {}): Promise<boolean> {
    warnOfUnknown("remove", options);
    const path = [recordPath(key), ...conditionOf(options.if)].join("?");
    const deadline = this.#deadline(options);
    const lost = async (txId: string, status: WriteStatus, wasRepeated?: boolean) => {
      if (!wasRepeated) return { txId, status, removed: true };
      const { seqno } = parseTxId(txId);
      const { done } = await this.history(key, { ...this.#restOf(deadline), from: seqno, to: seqno }).next();
      return { txId, status, removed: !done };
    };
    const read = json((value) => parseRemoveAnswer(withCommitStatus(value)));
    const way = { question: write("DELETE", path, "", read), records: [key], mayGather: mayGather(options) };
    return (await this.#writes.run({ rebuild: lost, ...way }, deadline)).removed;
  }

  async *list(options: ListOptions = {}): AsyncGenerator<RecordAnswer, void, undefined> {
    warnOfUnknown("list", options);
    warnOfEmptyPrefix("list", options);
    const { prefix, after, order } = options;
    for (let next = after; ; ) {
      const path = withQuery("/records", { prefix, after: next, order });
      const page = await this.#get(path, this.#values(parseRecordsPage), options);
      const keys = page.records.map(({ key }) => key);
      requireWithin(prefix, keys);
      yield* page.records;
      if (page.next === null) return;
      next = page.next;
    }
  }

  async status(txId: string, options: CallOptions = {}): Promise<TxStatus> {
    warnOfUnknown("status", options);
    return this.#writer.status(txId, this.#deadline(options));
  }

  async waitForCommit(txId: string, options: CallOptions = {}): Promise<void> {
    warnOfUnknown("waitForCommit", options);
    await this.#writer.waitForCommit(txId, this.#deadline(options));
  }

  async receipt(txId: string, options: ReceiptOptions = {}): Promise<VerifiedReceipt> {
    warnOfUnknown("receipt", options);
    const { form = "json", serviceCertificate = this.serviceCertificate } = options;
    if (serviceCertificate === undefined) throw malformed("a receipt needs the option `serviceCertificate`");
    const path = withQuery(`/tx/${txIdText(txId)}/receipt`, { form });
    const receipt = await this.#get(path, ({ body }) => body.slice(), options);
    return (await loadEvidence()).checkReceipt(txId, receipt, { ...options, serviceCertificate });
  }

  async proof(subject: Subject, options: ProofRequest = {}): Promise<VerifiedProof> {
    warnOfUnknown("proof", options);
    return (await loadEvidence()).getProof(this, subject, options);
  }

  history(key: string, options: RangeOptions = {}): AsyncGenerator<RecordChange, void, undefined> {
    warnOfUnknown("history", options);
    return pages(
      `${recordPath(key)}/history`,
      options,
      this.#book(this.#values(parseKeyHistoryPage), options),
      ({ changes }) => changes,
    );
  }

  changes(options: ChangesOptions = {}): AsyncGenerator<RecordsChange, void, undefined> {
    warnOfUnknown("changes", options);
    warnOfEmptyPrefix("changes", options);
    const { prefix = "" } = options;
    const path = withQuery("/changes", { prefix });
    return pages(path, options, this.#book(this.#values(parseRecordsHistoryPage), options), ({ transactions }) => {
      requireWithin(prefix, keysIn(transactions));
      return transactions;
    });
  }

  entries(options: RangeOptions = {}): AsyncGenerator<HistoricalEntry, void, undefined> {
    warnOfUnknown("entries", options);
    return pages("/tx", options, this.#book(json(parseEntriesPage), options), ({ entries }) => entries);
  }

  async entry(txId: string, options: CallOptions = {}): Promise<HistoricalEntry> {
    warnOfUnknown("entry", options);
    const entry = await this.#get(`/tx/${txIdText(txId)}/entry`, json(parseHistoricalEntry), options);
    if (entry.txId === txId) return entry;
    throw new ClientError("bad-answer", `a node sent the entry of ${entry.txId}, not of ${txId}`, { retryable: false });
  }

  async state(options: CallOptions = {}): Promise<NodeState> {
    warnOfUnknown("state", options);
    // Otherwise a node takes this for an earlier client, which refuses what is newer.
    const headers = { accept: "application/json; channel=3; gap=1" };
    return this.#exchange.ask({ ...get("/node/state", json(parseNodeState)), headers }, this.#deadline(options));
  }

  async network(options: CallOptions = {}): Promise<NetworkState> {
    warnOfUnknown("network", options);
    return this.#get("/node/network", json(parseNetworkState), options);
  }

  async governance(options: CallOptions = {}): Promise<GovernanceState> {
    warnOfUnknown("governance", options);
    return this.#get("/governance", json(parseGovernanceState), options);
  }

  async ballot(ballot: Ballot, options: CallOptions = {}): Promise<BallotAnswer> {
    warnOfUnknown("ballot", options);
    const question = write("POST", "/governance/ballots", jsonText(ballot), json(parseBallotAnswer));
    return this.#writes.run({ question, records: [], mayGather: false }, this.#deadline(options));
  }

  #events(options: EventsOptions, isLogKnown: boolean): AsyncGenerator<AppendedEvent, void, undefined> {
    return eventsOf(this, options, isLogKnown, (path) => this.#get(path, this.#values(parseEventsPage), options));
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
      status: (txId) => this.#writer.status(txId, this.#deadline(options)),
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

function duration(ms: number): number {
  if (!(ms > 0 && Number.isFinite(ms))) throw malformed("a timeout is a positive number of milliseconds");
  return ms;
}
