/** The methods of a client. Each one makes a request and reads its answer. */
import {
  type Ballot,
  type BallotAnswer,
  type GovernanceState,
  type HistoricalEntry,
  type NetworkState,
  type NodeState,
  parseBallotAnswer,
  parseEntriesPage,
  parseGovernanceState,
  parseHistoricalEntry,
  parseKeyHistoryPage,
  parseNetworkState,
  parseNodeState,
  parseRecordAnswer,
  parseRecordsHistoryPage,
  parseRecordsPage,
  type RecordAnswer,
  type TxStatus,
} from "@sealane/wire/api";
import { ANY, parseAppendAnswer, parseEventsPage } from "@sealane/wire/internal";
import type { Reply } from "@sealane/wire/session";
import { fromHead, hasBody, json } from "./answers.js";
import type { CallOptions } from "./call-options.js";
import { Calls, mayGather } from "./calls.js";
import type { Platform } from "./carriers/platform.js";
import { noteErasure, unlessNotice } from "./erasures.js";
import { ClientError, malformed } from "./errors.js";
import { appendParts, appendResult, eventsOf, explainNoEvents, keyAppendedIn } from "./events.js";
import type { ProofRequest, Subject, VerifiedProof, VerifiedReceipt } from "./evidence-types.js";
import { type ChangesOptions, pages, type RangeOptions, type RecordChange, type RecordsChange } from "./history.js";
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
import {
  OF_A_CALL,
  OF_A_RANGE,
  OF_CALL,
  OF_GET,
  OF_LIST,
  OF_PROOF,
  OF_RECEIPT,
  refuseUnknown,
} from "./known-options.js";
import { type Log, logOf } from "./log.js";
import { keysIn, prefixIn, requireWithin } from "./prefix.js";
import { putRecord, putRecords, removeRecord } from "./record-writes.js";
import type {
  AppendedEvent,
  AppendOptions,
  BatchRecord,
  Erasing,
  EventsOptions,
  RecordsClient,
} from "./records-client.js";
import type { ReportOptions, ReportStream } from "./report/options.js";
import { get, headersOf, jsonText, recordPath, recordsOf, requestTo, txIdText, withQuery, write } from "./requests.js";
import { type Soon, when } from "./values.js";
import type { Write } from "./write-path.js";
import { isAsynchronous, type WriteStatus } from "./writer.js";

export class ServiceClient implements RecordsClient {
  readonly #calls: Calls;
  readonly serviceCertificate: string | undefined;

  /** @throws {ClientError} `malformed` when a URL or a timeout is invalid. */
  constructor(options: ConnectOptions, platform: Platform) {
    this.#calls = new Calls(options, platform);
    this.serviceCertificate = options.serviceCertificate;
  }

