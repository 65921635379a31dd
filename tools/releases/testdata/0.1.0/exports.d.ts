import * as $peculiarasn1x509 from "@peculiar/asn1-x509";
import * as $nodenet from "node:net";
import * as $zod from "zod";
declare namespace _sealane_channel {
  export {
    Channel,
    DEFAULT_LIMITS,
    FAILED_OPENS_MAX,
    RECORDS_MAX,
    type ChannelErrorCode,
    type ChannelLimits,
    type ChannelOptions,
    type ChannelOutput,
    type ChannelSelf,
    type ChannelStateName,
    type ChannelTrust,
    type ChannelVersionNumber,
    type ExchangeStep,
    type HandshakeErrorCode,
    type OpenedRecord,
    type RecordErrorCode,
    type TimeoutCode,
  };
}
export { _sealane_channel as "@sealane/channel" };
declare namespace _sealane_client {
  export {
    ATTEMPT_TIMEOUT_MS_DEFAULT,
    BACKOFF_MS_MAX,
    BACKOFF_MS_MIN,
    ClientError,
    TIMEOUT_MS_DEFAULT,
    URLS_MAX,
    createClient,
    isRecordKey,
    type CallOptions,
    type Client,
    type ClientErrorCode,
    type ClientErrorDetails,
    type ClientOptions,
    type Clock,
    type Fetch,
    type FetchAnswer,
    type FetchInit,
    type GetOptions,
    type PutAnswer,
    type PutOptions,
    type RangeOptions,
    type ReceiptChecks,
    type ReceiptForm,
    type ReceiptOptions,
    type RecordChange,
    type VerifiedReceipt,
  };
}
export { _sealane_client as "@sealane/client" };
declare namespace _sealane_consensus {
  export {
    Replica,
    replayLog,
    type Configuration,
    type Durability,
    type Entry,
    type HardState,
    type Input,
    type Output,
    type OwnRetirement,
    type PeerState,
    type ReadRefusal,
    type ReplayOptions,
    type ReplicaOptions,
    type RestoredState,
    type RetirementPhase,
    type Role,
    type TransferOutcome,
    type TxStatus,
    type ViewStart,
  };
}
export { _sealane_consensus as "@sealane/consensus" };
declare namespace _sealane_crypto {
  export {
    AEAD_KEY_BYTES,
    AEAD_NONCE_BYTES_MAX,
    AEAD_NONCE_BYTES_MIN,
    AEAD_TAG_BYTES,
    CERTIFICATE_BYTES_MAX,
    CertificateError,
    CryptoError,
    EndorsementCache,
    RANDOM_BYTES_MAX,
    WRAPPED_SECRET_BYTES_MAX,
    createSelfSigned,
    createServiceIdentity,
    endorse,
    endorseService,
    nobleSuite,
    parseCertificate,
    pemDecode,
    pemEncode,
    signatureFromDer,
    signatureToDer,
    spkiHash,
    type AeadKey,
    type AuthorityReference,
    type Certificate,
    type CertificateErrorCode,
    type CertificateExtension,
    type CertificateTimes,
    type CryptoErrorCode,
    type CryptoSuite,
    type Curve,
    type EndorseOptions,
    type EndorsementOptions,
    type HashName,
    type KeyPair,
    type KeyUsageName,
    type KeyWrapping,
    type PrivateKey,
    type PublicKey,
    type SealedBytes,
    type ServiceIdentity,
    type ServiceOptions,
    type SubjectOptions,
    type VerifiedPair,
    type WrappingKeyPair,
    verifyEndorsement,
    withRandom,
  };
}
export { _sealane_crypto as "@sealane/crypto" };
declare namespace _sealane_crypto_native {
  export {
    nativeKeyWrapping,
    nativeSuite,
  };
}
export { _sealane_crypto_native as "@sealane/crypto/native" };
declare namespace _sealane_crypto_testing {
  export {
    cryptoSuiteConformance,
  };
}
export { _sealane_crypto_testing as "@sealane/crypto/testing" };
declare namespace _sealane_crypto_simulated {
  export {
    simulatedKeyWrapping,
    simulatedSuite,
  };
}
export { _sealane_crypto_simulated as "@sealane/crypto/simulated" };
declare namespace _sealane_crypto_verifier {
  export {
    nobleVerifier,
    type Verifier,
  };
}
export { _sealane_crypto_verifier as "@sealane/crypto/verifier" };
declare namespace _sealane_kv {
  export {
    JSON_DEPTH_MAX,
    KEY_BYTES_MAX,
    KvError,
    MAP_NAME_CHARS_MAX,
    Reader,
    Store,
    TRANSACTION_BYTES_MAX,
    Transaction,
    TypedMap,
    TypedReader,
    VALUE_BYTES_MAX,
    canonicalJson,
    isPublicMap,
    json,
    map,
    rawBytes,
    type Codec,
    type CommittedMap,
    type KvErrorCode,
    type MapHandle,
    type StateName,
    u64,
    utf8Text,
  };
}
export { _sealane_kv as "@sealane/kv" };
declare namespace _sealane_ledger {
  export {
    CHUNK_BYTES_DEFAULT,
    ENDORSED_CERTIFICATES_TABLE,
    ENTRY_BYTES_MAX,
    FLAG_CHUNK_ENDS_AFTER,
    FLAG_CHUNK_ENDS_BEFORE,
    HISTORICAL_SECRET_TABLE,
    IV_OFFSET,
    Ledger,
    LedgerError,
    LedgerSecrets,
    MerkleTree,
    NODES_INFO_TABLE,
    PUBLIC_LENGTH_OFFSET,
    RECOVERY_SHARES_TABLE,
    SERVICE_INFO_TABLE,
    SINGLE_KEY,
    SNAPSHOT_EVIDENCE_TABLE,
    SNAPSHOT_FILE_BYTES_MAX,
    TAG_OFFSET,
    ViewHistory,
    buildReceipt,
    commitEvidence,
    committedSnapshotName,
    decodeEntry,
    decodeSnapshot,
    directoryReader,
    encodeEntry,
    encodeSnapshot,
    entriesDigest,
    entriesFrom,
    findTransaction,
    isSignatureEntry,
    ledgerFigures,
    makeRecovery,
    memorySource,
    parseEntryHeader,
    parseSnapshotName,
    provisionalSnapshotName,
    queryEntries,
    queryKey,
    readRecovery,
    receiptOf,
    recoverSecrets,
    shownBytes,
    shownMaps,
    snapshotBase,
    snapshotEvidence,
    snapshotSteps,
    splitEntries,
    type BuiltReceipt,
    type CertificateLookup,
    type ChainErrorCode,
    type DecodedEntry,
    type DecodedSnapshot,
    type DirectoryErrorCode,
    type EncodedSnapshot,
    type EntryErrorCode,
    type EntryHeader,
    type EntryInput,
    type EntryReader,
    type EntryType,
    type FiguresOptions,
    type FiguresResult,
    type FileFigures,
    type KeyChange,
    type LedgerBase,
    type LedgerEntry,
    type LedgerErrorCode,
    type LedgerFigures,
    type LedgerFile,
    type LedgerOptions,
    type LedgerRefused,
    type LedgerSecret,
    type LedgerSource,
    type LedgerStorage,
    type LedgerVerified,
    type NewSecret,
    type PlacedEntry,
    type ProofStep,
    type QueryOptions,
    type RangeOptions$2 as RangeOptions,
    type ReceiptOptions$2 as ReceiptOptions,
    type ReceiptSourceErrorCode,
    type RecoveredSecrets,
    type RecoveryErrorCode,
    type RecoveryRecords,
    type RecoveryShares,
    type ServiceLookup,
    type ServiceSigner,
    type ShareHolders,
    type Shown,
    type ShownMap,
    type SignatureEntry,
    type SignatureFigures,
    type SignatureRecord,
    type SnapshotEntry,
    type SnapshotErrorCode,
    type SnapshotFigures,
    type SnapshotInput,
    type SnapshotMap,
    type SnapshotMapState,
    type SnapshotName,
    type SourceReceiptOptions,
    type StorageErrorCode,
    type StorageStats,
    type StoredEntry,
    type TransactionFigures,
    type TreeSuite,
    type TrustErrorCode,
    type VerifiedEntry,
    type VerifiedSnapshot,
    type VerifyErrorCode,
    type VerifyOptions,
    type VerifyResult,
    type VerifySnapshotOptions,
    verifiedEntries,
    verifyLedger,
    verifySnapshot,
    verifySnapshotFile,
  };
}
export { _sealane_ledger as "@sealane/ledger" };
declare namespace _sealane_ledger_receipt {
  export {
    RECEIPT_BYTES_MAX,
    ReceiptError,
    suiteCrypto,
    type JsonReceipt,
    type ReceiptCrypto,
    type ReceiptErrorCode,
    type ReceiptFacts,
    type ReceiptStep,
    type SubtleLike,
    type VerifyReceiptOptions,
    type VerifyingKey,
    verifyReceipt,
    webCrypto,
  };
}
export { _sealane_ledger_receipt as "@sealane/ledger/receipt" };
declare namespace _sealane_ledger_files {
  export {
    FileLedger,
    SnapshotDirectory,
    archiveBelow,
    fileDigest,
    ledgerDirectory,
    nodeDisk,
    openLedger,
    snapshotDirectory,
    type ArchiveOptions,
    type Archived,
    type Disk,
    type DiskFile,
    type OpenLedgerOptions,
    type OpenedLedger,
    type StorageStats,
    type StoredEntry,
    type UnusableSnapshot,
  };
}
export { _sealane_ledger_files as "@sealane/ledger/files" };
declare namespace _sealane_ledger_testing {
  export {
    MemoryDisk,
    memoryLedger,
    type Disk,
    type DiskFault,
    type DiskFile,
    type OpenLedgerOptions,
    type OpenedLedger,
  };
}
export { _sealane_ledger_testing as "@sealane/ledger/testing" };
declare namespace _sealane_node {
  export {
    NodeError,
    RequestError,
    defineApp,
    holdsNode,
    keyHistory,
    makeDirectory,
    recordsApp,
    startNode,
    type App,
    type EndpointReply,
    type EndpointRequest,
    type HistoryHandler,
    type KeyHistory,
    type ListenOptions,
    type MemberOptions,
    type NodeErrorCode,
    type NodeEvent,
    type NodeOptions,
    type ReadHandler,
    type RunningNode,
    type Voting,
    type WriteEndpoint,
  };
}
export { _sealane_node as "@sealane/node" };
declare namespace _sealane_node_core {
  export {
    FaultError,
    NodeCore,
    Replay,
    RequestError,
    SIGNING_DEFAULTS,
    defineApp,
    endorseNode,
    keyHistory,
    newServiceKeys,
    nodeIdOf,
    readMember,
    recordsApp,
    serviceKeys,
    type App,
    type ClientRequest,
    type CoreConfig,
    type Direction,
    type EncryptionKey,
    type EndpointReply,
    type EndpointRequest,
    type FaultCode,
    type FrameVerdict,
    type HardState$2 as HardState,
    type HistoryHandler,
    type Input$2 as Input,
    type KeptSecret,
    type KeyHistory,
    type LogKeys,
    type Member,
    type NodeEvent,
    type Output$2 as Output,
    type ReadHandler,
    type Replication,
    type Role$2 as Role,
    type ServiceKeys,
    type SigningLimits,
    type Start,
    type StartSnapshot,
    type Timing,
    type Voting,
    type WriteEndpoint,
    validity,
  };
}
export { _sealane_node_core as "@sealane/node/core" };
declare namespace _sealane_sim {
  export {
    Cluster,
    ClusterChecks,
    EXIT_FAILED,
    EXIT_OK,
    EXIT_USAGE,
    FAULT_KINDS,
    History$2 as History,
    InvariantError,
    Invariants,
    NodeClock,
    ObservedLog,
    Refused,
    RunTrace,
    ScenarioError,
    ScenarioNode,
    SeededRandom,
    SimulatedDisk,
    SimulatedNode,
    Trace,
    Transcript,
    ViolationError,
    World,
    checkAgreement,
    checkLinearizable,
    checkNode,
    checkPair,
    checkRoleChange,
    checkStatuses,
    checkStep,
    checkTogether,
    checkTxOrder,
    expectedTranscript,
    findFailure,
    parseScenario,
    planFaults,
    reduceList,
    registerModel,
    registersApp,
    registersSubject,
    registersWorkload,
    remember,
    runScenario,
    runSettings,
    sameEntry,
    scenarioCommand,
    shrink,
    shrinkSettings,
    simulate,
    simulationCommand,
    type Answer,
    type Before,
    type Call,
    type ClientPolicy,
    type ClockFault,
    type ClusterOptions,
    type Command,
    type CommandHost,
    type CrashPoint,
    type DiskFault$2 as DiskFault,
    type Fault,
    type FaultKind,
    type KitFailure,
    type KitOptions,
    type MembershipFault,
    type Model,
    type NetworkFault,
    type NodeObserver,
    type Observed,
    type ObservedHost,
    type ObservedReplica,
    type Operation,
    type Outcome,
    type PlanOptions,
    type PowerCut,
    type PowerLoss,
    type ProcessFault,
    type Queued,
    type ReadLevel,
    type Register,
    type RegisterInput,
    type RegisterOutput,
    type RegistersOptions,
    type Remembered,
    type Reply,
    type Report$2 as Report,
    type RestartOutcome,
    type RunSettings,
    type ScenarioObserver,
    type ScenarioOptions,
    type Script,
    type Shrunk,
    type SimulatedNodeConfig,
    type SimulatedRequest,
    type SimulatedWorld,
    type SimulationHost,
    type SimulationOptions,
    type StateInvariant,
    type StatusAnswer,
    type StoredEntry$2 as StoredEntry,
    type Subject,
    type SuiteName,
    type Summary,
    type TimedFault,
    type TraceLine,
    type Verdict,
    type Violation,
    type ViolationCode,
    type WireFault,
    type Workload,
    type WorldObserver,
    withTranscript,
  };
}
export { _sealane_sim as "@sealane/sim" };
declare namespace _sealane_sim_vitest {
  export {
    simulationTest,
    type KitOptions,
    type SimulationTestOptions,
  };
}
export { _sealane_sim_vitest as "@sealane/sim/vitest" };
declare namespace _sealane_transport {
  export {
    BUFFER_BYTES_MAX,
    COPY_BYTES_MAX,
    DELIVERIES_PER_ADVANCE_MAX,
    FRAME_BYTES_MAX,
    NO_FAULTS,
    TransportError,
    UNPROVEN_FRAME_BYTES_MAX,
    inMemoryNetwork,
    type AcceptState,
    type Adversary,
    type CloseReason,
    type DialState,
    type DropCounts,
    type FaultCounts,
    type ForgedFrame,
    type Frame,
    type FrameHandler,
    type FrameRefusal,
    type InMemoryNetwork,
    type InMemoryNetworkOptions,
    type InMemoryTransportOptions,
    type LinkEvent,
    type LinkObserver,
    type LinkState,
    type NetworkFaults,
    type Transport,
    type TransportErrorCode,
    type WireFrame,
  };
}
export { _sealane_transport as "@sealane/transport" };
declare namespace _sealane_transport_tcp {
  export {
    DIAL_BACKOFF,
    LOBBY_LIMITS,
    TcpTransport,
    tcp,
    type BackoffOptions,
    type LobbyLimits,
    type TcpOptions,
  };
}
export { _sealane_transport_tcp as "@sealane/transport/tcp" };
declare namespace _sealane_transport_testing {
  export {
    TestNode,
    testId,
    transportConformance,
    type OpenOptions,
    type TransportFactory,
    type TransportFixture,
    type TransportUnderTest,
  };
}
export { _sealane_transport_testing as "@sealane/transport/testing" };
declare namespace _sealane_wire {
  export {
    CERTIFICATE_BYTES_MAX$2 as CERTIFICATE_BYTES_MAX,
    ELECTION_PRE_VOTE,
    ELECTION_REGULAR,
    ENTRIES_DIGEST_BYTES,
    ERROR_CODES,
    FORWARDED_PATH_BYTES_MAX,
    FRAME_CHANNEL,
    FRAME_CONSENSUS,
    FRAME_FORWARDED,
    FRAME_HEADER_BYTES,
    HANDSHAKE_ID_BYTES,
    HANDSHAKE_NONCE_BYTES,
    HISTORY_PAGE_ITEMS_MAX,
    KEY_SHARE_BYTES,
    LEDGER_SECRETS_MAX,
    NODE_ID_BYTES,
    NodeId,
    PUBLIC_PREFIX,
    RECORD_TRAILER_BYTES,
    Reader$2 as Reader,
    SHOWN_ENTRY_BYTES_MAX,
    Seqno,
    V1_FIELD_BYTES_MAX,
    VIEW_MAX,
    View,
    WireError,
    Writer,
    ballotBytes,
    base64,
    concatBytes,
    consensusHeaderBytes,
    decodeConsensus,
    decodeForwardedHeader,
    decodeForwardedRequest,
    decodeForwardedResponse,
    decodeHandshake,
    decodeHandshakeV1,
    decodeRecordTrailer,
    encodeConfirm,
    encodeConsensus,
    encodeFinalUnsigned,
    encodeForwardedHeader,
    encodeForwardedRequest,
    encodeForwardedResponse,
    encodeFrameHeader,
    encodeHandshakeV1,
    encodeInitUnsigned,
    encodeRecordTrailer,
    encodeResponseUnsigned,
    equalBytes,
    formatAddress,
    formatTxId,
    forwardedHeaderBytes,
    fromBase64,
    fromHex,
    fromUtf8,
    hex,
    nodeIdBytes,
    nodeIdFromBytes,
    parseAddress,
    parseBallot,
    parseBallotAnswer,
    parseEntriesPage,
    parseErrorAnswer,
    parseFrameHead,
    parseHistoricalEntry,
    parseJoinRequest,
    parseJoinResponse,
    parseJson,
    parseKeyHistoryPage,
    parseNetworkState,
    parseNodeAddresses,
    parseNodeId,
    parseNodeState,
    parseRecordAnswer,
    parseTxId,
    parseTxStatusResponse,
    parseWriteAnswer,
    seqno,
    type Address,
    type AppendEntries,
    type AppendEntriesResponse,
    type Ballot,
    type BallotAnswer,
    type ChannelConfirm,
    type ChannelFinal,
    type ChannelFinalV1,
    type ChannelInit,
    type ChannelInitFields,
    type ChannelInitV1,
    type ChannelResponse,
    type ChannelResponseFields,
    type ChannelResponseV1,
    type ChannelState,
    type ConsensusMessage,
    type DecodedConsensus,
    type ElectionType,
    type EntriesPage,
    type ErrorAnswer,
    type ErrorCode,
    type ForwardedHeader,
    type ForwardedRequest,
    type ForwardedResponse,
    type FrameHead,
    type FrameType,
    type GovernanceAction,
    type HandshakeMessage,
    type HandshakeMessageV1,
    type HistoricalEntry,
    type JoinRequest,
    type JoinResponse,
    type JoinedNetwork,
    type KeyHistoryPage,
    type LayoutOptions,
    type MapWrites,
    type NetworkNode,
    type NetworkState,
    type NodeAction,
    type NodeAddresses,
    type NodeState,
    type ProposeRequestVote,
    type RecordAnswer,
    type RecordTrailer,
    type RequestVote,
    type RequestVoteResponse,
    type TxId,
    type TxStatus$2 as TxStatus,
    type TxStatusResponse,
    type WireErrorCode,
    type WriteAnswer,
    type WriteSet,
    utf8,
    view,
  };
}
export { _sealane_wire as "@sealane/wire" };

