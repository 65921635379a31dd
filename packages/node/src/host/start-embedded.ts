/** Starts an ordinary node that is alone in its service, and opens no port for it. */

import type { Curve } from "@sealane/crypto";
import { nativeSuite as suite, nativeKeyWrapping as wrapping } from "@sealane/crypto/native";
import { isLockName, NODE_FILES } from "@sealane/ledger/names/internal";
import { formatAddress, safeText } from "@sealane/wire";
import { ANY, checkOptions, FLAG, isStrayFile, type Known } from "@sealane/wire/internal";
import { type App, defineApp } from "../app/app.js";
import { claimOf } from "../app/app-claim.js";
import { type Authenticator, everyone } from "../app/callers.js";
import { type AppClaim, DEFAULT_APP, LOG_APP, nameAfter, recordedApp } from "../app/ownership.js";
import { recordsApp } from "../app/records-app.js";
import { nodeIdOf } from "../core/state/identity.js";
import type { OpenSession, SessionLink } from "./api/session-server.js";
import { ShareDesk } from "./api/share-desk.js";
import { DataDir } from "./directory/data-dir.js";
import { requireMigrations, requireSameApp } from "./directory/growing.js";
import type { Whereabouts } from "./directory/node-record.js";
import { pageWarnings } from "./directory/page-warnings.js";
import { type HeldNode, keylessError, survey } from "./directory/survey.js";
import { unsyncedDisk } from "./directory/unsynced-disk.js";
import { LocalNode } from "./local-node.js";
import { isOwnApp } from "./own-app.js";
import type { NodePorts, PortHandlers } from "./ports.js";
import { type EncryptionPair, newEncryptionPair } from "./shared/encryption-keys.js";
import { systemEnvironment } from "./shared/environment.js";
import { NodeError } from "./shared/errors.js";
import { type NodeKeys, readService } from "./shared/keyring.js";
import { Problems } from "./shared/problems.js";
import type { Beginning, Site } from "./start/beginning.js";
import { type NodeOptions, type RestoreService, settingsOf } from "./start/options.js";
import { resume } from "./start/resume.js";

/** Where `sealane start` listens by default. The node has these on record for the day it grows. */
const NODE = { host: "127.0.0.1", port: 7001 };
const API = { host: "127.0.0.1", port: 8001 };
/** No other node waits for a heartbeat, and no other release has to be waited for. */
const ALONE = { heartbeatMs: 1_000, upgradeAfterMs: 0 };
/** The memory of the process belongs to the program, so the ledger takes little. */
const CACHE_BYTES = 32 * 1024 * 1024;
/** Nobody ever wraps a secret for a temporary ledger, because it has no member who could ask. */
const NO_PAIR: EncryptionPair = { publicKey: "", privateKey: new Uint8Array() };
/** With one of these, `survey` says what the folder is. */
const OF_A_NODE = /^(embedded\.json|node\.(private\.)?json|ledger$)/;

export interface EmbeddedOptions extends Pick<NodeOptions, "dataDir" | "observer" | "signal" | "archives"> {
  /** Default: 32 MiB. */
  readonly cacheBytes?: number | undefined;
  /** With `unknown`, a folder of an application gets a stand-in without endpoints. */
  readonly app: App | "unknown" | undefined;
  /** Reads the name that a program gives its caller. It comes before those of the application. */
  readonly naming: Authenticator;
  /** With false, a folder without a ledger is refused, and stays as it is. */
  readonly create?: boolean;
  /** Fills a new folder from a backup. */
  readonly restoring?: RestoreService;
  /** @internal Runs when the folder of a restore is claimed, before it gets its entries. */
  readonly onRestoring?: () => Promise<void>;
  /** The time of day in ms since 1970, for a test. Default: the machine's clock. */
  readonly clock?: (() => number) | undefined;
  /** It is never backed up and never grows. So it gets no member or RSA key, and syncs nothing. */
  readonly isTemporary?: boolean;
}

const KNOWN: Known<EmbeddedOptions> = {
  dataDir: ANY,
  observer: ANY,
  signal: ANY,
  archives: ANY,
  cacheBytes: ANY,
  app: ANY,
  naming: ANY,
  create: FLAG,
  restoring: ANY,
  onRestoring: ANY,
  clock: ANY,
  isTemporary: FLAG,
};

export interface EmbeddedNode extends Pick<LocalNode, "closed" | "stop"> {
  readonly app: App;
  readonly lastCommit: string;
  /** @returns undefined if the node is stopping. */
  openSession(link: SessionLink): OpenSession | undefined;
}

