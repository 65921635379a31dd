/** Finds out what a directory holds, and starts a node there in one of the ways in `start/`. */

import type { Curve } from "@sealane/crypto";
import { type Address, formatAddress } from "@sealane/wire";
import { LOG_APP } from "../app/ownership.js";
import { ShareDesk } from "./api/share-desk.js";
import { claimIn } from "./claim.js";
import { DataDir } from "./directory/data-dir.js";
import { requireMayGrow } from "./directory/growing.js";
import { type AttestedNode, type HeldNode, keylessError, survey } from "./directory/survey.js";
import { LocalNode } from "./local-node.js";
import { endorseOwnHost } from "./own-host.js";
import { type NodePorts, type PortHandlers, Ports } from "./ports.js";
import { guardProcess } from "./protected/guard-process.js";
import type { RunningNode } from "./running-node.js";
import { serveLog, servesLog } from "./served-log.js";
import { NodeError, retiredError } from "./shared/errors.js";
import { type NodeKeys, newNodeKeys, readService } from "./shared/keyring.js";
import { Problems } from "./shared/problems.js";
import { FREE_PORT } from "./shared/stand-ins.js";
import { type AttestationOptions, attestedKeys, formatOf } from "./start/attest.js";
import type { Site, Starter } from "./start/beginning.js";
import { checkNodeOptions, checkSharedOptions } from "./start/check-options.js";
import { comeBackAsNew } from "./start/come-back.js";
import { found } from "./start/found.js";
import { becomeTrusted, join } from "./start/join.js";
import { checkShareHolders, checkThreshold, readMembers } from "./start/members.js";
import { type JoinService, type ListenOptions, type NodeOptions, type Settings, settingsOf } from "./start/options.js";
import { recover, restore } from "./start/recover.js";
import { recoverByShares, restoreByShares } from "./start/recover-by-shares.js";
import { resume } from "./start/resume.js";
import { requireSameFounding, requireSameService } from "./start/same-service.js";
import { withMlKem } from "./with-ml-kem.js";
import { withPeers } from "./with-peers.js";

type PortOpener = (...given: Parameters<typeof Ports.open>) => Promise<NodePorts>;

interface StartedNode extends RunningNode {
  /** @deprecated Use `nodeId`. A program does not need the private keys of its node. */
  readonly keys: NodeKeys;
}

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
  checkNodeOptions(options);
  return startWith(options, settingsOf(options));
}

/** Like `startNode`, but the caller may have changed the settings of these options. */
export async function startWith(
  options: NodeOptions,
  checked: Settings,
  open: PortOpener = Ports.open,
): Promise<StartedNode> {
  await guardProcess(options);
  const suite = await withMlKem(checked.suite);
  const { attestation } = options;
  const { observer, environment } = checked;
  const dataDir = new DataDir(options.dataDir, observer, attestation && formatOf(attestation), environment);
  await planFor(dataDir, options.service); // It checks before anything is made in the directory.
  await dataDir.claim();
  try {
    // Another node may have used the directory in the meantime.
    const { way, held, curve = "P-256" } = await planFor(dataDir, options.service);
    const appClaim = await claimIn(dataDir, checked.appClaim, options.service, held !== undefined);
    const settings = { ...checked, suite, appClaim };
    const isGrowing = await requireMayGrow(dataDir, settings);
    const file = held?.file;
    const own = held?.type === "node" ? held : undefined;
    const keys = attestation
      ? await attestedKeys(attestation, curve)
      : (own?.keys ?? newNodeKeys(environment.suite, environment.wrapping, curve));
    // Recovering makes a new identity, so the node has no valid certificate yet.
    const isRecovery = options.service.type === "recover" || options.service.type === "restore";
    const listening = {
      node: listenOptions(settings.node, file?.node, file?.nodeAddress),
      api: listenOptions(settings.api, file?.api, file?.apiAddress),
      keyring: isRecovery ? undefined : own?.keyring,
      awaitsShares: isRecovery && attestation !== undefined,
    };
    const problems = new Problems(observer, environment.clock.nowMs);
    const setup = { settings, dataDir, keys, problems, desk: new ShareDesk() };
    let api: PortHandlers | undefined;
    const openPorts = (handlers: PortHandlers): Promise<NodePorts> => {
      api = handlers;
      return open(setup, listening, handlers);
    };
    const node = await LocalNode.start({ ...setup, peers: withPeers }, openPorts, async (site) => {
      const begun = await way(site);
      if (appClaim.name !== LOG_APP) await dataDir.noteEmbedded(undefined);
      return begun;
    });
    if (api !== undefined && servesLog(node)) await serveLog(node, dataDir, api, problems);
    else if (isGrowing && api !== undefined)
      await setup.problems.watch("endorse its new host", endorseOwnHost(node, dataDir, api));
    return node;
  } catch (cause) {
    await dataDir.release();
    throw cause;
  }
}