// packages/channel
declare class Channel {
  readonly peer: NodeId;
  readonly version: ChannelVersionNumber;
  constructor(options: ChannelOptions);
  get state(): ChannelStateName;
  get isOpen(): boolean;
  get isInExchange(): boolean;
  get sent(): number;
  get received(): number;
  get recordsLeft(): number;
  get lastError(): ChannelErrorCode | undefined;
  get exchanges(): number;
  get lastActivityMs(): number | undefined;
  keyAgeMs(nowMs: number): number | undefined;
  describe(nowMs: number): ChannelState;
  initiate(nowMs: number): void;
  handleFrame(payload: Uint8Array, nowMs: number): boolean;
  handleTick(nowMs: number): void;
  seal(header: Uint8Array, nowMs: number): Uint8Array | undefined;
  sealEncrypted(header: Uint8Array, plaintext: Uint8Array, nowMs: number): Uint8Array | "queued" | "refused";
  open(frameType: typeof FRAME_CONSENSUS | typeof FRAME_FORWARDED, headerBytes: number, payload: Uint8Array, nowMs: number): OpenedRecord | undefined;
  pollOutput(): ChannelOutput;
  close(): void;
}
type ChannelErrorCode = HandshakeErrorCode | RecordErrorCode | TimeoutCode;
interface ChannelLimits {
  readonly rekeyAtRecords: number;
  readonly rekeyAtAgeMs: number;
  readonly recordsMax: number;
  readonly failedOpensMax: number;
  readonly queuedForwardedMax: number;
  readonly handshakeTimeoutMs: number;
  readonly oldReceiveKeyMs: number;
  readonly pendingHandshakesMax: number;
  readonly attemptsPerSecond: number;
  readonly attemptsBurst: number;
  readonly backoffMsMin: number;
  readonly backoffMsMax: number;
}
interface ChannelOptions {
  readonly suite: CryptoSuite;
  readonly version: ChannelVersionNumber;
  readonly self: ChannelSelf;
  readonly peer: NodeId;
  readonly trust: ChannelTrust;
  readonly limits?: Partial<ChannelLimits>;
  readonly cache?: EndorsementCache;
}
type ChannelOutput = {
  readonly type: "transmit";
  readonly frameType: FrameType;
  readonly parts: readonly Uint8Array[];
} | {
  readonly type: "established";
  readonly rekeyed: boolean;
} | {
  readonly type: "rejected";
  readonly code: ChannelErrorCode;
  readonly frameType: FrameType;
} | {
  readonly type: "exchange";
  readonly step: ExchangeStep;
} | {
  readonly type: "wait";
  readonly untilMs: number;
} | {
  readonly type: "idle";
};
interface ChannelSelf {
  readonly id: NodeId;
  readonly keyPair: KeyPair;
  readonly certificate: Uint8Array;
}
type ChannelStateName = ChannelState["state"];
interface ChannelTrust {
  readonly serviceCertificate: Uint8Array;
  readonly trusted: (id: NodeId) => boolean;
  readonly nowMs?: () => number;
  readonly curves?: readonly Curve[];
}
type ChannelVersionNumber = 1 | 2;
declare const DEFAULT_LIMITS: ChannelLimits;
type ExchangeStep = "init-sent" | "init-received" | "response-sent" | "response-received" | "final-sent" | "final-received" | "confirm-sent" | "confirm-received";
declare const FAILED_OPENS_MAX: number;
type HandshakeErrorCode = "truncated" | "trailing" | "too-large" | "out-of-range" | "malformed" | "unknown-kind" | "wrong-version" | "wrong-receiver" | "own-id" | "wrong-sender" | "untrusted" | "replayed-init" | "no-attempt" | "unknown-handshake" | "rate-limited" | "anchor-not-self-signed" | `certificate-${CertificateErrorCode}` | "identity-mismatch" | "bad-share" | "signature-length" | "bad-signature" | "collision";
interface OpenedRecord {
  readonly header: Uint8Array;
  readonly plaintext: Uint8Array;
  readonly rest: Uint8Array;
}
declare const RECORDS_MAX = 23726566;
type RecordErrorCode = "truncated-record" | "no-keys" | "unknown-key" | "replayed-counter" | "counter-too-high" | "bad-tag";
type TimeoutCode = "response-timeout" | "final-timeout" | "record-timeout";

// packages/client
declare const ATTEMPT_TIMEOUT_MS_DEFAULT = 15000;
declare const BACKOFF_MS_MAX = 2000;
declare const BACKOFF_MS_MIN = 50;
interface CallOptions {
  readonly signal?: AbortSignal | undefined;
  readonly timeoutMs?: number | undefined;
}
interface Client {
  put(key: string, value: unknown, options?: PutOptions): Promise<PutAnswer>;
  get(key: string, options?: GetOptions): Promise<RecordAnswer>;
  status(txId: string, options?: CallOptions): Promise<TxStatus$2>;
  waitForCommit(txId: string, options?: CallOptions): Promise<void>;
  receipt(txId: string, options: ReceiptOptions): Promise<VerifiedReceipt>;
  history(key: string, options?: RangeOptions): AsyncGenerator<RecordChange, void, undefined>;
  entries(options?: RangeOptions): AsyncGenerator<HistoricalEntry, void, undefined>;
  entry(txId: string, options?: CallOptions): Promise<HistoricalEntry>;
  state(options?: CallOptions): Promise<NodeState>;
  network(options?: CallOptions): Promise<NetworkState>;
  ballot(ballot: Ballot, options?: CallOptions): Promise<BallotAnswer>;
}
declare class ClientError extends Error {
  readonly name = "ClientError";
  readonly code: ClientErrorCode;
  readonly retryable: boolean;
  readonly status: number | undefined;
  readonly txId: string | undefined;
  constructor(code: ClientErrorCode, message: string, details: ClientErrorDetails);
}
type ClientErrorCode = ErrorCode | "unreachable" | "bad-answer" | "bad-receipt" | "untrusted" | "aborted";
interface ClientErrorDetails extends ErrorOptions {
  readonly retryable: boolean;
  readonly status?: number | undefined;
  readonly txId?: string | undefined;
}
interface ClientOptions {
  readonly urls: readonly string[];
  readonly fetch: Fetch;
  readonly timeoutMs?: number;
  readonly attemptTimeoutMs?: number;
  readonly isFatal?: (error: unknown) => boolean;
  readonly follow?: boolean;
  readonly random?: () => number;
  readonly clock?: Clock;
}
interface Clock {
  nowMs(): number;
  after(ms: number, callback: () => void): () => void;
}
type Fetch = (url: string, init: FetchInit) => Promise<FetchAnswer>;
interface FetchAnswer {
  readonly status: number;
  text(): Promise<string>;
  arrayBuffer?(): Promise<ArrayBuffer>;
}
interface FetchInit {
  readonly method: string;
  readonly headers: Record<string, string>;
  readonly body?: string;
  readonly signal: AbortSignal;
  readonly redirect: "error";
}
interface GetOptions extends CallOptions {
  readonly consistency?: "linearizable" | "serializable" | undefined;
}
interface PutAnswer {
  readonly txId: string;
  readonly status: "committed" | "pending";
  readonly created: boolean;
}
interface PutOptions extends CallOptions {
  readonly commit?: "committed" | "async" | undefined;
}
interface RangeOptions extends CallOptions {
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  readonly newestFirst?: boolean | undefined;
  readonly watch?: boolean | undefined;
  readonly pageSize?: number | undefined;
}
interface ReceiptChecks {
  readonly serviceCertificate: string;
  readonly claims?: Uint8Array | undefined;
  readonly crypto?: ReceiptCrypto | undefined;
}
type ReceiptForm = "json" | "cose";
interface ReceiptOptions extends CallOptions, ReceiptChecks {
  readonly form?: ReceiptForm | undefined;
}
type RecordChange = KeyHistoryPage["changes"][number];
declare const TIMEOUT_MS_DEFAULT = 30000;
declare const URLS_MAX = 64;
interface VerifiedReceipt {
  readonly receipt: Uint8Array;
  readonly facts: ReceiptFacts;
}
declare function createClient(options: ClientOptions): Client;
declare function isRecordKey(text: string): boolean;

// packages/consensus
interface Configuration {
  readonly seqno: Seqno;
  readonly nodes: readonly NodeId[];
}
type Durability = "ephemeral" | "durable";
interface Entry {
  readonly seqno: Seqno;
  readonly view: View;
  readonly signature: boolean;
  readonly bytes: number;
  readonly configuration?: readonly NodeId[];
  readonly retired?: readonly NodeId[];
}
interface HardState {
  readonly view: View;
  readonly votedFor: NodeId | undefined;
}
type Input<E extends Entry = Entry> = {
  readonly type: "tick";
} | {
  readonly type: "message";
  readonly from: NodeId;
  readonly message: ConsensusMessage;
  readonly entries?: readonly E[];
} | {
  readonly type: "replicate";
  readonly view: View;
  readonly entries: readonly E[];
} | {
  readonly type: "flush";
} | {
  readonly type: "persisted";
  readonly token: number;
} | {
  readonly type: "start";
} | {
  readonly type: "join";
  readonly seqno: Seqno;
  readonly view: View;
  readonly viewHistory: readonly ViewStart[];
  readonly configurations?: readonly Configuration[];
} | {
  readonly type: "read";
  readonly token: number;
} | {
  readonly type: "transfer";
  readonly to: NodeId;
} | {
  readonly type: "start-ticking";
};
type Output<E extends Entry = Entry> = {
  readonly type: "append";
  readonly entries: readonly E[];
} | {
  readonly type: "rollback";
  readonly to: Seqno;
} | {
  readonly type: "persist";
  readonly token: number;
  readonly hardState?: HardState;
} | {
  readonly type: "commit";
  readonly seqno: Seqno;
} | {
  readonly type: "role";
  readonly role: Role;
  readonly view: View;
  readonly primary: NodeId | undefined;
} | {
  readonly type: "cleanup-retired";
  readonly nodes: readonly NodeId[];
} | {
  readonly type: "peers";
  readonly nodes: readonly NodeId[];
} | {
  readonly type: "send";
  readonly to: NodeId;
  readonly message: ConsensusMessage;
} | {
  readonly type: "read-ready";
  readonly token: number;
  readonly seqno: Seqno;
} | {
  readonly type: "read-refused";
  readonly token: number;
  readonly reason: ReadRefusal;
} | {
  readonly type: "transfer";
  readonly to: NodeId;
  readonly outcome: TransferOutcome;
} | {
  readonly type: "wait";
  readonly untilMs: number;
};
interface OwnRetirement {
  readonly removedSeqno: Seqno;
  readonly signedSeqno: Seqno | undefined;
  readonly phase: RetirementPhase;
}
interface PeerProgress {
  sentSeqno: Seqno;
  matchSeqno: Seqno;
  lastAckMs: number;
}
interface PeerState extends Readonly<PeerProgress> {
  readonly node: NodeId;
}
type ReadRefusal = "not-primary" | "primary-changed" | "too-many";
interface ReplayOptions {
  readonly id: NodeId;
  readonly hardState: HardState;
  readonly commitSeqno: Seqno;
  readonly entries: Iterable<Entry>;
  readonly base?: RestoredState;
}
declare class Replica<E extends Entry = Entry> {
  constructor(options: ReplicaOptions);
  get id(): NodeId;
  get view(): View;
  get votedFor(): NodeId | undefined;
  get role(): Role;
  get primary(): NodeId | undefined;
  get ticking(): boolean;
  get lastSeqno(): Seqno;
  get commitSeqno(): Seqno;
  get lastCommittableSeqno(): Seqno;
  get committableSeqnos(): readonly Seqno[];
  get durableSeqno(): Seqno;
  get viewHistory(): readonly ViewStart[];
  get configurations(): readonly Configuration[];
  get activeNodes(): readonly NodeId[];
  get retirementPhase(): RetirementPhase | undefined;
  get removedNodes(): readonly NodeId[];
  get shouldSign(): boolean;
  get transferringTo(): NodeId | undefined;
  get atCapacity(): boolean;
  get peers(): readonly PeerState[];
  viewAt(at: Seqno): View;
  status(txId: TxId): TxStatus;
  handle(input: Input<E>, nowMs: number): void;
  pollOutput(): Output<E> | undefined;
}
interface ReplicaOptions {
  readonly id: NodeId;
  readonly random: (max: number) => number;
  readonly durability: Durability;
  readonly electionTimeoutMs?: number;
  readonly heartbeatMs?: number;
  readonly preVote?: boolean;
  readonly eagerSend?: boolean;
  readonly tellRetired?: boolean;
  readonly uncommittedMax?: number;
  readonly messageBytesMax?: number;
  readonly inFlightBytesMax?: number;
  readonly leaderStickiness?: boolean;
  readonly readLease?: {
    readonly clockDriftMax: number;
    readonly clockStepMs?: number;
  };
  readonly restored?: RestoredState;
  readonly nowMs?: number;
}
interface RestoredState {
  readonly hardState: HardState;
  readonly viewHistory: readonly ViewStart[];
  readonly lastSeqno: Seqno;
  readonly commitSeqno: Seqno;
  readonly signatures: readonly Seqno[];
  readonly configurations: readonly Configuration[];
  readonly removed?: readonly NodeId[];
  readonly retirements?: readonly {
    readonly seqno: Seqno;
    readonly nodes: readonly NodeId[];
  }[];
  readonly retirement?: OwnRetirement;
  readonly entryBytes?: readonly number[];
}
type RetirementPhase = "ordered" | "signed" | "completed" | "retired-committed";
type Role = "none" | "backup" | "pre-vote-candidate" | "candidate" | "primary";
type TransferOutcome = "completed" | "another-elected" | "timed-out" | "not-primary" | "is-primary" | "not-a-member" | "in-progress" | "lease";
type TxStatus = "unknown" | "pending" | "committed" | "invalid";
interface ViewStart {
  readonly view: View;
  readonly seqno: Seqno;
}
declare function replayLog({ id, hardState, commitSeqno, entries, base }: ReplayOptions): RestoredState;

// packages/crypto
declare const AEAD_KEY_BYTES = 32;
declare const AEAD_NONCE_BYTES_MAX = 128;
declare const AEAD_NONCE_BYTES_MIN = 8;
declare const AEAD_TAG_BYTES = 16;
interface AeadKey {
  seal(nonce: Uint8Array, aad: Uint8Array, plaintext: Uint8Array): SealedBytes;
  open(nonce: Uint8Array, aad: Uint8Array, ciphertext: Uint8Array, tag: Uint8Array): Uint8Array | undefined;
}
interface AuthorityReference {
  readonly keyId: Uint8Array | undefined;
  readonly issuerDers: readonly Uint8Array[] | undefined;
  readonly serialNumber: Uint8Array | undefined;
}
declare const CERTIFICATE_BYTES_MAX = 8192;
interface Certificate {
  readonly der: Uint8Array;
  readonly tbs: Uint8Array;
  readonly signature: Uint8Array;
  readonly signatureHash: HashName;
  readonly serialNumber: Uint8Array;
  readonly publicKey: PublicKey;
  readonly subject: string;
  readonly issuer: string;
  readonly subjectDer: Uint8Array;
  readonly issuerDer: Uint8Array;
  readonly notBefore: Date;
  readonly notAfter: Date;
  readonly isCa: boolean;
  readonly keyUsage: readonly KeyUsageName[] | undefined;
  readonly extendedKeyUsage: readonly string[] | undefined;
  readonly hosts: readonly string[];
  readonly subjectKeyId: Uint8Array | undefined;
  readonly authority: AuthorityReference;
  readonly extensions: readonly CertificateExtension[];
}
declare class CertificateError extends Error {
  readonly name = "CertificateError";
  readonly code: CertificateErrorCode;
  constructor(code: CertificateErrorCode, options?: ErrorOptions);
}
type CertificateErrorCode = "too-large" | "malformed" | "not-canonical" | "unsupported-version" | "unsupported-algorithm" | "unsupported-curve" | "bad-public-key" | "bad-validity" | "duplicate-extension" | "bad-extension" | "unknown-critical-extension" | "anchor-not-ca" | "not-end-entity" | "wrong-usage" | "issuer-mismatch" | "authority-key-mismatch" | "bad-signature" | "not-yet-valid" | "expired";
interface CertificateExtension {
  readonly oid: string;
  readonly critical: boolean;
  readonly known: boolean;
}
interface CertificateTimes {
  readonly notBefore: Date;
  readonly notAfter: Date;
}
declare class CryptoError extends Error {
  readonly name = "CryptoError";
  readonly code: CryptoErrorCode;
  constructor(code: CryptoErrorCode, what: string);
}
type CryptoErrorCode = "malformed" | "not-canonical" | "unsupported-algorithm" | "unsupported-curve" | "bad-point" | "bad-scalar" | "key-mismatch" | "bad-signature";
interface CryptoSuite {
  readonly name: string;
  randomBytes(length: number): Uint8Array;
  sha256(...parts: readonly Uint8Array[]): Uint8Array;
  sha384(...parts: readonly Uint8Array[]): Uint8Array;
  hmacSha256(key: Uint8Array, message: Uint8Array): Uint8Array;
  hkdfExtract(hash: HashName, salt: Uint8Array, inputKeyMaterial: Uint8Array): Uint8Array;
  hkdfExpand(hash: HashName, pseudorandomKey: Uint8Array, info: Uint8Array, length: number): Uint8Array;
  generateKeyPair(curve: Curve): KeyPair;
  importPrivateKey(pkcs8: Uint8Array): KeyPair;
  exportPrivateKey(key: PrivateKey): Uint8Array;
  importPublicKey(spki: Uint8Array): PublicKey;
  importPoint(curve: Curve, point: Uint8Array): PublicKey;
  sign(key: PrivateKey, message: Uint8Array, hash?: HashName): Uint8Array;
  verify(key: PublicKey, message: Uint8Array, signature: Uint8Array, hash?: HashName): boolean;
  agree(own: PrivateKey, peer: PublicKey): Uint8Array;
  aead(key: Uint8Array): AeadKey;
  wipe(secret: Uint8Array | PrivateKey | AeadKey): void;
  equal(a: Uint8Array, b: Uint8Array): boolean;
}
type Curve = "P-384" | "P-256";
interface EndorseOptions extends SubjectOptions {
  readonly publicKey: PublicKey;
}
declare class EndorsementCache {
  constructor(entriesMax?: number);
  get size(): number;
  get(suite: CryptoSuite, leafDer: Uint8Array, serviceDer: Uint8Array): VerifiedPair | undefined;
  add(suite: CryptoSuite, leafDer: Uint8Array, serviceDer: Uint8Array, pair: VerifiedPair): void;
  anchor(suite: CryptoSuite, serviceDer: Uint8Array): Certificate;
  clear(): void;
}
interface EndorsementOptions {
  readonly nowMs?: number;
  readonly curves?: readonly Curve[];
  readonly cache?: EndorsementCache;
}
type HashName = "SHA-256" | "SHA-384";
interface KeyPair {
  readonly privateKey: PrivateKey;
  readonly publicKey: PublicKey;
}
type KeyUsageName = keyof typeof $peculiarasn1x509.KeyUsageFlags;
interface KeyWrapping {
  generateKeyPair(): WrappingKeyPair;
  wrap(publicKey: string, secret: Uint8Array): Uint8Array;
  unwrap(privateKey: Uint8Array, wrapped: Uint8Array): Uint8Array | undefined;
}
interface PrivateKey {
  readonly type: "private";
  readonly curve: Curve;
}
interface PublicKey {
  readonly type: "public";
  readonly curve: Curve;
  readonly spki: Uint8Array;
  readonly point: Uint8Array;
}
declare const RANDOM_BYTES_MAX = 65536;
interface SealedBytes {
  readonly ciphertext: Uint8Array;
  readonly tag: Uint8Array;
}
interface ServiceIdentity {
  readonly keyPair: KeyPair;
  readonly certificate: Uint8Array;
}
interface ServiceOptions extends CertificateTimes {
  readonly name: string;
  readonly curve?: Curve;
  readonly pathLength?: number;
}
interface SubjectOptions extends CertificateTimes {
  readonly name: string;
  readonly hosts: readonly string[];
}
interface VerifiedPair {
  readonly leaf: Certificate;
  readonly service: Certificate;
}
type Verifier = Pick<CryptoSuite, "sha256" | "importPublicKey" | "verify">;
declare const WRAPPED_SECRET_BYTES_MAX: number;
interface WrappingKeyPair {
  readonly publicKey: string;
  readonly privateKey: Uint8Array;
}
declare function createSelfSigned(suite: CryptoSuite, keyPair: KeyPair, options: SubjectOptions): Uint8Array;
declare function createServiceIdentity(suite: CryptoSuite, options: ServiceOptions): ServiceIdentity;
declare function cryptoSuiteConformance(suite: CryptoSuite, reference?: CryptoSuite): void;
declare function endorse(suite: CryptoSuite, service: ServiceIdentity, options: EndorseOptions): Uint8Array;
declare function endorseService(suite: CryptoSuite, service: ServiceIdentity, former: Uint8Array, options: CertificateTimes & {
  readonly pathLength: number;
}): Uint8Array;
declare const nativeKeyWrapping: KeyWrapping;
declare const nativeSuite: CryptoSuite;
declare const nobleSuite: CryptoSuite;
declare const nobleVerifier: Verifier;
declare function parseCertificate(suite: CryptoSuite, der: Uint8Array): Certificate;
declare function pemDecode(label: string, text: string): Uint8Array;
declare function pemEncode(label: string, der: Uint8Array): string;
declare function signatureFromDer(der: Uint8Array, curve: Curve): Uint8Array;
declare function signatureToDer(raw: Uint8Array): Uint8Array;
declare function simulatedKeyWrapping(randomBytes: (length: number) => Uint8Array): KeyWrapping;
declare function simulatedSuite(randomBytes: (length: number) => Uint8Array): CryptoSuite;
declare function spkiHash(suite: CryptoSuite, spki: Uint8Array): string;
declare function verifyEndorsement(suite: CryptoSuite, leafDer: Uint8Array, serviceDer: Uint8Array, options?: EndorsementOptions): Certificate;
declare function withRandom(suite: CryptoSuite, randomBytes: (length: number) => Uint8Array): CryptoSuite;

