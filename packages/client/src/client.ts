/**
 * The methods of a client. Each one makes a request and reads its answer. `Exchange` does the rest.
 */
import { backoffMs, formatTxId, fromUtf8, parseTxId, utf8, WireError } from "@sealane/wire";
import {
  BATCH_RECORDS_MAX,
  type Ballot,
  type BallotAnswer,
  type BatchAnswer,
  exactNumber,
  type GovernanceState,
  type HistoricalEntry,
  isRecordKey,
  KEY_RULE,
  type NetworkState,
  type NodeState,
  type NumberReader,
  parseBallotAnswer,
  parseBatchAnswer,
  parseEntriesPage,
  parseGovernanceState,
  parseHistoricalEntry,
  parseJson,
  parseJsonNumbers,
  parseKeyHistoryPage,
  parseNetworkState,
  parseNodeState,
  parseRecordAnswer,
  parseRecordsHistoryPage,
  parseRecordsPage,
  parseRemoveAnswer,
  parseTxStatusResponse,
  parseWriteAnswer,
  plainNumber,
  type RecordAnswer,
  type TxStatus,
  writeJson,
} from "@sealane/wire/api";
import { checkCall, type Headers, type Reply } from "@sealane/wire/session";
import { batchAnswerOf } from "./batch-answer.js";
import type { CallOptions } from "./call-options.js";
import type { Request } from "./carriers/carrier.js";
import { FetchCarrier } from "./carriers/fetch-carrier.js";
import type { Platform } from "./carriers/platform.js";
import { Sessions } from "./carriers/sessions.js";
import { type Clock, systemClock, systemRandom } from "./clock.js";
import { ClientError, malformed, namesTransaction } from "./errors.js";
import { Exchange, PAUSES, type Question } from "./exchange.js";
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
  Client,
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
import { checkReceipt, type VerifiedReceipt } from "./receipt.js";
import type { Deadline } from "./waits.js";
import { type WriteId, WriteIds } from "./write-ids.js";

/** The default time limit for a call, including all retries. */
export const TIMEOUT_MS_DEFAULT = 30_000;
/** The default time limit for one attempt. A node waits for a commit for a shorter time. */
export const ATTEMPT_TIMEOUT_MS_DEFAULT = 15_000;
/** The most URLs that a client accepts. */
export const URLS_MAX = 64;

type WriteStatus = PutAnswer["status"];
/** @param wasRepeated - A repeated attempt leaves an entry even if it changes nothing. */
type Rebuild<T> = (txId: string, status: WriteStatus, wasRepeated?: boolean) => T | Promise<T>;

export class ServiceClient implements Client {
  readonly #exchange: Exchange;
  readonly #writeIds = new WriteIds();
  readonly #clock: Clock;
  readonly #random: () => number;
  readonly #timeoutMs: number;
  readonly #readNumber: NumberReader;
  readonly #serviceCertificate: string | undefined;