/**
 * Whether a directory holds a node, even one that cannot start.
 * @param attestation - Give it in the process of an attested node, which must follow no link there.
 */
export async function holdsNode(path: string, attestation?: AttestationOptions): Promise<boolean> {
  checkSharedOptions({ ...(attestation && { attestation }) });
  return isUsed(new DataDir(path, undefined, attestation && formatOf(attestation)));
}

/** Like `holdsNode`. */
export async function isUsed(dataDir: DataDir): Promise<boolean> {
  if (!(await dataDir.holdsNode())) return false;
  const held = await survey(dataDir).catch(() => undefined); // `startNode` says what is wrong.
  return held?.type !== "unused";
}

/** What a node does in its directory. */
interface Plan {
  readonly way: Starter;
  /** The node that is there already. */
  readonly held?: HeldNode | AttestedNode;
  /** A new node gets a key on the curve of its service. */
  readonly curve?: Curve | undefined;
}

/**
 * Decides what the node does in this directory, and writes nothing. If there is a node already, it
 * continues.
 * @throws NodeError `data-dir-in-use`, `data-dir-empty`, `data-dir-damaged`, `bad-members`,
 *   `wrong-service`.
 */
async function planFor(dataDir: DataDir, service: NodeOptions["service"]): Promise<Plan> {
  const { path } = dataDir;
  const { suite } = dataDir.environment;
  const held = await survey(dataDir);
  if (held.type === "node" || held.type === "attested") checkAttestation(dataDir, held.file.attestation);
  if (service.type === "restore") {
    const byShares = dataDir.attestation !== undefined && service.ledgerSecrets.length === 0;
    // A restore may continue an earlier one. It refuses every entry here that its backup lacks.
    const way: Starter = (site) => (byShares ? restoreByShares : restore)(site, service);
    const { curve } = readService(suite, service.serviceCertificate);
    if (!("file" in held)) return { way, curve };
    if (held.file.recovering) return { way, held, curve };
    const next = held.type === "attested" ? " If the restore is done, let this node join the service." : "";
    throw new NodeError("data-dir-in-use", `${path} already holds a node. Choose another directory.${next}`);
  }
  if (held.type === "attested") {
    const { curve } = readService(suite, (service.type === "join" ? service : held.file).serviceCertificate);
    return { way: (site) => comeBack(site, held, service), held, curve };
  }
  if (held.type === "keyless") throw keylessError(dataDir, held.name);
  if (held.type === "node" && held.hasOtherKey && service.type !== "recover") {
    const what = `node.json in ${path} is older than node.private.json. Put the newer file back`;
    throw new NodeError("data-dir-damaged", `${what}. If a recovery was interrupted here, recover the service again.`);
  }
  if (held.type === "node") return { way: (site) => comeBack(site, held, service), held };
  if (service.type === "join") {
    return { way: (site) => join(site, service, true), curve: readService(suite, service.serviceCertificate).curve };
  }
  if (service.type !== "new") {
    throw new NodeError("data-dir-empty", `There is no node in ${path}. Start a new service, or join one.`);
  }
  checkThreshold(readMembers(service.members ?? [], dataDir.environment), service.recoveryThreshold);
  if (dataDir.attestation !== undefined) checkShareHolders(service.members ?? []);
  return { way: (site) => found(site, service), curve: service.curve };
}

