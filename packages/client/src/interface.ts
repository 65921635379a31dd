/** The client as its users see it: options, methods and answers. `connect` makes one. */
import type {
  Ballot,
  BallotAnswer,
  EndpointsOf,
  EndpointTypes,
  GovernanceState,
  HistoricalEntry,
  NetworkState,
  NodeState,
  RecordAnswer,
  Schema,
  TxStatus,
} from "@sealane/wire/api";
import type { Headers } from "@sealane/wire/session";
import type { CallOptions } from "./call-options.js";
import type { Fetch } from "./carriers/platform.js";
import type { Clock } from "./clock.js";
import type {
  ProofRequest,
  ReceiptChecks,
  ReceiptForm,
  Subject,
  VerifiedProof,
  VerifiedReceipt,
} from "./evidence-types.js";
import type { ChangesOptions, RangeOptions, RecordChange, RecordsChange } from "./history.js";
import type { Reporting } from "./report/options.js";

export interface ConnectOptions {
  /** The nodes' URLs, such as "https://127.0.0.1:8001". The client tries the first one first. */
  readonly urls: readonly string[];
  /**
   * The certificate of the service, in PEM. In Node, the client then talks only to servers that
   * this service has endorsed. Without it, the certificate authorities of Node decide. Browsers
   * always decide by themselves. `receipt` and `proof` need it everywhere.
   */
  readonly serviceCertificate?: string | undefined;
  /**
   * Shows the service who calls, in Node. Browsers ask their user for a certificate. The service
   * lets only the primary handle such calls, and the client finds it.
   */
  readonly clientCertificate?: ClientCertificate | undefined;
  /**
   * Demands attested nodes, in Node.js. Make it with `demand(policy)` of `@sealane/attestation`.
   * On each connection, the client sends nothing of yours until this function has accepted the
   * node's quote for the key in TLS. A browser refuses the option, and so does a client with its
   * own `fetch`.
   */
  readonly attested?: ((answer: unknown, nodeId: string, atMs: number) => void) | undefined;
  /**
   * Returns headers for every request, such as `{ "x-api-key": key }`. The client calls it for each
   * request, so it can return another token when the last one has expired. That can be after your
   * call has returned. To act for several users, give each call its own `headers`.
   */
  readonly headers?: (() => Headers) | undefined;
  /** @deprecated It changes nothing, because the client always reads numbers exactly. */
  readonly numbers?: "exact" | undefined;
  /**
   * Sends writes that wait at the same time as one request, which becomes one entry. That is
   * several times faster when many are in flight, unless most of them change the same key. A lone
   * call waits for no other.
   *
   * Each call runs once, and keeps its own answer, refusal and proof. A proof shows no key or value
   * of the other calls. It does show how many maps and changes the entry has, and its own place
   * among them. Two changes of one key never share an entry.
   *
   * Gathered calls share a transaction id, a time, a `now` and a receipt. Followers get them as one
   * transaction, and metrics count them as one request, `POST /tx`. If the service does not answer,
   * they all fail with `undecided`, which then names no transaction.
   *
   * The client gathers only calls with the same credentials. Appends share an entry only while they
   * follow each other with the same caller. A call always goes alone if it has its own `headers`,
   * `signal` or `timeoutMs`, `commit=async`, or a body of over 64 KiB.
   */
  readonly gather?: boolean | undefined;
  /**
   * Any Standard Schema. It checks each value of `append`, `put` and `putMany`, and what it returns
   * is stored. A value is refused if the schema would drop one of its fields.
   *
   * It also types what you read, but it does not check that again. That type is the one after JSON,
   * so a `Date` returns as text.
   */
  readonly schema?: Schema | undefined;
  /** The time limit for a call, including all retries. Default 30,000. */
  readonly timeoutMs?: number | undefined;
  /** The time limit for one attempt at one node. Default 15,000. */
  readonly attemptTimeoutMs?: number | undefined;
  /**
   * Whether the client also uses nodes that join later, so that it keeps working when all nodes in
   * `urls` are gone. It then asks for the list of nodes twice a minute and after a failure. By
   * default it does so only if there are several `urls`, and not in a browser.
   */
  readonly follow?: boolean | undefined;
  /**
   * Replaces all connections. Each call then is one HTTP request. The function must refuse servers
   * that have no certificate from the service, and it should limit the size of answers.
   */
  readonly fetch?: Fetch | undefined;
  /** Returns a random number in [0, 1). It varies the pauses between retries. */
  readonly random?: (() => number) | undefined;
  /** For tests. */
  readonly clock?: Clock | undefined;
}