// packages/kv
interface ByteReader {
  get(map: string, key: Uint8Array): Uint8Array | undefined;
  has(map: string, key: Uint8Array): boolean;
  versionOf(map: string, key: Uint8Array): TxId | undefined;
  size(map: string): number;
  entries(map: string): Iterable<[
    key: Uint8Array,
    value: Uint8Array
  ]>;
}
interface ByteWriter extends ByteReader {
  put(map: string, key: Uint8Array, value: Uint8Array): void;
  remove(map: string, key: Uint8Array): boolean;
  clear(map: string): void;
}
interface Codec<T> {
  encode(value: T): Uint8Array;
  decode(bytes: Uint8Array): T;
}
interface CommittedMap {
  readonly name: string;
  readonly changedAt: number;
  readonly entries: Iterable<{
    readonly key: Uint8Array;
    readonly value: Uint8Array;
    readonly writtenAt: number;
  }>;
}
declare const JSON_DEPTH_MAX = 100;
declare const KEY_BYTES_MAX = 1024;
declare class KvError extends Error {
  readonly name = "KvError";
  readonly code: KvErrorCode;
  constructor(code: KvErrorCode, message: string, options?: ErrorOptions);
}
type KvErrorCode = "bad-seqno" | "bad-write-set" | "out-of-range" | "bad-map-name" | "key-too-large" | "value-too-large" | "transaction-too-large" | "stale-transaction" | "malformed";
declare const MAP_NAME_CHARS_MAX = 256;
interface MapHandle<K, V> {
  readonly name: string;
  readonly key: Codec<K>;
  readonly value: Codec<V>;
}
declare class MapState {
  readonly name: string;
  readonly slots: Map<string, Slot>;
  latestSize: number;
  committedSize: number;
  committedChange: number;
  constructor(name: string);
  push(id: string, value: Uint8Array | undefined, txId: TxId): Version;
}
declare abstract class Reader {
  abstract get(map: string, key: Uint8Array): Uint8Array | undefined;
  abstract versionOf(map: string, key: Uint8Array): TxId | undefined;
  abstract size(map: string): number;
  abstract maps(): string[];
  protected abstract ids(map: string): Iterable<string>;
  has(map: string, key: Uint8Array): boolean;
  entries(map: string): Generator<[
    key: Uint8Array,
    value: Uint8Array
  ], void, undefined>;
  map<K, V>(handle: MapHandle<K, V>): TypedReader<K, V>;
}
interface Slot {
  readonly map: MapState;
  readonly id: string;
  newest: Version | undefined;
  committed: Version | undefined;
}
type StateName = "latest" | "committed";
declare class Store {
  get lastSeqno(): Seqno;
  get committedSeqno(): Seqno;
  begin(): Transaction;
  read(state: StateName): Reader;
  apply(writeSet: WriteSet, txId: TxId): void;
  rollback(to: Seqno): void;
  compact(upTo: Seqno): void;
  committedMaps(): Generator<CommittedMap, void, undefined>;
  install(maps: Iterable<CommittedMap>, at: TxId, viewAt: (seqno: Seqno) => View): void;
}
declare class StoreReader extends Reader {
  constructor(maps: ReadonlyMap<string, MapState>, state: StateName);
  get(map: string, key: Uint8Array): Uint8Array | undefined;
  versionOf(map: string, key: Uint8Array): TxId | undefined;
  size(map: string): number;
  maps(): string[];
  protected ids(map: string): Generator<string, void, undefined>;
}
declare const TRANSACTION_BYTES_MAX: number;
declare class Transaction extends Reader {
  constructor(base: StoreReader, isCurrent: () => boolean);
  put(map: string, key: Uint8Array, value: Uint8Array): void;
  remove(map: string, key: Uint8Array): boolean;
  clear(map: string): void;
  get(map: string, key: Uint8Array): Uint8Array | undefined;
  versionOf(map: string, key: Uint8Array): TxId | undefined;
  size(map: string): number;
  maps(): string[];
  map<K, V>(handle: MapHandle<K, V>): TypedMap<K, V>;
  writeSet(): WriteSet;
  protected ids(map: string): Generator<string, void, undefined>;
}
declare class TypedMap<K, V> extends TypedReader<K, V> {
  constructor(transaction: ByteWriter, handle: MapHandle<K, V>);
  put(key: K, value: V): void;
  delete(key: K): boolean;
  clear(): void;
}
declare class TypedReader<K, V> {
  protected readonly handle: MapHandle<K, V>;
  constructor(reader: ByteReader, handle: MapHandle<K, V>);
  get(key: K): V | undefined;
  has(key: K): boolean;
  versionOf(key: K): TxId | undefined;
  get size(): number;
  entries(): Generator<[
    key: K,
    value: V
  ], void, undefined>;
}
declare const VALUE_BYTES_MAX: number;
interface Version {
  readonly slot: Slot;
  readonly txId: TxId;
  readonly value: Uint8Array | undefined;
  older: Version | undefined;
}
declare function canonicalJson(value: unknown): string;
declare function isPublicMap(name: string): boolean;
declare function json<T>(parse: (value: unknown) => T): Codec<T>;
declare function map<K, V>(name: string, codecs: {
  readonly key: Codec<K>;
  readonly value: Codec<V>;
}): MapHandle<K, V>;
declare const rawBytes: Codec<Uint8Array>;
declare const u64: Codec<number>;
declare const utf8Text: Codec<string>;

