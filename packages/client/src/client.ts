/**
 * The methods of a client. Each one makes a request and reads its answer. `Writer` and `Exchange`
 * do the rest.
 */
import { fieldsOf, fromUtf8, parseTxId, WireError } from "@sealane/wire";
import {
  BATCH_RECORDS_MAX,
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
  parseWriteAnswer,
  plainNumber,
  type RecordAnswer,
  type TxStatus,
} from "@sealane/wire/api";
import type { Reply } from "@sealane/wire/session";
import { batchAnswerOf } from "./batch-answer.js";
import type { CallOptions } from "./call-options.js";
import type { Request } from "./carriers/carrier.js";
import { FetchCarrier } from "./carriers/fetch-carrier.js";
import type { Platform } from "./carriers/platform.js";
import { Sessions } from "./carriers/sessions.js";
import { type Clock, systemClock, systemRandom } from "./clock.js";
import { ClientError, malformed } from "./errors.js";
import type { ProofRequest, Subject, VerifiedProof, VerifiedReceipt } from "./evidence-types.js";
import { Exchange } from "./exchange.js";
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
import {
  conditionOf,
  get,
  jsonText,
  recordKey,
  recordPath,
  requestTo,
  txIdText,
  withQuery,
  write,
} from "./requests.js";
import type { Deadline } from "./waits.js";
import { isAsynchronous, Writer, type WriteStatus } from "./writer.js";

/** The default time limit for a call, including all retries. */
export const TIMEOUT_MS_DEFAULT = 30_000;
/** The default time limit for one attempt. A node waits for a commit for a shorter time. */
export const ATTEMPT_TIMEOUT_MS_DEFAULT = 15_000;
/** The most URLs that a client accepts. */
export const URLS_MAX = 64;

const NO_NAMES = "only an embedded ledger takes `as`. A service needs the credentials of a user";

export class ServiceClient implements ProvingClient {
  readonly #exchange: Exchange;
  readonly #writer: Writer;
  readonly #gatherer: Gatherer | undefined;
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #readNumber: NumberReader;
  readonly #folder: Platform["folder"];
  readonly serviceCertificate: string | undefined;

  /** @throws {ClientError} `malformed` when a URL or a timeout is invalid. */
  constructor(options: ConnectOptions, platform: Platform) {
    if (options.attested && !platform.attests) throw malformed("`attested` needs Node.js");
    if (fieldsOf(options).as !== undefined) throw malformed(NO_NAMES);
    this.#clock = options.clock ?? systemClock;
    const random = options.random ?? systemRandom;
    this.#timeoutMs = duration(options.timeoutMs ?? TIMEOUT_MS_DEFAULT);
    this.#readNumber = options.numbers === "exact" ? exactNumber : plainNumber;
    this.serviceCertificate = options.serviceCertificate;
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
    });
    this.#writer = new Writer(this.#exchange, this.#clock, random);
    const { clock } = options;
    const afterTurn = clock === undefined ? platform.afterTurn : (then: () => void) => void clock.after(0, then);
    if (options.gather === true)
      this.#gatherer = new Gatherer({ writer: this.#writer, clock: this.#clock, headers: options.headers, afterTurn });
  }

  async call(endpoint: string, request: CallRequest = {}): Promise<unknown> {
    const asked = requestTo(endpoint, request);
    const readAny = this.#values((value) => value);
    const question = { read: (reply: Reply) => (hasBody(reply) ? readAny(reply) : fromHead(asked, reply)), ...asked };
    const deadline = this.#deadline(request);
    return asked.method === "GET"
      ? this.#exchange.ask(question, deadline)
      : this.#writerFor(request).write(question, deadline);
  }

  close(): void {
    this.#exchange.close();
  }

  async put(key: string, value: unknown, options: PutOptions = {}): Promise<PutAnswer> {
    const deadline = this.#deadline(options);
    const query = [...(options.commit === "async" ? ["commit=async"] : []), ...conditionOf(options.if)].join("&");
    const path = recordPath(recordKey(key)) + (query === "" ? "" : `?${query}`);
    const text = jsonText(value);
    const question = write("PUT", path, `{"value":${text}}`, json(parsePutAnswer));
    return this.#writerFor(options).write(question, deadline, async (txId, status, wasRepeated) => {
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
    if (!Array.isArray(records) || !records.every(Array.isArray)) throw malformed("a batch is a list of [key, value]");
    if (records.length > BATCH_RECORDS_MAX)
      throw malformed(`a batch has at most ${BATCH_RECORDS_MAX} records, not ${records.length}`);
    const pairs = records.map(([key, value]) => `[${JSON.stringify(recordKey(key))},${jsonText(value)}]`);
    const body = `{"records":[${pairs.join()}]}`;
    const path = options.if === "absent" ? "/records?if=absent" : "/records";
    const question = write("POST", path, body, (reply) => readBatch(records.length, reply));
    const { txId, results } = await this.#writer.write(question, deadline, (txId) => {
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
    return (await this.#writerFor(options).write(write("DELETE", path, "", read), deadline, lost)).removed;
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
    return this.#writer.write(question, this.#deadline(options));
  }

  /** Gathered calls end together, so one with an end of its own goes alone. */
  #writerFor({ signal, timeoutMs }: CallOptions): Pick<Writer, "write"> {
    return ((signal ?? timeoutMs) === undefined && this.#gatherer) || this.#writer;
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

/** The verifier is larger than the client, and most pages never need it. */
function loadEvidence(): Promise<typeof import("./evidence.js")> {
  return import("./evidence.js").catch((cause: unknown) => {
    throw new ClientError("unreachable", "the page could not load the verifier", { retryable: true, cause });
  });
}

function json<T>(parse: (value: unknown) => T): (reply: Reply) => T {
  return ({ body }) => parse(parseJson(body));
}

/** HTTP allows no body with 204 and 205. A session still carries it. */
function hasBody({ status, body }: Reply): boolean {
  return status !== 304 && (body.length > 0 || (status !== 204 && status !== 205));
}

/** What is left of an answer without its body. */
function fromHead({ method, path }: Request, { headers }: Reply): object | undefined {
  if (method === "GET") return undefined;
  return { txId: headers["sealane-tx-id"], status: isAsynchronous(path) ? "pending" : "committed" };
}

/** An application may serve the paths of records, and return a `status` of its own. */
function withCommitStatus(answer: unknown): unknown {
  const fields = fieldsOf(answer);
  return fields.txStatus === undefined ? answer : { ...fields, status: fields.txStatus };
}

function parsePutAnswer(value: unknown): PutAnswer {
  const { txId, status, created } = parseWriteAnswer(withCommitStatus(value));
  if (typeof created !== "boolean") throw new WireError("malformed", 'the field "created" is not true or false');
  return { txId, status, created };
}

function readBatch(records: number, { body }: Reply): BatchAnswer {
  const answer = parseBatchAnswer(withCommitStatus(parseJson(body)));
  if (answer.results.length === records) return answer;
  throw new WireError("malformed", `it has ${answer.results.length} results for ${records} records`);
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