/** Both parts are PEM. The certificate may come with its authorities, in any order. */
export interface ClientCertificate {
  readonly certificate: string;
  readonly privateKey: string;
  /** Opens an encrypted key. */
  readonly passphrase?: string | undefined;
}

/** What a request consists of, besides its method and path. */
export interface CallRequest extends CallOptions {
  /** The `:name` parts of the path. None may be empty, "." or "..". */
  readonly params?: Readonly<Record<string, string>> | undefined;
  /** The parameters after `?`. A list repeats its name, and undefined leaves it out. */
  readonly query?: Readonly<Record<string, string | readonly string[] | undefined>> | undefined;
  /** Values are printable ASCII. White space around a value does not count. */
  readonly headers?: Headers | undefined;
  /** A JSON value. */
  readonly body?: unknown;
}

export interface PutOptions extends CallOptions {
  /**
   * `committed`, the default, waits until the write can no longer be lost. `async` waits only until
   * the primary has executed it.
   */
  readonly commit?: "committed" | "async" | undefined;
  /**
   * Compare-and-set. With `absent`, the call fails with `conflict` when the record exists. With the
   * id of a transaction, it does so unless that transaction has written the current value.
   */
  readonly if?: string | undefined;
}

export interface RemoveOptions extends CallOptions {
  /** Fails with `conflict` unless the transaction with this id has written the current value. */
  readonly if?: string | undefined;
}

export interface ListOptions extends CallOptions {
  /** Only records whose keys begin with this text. */
  readonly prefix?: string | undefined;
  /** Begins after this key. */
  readonly after?: string | undefined;
  readonly order?: "ascending" | "descending" | undefined;
}

export interface GetOptions extends CallOptions {
  /**
   * `linearizable`, the default, returns the newest committed value, and needs a majority of the
   * nodes. `serializable` returns the newest value that one node knows, which may be old.
   */
  readonly consistency?: "linearizable" | "serializable" | undefined;
}

export interface ReceiptOptions extends CallOptions, Omit<ReceiptChecks, "serviceCertificate"> {
  /** Default: the certificate that `connect` got. */
  readonly serviceCertificate?: string | undefined;
  /**
   * The default is `json`, which a node signs with a certificate from the service. The service
   * itself signs `cose`.
   */
  readonly form?: ReceiptForm | undefined;
}

export interface PutAnswer {
  /** The id of the transaction that wrote the value. */
  readonly txId: string;
  readonly status: "committed" | "pending";
  /** Whether the record is new. False when the answer to a write without `if` was lost. */
  readonly created: boolean;
  /** Set if the record had this value already. Then its history has nothing of this call. */
  readonly unchanged?: true;
}

export interface PutManyOptions extends CallOptions {
  /**
   * With `absent`, records that exist stay as they are. Their result is `unchanged` if they have
   * the same value, and otherwise `conflict`. Only `written` means that this call created one.
   */
  readonly if?: "absent" | undefined;
  /** All or nothing. If one condition does not hold, the call fails with `conflict`. */
  readonly atomic?: boolean | undefined;
}

/** What `putMany` did with one record. */
export type PutManyResult =
  | {
      /** `unchanged` means that the record had this value already, or was not there to remove. */
      readonly result: "written" | "unchanged";
      /** The id of the transaction that wrote the value. It is committed. */
      readonly txId: string;
    }
  | { readonly result: "conflict" };

/**
 * A client that knows the endpoints of an application. `App` is the type of what `defineApp` made.
 */