/** @throws NodeError `bad-attestation` unless the node starts as the one before it did. */
function checkAttestation({ path, attestation }: DataDir, before: DataDir["attestation"]): void {
  if (attestation === before) return;
  const how = before === undefined ? "without" : `with "${before === "Insecure_Virtual" ? "virtual" : "snp"}" as its`;
  throw new NodeError("bad-attestation", `The node in ${path} ran ${how} attestation. Start it in the same way.`);
}

/**
 * Continues where a node ran before. An attested one has lost its keys, so it returns as a new
 * node.
 * @throws NodeError `retired`, `recovery-unfinished`, `recovery-needed`, `data-dir-empty`,
 *   `data-dir-damaged`.
 */
async function comeBack(
  site: Site,
  held: HeldNode | AttestedNode,
  service: NodeOptions["service"],
): ReturnType<Starter> {
  const { file } = held;
  const { joinUrl: url, serviceCertificate } = file;
  const given = service.type === "join" ? service : undefined;
  if (given !== undefined && held.type === "node" && mayAsk(site, held, given)) return join(site, given, false);
  if (file.retired) throw retiredError(file.nodeId);
  const keyring = held.type === "node" ? held.keyring : undefined;
  const wasTrustedAsAttested = held.type === "attested" && url === undefined;
  if (service.type === "recover") {
    if (keyring !== undefined) return recover(site, keyring);
    if (wasTrustedAsAttested) return recoverByShares(site, file);
    const message = "This node was never trusted, so it has nothing to recover. Recover the service from another node.";
    throw new NodeError("data-dir-empty", message);
  }
  if (file.recovering) {
    const message =
      "The recovery of this node's service was interrupted. Recover the service from this node again. If it came from a backup, restore that again.";
    throw new NodeError("recovery-unfinished", message);
  }
  if (keyring !== undefined && held.type === "node") {
    requireSameService(site, held, service);
    const beginning = await resume(site, keyring);
    if (service.type === "new") await requireSameFounding(site, beginning, service);
    return beginning;
  }
  if (wasTrustedAsAttested) return comeBackAsNew(site, file, given);
  if (url === undefined) {
    const message = "The directory does not say which service this node wants to join. Remove it, and join again.";
    throw new NodeError("data-dir-damaged", message);
  }
  const target = {
    type: "join",
    url,
    serviceCertificate,
    from: file.fromBeginning ? "beginning" : "snapshot",
  } as const;
  // The directory must name the new id of an attested node.
  if (held.type === "attested") return join(site, given ?? target, false);
  return { serviceCertificate, trusted: becomeTrusted(site, target) };
}

/** A node that was never trusted may ask at another address, and even another service. */
function mayAsk(
  { settings: { suite } }: Site,
  { file, hasSecrets, serviceIds }: HeldNode,
  { serviceCertificate }: JoinService,
): boolean {
  return file.certificate === undefined && (!hasSecrets || readService(suite, serviceCertificate).id === serviceIds[0]);
}

/**
 * A node that comes back listens where it did before, unless the options have another host than ""
 * or another port than 0. It also keeps a published address that differs from where it listened.
 */
function listenOptions(given: ListenOptions | undefined, before?: Address, published?: string): ListenOptions {
  if (before === undefined || published === undefined) return given ?? FREE_PORT;
  const [host, port] = [given?.host || before.host, given?.port || before.port];
  if (given?.published !== undefined) return { host, port, published: given.published };
  return published === formatAddress(before) ? { host, port } : { host, port, published };
}
