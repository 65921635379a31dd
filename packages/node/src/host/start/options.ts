/** The options of `startNode`, and the settings that follow from them. */

import { totalmem } from "node:os";
import type { Curve } from "@sealane/crypto";
import { nativeTokenSignatures as tokens } from "@sealane/crypto/native";
import type { LedgerSecret } from "@sealane/ledger";
import type { BackupPlace, RestorePlan } from "@sealane/ledger/backup";
import type { App } from "../../app/app.js";
import { servingClaimOf } from "../../app/app-claim.js";
import type { AppClaim } from "../../app/ownership.js";
import { recordsApp } from "../../app/records-app.js";
import { defaultTimeouts, HEARTBEATS_PER_ELECTION_MIN, NODE_DEFAULTS } from "../../base/defaults.js";
import type { NodeEvent } from "../../base/events.js";
import type { CoreConfig } from "../../core/config.js";
import { SIGNING_DEFAULTS, type SigningLimits, type Voting } from "../../core/state/config.js";
import type { ArchiveStore } from "../past/archive.js";
import { quietEvent } from "../protected/quiet-events.js";
import { type Environment, systemEnvironment } from "../shared/environment.js";
import type { Keyring, NodeKeys } from "../shared/keyring.js";
import { RELEASE } from "../shared/release.js";
import type { StandIns } from "../shared/stand-ins.js";
import type { AttestationOptions } from "./attest.js";
import type { MemberOptions } from "./members.js";

/** This is four pages. A smaller number was probably meant as megabytes. */
const CACHE_BYTES_MIN = 16_384;
const SMALL_CACHE_BYTES = 64 * 1024 * 1024;
const LARGE_CACHE_BYTES = 1024 * 1024 * 1024;

/** Starts a new service. */
export interface NewService {
  readonly type: "new";
  /**
   * The members who govern the service, as certificates in PEM. A member with an encryption key
   * also gets a share of the ledger secrets. Default: one member, whose keys are generated and
   * written to the directory.
   */
  readonly members?: readonly (string | MemberOptions)[];
  /**
   * How many members with encryption keys can recover the ledger secrets together, without any
   * node. Default: more than half of them.
   */
  readonly recoveryThreshold?: number;
  /**
   * The curve of the keys of the service and its nodes. It never changes. Default P-256, with 128
   * bits of security. P-384 has 192 bits, but a signature costs ten times the CPU time.
   */
  readonly curve?: Curve;
}

/**
 * Joins a service. The node takes part once the members of the service vote to trust it. Until then
 * it can be started again with another URL or certificate.
 */
export interface JoinService {
  readonly type: "join";
  /** `https://host:port` of any node of the service. */
  readonly url: string;
  /**
   * The certificate of the service, PEM. The node trusts only servers that this service endorsed.
   */
  readonly serviceCertificate: string;
  /**
   * Start from the newest snapshot of the service, if there is one, and fetch the older entries
   * later. Or replay the whole ledger first, if the service can send it. Default `"snapshot"`.
   */
  readonly from?: "snapshot" | "beginning";
}

/**
 * Starts the node in the directory again. It listens where it did before, unless the options say
 * otherwise. It tells the other nodes about a new address.
 */
export interface ResumeNode {
  readonly type: "resume";
}

/**
 * Continues the service with only the node in the directory, after a majority of the nodes was lost
 * for good. The service keeps everything up to the last signature that this node holds. It loses
 * what only other nodes had, and those nodes cannot return. The service gets a new certificate,
 * which clients, members and new nodes need from then on.
 */
export interface RecoverService {
  readonly type: "recover";
}

/**
 * Recovers a service from a backup, when all its nodes are lost or its data must go back in time.
 * The directory must be new, or hold a restore that was interrupted. As with `RecoverService`, the
 * service gets a new certificate.
 */
export interface RestoreService {
  readonly type: "restore";
  /** A backup, or the directory of a node that has lost its keys. */
  readonly backup: Pick<BackupPlace, "files">;
  /** Where the service continues, from `planRestore`. */
  readonly plan: RestorePlan;
  /** The certificate that the service had when it was backed up last, PEM. */
  readonly serviceCertificate: string;
  /** If `serviceCertificate` comes from the backup itself: one that the service must have had. */
  readonly earlierCertificate?: string | undefined;
  /**
   * Members recover them from the backup with their shares (`recoverSecrets`). An attested node
   * takes an empty list, and then waits until members give it their shares.
   */
  readonly ledgerSecrets: readonly LedgerSecret[];
}

export interface ListenOptions {
  /** Where to listen. Port 0 takes a free port, or the one that the node had before. */
  readonly host: string;
  readonly port: number;
  /** `host:port` at which others reach this node, if that is different. */
  readonly published?: string;
}

