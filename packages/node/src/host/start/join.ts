/**
 * Joins a service (docs/spec/ledger.md §12). The node fetches the newest snapshot. Then it asks to
 * join until the members trust it, and gets the ledger secrets. With them it checks the snapshot.
 * If the snapshot has become too old or does not open, the node fetches a newer one.
 */
import { pemDecode } from "@sealane/crypto";
import type { SnapshotName } from "@sealane/ledger/snapshot";
import { base64, type Seqno, seqno } from "@sealane/wire";
import type { NetworkNode } from "@sealane/wire/api";
import type { JoinerApp } from "@sealane/wire/internal";
import type { SnapshotStore } from "../directory/snapshot-store.js";
import { askNetwork, otherUrls } from "../joining/ask-network.js";
import { fetchSnapshot } from "../joining/fetch-snapshot.js";
import { joinService } from "../joining/joiner-client.js";
import { type Asker, environmentOf } from "../joining/node-client.js";
import { pause } from "../shared/clock.js";
import { deadline } from "../shared/deadline.js";
import { NodeError } from "../shared/errors.js";
import { acceptKeyring, joinerIdentity, type Keyring, readService } from "../shared/keyring.js";
import { type Beginning, beginEmpty, type Site, type Untrusted } from "./beginning.js";
import type { JoinService } from "./options.js";
import { resume } from "./resume.js";

/** The node gives up after this many snapshots that did not open. */
const TRIES_MAX = 5;
/** After a snapshot that was too old, the node waits for the service to take another, in ms. */
const RETRY_MS = 500;
const RETRY_MS_MAX = 5_000;
const START = "start from a snapshot of the service";
/**
 * The members may take days to vote. If the node fetched its snapshot longer ago than this, in ms,
 * it looks for a newer one.
 */
const STALE_MS = 300_000;

/** A joiner that names this seqno needs no entry that a node could lack. */
const BEYOND_ANY_LEDGER = seqno(2 ** 50);

const NEW_KEY =
  "The service has changed its key since this certificate was made. Nothing was kept. Join again with its current certificate.";

type Joiner = Pick<Site, "keys" | "record" | "problems" | "signal" | "settings">;

export interface JoinTarget extends Omit<JoinService, "type"> {
  /** The nodes to ask in turn while `url` does not answer. */
  readonly others?: readonly string[];
  /**
   * The node was in the service before. It finds out later whether its ledger is recent enough, and
   * it follows a new service key that the one in `serviceCertificate` has introduced.
   */
  readonly isBack?: boolean;
  /** The oldest acceptable snapshot, for a node that starts over. It then removes its ledger. */
  readonly since?: Seqno;
}

/** Writes to the directory which service the node asks, and begins to ask. */
export async function join(site: Site, service: JoinService, isNew: boolean): Promise<Untrusted> {
  const { keys, dataDir, record } = site;
  const { certificate: serviceCertificate } = readService(site.settings.suite, service.serviceCertificate);
  if (isNew) await dataDir.makeWay(serviceCertificate);
  await record.noteJoining(serviceCertificate, service.url, service.from === "beginning");
  // With the private file the directory holds a node. So that file is written last.
  if (isNew) await dataDir.keyFiles?.writeKeys(keys);
  return { serviceCertificate, trusted: becomeTrusted(site, { ...service, serviceCertificate }) };
}

/**
 * Asks until members trust the node, and stores its keyring.
 * @throws NodeError `bad-snapshot`, and those of `joinService`,
 *   `fetchSnapshot`, `acceptKeyring` and `resume`.
 */