// packages/ledger
interface ArchiveOptions {
  readonly suite: CryptoSuite;
  readonly snapshots: string;
  readonly below?: Seqno;
  readonly secrets?: LedgerSecrets;
  readonly serviceCertificate?: string;
  readonly disk?: Disk;
}
interface Archived {
  readonly moved: readonly string[];
  readonly firstSeqno: number;
  readonly snapshot: {
    readonly name: string;
    readonly seqno: number;
  };
}
interface BuiltReceipt {
  readonly transactionId: TxId;
  readonly signatureTxId: TxId;
  readonly leaf: Uint8Array;
  readonly root: Uint8Array;
  readonly json: JsonReceipt;
  readonly cose?: Uint8Array;
}
declare const CHUNK_BYTES_DEFAULT: number;
type CertificateLookup = (node: NodeId) => string | undefined;
type ChainErrorCode = "bad-seqno" | "bad-view" | "root-mismatch" | "bad-tree" | "unknown-node" | "bad-node-id" | "bad-certificate" | "bad-signature" | "bad-kid" | "bad-cose-signature";
declare class Chunk {
  readonly first: number;
  constructor(context: ChunkContext, state: {
    readonly first: number;
    readonly last: number;
    readonly name: string;
    readonly end: number;
    readonly committed: boolean;
    readonly positions?: Positions;
  });
  static create(context: ChunkContext, first: number): Promise<Chunk>;
  get last(): number;
  get name(): string;
  get finished(): boolean;
  get committed(): boolean;
  get path(): string;
  add(bytes: Uint8Array): void;
  write(): Promise<void>;
  sync(): Promise<void>;
  finish(): Promise<void>;
  commit(): Promise<void>;
  truncate(seqno: number): Promise<void>;
  cut(): Promise<void>;
  remove(): Promise<void>;
  close(): Promise<void>;
  positions(from: number, to: number): Promise<Uint8Array>;
  read(from: number, to: number, bytesMax: number): Promise<Uint8Array[]>;
}
interface ChunkContext {
  readonly disk: Disk;
  readonly directory: string;
  readonly stats: {
    syncs: number;
    writes: number;
    directorySyncs: number;
  };
}
interface CoseHeader {
  readonly algorithm: -35 | -7;
  readonly keyId: string;
  readonly issuedAt: number;
  readonly issuer: string;
  readonly subject: string;
  readonly txId: TxId;
}
interface CoseProof {
  readonly writeSetDigest: Uint8Array;
  readonly commitEvidence: string;
  readonly claimsDigest: Uint8Array;
  readonly path: readonly ProofStep[];
}
interface CoseSign1 {
  readonly header: CoseHeader;
  readonly protectedBytes: Uint8Array;
  readonly signature: Uint8Array;
  readonly proof?: CoseProof;
}
interface DecodedEntry {
  readonly seqno: Seqno;
  readonly view: View;
  readonly flags: number;
  readonly entryType: EntryType;
  readonly publicMaps: WriteSet;
  readonly privateMaps: WriteSet | undefined;
  readonly privateDomain: Uint8Array | undefined;
  readonly privateBytes: number;
  readonly writeSet: WriteSet;
  readonly claimsDigest: Uint8Array | undefined;
  readonly commitEvidenceDigest: Uint8Array | undefined;
  readonly writeSetDigest: Uint8Array;
  readonly leaf: Uint8Array;
  readonly isSignature: boolean;
  readonly signature: SignatureRecord | undefined;
  readonly bytes: Uint8Array;
}
interface DecodedSnapshot {
  readonly seqno: Seqno;
  readonly flags: number;
  readonly iv: Uint8Array;
  readonly entryBytes: number;
  readonly digest: Uint8Array;
  readonly leaf: Uint8Array;
  readonly viewHistory: readonly number[];
  readonly publicMaps: readonly SnapshotMap[];
  readonly privateMaps: readonly SnapshotMap[] | undefined;
  readonly privateBytes: number;
  readonly receipt: Uint8Array;
}
type DirectoryErrorCode = "bad-file-name" | "gap" | "bad-positions" | "bad-chunk-end" | "unfinished";
interface Disk {
  makeDirectory(directory: string): Promise<void>;
  list(directory: string): Promise<string[]>;
  open(path: string, mode: "read" | "write" | "create"): Promise<DiskFile>;
  rename(from: string, to: string): Promise<void>;
  remove(path: string): Promise<void>;
  syncDirectory(directory: string): Promise<void>;
}
interface DiskFault {
  readonly operation: keyof Disk | keyof DiskFile;
  readonly code: string;
  readonly after?: number;
  readonly times?: number;
  readonly bytes?: number;
}
interface DiskFile {
  size(): Promise<number>;
  read(position: number, length: number, into?: Uint8Array): Promise<Uint8Array>;
  write(parts: readonly Uint8Array[], position: number): Promise<void>;
  truncate(size: number): Promise<void>;
  sync(): Promise<void>;
  close(): Promise<void>;
}
declare const ENDORSED_CERTIFICATES_TABLE = "public:ccf.gov.nodes.endorsed_certificates";
declare const ENTRY_BYTES_MAX: number;
interface EncodedSnapshot {
  readonly seqno: Seqno;
  readonly bytes: Uint8Array;
  readonly digest: Uint8Array;
}
type EntryErrorCode = "truncated" | "trailing" | "too-large" | "bad-version" | "bad-flags" | "bad-type" | "bad-iv" | "bad-map" | "bad-tag" | "bad-evidence" | "no-secret" | "malformed-signature";
interface EntryHeader {
  readonly flags: number;
  readonly bytes: number;
}
interface EntryInput {
  readonly view: View;
  readonly seqno: Seqno;
  readonly writeSet: WriteSet;
  readonly flags?: number;
  readonly claimsDigest?: Uint8Array;
}
interface EntryReader {
  readonly firstSeqno: Seqno;
  readonly lastSeqno: Seqno;
  readonly committedSeqno: Seqno;
  read(from: Seqno, to: Seqno, bytesMax?: number): Promise<readonly Uint8Array[]>;
}
type EntryType = 0 | 2 | 3 | 4;
declare class EvidenceMaker {
  constructor(suite: CryptoSuite, ledgerSecret: Uint8Array);
  text(txId: TxId): string;
  digest(txId: TxId): Uint8Array;
}
declare const FLAG_CHUNK_ENDS_AFTER = 1;
declare const FLAG_CHUNK_ENDS_BEFORE = 2;
interface FiguresOptions extends Omit<VerifyOptions, "serviceCertificate"> {
  readonly digestOf?: (file: LedgerFile) => Promise<Uint8Array>;
}
type FiguresResult = {
  readonly ok: true;
  readonly figures: LedgerFigures;
} | LedgerRefused;
interface FileFigures {
  readonly name: string;
  readonly size: number;
  readonly sha256: string;
  readonly first_seqno: number;
  readonly last_seqno: number;
  readonly complete: boolean;
  readonly committed: boolean;
  readonly positions_offset: number;
  readonly ends_on_signature: boolean;
}
declare class FileLedger implements LedgerStorage {
  constructor(context: ChunkContext, chunks: Chunk[], queueBytesMax: number, tailBytesMax?: number);
  get firstSeqno(): Seqno;
  get lastSeqno(): Seqno;
  get committedSeqno(): Seqno;
  get stats(): StorageStats;
  startAfter(snapshot: Seqno): void;
  append(entries: readonly StoredEntry[]): void;
  truncate(to: Seqno): void;
  commit(to: Seqno): void;
  flush(): Promise<void>;
  read(from: Seqno, to: Seqno, bytesMax?: number): Promise<Uint8Array[]>;
  close(): Promise<void>;
}
declare const HISTORICAL_SECRET_TABLE = "public:ccf.internal.historical_encrypted_ledger_secret";
interface HistoricalSecret {
  readonly next?: Seqno;
  readonly previous?: {
    readonly encrypted: Uint8Array;
    readonly from: Seqno;
    readonly stored?: Seqno;
  };
}
declare const IV_OFFSET: number;
interface JsonReceipt {
  readonly signature: string;
  readonly proof: readonly ({
    readonly left: string;
  } | {
    readonly right: string;
  })[];
  readonly node_id: string;
  readonly cert: string;
  readonly leaf_components?: {
    readonly write_set_digest: string;
    readonly commit_evidence: string;
    readonly claims_digest?: string;
  };
  readonly leaf?: string;
  readonly service_endorsements?: readonly string[];
  readonly is_signature_transaction?: boolean;
}
interface KeyChange {
  readonly seqno: Seqno;
  readonly view: View;
  readonly value: Uint8Array | undefined;
}
declare class Ledger {
  constructor(options: LedgerOptions);
  get lastSeqno(): Seqno;
  get lastView(): View;
  get firstSeqno(): Seqno;
  get committedSeqno(): Seqno;
  root(): Uint8Array;
  leaf(at: Seqno): Uint8Array;
  viewHistory(to: Seqno): number[];
  append(input: Omit<EntryInput, "seqno">): LedgerEntry;
  appendSignature(input: {
    readonly view: View;
    readonly nodeId: NodeId;
    readonly keyPair: KeyPair;
    readonly certificatePem: string;
    readonly endsChunk?: boolean;
    readonly service?: ServiceSigner;
  }): SignatureEntry;
  appendReplicated(decoded: DecodedEntry): LedgerEntry;
  range(from: Seqno, to: Seqno): Uint8Array[] | undefined;
  digests(from: Seqno, to: Seqno): Uint8Array | undefined;
  viewAt(at: Seqno): View | undefined;
  rollback(to: Seqno): void;
  compact(committed: Seqno): void;
}
interface LedgerBase {
  readonly seqno: Seqno;
  readonly view: View;
  readonly viewHistory: readonly number[];
  readonly tree: Uint8Array;
  readonly leaf: Uint8Array;
}
interface LedgerEntry {
  readonly seqno: Seqno;
  readonly view: View;
  readonly flags: number;
  readonly bytes: Uint8Array;
  readonly digest: Uint8Array;
  readonly leaf: Uint8Array;
  readonly isSignature: boolean;
  readonly committable: boolean;
}
declare class LedgerError extends Error {
  readonly name = "LedgerError";
  readonly code: LedgerErrorCode;
  constructor(code: LedgerErrorCode, message: string, options?: ErrorOptions);
}
type LedgerErrorCode = VerifyErrorCode | StorageErrorCode | ReceiptSourceErrorCode | RecoveryErrorCode;
interface LedgerFigures {
  readonly files: readonly FileFigures[];
  readonly total_bytes: number;
  readonly transactions: number;
  readonly committed_transactions: number;
  readonly entry_types: Readonly<Record<string, number>>;
  readonly transactions_with_private_writes: number;
  readonly views: readonly {
    readonly view: number;
    readonly first_seqno: number;
  }[];
  readonly signatures: number;
  readonly cose_signatures: number;
  readonly last_verified: string | null;
  readonly root_after_all: string;
  readonly distinct_public_tables: number;
  readonly public_state_entries: number;
  readonly public_state_digest: string;
  readonly distinct_private_tables: readonly string[] | null;
  readonly private_state_entries: number | null;
  readonly private_state_digest: string | null;
  readonly public_state: Readonly<Record<string, number>>;
  readonly service_identities: number;
  readonly signature_roots: readonly SignatureFigures[];
  readonly snapshots: readonly SnapshotFigures[];
  readonly base?: {
    readonly seqno: number;
    readonly file: string;
  };
}
interface LedgerFile {
  readonly name: string;
  readonly size: number;
  read(offset: number, length: number, into?: Uint8Array): Promise<Uint8Array>;
}
interface LedgerOptions {
  readonly suite: CryptoSuite;
  readonly secrets: LedgerSecrets;
  readonly nodeCertificate?: CertificateLookup;
  readonly serviceCertificate?: ServiceLookup;
  readonly chunkBytes?: number;
  readonly retainBytes?: number;
  readonly base?: LedgerBase;
}
interface LedgerRefused {
  readonly ok: false;
  readonly at: {
    readonly seqno: Seqno;
    readonly file: string;
    readonly offset: number;
  };
  readonly code: VerifyErrorCode;
  readonly message: string;
}
interface LedgerSecret {
  readonly from: Seqno;
  readonly key: Uint8Array;
}
declare class LedgerSecrets {
  constructor(secrets: readonly LedgerSecret[]);
  keyFor(seqno: Seqno): LedgerSecret;
  keysFor(suite: CryptoSuite, seqno: Seqno): SecretKeys;
  get lastFrom(): Seqno;
  has(from: Seqno): boolean;
  add(secret: LedgerSecret): void;
  remove(from: Seqno): void;
  copy(): LedgerSecrets;
  list(): LedgerSecret[];
}
interface LedgerSource {
  files(): Promise<readonly LedgerFile[]>;
}
interface LedgerStorage extends EntryReader {
  readonly stats: StorageStats;
  startAfter(snapshot: Seqno): void;
  append(entries: readonly StoredEntry[]): void;
  truncate(to: Seqno): void;
  commit(to: Seqno): void;
  flush(): Promise<void>;
  close(): Promise<void>;
}
interface LedgerVerified {
  readonly ok: true;
  readonly entries: number;
  readonly firstSeqno: Seqno;
  readonly base?: {
    readonly seqno: Seqno;
    readonly file: string;
  };
  readonly snapshots: number;
  readonly signatures: number;
  readonly lastSigned?: TxId;
  readonly unsigned: number;
  readonly serviceIdentities: number;
  readonly serviceCertificate?: string;
  readonly root: Uint8Array;
}
declare class MemoryDisk implements Disk {
  readonly log: string[];
  syncLies: boolean;
  beforeSync: () => Promise<void>;
  beforeRead: () => Promise<void>;
  onChange: () => void;
  set fault(fault: DiskFault | undefined);
  crash(random: () => number): MemoryDisk;
  contents(directory?: string): Map<string, Uint8Array>;
  rot(path: string, bit: number): void;
  cut(path: string, size: number): void;
  put(path: string, bytes: Uint8Array): void;
  makeDirectory(): Promise<void>;
  list(directory: string): Promise<string[]>;
  open(path: string, mode: "read" | "write" | "create"): Promise<DiskFile>;
  rename(from: string, to: string): Promise<void>;
  remove(path: string): Promise<void>;
  syncDirectory(): Promise<void>;
}
declare class MerkleTree {
  constructor(suite: TreeSuite);
  get size(): number;
  get first(): number;
  leaf(index: number): Uint8Array;
  append(leaf: Uint8Array): void;
  root(size?: number): Uint8Array;
  rootPreimage(size?: number): Uint8Array;
  path(index: number, size?: number): ProofStep[];
  rollback(size: number): void;
  flush(first: number): void;
  serialise(first?: number, size?: number): Uint8Array;
  static deserialise(suite: TreeSuite, bytes: Uint8Array): MerkleTree;
}
declare const NODES_INFO_TABLE = "public:ccf.gov.nodes.info";
interface NewSecret {
  readonly key: Uint8Array;
  readonly from?: Seqno;
  readonly previous?: {
    readonly key: Uint8Array;
    readonly from: Seqno;
    readonly stored: Seqno;
  };
}
interface OpenLedgerOptions {
  readonly durable?: Seqno;
  readonly isIntact?: (entry: Uint8Array) => boolean;
  readonly snapshot?: Seqno;
  readonly queueBytesMax?: number;
  readonly tailBytesMax?: number;
}
interface OpenedLedger {
  readonly storage: FileLedger;
  readonly repairedBytes: number;
  readonly entries: AsyncIterable<Uint8Array>;
  entriesFrom(from: Seqno): AsyncIterable<Uint8Array>;
}
declare const PUBLIC_LENGTH_OFFSET: number;
interface PlacedEntry {
  readonly seqno: number;
  readonly file: string;
  readonly offset: number;
  readonly bytes: Uint8Array;
}
declare class Positions {
  get count(): number;
  push(offset: number): void;
  at(index: number): number;
  truncate(count: number): void;
  encode(index?: number, count?: number): Uint8Array;
  static decode(bytes: Uint8Array): Positions;
}
type ProofStep = {
  readonly left: Uint8Array;
} | {
  readonly right: Uint8Array;
};
interface QueryOptions {
  readonly suite: CryptoSuite;
  readonly secrets?: LedgerSecrets;
  readonly signal?: AbortSignal;
}
declare const RECEIPT_BYTES_MAX = 131072;
declare const RECOVERY_SHARES_TABLE = "public:ccf.internal.recovery_shares";
interface RangeOptions$2 extends QueryOptions {
  readonly from?: Seqno;
  readonly to?: Seqno;
  readonly newestFirst?: boolean;
  readonly batchBytes?: number;
}
interface ReceiptCrypto {
  sha256(bytes: Uint8Array): Promise<Uint8Array> | Uint8Array;
  verify(key: VerifyingKey, hash: "SHA-256" | "SHA-384", message: Uint8Array, signature: Uint8Array): Promise<boolean> | boolean;
}
declare class ReceiptError extends Error {
  readonly name = "ReceiptError";
  readonly code: ReceiptErrorCode;
  readonly steps: readonly ReceiptStep[];
  constructor(code: ReceiptErrorCode, message: string, steps?: readonly ReceiptStep[]);
}
type ReceiptErrorCode = "too-large" | "malformed" | "bad-evidence" | "claims-mismatch" | "bad-certificate" | "bad-service-certificate" | "node-id-mismatch" | "bad-signature" | "not-endorsed" | "other-service" | "out-of-order";
interface ReceiptFacts {
  readonly form: "json" | "cose";
  readonly transactionId?: TxId;
  readonly writeSetDigest?: Uint8Array;
  readonly claimsDigest?: Uint8Array;
  readonly leaf: Uint8Array;
  readonly root: Uint8Array;
  readonly nodeId?: string;
  readonly signature?: {
    readonly txId: TxId;
    readonly issuer: string;
    readonly subject: string;
    readonly issuedAt: number;
  };
  readonly serviceId: string;
  readonly steps: readonly ReceiptStep[];
}
interface ReceiptOptions$2 {
  readonly suite: CryptoSuite;
  readonly secrets?: LedgerSecrets;
  readonly claims?: Uint8Array;
  readonly serviceEndorsements?: readonly string[];
}
type ReceiptSourceErrorCode = "not-found" | "not-committed" | "not-signed" | "claims-mismatch";
type ReceiptStep = {
  readonly type: "evidence";
  readonly text: string;
  readonly digest: Uint8Array;
} | {
  readonly type: "claims";
  readonly digest: Uint8Array;
} | {
  readonly type: "leaf";
  readonly digest: Uint8Array;
} | {
  readonly type: "fold";
  readonly side: "left" | "right";
  readonly left: Uint8Array;
  readonly right: Uint8Array;
  readonly node: Uint8Array;
} | {
  readonly type: "signature";
  readonly by: "node" | "service";
  readonly root: Uint8Array;
  readonly keyId: string;
} | {
  readonly type: "endorsement";
  readonly keyId: string;
  readonly issuerKeyId: string;
};
interface RecoveredSecrets {
  readonly secrets: readonly LedgerSecret[];
  readonly openFrom?: Seqno;
}
type RecoveryErrorCode = "no-shares" | "bad-share" | "bad-recovery";
interface RecoveryRecords {
  readonly shares: RecoveryShares;
  readonly historical: ReadonlyMap<Seqno, HistoricalSecret>;
}
interface RecoveryShares {
  readonly wrapped: Uint8Array;
  readonly encryptedShares: ReadonlyMap<string, Uint8Array>;
  readonly previousStored?: Seqno;
}
declare const SERVICE_INFO_TABLE = "public:ccf.gov.service.info";
declare const SINGLE_KEY: Uint8Array<ArrayBuffer>;
declare const SNAPSHOT_EVIDENCE_TABLE = "public:ccf.internal.snapshot_evidence";
declare const SNAPSHOT_FILE_BYTES_MAX: number;
interface SecretKeys {
  readonly aead: AeadKey;
  readonly evidence: EvidenceMaker;
}
type ServiceLookup = () => string | undefined;
interface ServiceSigner {
  readonly keyPair: KeyPair;
  readonly issuer: string;
  readonly subject: string;
  readonly issuedAt: number;
}
interface ShareHolders {
  readonly keys: ReadonlyMap<string, string>;
  readonly threshold: number;
}
type Shown = string | {
  readonly hex: string;
};
interface ShownMap {
  readonly name: string;
  readonly writes: readonly {
    readonly key: Shown;
    readonly value: Shown;
  }[];
  readonly removes: readonly Shown[];
}
declare class SignatureChecker {
  readonly endorsements: EndorsementCache;
  constructor(suite: CryptoSuite);
  check(record: SignatureRecord, at: {
    readonly seqno: Seqno;
    readonly view: View;
  }, tree: MerkleTree, certificateOf: CertificateLookup, serviceCertificate: ServiceLookup): void;
  checkRoot(record: SignatureRecord, at: {
    readonly seqno: Seqno;
    readonly view: View;
  }, tree: MerkleTree): Uint8Array;
  keyOf(pem: string): {
    readonly key: PublicKey;
    readonly id: string;
    readonly der: Uint8Array;
  };
}
interface SignatureEntry extends LedgerEntry {
  readonly writeSet: WriteSet;
}
interface SignatureFigures {
  readonly seqno: number;
  readonly view: number;
  readonly root: string;
  readonly node: string;
  readonly cose: boolean;
  readonly tree_first_leaf: number;
  readonly tree_leaves: number;
  readonly tree_extra_hashes: number;
}
interface SignatureRecord {
  readonly node: NodeId;
  readonly seqno: Seqno;
  readonly view: View;
  readonly root: Uint8Array;
  readonly sig: Uint8Array;
  readonly cert?: string;
  readonly tree: Uint8Array;
  readonly cose?: CoseSign1;
}
declare class SnapshotDirectory {
  private constructor();
  static open(directory: string, disk?: Disk): Promise<SnapshotDirectory>;
  list(): Promise<SnapshotName[]>;
  write({ seqno: at, bytes }: Pick<EncodedSnapshot, "seqno" | "bytes">, evidenceSeqno: Seqno): Promise<void>;
  commit(at: Seqno, evidenceSeqno: Seqno, receipt: Uint8Array): Promise<string>;
  store(at: Seqno, evidenceSeqno: Seqno, file: Uint8Array): Promise<string>;
  size(name: string): Promise<number>;
  pieces(name: string, position: number, length: number): AsyncGenerator<Uint8Array, void, undefined>;
  read(name: string): Promise<Uint8Array>;
  newest<T>(use: (file: Uint8Array, name: SnapshotName) => Promise<T>, range?: {
    readonly from: number;
    readonly to: number;
  }): Promise<{
    readonly found: T | undefined;
    readonly unusable: readonly UnusableSnapshot[];
  }>;
  remove(name: string): Promise<void>;
  prune(keep: number): Promise<string[]>;
}
interface SnapshotEntry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly writtenAt: number;
}
type SnapshotErrorCode = "bad-snapshot" | "no-snapshot";
interface SnapshotFigures {
  readonly name: string;
  readonly size: number;
  readonly sha256: string;
  readonly seqno: number;
  readonly evidence_seqno: number;
  readonly entry_size: number;
  readonly iv: string;
  readonly flags: number;
  readonly snapshot_digest: string;
  readonly receipt_claims_digest: string;
  readonly public_tables: number;
  readonly public_entries: number;
  readonly private_plain_bytes: number;
  readonly hash_at_snapshot: string;
  readonly view_history: readonly number[];
  readonly receipt_keys: readonly string[];
  readonly receipt_node: string;
  readonly receipt_root: string;
}
interface SnapshotInput {
  readonly seqno: Seqno;
  readonly leaf: Uint8Array;
  readonly viewHistory: readonly number[];
  readonly maps: Iterable<SnapshotMapState>;
}
interface SnapshotMap {
  readonly name: string;
  readonly changedAt: number;
  readonly entries: readonly SnapshotEntry[];
}
interface SnapshotMapState {
  readonly name: string;
  readonly changedAt: number;
  readonly entries: Iterable<SnapshotEntry>;
}
interface SnapshotName {
  readonly name: string;
  readonly seqno: number;
  readonly evidenceSeqno: number;
  readonly committed: boolean;
}
interface SourceReceiptOptions extends ReceiptOptions$2 {
  readonly committed?: Seqno;
}
type StorageErrorCode = "storage-failed" | "corrupt" | "queue-full" | "committed" | "not-found" | "chunk-full" | "closed";
interface StorageStats {
  readonly syncs: number;
  readonly directorySyncs: number;
  readonly writes: number;
  readonly groups: number;
  readonly tailReads: number;
}
interface StoredEntry {
  readonly seqno: Seqno;
  readonly flags: number;
  readonly committable: boolean;
  readonly bytes: Uint8Array;
}
interface SubtleLike<Key = unknown> {
  digest(algorithm: string, data: Uint8Array<ArrayBuffer>): Promise<ArrayBuffer>;
  importKey(format: "spki", data: Uint8Array<ArrayBuffer>, algorithm: {
    name: string;
    namedCurve: string;
  }, extractable: boolean, usages: "verify"[]): Promise<Key>;
  verify(algorithm: {
    name: string;
    hash: string;
  }, key: Key, signature: Uint8Array<ArrayBuffer>, data: Uint8Array<ArrayBuffer>): Promise<boolean>;
}
declare const TAG_OFFSET = 8;
interface TransactionFigures {
  readonly seqno: number;
  readonly view: number;
  readonly entry_type: number;
  readonly flags: number;
  readonly size: number;
  readonly signature: boolean;
  readonly public_tables: number;
  readonly public_writes: number;
  readonly public_removes: number;
  readonly private_bytes: number;
  readonly private_tables: readonly string[] | null;
  readonly private_plain_sha256: string | null;
  readonly write_set_digest: string;
  readonly claims_digest: string | null;
  readonly commit_evidence: string | null;
  readonly leaf: string;
  readonly offset: number;
  readonly file: string;
}
type TreeSuite = Pick<CryptoSuite, "sha256">;
type TrustErrorCode = "bad-table" | "no-service" | "not-endorsed" | "pending-node" | "bad-service-status" | "other-service";
interface UnusableSnapshot {
  readonly name: string;
  readonly error: LedgerError;
}
interface VerifiedEntry {
  readonly entry: DecodedEntry;
  readonly file: string;
  readonly offset: number;
}
interface VerifiedSnapshot {
  readonly snapshot: DecodedSnapshot;
  readonly base: LedgerBase;
  readonly evidence: TxId;
  readonly receipt: ReceiptFacts;
}
type VerifyErrorCode = EntryErrorCode | ChainErrorCode | DirectoryErrorCode | TrustErrorCode | SnapshotErrorCode;
interface VerifyOptions {
  readonly suite: CryptoSuite;
  readonly secrets?: LedgerSecrets;
  readonly serviceCertificate?: string;
  readonly snapshots?: LedgerSource;
}
interface VerifyReceiptOptions {
  readonly crypto: ReceiptCrypto;
  readonly serviceCertificate: string;
  readonly claims?: Uint8Array;
}
type VerifyResult = LedgerVerified | LedgerRefused;
interface VerifySnapshotOptions {
  readonly suite: CryptoSuite;
  readonly secrets?: LedgerSecrets;
  readonly serviceCertificates: readonly string[];
}
interface VerifyingKey {
  readonly curve: "P-384" | "P-256";
  readonly fieldBytes: number;
  readonly hash: "SHA-384" | "SHA-256";
  readonly spki: Uint8Array;
}
declare class ViewHistory {
  static of(starts: readonly number[]): ViewHistory;
  get last(): View;
  append(seqno: number, at: number): void;
  rollback(seqno: number): void;
  viewAt(seqno: Seqno): View;
  starts(to: Seqno): number[];
}
interface WalkHooks {
  readonly onBase?: (verified: VerifiedSnapshot) => void;
  readonly onSnapshot?: (name: string, bytes: Uint8Array, verified: VerifiedSnapshot) => void;
  readonly checker?: SignatureChecker;
}
declare function archiveBelow(directory: string, target: string, options: ArchiveOptions): Promise<Archived>;
declare function buildReceipt(source: LedgerSource, txId: TxId, options: SourceReceiptOptions): Promise<BuiltReceipt>;
declare function commitEvidence(suite: CryptoSuite, secrets: LedgerSecrets, txId: TxId): string;
declare function committedSnapshotName(seqno: number, evidenceSeqno: number): string;
declare function decodeEntry(suite: CryptoSuite, secrets: LedgerSecrets | undefined, bytes: Uint8Array): DecodedEntry;
declare function decodeSnapshot(suite: CryptoSuite, secrets: LedgerSecrets | undefined, file: Uint8Array): DecodedSnapshot;
declare function directoryReader(source: LedgerSource): Promise<EntryReader>;
declare function encodeEntry(suite: CryptoSuite, secrets: LedgerSecrets, input: EntryInput): Uint8Array;
declare function encodeSnapshot(suite: CryptoSuite, secrets: LedgerSecrets, input: SnapshotInput): EncodedSnapshot;
declare function entriesDigest(suite: CryptoSuite, digests: readonly Uint8Array[]): Uint8Array;
declare function entriesFrom(source: LedgerSource, from: number): AsyncGenerator<PlacedEntry, void, undefined>;
declare function fileDigest(file: LedgerFile): Promise<Uint8Array>;
declare function findTransaction(reader: EntryReader, txId: TxId, options: QueryOptions): Promise<DecodedEntry | undefined>;
declare function isSignatureEntry(bytes: Uint8Array): boolean;
declare function ledgerDirectory(directory: string, disk?: Disk): LedgerSource;
declare function ledgerFigures(source: LedgerSource, options: FiguresOptions): AsyncGenerator<TransactionFigures, FiguresResult, undefined>;
declare function makeRecovery(suite: CryptoSuite, wrapping: KeyWrapping, { key, from, previous }: NewSecret, { keys, threshold }: ShareHolders): {
  readonly shares: Uint8Array;
  readonly historical: Uint8Array;
};
declare function memoryLedger(disk?: MemoryDisk, options?: OpenLedgerOptions): Promise<OpenedLedger>;
declare function memorySource(files: ReadonlyMap<string, Uint8Array>): LedgerSource;
declare const nodeDisk: Disk;
declare function openLedger(directory: string, { disk, ...options }?: OpenLedgerOptions & {
  readonly disk?: Disk;
}): Promise<OpenedLedger>;
declare function parseEntryHeader(bytes: Uint8Array, offset?: number, bytesMax?: number): EntryHeader;
declare function parseSnapshotName(name: string): SnapshotName | undefined;
declare function provisionalSnapshotName(seqno: number, evidenceSeqno: number): string;
declare function queryEntries(reader: EntryReader, options: RangeOptions$2): AsyncGenerator<DecodedEntry, void, undefined>;
declare function queryKey(reader: EntryReader, map: string, key: Uint8Array, options: RangeOptions$2): AsyncGenerator<KeyChange, void, undefined>;
declare function readRecovery(source: LedgerSource, suite: CryptoSuite): Promise<RecoveryRecords>;
declare function receiptOf(entry: DecodedEntry, signatureEntry: DecodedEntry, options: ReceiptOptions$2 & {
  readonly nodeCertificate?: string;
}): BuiltReceipt;
declare function recoverSecrets(suite: CryptoSuite, records: RecoveryRecords, shares: readonly Uint8Array[]): RecoveredSecrets;
declare function shownBytes(bytes: Uint8Array): Shown;
declare function shownMaps(writeSet: WriteSet): ShownMap[];
declare function snapshotBase(suite: CryptoSuite, snapshot: DecodedSnapshot): LedgerBase;
declare function snapshotDirectory(directory: string, disk?: Disk): LedgerSource;
declare function snapshotEvidence({ seqno, digest }: Pick<EncodedSnapshot, "seqno" | "digest">): {
  readonly writeSet: WriteSet;
  readonly claimsDigest: Uint8Array;
};
declare function snapshotSteps(suite: CryptoSuite, secrets: LedgerSecrets, input: SnapshotInput): Generator<undefined, EncodedSnapshot, undefined>;
declare function splitEntries(bytes: Uint8Array): Uint8Array[];
declare function suiteCrypto(suite: Pick<CryptoSuite, "sha256" | "importPublicKey" | "verify">): ReceiptCrypto;
declare function verifiedEntries(source: LedgerSource, options: VerifyOptions, hooks?: WalkHooks): AsyncGenerator<VerifiedEntry, VerifyResult, undefined>;
declare function verifyLedger(source: LedgerSource, options: VerifyOptions, hooks?: WalkHooks): Promise<VerifyResult>;
declare function verifyReceipt(receipt: Uint8Array | string, options: VerifyReceiptOptions): Promise<ReceiptFacts>;
declare function verifySnapshot(file: Uint8Array, options: VerifySnapshotOptions): Promise<VerifiedSnapshot>;
declare function verifySnapshotFile({ name, seqno, evidenceSeqno }: Pick<SnapshotName, "name" | "seqno" | "evidenceSeqno">, file: Uint8Array, options: VerifySnapshotOptions): Promise<VerifiedSnapshot>;
declare function webCrypto<Key>(subtle: SubtleLike<Key>): ReceiptCrypto;