export interface ApplicationClient<App> extends Omit<ProvingClient, "call">, Reporting {
  /**
   * Sends a request to an endpoint of the application, like `call` of every client. The compiler
   * knows the names of the endpoints, what they take and what they return.
   */
  call<Name extends keyof EndpointsOf<App>>(
    endpoint: Name,
    ...request: ArgumentsOf<RequestTo<EndpointsOf<App>[Name]>>
  ): Promise<EndpointsOf<App>[Name] extends EndpointTypes ? EndpointsOf<App>[Name]["reply"] : never>;
  /** @deprecated Only the records application answers this. Use `call`. */
  put(key: string, value: unknown, options?: PutOptions): Promise<PutAnswer>;
  /** @deprecated Only the records application answers this. Use `call`. */
  putMany(
    records: readonly (readonly [key: string, value: unknown])[],
    options?: PutManyOptions,
  ): Promise<readonly PutManyResult[]>;
  /** @deprecated Only the records application answers this. Use `call`. */
  get(key: string, options?: GetOptions): Promise<RecordAnswer>;
  /** @deprecated Only the records application answers this. Use `call`. */
  remove(key: string, options?: RemoveOptions): Promise<boolean>;
  /** @deprecated Only the records application answers this. Use `call`. */
  list(options?: ListOptions): AsyncGenerator<RecordAnswer, void, undefined>;
  /** @deprecated Only the records application answers this. Use `call`. */
  history(key: string, options?: RangeOptions): AsyncGenerator<RecordChange, void, undefined>;
  /** @deprecated Only the records application answers this. Use `call`. */
  changes(options?: ChangesOptions): AsyncGenerator<RecordsChange, void, undefined>;
}

/** What an endpoint takes. The parts that it does not need may be left out. */
export type RequestTo<Endpoint> = Endpoint extends EndpointTypes
  ? Pick<CallRequest, "headers" | keyof CallOptions> &
      Part<"params", Endpoint["params"]> &
      Part<"query", Endpoint["query"]> &
      Part<"body", Endpoint["body"]>
  : never;

type Part<Name extends string, T> = [keyof T] extends [never]
  ? { readonly [Key in Name]?: T & undefined }
  : Partial<T> extends T
    ? { readonly [Key in Name]?: T | undefined }
    : { readonly [Key in Name]: T };

type ArgumentsOf<Request> = Partial<Request> extends Request ? [request?: Request] : [request: Request];

/** What every client has. It stands apart from `Client`, which programs implement for tests. */
export interface ProvingClient extends Client {
  /**
   * Gets and verifies the proof of what a key said, who wrote it and when. Only the application
   * knows which map and key an endpoint stands for, so compare those in `facts` yourself.
   * @throws {ClientError} `bad-receipt` when the proof is false, or answers another query.
   * @example
   * const { proof, facts } = await client.proof("invoice-1", { at: new Date("2025-12-31T23:59:59Z") });
   * await client.proof({ endpoint: "/consents/ada/history" }, { record: true, callers: true });
   */
  proof(subject: Subject, options?: ProofRequest): Promise<VerifiedProof>;
}