/** A port for web pages, whose certificate browsers trust. */
export interface WebOptions {
  /** Where to listen. Port 0 takes a free port. */
  readonly host: string;
  readonly port: number;
  /**
   * The file of the certificate and its chain, PEM. The node reads both files again when they
   * change.
   */
  readonly certificateFile: string;
  /** The file of its private key, PEM. */
  readonly keyFile: string;
  /** The sites whose pages may use this port, such as `https://app.example.com`. */
  readonly origins: readonly string[];
  /** An idle connection closes after this many ms. A proxy must close it first. Default: 75 s. */
  readonly idleMs?: number | undefined;
  /** The oldest version of TLS that this port takes. Some proxies know only 1.2. Default: 1.3. */
  readonly tlsMin?: "1.2" | "1.3" | undefined;
}

export interface NodeOptions extends Voting {
  /** The directory with everything that the node stores. It is made if it does not exist. */
  readonly dataDir: string;
  /**
   * How the node begins to take part. A node that is in the directory already continues, also with
   * `new` and `join`. So a program can always start its node with the same options. Those that
   * describe another service than the one in the directory are refused.
   */
  readonly service: NewService | JoinService | ResumeNode | RecoverService | RestoreService;
  /**
   * Makes this a node of an attested service (docs/attestation.md). It proves what it runs, and
   * writes no key to a file. So it comes back as a new node. Give it at each start. With `snp`, the
   * node refuses a process that could reveal its data, and the process ignores SIGUSR1.
   */
  readonly attestation?: AttestationOptions;
  /**
   * Where the node reads old entries that its disk lacks: folders of chunks or backups, or stores
   * from `openStore` of `@sealane/operate`. It only reads there, and does not fetch what they have.
   * It also repairs its own files from them. Give them at each start. The node knows by itself
   * where its own chunks were archived.
   */
  readonly archives?: readonly (string | ArchiveStore)[];
  /** Where other nodes connect. Default: a free port of 127.0.0.1. */
  readonly node?: ListenOptions;
  /** Where clients connect, over HTTPS. Default: a free port of 127.0.0.1. */
  readonly api?: ListenOptions;
  /** Where web pages connect. Give it at each start. Default: nowhere. */
  readonly web?: WebOptions;
  /**
   * The application. Must be the same on all nodes. Default: JSON records and events, for users
   * with an API key. A new service writes its first key to `setting.txt` in the directory. A ledger
   * that has run another application refuses that default.
   */
  readonly app?: App;
  /**
   * How long a backup waits at most for a silent primary. Default 1,500 ms, for a local network.
   * The default grows with `heartbeatMs` up to 5,000 ms, and is 5,000 ms with `readLease`.
   */
  readonly electionTimeoutMs?: number;
  /** Default 100 ms, as in CCF. */
  readonly heartbeatMs?: number;
  /** How long a write waits for its commit before its client gets an error. Default 3,000 ms. */
  readonly commitTimeoutMs?: number;
  /** When the primary signs the log. By default it does so as soon as a write waits for it. */
  readonly signing?: Partial<SigningLimits>;
  /**
   * The number of entries between two snapshots. There are more if the state is large, and fewer if
   * the entries have more than 4 KiB each. `Infinity` for no snapshots. Must be the same on all
   * nodes. Default 10,000, as in CCF.
   */
  readonly snapshotEvery?: number;
  /**
   * How much of the state stays in memory. The rest is in the file `pages.cache`. Default: an
   * eighth of the machine's memory, from 64 MiB to 1 GiB. An attested node keeps all in memory.
   */
  readonly cacheBytes?: number;
  /** The node checks all its files for damage once in this time. Default: a week. */
  readonly scrubEveryMs?: number;
  /**
   * When all nodes have run a new release for this long, the service begins to use its formats.
   * Until then you can go back to the release before. Default 3,600,000 ms, which is one hour.
   */
  readonly upgradeAfterMs?: number;
  /**
   * While this node is the primary, a spare takes the place of a node that has been silent for this
   * long. Default 300,000 ms, which is five minutes.
   */
  readonly replaceAfterMs?: number;
  /**
   * Tells clients why a handler failed, with its stack, and shows all maps to every inspector. That
   * reveals secrets, so use it only in development. Default false.
   */
  readonly development?: boolean;
  /**
   * Called for each thing that the node does. The node waits for this function, so it must be fast.
   * Use `startMonitor` of `@sealane/monitor` to get log lines and metrics from it. Under SEV-SNP,
   * events have no path of a request, and of an error only its class and its frames.
   */
  readonly observer?: (event: NodeEvent) => void;
  /**
   * With false, the observer gets none of the events that come with each message or write:
   * `header`, `forwarded`, `asked`, `answered` and `commit`. That saves their cost. Default: true.
   */
  readonly observeTraffic?: boolean;
  /** Stops the node when it is aborted. */
  readonly signal?: AbortSignal;
  /**
   * Lets everybody who reaches the ports use the default application, or inspect an application
   * without callers. The ledger records it, so later starts and joiners need no option. A folder
   * also needs it for the endpoints that its application allows to `everyone`. Default false.
   */
  readonly public?: boolean;
  /** Only `foundNodes` sets this. */
  readonly standIns?: StandIns;
}

