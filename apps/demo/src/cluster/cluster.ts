/**
 * Runs one cluster on this machine. It starts, trusts, stops, kills, restarts and removes the node
 * processes, and puts a proxy in front of each. Nodes report their state over IPC and through their
 * client API. The cluster reads the key of the demo's member to sign ballots. It never reads the
 * key of a node.
 */
import { mkdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { connect, type ProvingClient } from "@sealane/client";
import { holdsNode } from "@sealane/node";
import { NodeId, parseAddress, parseTxId } from "@sealane/wire";
import type { Ballot, GovernanceAction } from "@sealane/wire/api";
import { DemoError } from "../errors.js";
import { type LinkView, type NodeView, pairName } from "../server/feed.js";
import { chooseAddresses, type NodePorts, readAddresses, writeAddresses } from "./addresses.js";
import { memberKey, signBallot } from "./ballots.js";
import { DEMO_HEADERS } from "./demo-user.js";
import { LinkProxy, type LinkProxyOptions } from "./link-proxy.js";
import { ManagedNode } from "./managed-node.js";
import type { NodeSettings, ObservedEvent, Timeouts } from "./node-messages.js";
import { until } from "./until.js";

/** A node normally joins in 2 s, but may need a minute on a very busy machine. */
const BRING_UP_TIMEOUT_MS = 120_000;
/** How many nodes may take part at the same time. */
export const NODES_MAX = 7;
/**
 * The state of a removed node stays in memory, so the number of nodes over time has a bound too.
 */
const NODES_EVER_MAX = 32;

export interface ClusterOptions extends Timeouts {
  readonly nodes: number;
  readonly dataDir: string;
  /** Whether `close` removes `dataDir`. */
  readonly temporary: boolean;
  readonly basePort?: number | undefined;
  /** It sees the bytes between the nodes and may change them. */
  readonly tap?: LinkProxyOptions["tap"];
}

export const DEFAULT_TIMES = { electionTimeoutMs: 2_000, heartbeatMs: 100, commitTimeoutMs: 3_000 } as const;

export interface ClusterListener {
  /** Something in the view changed. Called often. */
  changed(): void;
  observed(node: number, events: readonly ObservedEvent[], dropped: number): void;
  /** The member has signed a ballot, and sends it to node `at`. */
  voted?(ballot: Ballot, at: number): void;
}

interface NodeSlot {
  /** With `removed`, the number of the node is not used again. */
  ports: NodePorts;
  readonly proxy: LinkProxy;
  readonly node: ManagedNode;
}

export class Cluster {
  readonly #options: ClusterOptions;
  /** By the number of the node. */
  readonly #slots: NodeSlot[] = [];
  readonly #listeners = new Set<ClusterListener>();
  /** The links that are cut, by `pairName`. */
  readonly #cut = new Set<string>();
  readonly #abort = new AbortController();
  #serviceCertificate: string | undefined;
  readonly #clients = new Map<number, ProvingClient>();
  /** Whether `change` is under way. */
  #changing = false;

  private constructor(options: ClusterOptions) {
    this.#options = options;
  }

  /**
   * Prepares directories, ports and proxies. Starts no node.
   * @throws {DemoError} when the data directory cannot be used or holds a cluster of another size,
   * or when another process uses one of that cluster's ports.
   */
  static async open(options: ClusterOptions): Promise<Cluster> {
    const remembered = await readAddresses(options.dataDir);
    const count = remembered?.filter(({ removed }) => removed !== true).length ?? options.nodes;
    if (count !== options.nodes) {
      throw new DemoError(`${options.dataDir} holds a cluster of ${count} nodes. Start it with --nodes ${count}`);
    }
    const cluster = new Cluster(options);
    try {
      const chosen = remembered ?? (await chooseAddresses(0, options.nodes, options.basePort));
      for (const ports of chosen) await cluster.#prepare(ports);
      await cluster.#remember();
    } catch (error) {
      await Promise.all(cluster.#slots.map(({ proxy }) => proxy.close()));
      throw error;
    }
    return cluster;
  }

  /** The numbers of the nodes that were not removed. */
  get indices(): readonly number[] {
    return this.#slots.flatMap(({ ports }, index) => (ports.removed ? [] : [index]));
  }

  /** The numbers of the nodes that take part now. */
  get active(): readonly number[] {
    return this.indices.filter((index) => this.node(index).state?.phase === "active");
  }

  /** How many nodes there are, without those that were removed. */
  get size(): number {
    return this.indices.length;
  }

  /** Aborts when the cluster closes. */
  get signal(): AbortSignal {
    return this.#abort.signal;
  }

  /** PEM; undefined until the first node runs. */
  get serviceCertificate(): string | undefined {
    return this.#serviceCertificate;
  }

  subscribe(listener: ClusterListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Starts every node and waits until all channels have keys. Nodes that already have data continue
   * with it.
   */
  async bringUp(): Promise<void> {
    const held: number[] = [];
    for (const index of this.indices) if (await holdsNode(this.dataDir(index))) held.push(index);
    const [first] = held;
    if (first === undefined) await this.startFirst();
    else {
      // They must start together: one node alone has no quorum.
      await Promise.all(held.map((index) => this.restart(index)));
      await this.#waitUntilActive(first);
    }
    for (const index of this.indices) {
      if (held.includes(index)) await this.#waitUntilTrusted(index);
      else if (index !== (first ?? 0)) await this.join(index);
    }
    await this.channelsEstablished();
    // Until the others know that the last join is committed, they cannot do without the primary.
    const states = () => this.indices.flatMap((index) => this.node(index).state ?? []);
    const last = (): number => Math.max(...states().map(({ lastSeqno }) => lastSeqno));
    const due = last(); // A rollback can lower it.
    const knows = ({ committed }: { committed: string }) => parseTxId(committed).seqno >= Math.min(due, last());
    await this.#until("all nodes know of the last commit", () => states().every(knows));
  }

  /** Starts node 0 as the first node of a new service. */
  async startFirst(): Promise<void> {
    await this.#start(0, { type: "new" });
    await this.#waitUntilActive(0);
  }

  /** Starts a node that asks to join over TLS, and signs the ballot that trusts it. */
  async join(index: number): Promise<void> {
    await this.#start(index, { type: "join", url: this.node(this.live(index)).apiUrl, ...this.#service() });
    await this.#waitUntilTrusted(index);
  }

  /**
   * Starts one more node, which joins the service.
   * @returns its number.
   */
  add(): Promise<number> {
    return this.change(async () => {
      if (this.size >= NODES_MAX) throw new DemoError(`The demo runs at most ${NODES_MAX} nodes. Remove one first`);
      this.live(); // the new node needs one to ask
      const index = this.#slots.length;
      if (index >= NODES_EVER_MAX) throw new DemoError("The demo has run too many nodes. Start it again");
      const [ports] = await chooseAddresses(index, 1, this.#options.basePort);
      if (ports === undefined) throw new DemoError("There is no free port");
      await this.#prepare(ports);
      try {
        await this.join(index);
      } catch (error) {
        // Once it is trusted, it counts for the majority, and may still become active.
        if (!this.#isVoter(this.node(index).nodeId)) await this.#dispose(index);
        throw error;
      } finally {
        await this.#remember();
      }
      return index;
    });
  }

  /** Signs the ballot that removes a node, and stops the node once nothing depends on it. */
  remove(index: number): Promise<void> {
    return this.change(async () => {
      const { nodeId } = this.node(index);
      if (nodeId === undefined) throw new DemoError(`Node ${index} is not part of the service`);
      // The service refuses while a node that has just joined does not take part yet.
      const vote = async () => {
        await this.#vote({ type: "remove-node", nodeId: NodeId.parse(nodeId) });
        return true;
      };
      await this.#until(`the service counts the ballot against node ${index}`, vote);
      const check = async () => {
        const { nodes } = await this.client(this.live(index)).network();
        return nodes.some(({ id, retiredCommitted }) => id === nodeId && retiredCommitted === true);
      };
      await this.#until(`node ${index} has left the service`, check);
      await this.#dispose(index);
      await this.#remember();
    });
  }

  /** Runs work that changes which nodes there are, or needs them to stay. One runs at a time. */
  async change<T>(work: () => Promise<T>): Promise<T> {
    if (this.#changing) throw new DemoError("The nodes are being changed. Try again when that is done");
    this.#changing = true;
    try {
      return await work();
    } finally {
      this.#changing = false;
    }
  }

  /** Waits until every two nodes have keys in both directions, except where the link is cut. */
  async channelsEstablished(): Promise<void> {
    const isOpen = (from: number, to: number) => this.node(from).isConnectedTo(this.node(to).nodeId);
    const isDone = ({ a, b, cut }: LinkView) => cut || (isOpen(a, b) && isOpen(b, a));
    await this.#until("all channels are established", () => this.#links().every(isDone));
  }

  /** Starts a stopped node again, as the same node, from its data directory. */
  restart(index: number): Promise<void> {
    return this.#start(index, { type: "resume" });
  }

  /** Cuts or heals the link between two nodes, in both directions. */
  setLink(a: number, b: number, cut: boolean): void {
    if (a === b) throw new DemoError(`there is no link between ${a} and ${b}`);
    const one = this.#slot(a);
    const other = this.#slot(b);
    if (!cut) this.#cut.delete(pairName({ a, b }));
    else {
      this.#cut.add(pairName({ a, b }));
      one.proxy.drop(other.node.nodeId);
      other.proxy.drop(one.node.nodeId);
    }
    this.#changed();
  }

  /** @param a - Undefined for an unknown node, whose links are whole. */
  isCut(a: number | undefined, b: number): boolean {
    return a !== undefined && this.#cut.has(pairName({ a, b }));
  }

  /**
   * The number of a node that can take requests: the primary, if there is one.
   * @param except - A node that is not asked for.
   */
  live(except?: number): number {
    const up = this.active.filter((index) => index !== except);
    const index = up.find((one) => this.node(one).state?.role === "primary") ?? up[0];
    if (index === undefined) throw new DemoError("No node runs. Start one first");
    return index;
  }

  /** The client that talks only to this node. */
  client(index: number): ProvingClient {
    const known = this.#clients.get(index);
    if (known !== undefined) return known;
    const client = connect({ urls: [this.node(index).apiUrl], ...this.#service(), headers: () => DEMO_HEADERS });
    this.#clients.set(index, client);
    return client;
  }

  dataDir(index: number): string {
    return join(this.#options.dataDir, `node${index}`);
  }

  node(index: number): ManagedNode {
    return this.#slot(index).node;
  }

  /** The index of the node with this id, if a node has reported it. */
  indexOf(nodeId: string): number | undefined {
    const index = this.#slots.findIndex(({ node }) => node.nodeId === nodeId);
    return index < 0 ? undefined : index;
  }

  view(): { readonly nodes: readonly NodeView[]; readonly links: readonly LinkView[] } {
    const nodes = this.indices.map((index) => {
      const node = this.node(index);
      return { ...node.view((id) => this.indexOf(id)), isVoter: this.#isVoter(node.nodeId) };
    });
    return { nodes, links: this.#links() };
  }

  /** Stops all nodes, closes the proxies, and removes a temporary data directory. */
  async close(): Promise<void> {
    this.#abort.abort(new DemoError("the demo is ending"));
    await Promise.all(this.#slots.map(({ node }) => node.stop()));
    await Promise.all(this.#slots.map(({ proxy }) => proxy.close()));
    for (const client of this.#clients.values()) client.close();
    if (this.#options.temporary) await rm(this.#options.dataDir, { recursive: true, force: true });
  }

  /**
   * Kills every node that still runs. Call this while the process exits, when it cannot await
   * `close`.
   */
  killAllNow(): void {
    for (const { node } of this.#slots) void node.kill();
  }

  /** Opens the proxy of the next node, and makes the node's directory. */
  async #prepare(ports: NodePorts): Promise<void> {
    const index = this.#slots.length;
    const { tap, electionTimeoutMs, heartbeatMs, commitTimeoutMs } = this.#options;
    const proxy = await LinkProxy.open({
      listener: index,
      port: ports.removed === true ? 0 : ports.published,
      targetPort: ports.node,
      // A new node dials others before it has reported its id here.
      admits: (dialler) => !this.isCut(this.indexOf(dialler), index),
      ...(tap === undefined ? {} : { tap }),
    });
    const settings = {
      dataDir: this.dataDir(index),
      nodePort: ports.node,
      published: proxy.address,
      apiPort: ports.api,
      timeouts: { electionTimeoutMs, heartbeatMs, commitTimeoutMs },
    };
    const node = new ManagedNode(index, settings, {
      changed: () => this.#changed(),
      observed: (events, dropped) => {
        for (const listener of this.#listeners) listener.observed(index, events, dropped);
      },
    });
    this.#slots.push({ ports, proxy, node });
    await mkdir(settings.dataDir, { recursive: true });
  }

  async #dispose(index: number): Promise<void> {
    const slot = this.#slot(index);
    slot.ports = { ...slot.ports, removed: true };
    await slot.node.stop();
    await slot.proxy.close();
    this.#changed();
  }

  #remember(): Promise<void> {
    return writeAddresses(
      this.#options.dataDir,
      this.#slots.map(({ ports }) => ports),
    );
  }

  #links(): readonly LinkView[] {
    const { indices } = this;
    return indices.flatMap((a) => indices.filter((b) => a < b).map((b) => ({ a, b, cut: this.isCut(a, b) })));
  }

  #changed(): void {
    for (const listener of this.#listeners) listener.changed();
  }

  #slot(index: number): NodeSlot {
    const slot = this.#slots[index];
    if (slot === undefined) throw new DemoError(`there is no node ${index}`);
    return slot;
  }

  /** @throws {DemoError} before the first node has started. */
  #service(): { readonly serviceCertificate: string } {
    if (this.#serviceCertificate === undefined) throw new DemoError("there is no service yet");
    return { serviceCertificate: this.#serviceCertificate };
  }

  /** The demo's member signs a ballot, and the primary counts it. */
  async #vote(action: GovernanceAction): Promise<void> {
    const { serviceCertificate } = this.#service();
    const ballot = signBallot(await memberKey(this.dataDir(0)), serviceCertificate, action);
    const at = this.live();
    // The answer may come late: trust in the second node commits only with that node's own vote.
    for (const listener of this.#listeners) listener.voted?.(ballot, at);
    await this.client(at).ballot(ballot);
  }

  async #start(index: number, service: NodeSettings["service"]): Promise<void> {
    await this.node(index).start(service);
    this.#serviceCertificate ??= await readFile(join(this.dataDir(index), "service.pem"), "utf8");
  }

  /** Waits until `check` returns true, but no longer than it may take to bring up a node. */
  async #until(what: string, check: () => boolean | Promise<boolean>): Promise<void> {
    const times = { timeoutMs: BRING_UP_TIMEOUT_MS, signal: this.signal };
    await until(what, async () => (await check()) || undefined, times);
  }

  #waitUntilActive(index: number): Promise<void> {
    return this.#until(`node ${index} is active`, () => this.#activity(index) === "active");
  }

  /** Waits until a node is active. Casts the member's ballot for it if it asks to join. */
  #waitUntilTrusted(index: number): Promise<void> {
    let asked = false;
    const check = async () => {
      if (this.#activity(index) === "active") return true;
      if (asked) return false;
      const { nodeId } = this.node(index);
      const { nodes } = await this.client(this.live(index)).network(); // only the primary knows which nodes ask to join
      const pending = nodes.find(({ id, status }) => id === nodeId && status === "pending");
      if (pending === undefined) return false;
      asked = true;
      await this.#vote({ type: "trust-node", nodeId: pending.id, host: parseAddress(pending.apiAddress).host });
      return false;
    };
    return this.#until(`node ${index} is trusted and active`, check);
  }

  /** @throws {DemoError} when the process has ended. */
  #activity(index: number): string | undefined {
    const node = this.node(index);
    if (node.process === "down") throw new DemoError(`node ${index} ended: ${node.fault ?? "it was stopped"}`);
    return node.state?.phase;
  }

  /** Whether a node counts for the majority, as far as the node with the longest ledger knows. */
  #isVoter(nodeId: string | undefined): boolean {
    const known = this.#slots.flatMap(({ node }) => (node.reported === undefined ? [] : [node.reported]));
    const [newest] = known.sort((a, b) => parseTxId(b.committed).seqno - parseTxId(a.committed).seqno);
    return newest?.nodes.some(({ id, status }) => id === nodeId && status === "trusted") ?? false;
  }
}