/** All methods throw only `ClientError`, unless the caller's own functions throw another error. */
export interface Client {
  /** The certificate that `connect` got. */
  readonly serviceCertificate?: string | undefined;
  /**
   * Sends a request to an endpoint of the application, and returns the JSON of the answer. The
   * client repeats it after a failure. The service still executes a write only once. To repeat a
   * write yourself, give it a header `idempotency-key`.
   *
   * The status 304 gives undefined. Without a WebSocket, 204 and 205 have no body either. Then a
   * read gives undefined, and a write only `txId` and `status`.
   * @param endpoint - Method and path, as the application defines them.
   * @example
   * const sent = await client.call("POST /greetings/:to", { params: { to: "ada" }, body: { text: "hello" } });
   */
  call(endpoint: string, request?: CallRequest): Promise<unknown>;
  /**
   * Writes a record. If it has this value already, nothing is written, and the answer says so.
   * @param key - 1 to 256 characters, such as `ada@example.org` or `orders/2024/17`.
   * @param value - A JSON value, at most 1 MiB as text and with about 131,000 values and names. It
   * may hold a `bigint` or a `Decimal`.
   * @throws {ClientError} `malformed` for what JSON cannot keep, such as a `Set`, a `Buffer` or `NaN`.
   */
  put(key: string, value: unknown, options?: PutOptions): Promise<PutAnswer>;
  /**
   * Writes many records in one transaction. This is much faster than as many calls of `put`. If
   * it fails, all records have the same fate.
   * @param records - Keys and values as in `put`, at most 1,000 and each key once. Together they
   * have at most 1 MiB as JSON, and about 131,000 values and names.
   * @returns one result for each record, in the same order.
   * @example
   * const results = await client.putMany([["ship-1", { name: "Vega" }], ["ship-2", { name: "Lyra" }]]);
   */
  putMany(
    records: readonly (readonly [key: string, value: unknown])[],
    options?: PutManyOptions,
  ): Promise<readonly PutManyResult[]>;
  /** Reads a record. @throws {ClientError} `not-found` */
  get(key: string, options?: GetOptions): Promise<RecordAnswer>;
  /** Removes a record. @returns whether there was one. @throws {ClientError} `conflict` */
  remove(key: string, options?: RemoveOptions): Promise<boolean>;
  /**
   * Returns records in the order of their keys. It requests them page by page, so it sees changes
   * that happen in between.
   * @example
   * for await (const { key, value } of client.list({ prefix: "ship-" })) show(key, value);
   */
  list(options?: ListOptions): AsyncGenerator<RecordAnswer, void, undefined>;
  /** Returns the status of a transaction. `committed` and `invalid` are final. */
  status(txId: string, options?: CallOptions): Promise<TxStatus>;
  /**
   * Waits until a transaction is committed.
   * @throws {ClientError} `lost` when it was rolled back, `timeout` when it is not committed in
   * time.
   */
  waitForCommit(txId: string, options?: CallOptions): Promise<void>;
  /**
   * Waits until a transaction is committed, and returns its receipt after verifying it.
   * @throws {ClientError} `bad-receipt` when the receipt is invalid, `not-found` when the
   * transaction was rolled back.
   */
  receipt(txId: string, options?: ReceiptOptions): Promise<VerifiedReceipt>;
  /**
   * Returns all committed changes of a record, in order. It requests them page by page.
   * @throws {ClientError} `not-held` when the nodes no longer have the entries from `from` on.
   * Start at a later seqno, or read the archive.
   * @example
   * for await (const change of client.history("ship-1", { newestFirst: true, signal })) show(change);
   */
  history(key: string, options?: RangeOptions): AsyncGenerator<RecordChange, void, undefined>;
  /**
   * Returns what each committed transaction has done to records, in order. With `watch` it
   * continues with new changes as they are committed.
   * @throws {ClientError} the same errors as `history`.
   * @example
   * for await (const { writes, removes } of client.changes({ prefix: "ship-", watch: true })) show(writes, removes);
   */
  changes(options?: ChangesOptions): AsyncGenerator<RecordsChange, void, undefined>;
  /**
   * Returns the committed entries of a range, in order. They contain all public maps, and the
   * private maps that the application lets clients read. It throws the same errors as `history`.
   */
  entries(options?: RangeOptions): AsyncGenerator<HistoricalEntry, void, undefined>;
  /**
   * Waits until a transaction is committed, and returns its entry. The node could lie about the
   * contents. To prove them, compare `writeSetDigest` with the transaction's receipt.
   * @throws {ClientError} `not-found` when the transaction was rolled back, `not-held` as in
   * `history`.
   */
  entry(txId: string, options?: CallOptions): Promise<HistoricalEntry>;
  /** Returns the state of the node that answers. */
  state(options?: CallOptions): Promise<NodeState>;
  network(options?: CallOptions): Promise<NetworkState>;
  /** Returns the members, and the actions that they have not decided yet. */
  governance(options?: CallOptions): Promise<GovernanceState>;
  /** Sends a member's signed ballot. */
  ballot(ballot: Ballot, options?: CallOptions): Promise<BallotAnswer>;
  /**
   * Closes all connections. Calls that still run fail with `aborted`, and a write among them may
   * still take effect. An idle client does not keep the process alive, so a program may just end.
   */
  close(): void;
}