/** The options with their defaults. The core gets this value as it is. */
export interface Settings
  extends Omit<CoreConfig, keyof NodeKeys | keyof Keyring | "nodeAddress" | "apiAddress" | "start" | "pages">,
    Pick<NodeOptions, "archives" | "node" | "api" | "web" | "observer" | "signal" | "standIns"> {
  /** Where another node is. A node that has moved needs it if the others have moved too. */
  readonly otherUrl: string | undefined;
  readonly environment: Environment;
  readonly appClaim: AppClaim;
  readonly cacheBytes: number;
  readonly scrubEveryMs: number;
  /** Whether the node runs under SEV-SNP, where its host must learn none of its data. */
  readonly isProtected: boolean;
  /** Whether the node has no ports, and lets its process end. */
  readonly isEmbedded?: boolean;
  /** The time of day that a test gives, in ms since 1970. The node believes every jump of it. */
  readonly clock?: (() => number) | undefined;
}

/**
 * @throws {RangeError} unless heartbeats come faster than elections, and the drift is valid. Also
 * for an option that would reveal the secrets of a node under SEV-SNP.
 */
export function settingsOf({ service, ...options }: NodeOptions, environment = systemEnvironment): Settings {
  const given: Partial<NodeOptions> = Object.fromEntries(Object.entries(options).filter(([, value]) => value != null));
  const {
    electionTimeoutMs: chosenMs,
    heartbeatMs,
    commitTimeoutMs,
    ...rest
  } = { ...NODE_DEFAULTS, app: recordsApp, ...given };
  const timeouts =
    given.electionTimeoutMs === undefined
      ? defaultTimeouts(heartbeatMs, given.readLease !== undefined)
      : { electionTimeoutMs: chosenMs };
  const { electionTimeoutMs } = timeouts;
  if (electionTimeoutMs < HEARTBEATS_PER_ELECTION_MIN * heartbeatMs) {
    const what = `electionTimeoutMs (${electionTimeoutMs}) must be at least ${HEARTBEATS_PER_ELECTION_MIN} times`;
    throw new RangeError(`${what} heartbeatMs (${heartbeatMs}), or no primary would keep its role`);
  }
  const { readLease } = given;
  if (readLease !== undefined && !(readLease.clockDriftMax >= 0 && readLease.clockDriftMax < 1)) {
    throw new RangeError(`clockDriftMax must be at least 0 and less than 1, not ${readLease.clockDriftMax}`);
  }
  const { cacheBytes = defaultCacheBytes() } = given;
  if (!Number.isSafeInteger(cacheBytes) || cacheBytes < CACHE_BYTES_MIN)
    throw new RangeError(
      `cacheBytes must be a whole number of at least ${CACHE_BYTES_MIN}, not ${JSON.stringify(cacheBytes)}`,
    );
  const isProtected = given.attestation?.type === "snp";
  if (isProtected && service.type === "restore" && service.ledgerSecrets.length > 0) {
    throw new RangeError("the host may know these ledgerSecrets. Give none, and let the members give their shares");
  }
  if (given.development === true && isProtected) {
    throw new RangeError("development reveals secrets, so an attested node cannot have it");
  }
  const { observer } = given;
  return {
    ...rest,
    // Each event leaves the node through this function.
    ...(isProtected && observer && { observer: (event: NodeEvent) => observer(quietEvent(event)) }),
    appClaim: servingClaimOf(given.app, given.public === true),
    isProtected,
    cacheBytes,
    environment,
    suite: environment.suite,
    tokens,
    release: RELEASE,
    tellsHost: true,
    fetchesKeys: true,
    observe: given.observer !== undefined,
    timing: { ...timeouts, heartbeatMs, commitTimeoutMs },
    signing: { ...SIGNING_DEFAULTS, ...given.signing },
    otherUrl: service.type === "join" ? service.url : undefined,
  };
}

/** The rest of the memory serves the system's own cache of the file, and other programs. */
function defaultCacheBytes(): number {
  // Without a limit of a container this gives 0 or undefined, and not every runtime has it.
  const memory = Math.min(totalmem(), process.constrainedMemory?.() || Number.POSITIVE_INFINITY);
  return Math.min(Math.max(Math.floor(memory / 8), SMALL_CACHE_BYTES), LARGE_CACHE_BYTES);
}