export async function becomeTrusted(site: Site, target: JoinTarget): Promise<Beginning> {
  const { keys, dataDir, record, signal } = site;
  let keyring = target.from === "beginning" ? await obtainKeyring(site, target).catch(unlessTooOld(site)) : undefined;
  const snapshots = keyring === undefined ? await dataDir.openSnapshots() : undefined;
  keyring ??= await obtainKeyring(site, target, snapshots);
  const { nodes, view } = keyring;
  if (view !== undefined) await dataDir.noteView(view);
  // After a crash between these two writes, the node asks again and gets the same answer.
  await dataDir.keyFiles?.writeKeys(keys, keyring);
  await record.noteTrusted(keyring);
  if (target.since !== undefined) await dataDir.clearLedger(); // The new snapshot is durable.
  signal.throwIfAborted();
  // A node that has a snapshot starts as it does after a restart.
  if ((await snapshots?.newestName()) !== undefined) return resume(site, keyring);
  return beginEmpty(site, keyring, { type: "join", nodes, ...(view !== undefined && { view }) });
}

/** A node that cannot get the first entry starts from a snapshot, and fetches what it can later. */
function unlessTooOld({ problems }: Joiner): (cause: unknown) => undefined {
  return (cause) => {
    if (!isTooOld(cause)) throw cause;
    problems.failed("replay the whole ledger, so it starts from a snapshot", cause);
    return undefined;
  };
}

function isTooOld(cause: unknown): boolean {
  return cause instanceof NodeError && cause.code === "snapshot-too-old";
}

interface AskAgainOptions {
  /** PEM. */
  readonly serviceCertificate: string;
  /** The nodes to ask. */
  readonly nodes: readonly NetworkNode[];
  /** The last entry that this node holds. */
  readonly lastSeqno: () => Seqno;
  /** The time before the first question and between two questions, in ms. */
  readonly patienceMs: number;
  /** Aborted when this node takes part or stops. */
  readonly signal: AbortSignal;
}

/**
 * Asks the service again to trust this node. The service trusted it before, but this node does not
 * take part yet. The service answers a joiner before the entry that trusts it commits, so a new
 * primary may have rolled that entry back. Then the members must vote for it again. If the service
 * still knows this node, asking changes nothing.
 *
 * This asks one node after another. It ends when `signal` aborts, or when the service says that
 * this node has joined or was removed.
 * @returns the URL of a node that no longer has the entries that this node needs next. Then this
 *   node cannot catch up. Undefined in all other cases.
 */
export async function askAgain(site: Joiner, options: AskAgainOptions): Promise<string | undefined> {
  const { serviceCertificate, nodes, lastSeqno, patienceMs, signal } = options;
  const { clock } = site.settings.environment;
  const urls = otherUrls({ nodeId: site.keys.id, nodes });
  for (let turn = 0; urls.length > 0; turn++) {
    await pause(clock, patienceMs, signal).catch(() => {});
    if (signal.aborted) break;
    const url = urls[turn % urls.length] ?? "";
    const request = { ...requestOf(site), startupSeqno: lastSeqno() };
    try {
      await joinService({
        ...askerOf(site, serviceCertificate),
        url,
        request,
        signal: deadline(signal, patienceMs, clock),
      });
    } catch (error) {
      if (!(error instanceof NodeError)) throw error;
      if (error.code === "join-refused") break;
      if (error.code === "snapshot-too-old") return url;
    }
  }
  return undefined;
}