// packages/node
interface Answer$2 {
  readonly status: number;
  readonly body: Uint8Array;
  readonly contentType?: string;
  readonly location?: string;
  readonly headers?: Readonly<Record<string, string>>;
}
interface ApiRequest extends Omit<ClientRequest, "id"> {
  readonly range?: string | undefined;
}
interface App {
  readonly name: string;
  readonly routes: readonly Route[];
  readonly shownMaps: ReadonlySet<string>;
}
interface ClientRequest {
  readonly id: number;
  readonly method: string;
  readonly path: string;
  readonly body: Uint8Array;
  readonly callerCertificate?: Uint8Array;
}
interface CommitOutput {
  readonly type: "commit";
  readonly seqno: Seqno;
  readonly reconfigures: boolean;
}
interface CoreConfig extends Voting {
  readonly suite: CryptoSuite;
  readonly app: App;
  readonly id: NodeId;
  readonly keyPair: KeyPair;
  readonly certificate: Uint8Array;
  readonly service: ServiceKeys;
  readonly ledgerSecrets: readonly LedgerSecret[];
  readonly encryption?: EncryptionKey;
  readonly nodeAddress: string;
  readonly apiAddress: string;
  readonly start: Start;
  readonly timing: Timing;
  readonly signing: SigningLimits;
  readonly snapshotEvery?: number;
  readonly observe: boolean;
}
declare class DataDir {
  readonly path: string;
  constructor(path: string);
  get snapshotsPath(): string;
  get ledgerPath(): string;
  claim(): Promise<void>;
  release(): Promise<void>;
  holdsNode(): Promise<boolean>;
  readPrivate: () => Promise<PrivateFile>;
  readNode: () => Promise<NodeFile>;
  writePrivate: (file: PrivateFile) => Promise<void>;
  writeLedgerSecrets(secrets: readonly KeptSecret[]): Promise<void>;
  writeNode(file: NodeFile): Promise<void>;
  readState(): Promise<StateFile | undefined>;
  writeState: (file: StateFile) => Promise<void>;
  clearLedger(): Promise<void>;
  writeMember(name: string, certificatePem: string, privateKeyPem: string): Promise<void>;
  writeMemberEncryption(name: string, publicKeyPem: string, privateKeyPem: string): Promise<void>;
}
type Direction = "sent" | "received";
interface EncryptionKey {
  readonly wrapping: KeyWrapping;
  readonly publicKey: string;
  readonly privateKey: Uint8Array;
}
interface EndpointReply {
  readonly status?: number;
  readonly body: Readonly<Record<string, unknown>>;
  readonly txId?: TxId;
  readonly claimsDigest?: Uint8Array;
}
interface EndpointRequest<Body> {
  readonly params: Readonly<Record<string, string>>;
  readonly query: Readonly<Record<string, string>>;
  readonly body: Body;
  readonly callerCertificate?: Uint8Array;
}
type FaultCode = "primary-fault" | "ledger-damaged" | "nothing-to-recover";
declare class FaultError extends Error {
  readonly name = "FaultError";
  readonly code: FaultCode;
  constructor(code: FaultCode, message: string, options?: ErrorOptions);
}
interface FileAnswer {
  readonly status: 200 | 206;
  readonly headers: Readonly<Record<string, string>>;
  readonly bytes: number;
  readonly pieces: AsyncIterable<Uint8Array>;
  readonly timeoutMs: number;
  done(): void;
}
type FrameVerdict = "authentic" | "unproven";
interface HardState$2 {
  readonly view: View;
  readonly votedFor: NodeId | undefined;
  readonly commitSeqno: Seqno;
}
type HistoryHandler = (request: EndpointRequest<undefined>) => KeyHistory;
interface HistoryRoute extends RoutePattern {
  readonly type: "history";
  run(request: EndpointRequest<Uint8Array>): KeyHistory;
}
type Input$2 = {
  readonly type: "tick";
} | {
  readonly type: "flush";
} | {
  readonly type: "request";
  readonly request: ClientRequest;
} | {
  readonly type: "persisted";
  readonly token: number;
} | {
  readonly type: "network";
  readonly nodes: readonly NetworkNode[];
} | {
  readonly type: "gone";
  readonly id: number;
} | {
  readonly type: "entries";
  readonly id: number;
  readonly entries: readonly Uint8Array[];
  readonly firstHeld?: Seqno;
};
interface KeptSecret extends LedgerSecret {
  readonly isLearned?: true;
}
interface KeyHistory {
  readonly map: string;
  readonly key: Uint8Array;
  show(value: Uint8Array): unknown;
}
interface Listen {
  readonly host: string;
  readonly port: number;
  readonly published?: string;
}
interface ListenOptions {
  readonly host: string;
  readonly port: number;
  readonly published?: string;
}
interface LogKeys {
  readonly suite: CryptoSuite;
  readonly id: NodeId;
  readonly ledgerSecrets: readonly LedgerSecret[];
  readonly encryption?: EncryptionKey;
}
declare class LogState {
  readonly store: Store;
  readonly ledger: Ledger;
  readonly secrets: RotatingSecrets;
  constructor({ suite, id, ledgerSecrets, encryption }: LogKeys, snapshot?: StartSnapshot);
  decode(bytes: Uint8Array): DecodedEntry;
  receiptOf(txId: TxId, entry: Uint8Array, signature: Uint8Array): BuiltReceipt;
  append(entry: DecodedEntry): {
    readonly entry: LedgerEntry;
    readonly secretsChanged: boolean;
  };
  apply({ view, seqno }: LedgerEntry, writeSet: WriteSet): boolean;
  rollback(to: Seqno): boolean;
  snapshotInput(at: Seqno): SnapshotInput;
  compact(upTo: Seqno): void;
}
interface Member {
  readonly id: string;
  readonly certificate: string;
  readonly encryptionKey?: string;
}
interface MemberOptions {
  readonly certificate: string;
  readonly encryptionKey?: string;
}
interface Membership {
  readonly service: ServiceKeys;
  readonly certificate: Uint8Array;
  readonly ledgerSecrets: readonly KeptSecret[];
  readonly nodes: readonly NetworkNode[];
  readonly formerServices?: readonly Uint8Array[];
}
declare class NodeCore {
  constructor(config: CoreConfig, nowMs: number);
  handle(input: Input$2, nowMs: number): void;
  handleFrame(from: NodeId, frameType: FrameType, payload: Uint8Array, nowMs: number): FrameVerdict;
  pollOutput(): Output$2;
  get role(): Role$2;
  get replication(): Replication;
  get unstored(): readonly LedgerEntry[];
  get isReady(): boolean;
  get serviceSince(): Seqno;
  get isRetired(): boolean;
  state(nowMs: number): NodeState;
}
declare class NodeError extends Error {
  readonly name = "NodeError";
  readonly code: NodeErrorCode;
  constructor(code: NodeErrorCode, message: string, options?: ErrorOptions);
}
type NodeErrorCode = "address-in-use" | "bad-address" | "data-dir-in-use" | "data-dir-empty" | "data-dir-damaged" | "wrong-service" | "join-refused" | "bad-snapshot" | "snapshot-unavailable" | "snapshot-too-old" | "retired" | "recovery-unfinished" | "storage-failed" | "fault" | "aborted";
type NodeEvent = {
  readonly type: "exchange";
  readonly peer: NodeId;
  readonly step: string;
  readonly direction: Direction;
  readonly atMs: number;
} | {
  readonly type: "header";
  readonly peer: NodeId;
  readonly direction: Direction;
  readonly kind: string;
  readonly view: View;
  readonly seqno?: Seqno;
  readonly prevSeqno?: Seqno;
  readonly commitSeqno?: Seqno;
  readonly bytes: number;
  readonly entries: number;
  readonly atMs: number;
} | {
  readonly type: "forwarded";
  readonly peer: NodeId;
  readonly direction: Direction;
  readonly what: "command" | "response";
  readonly commandId: number;
  readonly bytes: number;
  readonly atMs: number;
} | {
  readonly type: "channel";
  readonly peer: NodeId;
  readonly state: string;
  readonly open: boolean;
  readonly atMs: number;
} | {
  readonly type: "rejected";
  readonly peer: NodeId;
  readonly code: string;
  readonly atMs: number;
} | {
  readonly type: "role";
  readonly role: Role$2;
  readonly view: View;
  readonly atMs: number;
} | {
  readonly type: "transfer";
  readonly to: NodeId;
  readonly outcome: TransferOutcome;
  readonly atMs: number;
} | {
  readonly type: "commit";
  readonly txId: TxId;
  readonly atMs: number;
};
type NodeFile = $zod.z.infer<typeof NodeFile$2>;
declare const NodeFile$2: $zod.z.ZodObject<{
  version: $zod.z.ZodLiteral<1>;
  nodeId: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
  node: $zod.z.ZodObject<{
    host: $zod.z.ZodString;
    port: $zod.z.ZodInt;
  }, $zod.z.core.$strict>;
  api: $zod.z.ZodObject<{
    host: $zod.z.ZodString;
    port: $zod.z.ZodInt;
  }, $zod.z.core.$strict>;
  nodeAddress: $zod.z.ZodString;
  apiAddress: $zod.z.ZodString;
  serviceCertificate: $zod.z.ZodString;
  certificate: $zod.z.ZodOptional<$zod.z.ZodString>;
  joinUrl: $zod.z.ZodOptional<$zod.z.ZodString>;
  fromBeginning: $zod.z.ZodOptional<$zod.z.ZodLiteral<true>>;
  formerServices: $zod.z.ZodOptional<$zod.z.ZodArray<$zod.z.ZodString>>;
  recovering: $zod.z.ZodOptional<$zod.z.ZodLiteral<true>>;
  retired: $zod.z.ZodOptional<$zod.z.ZodLiteral<true>>;
  nodes: $zod.z.ZodArray<$zod.z.ZodObject<{
    id: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
    status: $zod.z.ZodEnum<{
      pending: "pending";
      retired: "retired";
      trusted: "trusted";
    }>;
    retiredCommitted: $zod.z.ZodExactOptional<$zod.z.ZodLiteral<true>>;
    nodeAddress: $zod.z.ZodString;
    apiAddress: $zod.z.ZodString;
  }, $zod.z.core.$strict>>;
}, $zod.z.core.$strict>;
interface NodeKeys {
  readonly id: NodeId;
  readonly keyPair: KeyPair;
  readonly encryption: EncryptionKey;
}
interface NodeOptions extends Voting {
  readonly dataDir: string;
  readonly service: {
    readonly type: "new";
    readonly members?: readonly (string | MemberOptions)[];
    readonly recoveryThreshold?: number;
    readonly curve?: Curve;
  } | {
    readonly type: "join";
    readonly url: string;
    readonly serviceCertificate: string;
    readonly from?: "snapshot" | "beginning";
  } | {
    readonly type: "resume";
  } | {
    readonly type: "recover";
  };
  readonly node?: ListenOptions;
  readonly api?: ListenOptions;
  readonly app?: App;
  readonly electionTimeoutMs?: number;
  readonly heartbeatMs?: number;
  readonly commitTimeoutMs?: number;
  readonly signing?: Partial<SigningLimits>;
  readonly snapshotEvery?: number;
  readonly observer?: (event: NodeEvent) => void;
  readonly signal?: AbortSignal;
}
declare class NodeRecord {
  readonly whereabouts: Whereabouts;
  constructor(dataDir: DataDir, whereabouts: Whereabouts);
  get settled(): Promise<void>;
  noteJoining(serviceCertificate: string, way: Pick<NodeFile, "joinUrl" | "fromBeginning">): Promise<void>;
  noteMember(membership: Membership, standing?: () => "member" | "recovering" | "retired"): Promise<void>;
}
interface NodeSetup {
  readonly suite: CryptoSuite;
  readonly dataDir: DataDir;
  readonly keys: NodeKeys;
  readonly node: Listen;
  readonly api: Listen;
  readonly app: App;
  readonly timing: Timing;
  readonly signing: SigningLimits;
  readonly snapshotEvery: number;
  readonly voting: Voting;
  readonly observer: ((event: NodeEvent) => void) | undefined;
  readonly signal: AbortSignal | undefined;
}
type Output$2 = {
  readonly type: "append";
  readonly entries: readonly LedgerEntry[];
} | {
  readonly type: "truncate";
  readonly to: Seqno;
} | {
  readonly type: "persist";
  readonly token: number;
  readonly hardState?: HardState$2;
} | CommitOutput | {
  readonly type: "secrets";
  readonly secrets: readonly KeptSecret[];
} | {
  readonly type: "certificate";
  readonly certificate: Uint8Array;
} | Extract<SnapshotOutput, {
  type: "snapshot" | "snapshot-dropped";
}> | {
  readonly type: "snapshot-committed";
  readonly seqno: Seqno;
  readonly evidence: Seqno;
  readonly receipt: Uint8Array;
} | {
  readonly type: "read";
  readonly id: number;
  readonly from: Seqno;
  readonly through: Seqno;
  readonly bytesMax: number;
} | {
  readonly type: "transmit";
  readonly to: NodeId;
  readonly frameType: FrameType;
  readonly parts: readonly Uint8Array[];
} | {
  readonly type: "inquire";
  readonly addresses: readonly string[];
} | {
  readonly type: "peer";
  readonly id: NodeId;
  readonly address: string | undefined;
} | ({
  readonly type: "respond";
  readonly id: number;
} & Answer$2) | {
  readonly type: "event";
  readonly event: NodeEvent;
} | {
  readonly type: "wait";
  readonly untilMs: number;
};
type PrivateFile = $zod.z.infer<typeof PrivateFile$2>;
declare const PrivateFile$2: $zod.z.ZodObject<{
  version: $zod.z.ZodLiteral<1>;
  nodeKey: $zod.z.ZodString;
  encryptionKey: $zod.z.ZodString;
  encryptionPublicKey: $zod.z.ZodString;
  serviceKey: $zod.z.ZodOptional<$zod.z.ZodString>;
  ledgerSecrets: $zod.z.ZodOptional<$zod.z.ZodArray<$zod.z.ZodObject<{
    from: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">;
    key: $zod.z.ZodBase64;
    isLearned: $zod.z.ZodExactOptional<$zod.z.ZodLiteral<true>>;
  }, $zod.z.core.$strict>>>;
}, $zod.z.core.$strict>;
type ReadHandler = (reader: Reader, request: EndpointRequest<undefined>) => EndpointReply;
interface ReadRoute extends RoutePattern {
  readonly type: "read";
  run(reader: Reader, request: EndpointRequest<Uint8Array>): EndpointReply;
}
declare class Replay {
  readonly state: LogState;
  readonly hardState: HardState$2;
  readonly entries: Entry[];
  constructor(keys: Omit<LogKeys, "ledgerSecrets"> & {
    readonly ledgerSecrets: readonly KeptSecret[];
  }, hardState: HardState$2, snapshot?: StartSnapshot);
  get base(): Omit<RestoredState, "hardState"> | undefined;
  get secretsAreStale(): boolean;
  isIntact(bytes: Uint8Array): boolean;
  handleEntry(bytes: Uint8Array): void;
}
type Replication = Pick<Replica, "view" | "votedFor" | "role" | "lastSeqno" | "commitSeqno" | "lastCommittableSeqno" | "durableSeqno" | "configurations" | "retirementPhase" | "removedNodes" | "peers">;
declare class RequestError extends Error {
  readonly name = "RequestError";
  readonly code: ErrorCode;
  readonly txId: TxId | undefined;
  constructor(code: ErrorCode, message: string, txId?: TxId);
  get status(): number;
  get answer(): ErrorAnswer;
}
type Role$2 = "primary" | "backup" | "candidate" | "none";
declare class RotatingSecrets {
  readonly current: LedgerSecrets;
  constructor(suite: CryptoSuite, given: readonly LedgerSecret[], own: {
    readonly id: NodeId;
    readonly key: EncryptionKey | undefined;
  });
  get kept(): KeptSecret[];
  decode(bytes: Uint8Array): DecodedEntry;
  decodeAll(entries: readonly Uint8Array[], first: Seqno): DecodedEntry[];
  handleAppend(writeSet: WriteSet, at: Seqno): boolean;
  give(from: Seqno): void;
  handleRollback(to: Seqno): boolean;
}
type Route = ReadRoute | WriteRoute | HistoryRoute;
interface RoutePattern {
  readonly method: string;
  readonly segments: readonly string[];
}
declare class RunningNode {
  readonly record: NodeRecord;
  readonly nodeAddress: string;
  readonly apiAddress: string;
  private constructor();
  static listen(setup: NodeSetup): Promise<RunningNode>;
  get keys(): NodeKeys;
  get nodeId(): NodeId;
  get apiUrl(): string;
  get serviceCertificate(): string | undefined;
  get ready(): Promise<void>;
  get retired(): Promise<void>;
  get closed(): Promise<void>;
  state(): NodeState;
  join(serviceCertificate: string, way: WayIn): void;
  recover(before: Membership): Promise<void>;
  activate(membership: Membership, start: Exclude<Start, {
    type: "resume";
  }>): Promise<void>;
  resume(membership: Membership): Promise<void>;
  stop(): Promise<void>;
  handleFrame({ from, type, payload }: Frame): FrameVerdict;
  handleRequest(request: ApiRequest, gone?: AbortSignal): Promise<Answer$2 | FileAnswer>;
}
declare const SIGNING_DEFAULTS: SigningLimits;
interface ServiceKeys {
  readonly id: string;
  readonly keyPair: KeyPair;
  readonly certificate: Uint8Array;
}
interface ShareHolding {
  readonly members: readonly Member[];
  readonly threshold?: number;
}
interface SigningLimits {
  readonly entriesMax: number;
  readonly delayMsMax: number;
  readonly fixed: boolean;
}
type SnapshotOutput = {
  readonly type: "snapshot";
  readonly seqno: Seqno;
  readonly evidence: Seqno;
  readonly bytes: Uint8Array;
} | {
  readonly type: "snapshot-dropped";
  readonly seqno: Seqno;
  readonly evidence: Seqno;
} | {
  readonly type: "snapshot-proven";
  readonly seqno: Seqno;
  readonly evidence: TxId;
};
type Start = ({
  readonly type: "new";
} & ShareHolding) | {
  readonly type: "join";
  readonly nodes: readonly NetworkNode[];
} | {
  readonly type: "resume";
  readonly replay: Replay;
  readonly nodes: readonly NetworkNode[];
} | {
  readonly type: "recover";
  readonly replay: Replay;
};
type StartSnapshot = Pick<VerifiedSnapshot, "snapshot" | "base">;
type StateFile = $zod.z.infer<typeof StateFile$2>;
declare const StateFile$2: $zod.z.ZodObject<{
  version: $zod.z.ZodLiteral<1>;
  view: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "View", "out">;
  votedFor: $zod.z.ZodNullable<$zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">>;
  commitSeqno: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">;
}, $zod.z.core.$strict>;
interface Timing {
  readonly electionTimeoutMs: number;
  readonly heartbeatMs: number;
  readonly commitTimeoutMs: number;
}
interface Voting {
  readonly preVote?: boolean;
  readonly leaderStickiness?: boolean;
  readonly readLease?: {
    readonly clockDriftMax: number;
  };
}
interface WayIn {
  readonly joinUrl: string;
  readonly fromBeginning?: true;
}
interface Whereabouts extends Pick<NodeFile, "nodeAddress" | "apiAddress" | "node" | "api"> {
  readonly nodeId: NodeId;
}
interface WriteEndpoint<Body> {
  readonly body?: $zod.z.ZodType<Body>;
  handler(tx: Transaction, request: EndpointRequest<Body>): EndpointReply;
}
interface WriteRoute extends RoutePattern {
  readonly type: "write";
  run(tx: Transaction, request: EndpointRequest<Uint8Array>, nowMs: number): EndpointReply;
}
declare function defineApp<Bodies extends Record<string, unknown>>(definition: {
  readonly name: string;
  readonly histories?: Readonly<Record<string, HistoryHandler>>;
  readonly shownMaps?: readonly {
    readonly name: string;
  }[];
  readonly reads: Readonly<Record<string, ReadHandler>>;
  readonly writes: {
    readonly [K in keyof Bodies]: WriteEndpoint<Bodies[K]>;
  };
}): App;
declare function endorseNode(suite: CryptoSuite, service: ServiceKeys, node: {
  readonly id: NodeId;
  readonly publicKey: PublicKey;
  readonly hosts: readonly string[];
}, nowMs: number): Uint8Array;
declare function holdsNode(dataDir: string): Promise<boolean>;
declare function keyHistory<K, V>(map: MapHandle<K, V>, key: K): KeyHistory;
declare function makeDirectory(path: string): Promise<void>;
declare function newServiceKeys(suite: CryptoSuite, nowMs: number, { curve, former }?: {
  readonly curve?: Curve;
  readonly former?: number;
}): ServiceKeys;
declare function nodeIdOf(suite: CryptoSuite, publicKey: PublicKey): NodeId;
declare function readMember(suite: CryptoSuite, pem: string): Member & {
  readonly publicKey: PublicKey;
};
declare const recordsApp: App;
declare function serviceKeys(suite: CryptoSuite, keyPair: KeyPair, certificate: Uint8Array): ServiceKeys;
declare function startNode(options: NodeOptions): Promise<RunningNode>;
declare function validity(nowMs: number, days: number): {
  notBefore: Date;
  notAfter: Date;
};