  async call(endpoint: string, request: CallRequest = {}): Promise<unknown> {
    refuseUnknown("call", request, OF_CALL);
    const asked = requestTo(endpoint, request);
    const readAny = this.#calls.values((value) => value);
    const question = { read: (reply: Reply) => (hasBody(reply) ? readAny(reply) : fromHead(asked, reply)), ...asked };
    const deadline = this.#calls.deadline(request);
    if (asked.method === "GET") return this.#calls.exchange.ask(question, deadline);
    const records = recordsOf(asked, request.body);
    return this.#calls.writes.run(
      { question, records, mayGather: mayGather(request) },
      deadline,
      isAsynchronous(asked.path),
    );
  }

  close(): void {
    this.#calls.exchange.close();
  }

  /** The newest transaction that this client has been told is committed. */
  protected get confirmed(): string | undefined {
    return this.#calls.writer.confirmed;
  }

  /** See `finish` of `OpenWrites`. A client with URLs keeps no count of its writes. */
  protected async finishWrites(): Promise<readonly unknown[]> {
    return (await this.#calls.writes.open?.finish((txId) => this.waitForCommit(txId))) ?? [];
  }

  put(key: string, value: unknown, options: PutOptions = {}): Promise<PutAnswer> {
    return putRecord(this, this.#calls, key, value, options);
  }

  putMany(records: readonly BatchRecord[], options: PutManyOptions = {}): Promise<readonly PutManyResult[]> {
    return putRecords(this, this.#calls, records, options);
  }

  append(value: unknown, options: AppendOptions = {}): ReturnType<RecordsClient["append"]> {
    return this.#append(() => when(this.#calls.textOf(value, "event"), unlessNotice), options, true);
  }

  noteErasure(erased: Erasing[0], options: Erasing[1] = {}): Promise<{ readonly keys: readonly string[] }> {
    // A notice counts only for earlier entries, so it shares its own with no event.
    return noteErasure(erased, options, this.nowMs(), (text, own) => this.#append(() => text, own, false));
  }

  /** The time in ms since 1970. A folder may have a clock of its own. */
  protected nowMs(): number {
    return Date.now();
  }

  async #append(
    textOf: () => Soon<string>,
    options: AppendOptions,
    mayShare: boolean,
  ): ReturnType<RecordsClient["append"]> {
    const { path, members } = appendParts(options);
    const deadline = this.#calls.deadline(options);
    const headers = headersOf(options.headers);
    const rebuild = async (txId: string, status: WriteStatus) => {
      return {
        txId,
        status,
        key: await keyAppendedIn(this, { txId, prefix: options.prefix }, this.#calls.restOf(deadline)),
      };
    };
    const writeOf = (text: string): Write<ReturnType<typeof parseAppendAnswer>> => ({
      question: { ...write("POST", path, `{"value":${text}${members}}`, json(parseAppendAnswer)), headers },
      records: "append",
      mayGather: mayShare && mayGather(options),
      // Without its headers the client may have no right to read, so the service keeps that answer.
      rebuild: options.headers === undefined ? rebuild : undefined,
    });
    const written = this.#calls.writes.run(when(textOf(), writeOf), deadline);
    return written.then(appendResult, explainNoEvents);
  }

  events(options: EventsOptions = {}): AsyncGenerator<AppendedEvent, void, undefined> {
    return this.#events(options, false);
  }

  log(name: string): Log {
    const events = (options: EventsOptions = {}) => this.#events(options, true);
    return logOf(
      {
        events,
        append: this.append.bind(this),
        noteErasure: this.noteErasure.bind(this),
        report: this.report.bind(this),
        proof: this.proof.bind(this),
      },
      name,
    );
  }

  /** Only Node.js makes reports, so that no bundle of a page has their large viewer. */
  async report(_options?: ReportOptions): Promise<ReportStream> {
    throw malformed("`report` needs Node.js. Let your server make the file");
  }

  async get(key: string, options: GetOptions = {}): Promise<RecordAnswer> {
    refuseUnknown("get", options, OF_GET);
    const path = recordPath(key) + (options.consistency === "serializable" ? "?consistency=serializable" : "");
    return this.#calls.get(path, this.#calls.values(parseRecordAnswer), options);
  }

  remove(key: string, options: RemoveOptions = {}): Promise<boolean> {
    return removeRecord(this, this.#calls, key, options);
  }

  async *list(options: ListOptions = {}): AsyncGenerator<RecordAnswer, void, undefined> {
    refuseUnknown("list", options, OF_LIST);
    const prefix = prefixIn("list", options);
    const { after, order } = options;
    for (let next = after; ;) {
      const path = withQuery("/records", { prefix, after: next, order });
      const page = await this.#calls.get(path, this.#calls.values(parseRecordsPage), options);
      const keys = page.records.map(({ key }) => key);
      requireWithin(prefix, keys);
      yield* page.records;
      if (page.next === null) return;
      next = page.next;
    }
  }

  async status(txId: string, options: CallOptions = {}): Promise<TxStatus> {
    refuseUnknown("status", options, OF_A_CALL);
    return this.#calls.writer.status(txId, this.#calls.deadline(options));
  }

  async waitForCommit(txId: string, options: CallOptions = {}): Promise<void> {
    refuseUnknown("waitForCommit", options, OF_A_CALL);
    await this.#calls.writer.waitForCommit(txId, this.#calls.deadline(options));
  }

  async receipt(txId: string, options: ReceiptOptions = {}): Promise<VerifiedReceipt> {
    refuseUnknown("receipt", options, OF_RECEIPT);
    const { form = "json", serviceCertificate = this.serviceCertificate } = options;
    if (serviceCertificate === undefined) throw malformed("a receipt needs the option `serviceCertificate`");
    const path = withQuery(`/tx/${txIdText(txId)}/receipt`, { form });
    const receipt = await this.#calls.get(path, ({ body }) => body.slice(), options);
    return (await loadEvidence()).checkReceipt(txId, receipt, { ...options, serviceCertificate });
  }

  async proof(subject: Subject, options: ProofRequest = {}): Promise<VerifiedProof> {
    refuseUnknown("proof", options, OF_PROOF);
    return (await loadEvidence()).getProof(this, subject, options);
  }

  history(key: string, options: RangeOptions = {}): AsyncGenerator<RecordChange, void, undefined> {
    refuseUnknown("history", options, OF_A_RANGE);
    return pages(
      `${recordPath(key)}/history`,
      options,
      this.#calls.book(this.#calls.values(parseKeyHistoryPage), options),
      ({ changes }) => changes,
    );
  }

  changes(options: ChangesOptions = {}): AsyncGenerator<RecordsChange, void, undefined> {
    refuseUnknown("changes", options, { prefix: ANY, ...OF_A_RANGE });
    const prefix = prefixIn("changes", options);
    const path = withQuery("/changes", { prefix });
    return pages(
      path,
      options,
      this.#calls.book(this.#calls.values(parseRecordsHistoryPage), options),
      ({ transactions }) => {
        requireWithin(prefix, keysIn(transactions));
        return transactions;
      },
    );
  }

  entries(options: RangeOptions = {}): AsyncGenerator<HistoricalEntry, void, undefined> {
    refuseUnknown("entries", options, OF_A_RANGE);
    return pages("/tx", options, this.#calls.book(json(parseEntriesPage), options), ({ entries }) => entries);
  }

  async entry(txId: string, options: CallOptions = {}): Promise<HistoricalEntry> {
    refuseUnknown("entry", options, OF_A_CALL);
    const entry = await this.#calls.get(`/tx/${txIdText(txId)}/entry`, json(parseHistoricalEntry), options);
    if (entry.txId === txId) return entry;
    throw new ClientError("bad-answer", `a node sent the entry of ${entry.txId}, not of ${txId}`, { retryable: false });
  }

  async state(options: CallOptions = {}): Promise<NodeState> {
    refuseUnknown("state", options, OF_A_CALL);
    // Otherwise a node takes this for an earlier client, which refuses what is newer.
    const headers = { accept: "application/json; channel=3; gap=1" };
    return this.#calls.exchange.ask(
      { ...get("/node/state", json(parseNodeState)), headers },
      this.#calls.deadline(options),
    );
  }

  async network(options: CallOptions = {}): Promise<NetworkState> {
    refuseUnknown("network", options, OF_A_CALL);
    return this.#calls.get("/node/network", json(parseNetworkState), options);
  }

  async governance(options: CallOptions = {}): Promise<GovernanceState> {
    refuseUnknown("governance", options, OF_A_CALL);
    return this.#calls.get("/governance", json(parseGovernanceState), options);
  }

  async ballot(ballot: Ballot, options: CallOptions = {}): Promise<BallotAnswer> {
    refuseUnknown("ballot", options, OF_A_CALL);
    const question = write("POST", "/governance/ballots", jsonText(ballot), json(parseBallotAnswer));
    return this.#calls.writes.run({ question, records: [], mayGather: false }, this.#calls.deadline(options));
  }

  #events(options: EventsOptions, isHandle: boolean): AsyncGenerator<AppendedEvent, void, undefined> {
    return eventsOf(this, options, isHandle, (path) =>
      this.#calls.get(path, this.#calls.values(parseEventsPage), options),
    );
  }
}

/** The verifier is larger than the client, and most pages never need it. */
function loadEvidence(): Promise<typeof import("./evidence.js")> {
  return import("./evidence.js").catch((cause: unknown) => {
    throw new ClientError("unreachable", "the page could not load the verifier", { retryable: true, cause });
  });
}