/**
 * Founds a service in the directory, or continues the one that is there.
 * @throws NodeError `data-dir-in-use`, `data-dir-empty`, `other-app`, `not-embedded`, and those of
 * `startNode`.
 */
export async function startEmbeddedNode(options: EmbeddedOptions): Promise<EmbeddedNode> {
  checkOptions("startEmbeddedNode", options, KNOWN);
  const { naming, app: given, restoring, onRestoring, create = true, clock, isTemporary = false, ...others } = options;
  const rest = { ...others, cacheBytes: options.cacheBytes ?? CACHE_BYTES };
  if (typeof given === "object" && !isOwnApp(given))
    throw new TypeError('"app" must come from `defineApp` of the same copy of Sealane as `open`');
  const observer = options.observer ?? pageWarnings(options.dataDir);
  const environment = isTemporary ? { ...systemEnvironment, disk: unsyncedDisk } : systemEnvironment;
  const dataDir = new DataDir(options.dataDir, observer, undefined, environment);
  // A backup must stay as it is. Other findings may come from a process that founds here right now.
  if (!(await dataDir.holdsNode())) {
    await survey(dataDir).catch((error: unknown) => {
      if (error instanceof NodeError && error.code === "data-dir-in-use") throw notEmbedded(error.message);
    });
    if (!create) throw noLedger(dataDir);
    await requireNoForeignFile(dataDir);
  }
  dataDir.room.mayWait = false; // Nobody could ask this node why it does not start.
  await dataDir.claim();
  try {
    const before = await dataDir.readEmbedded();
    const app = given === "unknown" ? standIn(before) : (given ?? recordsApp);
    const appClaim = given === "unknown" ? visitorClaim(before) : claimOf(given);
    if (before !== undefined) requireSameApp(dataDir, before, appClaim);
    const held = await heldIn(dataDir, restoring !== undefined);
    if (held === undefined && !create) throw noLedger(dataDir);
    // A folder that has its keys already must also open on a disk that takes no further file.
    if (!isTemporary) await dataDir.keepOutOfGit(held === undefined).catch(held && (() => {}));
    const curve = restoring === undefined ? "P-256" : readService(suite, restoring.serviceCertificate).curve;
    const needsPairs = held === undefined && !isTemporary;
    const [pair, memberPair] = needsPairs
      ? await Promise.all([newEncryptionPair(), restoring ? undefined : newEncryptionPair()])
      : [];
    const keys = held?.keys ?? keysWith(curve, pair);
    // The owner of the folder may know why a handler has failed.
    const own = { ...rest, ...ALONE, app: forOwner(app, naming), observer, observeTraffic: false, development: true };
    const settings = { ...settingsOf({ ...own, service: { type: "new" } }), appClaim, isEmbedded: true, clock };
    const setup = { settings, dataDir, keys, problems: new Problems(observer), desk: new ShareDesk() };
    const addresses = { node: NODE, api: API, nodeAddress: formatAddress(NODE), apiAddress: formatAddress(API) };
    const { node: listens, api, nodeAddress, apiAddress } = held?.file ?? addresses;
    let handlers: PortHandlers | undefined;
    const openPorts = async (opened: PortHandlers): Promise<NodePorts> => {
      handlers = opened;
      return noPorts({ nodeId: keys.id, node: listens, api, nodeAddress, apiAddress });
    };
    const node = await LocalNode.start(setup, openPorts, async (site) => {
      if (held !== undefined && restoring === undefined) return accept(site, await resumeAlone(site, held), before);
      await dataDir.noteEmbedded(appClaim.name);
      await onRestoring?.();
      // A folder needs either of these only once in its life.
      if (restoring !== undefined)
        return accept(site, await (await import("./start/recover.js")).restore(site, restoring), before);
      const { found } = await import("./start/found.js");
      return found(site, { type: "new" }, memberPair ? async () => memberPair : null);
    });
    await node.ready.catch(async (cause: unknown) => {
      await node.stop();
      throw cause;
    });
    dataDir.room.mayWait = true;
    return {
      app,
      closed: node.closed,
      stop: () => node.stop(),
      get lastCommit() {
        return node.state().committed;
      },
      openSession: (link) => handlers?.openSession({}, link),
    };
  } catch (cause) {
    await dataDir.release().catch(() => {}); // The first error says why.
    throw cause;
  }
}

