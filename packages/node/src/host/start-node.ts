/**
 * Starts a node: the first one of a new service, one that joins a service, or one that comes back.
 */
import type { Curve } from "@sealane/crypto";
import { readServiceCertificate } from "@sealane/crypto/files";
import { InputError } from "@sealane/crypto/input";
import { nativeSuite as suite, nativeKeyWrapping as wrapping } from "@sealane/crypto/native";
import { type Address, formatAddress, parseAddress } from "@sealane/wire";
import type { App } from "../app/app.js";
import { recordsApp } from "../app/records-app.js";
import { FaultError } from "../base/errors.js";
import type { NodeEvent } from "../base/events.js";
import type { Timing, Voting } from "../core/state/config.js";
import { SIGNING_DEFAULTS, type SigningLimits } from "../core/state/config.js";
import { readMember } from "../core/state/identity.js";
import { DataDir } from "./directory/data-dir.js";
import { privateFile } from "./directory/private-file.js";
import { type HeldNode, keylessError, survey } from "./directory/survey.js";
import { LocalNode } from "./local-node.js";
import { checkMembers, firstMember, type MemberOptions, readMembers } from "./members.js";
import type { ListenOptions, NodeSetup, WebOptions } from "./node-setup.js";
import type { RunningNode } from "./running-node.js";
import { type RestoreService, ServiceEntry } from "./service-entry.js";
import { asNodeError, NodeError, retiredError } from "./shared/errors.js";
import { foundService, type NodeKeys, newNodeKeys } from "./shared/membership.js";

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
   * The curve of all keys of the service. Default P-384, as in CCF. On P-256 a signature costs a
   * tenth of the CPU time. Use it if you commit many single writes.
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
   * Start from the newest snapshot of the service, if there is one, or replay the whole ledger. The
   * latter takes longer, but the node then holds the whole ledger. Default `"snapshot"`.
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

export interface NodeOptions extends Voting {
  /** The directory with everything that the node stores. It is made if it does not exist. */
  readonly dataDir: string;
  /**
   * How the node begins to take part. A node that is in the directory already continues, also with
   * `new` and `join`. So a program can always start its node with the same options.
   */
  readonly service: NewService | JoinService | ResumeNode | RecoverService | RestoreService;
  /** Where other nodes connect. Default: a free port of 127.0.0.1. */
  readonly node?: ListenOptions;
  /** Where clients connect, over HTTPS. Default: a free port of 127.0.0.1. */
  readonly api?: ListenOptions;
  /** Where web pages connect. Give it at each start. Default: nowhere. */
  readonly web?: WebOptions;
  /** The application. Must be the same on all nodes. Default: JSON records by key. */
  readonly app?: App;
  /** Default 5,000 ms, as in CCF. */
  readonly electionTimeoutMs?: number;
  /** Default 100 ms, as in CCF. */
  readonly heartbeatMs?: number;
  /** How long a write waits for its commit before its client gets an error. Default 3,000 ms. */
  readonly commitTimeoutMs?: number;
  /** When the primary signs the log. By default it does so as soon as a write waits for it. */
  readonly signing?: Partial<SigningLimits>;
  /**
   * The least number of entries between two snapshots. There are more if the state is large.
   * `Infinity` for no snapshots. Must be the same on all nodes. Default 10,000, as in CCF.
   */
  readonly snapshotEvery?: number;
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
   * Tells clients why a handler failed, with its stack. That may contain secrets, so use it only in
   * development. Default false.
   */
  readonly development?: boolean;
  /**
   * Answers `state()` of clients of release 0.1.0, and opens the port for clients before the node
   * is trusted. Then `state()` fails in later clients that do not use sessions. Default false.
   * @deprecated Upgrade those clients.
   */
  readonly oldClients?: boolean;
  /**
   * Called for each thing that the node does. The node waits for this function, so it must be fast.
   * Use `startMonitor` of `@sealane/monitor` to get log lines and metrics from it.
   */
  readonly observer?: (event: NodeEvent) => void;
  /** Stops the node when it is aborted. */
  readonly signal?: AbortSignal;
}

interface StartedNode extends RunningNode {
  /** @deprecated Use `nodeId`. A program does not need the private keys of its node. */
  readonly keys: NodeKeys;
}

const LOOPBACK: ListenOptions = { host: "127.0.0.1", port: 0 };
const TIMING_DEFAULTS: Timing = { electionTimeoutMs: 5_000, heartbeatMs: 100, commitTimeoutMs: 3_000 };
const SNAPSHOT_EVERY_DEFAULT = 10_000;

/**
 * Starts a node and returns when it listens. A new service has then committed its first
 * transaction. A node that joins still waits to be trusted, see `ready`.
 * @throws NodeError if the node cannot start. Nothing keeps running then.
 * @example
 * const node = await startNode({ dataDir: "data/node0", service: { type: "new" } });
 * console.log(node.apiUrl);
 * await node.stop();
 */
