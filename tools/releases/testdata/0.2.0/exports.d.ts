import * as $vite from "vite";
import * as $zod from "zod";
declare namespace sealane_vite {
  export {
    sealane,
    type SealaneOptions,
  };
}
export { sealane_vite as "sealane/vite" };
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
    type ExchangeStep,
    type FrameVerdict,
    type HandshakeErrorCode,
    type OpenedRecord,
    type RecordErrorCode,
    type TimeoutCode,
  };
}
export { _sealane_channel as "@sealane/channel" };
declare namespace _sealane_channel_v1 {
  export {
    ChannelV1,
  };
}
export { _sealane_channel_v1 as "@sealane/channel/v1" };
declare namespace _sealane_client {
  export {
    ATTEMPT_TIMEOUT_MS_DEFAULT,
    ClientError,
    TIMEOUT_MS_DEFAULT,
    URLS_MAX,
    connect,
    isRecordKey,
    type ApplicationClient,
    type CallOptions,
    type CallRequest,
    type ChangesOptions,
    type Client,
    type ClientCertificate,
    type ClientErrorCode,
    type ClientErrorDetails,
    type Clock,
    type ConnectOptions,
    type Fetch,
    type FetchAnswer,
    type FetchInit,
    type GetOptions,
    type ListOptions,
    type PutAnswer,
    type PutManyOptions,
    type PutManyResult,
    type PutOptions,
    type RangeOptions,
    type ReceiptChecks,
    type ReceiptForm,
    type ReceiptOptions,
    type RecordChange,
    type RecordsChange,
    type RemoveOptions,
    type RequestTo,
    type VerifiedReceipt,
  };
}
export { _sealane_client as "@sealane/client" };
declare namespace _sealane_consensus {
  export {
    LogReplay,
    Replica,
    reachOf,
    replayLog,
    type Configuration,
    type Durability,
    type Entry,
    type HardState,
    type Input,
    type Output,
    type ReadRefusal,
    type ReplayOptions,
    type ReplicaOptions,
    type RestoredState,
    type RetirementPhase,
    type Role,
    type SecondEntry,
    type TransferOutcome,
    type ViewStart,
  };
}
export { _sealane_consensus as "@sealane/consensus" };
declare namespace _sealane_crypto {
  export {
    AEAD_TAG_BYTES,
    CERTIFICATE_BYTES_MAX,
    CertificateError,
    CryptoError,
    DerReader,
    EndorsementCache,
    createSelfSigned,
    createServiceIdentity,
    endorse,
    endorseService,
    nobleSuite,
    parseCertificate,
    pemDecode,
    pemEncode,
    readCertificate,
    signatureFromDer,
    signatureToDer,
    spkiHash,
    type AeadKey,
    type AuthorityReference,
    type Certificate,
    type CertificateErrorCode,
    type CertificateExtension,
    type CertificateFields,
    type CertificateTimes,
    type CryptoErrorCode,
    type CryptoSuite,
    type Curve,
    type EndorseOptions,
    type EndorsementOptions,
    type HashName,
    type HashStream,
    type KeyPair,
    type KeyUsageName,
    type KeyWrapping,
    type OpeningStream,
    type PrivateKey,
    type PublicJwk,
    type PublicKey,
    type SealedBytes,
    type SealingStream,
    type ServiceIdentity,
    type ServiceOptions,
    type SubjectOptions,
    type TokenSignatures,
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
    nativeTokenSignatures,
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
    MAP_KEYS_MAX,
    MAP_NAME_CHARS_MAX,
    Reader,
    Store,
    TRANSACTION_BYTES_MAX,
    Transaction,
    TypedMap,
    TypedReader,
    VALUE_BYTES_MAX,
    integer,
    isPublicMap,
    json,
    map,
    rawBytes,
    tuple,
    type Bound,
    type Codec,
    type CommittedEntries,
    type CommittedEntry,
    type CommittedMap,
    type Index,
    type IndexedMap,
    type Installation,
    type KeptState,
    type KeyPrefix,
    type KvErrorCode,
    type MapHandle,
    type Range$2 as Range,
    type StateName,
    u64,
    utf8Text,
  };
}
export { _sealane_kv as "@sealane/kv" };
declare namespace _sealane_ledger {
  export {
    LedgerError,
    LedgerSecrets,
    buildReceipt,
    decodeEntry,
    directoryReader,
    entriesFrom,
    findTransaction,
    memorySource,
    queryEntries,
    queryKey,
    receiptOf,
    shownMaps,
    type BuiltReceipt,
    type Checkpoint,
    type DecodedEntry,
    type EntryReader,
    type KeyChange,
    type LedgerErrorCode,
    type LedgerFile,
    type LedgerRefused,
    type LedgerSecret,
    type LedgerSource,
    type LedgerVerified,
    type PlacedEntry,
    type QueryOptions,
    type RangeOptions$2 as RangeOptions,
    type ReceiptOptions$2 as ReceiptOptions,
    type Shown,
    type ShownMap,
    type SignatureRecord,
    type SourceReceiptOptions,
    type TrustState,
    type VerifiedEntry,
    type VerifyOptions,
    type VerifyResult,
    verifiedEntries,
    verifyLedger,
  };
}
export { _sealane_ledger as "@sealane/ledger" };
declare namespace _sealane_ledger_append {
  export {
    CHUNK_BYTES_DEFAULT,
    ENDORSED_CERTIFICATES_TABLE,
    ENTRY_BYTES_MAX,
    FLAG_CHUNK_ENDS_AFTER,
    FLAG_CHUNK_ENDS_BEFORE,
    FORMER_SERVICES_TABLE,
    IV_OFFSET,
    Ledger,
    MerkleTree,
    NODES_INFO_TABLE,
    PUBLIC_LENGTH_OFFSET,
    SERVICE_INFO_TABLE,
    SINGLE_KEY,
    TAG_OFFSET,
    commitEvidence,
    encodeEntry,
    entriesDigest,
    isSignatureEntry,
    parseEntryHeader,
    splitEntries,
    type EntryInput,
    type LedgerEntry,
    type LedgerOptions,
    type LedgerStorage,
    type ServiceSigner,
    type SignatureEntry,
    type StorageStats,
    type StoredEntry,
  };
}
export { _sealane_ledger_append as "@sealane/ledger/append" };
declare namespace _sealane_ledger_snapshot {
  export {
    SNAPSHOT_EVIDENCE_TABLE,
    SNAPSHOT_FILE_BYTES_MAX,
    decodeSnapshot,
    encodeSnapshot,
    parseSnapshotName,
    readSnapshot,
    snapshotBase,
    snapshotEvidence,
    snapshotSteps,
    takeNothing,
    type DecodedSnapshot,
    type EncodedSnapshot,
    type LedgerBase,
    type MapHead,
    type SnapshotBytes,
    type SnapshotDigest,
    type SnapshotEntries,
    type SnapshotEntry,
    type SnapshotInput,
    type SnapshotMap,
    type SnapshotMapState,
    type SnapshotName,
    type SnapshotStart,
    type TakeState,
    type VerifiedSnapshot,
    type VerifySnapshotOptions,
    verifySnapshot,
    verifySnapshotFile,
  };
}
export { _sealane_ledger_snapshot as "@sealane/ledger/snapshot" };
declare namespace _sealane_ledger_recovery {
  export {
    HISTORICAL_SECRET_TABLE,
    RECOVERY_SHARES_TABLE,
    makeRecovery,
    readRecovery,
    recoverSecrets,
    type NewSecret,
    type RecoveredSecrets,
    type RecoveryRecords,
    type RecoveryShares,
    type ShareHolders,
  };
}
export { _sealane_ledger_recovery as "@sealane/ledger/recovery" };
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
declare namespace _sealane_ledger_backup {
  export {
    backUp,
    backupContents,
    planRestore,
    restoreLedger,
    type BackedUp,
    type BackupContents,
    type BackupOptions,
    type BackupPlace,
    type BackupSource,
    type RestoreOptions,
    type RestorePlan,
  };
}
export { _sealane_ledger_backup as "@sealane/ledger/backup" };
declare namespace _sealane_ledger_files {
  export {
    FileLedger,
    SnapshotDirectory,
    archiveBelow,
    backupDirectory,
    ledgerDirectory,
    nodeDisk,
    openLedger,
    snapshotDirectory,
    type ArchiveOptions,
    type Archived,
    type Disk,
    type DiskFile,
    type GrowingSnapshot,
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
declare namespace _sealane_monitor {
  export {
    startMonitor,
    type Logger,
    type Monitor,
    type MonitorOptions,
  };
}
export { _sealane_monitor as "@sealane/monitor" };
declare namespace _sealane_node {
  export {
    CLOCKS_DIFFER_MS_MAX,
    DetailedReply,
    NodeError,
    RequestError,
    any,
    apiKey,
    authenticated,
    backupSource,
    callerOfEntry,
    changes,
    clientCertificate,
    defineApp,
    detailed,
    everyone,
    expireAt,
    history,
    holdsNode,
    jwt,
    lastBackup,
    listUsers,
    makeDirectory,
    migration,
    noteBackup,
    putUser,
    read,
    recordsApp,
    removeUser,
    role,
    scheduledRuns,
    startNode,
    type App,
    type AuthenticationContext,
    type Authenticator,
    type Caller,
    type CertificateName,
    type Credentials,
    type Endpoint,
    type EndpointRequest,
    type Everyone,
    type HistoryRange,
    type JoinService,
    type JwtOptions,
    type KeyChanges,
    type ListenOptions,
    type MapChanges,
    type MemberOptions,
    type Migration,
    type NewService,
    type NodeErrorCode,
    type NodeEvent,
    type NodeOptions,
    type QueueState,
    type Random,
    type RecoverService,
    type ReplyDetails,
    type RestoreService,
    type ResumeNode,
    type Rule,
    type RunningNode,
    type Scheduled,
    type Vitals,
    type Voting,
    type WebOptions,
    type WriteResult,
    userWith,
    write,
  };
}
export { _sealane_node as "@sealane/node" };
declare namespace _sealane_node_core {
  export {
    ALWAYS,
    CLOCKS_DIFFER_MS_MAX,
    DetailedReply,
    FaultError,
    NodeCore,
    Replay,
    RequestError,
    SIGNING_DEFAULTS,
    SnapshotState,
    THIS_RELEASE,
    any,
    apiKey,
    authenticated,
    callerOfEntry,
    changes,
    clientCertificate,
    defineApp,
    detailed,
    endorseNode,
    everyone,
    expireAt,
    history,
    jwt,
    listUsers,
    migration,
    newServiceKeys,
    nodeIdOf,
    putUser,
    read,
    readMember,
    recordsApp,
    removeUser,
    role,
    scheduledRuns,
    serviceKeys,
    type App,
    type AuthenticationContext,
    type Authenticator,
    type Caller,
    type ClientRequest,
    type CoreConfig,
    type Credentials,
    type Direction,
    type EncryptionKey,
    type Endpoint,
    type EndpointRequest,
    type EntryMigration,
    type Everyone,
    type FaultCode,
    type HardState$2 as HardState,
    type HistoryRange,
    type Input$2 as Input,
    type JwtOptions,
    type KeptSecret,
    type KeyChanges,
    type LogKeys,
    type MapChanges,
    type Member,
    type Migration,
    type MigrationContext,
    type NodeEvent,
    type Output$2 as Output,
    type QueueState,
    type Random,
    type Release,
    type Replication,
    type ReplyDetails,
    type Role$2 as Role,
    type Rule,
    type Scheduled,
    type ServiceKeys,
    type SigningLimits,
    type Start,
    type StartSnapshot,
    type TestUser,
    type Timing,
    type Vitals,
    type Voting,
    type WriteResult,
    userWith,
    userWithKey,
    write,
  };
}
export { _sealane_node_core as "@sealane/node/core" };
declare namespace _sealane_node_testing {
  export {
    startCluster,
    type Cluster,
    type ClusterOptions,
    type TestUser,
  };
}
export { _sealane_node_testing as "@sealane/node/testing" };
declare namespace _sealane_receipt {
  export {
    ReceiptElement,
    type Proof,
    type Verdict,
  };
}
export { _sealane_receipt as "@sealane/receipt" };
declare namespace _sealane_receipt_link {
  export {
    linkTo,
    openLink,
    type Proof,
  };
}
export { _sealane_receipt_link as "@sealane/receipt/link" };
declare namespace _sealane_sim {
  export {
    Refused,
    SeededRandom,
    ViolationError,
    defineSimulation,
    findFailure,
    shrink,
    simulate,
    type Call,
    type ClientPolicy,
    type FailureSearch,
    type FaultKind,
    type FoundFailure,
    type Model,
    type Operation,
    type Outcome,
    type Reply,
    type Report$2 as Report,
    type Script,
    type Shrunk,
    type SimulationOptions,
    type StateInvariant,
    type Subject,
    type TimedFault,
    type Violation,
    type ViolationCode,
    type Workload,
  };
}
export { _sealane_sim as "@sealane/sim" };
declare namespace _sealane_sim_checks {
  export {
    History$2 as History,
    InvariantError,
    Invariants,
    ObservedLog,
    checkLinearizable,
    checkRead,
    checkRoleChange,
    checkStatuses,
    checkTxOrder,
    sameEntry,
    type Model,
    type Observed,
    type ObservedReplica,
    type Operation,
    type Outcome,
    type StatusAnswer,
    type StoredEntry$2 as StoredEntry,
    type Verdict$2 as Verdict,
  };
}
export { _sealane_sim_checks as "@sealane/sim/checks" };
declare namespace _sealane_sim_cluster {
  export {
    Cluster$2 as Cluster,
    FAULT_KINDS,
    planFaults,
    type Answer,
    type ClusterOptions$2 as ClusterOptions,
    type Fault,
    type FaultKind,
    type NodeObserver,
    type ObservedHost,
    type PlanOptions,
    type RestartOutcome,
    type Rotation,
    type SimulatedConfig,
    type SimulatedNode,
    type SimulatedRequest,
    type TimedFault,
  };
}
export { _sealane_sim_cluster as "@sealane/sim/cluster" };
declare namespace _sealane_sim_registers {
  export {
    registerModel,
    registersApp,
    registersSubject,
    registersWorkload,
    type ReadLevel,
    type Register,
    type RegisterInput,
    type RegisterOutput,
    type RegistersOptions,
  };
}
export { _sealane_sim_registers as "@sealane/sim/registers" };
declare namespace _sealane_sim_files {
  export {
    saveFailure,
    type SavedFailure,
  };
}
export { _sealane_sim_files as "@sealane/sim/files" };
declare namespace _sealane_sim_recording {
  export {
    fragmentOf,
    record,
    recordedPage,
    type Recording,
    type RunSettings,
    type SavedRun,
    type SentStep,
    type Shown$2 as Shown,
    type ShownOperation,
    type ShownState,
    type Step,
  };
}
export { _sealane_sim_recording as "@sealane/sim/recording" };
declare namespace _sealane_sim_vitest {
  export {
    simulationTest,
    type FailureSearch,
    type SimulationTestOptions,
  };
}
export { _sealane_sim_vitest as "@sealane/sim/vitest" };
declare namespace _sealane_transport {
  export {
    DELIVERIES_PER_ADVANCE_MAX,
    NO_FAULTS,
    TransportError,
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
    type FrameVerdict$2 as FrameVerdict,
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
    BUFFER_BYTES_MAX,
    DIAL_BACKOFF,
    LOBBY_LIMITS,
    tcp,
    type LobbyLimits,
    type TcpOptions,
    type TcpTransport,
  };
}
export { _sealane_transport_tcp as "@sealane/transport/tcp" };
declare namespace _sealane_wire {
  export {
    NodeId,
    PUBLIC_PREFIX,
    Seqno,
    VIEW_MAX,
    View,
    WireError,
    backoffMs,
    base64,
    concatBytes,
    equalBytes,
    formatAddress,
    formatTxId,
    fromBase64,
    fromHex,
    fromUtf8,
    hex,
    nodeIdBytes,
    parseAddress,
    parseNodeId,
    parseTxId,
    remoteNetwork,
    seqno,
    type Address,
    type BackoffRange,
    type MapWrites,
    type TxId,
    type WireErrorCode,
    type WriteSet,
    utf8,
    view,
  };
}
export { _sealane_wire as "@sealane/wire" };
declare namespace _sealane_wire_api {
  export {
    BALLOT_MS,
    BATCH_RECORDS_MAX,
    ERROR_CODES,
    ERROR_MESSAGE_CHARS_MAX,
    HISTORY_PAGE_ITEMS_MAX,
    JSON_VALUES_MAX,
    LEDGER_SECRETS_MAX,
    MEMBERS_MAX,
    OPEN_ACTIONS_MAX,
    SHOWN_ENTRY_BYTES_MAX,
    USERS_PAGE_MAX,
    actionName,
    applySchema,
    ballotBytes,
    consortiumAfter,
    consortiumOf,
    countShares,
    countsForMajorities,
    isRecordKey,
    missingText,
    moreThanHalf,
    parseActionName,
    parseBallot,
    parseBallotAnswer,
    parseBatchAnswer,
    parseBinding,
    parseEntriesPage,
    parseErrorAnswer,
    parseExactJson,
    parseGovernanceState,
    parseHistoricalEntry,
    parseIssuerKeys,
    parseJoinRequest,
    parseJoinResponse,
    parseJson,
    parseKeyHistoryPage,
    parseNetworkState,
    parseNodeAddresses,
    parseNodeRelease,
    parseNodeState,
    parseRecordAnswer,
    parseRecordsHistoryPage,
    parseRecordsPage,
    parseRemoveAnswer,
    parseTxStatusResponse,
    parseUpgradeState,
    parseUser,
    parseUsersPage,
    parseWriteAnswer,
    standingOf,
    type ApplicationTypes,
    type Ballot,
    type BallotAnswer,
    type BatchAnswer,
    type BatchResult,
    type Binding,
    type ChannelState,
    type Consortium,
    type Credential$2 as Credential,
    type DiskState,
    type EndpointTypes,
    type EndpointsOf,
    type EntriesPage,
    type ErrorAnswer,
    type ErrorCode,
    type GovernanceAction,
    type GovernanceState,
    type HistoricalEntry,
    type HistoryRange,
    type InputOf,
    type IssuerKey,
    type IssuerKeys,
    type JoinRequest,
    type JoinResponse,
    type JoinedNetwork,
    type KeyChanges,
    type KeyHistoryPage,
    type MapChanges,
    type MissingNode,
    type NetworkNode,
    type NetworkState,
    type NodeAddresses,
    type NodeRelease,
    type NodeState,
    type OpenAction,
    type OutputOf,
    type PathParams,
    type PeerState,
    type RecordAnswer,
    type RecordsHistoryPage,
    type RecordsPage,
    type RemoveAnswer,
    type Schema,
    type Serialized,
    type Standing,
    type TxStatus,
    type TxStatusResponse,
    type UpgradeState,
    type User,
    type UsersPage,
    type WriteAnswer,
  };
}
export { _sealane_wire_api as "@sealane/wire/api" };
declare namespace _sealane_wire_channel {
  export {
    CERTIFICATE_BYTES_MAX$2 as CERTIFICATE_BYTES_MAX,
    HANDSHAKE_ID_BYTES,
    HANDSHAKE_NONCE_BYTES,
    RECORD_TRAILER_BYTES,
    decodeHandshake,
    decodeRecordTrailer,
    encodeConfirm,
    encodeFinalUnsigned,
    encodeInitUnsigned,
    encodeRecordTrailer,
    encodeResponseUnsigned,
    type ChannelConfirm,
    type ChannelFinal,
    type ChannelInit,
    type ChannelInitFields,
    type ChannelResponse,
    type ChannelResponseFields,
    type HandshakeMessage,
    type RecordTrailer,
  };
}
export { _sealane_wire_channel as "@sealane/wire/channel" };
declare namespace _sealane_wire_codec {
  export {
    Reader$2 as Reader,
    Writer,
  };
}
export { _sealane_wire_codec as "@sealane/wire/codec" };
declare namespace _sealane_wire_messages {
  export {
    ELECTION_PRE_VOTE,
    ELECTION_REGULAR,
    ENTRIES_DIGEST_BYTES,
    FORWARDED_HEADER_BYTES,
    FRAME_CHANNEL,
    FRAME_CONSENSUS,
    FRAME_FORWARDED,
    FRAME_HEADER_BYTES,
    consensusHeaderBytes,
    decodeConsensus,
    decodeForwardedHeader,
    encodeConsensus,
    encodeForwardedHeader,
    encodeFrameHeader,
    parseFrameHead,
    type AppendEntries,
    type AppendEntriesResponse,
    type ConsensusMessage,
    type DecodedConsensus,
    type ElectionType,
    type ForwardedHeader,
    type FrameHead,
    type FrameType,
    type LayoutOptions,
    type ProposeRequestVote,
    type RequestVote,
    type RequestVoteResponse,
  };
}
export { _sealane_wire_messages as "@sealane/wire/messages" };
declare namespace _sealane_wire_session {
  export {
    CALL_HEADERS_BYTES_MAX,
    CALL_PATH_BYTES_MAX,
    SESSION_CALLS_MAX,
    SESSION_END,
    SESSION_MESSAGE_BYTES_MAX,
    SESSION_PATH,
    SESSION_PROTOCOL,
    WATCH_REPLIES_MAX,
    WRITE_AFTER,
    WRITE_ID,
    callBytes,
    checkCall,
    decodeCalls,
    decodeClientMessage,
    decodeNodeMessage,
    decodeReplies,
    encodeCalls,
    encodeClientMessage,
    encodeNodeMessage,
    encodeReplies,
    listsOf,
    type Call$2 as Call,
    type ClientMessage,
    type Headers$2 as Headers,
    type Reply$2 as Reply,
  };
}
export { _sealane_wire_session as "@sealane/wire/session" };

// apps/cli
interface SealaneOptions {
  readonly app: App;
  readonly nodes?: number;
  readonly dir?: string;
}
declare function sealane({ app, nodes, dir }: SealaneOptions): $vite.Plugin;

// packages/channel
interface Attempt {
  readonly handshakeId: string;
  readonly init: Uint8Array;
  readonly ephemeral: KeyPair;
}
declare class Channel {
  readonly peer: NodeId;
  readonly version: ChannelState["version"];
  protected readonly exchange: Exchange;
  protected readonly records: RecordLayer;
  constructor(options: ChannelOptions, parts?: ChannelParts);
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
  handleFrame(payload: Uint8Array, nowMs: number, stranger?: string): FrameVerdict;
  handleTick(nowMs: number): void;
  seal(header: Uint8Array, nowMs: number): Uint8Array | undefined;
  sealEncrypted(header: Uint8Array, plaintext: Uint8Array, nowMs: number): Uint8Array | "queued" | "refused";
  open(frameType: typeof FRAME_CONSENSUS | typeof FRAME_FORWARDED, headerBytes: number, payload: Uint8Array, nowMs: number): OpenedRecord | undefined;
  pollOutput(): ChannelOutput;
  close(): void;
  protected sendQueued(): void;
  protected requestIfDue(nowMs: number): void;
  protected arm(): void;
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
interface ChannelParts {
  readonly Exchange: typeof Exchange;
  readonly RecordLayer: new (limits: ChannelLimits) => RecordLayer;
}
interface ChannelSelf {
  readonly id: NodeId;
  readonly keyPair: KeyPair;
  readonly certificate: Uint8Array;
}
type ChannelStateName = ChannelState["state"];
interface ChannelTrust {
  readonly serviceCertificate: Uint8Array;
  readonly previous?: PreviousService | undefined;
  readonly trusted: (id: NodeId) => boolean;
  readonly nowMs?: () => number;
  readonly curves?: readonly Curve[];
}
declare class ChannelV1 extends Channel {
  readonly version = 1;
  protected readonly exchange: ExchangeV1;
  protected readonly records: RecordLayerV1;
  constructor(options: ChannelOptions);
  handleFrame(payload: Uint8Array, nowMs: number, stranger?: string): FrameVerdict;
  open(frameType: 1 | 2, headerBytes: number, payload: Uint8Array, nowMs: number): OpenedRecord | undefined;
  pollOutput(): ReturnType<Channel["pollOutput"]>;
}
declare const DEFAULT_LIMITS: ChannelLimits;
interface DirectionSecrets {
  readonly key: Uint8Array;
  readonly iv: Uint8Array;
  readonly keyId: Uint8Array;
}
declare class Exchange {
  protected readonly party: Party;
  protected readonly limits: ChannelLimits;
  protected readonly records: RecordLayer;
  protected readonly outputs: OutputQueue;
  protected readonly pending: PendingHandshakes;
  protected attempt: RunningAttempt | undefined;
  protected unproven: UnprovenKeys | undefined;
  protected failures: number;
  constructor(party: Party, limits: ChannelLimits, records: RecordLayer, outputs: OutputQueue);
  get completed(): number;
  get phase(): "INITIATED" | "WAITING_FOR_FINAL" | undefined;
  get isRunning(): boolean;
  get nextTimerMs(): number;
  request(nowMs: number): void;
  advance(nowMs: number): void;
  handle(payload: Uint8Array, nowMs: number, stranger?: string): boolean;
  handleProof(key: ReceiveKey): boolean;
  reset(): void;
  protected admitInit(handshakeId: string, nowMs: number, stranger: string | undefined): void;
  protected admitAnswer(nowMs: number): void;
  protected get goesFirst(): boolean;
  protected sendResponse(response: Uint8Array, pending: PendingHandshake, nowMs: number): void;
  protected sendFinal(final: Uint8Array, keys: SessionKeys, nowMs: number): void;
  protected acceptFinal(pending: PendingHandshake): void;
  protected switchKeys(keys: SessionKeys, nowMs: number): void;
  protected endAll(): void;
  protected timeOut(code: TimeoutCode, nowMs: number): void;
  protected retryLater(nowMs: number): void;
  protected createAttempt(): Attempt;
  protected send(payload: Uint8Array, step: ExchangeStep): void;
  protected note(step: ExchangeStep): void;
}
type ExchangeStep = "init-sent" | "init-received" | "response-sent" | "response-received" | "final-sent" | "final-received" | "confirm-sent" | "confirm-received";
declare class ExchangeV1 extends Exchange {
  protected readonly records: RecordLayerV1;
  get holdsRecords(): boolean;
  get nextTimerMs(): number;
  advance(nowMs: number): void;
  handle(payload: Uint8Array, nowMs: number, stranger?: string): boolean;
  handleProof(key: ReceiveKey): boolean;
  handleDoubt(nowMs: number): void;
  reset(): void;
  protected createAttempt(): Attempt;
  protected endAll(): void;
}
declare const FAILED_OPENS_MAX: number;
type FrameVerdict = "authentic" | "unproven" | "forged";
type HandshakeErrorCode = "truncated" | "trailing" | "too-large" | "out-of-range" | "malformed" | "unknown-kind" | "wrong-version" | "wrong-receiver" | "own-id" | "wrong-sender" | "untrusted" | "replayed-init" | "no-attempt" | "unknown-handshake" | "rate-limited" | "anchor-not-self-signed" | `certificate-${CertificateErrorCode}` | "identity-mismatch" | "bad-share" | "signature-length" | "bad-signature" | "collision";
interface OpenedLayer {
  readonly header: Uint8Array;
  readonly plaintext: Uint8Array;
  readonly key: ReceiveKey;
}
interface OpenedRecord {
  readonly header: Uint8Array;
  readonly plaintext: Uint8Array;
  readonly rest: Uint8Array;
}
declare class OutputQueue {
  get lastError(): ChannelErrorCode | undefined;
  push(output: PendingOutput): void;
  shift(): PendingOutput | undefined;
  clear(): void;
}
interface Party {
  readonly suite: CryptoSuite;
  readonly self: ChannelSelf;
  readonly peer: NodeId;
  readonly trust: ChannelTrust;
  readonly cache: EndorsementCache;
}
interface PendingHandshake {
  readonly handshakeId: string;
  readonly transcript: Uint8Array;
  readonly nodeKey: PublicKey;
  readonly keys: SessionKeys;
}
declare class PendingHandshakes {
  constructor(countMax: number, timeoutMs: number);
  get size(): number;
  get nextExpiryMs(): number;
  get all(): readonly PendingHandshake[];
  find(handshakeId: string): PendingHandshake | undefined;
  add(handshake: PendingHandshake, nowMs: number): void;
  remove(handshake: PendingHandshake): void;
  expire(nowMs: number): number;
  clear(): void;
}
type PendingOutput = Exclude<ChannelOutput, {
  readonly type: "wait" | "idle";
}>;
interface PreviousService {
  readonly serviceCertificate: Uint8Array;
  readonly certificate: Uint8Array;
}
declare const RECORDS_MAX = 23726566;
declare class ReceiveKey {
  readonly handshakeId: string;
  readonly keyId: number;
  constructor(suite: CryptoSuite, format: RecordFormat, secrets: DirectionSecrets, handshakeId: string);
  get lastCounter(): number;
  get received(): number;
  get failedOpens(): number;
  open(frameType: FrameType, header: Uint8Array, payload: Uint8Array): Uint8Array | RecordErrorCode;
  wipe(): void;
}
declare class ReceiveKeys {
  constructor(oldKeyMs: number);
  get newest(): ReceiveKey | undefined;
  get size(): number;
  get nextExpiryMs(): number;
  find(keyId: number): ReceiveKey | undefined;
  install(key: ReceiveKey, nowMs: number): void;
  drop(key: ReceiveKey): void;
  expire(nowMs: number): void;
  clear(): void;
}
type RecordErrorCode = "truncated-record" | "no-keys" | "unknown-key" | "replayed-counter" | "counter-too-high" | "bad-tag";
interface RecordFormat {
  readonly trailerBytes: number;
  readonly nonceBytes: number;
  readonly aadPrefixBytes: number;
  readonly windowRecords: number;
  writeAadPrefix(aad: Uint8Array, frameType: FrameType): void;
  writeNonce(nonce: Uint8Array, iv: Uint8Array, counter: number): void;
  writeTrailer(target: Uint8Array, keyId: Uint8Array, counter: number, tag: Uint8Array): void;
  readKeyId(payload: Uint8Array, offset: number): number;
  readCounter(payload: Uint8Array, offset: number): number;
  readTag(target: Uint8Array, payload: Uint8Array, offset: number): void;
}
declare class RecordLayer {
  readonly format: RecordFormat;
  protected readonly receiveKeys: ReceiveKeys;
  protected sendKey: SendKey | undefined;
  constructor(limits: ChannelLimits, format?: RecordFormat);
  get isOpen(): boolean;
  get sent(): number;
  get received(): number;
  get used(): number;
  get sinceMs(): number | undefined;
  get nextExpiryMs(): number;
  get rekeyAtMs(): number;
  isRekeyDue(nowMs: number): boolean;
  switchKeys({ send, receive }: SessionKeys, nowMs: number): void;
  seal(frameType: FrameType, header: Uint8Array, plaintext?: Uint8Array): Uint8Array | undefined;
  open(frameType: FrameType, headerBytes: number, payload: Uint8Array, handshakeId?: string): OpenedLayer | RecordErrorCode;
  expire(nowMs: number): void;
  clear(): void;
}
declare class RecordLayerV1 extends RecordLayer {
  isHeld: boolean;
  constructor(limits: ChannelLimits);
  get used(): number;
  switchKeys(keys: SessionKeys, nowMs: number): void;
  seal(frameType: FrameType, header: Uint8Array, plaintext?: Uint8Array): Uint8Array | undefined;
}
interface RunningAttempt extends Attempt {
  readonly deadlineMs: number;
  initRepeated: boolean;
}
declare class SendKey {
  constructor(suite: CryptoSuite, format: RecordFormat, secrets: DirectionSecrets);
  get sent(): number;
  seal(frameType: FrameType, header: Uint8Array, plaintext?: Uint8Array<ArrayBufferLike>): Uint8Array;
  wipe(): void;
}
interface SessionKeys {
  readonly send: SendKey;
  readonly receive: ReceiveKey;
}
type TimeoutCode = "response-timeout" | "final-timeout" | "record-timeout";
interface UnprovenKeys {
  readonly receive: ReceiveKey;
  readonly deadlineMs: number;
}

// packages/client
declare const ATTEMPT_TIMEOUT_MS_DEFAULT = 15000;
interface ApplicationClient<App> extends Omit<Client, "call"> {
  call<Name extends keyof EndpointsOf<App>>(endpoint: Name, ...request: ArgumentsOf<RequestTo<EndpointsOf<App>[Name]>>): Promise<EndpointsOf<App>[Name] extends EndpointTypes ? EndpointsOf<App>[Name]["reply"] : never>;
}
type ArgumentsOf<Request> = Partial<Request> extends Request ? [
  request?: Request
] : [
  request: Request
];
interface CallOptions {
  readonly signal?: AbortSignal | undefined;
  readonly timeoutMs?: number | undefined;
}
interface CallRequest extends CallOptions {
  readonly params?: Readonly<Record<string, string>> | undefined;
  readonly query?: Readonly<Record<string, string | undefined>> | undefined;
  readonly headers?: Headers$2 | undefined;
  readonly body?: unknown;
}
interface ChangesOptions extends RangeOptions {
  readonly prefix?: string | undefined;
}
interface Client {
  call(endpoint: string, request?: CallRequest): Promise<unknown>;
  put(key: string, value: unknown, options?: PutOptions): Promise<PutAnswer>;
  putMany(records: readonly (readonly [
    key: string,
    value: unknown
  ])[], options?: PutManyOptions): Promise<readonly PutManyResult[]>;
  get(key: string, options?: GetOptions): Promise<RecordAnswer>;
  remove(key: string, options?: RemoveOptions): Promise<boolean>;
  list(options?: ListOptions): AsyncGenerator<RecordAnswer, void, undefined>;
  status(txId: string, options?: CallOptions): Promise<TxStatus>;
  waitForCommit(txId: string, options?: CallOptions): Promise<void>;
  receipt(txId: string, options?: ReceiptOptions): Promise<VerifiedReceipt>;
  history(key: string, options?: RangeOptions): AsyncGenerator<RecordChange, void, undefined>;
  changes(options?: ChangesOptions): AsyncGenerator<RecordsChange, void, undefined>;
  entries(options?: RangeOptions): AsyncGenerator<HistoricalEntry, void, undefined>;
  entry(txId: string, options?: CallOptions): Promise<HistoricalEntry>;
  state(options?: CallOptions): Promise<NodeState>;
  network(options?: CallOptions): Promise<NetworkState>;
  governance(options?: CallOptions): Promise<GovernanceState>;
  ballot(ballot: Ballot, options?: CallOptions): Promise<BallotAnswer>;
  close(): void;
}
interface ClientCertificate {
  readonly certificate: string;
  readonly privateKey: string;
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
interface Clock {
  nowMs(): number;
  after(ms: number, callback: () => void, isBackground?: boolean): () => void;
}
interface ConnectOptions {
  readonly urls: readonly string[];
  readonly serviceCertificate?: string | undefined;
  readonly clientCertificate?: ClientCertificate | undefined;
  readonly headers?: (() => Headers$2) | undefined;
  readonly timeoutMs?: number | undefined;
  readonly attemptTimeoutMs?: number | undefined;
  readonly follow?: boolean | undefined;
  readonly fetch?: Fetch | undefined;
  readonly random?: (() => number) | undefined;
  readonly clock?: Clock | undefined;
}
type Fetch = (url: string, init: FetchInit) => Promise<FetchAnswer>;
interface FetchAnswer {
  readonly status: number;
  readonly headers: Iterable<readonly [
    name: string,
    value: string
  ]>;
  arrayBuffer(): Promise<ArrayBuffer>;
}
interface FetchInit {
  readonly method: string;
  readonly headers: Record<string, string>;
  readonly body?: string;
  readonly signal: AbortSignal;
  readonly redirect: "manual";
}
interface GetOptions extends CallOptions {
  readonly consistency?: "linearizable" | "serializable" | undefined;
}
interface ListOptions extends CallOptions {
  readonly prefix?: string | undefined;
  readonly after?: string | undefined;
  readonly order?: "ascending" | "descending" | undefined;
}
type Part<Name extends string, T> = [
  keyof T
] extends [
  never
] ? {
  readonly [Key in Name]?: T & undefined;
} : Partial<T> extends T ? {
  readonly [Key in Name]?: T | undefined;
} : {
  readonly [Key in Name]: T;
};
interface PutAnswer {
  readonly txId: string;
  readonly status: "committed" | "pending";
  readonly created: boolean;
}
interface PutManyOptions extends CallOptions {
  readonly if?: "absent" | undefined;
}
type PutManyResult = {
  readonly result: "written" | "unchanged";
  readonly txId: string;
} | {
  readonly result: "conflict";
};
interface PutOptions extends CallOptions {
  readonly commit?: "committed" | "async" | undefined;
  readonly if?: string | undefined;
}
interface RangeOptions extends CallOptions {
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  readonly consistency?: "linearizable" | "serializable" | undefined;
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
interface ReceiptOptions extends CallOptions, Omit<ReceiptChecks, "serviceCertificate"> {
  readonly serviceCertificate?: string | undefined;
  readonly form?: ReceiptForm | undefined;
}
type RecordChange = KeyHistoryPage["changes"][number];
type RecordsChange = RecordsHistoryPage["transactions"][number];
interface RemoveOptions extends CallOptions {
  readonly if?: string | undefined;
}
type RequestTo<Endpoint> = Endpoint extends EndpointTypes ? Pick<CallRequest, "headers" | "signal" | "timeoutMs"> & Part<"params", Endpoint["params"]> & Part<"query", Endpoint["query"]> & Part<"body", Endpoint["body"]> : never;
declare const TIMEOUT_MS_DEFAULT = 30000;
declare const URLS_MAX = 64;
interface VerifiedReceipt {
  readonly receipt: Uint8Array;
  readonly facts: ReceiptFacts;
}
declare function connect(options: ConnectOptions): Client;
declare function connect<App>(options: ConnectOptions): ApplicationClient<App>;

// packages/consensus
interface Configuration {
  readonly seqno: Seqno;
  readonly nodes: readonly NodeId[];
}
type Durability = "ephemeral" | "durable";
interface Entry {
  readonly seqno: Seqno;
  readonly view: View;
  readonly isSignature: boolean;
  readonly bytes: number;
  readonly configuration?: readonly NodeId[] | undefined;
  readonly retired?: readonly NodeId[] | undefined;
  readonly spares?: readonly NodeId[] | undefined;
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
  readonly type: "learners";
  readonly nodes: readonly NodeId[];
} | {
  readonly type: "transfer";
  readonly to: NodeId;
} | {
  readonly type: "start-ticking";
};
declare class LogReplay {
  constructor(id: NodeId, base?: Omit<RestoredState, "hardState">);
  handleEntry(entry: Entry): void;
  restoredState(hardState: HardState, commitSeqno: Seqno): RestoredState;
}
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
  readonly type: "view-refused";
  readonly from: NodeId;
  readonly view: View;
} | {
  readonly type: "wait";
  readonly untilMs: number;
};
interface PeerProgress {
  sentSeqno: Seqno;
  matchSeqno: Seqno;
  lastAckMs: number;
  round: Round | undefined;
}
interface PeerState$2 extends Readonly<PeerProgress> {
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
  constructor(options: ReplicaOptions<E>);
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
  get mayStart(): boolean;
  get atCapacity(): boolean;
  get peers(): readonly PeerState$2[];
  viewAt(seqno: Seqno): View;
  status(txId: TxId): TxStatus;
  handle(input: Input<E>, nowMs: number): void;
  pollOutput(): Output<E> | undefined;
}
interface ReplicaOptions<E extends Entry = Entry> {
  readonly id: NodeId;
  readonly random: (max: number) => number;
  readonly durability: Durability;
  readonly electionTimeoutMs?: number;
  readonly heartbeatMs?: number;
  readonly preVote?: boolean;
  readonly leaderStickiness?: boolean;
  readonly eagerSend?: boolean;
  readonly tellRetired?: boolean;
  readonly uncommittedMax?: number;
  readonly messageBytesMax?: number;
  readonly inFlightBytesMax?: number;
  readonly readLease?: {
    readonly clockDriftMax: number;
    readonly clockStepMs?: number;
  };
  readonly take?: (entry: E, from: NodeId) => boolean;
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
  readonly secondEntries?: readonly SecondEntry[];
  readonly isRetired?: true;
  readonly entryBytes?: readonly number[];
}
type RetirementPhase = "ordered" | "signed" | "completed" | "retired-committed";
type Role = "none" | "backup" | "pre-vote-candidate" | "candidate" | "primary";
interface Round {
  readonly number: number;
  readonly startedMs: number;
}
interface SecondEntry {
  readonly seqno: Seqno;
  readonly retired: readonly NodeId[];
  readonly spares: readonly NodeId[];
}
type TransferOutcome = "completed" | "another-elected" | "timed-out" | "not-primary" | "is-primary" | "not-a-member" | "in-progress" | "lease";
interface ViewStart {
  readonly view: View;
  readonly seqno: Seqno;
}
declare function reachOf(from: View): View;
declare function replayLog({ id, hardState, commitSeqno, entries, base }: ReplayOptions): RestoredState;

// packages/crypto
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
interface Certificate extends Omit<CertificateFields, "spki"> {
  readonly der: Uint8Array;
  readonly publicKey: PublicKey;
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
interface CertificateFields {
  readonly tbs: Uint8Array;
  readonly signature: Uint8Array;
  readonly signatureHash: "SHA-256" | "SHA-384";
  readonly serialNumber: Uint8Array;
  readonly spki: Uint8Array;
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
  sha256Stream(): HashStream;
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
  sealingStream(key: Uint8Array, nonce: Uint8Array): SealingStream;
  openingStream(key: Uint8Array, nonce: Uint8Array, tag: Uint8Array): OpeningStream;
  wipe(secret: Uint8Array | PrivateKey | AeadKey): void;
  equal(a: Uint8Array, b: Uint8Array): boolean;
}
type Curve = "P-384" | "P-256";
declare class DerReader {
  constructor(bytes: Uint8Array);
  get isAtEnd(): boolean;
  has(tag: number): boolean;
  element(tag: number): Uint8Array;
  contents(tag: number): Uint8Array;
  enter(tag: number): DerReader;
  flag(): boolean;
  bits(): Uint8Array;
  objectId(): string;
  end(): void;
}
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
interface HashStream {
  update(piece: Uint8Array): void;
  digest(): Uint8Array;
}
declare const KEY_USAGES: readonly [
  "digitalSignature",
  "nonRepudiation",
  "keyEncipherment",
  "dataEncipherment",
  "keyAgreement",
  "keyCertSign",
  "cRLSign",
  "encipherOnly",
  "decipherOnly"
];
interface KeyPair {
  readonly privateKey: PrivateKey;
  readonly publicKey: PublicKey;
}
type KeyUsageName = (typeof KEY_USAGES)[number];
interface KeyWrapping {
  generateKeyPair(): WrappingKeyPair;
  wrap(publicKey: string, secret: Uint8Array): Uint8Array;
  unwrap(privateKey: Uint8Array, wrapped: Uint8Array): Uint8Array | undefined;
}
interface OpeningStream {
  authenticate(aad: Uint8Array): void;
  update(ciphertext: Uint8Array): Uint8Array;
  finish(): boolean;
}
interface PrivateKey {
  readonly type: "private";
  readonly curve: Curve;
}
interface PublicJwk {
  readonly kty: "RSA" | "EC" | "OKP";
  readonly kid?: string;
  readonly alg?: string;
  readonly n?: string;
  readonly e?: string;
  readonly crv?: string;
  readonly x?: string;
  readonly y?: string;
}
interface PublicKey {
  readonly type: "public";
  readonly curve: Curve;
  readonly spki: Uint8Array;
  readonly point: Uint8Array;
}
interface SealedBytes {
  readonly ciphertext: Uint8Array;
  readonly tag: Uint8Array;
}
interface SealingStream {
  authenticate(aad: Uint8Array): void;
  update(plaintext: Uint8Array): Uint8Array;
  finish(): Uint8Array;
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
interface TokenSignatures {
  verify(algorithm: string, key: PublicJwk, message: Uint8Array, signature: Uint8Array): boolean;
}
interface VerifiedPair {
  readonly leaf: Certificate;
  readonly service: Certificate;
}
type Verifier = Pick<CryptoSuite, "sha256" | "importPublicKey" | "verify">;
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
  readonly notForTls?: boolean;
}): Uint8Array;
declare const nativeKeyWrapping: KeyWrapping;
declare const nativeSuite: CryptoSuite;
declare const nativeTokenSignatures: TokenSignatures;
declare const nobleSuite: CryptoSuite;
declare const nobleVerifier: Verifier;
declare function parseCertificate(suite: CryptoSuite, der: Uint8Array): Certificate;
declare function pemDecode(label: string, text: string): Uint8Array;
declare function pemEncode(label: string, der: Uint8Array): string;
declare function readCertificate(der: Uint8Array): CertificateFields;
declare function signatureFromDer(der: Uint8Array, curve: Curve): Uint8Array;
declare function signatureToDer(raw: Uint8Array): Uint8Array;
declare function simulatedKeyWrapping(randomBytes: (length: number) => Uint8Array): KeyWrapping;
declare function simulatedSuite(randomBytes: (length: number) => Uint8Array): CryptoSuite;
declare function spkiHash(suite: CryptoSuite, spki: Uint8Array): string;
declare function verifyEndorsement(suite: CryptoSuite, leafDer: Uint8Array, serviceDer: Uint8Array, options?: EndorsementOptions): Certificate;
declare function withRandom(suite: CryptoSuite, randomBytes: (length: number) => Uint8Array): CryptoSuite;

// packages/kv
type Bound<K> = K | (K extends readonly unknown[] ? FirstParts<K> : never);
interface Codec<T> {
  encode(value: T): Uint8Array;
  decode(bytes: Uint8Array): T;
  encodePrefix?(prefix: KeyPrefix<T>): Uint8Array;
}
interface CommittedEntries {
  readonly length: number;
  keys(): Iterable<number>;
  at(place: number): CommittedEntry;
}
interface CommittedEntry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly writtenAt: number;
}
interface CommittedMap {
  readonly name: string;
  readonly changedAt: number;
  readonly entries: CommittedEntries;
}
declare class Copies {
  of(bytes: Uint8Array): Uint8Array;
}
type FirstParts<T extends readonly unknown[]> = T extends readonly [
  infer First,
  ...infer Rest
] ? readonly [
] | readonly [
  First,
  ...FirstParts<Rest>
] : readonly [
];
interface Index<K, V, By> {
  readonly key: Codec<By>;
  of(value: V, key: K): By | undefined;
}
type Indexed<K, V, I> = {
  readonly [Name in keyof I]: Index<K, V, I[Name]>;
};
type IndexedMap = MapHandle<unknown, unknown, Readonly<Record<string, unknown>>>;
declare class Indexes {
  constructor(indexedMaps: readonly IndexedMap[]);
  has(map: string): boolean;
  nameOf(map: string, index: string): string;
  requireAll({ name, indexes }: {
    readonly name: string;
    readonly indexes?: object | undefined;
  }): void;
  follow({ name, writes, removes }: MapWrites, valueBefore: (key: Uint8Array) => Uint8Array | undefined, refuse?: Refuse): readonly MapWrites[];
}
interface Installation {
  map(map: Pick<CommittedMap, "name" | "changedAt">): (entry: CommittedEntry) => void;
  end(): void;
}
declare const JSON_DEPTH_MAX = 100;
declare const KEY_BYTES_MAX = 1024;
interface KeptState {
  readonly maps: readonly CommittedMap[];
  release(): void;
}
type KeyPrefix<K> = K extends string ? string : K extends Uint8Array ? Uint8Array : K extends readonly unknown[] ? FirstParts<K> : never;
declare class KvError extends Error {
  readonly name = "KvError";
  readonly code: KvErrorCode;
  constructor(code: KvErrorCode, message: string, options?: ErrorOptions);
}
type KvErrorCode = "bad-seqno" | "bad-write-set" | "out-of-range" | "bad-map-name" | "key-too-large" | "value-too-large" | "transaction-too-large" | "map-full" | "no-index" | "stale-transaction" | "malformed";
declare const MAP_KEYS_MAX = 16777216;
declare const MAP_NAME_CHARS_MAX = 256;
interface MapHandle<K, V, I = unknown> {
  readonly name: string;
  readonly key: Codec<K>;
  readonly value: Codec<V>;
  readonly indexes?: Indexed<K, V, I>;
}
interface Range$2<K> {
  readonly gt?: Bound<K>;
  readonly gte?: Bound<K>;
  readonly lt?: Bound<K>;
  readonly lte?: Bound<K>;
  readonly prefix?: KeyPrefix<K>;
  readonly reverse?: boolean;
  readonly limit?: number;
}
declare abstract class Reader {
  abstract readonly indexes: Indexes;
  abstract get(map: string, key: Uint8Array): Uint8Array | undefined;
  abstract has(map: string, key: Uint8Array): boolean;
  abstract versionOf(map: string, key: Uint8Array): TxId | undefined;
  abstract size(map: string): number;
  abstract maps(): string[];
  abstract entries(map: string, range?: Range$2<Uint8Array>): Generator<[
    key: Uint8Array,
    value: Uint8Array
  ], void, undefined>;
  map<K, V, I>(handle: MapHandle<K, V, I>): TypedReader<K, V, I>;
}
type Refuse = (error: unknown) => void;
type StateName = "latest" | "committed";
declare class Store {
  constructor(indexedMaps?: readonly IndexedMap[]);
  get lastSeqno(): Seqno;
  get committedSeqno(): Seqno;
  get latestBytes(): number;
  get allocatedBytes(): number;
  begin(): Transaction;
  read(state: StateName): Reader;
  apply(writeSet: WriteSet, txId: TxId, endsGroup?: boolean): void;
  groupEnd(limit: Seqno): Seqno;
  rollback(to: Seqno): void;
  compact(upTo: Seqno): void;
  keepCommitted(): KeptState;
  install(at: TxId, viewAt: (seqno: Seqno) => View): Installation;
}
declare const TRANSACTION_BYTES_MAX: number;
declare class Transaction extends Reader {
  constructor(base: Reader, copies: Copies, isCurrent: () => boolean);
  get indexes(): Indexes;
  put(map: string, key: Uint8Array, value: Uint8Array): void;
  remove(map: string, key: Uint8Array): boolean;
  clear(map: string): void;
  get(map: string, key: Uint8Array): Uint8Array | undefined;
  has(map: string, key: Uint8Array): boolean;
  versionOf(map: string, key: Uint8Array): TxId | undefined;
  size(map: string): number;
  maps(): string[];
  map<K, V, I>(handle: MapHandle<K, V, I>): TypedMap<K, V, I>;
  get hasChanges(): boolean;
  writeSet(): WriteSet;
  entries(map: string, range?: Range$2<Uint8Array>): Generator<[
    key: Uint8Array,
    value: Uint8Array
  ], void, undefined>;
}
declare class TypedMap<K, V, I = unknown> extends TypedReader<K, V, I> {
  constructor(transaction: Transaction, handle: MapHandle<K, V, I>);
  put(key: K, value: V): void;
  delete(key: K): boolean;
  clear(): void;
}
declare class TypedReader<K, V, I = unknown> {
  protected readonly handle: MapHandle<K, V, I>;
  constructor(reader: Reader, handle: MapHandle<K, V, I>);
  get(key: K): V | undefined;
  has(key: K): boolean;
  versionOf(key: K): TxId | undefined;
  get size(): number;
  entries(range?: Range$2<K>): Generator<[
    key: K,
    value: V
  ], void, undefined>;
  entriesBy<Name extends keyof I & string>(index: Name, range?: Range$2<readonly [
    I[Name],
    K
  ]>): Generator<[
    at: readonly [
      I[Name],
      K
    ],
    value: V
  ], void, undefined>;
}
declare const VALUE_BYTES_MAX: number;
declare const integer: Codec<number>;
declare function isPublicMap(name: string): boolean;
declare function json<T>(parse: (value: unknown) => T): Codec<T>;
declare function map<K, V, I = unknown>(name: string, definition: {
  readonly key: Codec<K>;
  readonly value: Codec<V>;
  readonly indexes?: Indexed<K, V, I>;
}): MapHandle<K, V, I>;
declare const rawBytes: Codec<Uint8Array>;
declare function tuple<T extends readonly unknown[]>(...parts: {
  readonly [I in keyof T]: Codec<T[I]>;
}): Codec<T>;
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
interface BackedUp {
  readonly written: readonly string[];
  readonly writtenBytes: number;
  readonly last: TxId | undefined;
}
interface BackupContents {
  readonly ledger: LedgerSource;
  readonly snapshots: LedgerSource;
}
interface BackupOptions {
  readonly suite: CryptoSuite;
  readonly serviceCertificate: string;
  readonly snapshotsKept?: number;
}
interface BackupPlace {
  files(): Promise<readonly LedgerFile[]>;
  write(file: LedgerFile): Promise<void>;
  remove(name: string): Promise<void>;
}
interface BackupSource {
  readonly ledger: LedgerSource;
  readonly snapshots: LedgerSource;
  readonly committedSeqno: () => Promise<Seqno>;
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
interface Checkpoint {
  readonly seqno: number;
  readonly view: number;
  readonly tree: string;
  readonly trust: TrustState;
}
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
  renew(durable: number): Promise<void>;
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
interface DecodedSnapshot extends SnapshotStart {
  readonly flags: number;
  readonly iv: Uint8Array;
  readonly entryBytes: number;
  readonly digest: Uint8Array;
  readonly publicMaps: readonly SnapshotMap[];
  readonly privateMaps: readonly SnapshotMap[] | undefined;
  readonly privateBytes: number;
  readonly receipt: Uint8Array;
}
type DirectoryErrorCode = "bad-file-name" | "gap" | "bad-positions" | "bad-chunk-end" | "unfinished";
interface Disk {
  makeDirectory(directory: string): Promise<void>;
  list(directory: string): Promise<string[]>;
  open(path: string, mode: "read" | "write" | "create", syncsWrites?: boolean): Promise<DiskFile>;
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
  readonly syncsWrites: boolean;
  size(): Promise<number>;
  read(position: number, length: number, into?: Uint8Array): Promise<Uint8Array>;
  write(parts: readonly Uint8Array[], position: number): Promise<void>;
  truncate(size: number): Promise<void>;
  sync(): Promise<void>;
  close(): Promise<void>;
}
declare const ENDORSED_CERTIFICATES_TABLE = "public:ccf.gov.nodes.endorsed_certificates";
declare const ENTRY_BYTES_MAX: number;
interface EncodedSnapshot extends SnapshotDigest {
  readonly bytes: Uint8Array;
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
  readonly claimsDigest?: Uint8Array | undefined;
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
declare const FORMER_SERVICES_TABLE = "public:sealane.service.former";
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
declare class GrowingSnapshot implements Pick<LedgerFile, "size" | "read"> {
  readonly seqno: Seqno;
  constructor(disk: Disk, directory: string, at: Seqno, file: DiskFile);
  get size(): number;
  append(bytes: Uint8Array): Promise<void>;
  read(position: number, length: number): Promise<Uint8Array>;
  keep(evidenceSeqno: Seqno): Promise<string>;
  discard(): Promise<void>;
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
  get totalBytes(): number;
  root(): Uint8Array;
  leaf(at: Seqno): Uint8Array;
  viewHistory(to: Seqno): number[];
  append({ view, writeSet, flags, claimsDigest }: Omit<EntryInput, "seqno">): LedgerEntry;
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
}
declare class LedgerError extends Error {
  readonly name = "LedgerError";
  readonly code: LedgerErrorCode;
  constructor(code: LedgerErrorCode, message: string, options?: ErrorOptions);
}
type LedgerErrorCode = VerifyErrorCode | StorageErrorCode | ReceiptSourceErrorCode | RecoveryErrorCode;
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
  readonly serviceCertificates: readonly string[];
  readonly root: Uint8Array;
  readonly checkpoint?: Checkpoint;
}
type MapHead = Pick<SnapshotMapState, "name" | "changedAt">;
declare class MemoryDisk implements Disk {
  readonly log: string[];
  syncLies: boolean;
  syncsWrites: boolean;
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
  open(path: string, mode: "read" | "write" | "create", syncsWrites?: boolean): Promise<DiskFile>;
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
declare const NODE_STATUSES: readonly [
  "Pending",
  "Trusted",
  "Retired"
];
interface NewSecret {
  readonly key: Uint8Array;
  readonly from?: Seqno;
  readonly previous?: {
    readonly key: Uint8Array;
    readonly from: Seqno;
    readonly stored?: Seqno;
  };
}
interface NodeRecord {
  readonly status: (typeof NODE_STATUSES)[number];
  readonly cert: string | undefined;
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
  readonly serviceKey: Uint8Array;
  readonly serviceId: string;
  readonly steps: readonly ReceiptStep[];
}
interface ReceiptOptions$2 {
  readonly suite: CryptoSuite;
  readonly secrets?: LedgerSecrets;
  readonly claims?: Uint8Array;
  readonly serviceEndorsements?: readonly string[];
  readonly service?: ServiceSigner;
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
interface RestoreOptions {
  readonly suite: CryptoSuite;
  readonly serviceCertificate: string;
  readonly secrets: LedgerSecrets;
  readonly signal?: AbortSignal;
}
interface RestorePlan {
  readonly last: TxId;
  readonly backedUp: TxId;
  readonly keeps?: TxId;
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
interface SignatureRecord {
  readonly node: NodeId;
  readonly seqno: Seqno;
  readonly view: View;
  readonly root: Uint8Array;
  readonly sig: Uint8Array;
  readonly cert?: string;
  readonly tree: Uint8Array;
  readonly cose?: CoseSign1;
  readonly flags?: number;
}
type SnapshotBytes = Uint8Array | Pick<LedgerFile, "size" | "read">;
interface SnapshotDigest {
  readonly seqno: Seqno;
  readonly digest: Uint8Array;
}
declare class SnapshotDirectory {
  private constructor();
  static open(directory: string, disk?: Disk): Promise<SnapshotDirectory>;
  list(): Promise<SnapshotName[]>;
  create(at: Seqno): Promise<GrowingSnapshot>;
  size(name: string): Promise<number>;
  pieces(name: string, position: number, length: number): AsyncGenerator<Uint8Array, void, undefined>;
  newest<T>(use: (file: LedgerFile, name: SnapshotName) => Promise<T>, range?: {
    readonly from: number;
    readonly to: number;
  }): Promise<{
    readonly found: T | undefined;
    readonly unusable: readonly UnusableSnapshot[];
  }>;
  remove(name: string): Promise<void>;
  prune(keep: number): Promise<string[]>;
}
interface SnapshotEntries {
  readonly length: number;
  keys(): Iterable<number>;
  at(place: number): SnapshotEntry | undefined;
}
interface SnapshotEntry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly writtenAt: number;
}
type SnapshotErrorCode = "bad-snapshot" | "no-snapshot";
interface SnapshotInput {
  readonly seqno: Seqno;
  readonly leaf: Uint8Array;
  readonly viewHistory: readonly number[];
  readonly maps: Iterable<SnapshotMapState>;
  release?(): void;
}
interface SnapshotMap extends SnapshotMapState {
  readonly entries: readonly SnapshotEntry[];
}
interface SnapshotMapState {
  readonly name: string;
  readonly changedAt: number;
  readonly entries: SnapshotEntries;
}
interface SnapshotName {
  readonly name: string;
  readonly seqno: number;
  readonly evidenceSeqno: number;
  readonly committed: boolean;
}
interface SnapshotStart {
  readonly seqno: Seqno;
  readonly leaf: Uint8Array;
  readonly viewHistory: readonly number[];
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
  readonly isSignature: boolean;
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
type TakeState = (map: MapHead, start: SnapshotStart) => ((entry: SnapshotEntry) => void) | undefined;
type TreeSuite = Pick<CryptoSuite, "sha256">;
type TrustErrorCode = "bad-table" | "no-service" | "not-endorsed" | "pending-node" | "bad-service-status" | "other-service";
interface TrustState {
  readonly nodes: Readonly<Record<string, NodeRecord>>;
  readonly certificates: Readonly<Record<string, string>>;
  readonly service?: {
    readonly cert: string;
    readonly status: string;
  };
  readonly services: readonly string[];
  readonly former: readonly string[];
}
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
  readonly after?: Checkpoint;
}
interface VerifyReceiptOptions {
  readonly crypto: ReceiptCrypto;
  readonly serviceCertificate: string | Uint8Array;
  readonly claims?: Uint8Array;
}
type VerifyResult = LedgerVerified | LedgerRefused;
interface VerifySnapshotOptions {
  readonly suite: CryptoSuite;
  readonly secrets?: LedgerSecrets;
  readonly serviceCertificates: readonly string[];
  readonly take?: TakeState;
}
interface VerifyingKey {
  readonly curve: "P-384" | "P-256";
  readonly fieldBytes: number;
  readonly hash: "SHA-384" | "SHA-256";
  readonly spki: Uint8Array;
}
declare function archiveBelow(directory: string, target: string, options: ArchiveOptions): Promise<Archived>;
declare function backUp(source: BackupSource, place: BackupPlace, options: BackupOptions): Promise<BackedUp>;
declare function backupContents(place: Pick<BackupPlace, "files">): BackupContents;
declare function backupDirectory(directory: string, disk?: Disk): BackupPlace;
declare function buildReceipt(source: LedgerSource, txId: TxId, options: SourceReceiptOptions): Promise<BuiltReceipt>;
declare function commitEvidence(suite: CryptoSuite, secrets: LedgerSecrets, txId: TxId): string;
declare function decodeEntry(suite: CryptoSuite, secrets: LedgerSecrets | undefined, bytes: Uint8Array): DecodedEntry;
declare function decodeSnapshot(suite: CryptoSuite, secrets: LedgerSecrets | undefined, file: Uint8Array, take?: TakeState): DecodedSnapshot;
declare function directoryReader(source: LedgerSource): Promise<EntryReader>;
declare function encodeEntry(suite: CryptoSuite, secrets: LedgerSecrets, input: EntryInput): Uint8Array;
declare function encodeSnapshot(suite: CryptoSuite, secrets: LedgerSecrets, input: SnapshotInput): EncodedSnapshot;
declare function entriesDigest(suite: CryptoSuite, digests: readonly Uint8Array[]): Uint8Array;
declare function entriesFrom(source: LedgerSource, from: number): AsyncGenerator<PlacedEntry, void, undefined>;
declare function findTransaction(reader: EntryReader, txId: TxId, options: QueryOptions): Promise<DecodedEntry | undefined>;
declare function isSignatureEntry(bytes: Uint8Array): boolean;
declare function ledgerDirectory(directory: string, disk?: Disk): LedgerSource;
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
declare function planRestore(place: Pick<BackupPlace, "files">, to?: TxId): Promise<RestorePlan>;
declare function queryEntries(reader: EntryReader, options: RangeOptions$2): AsyncGenerator<DecodedEntry, void, undefined>;
declare function queryKey(reader: EntryReader, map: string, key: Uint8Array, options: RangeOptions$2): AsyncGenerator<KeyChange, void, undefined>;
declare function readRecovery(source: LedgerSource, suite: CryptoSuite, snapshots?: LedgerSource): Promise<RecoveryRecords>;
declare function readSnapshot(suite: CryptoSuite, secrets: LedgerSecrets | undefined, file: SnapshotBytes, take?: TakeState): Promise<DecodedSnapshot>;
declare function receiptOf(entry: DecodedEntry, signatureEntry: DecodedEntry, options: ReceiptOptions$2 & {
  readonly nodeCertificate?: string;
}): BuiltReceipt;
declare function recoverSecrets(suite: CryptoSuite, records: RecoveryRecords, shares: readonly Uint8Array[]): RecoveredSecrets;
declare function restoreLedger(place: Pick<BackupPlace, "files">, target: BackupPlace, plan: RestorePlan, options: RestoreOptions): Promise<readonly string[]>;
declare function shownMaps(writeSet: WriteSet): ShownMap[];
declare function snapshotBase(suite: CryptoSuite, snapshot: DecodedSnapshot): LedgerBase;
declare function snapshotDirectory(directory: string, disk?: Disk): LedgerSource;
declare function snapshotEvidence({ seqno, digest }: SnapshotDigest): {
  readonly writeSet: WriteSet;
  readonly claimsDigest: Uint8Array;
};
declare function snapshotSteps(suite: CryptoSuite, secrets: LedgerSecrets, input: SnapshotInput): Generator<Uint8Array | undefined, SnapshotDigest, undefined>;
declare function splitEntries(bytes: Uint8Array): Uint8Array[];
declare function suiteCrypto(suite: Pick<CryptoSuite, "sha256" | "importPublicKey" | "verify">): ReceiptCrypto;
declare function takeNothing(): undefined;
declare function verifiedEntries(source: LedgerSource, options: VerifyOptions, checker?: SignatureChecker): AsyncGenerator<VerifiedEntry, VerifyResult, undefined>;
declare function verifyLedger(source: LedgerSource, options: VerifyOptions, checker?: SignatureChecker): Promise<VerifyResult>;
declare function verifyReceipt(receipt: Uint8Array | string, options: VerifyReceiptOptions): Promise<ReceiptFacts>;
declare function verifySnapshot(file: SnapshotBytes, options: VerifySnapshotOptions): Promise<VerifiedSnapshot>;
declare function verifySnapshotFile({ name, seqno, evidenceSeqno }: Pick<SnapshotName, "name" | "seqno" | "evidenceSeqno">, file: SnapshotBytes, options: VerifySnapshotOptions): Promise<VerifiedSnapshot>;
declare function webCrypto<Key>(subtle: SubtleLike<Key>): ReceiptCrypto;

// packages/monitor
type Level = "info" | "warn" | "error";
type Logger = {
  readonly [level in Level]: (fields: object, message: string) => void;
};
interface Monitor {
  readonly url: string | undefined;
  readonly observer: (event: NodeEvent) => void;
  watch(node: RunningNode): void;
  stop(): void;
}
interface MonitorOptions {
  readonly dataDir: string;
  readonly listen?: {
    readonly host: string;
    readonly port: number;
  };
  readonly logger?: Logger;
}
declare function startMonitor(options: MonitorOptions): Promise<Monitor>;

// packages/node
declare const ALWAYS: CertificateTimes;
type Answer$2<Value, More> = Value extends object ? Flat<Serialized<Value> & More> : unknown extends More ? Serialized<Value> : More;
interface Answer$3 {
  readonly status: number;
  readonly body: Uint8Array;
  readonly contentType?: string;
  readonly location?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly watch?: {
    readonly next: Seqno;
    readonly isEmpty: boolean;
  };
}
type AnySchema = Schema<unknown, unknown>;
interface App<Endpoints = unknown> extends ApplicationTypes<Endpoints> {
  readonly name: string;
  readonly routes: readonly Route[];
  readonly authenticate: readonly Authenticator[];
  readonly inspect: Rule | Everyone;
  readonly headers: readonly string[];
  readonly issuers: readonly string[];
  readonly scheduled: Readonly<Record<string, Scheduled>>;
  readonly indexedMaps: readonly IndexedMap[];
  readonly migrations: readonly Migration[];
  readonly shownMaps: ReadonlySet<string>;
}
interface Asked<Path, Nobody, Params, Query, Reply> {
  readonly allow: Rule<NoInfer<OutputOf<Params, PathParams<Path>>>> | Everyone<Nobody>;
  readonly params?: Params;
  readonly query?: Query;
  readonly reply?: Reply;
}
interface AuthenticationContext {
  readonly state: Reader;
  readonly now: number;
  readonly suite: Pick<CryptoSuite, "sha256">;
  readonly tokens?: TokenSignatures | undefined;
}
interface Authenticator {
  readonly headers?: readonly string[];
  readonly issuer?: string;
  identify(credentials: Credentials, context: AuthenticationContext): Caller | undefined;
}
interface BindOutput {
  readonly type: "bind";
  readonly needs: Formats;
}
type BodyOf<Value> = Value extends DetailedReply<infer Body> ? Body : Value;
declare const CLOCKS_DIFFER_MS_MAX = 10000;
interface Caller {
  readonly id: string;
  readonly roles: readonly string[];
}
interface Caller$2 {
  readonly callerCertificate?: Uint8Array | undefined;
  readonly remoteAddress?: string | undefined;
  readonly way?: Extract<Way, "client" | "web">;
}
type CertificateName = "service" | "node" | "web";
interface CertificateOutput {
  readonly type: "certificate";
  readonly certificate: Uint8Array;
  readonly serviceCertificate: Uint8Array;
  readonly introduction?: Uint8Array;
}
interface Circumstances extends Pick<EndpointRequest, "caller" | "now" | "random"> {
  readonly suite: Pick<CryptoSuite, "sha256">;
}
interface ClientRequest extends Caller$2 {
  readonly id: number;
  readonly method: string;
  readonly path: string;
  readonly headers?: Headers$2;
  readonly body: Uint8Array;
  readonly from?: Seqno;
}
interface Cluster extends AsyncDisposable {
  readonly nodes: readonly RunningNode[];
  readonly urls: readonly string[];
  readonly serviceCertificate: string;
  readonly memberKey: string;
  stop(): Promise<void>;
}
interface ClusterOptions extends Omit<NodeOptions, "dataDir" | "service" | "node" | "api" | "signal"> {
  readonly nodes?: number;
  readonly dir?: string;
  readonly users?: Readonly<Record<string, TestUser>>;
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
  readonly tokens?: TokenSignatures;
  readonly nodeAddress: string;
  readonly apiAddress: string;
  readonly start: Start;
  readonly timing: Timing;
  readonly signing: SigningLimits;
  readonly snapshotEvery?: number;
  readonly release?: Release;
  readonly upgradeAfterMs?: number;
  readonly replaceAfterMs?: number;
  readonly development?: boolean;
  readonly observe: boolean;
}
type Cost = "memory" | "signature" | "files" | "entry";
interface Credentials {
  readonly headers: Headers$2;
  readonly callerCertificate?: Uint8Array | undefined;
}
interface Description {
  readonly isOpen: boolean;
  readonly params?: Optional<AnySchema>;
  readonly query?: Optional<AnySchema>;
  readonly body?: Optional<AnySchema>;
  readonly reply?: Optional<AnySchema>;
}
declare class DetailedReply<Body> {
  readonly body: Body;
  readonly details: ReplyDetails;
  constructor(body: Body, details: ReplyDetails);
}
type Direction = "sent" | "received";
interface EncryptionKey {
  readonly wrapping: KeyWrapping;
  readonly publicKey: string;
  readonly privateKey: Uint8Array;
}
type Endpoint<Path = never, T = unknown> = (ReadEndpoint | WriteEndpoint | HistoryEndpoint) & {
  readonly types?: (path: Path) => T;
};
interface EndpointRequest<Params = unknown, Query = unknown, Body = unknown, Who = Caller | undefined> {
  readonly caller: Who;
  readonly params: Params;
  readonly query: Query;
  readonly body: Body;
  readonly now: number;
  readonly random: Random;
}
interface EntryMigration<K, V> {
  readonly map: MapHandle<K, V>;
  readonly each: (tx: Transaction, key: K, value: V, context: MigrationContext) => void;
}
interface EventOutput {
  readonly type: "event";
  readonly event: NodeEvent;
}
interface Everyone<Nobody = undefined> {
  readonly nobody: Nobody;
}
type FaultCode = "primary-fault" | "ledger-damaged" | "nothing-to-recover" | "views-used-up" | "release-too-old" | "application-too-new";
declare class FaultError extends Error {
  readonly name = "FaultError";
  readonly code: FaultCode;
  constructor(code: FaultCode, message: string, options?: ErrorOptions);
}
type Flat<T> = {
  [Key in keyof T]: T[Key];
};
declare const Formats: $zod.z.ZodObject<{
  formats: $zod.z.ZodInt;
  release: $zod.z.ZodString;
}, $zod.z.core.$strict>;
type Formats = $zod.z.infer<typeof Formats>;
interface GuardedRoute extends RoutePattern {
  readonly right: Right;
}
interface HardState$2 {
  readonly view: View;
  readonly votedFor: NodeId | undefined;
  readonly commitSeqno: Seqno;
  readonly needs?: Formats;
}
interface HistoryEndpoint {
  readonly type: "history";
  readonly description: Description;
  run(state: Reader, request: RoutedRequest, circumstances: Circumstances): KeyHistory | MapHistory;
}
type HistoryRoute = HistoryEndpoint & GuardedRoute;
type Input$2 = {
  readonly type: "tick";
} | {
  readonly type: "flush";
} | {
  readonly type: "leave";
} | {
  readonly type: "stop";
} | {
  readonly type: "clock";
  readonly wallMs: number;
} | {
  readonly type: "clock-compared";
  readonly aheadMs: number | undefined;
} | {
  readonly type: "disk";
  readonly state: DiskState;
} | {
  readonly type: "request";
  readonly request: ClientRequest;
} | {
  readonly type: "gone";
  readonly id: number;
} | SessionInput | {
  readonly type: "persisted";
  readonly token: number;
} | {
  readonly type: "bound";
  readonly formats: number;
} | {
  readonly type: "issuer-keys";
  readonly issuer: string;
  readonly keys: IssuerKeys;
} | {
  readonly type: "network";
  readonly from: NodeId | undefined;
  readonly nodes: readonly NetworkNode[];
} | {
  readonly type: "snapshot-stored";
  readonly seqno: Seqno;
  readonly failure?: string;
} | {
  readonly type: "entries";
  readonly id: number;
  readonly entries: readonly Uint8Array[];
  readonly firstHeld?: Seqno;
};
interface JoinService {
  readonly type: "join";
  readonly url: string;
  readonly serviceCertificate: string;
  readonly from?: "snapshot" | "beginning";
}
interface JwtOptions {
  readonly issuer: string;
  readonly audience: string;
  readonly roles?: (claims: Readonly<Record<string, unknown>>) => readonly string[];
}
interface KeptSecret extends LedgerSecret {
  readonly isLearned?: true;
}
interface KeyHistory {
  readonly map: string;
  readonly key: Uint8Array;
  show(value: Uint8Array): unknown;
}
declare class KnownSecrets {
  readonly current: LedgerSecrets;
  constructor(suite: CryptoSuite, given: readonly LedgerSecret[], own: {
    readonly id: NodeId;
    readonly key: EncryptionKey | undefined;
  });
  get latest(): LedgerSecret;
  get kept(): KeptSecret[];
  decode(bytes: Uint8Array): DecodedEntry;
  decodeAll(entries: readonly Uint8Array[], first: Seqno): DecodedEntry[];
  handleAppend(writeSet: WriteSet, at: Seqno): boolean;
  makeSecret(from: Seqno): void;
  handleRollback(to: Seqno): boolean;
}
interface ListenOptions {
  readonly host: string;
  readonly port: number;
  readonly published?: string;
}
interface LogKeys {
  readonly suite: CryptoSuite;
  readonly app?: Pick<App, "indexedMaps">;
  readonly id: NodeId;
  readonly ledgerSecrets: readonly LedgerSecret[];
  readonly encryption?: EncryptionKey;
  readonly release?: Release;
}
declare class LogState {
  readonly store: Store;
  readonly ledger: Ledger;
  readonly secrets: KnownSecrets;
  readonly writeIds: WriteIds;
  constructor({ suite, app, id, ledgerSecrets, encryption, release }: LogKeys, snapshot?: StartSnapshot);
  get isWorthSnapshot(): boolean;
  get nodes(): readonly RecordedNode[];
  entryAt(seqno: Seqno): Uint8Array | undefined;
  receiptOf(txId: TxId, entry: Uint8Array, signature: Uint8Array, service?: ServiceSigner): BuiltReceipt;
  append(entry: DecodedEntry): {
    readonly entry: LedgerEntry;
    readonly secretsChanged: boolean;
  };
  apply({ view, seqno, isSignature }: LedgerEntry, writeSet: WriteSet): boolean;
  rollback(to: Seqno): boolean;
  snapshotInput(seqno: Seqno): SnapshotInput;
  compact(upTo: Seqno): void;
}
interface MapHistory extends Pick<KeyHistory, "map" | "show"> {
  readonly prefix: Uint8Array;
  showKey(key: Uint8Array): unknown;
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
interface Migration {
  readonly name: string;
  step(tx: Transaction, context: MigrationContext, after: Uint8Array | undefined): Uint8Array | undefined;
}
interface MigrationContext {
  readonly now: number;
  readonly random: Random;
}
interface NamedWrite {
  readonly id: string;
  readonly after: number | undefined;
}
interface NewService {
  readonly type: "new";
  readonly members?: readonly (string | MemberOptions)[];
  readonly recoveryThreshold?: number;
  readonly curve?: Curve;
}
declare class NodeCore {
  constructor(config: CoreConfig, nowMs: number);
  handle(input: Input$2, nowMs: number): void;
  handleFrame(from: NodeId, frameType: FrameType, payload: Uint8Array, nowMs: number, stranger?: string): FrameVerdict;
  pollOutput(): Output$2;
  isBusy(session: number): boolean;
  get role(): Role$2;
  get replication(): Replication;
  get pendingAppends(): readonly LedgerEntry[];
  get isReady(): boolean;
  get serviceSince(): Seqno;
  isOnRecord(id: string): boolean;
  get isRetired(): boolean;
  get upgrade(): UpgradeState;
  get vitals(): Vitals;
  state(nowMs: number): NodeState;
}
declare class NodeError extends Error {
  readonly name = "NodeError";
  readonly code: NodeErrorCode;
  constructor(code: NodeErrorCode, message: string, options?: ErrorOptions);
}
type NodeErrorCode = "address-in-use" | "bad-address" | "data-dir-in-use" | "data-dir-taken" | "data-dir-empty" | "data-dir-damaged" | "wrong-service" | "bad-certificate" | "bad-members" | "join-refused" | "bad-snapshot" | "snapshot-unavailable" | "snapshot-too-old" | "retired" | "bad-backup" | "recovery-unfinished" | "storage-failed" | "release-too-old" | "application-too-new" | "fault" | "aborted";
type NodeEvent = {
  readonly atMs: number;
} & ({
  readonly type: "exchange";
  readonly peer: NodeId;
  readonly step: string;
  readonly direction: Direction;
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
} | {
  readonly type: "forwarded";
  readonly peer: NodeId;
  readonly direction: Direction;
  readonly what: ForwardedHeader["type"];
  readonly count: number;
  readonly bytes: number;
} | {
  readonly type: "channel";
  readonly peer: NodeId;
  readonly state: string;
  readonly open: boolean;
} | {
  readonly type: "rejected";
  readonly peer: NodeId;
  readonly code: string;
} | {
  readonly type: "role";
  readonly role: Role$2;
  readonly view: View;
} | {
  readonly type: "snapshot-failed";
  readonly seqno: Seqno;
  readonly problem: SnapshotProblem;
  readonly message: string;
} | {
  readonly type: "asked";
  readonly id: number;
  readonly route: string;
  readonly traceparent?: string;
} | {
  readonly type: "answered";
  readonly id: number;
  readonly status: number;
} | {
  readonly type: "migration";
  readonly name: string;
  readonly failure?: string;
} | {
  readonly type: "application-failed";
  readonly what: string;
  readonly why: string;
} | {
  readonly type: "formats";
  readonly formats: number;
} | {
  readonly type: "web-certificate";
  readonly problem: string | undefined;
} | {
  readonly type: "transfer";
  readonly to: NodeId;
  readonly outcome: TransferOutcome;
} | {
  readonly type: "replaced";
  readonly node: NodeId;
  readonly by: NodeId;
  readonly silentMs: number;
} | {
  readonly type: "removal-unconfirmed";
  readonly by: readonly NodeId[];
} | {
  readonly type: "joiner";
  readonly id: NodeId;
  readonly apiAddress: string;
} | {
  readonly type: "appended";
  readonly seqno: Seqno;
} | {
  readonly type: "clock";
  readonly aheadMs: number;
} | {
  readonly type: "disk";
  readonly state: DiskState;
  readonly freeBytes: number;
} | {
  readonly type: "synced";
  readonly durationMs: number;
} | {
  readonly type: "commit";
  readonly txId: TxId;
});
interface NodeOptions extends Voting {
  readonly dataDir: string;
  readonly service: NewService | JoinService | ResumeNode | RecoverService | RestoreService;
  readonly node?: ListenOptions;
  readonly api?: ListenOptions;
  readonly web?: WebOptions;
  readonly app?: App;
  readonly electionTimeoutMs?: number;
  readonly heartbeatMs?: number;
  readonly commitTimeoutMs?: number;
  readonly signing?: Partial<SigningLimits>;
  readonly snapshotEvery?: number;
  readonly upgradeAfterMs?: number;
  readonly replaceAfterMs?: number;
  readonly development?: boolean;
  readonly observer?: (event: NodeEvent) => void;
  readonly signal?: AbortSignal;
}
type Optional<S> = S | undefined;
type Output$2 = StorageOutput | CertificateOutput | ReadOutput | Extract<SnapshotOutput, {
  type: "snapshot-piece" | "snapshot-dropped";
}> | {
  readonly type: "snapshot-committed";
  readonly seqno: Seqno;
  readonly evidence: Seqno;
  readonly receipt: Uint8Array;
} | BindOutput | TransmitOutput | PeerAddressOutput | {
  readonly type: "inquire";
  readonly addresses: readonly string[];
} | RespondOutput | SessionOutput | EventOutput | {
  readonly type: "wait";
  readonly untilMs: number;
};
interface PeerAddressOutput {
  readonly type: "peer";
  readonly id: NodeId;
  readonly address: string | undefined;
}
interface QueueState {
  readonly name: string;
  readonly length: number;
  readonly limit: number;
}
declare class Random {
  constructor(suite: Pick<CryptoSuite, "randomBytes">);
  bytes(length: number): Uint8Array;
  uuid(): string;
  below(limit: number): number;
}
interface ReadEndpoint {
  readonly type: "read";
  readonly description: Description;
  run(state: Reader, request: RoutedRequest, circumstances: Circumstances): unknown;
}
interface ReadOutput {
  readonly type: "read";
  readonly id: number;
  readonly from: Seqno;
  readonly through: Seqno;
  readonly bytesMax: number;
}
type ReadRoute = ReadEndpoint & GuardedRoute;
interface RecordedNode extends NetworkNode {
  readonly learns?: true;
}
interface RecoverService {
  readonly type: "recover";
}
interface Release {
  readonly name: string;
  readonly formats: number;
}
declare class Replay {
  readonly state: LogState;
  readonly hardState: HardState$2;
  readonly startedAt: Seqno | undefined;
  constructor(keys: Omit<LogKeys, "ledgerSecrets"> & {
    readonly ledgerSecrets: readonly KeptSecret[];
  }, hardState: HardState$2, snapshot?: StartSnapshot);
  get restoredState(): RestoredState;
  get secretsAreStale(): boolean;
  isIntact(bytes: Uint8Array): boolean;
  handleEntry(bytes: Uint8Array): void;
}
type Replication = Omit<Replica, "handle" | "pollOutput">;
interface ReplyDetails {
  readonly status?: number;
  readonly txId?: TxId | undefined;
  readonly claimsDigest?: Uint8Array;
}
declare class RequestError extends Error {
  readonly name = "RequestError";
  readonly code: ErrorCode;
  readonly txId: TxId | undefined;
  constructor(code: ErrorCode, message: string, txId?: TxId);
  get status(): number;
  get answer(): ErrorAnswer;
}
type RequestOf<Path, Nobody, Params, Query, Body> = EndpointRequest<OutputOf<Params, PathParams<Path>>, OutputOf<Query, Texts>, OutputOf<Body, undefined>, Caller | Nobody>;
type RespondOutput = {
  readonly type: "respond";
  readonly id: number;
} & Answer$3;
interface RestoreService {
  readonly type: "restore";
  readonly backup: Pick<BackupPlace, "files">;
  readonly plan: RestorePlan;
  readonly serviceCertificate: string;
  readonly ledgerSecrets: readonly LedgerSecret[];
}
interface ResumeNode {
  readonly type: "resume";
}
type Returned<Reply, Value> = Reply extends AnySchema ? InputOf<Reply, never> | DetailedReply<InputOf<Reply, never>> : Value extends PromiseLike<unknown> ? "a handler must return at once, so it cannot be async" : Value;
interface Right {
  readonly sender: Sender;
  readonly ways: readonly Way[];
  readonly cost: Cost;
}
type Role$2 = "primary" | "backup" | "candidate" | "none";
type Route = ReadRoute | WriteRoute | HistoryRoute;
interface RoutePattern {
  readonly method: string;
  readonly segments: readonly string[];
  readonly params: readonly (readonly [
    index: number,
    name: string
  ])[];
}
interface RoutedRequest extends Credentials {
  readonly target: string;
  readonly params: Readonly<Record<string, string>>;
  readonly query: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
  readonly node?: NodeId | undefined;
}
type Rule<Params = unknown> = (state: Reader, request: {
  readonly caller: Caller;
  readonly params: Params;
}) => boolean;
interface RunningNode {
  readonly nodeId: NodeId;
  readonly nodeAddress: string;
  readonly apiAddress: string;
  readonly apiUrl: string;
  readonly webAddress: string | undefined;
  readonly serviceCertificate: string | undefined;
  readonly unendorsedHost: string | undefined;
  readonly ready: Promise<void>;
  readonly retired: Promise<void>;
  readonly closed: Promise<void>;
  state(): NodeState;
  readonly upgrade: UpgradeState | undefined;
  readonly vitals: Vitals | undefined;
  readonly certificateEnds: ReadonlyMap<CertificateName, number>;
  handOver(): Promise<void>;
  stop(): Promise<void>;
}
declare const SIGNING_DEFAULTS: SigningLimits;
interface Scheduled {
  readonly everyMs: number;
  run(tx: Transaction, given: {
    readonly now: number;
    readonly random: Random;
  }): void;
}
type Sender = "anybody" | "inspector" | "user" | "member" | "joiner" | "node";
interface ServiceKeys {
  readonly id: string;
  readonly keyPair: KeyPair;
  readonly certificate: Uint8Array;
}
type SessionInput = {
  readonly type: "session-opened";
  readonly session: number;
  readonly caller: Caller$2;
} | {
  readonly type: "session-message";
  readonly session: number;
  readonly message: Uint8Array;
} | {
  readonly type: "session-blocked";
  readonly session: number;
  readonly isBlocked: boolean;
} | {
  readonly type: "session-closed";
  readonly session: number;
};
type SessionOutput = {
  readonly type: "session-message";
  readonly session: number;
  readonly message: Uint8Array;
} | {
  readonly type: "session-end";
  readonly session: number;
  readonly code: number;
  readonly reason: string;
};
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
  readonly type: "snapshot-piece";
  readonly seqno: Seqno;
  readonly bytes: Uint8Array;
} | {
  readonly type: "snapshot-dropped";
  readonly seqno: Seqno;
} | {
  readonly type: "snapshot-proven";
  readonly seqno: Seqno;
  readonly evidence: TxId;
} | {
  readonly type: "snapshot-failed";
  readonly seqno: Seqno;
  readonly problem: SnapshotProblem;
  readonly message: string;
};
type SnapshotProblem = LedgerErrorCode | "differs" | "no-receipt";
declare class SnapshotState {
  constructor(indexedMaps: readonly IndexedMap[]);
  readonly take: TakeState;
  end(base: LedgerBase): StartSnapshot;
}
type Start = ({
  readonly type: "new";
} & ShareHolding) | {
  readonly type: "join";
  readonly nodes: readonly NetworkNode[];
  readonly view?: View;
} | {
  readonly type: "resume";
  readonly replay: Replay;
  readonly nodes: readonly NetworkNode[];
} | {
  readonly type: "recover";
  readonly replay: Replay;
  readonly fromBackup?: true;
};
interface StartSnapshot {
  readonly base: LedgerBase;
  readonly store: Store;
}
type StorageOutput = {
  readonly type: "append";
  readonly entries: readonly LedgerEntry[];
} | {
  readonly type: "truncate";
  readonly to: Seqno;
} | {
  readonly type: "secrets";
  readonly secrets: readonly KeptSecret[];
} | {
  readonly type: "persist";
  readonly token: number;
  readonly hardState?: HardState$2;
} | {
  readonly type: "commit";
  readonly seqno: Seqno;
  readonly reconfigures: boolean;
};
declare const THIS_RELEASE: Release;
interface TestUser {
  readonly apiKey: string;
  readonly roles: readonly string[];
}
type Texts = Readonly<Record<string, string | undefined>>;
interface Timing {
  readonly electionTimeoutMs: number;
  readonly heartbeatMs: number;
  readonly commitTimeoutMs: number;
}
interface TransmitOutput {
  readonly type: "transmit";
  readonly to: NodeId;
  readonly frameType: FrameType;
  readonly parts: readonly Uint8Array[];
}
type Types<Path, Params, Query, Body, Reply, Value, More = unknown> = {
  readonly params: InputOf<Params, PathParams<Path>>;
  readonly query: InputOf<Query, Texts>;
  readonly body: InputOf<Body, undefined>;
  readonly reply: Answer$2<OutputOf<Reply, BodyOf<Value>>, More>;
};
interface Vitals {
  readonly queues: readonly QueueState[];
  readonly behind: ReadonlyMap<NodeId, number>;
  readonly clockAheadMs: number | undefined;
}
interface Voting {
  readonly preVote?: boolean;
  readonly leaderStickiness?: boolean;
  readonly readLease?: {
    readonly clockDriftMax: number;
  };
}
type Way = "client" | "web" | "forwarded";
interface WebOptions {
  readonly host: string;
  readonly port: number;
  readonly certificateFile: string;
  readonly keyFile: string;
  readonly origins: readonly string[];
}
interface WriteEndpoint {
  readonly type: "write";
  readonly description: Description;
  run(tx: Transaction, request: RoutedRequest, circumstances: Circumstances): unknown;
}
declare class WriteIds {
  constructor(suite: Pick<CryptoSuite, "sha256" | "hmacSha256">, secret: Uint8Array, from: Seqno);
  find({ id, after }: NamedWrite, callerId: () => string | undefined): Seqno | "refused" | "unknown" | undefined;
  handleAppend(writeSet: WriteSet, at: Seqno): void;
  handleRollback(to: Seqno): void;
}
interface WriteResult {
  readonly txId: string;
  readonly status: "committed" | "pending";
}
type WriteRoute = WriteEndpoint & GuardedRoute;
declare function any<Params>(...rules: readonly Rule<Params>[]): Rule<Params>;
declare function apiKey(): Authenticator;
declare const authenticated: Rule;
declare function backupSource(path: string): BackupSource;
declare const callerOfEntry: MapHandle<number, string, unknown>;
declare function changes<Path, K, V, Nobody = never, Params extends Optional<AnySchema> = undefined>(definition: Pick<Asked<Path, Nobody, Params, undefined, undefined>, "allow" | "params"> & {
  readonly map: MapHandle<K, V>;
  prefix(request: RequestOf<Path, Nobody, Params, undefined, undefined>): K;
}): Endpoint<Path, {
  readonly params: InputOf<Params, PathParams<Path>>;
  readonly query: HistoryRange & Texts;
  readonly body: undefined;
  readonly reply: MapChanges<Serialized<K>, Serialized<V>>;
}>;
declare function clientCertificate(): Authenticator;
declare function defineApp<Endpoints extends Readonly<Record<string, unknown>>>(definition: {
  readonly name: string;
  readonly authenticate?: readonly Authenticator[];
  readonly inspect?: Rule | Everyone;
  readonly endpoints: {
    readonly [Path in keyof Endpoints]: Endpoint<Path, Endpoints[Path]>;
  };
  readonly scheduled?: Readonly<Record<string, Scheduled>>;
  readonly indexedMaps?: readonly IndexedMap[];
  readonly migrations?: readonly Migration[];
  readonly shownMaps?: readonly {
    readonly name: string;
  }[];
}): App<Endpoints>;
declare function detailed<Body>(body: Body, details: ReplyDetails): DetailedReply<Body>;
declare function endorseNode(suite: CryptoSuite, service: ServiceKeys, node: {
  readonly id: NodeId;
  readonly publicKey: PublicKey;
  readonly hosts: readonly string[];
}): Uint8Array;
declare const everyone: Everyone;
declare function expireAt<K>(tx: Transaction, { name, key: codec }: Pick<MapHandle<K, unknown>, "name" | "key">, key: K, at: number | undefined): void;
declare function history<Path, K, V, Nobody = never, Params extends Optional<AnySchema> = undefined>(definition: Pick<Asked<Path, Nobody, Params, undefined, undefined>, "allow" | "params"> & {
  readonly map: MapHandle<K, V>;
  key(request: RequestOf<Path, Nobody, Params, undefined, undefined>): K;
}): Endpoint<Path, {
  readonly params: InputOf<Params, PathParams<Path>>;
  readonly query: HistoryRange;
  readonly body: undefined;
  readonly reply: KeyChanges<Serialized<V>>;
}>;
declare function holdsNode(dataDir: string): Promise<boolean>;
declare function jwt({ issuer, audience, roles }: JwtOptions): Authenticator;
declare function lastBackup(path: string): Promise<Date | undefined>;
declare function listUsers(state: Reader, after?: string): UsersPage;
declare function makeDirectory(path: string): Promise<void>;
declare function migration(name: string, run: (tx: Transaction, context: MigrationContext) => void): Migration;
declare function migration<K, V>(name: string, entries: EntryMigration<K, V>): Migration;
declare function newServiceKeys(suite: CryptoSuite, { curve, former }?: {
  readonly curve?: Curve;
  readonly former?: number;
}): ServiceKeys;
declare function nodeIdOf(suite: CryptoSuite, publicKey: PublicKey): NodeId;
declare function noteBackup(path: string): Promise<void>;
declare function putUser(tx: Transaction, id: string, given: User): void;
declare function read<Path, Nobody = never, Params extends Optional<AnySchema> = undefined, Query extends Optional<AnySchema> = undefined, Reply extends Optional<AnySchema> = undefined, Value = unknown>(definition: Asked<Path, Nobody, Params, Query, Reply> & {
  handler(state: Reader, request: RequestOf<Path, Nobody, Params, Query, undefined>): Returned<Reply, Value> | undefined;
}): Endpoint<Path, Types<Path, Params, Query, undefined, Reply, Exclude<Value, undefined>>>;
declare function readMember(suite: CryptoSuite, pem: string): Member & {
  readonly publicKey: PublicKey;
};
declare const recordsApp: App<{
  "GET /records": {
    readonly params: {};
    readonly query: Readonly<Record<string, string | undefined>>;
    readonly body: undefined;
    readonly reply: {
      records: {
        readonly key: string;
        readonly txId: string;
        readonly value: unknown;
      }[];
      next: string | null;
    };
  };
  "GET /changes": {
    readonly params: {};
    readonly query: HistoryRange & Readonly<Record<string, string | undefined>>;
    readonly body: undefined;
    readonly reply: MapChanges<string, unknown>;
  };
  "GET /records/:key": {
    readonly params: {
      readonly key: string;
    };
    readonly query: Readonly<Record<string, string | undefined>>;
    readonly body: undefined;
    readonly reply: {
      key: string;
      value: unknown;
      txId: string;
    };
  };
  "GET /records/:key/history": {
    readonly params: {
      readonly key: string;
    };
    readonly query: HistoryRange;
    readonly body: undefined;
    readonly reply: KeyChanges<unknown>;
  };
  "PUT /records/:key": {
    readonly params: {
      readonly key: string;
    };
    readonly query: Readonly<Record<string, string | undefined>>;
    readonly body: {
      value: unknown;
    };
    readonly reply: {
      readonly txId: string;
      readonly status: "committed" | "pending";
      created: boolean;
    } | {
      readonly txId: string;
      readonly status: "committed" | "pending";
      created: boolean;
    };
  };
  "DELETE /records/:key": {
    readonly params: {
      readonly key: string;
    };
    readonly query: Readonly<Record<string, string | undefined>>;
    readonly body: undefined;
    readonly reply: {
      readonly txId: string;
      readonly status: "committed" | "pending";
      removed: boolean;
    };
  };
  "POST /records": {
    readonly params: {};
    readonly query: Readonly<Record<string, string | undefined>>;
    readonly body: {
      records: unknown[];
    };
    readonly reply: {
      readonly txId: string;
      readonly status: "committed" | "pending";
      results: ({
        readonly result: "conflict";
      } | {
        readonly result: "unchanged";
        readonly txId: string;
      } | {
        readonly result: "written";
      })[];
    };
  };
}>;
declare function removeUser(tx: Transaction, id: string): void;
declare function role(...names: readonly string[]): (_state: unknown, { caller }: {
  readonly caller: Caller;
}) => boolean;
declare const scheduledRuns: MapHandle<string, {
  dueMs: number;
  failure?: string | undefined;
}, unknown>;
declare function serviceKeys(suite: CryptoSuite, keyPair: KeyPair, certificate: Uint8Array): ServiceKeys;
declare function startCluster(options?: ClusterOptions): Promise<Cluster>;
declare function startNode(options: NodeOptions): Promise<RunningNode>;
declare function userWith(state: Reader, id: string): User | undefined;
declare function userWithKey({ sha256 }: Pick<CryptoSuite, "sha256">, { apiKey, roles }: TestUser): User;
declare function write<Path, Nobody = never, Params extends Optional<AnySchema> = undefined, Query extends Optional<AnySchema> = undefined, Body extends Optional<AnySchema> = undefined, Reply extends Optional<AnySchema> = undefined, Value = unknown>(definition: Asked<Path, Nobody, Params, Query, Reply> & {
  readonly body?: Body;
  handler(tx: Transaction, request: RequestOf<Path, Nobody, Params, Query, Body>): Returned<Reply, Value>;
}): Endpoint<Path, Types<Path, Params, Query, Body, Reply, Value, WriteResult>>;

// packages/receipt
interface Proof {
  readonly receipt: Uint8Array | string;
  readonly service?: string | Uint8Array | undefined;
  readonly record?: Uint8Array | undefined;
}
declare class ReceiptElement extends HTMLElement {
  static readonly observedAttributes: string[];
  attributeChangedCallback(name: string, _: unknown, value: string | null): void;
  show(find: () => Proof | Promise<Proof>): Promise<Verdict>;
}
interface Verdict {
  readonly holds: boolean;
  readonly title: string;
  readonly parts: readonly {
    readonly holds: boolean;
    readonly text: string;
  }[];
  readonly facts?: ReceiptFacts;
  readonly claims?: string;
}
declare function linkTo({ receipt, service, record }: Proof & {
  readonly service: Uint8Array;
}, form?: "text" | "digits"): string;
declare function openLink(link: string): Proof;

// packages/sim
interface Answer {
  readonly status: number;
  readonly body: Uint8Array;
  readonly location?: string;
}
interface Call {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
}
interface ClientPolicy {
  readonly thinkMs?: readonly [
    min: number,
    max: number
  ];
  readonly requestTimeoutMs?: number;
  readonly operationTimeoutMs?: number;
  readonly inDoubt?: "give-up" | "repeat" | "repeat-by-id";
}
type ClockFault = ({
  readonly kind: "clock-jump";
  readonly byMs: number;
} & OfNode) | ({
  readonly kind: "clock-drift";
  readonly rate: number;
} & OfNode & Lasting) | ({
  readonly kind: "clock-stall";
} & OfNode & Lasting) | ({
  readonly kind: "wrong-time";
  readonly byMs: number;
} & OfNode & Lasting);
declare class Cluster$2 {
  readonly random: SeededRandom;
  readonly trace: RunTrace;
  readonly network: InMemoryNetwork;
  constructor(options: ClusterOptions$2);
  get nowMs(): number;
  get electionTimeoutMs(): number;
  get nodes(): readonly SimulatedNode[];
  get places(): readonly SimulatedNode[];
  get reached(): ReadonlyMap<FaultKind, number>;
  get changing(): number;
  inject(fault: Fault): void;
  schedule(plan: readonly TimedFault[]): void;
  healAll(): void;
  upgradeAll(): void;
  get isUpgraded(): boolean;
  at(atMs: number, action: () => void): void;
  found(): SimulatedNode;
  join(via: SimulatedNode, ballot?: Trust): SimulatedNode;
  remove(node: SimulatedNode, via: SimulatedNode): void;
  rotate(via: SimulatedNode, what?: Rotation): void;
  rotationOf({ ledgerSecretSeqno, serviceCertificate }: NetworkState, what: Rotation): SimulatedRequest;
  addUser(via: SimulatedNode, userId: string, user: TestUser): void;
  ballotFor(nodeId: NodeId, type: Trust | "remove-node"): SimulatedRequest;
  transferBallot(nodeId: NodeId, view: number): SimulatedRequest;
  run(durationMs: number): void;
  until(holds: () => boolean, withinMs?: number): void;
  ask(node: SimulatedNode, request: SimulatedRequest): Answer | undefined;
  get primary(): SimulatedNode | undefined;
}
interface ClusterOptions$2 {
  readonly seed: number;
  readonly suite?: CryptoSuite;
  readonly app?: App;
  readonly snapshotEvery?: number;
  readonly electionTimeoutMs?: number;
  readonly heartbeatMs?: number;
  readonly commitTimeoutMs?: number;
  readonly voting?: Voting;
  readonly before?: Program;
  readonly upgradeAfterMs?: number;
  readonly replaceAfterMs?: number;
  readonly observer?: NodeObserver;
  readonly network?: Partial<NetworkFaults>;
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
  type: "append" | "truncate" | "secrets" | "persist" | "commit" | "bind";
}>;
declare const FAULT_KINDS: readonly FaultKind[];
interface FailureSearch<Input, Output, State = unknown> extends Omit<SimulationOptions<Input, Output>, "seed" | "subject">, Subject<Input, Output> {
  readonly model?: Model<State, Input, Output>;
  readonly seeds?: number;
  readonly firstSeed?: number;
  readonly shrinkRunsMax?: number;
}
type Fault = NetworkFault | WireFault | TheftFault | ProcessFault | DiskFault$2 | PowerCut | ClockFault | MembershipFault;
type FaultKind = Fault["kind"];
type Filled = "plan" | "nodes" | "clients" | "durationMs";
type FlushResult = {
  readonly type: "idle";
} | {
  readonly type: "durable";
  readonly token: number | undefined;
  readonly boundTo: number | undefined;
} | {
  readonly type: "failed";
} | {
  readonly type: "power-lost";
  readonly how: PowerLoss;
};
interface FoundFailure {
  readonly seed: number;
  readonly report: Report$2;
  readonly saved: string;
  readonly message: string;
}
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
interface JoinInfo {
  readonly nodes: readonly NetworkNode[];
  readonly view: View;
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
type NetworkAnswer = Omit<Extract<Input$2, {
  type: "network";
}>, "type">;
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
  wrongByMs: number;
  read(nowMs: number): number;
  timeOfDay(nowMs: number): number;
  timeOf(readingMs: number): number;
  jump(byMs: number): void;
  setRate(rate: number, nowMs: number): void;
}
interface NodeObserver {
  handleStart(node: ObservedHost, core: NodeCore, nowMs: number): void;
  handleOutput(node: ObservedHost, output: Output$2): void;
  handleArrival?(node: ObservedHost, from: NodeId, payload: Uint8Array): void;
  handleTurn(node: ObservedHost): void;
  handleEnd(node: ObservedHost): void;
}
interface Observed {
  readonly id: NodeId;
  readonly replica: ObservedReplica;
  readonly log: ObservedLog;
}
interface ObservedHost {
  readonly id: NodeId;
  readonly disk: {
    readonly ledger: {
      readonly firstSeqno: Seqno;
      readonly entries: readonly Uint8Array[];
    };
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
  removalOf(node: NodeId, end?: number): number;
  prefixHash(length: number): number | undefined;
  holdsPrefix(other: ObservedLog, length: number): boolean;
  append(...entries: readonly StoredEntry$2[]): void;
  truncate(to: number): void;
}
type ObservedReplica = Pick<Replication, "view" | "votedFor" | "role" | "lastSeqno" | "commitSeqno" | "lastCommittableSeqno" | "durableSeqno" | "configurations" | "retirementPhase" | "removedNodes" | "peers">;
interface OfNode {
  readonly node: number;
}
type Opened = {
  readonly type: "opened";
  readonly lostSynced: boolean;
} | {
  readonly type: "corrupt";
};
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
  readonly upgrades?: boolean;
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
  readonly kind: "upgrade";
} & OfNode) | ({
  readonly kind: "restart-empty";
} & OfNode) | ({
  readonly kind: "slow-start";
  readonly startMs: number;
} & OfNode & Lasting);
type Program = Partial<Pick<CoreConfig, "app" | "release">>;
type ReadLevel = "committed" | "latest";
interface Recording extends Pick<Report$2, "seed" | "traceHash"> {
  readonly steps: readonly Step[];
  readonly operations: readonly ShownOperation[];
  readonly faults: readonly TimedFault[];
  readonly violation?: {
    readonly code: string;
    readonly message: string;
  };
}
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
interface Reply {
  readonly status: number;
  readonly body: Readonly<Record<string, unknown>>;
}
interface Report$2 {
  readonly seed: number;
  readonly traceHash: string;
  readonly simulatedMs: number;
  readonly plan: readonly TimedFault[];
  readonly startupMs: number;
  readonly operations: Readonly<Record<"ok" | "failed" | "unknown", number>>;
  readonly committed: number;
  readonly checks: number;
  readonly reached: ReadonlyMap<FaultKind, number>;
  readonly violation?: Violation;
}
type RestartOutcome = "up" | "unreadable" | "damaged" | "lost";
type Rotation = "rotate-ledger-secret" | "rotate-service-key";
type RunSettings = Omit<SimulationOptions<never, never>, "subject" | "suite" | "before">;
declare class RunTrace {
  get hash(): string;
  handleFrame(atMs: number, from: NodeId, to: NodeId, type: FrameType, parts: readonly Uint8Array[]): void;
  handleArrival(atMs: number, from: NodeId, to: NodeId, verdict: FrameVerdict$2): void;
  handleEvent(node: NodeId, event: NodeEvent): void;
}
interface SavedFailure {
  readonly run: string;
  readonly page?: string;
}
interface SavedRun {
  readonly settings: RunSettings;
  readonly recording: Recording;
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
interface SentStep {
  readonly type: "sent";
  readonly node: number;
  readonly to: number;
  readonly id: number;
  readonly what: string;
  readonly view?: number;
  readonly seqno?: number;
  readonly commitSeqno?: number;
  readonly entries?: number;
}
interface SessionClient {
  handleMessage(message: Uint8Array): void;
  handleEnd(): void;
}
interface Shown$2 {
  readonly run: RunSettings;
  readonly source?: string;
  readonly at?: number;
  readonly message?: number;
  readonly speed?: number;
}
interface ShownOperation {
  readonly client: number;
  readonly input: string;
  readonly outcome: "failed" | "unknown" | {
    readonly output: string;
  };
}
interface ShownState {
  readonly role: string;
  readonly view: number;
  readonly committed: number;
  readonly last: number;
}
interface Shrunk<Input, Output> {
  readonly options: SimulationOptions<Input, Output> & Required<Pick<SimulationOptions<Input, Output>, Filled>>;
  readonly report: Report$2;
  readonly runs: number;
}
type SimulatedConfig = Omit<CoreConfig, "start" | "observe">;
declare class SimulatedDisk {
  readonly ledger: StoredLedger;
  latencyMs: readonly [
    min: number,
    max: number
  ];
  armed: CrashPoint | undefined;
  onSynced: ((synced: Synced) => void) | undefined;
  failsToWrite: boolean;
  failsToRead: boolean;
  constructor(random: SeededRandom);
  get hardState(): HardState$2;
  get secrets(): readonly KeptSecret[] | undefined;
  get dueMs(): number;
  handle(output: DiskOutput): void;
  read({ from, through, bytesMax }: Extract<Output$2, {
    type: "read";
  }>): readonly Uint8Array[];
  work(nowMs: number): FlushResult;
  crash(how: PowerLoss): void;
  open(isIntact: (entry: Uint8Array) => boolean): Opened | {
    readonly type: "unreadable";
  };
  startOver(snapshotSeqno: Seqno, current: View): void;
}
declare class SimulatedNode {
  readonly snapshots: SimulatedSnapshots;
  readonly disk: SimulatedDisk;
  readonly clock: NodeClock;
  impostor: (() => readonly NetworkNode[]) | undefined;
  onDownfall: () => void;
  constructor(config: SimulatedConfig, world: SimulatedWorld);
  get config(): SimulatedConfig;
  get id(): NodeId;
  get certificate(): Uint8Array;
  get startsFromSnapshot(): number;
  get unusableSnapshots(): number;
  get isUp(): boolean;
  get isPaused(): boolean;
  get committed(): Seqno;
  get commits(): number;
  get secured(): Seqno;
  get wakeMs(): number;
  install(program: Required<Program>): void;
  start(start: Start, nowMs: number): void;
  restart(nowMs: number): RestartOutcome;
  startFrom(snapshot: SnapshotFile, config: SimulatedConfig, info: JoinInfo, nowMs: number): void;
  kill(how?: PowerLoss): void;
  pause(): void;
  resume(): void;
  get role(): Role$2 | undefined;
  get replication(): Replication | undefined;
  get upgrade(): UpgradeState | undefined;
  state(nowMs: number): NodeState | undefined;
  request(request: SimulatedRequest, nowMs: number, answered: (answer: Answer) => void): void;
  handleRoom(state: DiskState, nowMs: number): void;
  openSession(client: SessionClient, nowMs: number): number | undefined;
  handleSessionMessage(session: number, message: Uint8Array, nowMs: number): void;
  closeSession(session: number, nowMs: number): void;
  run(nowMs: number): void;
}
interface SimulatedRequest {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Uint8Array;
  readonly callerCertificate?: Uint8Array;
}
declare class SimulatedSnapshots {
  readonly committed: Map<number & import("zod").$brand<"Seqno">, SnapshotFile>;
  handle(output: SnapshotOutput$2): void;
  keep(file: SnapshotFile): void;
  discard(): void;
  get oldest(): SnapshotFile | undefined;
  get newest(): SnapshotFile | undefined;
  isDamaged(file: SnapshotFile): boolean;
  damageNewest(): boolean;
  loseNewest(): boolean;
  find(range: {
    readonly from: number;
    readonly to: number;
  }, keys: SnapshotKeys): {
    readonly found: StartSnapshot | undefined;
    readonly unusable: number;
  };
}
interface SimulatedWorld {
  readonly network: InMemoryNetwork;
  readonly trace: RunTrace;
  readonly random: SeededRandom;
  readonly observer?: NodeObserver | undefined;
  networkAt(apiAddress: string): NetworkAnswer | undefined;
}
interface SimulationOptions<Input, Output> extends Omit<ClusterOptions$2, "app" | "observer" | "commitTimeoutMs" | "network">, Pick<PlanOptions, "kinds" | "intensity" | "clockDriftMax"> {
  readonly subject: Subject<Input, Output>;
  readonly nodes?: number;
  readonly spares?: number;
  readonly durationMs?: number;
  readonly clients?: number;
  readonly policy?: ClientPolicy;
  readonly sessions?: boolean;
  readonly before?: Program;
  readonly plan?: readonly TimedFault[];
  readonly operationsMax?: number;
}
interface SimulationTestOptions<Input, Output, State = unknown> extends FailureSearch<Input, Output, State> {
  readonly timeoutMs?: number;
}
interface SnapshotFile {
  readonly seqno: Seqno;
  readonly bytes: Uint8Array;
  readonly receipt: Uint8Array;
}
type SnapshotKeys = Pick<CoreConfig, "suite" | "app" | "ledgerSecrets">;
type SnapshotOutput$2 = Extract<Output$2, {
  type: "snapshot-piece" | "snapshot-dropped" | "snapshot-committed";
}>;
type StateInvariant = (committed: Reader) => void;
interface StatusAnswer {
  readonly node: NodeId;
  readonly life: number;
  readonly txId: TxId;
  readonly status: TxStatus;
  readonly atMs: number;
}
type Step = {
  readonly atMs: number;
} & (SentStep | {
  readonly type: "arrived";
  readonly node: number;
  readonly from: number;
  readonly id?: number;
} | ({
  readonly type: "state";
  readonly node: number;
} & ShownState) | {
  readonly type: "up" | "down";
  readonly node: number;
} | {
  readonly type: "fault";
  readonly fault: number;
} | {
  readonly type: "called" | "returned";
  readonly operation: number;
});
interface StoredEntry$2 extends Entry {
  readonly data: string;
}
declare class StoredLedger {
  constructor(random: SeededRandom);
  get firstSeqno(): Seqno;
  get lastSeqno(): Seqno;
  get syncedSeqno(): Seqno;
  get entries(): readonly Uint8Array[];
  get unsynced(): number;
  append(entries: readonly {
    readonly seqno: Seqno;
    readonly bytes: Uint8Array;
  }[]): void;
  truncate(to: Seqno): void;
  markSynced(count: number): void;
  startAfter(snapshotSeqno: Seqno): void;
  startOver(snapshotSeqno: Seqno): void;
  archive(to: Seqno): boolean;
  crash(how: PowerLoss, writing: number): void;
  flipBit(position: number): boolean;
  cutEnd(bytes: number): boolean;
  open(durable: Seqno, isIntact: (entry: Uint8Array) => boolean): Opened;
}
interface Subject<Input, Output> {
  readonly app: App;
  readonly users?: Readonly<Record<string, TestUser>>;
  workload(): Workload<Input, Output>;
  readonly invariant?: StateInvariant;
  judge?(committed: Reader, operations: readonly Operation<Input, Output>[]): void;
}
interface Synced {
  readonly entries: boolean;
  readonly votedFor: NodeId | undefined;
}
type TheftFault = {
  readonly kind: "stolen-key-requests" | "stolen-key-views";
  readonly everyMs: number;
} & OfNode & Lasting;
interface TimedFault {
  readonly atMs: number;
  readonly fault: Fault;
}
type Trust = "trust-node" | "trust-spare";
type Verdict$2<Input, Output> = {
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
type ViolationCode = "agreement" | "invariant" | "acknowledged-lost" | "applied-twice" | "applied-though-refused" | "wrong-state" | "status-went-back" | "tx-id-went-back" | "not-linearizable" | "undecided" | "no-progress" | "impersonated" | "not-recovered" | "crashed" | "application";
declare class ViolationError extends Error {
  readonly name = "ViolationError";
  readonly code: ViolationCode;
  constructor(code: ViolationCode, message: string, options?: ErrorOptions);
}
interface WatchedRun {
  readonly nowMs: number;
  readonly operations: readonly Operation<unknown, unknown>[];
}
type WireFault = {
  readonly kind: "wire-flip" | "wire-truncate" | "wire-replay" | "wire-reorder" | "wire-inject" | "wire-reflect" | "wire-splice" | "wire-delay" | "wire-flood";
} & PerFrame;
interface Workload<Input, Output> {
  next(random: SeededRandom, client: number): Input;
  run(input: Input, operation: number): Script<Output>;
}
declare function checkLinearizable<State, Input, Output>(model: Model<State, Input, Output>, operations: readonly Operation<Input, Output>[], { stepsMax }?: {
  readonly stepsMax?: number;
}): Verdict$2<Input, Output>;
declare function checkRead(id: NodeId, committed: number, seqno: number): void;
declare function checkRoleChange(id: NodeId, before: Role, after: Role, phase: string | undefined): void;
declare function checkStatuses(answers: readonly StatusAnswer[]): void;
declare function checkTxOrder<Input, Output>(operations: readonly Operation<Input, Output>[], txIdOf: (operation: Operation<Input, Output>) => TxId | undefined): void;
declare function defineSimulation<Input, Output, State>(simulation: FailureSearch<Input, Output, State>): FailureSearch<Input, Output, State>;
declare function findFailure<Input, Output, State>(options: FailureSearch<Input, Output, State>, saved?: string): FoundFailure | undefined;
declare function fragmentOf(shown: Shown$2): string;
declare function planFaults(options: PlanOptions): TimedFault[];
declare function record<Input, Output>(options: SimulationOptions<Input, Output>): Recording;
declare function recordedPage(page: string, runs: readonly SavedRun[]): string;
declare const registerModel: Model<Register, RegisterInput, RegisterOutput>;
declare const registersApp: App<{
  "GET /registers/:key": {
    readonly params: {
      readonly key: string;
    };
    readonly query: Readonly<Record<string, string | undefined>>;
    readonly body: undefined;
    readonly reply: {
      found: string | null;
      version: number;
    };
  };
  "POST /registers/:key/look": {
    readonly params: Readonly<Record<string, string>>;
    readonly query: Readonly<Record<string, string | undefined>>;
    readonly body: undefined;
    readonly reply: {
      readonly txId: string;
      readonly status: "committed" | "pending";
      found: string | null;
      version: number;
    };
  };
  "PUT /registers/:key": {
    readonly params: Readonly<Record<string, string>>;
    readonly query: Readonly<Record<string, string | undefined>>;
    readonly body: undefined;
    readonly reply: {
      readonly txId: string;
      readonly status: "committed" | "pending";
      found: string | null;
      version: number;
    };
  };
  "DELETE /registers/:key": {
    readonly params: Readonly<Record<string, string>>;
    readonly query: Readonly<Record<string, string | undefined>>;
    readonly body: undefined;
    readonly reply: {
      readonly txId: string;
      readonly status: "committed" | "pending";
      found: string | null;
      version: number;
    };
  };
  "PATCH /registers/:key": {
    readonly params: Readonly<Record<string, string>>;
    readonly query: Readonly<Record<string, string | undefined>>;
    readonly body: undefined;
    readonly reply: {
      readonly txId: string;
      readonly status: "committed" | "pending";
      found: string | null;
      version: number;
    };
  };
}>;
declare function registersSubject(options?: RegistersOptions): Subject<RegisterInput, RegisterOutput>;
declare function registersWorkload({ keys, operationsPerKey, }?: RegistersOptions): Workload<RegisterInput, RegisterOutput>;
declare function sameEntry(a: StoredEntry$2, b: StoredEntry$2): boolean;
declare function saveFailure<Input, Output, State>(simulation: FailureSearch<Input, Output, State>, failure: FoundFailure): SavedFailure;
declare function shrink<Input, Output>(options: SimulationOptions<Input, Output>, failed: Report$2, runsMax?: number, run?: (options: SimulationOptions<Input, Output>) => Report$2): Shrunk<Input, Output>;
declare function simulate<Input, Output>(options: SimulationOptions<Input, Output>, watch?: (run: WatchedRun) => NodeObserver): Report$2;
declare function simulationTest<Input, Output, State>(name: string, options: SimulationTestOptions<Input, Output, State>): void;

// packages/transport
type AcceptState = "none" | "claimed" | "authentic";
type Adversary = (frame: WireFrame) => readonly ForgedFrame[] | undefined;
declare const BUFFER_BYTES_MAX: number;
type CloseReason = "ended" | "failed" | "dial-failed" | "dial-timeout" | "frame-refused" | "sender-mismatch" | "replaced" | "forged" | "flooding" | "silent" | "crowded-out" | "handler-failed" | "removed" | "cut" | "closing";
declare const DELIVERIES_PER_ADVANCE_MAX = 100000;
declare const DIAL_BACKOFF: BackoffRange;
type DialState = "none" | "waiting" | "dialling" | "connected" | "authentic";
interface DropCounts {
  readonly bufferFull: number;
  readonly noPath: number;
  readonly tooLarge: number;
}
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
  readonly stranger?: string;
}
interface Frame {
  readonly from: NodeId;
  readonly type: FrameType;
  readonly payload: Uint8Array;
  readonly stranger?: string | undefined;
}
type FrameHandler = (frame: Frame) => FrameVerdict$2;
type FrameRefusal = "too-large" | "truncated" | "unknown-kind" | "malformed";
type FrameVerdict$2 = "authentic" | "unproven" | "forged";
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
  readonly perNetwork: number;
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
  readonly dialBackoff?: BackoffRange;
  readonly dialTimeoutMs?: number;
  readonly keepaliveMs?: number;
  readonly closeTimeoutMs?: number;
  readonly unprovenConnections?: LobbyLimits;
}
interface TcpTransport extends Transport {
  readonly address: Address;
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
interface WireFrame {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: FrameType;
  readonly payload: Uint8Array;
}
declare function inMemoryNetwork(options: InMemoryNetworkOptions): InMemoryNetwork;
declare function tcp(options: TcpOptions): Promise<TcpTransport>;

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
  readonly round?: number;
}
interface AppendEntriesResponse {
  readonly type: "append-entries-response";
  readonly view: View;
  readonly lastSeqno: Seqno;
  readonly success: boolean;
  readonly round?: number;
}
interface ApplicationTypes<Endpoints = Readonly<Record<string, EndpointTypes>>> {
  readonly types?: Endpoints;
}
declare const BALLOT_MS: number;
declare const BATCH_RECORDS_MAX = 1000;
interface BackoffRange {
  readonly minMs: number;
  readonly maxMs: number;
}
type Ballot = TypeOf<typeof Ballot$2>;
declare const Ballot$2: Shape<{
  readonly action: {
    readonly encryptionKey?: string;
    readonly publicKey: string;
    readonly replaces?: string;
    readonly type: "add-member";
  } | {
    readonly memberId: string;
    readonly type: "remove-member";
  } | {
    readonly nodeId: string & import("zod").$brand<"NodeId">;
    readonly type: "remove-node";
  } | {
    readonly type: "remove-user";
    readonly userId: string;
  } | {
    readonly current: number & import("zod").$brand<"Seqno">;
    readonly type: "rotate-ledger-secret";
  } | {
    readonly current: string;
    readonly type: "rotate-service-key";
  } | {
    readonly threshold: number;
    readonly type: "set-recovery-threshold";
  } | {
    readonly type: "set-user";
    readonly user: {
      readonly credentials: readonly {
        readonly digest: string;
        readonly type: "api-key" | "certificate";
        readonly until?: number;
      }[];
      readonly roles: readonly string[];
    };
    readonly userId: string;
  } | {
    readonly nodeId: string & import("zod").$brand<"NodeId">;
    readonly type: "transfer-primary";
    readonly view: number & import("zod").$brand<"View">;
  } | {
    readonly host: string;
    readonly nodeId: string & import("zod").$brand<"NodeId">;
    readonly type: "trust-node";
  } | {
    readonly host: string;
    readonly nodeId: string & import("zod").$brand<"NodeId">;
    readonly type: "trust-spare";
  };
  readonly memberId: string;
  readonly signature: string;
  readonly signedAtMs: number;
  readonly withdrawn?: true;
}>;
type BallotAnswer = TypeOf<typeof BallotAnswer$2>;
declare const BallotAnswer$2: Shape<{
  readonly status: "accepted" | "open" | "withdrawn";
  readonly txId: string;
}>;
type BatchAnswer = TypeOf<typeof BatchAnswer$2>;
declare const BatchAnswer$2: Shape<{
  readonly results: readonly ({
    readonly result: "conflict";
  } | {
    readonly result: "unchanged";
    readonly txId: string;
  } | {
    readonly result: "written";
  })[];
  readonly status: "committed" | "pending";
  readonly txId: string;
}>;
type BatchResult = TypeOf<typeof BatchResult$2>;
declare const BatchResult$2: Shape<{
  readonly result: "conflict";
} | {
  readonly result: "unchanged";
  readonly txId: string;
} | {
  readonly result: "written";
}>;
type Binding = TypeOf<typeof Binding$2>;
declare const Binding$2: Shape<{
  readonly bindTo: number;
} & Readonly<Record<string, unknown>>>;
declare const CALL_HEADERS_BYTES_MAX: number;
declare const CALL_PATH_BYTES_MAX: number;
declare const CERTIFICATE_BYTES_MAX$2: number;
interface Call$2 {
  readonly id: number;
  readonly method: string;
  readonly path: string;
  readonly headers: Headers$2;
  readonly body: Uint8Array;
}
interface ChannelConfirm extends RecordTrailer {
  readonly kind: "confirm";
  readonly handshakeId: Uint8Array;
  readonly header: Uint8Array;
}
interface ChannelFinal extends Signed {
  readonly kind: "final";
  readonly handshakeId: Uint8Array;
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
interface ChannelResponse extends ChannelResponseFields, Signed {
  readonly kind: "response";
}
interface ChannelResponseFields {
  readonly handshakeId: Uint8Array;
  readonly nonce: Uint8Array;
  readonly share: Uint8Array;
  readonly certificate: Uint8Array;
}
type ChannelState = TypeOf<typeof ChannelState$2>;
declare const ChannelState$2: Shape<{
  readonly exchanges: number;
  readonly keyAgeMs: number | null;
  readonly lastError: string | null;
  readonly open: boolean;
  readonly peer: string & import("zod").$brand<"NodeId">;
  readonly received: number;
  readonly recordsLeft: number;
  readonly sent: number;
  readonly state: "ESTABLISHED" | "INACTIVE" | "INITIATED" | "WAITING_FOR_FINAL";
  readonly version: 1 | 2;
}>;
type ClientMessage = {
  readonly type: "calls";
  readonly calls: readonly Call$2[];
} | {
  readonly type: "cancel";
  readonly ids: readonly number[];
} | {
  readonly type: "taken";
  readonly ids: readonly number[];
};
type ConsensusMessage = AppendEntries | AppendEntriesResponse | RequestVote | RequestVoteResponse | ProposeRequestVote;
interface Consortium {
  readonly members: ReadonlyMap<string, boolean>;
  readonly recoveryThreshold: number | undefined;
}
type Credential$2 = TypeOf<typeof Credential$3>;
declare const Credential$3: Shape<{
  readonly digest: string;
  readonly type: "api-key" | "certificate";
  readonly until?: number;
}>;
interface DecodedConsensus {
  readonly message: ConsensusMessage;
  readonly entriesDigest?: Uint8Array;
}
type DiskState = TypeOf<typeof DiskState$2>;
declare const DiskState$2: Shape<"full" | "low" | "ok">;
declare const ELECTION_PRE_VOTE = 0;
declare const ELECTION_REGULAR = 1;
declare const ENTRIES_DIGEST_BYTES = 32;
declare const ERROR_CODES: readonly [
  "undecided",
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
  "unauthenticated",
  "forbidden",
  "conflict",
  "lost",
  "internal",
  "method-not-allowed",
  "stopping",
  "retired"
];
declare const ERROR_MESSAGE_CHARS_MAX = 1000;
type ElectionType = typeof ELECTION_PRE_VOTE | typeof ELECTION_REGULAR;
interface EndpointTypes {
  readonly params: unknown;
  readonly query: unknown;
  readonly body: unknown;
  readonly reply: unknown;
}
type EndpointsOf<App> = App extends ApplicationTypes<infer Endpoints> ? Endpoints : never;
type EntriesPage = TypeOf<typeof EntriesPage$2>;
declare const EntriesPage$2: Shape<{
  readonly entries: readonly {
    readonly bytes: number;
    readonly claimsDigest: string | null;
    readonly privateBytes: number;
    readonly privateMaps: readonly {
      readonly name: string;
      readonly removes: readonly Uint8Array<ArrayBufferLike>[];
      readonly writes: readonly (readonly [
        key: Uint8Array<ArrayBufferLike>,
        value: Uint8Array<ArrayBufferLike>
      ])[];
    }[];
    readonly publicMaps: readonly {
      readonly name: string;
      readonly removes: readonly Uint8Array<ArrayBufferLike>[];
      readonly writes: readonly (readonly [
        key: Uint8Array<ArrayBufferLike>,
        value: Uint8Array<ArrayBufferLike>
      ])[];
    }[];
    readonly signature: {
      readonly node: string & import("zod").$brand<"NodeId">;
      readonly root: string;
    } | null;
    readonly txId: string;
    readonly writeSetDigest: string;
  }[];
  readonly from: number & import("zod").$brand<"Seqno">;
  readonly next: (number & import("zod").$brand<"Seqno">) | null;
  readonly to: number & import("zod").$brand<"Seqno">;
}>;
type ErrorAnswer = TypeOf<typeof ErrorAnswer$2>;
declare const ErrorAnswer$2: Shape<{
  readonly error: {
    readonly code: "conflict" | "forbidden" | "internal" | "lost" | "malformed" | "method-not-allowed" | "no-primary" | "no-quorum" | "not-found" | "not-held" | "not-trusted" | "overloaded" | "retired" | "startup-seqno-old" | "stopping" | "timeout" | "too-large" | "unauthenticated" | "undecided";
    readonly message: string;
    readonly retryable: boolean;
    readonly txId?: string;
  };
}>;
type ErrorCode = (typeof ERROR_CODES)[number];
declare const FORWARDED_HEADER_BYTES = 17;
declare const FRAME_CHANNEL = 0;
declare const FRAME_CONSENSUS = 1;
declare const FRAME_FORWARDED = 2;
declare const FRAME_HEADER_BYTES = 84;
interface ForwardedHeader {
  readonly type: "calls" | "replies";
  readonly view: View;
}
interface FrameHead {
  readonly type: FrameType;
  readonly sender: NodeId;
  readonly payloadOffset: number;
  readonly frameEnd: number;
}
type FrameType = typeof FRAME_CHANNEL | typeof FRAME_CONSENSUS | typeof FRAME_FORWARDED;
type GovernanceAction = TypeOf<typeof GovernanceAction$2>;
declare const GovernanceAction$2: Shape<{
  readonly encryptionKey?: string;
  readonly publicKey: string;
  readonly replaces?: string;
  readonly type: "add-member";
} | {
  readonly memberId: string;
  readonly type: "remove-member";
} | {
  readonly nodeId: string & import("zod").$brand<"NodeId">;
  readonly type: "remove-node";
} | {
  readonly type: "remove-user";
  readonly userId: string;
} | {
  readonly current: number & import("zod").$brand<"Seqno">;
  readonly type: "rotate-ledger-secret";
} | {
  readonly current: string;
  readonly type: "rotate-service-key";
} | {
  readonly threshold: number;
  readonly type: "set-recovery-threshold";
} | {
  readonly type: "set-user";
  readonly user: {
    readonly credentials: readonly {
      readonly digest: string;
      readonly type: "api-key" | "certificate";
      readonly until?: number;
    }[];
    readonly roles: readonly string[];
  };
  readonly userId: string;
} | {
  readonly nodeId: string & import("zod").$brand<"NodeId">;
  readonly type: "transfer-primary";
  readonly view: number & import("zod").$brand<"View">;
} | {
  readonly host: string;
  readonly nodeId: string & import("zod").$brand<"NodeId">;
  readonly type: "trust-node";
} | {
  readonly host: string;
  readonly nodeId: string & import("zod").$brand<"NodeId">;
  readonly type: "trust-spare";
}>;
type GovernanceState = TypeOf<typeof GovernanceState$2>;
declare const GovernanceState$2: Shape<{
  readonly members: readonly {
    readonly hasShare: boolean;
    readonly id: string;
  }[];
  readonly open: readonly {
    readonly action: {
      readonly encryptionKey?: string;
      readonly publicKey: string;
      readonly replaces?: string;
      readonly type: "add-member";
    } | {
      readonly memberId: string;
      readonly type: "remove-member";
    } | {
      readonly nodeId: string & import("zod").$brand<"NodeId">;
      readonly type: "remove-node";
    } | {
      readonly type: "remove-user";
      readonly userId: string;
    } | {
      readonly current: number & import("zod").$brand<"Seqno">;
      readonly type: "rotate-ledger-secret";
    } | {
      readonly current: string;
      readonly type: "rotate-service-key";
    } | {
      readonly threshold: number;
      readonly type: "set-recovery-threshold";
    } | {
      readonly type: "set-user";
      readonly user: {
        readonly credentials: readonly {
          readonly digest: string;
          readonly type: "api-key" | "certificate";
          readonly until?: number;
        }[];
        readonly roles: readonly string[];
      };
      readonly userId: string;
    } | {
      readonly nodeId: string & import("zod").$brand<"NodeId">;
      readonly type: "transfer-primary";
      readonly view: number & import("zod").$brand<"View">;
    } | {
      readonly host: string;
      readonly nodeId: string & import("zod").$brand<"NodeId">;
      readonly type: "trust-node";
    } | {
      readonly host: string;
      readonly nodeId: string & import("zod").$brand<"NodeId">;
      readonly type: "trust-spare";
    };
    readonly votes: readonly {
      readonly memberId: string;
      readonly signedAtMs: number;
    }[];
  }[];
  readonly recoveryThreshold: number | null;
}>;
declare const HANDSHAKE_ID_BYTES = 8;
declare const HANDSHAKE_NONCE_BYTES = 32;
declare const HISTORY_PAGE_ITEMS_MAX = 1000;
type HandshakeMessage = ChannelInit | ChannelResponse | ChannelFinal | ChannelConfirm;
type Headers$2 = Readonly<Record<string, string>>;
type HistoricalEntry = TypeOf<typeof HistoricalEntry$2>;
declare const HistoricalEntry$2: Shape<{
  readonly bytes: number;
  readonly claimsDigest: string | null;
  readonly privateBytes: number;
  readonly privateMaps: readonly {
    readonly name: string;
    readonly removes: readonly Uint8Array<ArrayBufferLike>[];
    readonly writes: readonly (readonly [
      key: Uint8Array<ArrayBufferLike>,
      value: Uint8Array<ArrayBufferLike>
    ])[];
  }[];
  readonly publicMaps: readonly {
    readonly name: string;
    readonly removes: readonly Uint8Array<ArrayBufferLike>[];
    readonly writes: readonly (readonly [
      key: Uint8Array<ArrayBufferLike>,
      value: Uint8Array<ArrayBufferLike>
    ])[];
  }[];
  readonly signature: {
    readonly node: string & import("zod").$brand<"NodeId">;
    readonly root: string;
  } | null;
  readonly txId: string;
  readonly writeSetDigest: string;
}>;
interface HistoryRange {
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  readonly limit?: string | undefined;
  readonly order?: "ascending" | "descending" | undefined;
  readonly consistency?: "linearizable" | "serializable" | undefined;
}
type InputOf<S, Otherwise> = S extends Schema<infer Input, unknown> ? Input : Otherwise;
type IssuerKey = TypeOf<typeof IssuerKey$2>;
declare const IssuerKey$2: Shape<{
  readonly alg?: string;
  readonly crv?: string;
  readonly e?: string;
  readonly kid?: string;
  readonly kty: "EC" | "OKP" | "RSA";
  readonly n?: string;
  readonly x?: string;
  readonly y?: string;
}>;
interface IssuerKeys {
  readonly keys: readonly IssuerKey[];
}
declare const JSON_VALUES_MAX = 32768;
type JoinRequest = TypeOf<typeof JoinRequest$2>;
declare const JoinRequest$2: Shape<{
  readonly apiAddress: string;
  readonly encryptionKey?: string;
  readonly nodeAddress: string;
  readonly publicKey: string;
  readonly startupSeqno?: number & import("zod").$brand<"Seqno">;
}>;
type JoinResponse = TypeOf<typeof JoinResponse$2>;
declare const JoinResponse$2: Shape<{
  readonly nodeId: string & import("zod").$brand<"NodeId">;
  readonly status: "pending";
} | {
  readonly network: {
    readonly endorsedCertificate: string;
    readonly ledgerSecrets: readonly {
      readonly from: number & import("zod").$brand<"Seqno">;
      readonly key: string;
    }[];
    readonly nodes: readonly {
      readonly apiAddress: string;
      readonly id: string & import("zod").$brand<"NodeId">;
      readonly nodeAddress: string;
      readonly retiredCommitted?: true;
      readonly spare?: true;
      readonly status: "pending" | "retired" | "trusted";
    }[];
    readonly serviceCertificate: string;
    readonly servicePrivateKey: string;
    readonly trustSeqno: number & import("zod").$brand<"Seqno">;
    readonly view?: number & import("zod").$brand<"View">;
  };
  readonly nodeId: string & import("zod").$brand<"NodeId">;
  readonly status: "trusted";
}>;
type JoinedNetwork = TypeOf<typeof JoinedNetwork$2>;
declare const JoinedNetwork$2: Shape<{
  readonly endorsedCertificate: string;
  readonly ledgerSecrets: readonly {
    readonly from: number & import("zod").$brand<"Seqno">;
    readonly key: string;
  }[];
  readonly nodes: readonly {
    readonly apiAddress: string;
    readonly id: string & import("zod").$brand<"NodeId">;
    readonly nodeAddress: string;
    readonly retiredCommitted?: true;
    readonly spare?: true;
    readonly status: "pending" | "retired" | "trusted";
  }[];
  readonly serviceCertificate: string;
  readonly servicePrivateKey: string;
  readonly trustSeqno: number & import("zod").$brand<"Seqno">;
  readonly view?: number & import("zod").$brand<"View">;
}>;
interface KeyChanges<Value> {
  readonly changes: readonly ({
    readonly txId: string;
    readonly value: Value;
    readonly caller?: string;
  } | {
    readonly txId: string;
    readonly removed: true;
    readonly caller?: string;
  })[];
  readonly from: number;
  readonly to: number;
  readonly next: number | null;
}
type KeyHistoryPage = TypeOf<typeof KeyHistoryPage$2>;
declare const KeyHistoryPage$2: Shape<{
  readonly changes: readonly ({
    readonly caller?: string;
    readonly txId: string;
    readonly value: unknown;
  } | {
    readonly caller?: string;
    readonly removed: true;
    readonly txId: string;
  })[];
  readonly from: number & import("zod").$brand<"Seqno">;
  readonly next: (number & import("zod").$brand<"Seqno">) | null;
  readonly to: number & import("zod").$brand<"Seqno">;
}>;
declare const LEDGER_SECRETS_MAX = 4096;
interface LayoutOptions {
  readonly version?: 1 | 2;
}
declare const MEMBERS_MAX = 1024;
interface MapChanges<Key, Value> {
  readonly transactions: readonly {
    readonly txId: string;
    readonly writes: readonly (readonly [
      key: Key,
      value: Value
    ])[];
    readonly removes: readonly Key[];
    readonly caller?: string;
  }[];
  readonly from: number;
  readonly to: number;
  readonly next: number | null;
}
interface MapWrites {
  readonly name: string;
  readonly writes: readonly (readonly [
    key: Uint8Array,
    value: Uint8Array
  ])[];
  readonly removes: readonly Uint8Array[];
}
interface MissingNode extends Pick<NetworkNode, "id" | "nodeAddress" | "spare"> {
  readonly silentMs: number | null;
}
declare const NetworkNode: Shape<{
  readonly apiAddress: string;
  readonly id: string & import("zod").$brand<"NodeId">;
  readonly nodeAddress: string;
  readonly retiredCommitted?: true;
  readonly spare?: true;
  readonly status: "pending" | "retired" | "trusted";
}>;
type NetworkNode = TypeOf<typeof NetworkNode>;
type NetworkState = TypeOf<typeof NetworkState$2>;
declare const NetworkState$2: Shape<{
  readonly ledgerSecretSeqno: number & import("zod").$brand<"Seqno">;
  readonly members: readonly string[];
  readonly nodes: readonly {
    readonly apiAddress: string;
    readonly id: string & import("zod").$brand<"NodeId">;
    readonly nodeAddress: string;
    readonly retiredCommitted?: true;
    readonly spare?: true;
    readonly status: "pending" | "retired" | "trusted";
  }[];
  readonly primary: (string & import("zod").$brand<"NodeId">) | null;
  readonly primaryApi: string | null;
  readonly serviceCertificate: string;
  readonly view: number & import("zod").$brand<"View">;
}>;
type NodeAddresses = TypeOf<typeof NodeAddresses$2>;
declare const NodeAddresses$2: Shape<{
  readonly apiAddress: string;
  readonly nodeAddress: string;
}>;
declare const NodeId: $zod.z.core.$ZodBranded<$zod.z.ZodString, "NodeId", "out">;
type NodeId = $zod.z.infer<typeof NodeId>;
type NodeRelease = TypeOf<typeof NodeRelease$2>;
declare const NodeRelease$2: Shape<{
  readonly boundTo: number;
  readonly formats: number;
  readonly migrations: number;
  readonly release: string;
} & Readonly<Record<string, unknown>>>;
type NodeState = TypeOf<typeof NodeState$2>;
declare const NodeState$2: Shape<{
  readonly channels: readonly {
    readonly exchanges: number;
    readonly keyAgeMs: number | null;
    readonly lastError: string | null;
    readonly open: boolean;
    readonly peer: string & import("zod").$brand<"NodeId">;
    readonly received: number;
    readonly recordsLeft: number;
    readonly sent: number;
    readonly silentMs: number | null;
    readonly state: "ESTABLISHED" | "INACTIVE" | "INITIATED" | "WAITING_FOR_FINAL";
    readonly version: 1 | 2;
  }[];
  readonly committed: string;
  readonly disk?: "full" | "low" | "ok";
  readonly lastSeqno: number & import("zod").$brand<"Seqno">;
  readonly nodeId: string & import("zod").$brand<"NodeId">;
  readonly nodes: readonly {
    readonly apiAddress: string;
    readonly id: string & import("zod").$brand<"NodeId">;
    readonly nodeAddress: string;
    readonly retiredCommitted?: true;
    readonly spare?: true;
    readonly status: "pending" | "retired" | "trusted";
  }[];
  readonly phase: "active" | "joining" | "pending" | "retired" | "retiring" | "spare" | "stopping";
  readonly primary: (string & import("zod").$brand<"NodeId">) | null;
  readonly role: "backup" | "candidate" | "none" | "primary";
  readonly snapshots: {
    readonly last: number & import("zod").$brand<"Seqno">;
    readonly problem: string | null;
  };
  readonly uptimeMs: number;
  readonly view: number & import("zod").$brand<"View">;
}>;
declare const OPEN_ACTIONS_MAX = 128;
type OpenAction = GovernanceState["open"][number];
type OutputOf<S, Otherwise> = S extends Schema<unknown, infer Output> ? Output : Otherwise;
declare const PUBLIC_PREFIX = "public:";
type ParamNames<Path> = Path extends `${string}:${infer Rest}` ? Rest extends `${infer Name}/${infer More}` ? Name | ParamNames<More> : Rest : never;
type PathParams<Path> = string extends Path ? Readonly<Record<string, string>> : {
  readonly [Name in ParamNames<Path>]: string;
};
type PeerState = TypeOf<typeof PeerState$3>;
declare const PeerState$3: Shape<{
  readonly exchanges: number;
  readonly keyAgeMs: number | null;
  readonly lastError: string | null;
  readonly open: boolean;
  readonly peer: string & import("zod").$brand<"NodeId">;
  readonly received: number;
  readonly recordsLeft: number;
  readonly sent: number;
  readonly silentMs: number | null;
  readonly state: "ESTABLISHED" | "INACTIVE" | "INITIATED" | "WAITING_FOR_FINAL";
  readonly version: 1 | 2;
}>;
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
  seqno(field?: string): Seqno;
  view(field?: string): View;
  flag(field?: string): boolean;
  bytes(count: number, field?: string): Uint8Array;
  blob32(bytesMax?: number, field?: string): Uint8Array;
  blob64(bytesMax?: number, field?: string): Uint8Array;
  rest(): Uint8Array;
  done(): void;
}
type RecordAnswer = TypeOf<typeof RecordAnswer$2>;
declare const RecordAnswer$2: Shape<{
  readonly key: string;
  readonly txId: string;
  readonly value: unknown;
}>;
interface RecordTrailer {
  readonly keyId: Uint8Array;
  readonly counter: number;
  readonly tag: Uint8Array;
}
type RecordsHistoryPage = TypeOf<typeof RecordsHistoryPage$2>;
declare const RecordsHistoryPage$2: Shape<{
  readonly from: number & import("zod").$brand<"Seqno">;
  readonly next: (number & import("zod").$brand<"Seqno">) | null;
  readonly to: number & import("zod").$brand<"Seqno">;
  readonly transactions: readonly {
    readonly caller?: string;
    readonly removes: readonly string[];
    readonly txId: string;
    readonly writes: readonly (readonly [
      key: string,
      value: unknown
    ])[];
  }[];
}>;
type RecordsPage = TypeOf<typeof RecordsPage$2>;
declare const RecordsPage$2: Shape<{
  readonly next: string | null;
  readonly records: readonly {
    readonly key: string;
    readonly txId: string;
    readonly value: unknown;
  }[];
}>;
type RemoveAnswer = TypeOf<typeof RemoveAnswer$2>;
declare const RemoveAnswer$2: Shape<{
  readonly removed: boolean;
  readonly status: "committed" | "pending";
  readonly txId: string;
}>;
interface Reply$2 {
  readonly id: number;
  readonly more: boolean;
  readonly status: number;
  readonly headers: Headers$2;
  readonly body: Uint8Array;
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
declare const SESSION_CALLS_MAX = 1024;
declare const SESSION_END: {
  readonly stopping: 1001;
  readonly invalid: 1007;
  readonly limit: 1008;
  readonly tooLong: 1009;
  readonly overloaded: 1013;
};
declare const SESSION_MESSAGE_BYTES_MAX: number;
declare const SESSION_PATH = "/node/session";
declare const SESSION_PROTOCOL = "sealane-session-1";
declare const SHOWN_ENTRY_BYTES_MAX: number;
interface Schema<Input = unknown, Output = Input> {
  readonly "~standard": {
    readonly version: 1;
    readonly vendor: string;
    readonly validate: (value: unknown) => SchemaResult<Output> | Promise<SchemaResult<Output>>;
    readonly jsonSchema?: {
      readonly input: (options: {
        readonly target: "draft-2020-12";
      }) => Readonly<Record<string, unknown>>;
      readonly output: (options: {
        readonly target: "draft-2020-12";
      }) => Readonly<Record<string, unknown>>;
    };
    readonly types?: {
      readonly input: Input;
      readonly output: Output;
    } | undefined;
  };
}
interface SchemaIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | {
    readonly key: PropertyKey;
  })[] | undefined;
}
type SchemaResult<Output> = {
  readonly value: Output;
  readonly issues?: undefined;
} | {
  readonly issues: readonly SchemaIssue[];
};
declare const Seqno: $zod.z.core.$ZodBranded<$zod.z.ZodInt, "Seqno", "out">;
type Seqno = $zod.z.infer<typeof Seqno>;
type Serialized<T> = T extends {
  toJSON(): infer Text;
} ? Text : T extends object ? {
  [Key in keyof T]: Serialized<T[Key]>;
} : T;
interface Shape<T> {
  (value: unknown): T;
  readonly isOptional?: boolean;
}
interface Signed {
  readonly signed: Uint8Array;
  readonly signature: Uint8Array;
}
interface Standing {
  readonly canCommit: boolean;
  readonly reason: string;
  readonly missing: readonly MissingNode[];
}
interface TxId {
  readonly view: View;
  readonly seqno: Seqno;
}
type TxStatus = TypeOf<typeof TxStatus$2>;
declare const TxStatus$2: Shape<"committed" | "invalid" | "pending" | "unknown">;
type TxStatusResponse = TypeOf<typeof TxStatusResponse$2>;
declare const TxStatusResponse$2: Shape<{
  readonly status: "committed" | "invalid" | "pending" | "unknown";
  readonly txId: string;
}>;
type TypeOf<S> = S extends Shape<infer T> ? T : never;
declare const USERS_PAGE_MAX = 1000;
type UpgradeState = TypeOf<typeof UpgradeState$2>;
declare const UpgradeState$2: Shape<{
  readonly application: {
    readonly current: string | null;
    readonly failure: string | null;
    readonly migrations: number;
  } & Readonly<Record<string, unknown>>;
  readonly formats: number;
  readonly next: ({
    readonly formats: number;
    readonly inMs: number;
    readonly waitsFor: readonly (string & import("zod").$brand<"NodeId">)[];
  } & Readonly<Record<string, unknown>>) | null;
  readonly nodes: readonly ({
    readonly id: string & import("zod").$brand<"NodeId">;
    readonly release: ({
      readonly boundTo: number;
      readonly formats: number;
      readonly migrations: number;
      readonly release: string;
    } & Readonly<Record<string, unknown>>) | null;
  } & Readonly<Record<string, unknown>>)[];
} & Readonly<Record<string, unknown>>>;
declare const User: Shape<{
  readonly credentials: readonly {
    readonly digest: string;
    readonly type: "api-key" | "certificate";
    readonly until?: number;
  }[];
  readonly roles: readonly string[];
}>;
type User = TypeOf<typeof User>;
type UsersPage = TypeOf<typeof UsersPage$2>;
declare const UsersPage$2: Shape<{
  readonly next: string | null;
  readonly users: readonly {
    readonly id: string;
    readonly user: {
      readonly credentials: readonly {
        readonly digest: string;
        readonly type: "api-key" | "certificate";
        readonly until?: number;
      }[];
      readonly roles: readonly string[];
    };
  }[];
}>;
declare const VIEW_MAX = 2147483647;
declare const View: $zod.z.core.$ZodBranded<$zod.z.ZodInt32, "View", "out">;
type View = $zod.z.infer<typeof View>;
declare const WATCH_REPLIES_MAX = 4;
declare const WRITE_AFTER = "write-after";
declare const WRITE_ID = "write-id";
declare class WireError extends Error {
  readonly name = "WireError";
  readonly code: WireErrorCode;
  constructor(code: WireErrorCode, message: string, options?: ErrorOptions);
}
type WireErrorCode = "truncated" | "trailing" | "unknown-kind" | "out-of-range" | "too-large" | "utf8" | "malformed";
type WriteAnswer = TypeOf<typeof WriteAnswer$2>;
declare const WriteAnswer$2: Shape<{
  readonly status: "committed" | "pending";
  readonly txId: string;
} & Readonly<Record<string, unknown>>>;
type WriteSet = readonly MapWrites[];
declare class Writer {
  constructor(capacity?: number);
  get length(): number;
  u8(value: number): this;
  u32(value: number): this;
  u64(value: number): this;
  view(value: View): this;
  bytes(bytes: Uint8Array): this;
  blob32(bytes: Uint8Array): this;
  blob64(bytes: Uint8Array): this;
  done(): Uint8Array;
}
declare function actionName(action: GovernanceAction): string;
declare function applySchema<Output>(schema: Schema<unknown, Output>, value: unknown, what: string): Output;
declare function backoffMs(failures: number, { minMs, maxMs }: BackoffRange, random: number): number;
declare function ballotBytes(serviceId: string, { action, signedAtMs, withdrawn }: Pick<Ballot, "action" | "signedAtMs" | "withdrawn">): Uint8Array;
declare function base64(bytes: Uint8Array): string;
declare function callBytes({ method, path, headers, body }: Omit<Call$2, "id">): number;
declare function checkCall({ method, path, headers }: Omit<Call$2, "id" | "body">): string | undefined;
declare function concatBytes(...parts: readonly Uint8Array[]): Uint8Array;
declare function consensusHeaderBytes(payload: Uint8Array, { version }?: LayoutOptions): number;
declare function consortiumAfter(now: Consortium, action: GovernanceAction, idOf: (publicKey: string) => string): Consortium;
declare function consortiumOf({ members, recoveryThreshold }: GovernanceState): Consortium;
declare function countShares(members: Consortium["members"]): number;
declare function countsForMajorities({ status, spare }: Pick<NetworkNode, "status" | "spare">): boolean;
declare function decodeCalls(input: Uint8Array | Reader$2, countMax?: number): Call$2[];
declare function decodeClientMessage(bytes: Uint8Array): ClientMessage;
declare function decodeConsensus(header: Uint8Array, { version }?: LayoutOptions): DecodedConsensus;
declare function decodeForwardedHeader(bytes: Uint8Array): ForwardedHeader;
declare function decodeHandshake(payload: Uint8Array): HandshakeMessage;
declare function decodeNodeMessage(bytes: Uint8Array): Reply$2[];
declare function decodeRecordTrailer(bytes: Uint8Array): RecordTrailer;
declare function decodeReplies(input: Uint8Array | Reader$2): Reply$2[];
declare function encodeCalls(calls: readonly Call$2[], writer?: Writer): Uint8Array;
declare function encodeClientMessage(message: ClientMessage): Uint8Array;
declare function encodeConfirm(handshakeId: Uint8Array): Uint8Array;
declare function encodeConsensus(message: ConsensusMessage, entriesDigest?: Uint8Array, { version }?: LayoutOptions): Uint8Array;
declare function encodeFinalUnsigned(handshakeId: Uint8Array): Uint8Array;
declare function encodeForwardedHeader({ type, view }: ForwardedHeader): Uint8Array;
declare function encodeFrameHeader(type: FrameType, sender: NodeId, payloadBytes: number): Uint8Array;
declare function encodeInitUnsigned({ initiator, responder, nonce, share, certificate }: ChannelInitFields): Uint8Array;
declare function encodeNodeMessage(replies: readonly Reply$2[]): Uint8Array;
declare function encodeRecordTrailer({ keyId, counter, tag }: RecordTrailer): Uint8Array;
declare function encodeReplies(replies: readonly Reply$2[], writer?: Writer): Uint8Array;
declare function encodeResponseUnsigned({ handshakeId, nonce, share, certificate }: ChannelResponseFields): Uint8Array;
declare function equalBytes(a: Uint8Array, b: Uint8Array): boolean;
declare function formatAddress({ host, port }: Address): string;
declare function formatTxId({ view, seqno }: TxId): string;
declare function fromBase64(text: string): Uint8Array;
declare function fromHex(text: string): Uint8Array;
declare function fromUtf8(bytes: Uint8Array): string;
declare function hex(bytes: Uint8Array): string;
declare function isRecordKey(text: string): boolean;
declare function listsOf<T extends Call$2 | Reply$2>(items: readonly T[], bytesMax: number): T[][];
declare function missingText({ id, nodeAddress, spare, silentMs }: MissingNode): string;
declare function moreThanHalf(count: number): number;
declare function nodeIdBytes(id: NodeId): Uint8Array;
declare function parseActionName(name: string): GovernanceAction;
declare function parseAddress(text: string): Address;
declare const parseBallot: (value: unknown) => Ballot;
declare const parseBallotAnswer: (value: unknown) => BallotAnswer;
declare const parseBatchAnswer: (value: unknown) => BatchAnswer;
declare const parseBinding: (value: unknown) => Binding;
declare const parseEntriesPage: (value: unknown) => EntriesPage;
declare const parseErrorAnswer: (value: unknown) => ErrorAnswer;
declare function parseExactJson(json: string | Uint8Array): unknown;
declare function parseFrameHead(buffer: Uint8Array, offset: number, end: number, maxBytes: number): FrameHead | undefined;
declare const parseGovernanceState: (value: unknown) => GovernanceState;
declare const parseHistoricalEntry: (value: unknown) => HistoricalEntry;
declare const parseIssuerKeys: (value: unknown) => IssuerKeys;
declare const parseJoinRequest: (value: unknown) => JoinRequest;
declare const parseJoinResponse: (value: unknown) => JoinResponse;
declare function parseJson(text: string | Uint8Array): unknown;
declare const parseKeyHistoryPage: (value: unknown) => KeyHistoryPage;
declare const parseNetworkState: (value: unknown) => NetworkState;
declare const parseNodeAddresses: (value: unknown) => NodeAddresses;
declare function parseNodeId(text: string): NodeId;
declare const parseNodeRelease: (value: unknown) => NodeRelease;
declare const parseNodeState: (value: unknown) => NodeState;
declare const parseRecordAnswer: (value: unknown) => RecordAnswer;
declare const parseRecordsHistoryPage: (value: unknown) => RecordsHistoryPage;
declare const parseRecordsPage: (value: unknown) => RecordsPage;
declare const parseRemoveAnswer: (value: unknown) => RemoveAnswer;
declare function parseTxId(text: string): TxId;
declare const parseTxStatusResponse: (value: unknown) => TxStatusResponse;
declare const parseUpgradeState: (value: unknown) => UpgradeState;
declare const parseUser: (value: unknown) => User;
declare const parseUsersPage: (value: unknown) => UsersPage;
declare const parseWriteAnswer: (value: unknown) => WriteAnswer;
declare function remoteNetwork(address: string): string;
declare const seqno: (value: number) => Seqno;
declare function standingOf(state: NodeState): Standing;
declare function utf8(text: string): Uint8Array;
declare const view: (value: number) => View;