// packages/sim
interface Answer {
  readonly status: number;
  readonly body: Uint8Array;
  readonly location?: string;
}
type Before = Pick<Replica<StoredEntry$2>, "role" | "view" | "primary" | "lastSeqno" | "commitSeqno" | "configurations" | "retirementPhase" | "peers">;
interface Call {
  readonly method: string;
  readonly path: string;
  readonly body?: unknown;
}
interface ClientPolicy {
  readonly thinkMs?: readonly [
    min: number,
    max: number
  ];
  readonly requestTimeoutMs?: number;
  readonly operationTimeoutMs?: number;
  readonly inDoubt?: "give-up" | "repeat";
}
type ClockFault = ({
  readonly kind: "clock-jump";
  readonly byMs: number;
} & OfNode) | ({
  readonly kind: "clock-drift";
  readonly rate: number;
} & OfNode & Lasting) | ({
  readonly kind: "clock-stall";
} & OfNode & Lasting);
declare class Cluster {
  readonly random: SeededRandom;
  readonly trace: RunTrace;
  readonly network: InMemoryNetwork;
  constructor(options: ClusterOptions);
  get nowMs(): number;
  get electionTimeoutMs(): number;
  get nodes(): readonly SimulatedNode[];
  get places(): readonly SimulatedNode[];
  get reached(): ReadonlyMap<FaultKind, number>;
  get changing(): number;
  inject(fault: Fault): void;
  schedule(plan: readonly TimedFault[]): void;
  healAll(): void;
  at(atMs: number, action: () => void): void;
  found(): SimulatedNode;
  join(via: SimulatedNode): SimulatedNode;
  remove(node: SimulatedNode, via: SimulatedNode): void;
  rotateSecret(via: SimulatedNode): void;
  rotationOf(current: Seqno): SimulatedRequest;
  ballotFor(nodeId: NodeId, type: NodeAction["type"]): SimulatedRequest;
  transferBallot(nodeId: NodeId, view: number): SimulatedRequest;
  run(durationMs: number): void;
  until(holds: () => boolean, withinMs?: number): void;
  ask(node: SimulatedNode, request: SimulatedRequest): Answer | undefined;
  get primary(): SimulatedNode | undefined;
}
declare class ClusterChecks implements NodeObserver {
  readonly invariants: Invariants;
  constructor(invariant?: StateInvariant);
  through(app: App): App;
  lifeOf(node: NodeId): number;
  committedOf(node: NodeId): Reader | undefined;
  handleAcknowledged(node: NodeId, txId: TxId): void;
  handleStart(node: ObservedHost, core: NodeCore, nowMs: number): void;
  handleOutput(node: ObservedHost, output: Output$2): void;
  handleTurn(node: ObservedHost): void;
  handleEnd(node: ObservedHost): void;
}
interface ClusterOptions {
  readonly seed: number;
  readonly suite?: CryptoSuite;
  readonly app?: App;
  readonly snapshotEvery?: number;
  readonly electionTimeoutMs?: number;
  readonly heartbeatMs?: number;
  readonly commitTimeoutMs?: number;
  readonly voting?: Voting;
  readonly observer?: NodeObserver;
  readonly network?: Partial<NetworkFaults>;
}
interface Command {
  readonly line: number;
  readonly name: string;
  readonly fields: readonly string[];
}
interface CommandHost {
  readText(path: string): string;
  writeText(path: string, text: string): void;
  print(line: string): void;
  printError(line: string): void;
}
type CrashPoint = {
  readonly at: "write" | "sync";
  readonly how: PowerLoss;
} | {
  readonly at: "vote";
  readonly self: NodeId;
  readonly how: PowerLoss;
};
type DiskFault$2 = ({
  readonly kind: "lost-suffix" | "torn-write" | "reordered-writes";
  readonly withinMs: number;
} & OfNode & Lasting) | ({
  readonly kind: "bit-rot";
  readonly at: number;
} & OfNode & Lasting) | ({
  readonly kind: "truncation";
  readonly bytes: number;
} & OfNode & Lasting) | ({
  readonly kind: "snapshot-damage" | "snapshot-lost";
} & OfNode & Lasting) | ({
  readonly kind: "archive";
} & OfNode) | ({
  readonly kind: "read-error";
} & OfNode & Lasting) | ({
  readonly kind: "sync-error" | "disk-full";
} & OfNode & Lasting) | ({
  readonly kind: "slow-disk";
  readonly minMs: number;
  readonly maxMs: number;
} & OfNode & Lasting) | ({
  readonly kind: "wiped";
} & OfNode & Lasting);
type DiskOutput = Extract<Output$2, {
  type: "append" | "truncate" | "secrets" | "persist" | "commit";
}>;
type Downfall = "storage-failed" | "power-lost";
declare const EXIT_FAILED = 1;
declare const EXIT_OK = 0;
declare const EXIT_USAGE = 2;
declare const FAULT_KINDS: readonly FaultKind[];
type Fault = NetworkFault | WireFault | ProcessFault | DiskFault$2 | PowerCut | ClockFault | MembershipFault;
type FaultKind = Fault["kind"];
type Filled = "plan" | "nodes" | "clients" | "durationMs";
type FlushResult = {
  readonly type: "idle";
} | {
  readonly type: "durable";
  readonly token: number | undefined;
} | {
  readonly type: "failed";
} | {
  readonly type: "power-lost";
  readonly how: PowerLoss;
};
declare class History$2<Input, Output> {
  get operations(): readonly Operation<Input, Output>[];
  invoke(client: number, input: Input, nowMs: number): number;
  complete(id: number, outcome: Outcome<Output>, nowMs: number): void;
}
declare class InvariantError extends Error {
  readonly name = "InvariantError";
  readonly invariant: string;
  constructor(invariant: string, detail: string);
}
declare class Invariants {
  constructor(start?: "service" | "fiat");
  get committed(): readonly StoredEntry$2[];
  get checks(): number;
  forget(node: NodeId): void;
  hasChanged({ id, replica, log }: Observed): boolean;
  check(nodes: readonly Observed[], resting?: readonly Observed[]): void;
}
interface KitFailure {
  readonly seed: number;
  readonly report: Report$2;
  readonly saved: string;
  readonly message: string;
}
interface KitOptions<Input, Output, State = unknown> extends Omit<SimulationOptions<Input, Output>, "seed" | "subject">, Subject<Input, Output> {
  readonly model?: Model<State, Input, Output>;
  readonly seeds?: number;
  readonly firstSeed?: number;
  readonly shrinkRunsMax?: number;
}
interface Lasting {
  readonly forMs: number;
}
type MembershipFault = {
  readonly kind: "add-node";
} | ({
  readonly kind: "remove-node";
} & OfNode) | ({
  readonly kind: "replace";
} & OfNode);
interface Model<State, Input, Output> {
  readonly initial: State;
  step(state: State, input: Input, output: Output | undefined): State | undefined;
  textOf(state: State): string;
  keyOf(input: Input): string;
}
interface MoreSuites {
  readonly native: CryptoSuite;
}
type NetworkFault = ({
  readonly kind: "loss" | "duplication" | "connection-reset";
} & PerFrame) | ({
  readonly kind: "reordering";
  readonly byMs: number;
} & PerFrame) | ({
  readonly kind: "delay";
  readonly minMs: number;
  readonly maxMs: number;
} & Lasting) | ({
  readonly kind: "bandwidth";
  readonly bytesPerMs: number;
} & Lasting) | ({
  readonly kind: "partition";
  readonly side: readonly number[];
} & Lasting) | ({
  readonly kind: "one-way-partition";
  readonly side: readonly number[];
} & Lasting) | ({
  readonly kind: "asymmetric-partition";
  readonly deaf: readonly (readonly number[])[];
} & Lasting) | ({
  readonly kind: "bridge-partition";
  readonly bridge: number;
  readonly side: readonly number[];
} & Lasting) | ({
  readonly kind: "flapping";
  readonly a: number;
  readonly b: number;
  readonly periodMs: number;
} & Lasting);
declare class NodeClock {
  read(nowMs: number): number;
  timeOf(readingMs: number): number;
  jump(byMs: number): void;
  setRate(rate: number, nowMs: number): void;
}
interface NodeObserver {
  handleStart(node: ObservedHost, core: NodeCore, nowMs: number): void;
  handleOutput(node: ObservedHost, output: Output$2): void;
  handleTurn(node: ObservedHost): void;
  handleEnd(node: ObservedHost): void;
}
interface NodeOptions$2 {
  readonly preVote: boolean;
  readonly leaderStickiness: boolean;
  readonly random: (max: number) => number;
  readonly restored?: RestoredState;
}
interface Observed {
  readonly id: NodeId;
  readonly replica: ObservedReplica;
  readonly log: ObservedLog;
}
interface ObservedHost {
  readonly id: NodeId;
  readonly disk: {
    readonly firstSeqno: Seqno;
    readonly entries: readonly Uint8Array[];
    readonly hardState: HardState$2;
  };
}
declare class ObservedLog {
  get entries(): readonly StoredEntry$2[];
  get length(): number;
  get changes(): number;
  at(seqno: number): StoredEntry$2 | undefined;
  viewAt(seqno: number): number;
  get lastSignature(): number;
  get firstMisplaced(): number | undefined;
  get configurations(): readonly StoredEntry$2[];
  get retirements(): readonly StoredEntry$2[];
  lastOf(view: View): number;
  removalOf(node: NodeId): number;
  prefix(length: number): number | undefined;
  holdsPrefix(other: ObservedLog, length: number): boolean;
  append(...entries: readonly StoredEntry$2[]): void;
  truncate(to: number): void;
}
type ObservedReplica = Pick<Replica<StoredEntry$2>, "view" | "votedFor" | "role" | "lastSeqno" | "commitSeqno" | "lastCommittableSeqno" | "durableSeqno" | "configurations" | "retirementPhase" | "removedNodes" | "peers">;
interface OfNode {
  readonly node: number;
}
interface Operation<Input, Output> {
  readonly id: number;
  readonly client: number;
  readonly input: Input;
  readonly outcome: Outcome<Output>;
  readonly invokedAt: number;
  readonly returnedAt: number;
  readonly invokedMs: number;
  readonly returnedMs: number;
}
type Outcome<Output> = {
  readonly type: "ok";
  readonly output: Output;
} | {
  readonly type: "failed";
} | {
  readonly type: "unknown";
};
interface PerFrame extends Lasting {
  readonly probability: number;
}
interface PlanOptions {
  readonly random: SeededRandom;
  readonly nodes: number;
  readonly durationMs: number;
  readonly kinds?: readonly FaultKind[];
  readonly intensity?: number;
  readonly clockDriftMax?: number;
}
interface PowerCut extends Lasting {
  readonly kind: "power-cut";
  readonly nodes: readonly number[];
  readonly what: "entries" | "vote";
  readonly afterMs: number;
  readonly syncMs: number;
  readonly withinMs: number;
  readonly leaves: PowerLoss;
}
type PowerLoss = "lost-suffix" | "torn-write" | "reordered-writes";
type ProcessFault = ({
  readonly kind: "kill";
} & OfNode & Lasting) | ({
  readonly kind: "pause";
} & OfNode & Lasting) | ({
  readonly kind: "restart";
} & OfNode) | ({
  readonly kind: "restart-empty";
} & OfNode) | ({
  readonly kind: "slow-start";
  readonly startMs: number;
} & OfNode & Lasting);
interface Queued {
  readonly to: NodeId;
  readonly message: ConsensusMessage;
}
type ReadLevel = "committed" | "latest";
type Recovery = {
  readonly type: "opened";
  readonly entries: readonly Uint8Array[];
  readonly hardState: HardState$2;
  readonly lostSynced: boolean;
} | {
  readonly type: "refused";
  readonly why: "corrupt" | "unreadable";
};
declare class Refused extends Error {
  readonly name = "Refused";
}
interface Register {
  readonly value: string | null;
  readonly version: number;
}
type RegisterInput = {
  readonly type: "put";
  readonly key: string;
  readonly value: string;
} | {
  readonly type: "put-if";
  readonly key: string;
  readonly expected: string | null;
  readonly value: string;
} | {
  readonly type: "delete";
  readonly key: string;
} | {
  readonly type: "get";
  readonly key: string;
  readonly level: ReadLevel;
};
interface RegisterOutput {
  readonly found: string | null;
  readonly version: number;
  readonly txId: TxId | undefined;
}
interface RegistersOptions {
  readonly keys?: number;
  readonly operationsPerKey?: number;
}
interface Remembered {
  readonly view: number;
  readonly votedFor: NodeId | undefined;
  readonly lastSeqno: number;
  readonly durableSeqno: number;
  readonly commitSeqno: number;
  readonly role: Role;
  readonly phase: string | undefined;
  readonly changes: number;
  readonly length: number;
  readonly lastSignature: number;
  readonly committed: number | undefined;
  readonly signed: number | undefined;
  readonly all: number | undefined;
  readonly matches: ReadonlyMap<NodeId, number>;
}
interface Reply {
  readonly status: number;
  readonly body: Readonly<Record<string, unknown>>;
}
interface Report$2 {
  readonly seed: number;
  readonly traceHash: string;
  readonly simulatedMs: number;
  readonly plan: readonly TimedFault[];
  readonly operations: Readonly<Record<"ok" | "failed" | "unknown", number>>;
  readonly committed: number;
  readonly checks: number;
  readonly reached: ReadonlyMap<FaultKind, number>;
  readonly violation?: Violation;
}
type RestartOutcome = "up" | "unreadable" | "damaged" | "lost";
interface RunSettings {
  readonly seed: number;
  readonly nodes?: number;
  readonly clients?: number;
  readonly durationMs?: number;
  readonly intensity?: number;
  readonly kinds?: readonly FaultKind[];
  readonly operationsMax?: number;
  readonly thinkMs?: readonly [
    min: number,
    max: number
  ];
  readonly electionTimeoutMs?: number;
  readonly heartbeatMs?: number;
  readonly voting?: Voting;
  readonly clockDriftMax?: number;
  readonly suite?: SuiteName;
  readonly snapshotEvery?: number;
  readonly plan?: readonly TimedFault[];
}
declare class RunTrace {
  get hash(): string;
  get frames(): number;
  handleFrame(atMs: number, from: NodeId, to: NodeId, type: FrameType, parts: readonly Uint8Array[]): void;
  handleArrival(atMs: number, from: NodeId, to: NodeId, verdict: "authentic" | "unproven"): void;
  handleEvent(of: NodeId, event: NodeEvent): void;
}
declare const SUITES: readonly [
  "simulated",
  "noble",
  "native"
];
declare class ScenarioError extends Error {
  readonly name = "ScenarioError";
  readonly line: number;
  constructor(line: number, message: string, options?: ErrorOptions);
}
declare class ScenarioNode {
  readonly id: NodeId;
  readonly preVote: boolean;
  readonly replica: Replica<StoredEntry$2>;
  readonly log: ObservedLog;
  readonly outgoing: Queued[];
  readonly answers: Map<number, number | ReadRefusal>;
  transferred: TransferOutcome | undefined;
  constructor(id: NodeId, options: NodeOptions$2, observers: readonly WorldObserver[]);
  get ledger(): readonly StoredEntry$2[];
  handle(input: Input<StoredEntry$2>): void;
  tick(elapsedMs: number): void;
  replicate(entry: Omit<StoredEntry$2, "seqno" | "view" | "bytes">): void;
}
interface ScenarioObserver extends WorldObserver {
  command(command: Command): void;
  printed(line: string): void;
}
interface ScenarioOptions {
  readonly seed?: number;
  readonly random?: (max: number) => number;
  readonly observers?: readonly ScenarioObserver[];
}
type Script<Output> = Generator<Call, Output, Reply>;
declare class SeededRandom {
  constructor(seed: number);
  u32(): number;
  float(): number;
  below(n: number): number;
  upTo(max: number): number;
  chance(probability: number): boolean;
  pick<T>(items: readonly T[]): T;
  shuffle<T>(items: T[]): void;
  bytes(length: number): Uint8Array;
}
interface Shrunk<Input, Output> {
  readonly options: SimulationOptions<Input, Output> & Required<Pick<SimulationOptions<Input, Output>, Filled>>;
  readonly report: Report$2;
  readonly runs: number;
}
declare class SimulatedDisk {
  latencyMs: readonly [
    min: number,
    max: number
  ];
  armed: CrashPoint | undefined;
  onSynced: ((synced: Synced) => void) | undefined;
  failsToWrite: boolean;
  failsToRead: boolean;
  constructor(random: SeededRandom);
  get firstSeqno(): Seqno;
  get lastSeqno(): Seqno;
  get syncedSeqno(): Seqno;
  get entries(): readonly Uint8Array[];
  get hardState(): HardState$2;
  get secrets(): readonly KeptSecret[] | undefined;
  get dueMs(): number;
  handle(output: DiskOutput): void;
  read({ from, through, bytesMax }: Extract<Output$2, {
    type: "read";
  }>): readonly Uint8Array[];
  work(nowMs: number): FlushResult;
  crash(how: PowerLoss): void;
  startAfter(at: Seqno): void;
  startOver(at: Seqno): void;
  archive(to: Seqno): boolean;
  rot(at: number): boolean;
  cutOff(bytes: number): boolean;
  open(isIntact: (entry: Uint8Array) => boolean): Recovery;
}
declare class SimulatedNode {
  readonly snapshots: SimulatedSnapshots;
  readonly disk: SimulatedDisk;
  readonly clock: NodeClock;
  onDownfall: (why: Downfall) => void;
  constructor(config: SimulatedNodeConfig, world: SimulatedWorld);
  get config(): SimulatedNodeConfig;
  get id(): NodeId;
  get startsFromSnapshot(): number;
  get steppedOver(): number;
  get isUp(): boolean;
  get isPaused(): boolean;
  get committed(): Seqno;
  get commits(): number;
  get secured(): Seqno;
  get wakeMs(): number;
  start(start: Start, nowMs: number): void;
  restart(nowMs: number): RestartOutcome;
  startFrom(snapshot: SnapshotFile, config: SimulatedNodeConfig, nodes: readonly NetworkNode[], nowMs: number): void;
  kill(how?: PowerLoss): void;
  pause(): void;
  resume(): void;
  get role(): Role$2 | undefined;
  get replication(): Replication | undefined;
  state(nowMs: number): NodeState | undefined;
  request(request: SimulatedRequest, nowMs: number, answered: (answer: Answer) => void): void;
  run(nowMs: number): void;
}
type SimulatedNodeConfig = Omit<CoreConfig, "start" | "observe">;
interface SimulatedRequest {
  readonly method: string;
  readonly path: string;
  readonly body?: Uint8Array;
  readonly callerCertificate?: Uint8Array;
}
declare class SimulatedSnapshots {
  readonly committed: Map<number & import("zod").$brand<"Seqno">, SnapshotFile>;
  readonly provisional: Map<number & import("zod").$brand<"Seqno">, {
    readonly evidence: Seqno;
    readonly bytes: Uint8Array;
  }>;
  handle(output: SnapshotOutput$2): void;
  keep(file: SnapshotFile): void;
  restart(): void;
  get oldest(): SnapshotFile | undefined;
  get newest(): SnapshotFile | undefined;
  isDamaged(file: SnapshotFile): boolean;
  damageNewest(): boolean;
  loseNewest(): boolean;
  find(range: {
    readonly from: number;
    readonly to: number;
  }, suite: CryptoSuite, secrets: readonly LedgerSecret[]): {
    readonly found: StartSnapshot | undefined;
    readonly unusable: number;
  };
}
interface SimulatedWorld {
  readonly network: InMemoryNetwork;
  readonly trace: RunTrace;
  readonly random: SeededRandom;
  readonly observer?: NodeObserver | undefined;
  nodesAt(apiAddress: string): readonly NetworkNode[] | undefined;
}
interface SimulationHost extends CommandHost {
  readonly workers: number;
  run(settings: RunSettings): Promise<Summary>;
  shrink(settings: RunSettings): Promise<Summary | undefined>;
  nowMs(): number;
}
interface SimulationOptions<Input, Output> {
  readonly seed: number;
  readonly subject: Subject<Input, Output>;
  readonly nodes?: number;
  readonly durationMs?: number;
  readonly clients?: number;
  readonly policy?: ClientPolicy;
  readonly kinds?: readonly FaultKind[];
  readonly intensity?: number;
  readonly plan?: readonly TimedFault[];
  readonly operationsMax?: number;
  readonly suite?: CryptoSuite;
  readonly electionTimeoutMs?: number;
  readonly heartbeatMs?: number;
  readonly voting?: Voting;
  readonly clockDriftMax?: number;
  readonly snapshotEvery?: number;
}
interface SimulationTestOptions<Input, Output, State = unknown> extends KitOptions<Input, Output, State> {
  readonly timeoutMs?: number;
}
interface SnapshotFile {
  readonly seqno: Seqno;
  readonly bytes: Uint8Array;
  readonly receipt: Uint8Array;
}
type SnapshotOutput$2 = Extract<Output$2, {
  type: "snapshot" | "snapshot-dropped" | "snapshot-committed";
}>;
type StateInvariant = (committed: Reader) => void;
interface StatusAnswer {
  readonly node: NodeId;
  readonly life: number;
  readonly txId: TxId;
  readonly status: TxStatus$2;
  readonly atMs: number;
}
interface StoredEntry$2 extends Entry {
  readonly data: string;
}
interface Subject<Input, Output> {
  readonly app: App;
  workload(): Workload<Input, Output>;
  readonly invariant?: StateInvariant;
  judge?(committed: Reader, operations: readonly Operation<Input, Output>[]): void;
}
type SuiteName = (typeof SUITES)[number];
interface Summary extends Pick<Report$2, "seed" | "traceHash" | "simulatedMs" | "operations" | "committed" | "checks"> {
  readonly settings: RunSettings;
  readonly reached: Readonly<Record<string, number>>;
  readonly violation?: {
    readonly code: string;
    readonly message: string;
    readonly atMs: number;
  };
}
interface Synced {
  readonly entries: boolean;
  readonly votedFor: NodeId | undefined;
}
interface TimedFault {
  readonly atMs: number;
  readonly fault: Fault;
}
declare class Trace implements ScenarioObserver {
  get lines(): readonly TraceLine[];
  get text(): string;
  command(command: Command): void;
  printed(): void;
  dropped(from: ScenarioNode, { to, message }: Queued): void;
  step(node: ScenarioNode, input: Input<StoredEntry$2>, before: Before, outputs: readonly Output<StoredEntry$2>[]): void;
}
interface TraceLine {
  readonly h_ts: string;
  readonly tag: "raft_trace";
  readonly cmd: string;
  readonly cmd_prefix: string;
  readonly msg: Readonly<Record<string, unknown>> & {
    readonly function: string;
  };
}
declare class Transcript implements ScenarioObserver {
  get text(): string;
  command(command: Command): void;
  printed(line: string): void;
  step({ id, replica, ledger }: ScenarioNode, input: Input<StoredEntry$2>, before: Before, outputs: readonly Output<StoredEntry$2>[]): void;
  dropped(): void;
}
type Verdict<Input, Output> = {
  readonly type: "linearizable";
} | {
  readonly type: "not-linearizable";
  readonly key: string;
  readonly operations: readonly Operation<Input, Output>[];
  readonly longest: readonly number[];
} | {
  readonly type: "undecided";
  readonly key: string;
  readonly steps: number;
};
interface Violation {
  readonly code: ViolationCode;
  readonly message: string;
  readonly atMs: number;
  readonly cause: unknown;
}
type ViolationCode = "agreement" | "invariant" | "acknowledged-lost" | "applied-twice" | "applied-though-refused" | "wrong-state" | "status-went-back" | "tx-id-went-back" | "not-linearizable" | "undecided" | "no-progress" | "not-recovered" | "crashed" | "application";
declare class ViolationError extends Error {
  readonly name = "ViolationError";
  readonly code: ViolationCode;
  constructor(code: ViolationCode, message: string, options?: ErrorOptions);
}
type WireFault = {
  readonly kind: "wire-flip" | "wire-truncate" | "wire-replay" | "wire-reorder" | "wire-inject" | "wire-reflect" | "wire-splice" | "wire-delay";
} & PerFrame;
interface Workload<Input, Output> {
  next(random: SeededRandom, client: number): Input;
  run(input: Input, operation: number): Script<Output>;
}
declare class World {
  invariants: Invariants;
  preVote: boolean;
  leaderStickiness: boolean;
  constructor(random: (max: number) => number, observers?: readonly WorldObserver[]);
  get nodes(): readonly ScenarioNode[];
  get ids(): readonly NodeId[];
  has(id: NodeId): boolean;
  node(id: NodeId): ScenarioNode;
  create(id: NodeId, configuration?: Configuration): ScenarioNode;
  connect(a: NodeId, b: NodeId): void;
  disconnect(a: NodeId, b: NodeId): void;
  primary(of: View | "latest"): ScenarioNode | undefined;
  tick(id: NodeId, elapsedMs: number): void;
  dispatch(from: ScenarioNode, queued: Queued): boolean;
  dispatchFrom(id: NodeId, count?: number): void;
  dispatchAllOnce(): void;
  dispatchAll(): void;
  drop(id: NodeId, matches: (queued: Queued) => boolean): void;
}
interface WorldObserver {
  step(node: ScenarioNode, input: Input<StoredEntry$2>, before: Before, outputs: readonly Output<StoredEntry$2>[]): void;
  dropped(from: ScenarioNode, queued: Queued): void;
}
declare function checkAgreement(nodes: readonly SimulatedNode[], seed: number): void;
declare function checkLinearizable<State, Input, Output>(model: Model<State, Input, Output>, operations: readonly Operation<Input, Output>[], { stepsMax }?: {
  readonly stepsMax?: number;
}): Verdict<Input, Output>;
declare function checkNode(node: Observed): void;
declare function checkPair(a: Observed, b: Observed): void;
declare function checkRoleChange(id: NodeId, before: Role, after: Role, phase: string | undefined): void;
declare function checkStatuses(answers: readonly StatusAnswer[]): void;
declare function checkStep(before: Remembered, node: Observed): void;
declare function checkTogether(nodes: readonly Observed[], resting?: readonly Observed[]): void;
declare function checkTxOrder<Input, Output>(operations: readonly Operation<Input, Output>[], txIdOf: (operation: Operation<Input, Output>) => TxId | undefined): void;
declare function expectedTranscript(text: string): string | undefined;
declare function findFailure<Input, Output, State>(options: KitOptions<Input, Output, State>, saved?: string): KitFailure | undefined;
declare function parseScenario(text: string): readonly Command[];
declare function planFaults(options: PlanOptions): TimedFault[];
declare function reduceList<T>(items: readonly T[], fails: (fewer: readonly T[]) => boolean, mayGoOn?: () => boolean): readonly T[];
declare const registerModel: Model<Register, RegisterInput, RegisterOutput>;
declare const registersApp: App;
declare function registersSubject(options?: RegistersOptions): Subject<RegisterInput, RegisterOutput>;
declare function registersWorkload({ keys, operationsPerKey, }?: RegistersOptions): Workload<RegisterInput, RegisterOutput>;
declare function remember({ replica, log }: Observed): Remembered;
declare function runScenario(text: string, options?: ScenarioOptions): readonly string[];
declare function runSettings(settings: RunSettings, suites?: MoreSuites): Summary;
declare function sameEntry(a: StoredEntry$2, b: StoredEntry$2): boolean;
declare function scenarioCommand(argv: readonly string[], host: CommandHost): number;
declare function shrink<Input, Output>(options: SimulationOptions<Input, Output>, failed: Report$2, runsMax?: number, run?: (options: SimulationOptions<Input, Output>) => Report$2): Shrunk<Input, Output>;
declare function shrinkSettings(settings: RunSettings, suites?: MoreSuites): Summary | undefined;
declare function simulate<Input, Output>(options: SimulationOptions<Input, Output>): Report$2;
declare function simulationCommand(argv: readonly string[], host: SimulationHost): Promise<number>;
declare function simulationTest<Input, Output, State>(name: string, options: SimulationTestOptions<Input, Output, State>): void;
declare function withTranscript(text: string, transcript: string): string;