export async function startNode(options: NodeOptions): Promise<StartedNode> {
  const dataDir = new DataDir(options.dataDir);
  // These checks come before anything is made in the directory.
  timingOf(options);
  const { service: planned } = await entryInto(dataDir, options);
  if (planned.type === "new") checkMembers(planned.members ?? [], planned.recoveryThreshold);
  await dataDir.claim();
  try {
    const { service, held } = await entryInto(dataDir, options); // Another node may have used it in the meantime.
    const otherUrl = options.service.type === "join" ? options.service.url : undefined;
    const node = await LocalNode.listen({ ...setUp({ ...options, service }, dataDir, held), otherUrl });
    await enterService(node, service, held).catch(async (cause: unknown) => {
      await node.stop();
      // The node has left its directory meanwhile, so it failed when it wrote there.
      if (options.signal?.aborted === true)
        throw new NodeError("aborted", "The node was stopped while it started.", { cause });
      throw cause instanceof FaultError ? asNodeError(cause) : cause;
    });
    return node;
  } catch (cause) {
    await dataDir.release();
    throw cause;
  }
}

/** Whether a directory holds a node, even one that cannot start. */
export async function holdsNode(path: string): Promise<boolean> {
  const dataDir = new DataDir(path);
  if (!(await dataDir.holdsNode())) return false;
  const found = await survey(dataDir).catch(() => undefined); // `startNode` says what is wrong.
  return found?.type !== "unused";
}

/** What a node does in its directory. */
interface Entry {
  readonly service: NodeOptions["service"];
  /** The node that is there already. */
  readonly held?: HeldNode;
}

/**
 * Decides what the node does in this directory, and writes nothing. If there is a node already, it
 * continues.
 * @throws NodeError `data-dir-in-use`, `data-dir-empty`, `data-dir-damaged`.
 */
async function entryInto(dataDir: DataDir, { service }: NodeOptions): Promise<Entry> {
  const { path } = dataDir;
  const held = await survey(dataDir);
  if (service.type === "restore") {
    // A restore may continue an earlier one. It refuses every entry here that its backup lacks.
    if (held.type !== "node") return { service };
    if (held.file.recovering) return { service, held };
    throw new NodeError("data-dir-in-use", `${path} already holds a node. Choose another directory.`);
  }
  if (held.type === "keyless") throw keylessError(path, held.name);
  if (held.type === "unused") {
    if (!comesBack(service)) return { service };
    throw new NodeError("data-dir-empty", `There is no node in ${path}. Start a new service, or join one.`);
  }
  if (held.hasOtherKey && service.type !== "recover") {
    const what = `node.json in ${path} is older than node.private.json. Put the newer file back`;
    throw new NodeError("data-dir-damaged", `${what}. If a recovery was interrupted here, recover the service again.`);
  }
  const isKept = comesBack(service) || (service.type === "join" && mayAsk(held, service));
  return { service: isKept ? service : { type: "resume" }, held };
}

/** A node that was never trusted may ask at another address, and even another service. */
function mayAsk({ file, hasSecrets }: HeldNode, { serviceCertificate }: JoinService): boolean {
  if (file.certificate !== undefined) return false;
  if (!hasSecrets) return true;
  return readService(serviceCertificate).id === readService(file.serviceCertificate).id;
}

function comesBack({ type }: NodeOptions["service"]): boolean {
  return type === "resume" || type === "recover";
}

function setUp(options: NodeOptions, dataDir: DataDir, held: HeldNode | undefined): NodeSetup {
  const { observer, signal } = options;
  const file = held?.file;
  return {
    suite,
    dataDir,
    keys: held?.keys ?? newNodeKeys(suite, wrapping, curveFor(options.service)),
    // Recovering makes a new identity, so the node has no valid certificate yet.
    certificate: options.service.type === "resume" ? held?.membership?.certificate : undefined,
    introduction: held?.membership?.introduction,
    node: listenOptions(options.node, file?.node, file?.nodeAddress),
    api: listenOptions(options.api, file?.api, file?.apiAddress),
    web: options.web,
    app: options.app ?? recordsApp,
    timing: timingOf(options),
    signing: { ...SIGNING_DEFAULTS, ...options.signing },
    snapshotEvery: options.snapshotEvery ?? SNAPSHOT_EVERY_DEFAULT,
    upgradeAfterMs: options.upgradeAfterMs,
    replaceAfterMs: options.replaceAfterMs,
    voting: votingOf(options),
    development: options.development ?? false,
    oldClients: options.oldClients ?? false,
    observer,
    signal,
  };
}