  /** @throws {ClientError} `malformed` when a URL or a timeout is invalid. */
  constructor(options: ConnectOptions, platform: Platform) {
    this.#clock = options.clock ?? systemClock;
    this.#random = options.random ?? systemRandom;
    this.#timeoutMs = duration(options.timeoutMs ?? TIMEOUT_MS_DEFAULT);
    this.#readNumber = options.numbers === "exact" ? exactNumber : plainNumber;
    this.#serviceCertificate = options.serviceCertificate;
    const origins = originsOf(options.urls, platform.pageOrigin);
    const attemptTimeoutMs = duration(options.attemptTimeoutMs ?? ATTEMPT_TIMEOUT_MS_DEFAULT);
    this.#exchange = new Exchange({
      origins,
      carrier:
        options.fetch === undefined
          ? new Sessions(platform, this.#clock, this.#random)
          : new FetchCarrier(options.fetch, platform.distrust),
      clock: this.#clock,
      random: this.#random,
      attemptTimeoutMs,
      headers: options.headers,
      // The service names the ports for programs. No browser trusts their certificates.
      follow: options.follow ?? (origins.length > 1 && platform.pageOrigin === undefined),
    });
  }

  async call(endpoint: string, request: CallRequest = {}): Promise<unknown> {
    const { body, headers = NO_HEADERS } = request;
    const { method, path } = targetOf(endpoint, request);
    const problem = checkCall({ method, path, headers });
    if (problem !== undefined) throw malformed(problem);
    const question = {
      method,
      path,
      headers,
      body: body === undefined ? NO_BODY : utf8(jsonText(body)),
      read: this.#values((value) => value),
    };
    const deadline = this.#deadline(request);
    return method === "GET" ? this.#exchange.ask(question, deadline) : this.#write(question, deadline);
  }

  close(): void {
    this.#exchange.close();
  }

  async put(key: string, value: unknown, options: PutOptions = {}): Promise<PutAnswer> {
    const deadline = this.#deadline(options);
    const query = [...(options.commit === "async" ? ["commit=async"] : []), ...conditionOf(options.if)].join("&");
    const path = recordPath(recordKey(key)) + (query === "" ? "" : `?${query}`);
    const text = jsonText(value);
    const question = write("PUT", path, `{"value":${text}}`, readPutAnswer);
    return this.#write(question, deadline, async (txId, status, wasRepeated) => {
      if (!wasRepeated) return { txId, status, created: false };
      const { results } = await batchAnswerOf(
        this,
        txId,
        [[key, parseJsonNumbers(text, this.#readNumber)]],
        this.#restOf(deadline),
      );
      return { txId: results[0]?.result === "unchanged" ? results[0].txId : txId, status, created: false };
    });
  }

  async putMany(
    records: readonly (readonly [key: string, value: unknown])[],
    options: PutManyOptions = {},
  ): Promise<readonly PutManyResult[]> {
    const deadline = this.#deadline(options);
    if (records.length > BATCH_RECORDS_MAX)
      throw malformed(`a batch has at most ${BATCH_RECORDS_MAX} records, not ${records.length}`);
    const pairs = records.map(([key, value]) => `[${JSON.stringify(recordKey(key))},${jsonText(value)}]`);
    const body = `{"records":[${pairs.join()}]}`;
    const path = options.if === "absent" ? "/records?if=absent" : "/records";
    const question = write("POST", path, body, (reply) => readBatch(records.length, reply));
    const { txId, results } = await this.#write(question, deadline, (txId) =>
      batchAnswerOf(this, txId, Object(parseJsonNumbers(body, this.#readNumber)).records, this.#restOf(deadline)),
    );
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
    return (await this.#write(write("DELETE", path, "", readRemoved), deadline, lost)).removed;
  }

  async *list({ prefix, after, order, ...options }: ListOptions = {}): AsyncGenerator<RecordAnswer, void, undefined> {
    for (let next = after; ; ) {
      const { path } = targetOf("GET /records", { query: { prefix, after: next, order } });
      const page = await this.#get(path, this.#values(parseRecordsPage), options);
      yield* page.records;
      if (page.next === null) return;
      next = page.next;
    }
  }

  async status(txId: string, options: CallOptions = {}): Promise<TxStatus> {
    return this.#status(txId, this.#deadline(options));
  }

  async waitForCommit(txId: string, options: CallOptions = {}): Promise<void> {
    if (!(await this.#isCommitted(txId, this.#deadline(options)))) throw rolledBack(txId);
  }

  async receipt(txId: string, options: ReceiptOptions = {}): Promise<VerifiedReceipt> {
    const { form = "json", serviceCertificate = this.#serviceCertificate } = options;
    if (serviceCertificate === undefined) throw malformed("a receipt needs the option `serviceCertificate`");
    const path = `/tx/${txIdText(txId)}/receipt?form=${form}`;
    const receipt = await this.#get(path, ({ body }) => body.slice(), options);
    return checkReceipt(txId, receipt, { ...options, serviceCertificate });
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
    const path = `/changes?prefix=${encodeURIComponent(prefix)}`;
    return pages(
      path,
      options,
      this.#book(this.#values(parseRecordsHistoryPage), options),
      ({ transactions }) => transactions,
    );
  }

  entries(options: RangeOptions = {}): AsyncGenerator<HistoricalEntry, void, undefined> {
    return pages("/tx", options, this.#book(readEntries, options), ({ entries }) => entries);
  }

  async entry(txId: string, options: CallOptions = {}): Promise<HistoricalEntry> {
    const entry = await this.#get(`/tx/${txIdText(txId)}/entry`, readEntry, options);
    if (entry.txId === txId) return entry;
    throw new ClientError("bad-answer", `a node sent the entry of ${entry.txId}, not of ${txId}`, { retryable: false });
  }

  async state(options: CallOptions = {}): Promise<NodeState> {
    return this.#get("/node/state", readNodeState, options);
  }

  async network(options: CallOptions = {}): Promise<NetworkState> {
    return this.#get("/node/network", readNetworkState, options);
  }

  async governance(options: CallOptions = {}): Promise<GovernanceState> {
    return this.#get("/governance", readGovernanceState, options);
  }

  async ballot(ballot: Ballot, options: CallOptions = {}): Promise<BallotAnswer> {
    const question = write("POST", "/governance/ballots", JSON.stringify(ballot), readBallotAnswer);
    return this.#write(question, this.#deadline(options));
  }

  /**
   * Sends a write until its fate is settled. All attempts have one id. Once an attempt may have
   * been executed, the call ends only with that fate or with `undecided`.
   * @param rebuild - Makes the answer from the transaction, if the answer was lost. Without it, the
   * service has to remember the answer, which costs more.
   */
  async #write<T>(question: Question<T>, deadline: Deadline, rebuild?: Rebuild<T>): Promise<T> {
    const writeId = this.#writeIds.next(rebuild === undefined);
    const named = { ...question, writeId };
    const isAsync = /[?&]commit=async/.test(question.path);
    /** The transaction that has executed the write, as far as the client knows. */
    let txId: string | undefined;
    try {
      for (;;) {
        try {
          const answer = await this.#exchange.ask(named, deadline);
          const told: Partial<PutAnswer> = Object(answer);
          if (isAsync) return answer;
          if (rebuild === undefined || told.status === "committed") {
            this.#writeIds.handleCommitted(told.txId);
            return answer;
          }
          txId = `${told.txId}`;
          if (await this.#isCommitted(txId, deadline)) return { ...answer, status: "committed" };
        } catch (error) {
          if (!namesTransaction(error)) throw error;
          txId = error.txId;
          if (isAsync && rebuild !== undefined) return await rebuild(txId, "pending");
          if (await this.#isCommitted(txId, deadline)) break;
        }
        txId = undefined;
        if (this.#clock.nowMs() >= deadline.atMs) throw rolledBack();
        await this.#exchange.pause(backoffMs(0, PAUSES, this.#random()), deadline);
      }
    } catch (error) {
      // A repeated write gets these codes only when no attempt can succeed any more.
      const isRefused = error instanceof ClientError && (error.code === "conflict" || error.code === "not-found");
      throw txId === undefined && (isRefused || !writeId.isInDoubt) ? error : undecided(txId, false, error);
    }
    this.#writeIds.handleCommitted(txId);
    return this.#lostAnswer(named, txId, deadline, rebuild);
  }

  /** Gets the answer to a committed write, without executing it again. */
  async #lostAnswer<T>(
    question: Question<T> & { readonly writeId: WriteId },
    txId: string,
    deadline: Deadline,
    rebuild?: Rebuild<T>,
  ): Promise<T> {
    const isRemembered = rebuild === undefined || question.writeId.isInDoubt;
    question.writeId.handleDoubt();
    try {
      if (!isRemembered) return await rebuild(txId, "committed");
      return await this.#exchange.ask(question, deadline).catch((error: unknown) => {
        if (rebuild === undefined) throw error;
        return rebuild(txId, "committed", true);
      });
    } catch (error) {
      throw undecided(txId, true, error);
    }
  }

  /** Waits for the fate of a transaction. @returns false when it was rolled back. */
  async #isCommitted(txId: string, deadline: Deadline): Promise<boolean> {
    for (let round = 0; ; round += 1) {
      const status = await this.#status(txId, deadline).catch((error: unknown) => {
        throw error instanceof ClientError ? withTxId(error, txId) : error;
      });
      if (status === "committed" || status === "invalid") return status === "committed";
      const waitMs = backoffMs(round, PAUSES, this.#random());
      if (this.#clock.nowMs() + waitMs >= deadline.atMs) {
        const message = `transaction ${txId} was not committed in time`;
        throw new ClientError("timeout", message, { retryable: true, txId });
      }
      await this.#exchange.pause(waitMs, deadline);
    }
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
      page: (path) => this.#get(path, read, options),
      watch: (path) => this.#exchange.watch(get(path, read), this.#deadline(options)),
    };
  }

  async #status(txId: string, deadline: Deadline): Promise<TxStatus> {
    const path = `/tx/${txIdText(txId)}`;
    const { status } = await this.#exchange.ask(get(path, readTxStatus), deadline);
    return status;
  }

  /** The options for a read that is a part of another call. */
  #restOf({ atMs, signal }: Deadline): CallOptions {
    return { timeoutMs: Math.max(1, atMs - this.#clock.nowMs()), signal };
  }

  #deadline({ signal, timeoutMs }: CallOptions): Deadline {
    return { atMs: this.#clock.nowMs() + duration(timeoutMs ?? this.#timeoutMs), signal };
  }
}

const NO_HEADERS: Headers = {};
const NO_BODY = new Uint8Array();

/** Puts parameters into `"METHOD /path/:param"`. */
function targetOf(endpoint: string, { params = {}, query = {} }: CallRequest): Pick<Request, "method" | "path"> {
  const [method = "", pattern = ""] = endpoint.split(" ");
  const parts = pattern.split("/").map((part) => {
    if (!part.startsWith(":")) return part;
    const value = params[part.slice(1)];
    if (value === undefined) throw malformed(`"${endpoint}" needs the parameter "${part.slice(1)}"`);
    return encodeURIComponent(value);
  });
  const pairs = Object.entries(query).flatMap(([name, value]) =>
    value === undefined ? [] : [`${encodeURIComponent(name)}=${encodeURIComponent(value)}`],
  );
  return { method, path: parts.join("/") + (pairs.length > 0 ? `?${pairs.join("&")}` : "") };
}

function get<T>(path: string, read: (reply: Reply) => T): Question<T> {
  return { method: "GET", path, headers: NO_HEADERS, body: NO_BODY, read };
}

function write<T>(
  method: "PUT" | "POST" | "DELETE",
  path: string,
  body: string,
  read: (reply: Reply) => T,
): Question<T> {
  return { method, path, headers: NO_HEADERS, body: utf8(body), read };
}

function json<T>(parse: (value: unknown) => T): (reply: Reply) => T {
  return ({ body }) => parse(parseJson(body));
}

const readPutAnswer = json(parsePutAnswer);
const readRemoved = json(parseRemoveAnswer);
const readTxStatus = json(parseTxStatusResponse);
const readEntries = json(parseEntriesPage);
const readEntry = json(parseHistoricalEntry);
const readNodeState = json(parseNodeState);
const readNetworkState = json(parseNetworkState);
const readGovernanceState = json(parseGovernanceState);
const readBallotAnswer = json(parseBallotAnswer);

/** The parameter `if`. */
function conditionOf(condition: string | undefined): readonly string[] {
  if (condition === undefined) return [];
  return [`if=${condition === "absent" ? condition : txIdText(condition)}`];
}

function recordPath(key: string): string {
  // Release 0.1.0 could store these two keys. A URL keeps them only if they are escaped twice.
  return `/records/${key === "." || key === ".." ? "%252E".repeat(key.length) : encodeURIComponent(recordKey(key))}`;
}

function recordKey(key: string): string {
  if (isRecordKey(key)) return key;
  throw malformed(`a key has ${KEY_RULE}`);
}

function jsonText(value: unknown): string {
  try {
    return writeJson(value);
  } catch (cause) {
    throw malformed(cause instanceof WireError ? cause.message : "the value cannot be written as JSON", cause);
  }
}

function txIdText(txId: string): string {
  try {
    return formatTxId(parseTxId(txId));
  } catch (cause) {
    throw malformed(cause instanceof WireError ? cause.message : "this is not a transaction id", cause);
  }
}

function parsePutAnswer(value: unknown): PutAnswer {
  const { txId, status, created } = parseWriteAnswer(value);
  if (typeof created !== "boolean") throw new WireError("malformed", 'the field "created" is not true or false');
  return { txId, status, created };
}

function readBatch(records: number, { body }: Reply): BatchAnswer {
  const answer = parseBatchAnswer(parseJson(body));
  if (answer.results.length === records) return answer;
  throw new WireError("malformed", `it has ${answer.results.length} results for ${records} records`);
}

function rolledBack(txId?: string): ClientError {
  const what = txId === undefined ? "the write" : `transaction ${txId}`;
  return new ClientError("lost", `${what} was rolled back`, { retryable: true, txId });
}

/** The error for a write that may have been executed. What the caller has caused stays as it is. */
function undecided(txId: string | undefined, isCommitted: boolean, cause: unknown): unknown {
  if (!(cause instanceof ClientError) || cause.code === "aborted") return cause;
  if (cause.code === "undecided" && txId === undefined) return cause;
  let message = `the write may have been executed. Read its data before you repeat it. The cause: ${cause.message}`;
  if (isCommitted) message = `the write is committed as transaction ${txId}, but its answer is lost. Do not repeat it`;
  else if (txId !== undefined) {
    message = `no node could say in time whether transaction ${txId} is committed; ask for its status later`;
  }
  return new ClientError("undecided", message, {
    retryable: !isCommitted && cause.retryable,
    txId,
    status: cause.status,
    cause,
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

/** Adds a transaction id to an error. */
function withTxId(error: ClientError, txId: string): ClientError {
  const { code, message, retryable, status } = error;
  return new ClientError(code, message, { retryable, status, txId, cause: error });
}

function duration(ms: number): number {
  if (!(ms > 0 && Number.isFinite(ms))) throw malformed("a timeout is a positive number of milliseconds");
  return ms;
}