// packages/transport
type AcceptState = "none" | "claimed" | "authentic";
type Adversary = (frame: WireFrame) => readonly ForgedFrame[] | undefined;
declare const BUFFER_BYTES_MAX: number;
interface BackoffOptions {
  readonly minMs: number;
  readonly maxMs: number;
}
declare const COPY_BYTES_MAX: number;
type CloseReason = "ended" | "failed" | "dial-failed" | "dial-timeout" | "frame-refused" | "sender-mismatch" | "replaced" | "silent" | "crowded-out" | "handler-failed" | "removed" | "cut" | "closing";
declare const DELIVERIES_PER_ADVANCE_MAX = 100000;
declare const DIAL_BACKOFF: BackoffOptions;
type DialState = "none" | "waiting" | "dialling" | "connected" | "authentic";
interface DropCounts {
  readonly bufferFull: number;
  readonly noPath: number;
  readonly tooLarge: number;
}
declare const FRAME_BYTES_MAX: number;
interface FaultCounts {
  carried: number;
  lost: number;
  duplicated: number;
  reordered: number;
  reset: number;
  cut: number;
  throttled: number;
}
interface ForgedFrame extends WireFrame {
  readonly delayMs: number;
}
interface Frame {
  readonly from: NodeId;
  readonly type: FrameType;
  readonly payload: Uint8Array;
}
type FrameHandler = (frame: Frame) => "authentic" | "unproven";
type FrameRefusal = "too-large" | "truncated" | "unknown-kind" | "malformed";
interface InMemoryNetwork {
  transport(options: InMemoryTransportOptions): Transport;
  setFaults(faults: Partial<NetworkFaults>): void;
  setAdversary(adversary: Adversary | undefined): void;
  readonly counts: Readonly<FaultCounts>;
  hold(id: NodeId): void;
  release(id: NodeId): void;
  crash(id: NodeId): void;
  cut(a: NodeId, b: NodeId, direction?: "both" | "one-way"): void;
  heal(a?: NodeId, b?: NodeId, direction?: "both" | "one-way"): void;
  partition(groups: readonly (readonly NodeId[])[]): void;
  advance(nowMs: number): number;
  readonly nowMs: number;
  readonly nextDueMs: number | undefined;
}
interface InMemoryNetworkOptions {
  readonly random: () => number;
  readonly addresses?: "assumed" | "required";
  readonly scrubPayloads?: boolean;
}
interface InMemoryTransportOptions {
  readonly self: NodeId;
  readonly onFrame: FrameHandler;
  readonly onLink?: LinkObserver;
  readonly frameBytesMax?: number;
  readonly unprovenFrameBytesMax?: number;
  readonly bufferBytesMax?: number;
}
declare const LOBBY_LIMITS: LobbyLimits;
type LinkEvent = {
  readonly type: "dialling";
  readonly peer: NodeId;
  readonly connection: number;
  readonly address: string;
} | {
  readonly type: "connected";
  readonly peer: NodeId;
  readonly connection: number;
} | {
  readonly type: "accepted";
  readonly connection: number;
  readonly remote: string;
} | {
  readonly type: "claimed";
  readonly peer: NodeId;
  readonly connection: number;
} | {
  readonly type: "authenticated";
  readonly peer: NodeId;
  readonly connection: number;
  readonly dialled: boolean;
} | {
  readonly type: "confirmed";
  readonly peer: NodeId;
  readonly connection: number;
  readonly dialled: boolean;
} | {
  readonly type: "frame-refused";
  readonly peer: NodeId | undefined;
  readonly connection: number;
  readonly code: FrameRefusal;
  readonly message: string;
} | {
  readonly type: "closed";
  readonly peer: NodeId | undefined;
  readonly connection: number;
  readonly dialled: boolean;
  readonly reason: CloseReason;
  readonly cause?: unknown;
} | {
  readonly type: "accept-failed";
  readonly cause: unknown;
};
type LinkObserver = (event: LinkEvent) => void;
interface LinkState {
  readonly peer: NodeId;
  readonly address: string | undefined;
  readonly dialled: DialState;
  readonly accepted: AcceptState;
  readonly sendsOn: "dialled" | "accepted" | "none";
  readonly carriesLarge: boolean;
  readonly bufferedBytes: number;
  readonly framesSent: number;
  readonly framesReceived: number;
  readonly dropped: DropCounts;
}
interface LobbyLimits {
  readonly total: number;
  readonly perPeer: number;
}
declare const NO_FAULTS: NetworkFaults;
interface NetworkFaults {
  readonly loss: number;
  readonly duplicate: number;
  readonly delayMs: readonly [
    min: number,
    max: number
  ];
  readonly reorder: number;
  readonly reorderMs: number;
  readonly reset: number;
  readonly bytesPerMs: number;
}
interface OpenOptions {
  readonly self: NodeId;
  readonly onFrame: FrameHandler;
  readonly onLink: (event: LinkEvent) => void;
  readonly frameBytesMax?: number;
  readonly unprovenFrameBytesMax?: number;
  readonly bufferBytesMax?: number;
  readonly address?: string;
}
interface TcpOptions {
  readonly self: NodeId;
  readonly listen: {
    readonly host: string;
    readonly port: number;
  };
  readonly onFrame: FrameHandler;
  readonly onLink?: LinkObserver;
  readonly frameBytesMax?: number;
  readonly unprovenFrameBytesMax?: number;
  readonly bufferBytesMax?: number;
  readonly random?: () => number;
  readonly dialBackoff?: BackoffOptions;
  readonly dialTimeoutMs?: number;
  readonly keepaliveMs?: number;
  readonly closeTimeoutMs?: number;
  readonly unprovenConnections?: LobbyLimits;
}
interface TcpSettings {
  readonly self: NodeId;
  readonly onFrame: FrameHandler;
  readonly frameBytesMax: number;
  readonly unprovenFrameBytesMax: number;
  readonly bufferBytesMax: number;
  readonly random: () => number;
  readonly dialBackoff: BackoffOptions;
  readonly dialTimeoutMs: number;
  readonly linkFrames: boolean;
  readonly tickMs: number;
  readonly closeTimeoutMs: number;
  readonly unprovenConnections: LobbyLimits;
}
declare class TcpTransport implements Transport {
  readonly address: Address;
  constructor(server: $nodenet.Server, address: Address, settings: TcpSettings, onLink: (event: LinkEvent) => void);
  send(to: NodeId, type: FrameType, parts: readonly Uint8Array[]): boolean;
  setPeer(id: NodeId, address: string | undefined): void;
  peers(): readonly LinkState[];
  close(): Promise<void>;
}
declare class TestNode {
  readonly id: NodeId;
  readonly received: Frame[];
  readonly events: LinkEvent[];
  verdict: (frame: Frame) => "authentic" | "unproven";
  constructor(id: NodeId);
  get transport(): Transport;
  get address(): string;
  open(fixture: TransportFixture, options?: Partial<OpenOptions>): Promise<this>;
  link(peer: NodeId): LinkState | undefined;
  happened(type: LinkEvent["type"]): LinkEvent[];
}
interface Transport {
  send(to: NodeId, type: FrameType, parts: readonly Uint8Array[]): boolean;
  setPeer(peer: NodeId, address: string | undefined): void;
  peers(): readonly LinkState[];
  close(): Promise<void>;
}
declare class TransportError extends Error {
  readonly name = "TransportError";
  readonly code: TransportErrorCode;
  constructor(code: TransportErrorCode, message: string, options?: ErrorOptions);
}
type TransportErrorCode = "address-in-use" | "address-denied" | "bad-address" | "listen-failed" | "id-in-use";
interface TransportFactory {
  readonly name: string;
  create(): TransportFixture;
}
interface TransportFixture {
  open(options: OpenOptions): Promise<TransportUnderTest>;
  progress(): Promise<void>;
}
interface TransportUnderTest {
  readonly transport: Transport;
  readonly address: string;
}
declare const UNPROVEN_FRAME_BYTES_MAX: number;
interface WireFrame {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: FrameType;
  readonly payload: Uint8Array;
}
declare function inMemoryNetwork(options: InMemoryNetworkOptions): InMemoryNetwork;
declare function tcp(options: TcpOptions): Promise<TcpTransport>;
declare function testId(digit: string): NodeId;
declare function transportConformance(factory: TransportFactory): void;

