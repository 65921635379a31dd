/**
 * A scenario while it runs: what its commands do to the world, and what holds after each command.
 */

import { base64, type NodeId, seqno, utf8, view } from "@sealane/wire";
import { checkRead } from "../invariants/reads.js";
import { sameEntry } from "../invariants/stored-entry.js";
import type { SeededRandom } from "../random.js";
import { stateLine } from "./describe.js";
import type { Command } from "./parse.js";
import { HEARTBEAT_MS, type ScenarioNode, type World, type WorldObserver } from "./world.js";

const SYNC_ROUNDS_MAX = 20;

/** Hears about each command, what the command prints, and what happens in the world. */
export interface ScenarioObserver extends WorldObserver {
  command(command: Command): void;
  printed(line: string): void;
}

/** The extra fields of an entry, and the type that is written into its data. */
interface EntryParts {
  readonly type?: "raw" | "reconfiguration" | "retired_committed";
  readonly isSignature?: true;
  readonly configuration?: readonly NodeId[];
  readonly retired?: readonly NodeId[];
}

export class Scenario {
  readonly printed: string[] = [];
  readonly world: World;
  readonly random: SeededRandom;
  readonly #observers: readonly ScenarioObserver[];
  /** How many entries were committed on any node when a read began, by node and token. */
  readonly #reads = new Map<string, number>();

  constructor(world: World, random: SeededRandom, observers: readonly ScenarioObserver[]) {
    this.world = world;
    this.random = random;
    this.#observers = observers;
  }

  print(...lines: readonly string[]): void {
    this.printed.push(...lines);
    for (const line of lines) for (const observer of this.#observers) observer.printed(line);
  }

  startService(id: NodeId): void {
    if (this.world.ids.length > 0) throw new Error("nodes exist already");
    this.world.create(id).handle({ type: "start" });
    this.configure("latest", [id]);
  }

  /** Creates nodes that all know one configuration, without an entry for it. */
  createAll(ids: readonly NodeId[]): void {
    for (const id of ids) this.world.create(id, { seqno: seqno(0), nodes: ids });
  }

  /** Replaces voters. The new ones are created and connected first. */
  swap(viewText: string | undefined, joining: readonly NodeId[], leaving: readonly NodeId[]): void {
    for (const id of joining) this.world.create(id);
    for (const id of joining) for (const other of this.world.ids) this.world.connect(id, other);
    const voters = this.world.ids.filter((id) => !leaving.includes(id));
    this.configure(viewText, voters);
  }

  configure(viewText: string | undefined, nodes: readonly NodeId[]): void {
    this.replicate(viewText, nodeObject(nodes), { type: "reconfiguration", configuration: nodes });
  }

  retire(viewText: string | undefined, nodes: readonly NodeId[]): void {
    for (const id of nodes) this.world.node(id);
    this.replicate(viewText, nodeObject(nodes), { type: "retired_committed", retired: nodes });
  }

  sign(viewText: string | undefined): void {
    this.replicate(viewText, "signature", { isSignature: true });
  }

  /**
   * @param viewText - A view that has a primary; "latest" does nothing when there is no primary.
   */
  replicate(viewText = "", payload = "", { type = "raw", ...parts }: EntryParts = {}): void {
    const isLatest = viewText === "latest";
    const primary = this.world.primary(isLatest ? "latest" : view(Number(viewText)));
    if (primary === undefined && isLatest) return;
    if (primary === undefined) throw new Error(`there is no primary in view ${viewText}`);
    const data = JSON.stringify({ data: base64(utf8(payload)), type });
    primary.replicate({ isSignature: false, data, ...parts });
    this.world.invariants.check(this.world.nodes);
  }

  read(reader: ScenarioNode, token: number): void {
    const key = `${reader.id},${token}`;
    if (this.#reads.has(key)) throw new Error("this read was started already");
    this.#reads.set(key, this.world.invariants.committed.length);
    reader.handle({ type: "read", token });
  }

  /**
   * Ticks the primary until all participants agree (docs/spec/scenarios.md §7). The others get no
   * ticks, so no new election starts.
   */
  loopUntilSync(): void {
    const { world } = this;
    const primary = world.primary("latest");
    if (primary === undefined) throw new Error("there is no primary");
    const participants = world.nodes.filter(({ replica }) => replica.retirementPhase === undefined);
    this.sign(String(primary.replica.view));
    for (const { id } of participants) for (const other of world.ids) world.connect(id, other);
    for (let round = 0; round < SYNC_ROUNDS_MAX; round++) {
      world.tick(primary.id, HEARTBEAT_MS);
      world.dispatchAll();
      if (inSync(participants)) return;
    }
    throw new Error(`not in sync: ${participants.map(stateLine).join("; ")}`);
  }

  /**
   * Lets two nodes talk until they agree (docs/spec/scenarios.md §5). A round has one exchange,
   * so during a long repair the primary steps down unless refusals count as signs of life.
   */
  syncPair(a: NodeId, b: NodeId, roundMs: number): void {
    const { world } = this;
    const pair = [world.node(a), world.node(b)].sort((one, other) => other.replica.view - one.replica.view);
    const primary = pair.find(({ replica }) => replica.role === "primary")?.id;
    if (primary === undefined) throw new Error("neither node is a primary");
    const backup = primary === a ? b : a;
    for (let round = 0; round < SYNC_ROUNDS_MAX; round++) {
      world.tick(primary, roundMs);
      world.dispatchFrom(primary);
      world.dispatchFrom(backup);
      if (inSync(pair)) return;
    }
    throw new Error(`not in sync: ${pair.map(stateLine).join("; ")}`);
  }

  /** Checks what must hold after every command. */
  check(): void {
    for (const node of this.world.nodes) {
      this.checkCommitSafety(node);
      for (const [token, answer] of node.answers) {
        if (typeof answer === "number") checkRead(node.id, this.#reads.get(`${node.id},${token}`) ?? 0, answer);
      }
    }
  }

  /** Checks that a majority holds what a node has committed (docs/spec/scenarios.md §6). */
  checkCommitSafety({ id, replica, ledger }: ScenarioNode): void {
    const { commitSeqno } = replica;
    const committed = ledger.slice(0, commitSeqno);
    for (const configuration of replica.configurations) {
      if (configuration.seqno > commitSeqno) continue;
      const { nodes } = configuration;
      const holders = nodes.filter((voter) => {
        const other = this.world.has(voter) ? this.world.node(voter).ledger : [];
        return startsWith(other, committed);
      });
      if (holders.length <= nodes.length / 2) throw new Error(`${id} committed ${commitSeqno} without a majority`);
    }
  }
}

export function inSync([first, ...others]: readonly ScenarioNode[]): boolean {
  return others.every(
    ({ replica, ledger }) =>
      replica.view === first?.replica.view &&
      replica.commitSeqno === first.replica.commitSeqno &&
      ledger.length === first.ledger.length &&
      startsWith(ledger, first.ledger),
  );
}

function startsWith(ledger: ScenarioNode["ledger"], prefix: ScenarioNode["ledger"]): boolean {
  return prefix.every((entry, index) => {
    const other = ledger[index];
    return other !== undefined && sameEntry(entry, other);
  });
}

function nodeObject(nodes: readonly NodeId[]): string {
  return JSON.stringify(Object.fromEntries([...nodes].sort().map((id) => [id, { address: ":" }])));
}