/** @param snapshots - Gets the verified snapshot. Undefined to replay the whole ledger. */
export async function obtainKeyring(site: Site, target: JoinTarget, snapshots?: SnapshotStore): Promise<Keyring> {
  const { serviceCertificate, url, others = [], isBack = false } = target;
  const asker = askerOf(site, serviceCertificate);
  const { clock, suite } = site.settings.environment;
  let oldest = target.since ?? seqno(0);
  for (let tries = 1, retryMs = RETRY_MS; ; tries++) {
    const snapshot = snapshots && (await obtainSnapshot(asker, target, snapshots, oldest));
    const obtainedMs = clock.nowMs();
    const startupSeqno = isBack ? BEYOND_ANY_LEDGER : snapshot && seqno(snapshot.seqno);
    const request = { ...requestOf(site), ...(startupSeqno !== undefined && { startupSeqno }) };
    oldest = seqno((snapshot?.seqno ?? 0) + 1);
    try {
      const network = await joinService({ ...asker, url, others, request, app: appOf(site) });
      site.problems.worked(START);
      const [asked, found] = [serviceCertificate, network.serviceCertificate].map((pem) => readService(suite, pem).id);
      if (!isBack && asked !== found) throw new NodeError("wrong-service", NEW_KEY);
      const pinned = isBack ? network.serviceCertificate : serviceCertificate;
      const keyring = acceptKeyring(suite, site.keys, pemDecode("CERTIFICATE", pinned), network);
      if (snapshots === undefined) return keyring;
      // A service with users shows its snapshots only now that members have signed for this node.
      const isStale = (snapshot === undefined || clock.nowMs() - obtainedMs > STALE_MS) && tries < TRIES_MAX;
      // Ask again with a newer snapshot, because it may need a secret that this answer lacks.
      if (isStale && (await obtainSnapshot(asker, target, snapshots, oldest)) !== undefined) continue;
      if (snapshot === undefined) return keyring;
      // The receipt alone does not prove that a node of the service made the snapshot.
      const only = { from: snapshot.seqno, to: snapshot.seqno };
      if (await snapshots.newest(only, serviceCertificate, keyring.ledgerSecrets)) return keyring;
      await snapshots.remove(snapshot);
      if (tries >= TRIES_MAX) throw doesNotOpen(snapshot);
    } catch (cause) {
      if (!isTooOld(cause) || snapshots === undefined) throw cause;
      site.problems.missed(START, cause);
      await pause(clock, retryMs, site.signal);
      retryMs = Math.min(2 * retryMs, RETRY_MS_MAX);
      tries -= 1; // The service will take another snapshot, so this was no failure.
    }
  }
}

/** Finds the newest snapshot: one from the service, or one that this node fetched before. */
async function obtainSnapshot(asker: Asker, { url, others = [] }: JoinTarget, snapshots: SnapshotStore, oldest: Seqno) {
  const own = await snapshots.newest({ from: oldest, to: Number.MAX_SAFE_INTEGER }, asker.serviceCertificate);
  const { origin } = new URL(url);
  const { suite } = environmentOf(asker);
  const { nodes = [] } = (await askNetwork(origin, { ...asker, problems: undefined })) ?? {};
  const urls = [...new Set([origin, ...others, ...otherUrls({ nodes })])];
  const since = own === undefined ? oldest : seqno(own.seqno + 1);
  const fetched = await fetchSnapshot({ ...asker, suite, urls, since, snapshots });
  if (fetched !== undefined) await snapshots.keep(fetched);
  return fetched?.name ?? own;
}

function askerOf({ keys, record, problems, signal, settings }: Joiner, serviceCertificate: string): Asker {
  const identity = joinerIdentity(settings.suite, keys, record.apiHost);
  return {
    serviceCertificate,
    identity,
    signal,
    problems,
    standIns: settings.standIns,
    environment: settings.environment,
  };
}

function requestOf({ keys, record }: Joiner) {
  const { nodeAddress, apiAddress } = record.whereabouts;
  const publicKey = base64(keys.keyPair.publicKey.spki);
  const quote = keys.attested && { quoteInfo: keys.attested.quote };
  return { publicKey, encryptionKey: keys.encryption.publicKey, nodeAddress, apiAddress, ...quote };
}

function appOf({ settings: { app, appClaim } }: Joiner): JoinerApp {
  return { ...(appClaim.names && { names: appClaim.names }), migrations: app.migrations.length };
}

function doesNotOpen({ name }: SnapshotName): NodeError {
  const what = `The ledger secrets of the service do not open the snapshot ${name}, so it was removed`;
  return new NodeError("bad-snapshot", `${what}. Start this node again, or join through another node.`);
}