// packages/wire
interface Address {
  readonly host: string;
  readonly port: number;
}
interface AppendEntries {
  readonly type: "append-entries";
  readonly seqno: Seqno;
  readonly prevSeqno: Seqno;
  readonly view: View;
  readonly prevView: View;
  readonly commitSeqno: Seqno;
  readonly viewOfSeqno: View;
}
interface AppendEntriesResponse {
  readonly type: "append-entries-response";
  readonly view: View;
  readonly lastSeqno: Seqno;
  readonly success: boolean;
}
type Ballot = $zod.z.infer<typeof Ballot$2>;
declare const Ballot$2: $zod.z.ZodReadonly<$zod.z.ZodObject<{
  action: $zod.z.ZodDiscriminatedUnion<[
    $zod.z.ZodReadonly<$zod.z.ZodObject<{
      type: $zod.z.ZodLiteral<"trust-node">;
      nodeId: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
    }, $zod.z.core.$strict>>,
    $zod.z.ZodReadonly<$zod.z.ZodObject<{
      type: $zod.z.ZodLiteral<"remove-node">;
      nodeId: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
    }, $zod.z.core.$strict>>,
    $zod.z.ZodReadonly<$zod.z.ZodObject<{
      type: $zod.z.ZodLiteral<"rotate-ledger-secret">;
      current: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">;
    }, $zod.z.core.$strict>>,
    $zod.z.ZodReadonly<$zod.z.ZodObject<{
      type: $zod.z.ZodLiteral<"transfer-primary">;
      nodeId: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
      view: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "View", "out">;
    }, $zod.z.core.$strict>>
  ], "type">;
  memberId: $zod.z.ZodString;
  signature: $zod.z.ZodString;
}, $zod.z.core.$strict>>;
type BallotAnswer = $zod.z.infer<typeof BallotAnswer$2>;
declare const BallotAnswer$2: $zod.z.ZodReadonly<$zod.z.ZodObject<{
  txId: $zod.z.ZodString;
  status: $zod.z.ZodEnum<{
    accepted: "accepted";
    open: "open";
  }>;
}, $zod.z.core.$strict>>;
declare const CERTIFICATE_BYTES_MAX$2: number;
interface ChannelConfirm extends RecordTrailer {
  readonly kind: "confirm";
  readonly handshakeId: Uint8Array;
  readonly header: Uint8Array;
}
interface ChannelFinal extends Signed {
  readonly kind: "final";
  readonly handshakeId: Uint8Array;
}
interface ChannelFinalV1 {
  readonly kind: "final";
  readonly signature: Uint8Array;
}
interface ChannelInit extends ChannelInitFields, Signed {
  readonly kind: "init";
}
interface ChannelInitFields {
  readonly initiator: NodeId;
  readonly responder: NodeId;
  readonly nonce: Uint8Array;
  readonly share: Uint8Array;
  readonly certificate: Uint8Array;
}
interface ChannelInitV1 {
  readonly kind: "init";
  readonly share: Uint8Array;
  readonly signature: Uint8Array;
  readonly certificate: Uint8Array;
  readonly salt: Uint8Array;
}
interface ChannelResponse extends ChannelResponseFields, Signed {
  readonly kind: "response";
}
interface ChannelResponseFields {
  readonly handshakeId: Uint8Array;
  readonly nonce: Uint8Array;
  readonly share: Uint8Array;
  readonly certificate: Uint8Array;
}
interface ChannelResponseV1 {
  readonly kind: "response";
  readonly share: Uint8Array;
  readonly signature: Uint8Array;
  readonly certificate: Uint8Array;
}
type ChannelState = $zod.z.infer<typeof ChannelState$2>;
declare const ChannelState$2: $zod.z.ZodReadonly<$zod.z.ZodObject<{
  peer: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
  state: $zod.z.ZodEnum<{
    ESTABLISHED: "ESTABLISHED";
    INACTIVE: "INACTIVE";
    INITIATED: "INITIATED";
    WAITING_FOR_FINAL: "WAITING_FOR_FINAL";
  }>;
  open: $zod.z.ZodBoolean;
  version: $zod.z.ZodLiteral<1 | 2>;
  keyAgeMs: $zod.z.ZodNullable<$zod.z.ZodInt>;
  sent: $zod.z.ZodInt;
  received: $zod.z.ZodInt;
  recordsLeft: $zod.z.ZodInt;
  lastError: $zod.z.ZodNullable<$zod.z.ZodString>;
  exchanges: $zod.z.ZodInt;
}, $zod.z.core.$strict>>;
type ConsensusMessage = AppendEntries | AppendEntriesResponse | RequestVote | RequestVoteResponse | ProposeRequestVote;
interface DecodedConsensus {
  readonly message: ConsensusMessage;
  readonly entriesDigest?: Uint8Array;
}
declare const ELECTION_PRE_VOTE = 0;
declare const ELECTION_REGULAR = 1;
declare const ENTRIES_DIGEST_BYTES = 32;
declare const ERROR_CODES: readonly [
  "no-quorum",
  "no-primary",
  "not-found",
  "not-held",
  "startup-seqno-old",
  "malformed",
  "too-large",
  "overloaded",
  "timeout",
  "not-trusted",
  "forbidden",
  "conflict",
  "lost",
  "internal",
  "method-not-allowed",
  "stopping",
  "retired"
];
type ElectionType = typeof ELECTION_PRE_VOTE | typeof ELECTION_REGULAR;
type EntriesPage = $zod.z.infer<typeof EntriesPage$2>;
declare const EntriesPage$2: $zod.z.ZodReadonly<$zod.z.ZodObject<{
  from: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">;
  to: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">;
  next: $zod.z.ZodNullable<$zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">>;
  entries: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodObject<{
    txId: $zod.z.ZodString;
    bytes: $zod.z.ZodInt;
    writeSetDigest: $zod.z.ZodString;
    claimsDigest: $zod.z.ZodNullable<$zod.z.ZodString>;
    signature: $zod.z.ZodNullable<$zod.z.ZodReadonly<$zod.z.ZodObject<{
      node: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
      root: $zod.z.ZodString;
    }, $zod.z.core.$strict>>>;
    publicMaps: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodObject<{
      name: $zod.z.ZodString;
      writes: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodTuple<[
        $zod.z.ZodType<Uint8Array<ArrayBufferLike>, string, $zod.z.core.$ZodTypeInternals<Uint8Array<ArrayBufferLike>, string>>,
        $zod.z.ZodType<Uint8Array<ArrayBufferLike>, string, $zod.z.core.$ZodTypeInternals<Uint8Array<ArrayBufferLike>, string>>
      ], null>>>>;
      removes: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodType<Uint8Array<ArrayBufferLike>, string, $zod.z.core.$ZodTypeInternals<Uint8Array<ArrayBufferLike>, string>>>>;
    }, $zod.z.core.$strict>>>>;
    privateMaps: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodObject<{
      name: $zod.z.ZodString;
      writes: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodTuple<[
        $zod.z.ZodType<Uint8Array<ArrayBufferLike>, string, $zod.z.core.$ZodTypeInternals<Uint8Array<ArrayBufferLike>, string>>,
        $zod.z.ZodType<Uint8Array<ArrayBufferLike>, string, $zod.z.core.$ZodTypeInternals<Uint8Array<ArrayBufferLike>, string>>
      ], null>>>>;
      removes: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodType<Uint8Array<ArrayBufferLike>, string, $zod.z.core.$ZodTypeInternals<Uint8Array<ArrayBufferLike>, string>>>>;
    }, $zod.z.core.$strict>>>>;
    privateBytes: $zod.z.ZodInt;
  }, $zod.z.core.$strict>>>>;
}, $zod.z.core.$strict>>;
type ErrorAnswer = $zod.z.infer<typeof ErrorAnswer$2>;
declare const ErrorAnswer$2: $zod.z.ZodReadonly<$zod.z.ZodObject<{
  error: $zod.z.ZodReadonly<$zod.z.ZodObject<{
    code: $zod.z.ZodEnum<{
      conflict: "conflict";
      forbidden: "forbidden";
      internal: "internal";
      lost: "lost";
      malformed: "malformed";
      "method-not-allowed": "method-not-allowed";
      "no-primary": "no-primary";
      "no-quorum": "no-quorum";
      "not-found": "not-found";
      "not-held": "not-held";
      "not-trusted": "not-trusted";
      overloaded: "overloaded";
      retired: "retired";
      "startup-seqno-old": "startup-seqno-old";
      stopping: "stopping";
      timeout: "timeout";
      "too-large": "too-large";
    }>;
    message: $zod.z.ZodString;
    retryable: $zod.z.ZodBoolean;
    txId: $zod.z.ZodExactOptional<$zod.z.ZodString>;
  }, $zod.z.core.$strict>>;
}, $zod.z.core.$strict>>;
type ErrorCode = (typeof ERROR_CODES)[number];
declare const FORWARDED_PATH_BYTES_MAX: number;
declare const FRAME_CHANNEL = 0;
declare const FRAME_CONSENSUS = 1;
declare const FRAME_FORWARDED = 2;
declare const FRAME_HEADER_BYTES = 84;
type ForwardedHeader = {
  readonly type: "command";
  readonly commandId: number;
  readonly view: View;
} | {
  readonly type: "response";
  readonly commandId: number;
  readonly terminateSession: boolean;
};
interface ForwardedRequest {
  readonly sessionId: number;
  readonly callerCertificate?: Uint8Array;
  readonly method: string;
  readonly path: string;
  readonly body: Uint8Array;
}
interface ForwardedResponse {
  readonly sessionId: number;
  readonly status: number;
  readonly body: Uint8Array;
}
interface FrameHead {
  readonly type: FrameType;
  readonly sender: NodeId;
  readonly payloadOffset: number;
  readonly frameEnd: number;
}
type FrameType = typeof FRAME_CHANNEL | typeof FRAME_CONSENSUS | typeof FRAME_FORWARDED;
type GovernanceAction = $zod.z.infer<typeof GovernanceAction$2>;
declare const GovernanceAction$2: $zod.z.ZodDiscriminatedUnion<[
  $zod.z.ZodReadonly<$zod.z.ZodObject<{
    type: $zod.z.ZodLiteral<"trust-node">;
    nodeId: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
  }, $zod.z.core.$strict>>,
  $zod.z.ZodReadonly<$zod.z.ZodObject<{
    type: $zod.z.ZodLiteral<"remove-node">;
    nodeId: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
  }, $zod.z.core.$strict>>,
  $zod.z.ZodReadonly<$zod.z.ZodObject<{
    type: $zod.z.ZodLiteral<"rotate-ledger-secret">;
    current: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">;
  }, $zod.z.core.$strict>>,
  $zod.z.ZodReadonly<$zod.z.ZodObject<{
    type: $zod.z.ZodLiteral<"transfer-primary">;
    nodeId: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
    view: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "View", "out">;
  }, $zod.z.core.$strict>>
], "type">;
declare const HANDSHAKE_ID_BYTES = 8;
declare const HANDSHAKE_NONCE_BYTES = 32;
declare const HISTORY_PAGE_ITEMS_MAX = 1000;
type HandshakeMessage = ChannelInit | ChannelResponse | ChannelFinal | ChannelConfirm;
type HandshakeMessageV1 = ChannelInitV1 | ChannelResponseV1 | ChannelFinalV1;
type HistoricalEntry = $zod.z.infer<typeof HistoricalEntry$2>;
declare const HistoricalEntry$2: $zod.z.ZodReadonly<$zod.z.ZodObject<{
  txId: $zod.z.ZodString;
  bytes: $zod.z.ZodInt;
  writeSetDigest: $zod.z.ZodString;
  claimsDigest: $zod.z.ZodNullable<$zod.z.ZodString>;
  signature: $zod.z.ZodNullable<$zod.z.ZodReadonly<$zod.z.ZodObject<{
    node: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
    root: $zod.z.ZodString;
  }, $zod.z.core.$strict>>>;
  publicMaps: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodObject<{
    name: $zod.z.ZodString;
    writes: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodTuple<[
      $zod.z.ZodType<Uint8Array<ArrayBufferLike>, string, $zod.z.core.$ZodTypeInternals<Uint8Array<ArrayBufferLike>, string>>,
      $zod.z.ZodType<Uint8Array<ArrayBufferLike>, string, $zod.z.core.$ZodTypeInternals<Uint8Array<ArrayBufferLike>, string>>
    ], null>>>>;
    removes: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodType<Uint8Array<ArrayBufferLike>, string, $zod.z.core.$ZodTypeInternals<Uint8Array<ArrayBufferLike>, string>>>>;
  }, $zod.z.core.$strict>>>>;
  privateMaps: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodObject<{
    name: $zod.z.ZodString;
    writes: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodTuple<[
      $zod.z.ZodType<Uint8Array<ArrayBufferLike>, string, $zod.z.core.$ZodTypeInternals<Uint8Array<ArrayBufferLike>, string>>,
      $zod.z.ZodType<Uint8Array<ArrayBufferLike>, string, $zod.z.core.$ZodTypeInternals<Uint8Array<ArrayBufferLike>, string>>
    ], null>>>>;
    removes: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodType<Uint8Array<ArrayBufferLike>, string, $zod.z.core.$ZodTypeInternals<Uint8Array<ArrayBufferLike>, string>>>>;
  }, $zod.z.core.$strict>>>>;
  privateBytes: $zod.z.ZodInt;
}, $zod.z.core.$strict>>;
type JoinRequest = $zod.z.infer<typeof JoinRequest$2>;
declare const JoinRequest$2: $zod.z.ZodReadonly<$zod.z.ZodObject<{
  publicKey: $zod.z.ZodString;
  encryptionKey: $zod.z.ZodExactOptional<$zod.z.ZodString>;
  nodeAddress: $zod.z.ZodString;
  apiAddress: $zod.z.ZodString;
  startupSeqno: $zod.z.ZodExactOptional<$zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">>;
}, $zod.z.core.$strict>>;
type JoinResponse = $zod.z.infer<typeof JoinResponse$2>;
declare const JoinResponse$2: $zod.z.ZodDiscriminatedUnion<[
  $zod.z.ZodReadonly<$zod.z.ZodObject<{
    status: $zod.z.ZodLiteral<"pending">;
    nodeId: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
  }, $zod.z.core.$strict>>,
  $zod.z.ZodReadonly<$zod.z.ZodObject<{
    status: $zod.z.ZodLiteral<"trusted">;
    nodeId: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
    network: $zod.z.ZodReadonly<$zod.z.ZodObject<{
      serviceCertificate: $zod.z.ZodString;
      servicePrivateKey: $zod.z.ZodString;
      endorsedCertificate: $zod.z.ZodString;
      ledgerSecrets: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodObject<{
        from: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">;
        key: $zod.z.ZodString;
      }, $zod.z.core.$strict>>>>;
      nodes: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodObject<{
        id: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
        status: $zod.z.ZodEnum<{
          pending: "pending";
          retired: "retired";
          trusted: "trusted";
        }>;
        retiredCommitted: $zod.z.ZodExactOptional<$zod.z.ZodLiteral<true>>;
        nodeAddress: $zod.z.ZodString;
        apiAddress: $zod.z.ZodString;
      }, $zod.z.core.$strict>>>>;
      trustSeqno: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">;
    }, $zod.z.core.$strict>>;
  }, $zod.z.core.$strict>>
], "status">;
type JoinedNetwork = $zod.z.infer<typeof JoinedNetwork$2>;
declare const JoinedNetwork$2: $zod.z.ZodReadonly<$zod.z.ZodObject<{
  serviceCertificate: $zod.z.ZodString;
  servicePrivateKey: $zod.z.ZodString;
  endorsedCertificate: $zod.z.ZodString;
  ledgerSecrets: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodObject<{
    from: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">;
    key: $zod.z.ZodString;
  }, $zod.z.core.$strict>>>>;
  nodes: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodObject<{
    id: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
    status: $zod.z.ZodEnum<{
      pending: "pending";
      retired: "retired";
      trusted: "trusted";
    }>;
    retiredCommitted: $zod.z.ZodExactOptional<$zod.z.ZodLiteral<true>>;
    nodeAddress: $zod.z.ZodString;
    apiAddress: $zod.z.ZodString;
  }, $zod.z.core.$strict>>>>;
  trustSeqno: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">;
}, $zod.z.core.$strict>>;
declare const KEY_SHARE_BYTES = 97;
type KeyHistoryPage = $zod.z.infer<typeof KeyHistoryPage$2>;
declare const KeyHistoryPage$2: $zod.z.ZodReadonly<$zod.z.ZodObject<{
  from: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">;
  to: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">;
  next: $zod.z.ZodNullable<$zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">>;
  changes: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodUnion<readonly [
    $zod.z.ZodObject<{
      txId: $zod.z.ZodString;
      value: $zod.z.ZodCustom<unknown, unknown>;
    }, $zod.z.core.$strict>,
    $zod.z.ZodObject<{
      txId: $zod.z.ZodString;
      removed: $zod.z.ZodLiteral<true>;
    }, $zod.z.core.$strict>
  ]>>>>;
}, $zod.z.core.$strict>>;
declare const LEDGER_SECRETS_MAX = 4096;
interface LayoutOptions {
  readonly version?: 1 | 2;
}
interface MapWrites {
  readonly name: string;
  readonly writes: readonly (readonly [
    key: Uint8Array,
    value: Uint8Array
  ])[];
  readonly removes: readonly Uint8Array[];
}
declare const NODE_ID_BYTES = 32;
declare const NetworkNode: $zod.z.ZodReadonly<$zod.z.ZodObject<{
  id: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
  status: $zod.z.ZodEnum<{
    pending: "pending";
    retired: "retired";
    trusted: "trusted";
  }>;
  retiredCommitted: $zod.z.ZodExactOptional<$zod.z.ZodLiteral<true>>;
  nodeAddress: $zod.z.ZodString;
  apiAddress: $zod.z.ZodString;
}, $zod.z.core.$strict>>;
type NetworkNode = $zod.z.infer<typeof NetworkNode>;
type NetworkState = $zod.z.infer<typeof NetworkState$2>;
declare const NetworkState$2: $zod.z.ZodReadonly<$zod.z.ZodObject<{
  serviceCertificate: $zod.z.ZodString;
  view: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "View", "out">;
  primary: $zod.z.ZodNullable<$zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">>;
  primaryApi: $zod.z.ZodNullable<$zod.z.ZodString>;
  nodes: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodObject<{
    id: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
    status: $zod.z.ZodEnum<{
      pending: "pending";
      retired: "retired";
      trusted: "trusted";
    }>;
    retiredCommitted: $zod.z.ZodExactOptional<$zod.z.ZodLiteral<true>>;
    nodeAddress: $zod.z.ZodString;
    apiAddress: $zod.z.ZodString;
  }, $zod.z.core.$strict>>>>;
  ledgerSecretSeqno: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">;
  members: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodString>>;
}, $zod.z.core.$strict>>;
type NodeAction = Extract<GovernanceAction, {
  readonly type: "trust-node" | "remove-node";
}>;
type NodeAddresses = $zod.z.infer<typeof NodeAddresses$2>;
declare const NodeAddresses$2: $zod.z.ZodReadonly<$zod.z.ZodObject<{
  nodeAddress: $zod.z.ZodString;
  apiAddress: $zod.z.ZodString;
}, $zod.z.core.$strict>>;
declare const NodeId: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
type NodeId = $zod.z.infer<typeof NodeId>;
type NodeState = $zod.z.infer<typeof NodeState$2>;
declare const NodeState$2: $zod.z.ZodReadonly<$zod.z.ZodObject<{
  nodeId: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
  phase: $zod.z.ZodEnum<{
    active: "active";
    joining: "joining";
    pending: "pending";
    retired: "retired";
    retiring: "retiring";
    stopping: "stopping";
  }>;
  role: $zod.z.ZodEnum<{
    backup: "backup";
    candidate: "candidate";
    none: "none";
    primary: "primary";
  }>;
  view: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "View", "out">;
  lastSeqno: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">;
  committed: $zod.z.ZodString;
  primary: $zod.z.ZodNullable<$zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">>;
  channels: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodObject<{
    peer: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
    state: $zod.z.ZodEnum<{
      ESTABLISHED: "ESTABLISHED";
      INACTIVE: "INACTIVE";
      INITIATED: "INITIATED";
      WAITING_FOR_FINAL: "WAITING_FOR_FINAL";
    }>;
    open: $zod.z.ZodBoolean;
    version: $zod.z.ZodLiteral<1 | 2>;
    keyAgeMs: $zod.z.ZodNullable<$zod.z.ZodInt>;
    sent: $zod.z.ZodInt;
    received: $zod.z.ZodInt;
    recordsLeft: $zod.z.ZodInt;
    lastError: $zod.z.ZodNullable<$zod.z.ZodString>;
    exchanges: $zod.z.ZodInt;
  }, $zod.z.core.$strict>>>>;
  nodes: $zod.z.ZodReadonly<$zod.z.ZodArray<$zod.z.ZodReadonly<$zod.z.ZodObject<{
    id: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
    status: $zod.z.ZodEnum<{
      pending: "pending";
      retired: "retired";
      trusted: "trusted";
    }>;
    retiredCommitted: $zod.z.ZodExactOptional<$zod.z.ZodLiteral<true>>;
    nodeAddress: $zod.z.ZodString;
    apiAddress: $zod.z.ZodString;
  }, $zod.z.core.$strict>>>>;
  uptimeMs: $zod.z.ZodInt;
}, $zod.z.core.$strict>>;
declare const PUBLIC_PREFIX = "public:";
interface ProposeRequestVote {
  readonly type: "propose-request-vote";
  readonly view: View;
}
declare const RECORD_TRAILER_BYTES: number;
declare class Reader$2 {
  constructor(bytes: Uint8Array);
  get offset(): number;
  get remaining(): number;
  u8(field?: string): number;
  u32(field?: string): number;
  u64(field?: string): number;
  bytes(count: number, field?: string): Uint8Array;
  blob32(bytesMax?: number, field?: string): Uint8Array;
  blob64(bytesMax?: number, field?: string): Uint8Array;
  rest(): Uint8Array;
  done(): void;
}
type RecordAnswer = $zod.z.infer<typeof RecordAnswer$2>;
declare const RecordAnswer$2: $zod.z.ZodReadonly<$zod.z.ZodObject<{
  key: $zod.z.ZodString;
  value: $zod.z.ZodCustom<unknown, unknown>;
  txId: $zod.z.ZodString;
}, $zod.z.core.$strict>>;
interface RecordTrailer {
  readonly keyId: Uint8Array;
  readonly counter: number;
  readonly tag: Uint8Array;
}
interface RequestVote {
  readonly type: "request-vote";
  readonly view: View;
  readonly lastCommittableSeqno: Seqno;
  readonly viewOfLastCommittableSeqno: View;
  readonly election: ElectionType;
}
interface RequestVoteResponse {
  readonly type: "request-vote-response";
  readonly view: View;
  readonly granted: boolean;
  readonly election: ElectionType;
}
declare const SHOWN_ENTRY_BYTES_MAX: number;
declare const Seqno: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">;
type Seqno = $zod.z.infer<typeof Seqno>;
interface Signed {
  readonly signed: Uint8Array;
  readonly signature: Uint8Array;
}
interface TxId {
  readonly view: View;
  readonly seqno: Seqno;
}
type TxStatus$2 = $zod.z.infer<typeof TxStatus$3>;
declare const TxStatus$3: $zod.z.ZodEnum<{
  committed: "committed";
  invalid: "invalid";
  pending: "pending";
  unknown: "unknown";
}>;
type TxStatusResponse = $zod.z.infer<typeof TxStatusResponse$2>;
declare const TxStatusResponse$2: $zod.z.ZodReadonly<$zod.z.ZodObject<{
  txId: $zod.z.ZodString;
  status: $zod.z.ZodEnum<{
    committed: "committed";
    invalid: "invalid";
    pending: "pending";
    unknown: "unknown";
  }>;
}, $zod.z.core.$strict>>;
declare const V1_FIELD_BYTES_MAX: number;
declare const VIEW_MAX = 2147483647;
declare const View: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "View", "out">;
type View = $zod.z.infer<typeof View>;
declare class WireError extends Error {
  readonly name = "WireError";
  readonly code: WireErrorCode;
  constructor(code: WireErrorCode, message: string, options?: ErrorOptions);
}
type WireErrorCode = "truncated" | "trailing" | "unknown-kind" | "out-of-range" | "too-large" | "utf8" | "malformed";
type WriteAnswer = $zod.z.infer<typeof WriteAnswer$2>;
declare const WriteAnswer$2: $zod.z.ZodReadonly<$zod.z.ZodObject<{
  txId: $zod.z.ZodString;
  status: $zod.z.ZodEnum<{
    committed: "committed";
    pending: "pending";
  }>;
}, $zod.z.core.$loose>>;
type WriteSet = readonly MapWrites[];
declare class Writer {
  constructor(capacity?: number);
  get length(): number;
  u8(value: number): this;
  u32(value: number): this;
  u64(value: number): this;
  bytes(bytes: Uint8Array): this;
  blob32(bytes: Uint8Array): this;
  blob64(bytes: Uint8Array): this;
  done(): Uint8Array;
}
declare function ballotBytes(serviceId: string, action: GovernanceAction): Uint8Array;
declare function base64(bytes: Uint8Array): string;
declare function concatBytes(...parts: readonly Uint8Array[]): Uint8Array;
declare function consensusHeaderBytes(payload: Uint8Array, { version }?: LayoutOptions): number;
declare function decodeConsensus(header: Uint8Array, { version }?: LayoutOptions): DecodedConsensus;
declare function decodeForwardedHeader(bytes: Uint8Array, { version }?: LayoutOptions): ForwardedHeader;
declare function decodeForwardedRequest(bytes: Uint8Array): ForwardedRequest;
declare function decodeForwardedResponse(bytes: Uint8Array): ForwardedResponse;
declare function decodeHandshake(payload: Uint8Array): HandshakeMessage;
declare function decodeHandshakeV1(payload: Uint8Array): HandshakeMessageV1;
declare function decodeRecordTrailer(bytes: Uint8Array): RecordTrailer;
declare function encodeConfirm(handshakeId: Uint8Array): Uint8Array;
declare function encodeConsensus(message: ConsensusMessage, entriesDigest?: Uint8Array, { version }?: LayoutOptions): Uint8Array;
declare function encodeFinalUnsigned(handshakeId: Uint8Array): Uint8Array;
declare function encodeForwardedHeader(header: ForwardedHeader, { version }?: LayoutOptions): Uint8Array;
declare function encodeForwardedRequest(request: ForwardedRequest): Uint8Array;
declare function encodeForwardedResponse({ sessionId, status, body }: ForwardedResponse): Uint8Array;
declare function encodeFrameHeader(type: FrameType, sender: NodeId, payloadBytes: number): Uint8Array;
declare function encodeHandshakeV1(message: HandshakeMessageV1): Uint8Array;
declare function encodeInitUnsigned({ initiator, responder, nonce, share, certificate }: ChannelInitFields): Uint8Array;
declare function encodeRecordTrailer({ keyId, counter, tag }: RecordTrailer): Uint8Array;
declare function encodeResponseUnsigned({ handshakeId, nonce, share, certificate }: ChannelResponseFields): Uint8Array;
declare function equalBytes(a: Uint8Array, b: Uint8Array): boolean;
declare function formatAddress({ host, port }: Address): string;
declare function formatTxId(txId: TxId): string;
declare function forwardedHeaderBytes(payload: Uint8Array): number;
declare function fromBase64(text: string): Uint8Array;
declare function fromHex(text: string): Uint8Array;
declare function fromUtf8(bytes: Uint8Array): string;
declare function hex(bytes: Uint8Array): string;
declare function nodeIdBytes(id: NodeId): Uint8Array;
declare function nodeIdFromBytes(bytes: Uint8Array): NodeId;
declare function parseAddress(text: string): Address;
declare const parseBallot: (value: unknown) => Ballot;
declare const parseBallotAnswer: (value: unknown) => BallotAnswer;
declare const parseEntriesPage: (value: unknown) => EntriesPage;
declare const parseErrorAnswer: (value: unknown) => ErrorAnswer;
declare function parseFrameHead(buffer: Uint8Array, offset: number, end: number, maxBytes: number): FrameHead | undefined;
declare const parseHistoricalEntry: (value: unknown) => HistoricalEntry;
declare const parseJoinRequest: (value: unknown) => JoinRequest;
declare const parseJoinResponse: (value: unknown) => JoinResponse;
declare function parseJson(text: string | Uint8Array): unknown;
declare const parseKeyHistoryPage: (value: unknown) => KeyHistoryPage;
declare const parseNetworkState: (value: unknown) => NetworkState;
declare const parseNodeAddresses: (value: unknown) => NodeAddresses;
declare function parseNodeId(text: string): NodeId;
declare const parseNodeState: (value: unknown) => NodeState;
declare const parseRecordAnswer: (value: unknown) => RecordAnswer;
declare function parseTxId(text: string): TxId;
declare const parseTxStatusResponse: (value: unknown) => TxStatusResponse;
declare const parseWriteAnswer: (value: unknown) => WriteAnswer;
declare const seqno: (value: number) => Seqno;
declare function utf8(text: string): Uint8Array;
declare const view: (value: number) => View;