/** @returns undefined if the directory holds no node. It needs no lock. */
export async function readFolder(path: string) {
  const dataDir = new DataDir(path);
  if (!(await dataDir.holdsNode())) return undefined;
  const { nodeId, apiAddress, serviceCertificate } = await dataDir.readNode();
  return { nodeId, apiAddress, serviceCertificate, embeddedApp: await dataDir.readEmbedded() };
}

/** A new ledger would replace a file such as service.pem, and put private keys among the others. */
async function requireNoForeignFile(dataDir: DataDir): Promise<void> {
  const names = await dataDir.names();
  if (names.some((name) => OF_A_NODE.test(name))) return;
  // A process has left these, or is founding a ledger right now.
  const isOfStart = (name: string): boolean => isLockName(name) || name === NODE_FILES.guests;
  const other = names.find((name) => !isOfStart(name) && !isStrayFile(name));
  if (other === undefined) return;
  throw notEmbedded(`${dataDir.path} holds no ledger, but ${safeText(other)}. Choose a new or empty folder.`);
}

async function heldIn(dataDir: DataDir, isRestore: boolean): Promise<HeldNode | undefined> {
  const held = await survey(dataDir);
  if (held.type === "unused") return undefined;
  if (isRestore) {
    // A restore may continue an earlier one. It refuses every entry here that its backup lacks.
    if (held.type === "keyless") return undefined;
    if (held.type === "node" && held.file.recovering) return held;
    throw notEmbedded(`The folder ${dataDir.path} already holds a ledger. Move it away, or choose another folder.`);
  }
  if (held.type === "keyless") throw keylessError(dataDir, held.name);
  if (held.type === "attested" || held.file.retired || held.hasOtherKey) throw hasPeers(dataDir);
  if (held.file.recovering)
    throw new NodeError("recovery-unfinished", `A recovery or restore in ${dataDir.path} was interrupted. Repeat it.`);
  return held;
}

async function resumeAlone(site: Site, { keyring }: HeldNode): Promise<Beginning> {
  // A ledger that has lost its end may not show the other nodes.
  if (keyring === undefined || (await site.dataDir.readHardState()).hasPeers) throw hasPeers(site.dataDir);
  return resume(site, keyring);
}

/**
 * Checks a ledger that has entries, and writes its application to `embedded.json`.
 * @param before - The name that this file had.
 */
async function accept(site: Site, beginning: Beginning, before: string | undefined): Promise<Beginning> {
  const { dataDir, keys, settings } = site;
  const { state, start } = beginning;
  try {
    if (state.nodes.some(({ id, status }) => id !== keys.id && status === "trusted")) throw hasPeers(dataDir);
    const latest = "replay" in start ? start.replay.state.store.read("latest") : undefined;
    if (latest !== undefined && !settings.appClaim.isVisitor) requireMigrations(dataDir, latest, settings.app);
    const known = [before, latest && recordedApp(latest)].find((name) => name !== undefined && name !== DEFAULT_APP);
    await dataDir.noteEmbedded(nameAfter(settings.appClaim, known));
    return beginning;
  } catch (cause) {
    await beginning.ledger.close();
    throw cause;
  }
}

function keysWith(curve: Curve, pair: EncryptionPair = NO_PAIR): NodeKeys {
  const keyPair = suite.generateKeyPair(curve);
  return { id: nodeIdOf(suite, keyPair.publicKey), keyPair, encryption: { wrapping, ...pair } };
}

function visitorClaim(name = DEFAULT_APP): AppClaim {
  return { name, names: [name], isVisitor: true };
}

function standIn(name = recordsApp.name): App {
  return name === recordsApp.name || name === LOG_APP ? recordsApp : defineApp({ name, endpoints: {} });
}

/** Anyone who can call this node can read its keys too. So they may look at everything. */
function forOwner(app: App, naming: Authenticator): App {
  const headers = [...app.headers, ...(naming.headers ?? [])];
  return { ...app, authenticate: [naming, ...app.authenticate], headers, inspect: everyone, browse: everyone };
}

function noPorts(whereabouts: Whereabouts): NodePorts {
  return {
    whereabouts,
    webAddress: undefined,
    certificateEnds: new Map(),
    queues: [],
    transport: { send: () => false },
    setPeer() {},
    setCertificate() {},
    async close() {},
  };
}

function hasPeers({ path }: DataDir): NodeError {
  return notEmbedded(
    `${path} holds one of several nodes of a service. Start it with \`sealane start\`, and use \`connect\`.`,
  );
}

function noLedger({ path }: DataDir): NodeError {
  return new NodeError("data-dir-empty", `${path} holds no ledger.`);
}

function notEmbedded(message: string): NodeError {
  return new NodeError("not-embedded", message);
}