/** @throws {RangeError} unless heartbeats come faster than elections. */
function timingOf(options: NodeOptions): Timing {
  const {
    electionTimeoutMs = TIMING_DEFAULTS.electionTimeoutMs,
    heartbeatMs = TIMING_DEFAULTS.heartbeatMs,
    commitTimeoutMs = TIMING_DEFAULTS.commitTimeoutMs,
  } = options;
  if (heartbeatMs > 0 && heartbeatMs < electionTimeoutMs) return { electionTimeoutMs, heartbeatMs, commitTimeoutMs };
  throw new RangeError(
    `heartbeatMs (${heartbeatMs}) must be above 0 and below electionTimeoutMs (${electionTimeoutMs})`,
  );
}

/** The key of a new node is on the curve of its service. @throws NodeError `wrong-service`. */
function curveFor(service: NodeOptions["service"]): Curve {
  if (service.type === "join" || service.type === "restore")
    return readService(service.serviceCertificate).publicKey.curve;
  return (service.type === "new" ? service.curve : undefined) ?? "P-384";
}

/** @throws {RangeError} for an invalid clock drift. */
function votingOf({ preVote, leaderStickiness, readLease }: NodeOptions): Voting {
  if (readLease !== undefined && !(readLease.clockDriftMax >= 0 && readLease.clockDriftMax < 1)) {
    throw new RangeError(`clockDriftMax must be at least 0 and less than 1, not ${readLease.clockDriftMax}`);
  }
  return {
    ...(preVote !== undefined && { preVote }),
    ...(leaderStickiness !== undefined && { leaderStickiness }),
    ...(readLease !== undefined && { readLease }),
  };
}

/**
 * A node that comes back listens where it did before, unless the options say otherwise. It also
 * keeps its published address, if that differs from the address where it listened.
 */
function listenOptions(given: ListenOptions | undefined, before?: Address, published?: string): ListenOptions {
  if (before === undefined || published === undefined) return given ?? LOOPBACK;
  const { host, port } = given === undefined || given.port === 0 ? before : given;
  if (given?.published !== undefined) return { host, port, published: given.published };
  return published === formatAddress(before) ? { host, port } : { host, port, published };
}

/**
 * Once the private file exists, the directory counts as holding a node. So that file is written
 * last.
 */
async function enterService(
  node: LocalNode,
  service: NodeOptions["service"],
  held: HeldNode | undefined,
): Promise<void> {
  const { record, setup } = node;
  const { dataDir } = setup;
  const entry = new ServiceEntry(node);
  if (service.type === "new") {
    const given = readMembers(service.members ?? []);
    const first = given.length > 0 ? undefined : await firstMember(dataDir);
    const members = first === undefined ? given : [first.member];
    const { recoveryThreshold: threshold } = service;
    const membership = foundService(suite, setup.keys, parseAddress(node.apiAddress).host);
    await dataDir.makeWay();
    await first?.write();
    await record.noteMember(membership);
    await dataDir.writePrivate(privateFile(suite, setup.keys, membership));
    await entry.begin(membership, { type: "new", members, ...(threshold !== undefined && { threshold }) });
    return node.ready;
  }
  if (service.type === "join") {
    const certificate = readService(service.serviceCertificate).certificate;
    const way = { joinUrl: service.url, ...(service.from === "beginning" && { fromBeginning: true as const }) };
    if (held === undefined) await dataDir.makeWay(certificate);
    await record.noteJoining(certificate, way);
    if (held === undefined) await dataDir.writePrivate(privateFile(suite, setup.keys));
    return entry.join(certificate, way);
  }
  if (service.type === "restore") {
    return entry.restore({ ...service, serviceCertificate: readService(service.serviceCertificate).certificate });
  }
  if (held === undefined) throw new Error("only a node that is in its directory comes back");
  const { file, membership } = held;
  if (file.retired) throw retiredError(file.nodeId);
  if (service.type === "recover") {
    if (membership !== undefined) return entry.recover(membership);
    const message = "This node was never trusted, so it has nothing to recover. Recover the service from another node.";
    throw new NodeError("data-dir-empty", message);
  }
  if (file.recovering) {
    const message =
      "The recovery of this node's service was interrupted. Recover the service from this node again. If it came from a backup, restore that again.";
    throw new NodeError("recovery-unfinished", message);
  }
  if (membership !== undefined) return entry.resume(membership);
  const { joinUrl, fromBeginning, serviceCertificate } = file;
  if (joinUrl !== undefined) return entry.join(serviceCertificate, { joinUrl, fromBeginning });
  const message = "The directory does not say which service this node wants to join. Remove it, and join again.";
  throw new NodeError("data-dir-damaged", message);
}

/** @throws NodeError `wrong-service` for anything but one certificate. */
function readService(pem: string): ReturnType<typeof readMember> {
  try {
    return readMember(suite, readServiceCertificate(pem));
  } catch (cause) {
    const reason = cause instanceof InputError ? cause.message : "its key is damaged";
    const message = `The service certificate is invalid: ${reason}.`;
    throw new NodeError("wrong-service", message, { cause });
  }
}
