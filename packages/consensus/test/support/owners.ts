/**
 * Owners that do what "The duties of the owner" in the README says, and nothing else. They run in
 * virtual time. A message and a sync each take 1 ms, and a crash loses what was not synced.
 */
import { Replica, replayLog } from "../../src/index.js";

export const ELECTION_TIMEOUT_MS = 1_000;

export class Owners {
  nowMs = 0;
  /** The nodes whose links are down. */
  readonly cut = new Set<string>();
  readonly nodes = new Map<string, Owner>();
  readonly options;
  readonly forgets;
  #due: (() => void)[] = [];
  #seed: number;

  /** @param forgets - A duty that all owners leave out. */
  constructor(options, seed: number, forgets?: "signing after writes" | "second entries", voters = "abc") {
    [this.options, this.#seed, this.forgets] = [options, seed, forgets];
    for (const id of "abc") this.nodes.set(id, new Owner(this, id));
    this.nodes.get("a").handle({ type: "start" });
    this.write({ configuration: [...voters] });
    this.run(1);
  }

  get primary(): Owner | undefined {
    return [...this.nodes.values()].find(({ id, replica }) => !this.cut.has(id) && replica?.role === "primary");
  }

  random = (max: number): number => {
    this.#seed = (Math.imul(this.#seed, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((this.#seed / 2 ** 32) * (max + 1));
  };

  later(action: () => void): void {
    this.#due.push(action);
  }

  write(parts): void {
    this.primary.write(parts);
    this.primary.endTurn();
  }

  run(electionTimeouts: number): void {
    for (const endMs = this.nowMs + electionTimeouts * ELECTION_TIMEOUT_MS; this.nowMs < endMs;) {
      const waits = [...this.nodes.values()].map(({ tickMs }) => tickMs);
      this.nowMs = Math.max(this.nowMs + 1, this.#due.length > 0 ? 0 : Math.min(endMs, ...waits));
      for (const action of this.#due.splice(0)) action();
      for (const node of this.nodes.values()) {
        if (node.tickMs <= this.nowMs) node.handle({ type: "tick" });
        node.endTurn();
      }
    }
  }
}

class Owner {
  readonly id: string;
  replica: Replica | undefined;
  tickMs = Number.POSITIVE_INFINITY;
  /** The texts of the committed writes. */
  applied = [];
  #log = [];
  #disk = { entries: [], hardState: undefined };
  #toRetire = [];
  #hasWritten = false;
  readonly #world: Owners;

  constructor(world: Owners, id: string) {
    [this.#world, this.id] = [world, id];
    this.restart();
  }

  crash(): void {
    this.replica = undefined;
    this.tickMs = Number.POSITIVE_INFINITY;
  }

  /** The disk of this crashed node loses all but its first entries, and the owner notices that. */
  lose(length: number): void {
    const { entries, hardState } = this.#disk;
    const gap = { view: hardState.view, had: { view: 0, seqno: 0 } };
    this.#disk = { entries: entries.slice(0, length), hardState: { ...hardState, gap } };
  }

  restart(): void {
    const { id } = this;
    const { entries, hardState } = this.#disk;
    [this.#log, this.applied, this.#toRetire] = [[...entries], [], []];
    const { options, random } = this.#world;
    const restored = hardState && replayLog({ id, hardState, entries });
    this.replica = new Replica({ ...options, id, random, electionTimeoutMs: ELECTION_TIMEOUT_MS, restored });
    this.handle({ type: "tick" });
  }

  write(parts): void {
    const { view } = this.replica;
    const entry = { view, seqno: this.#log.length + 1, bytes: 100_000, isSignature: false, ...parts };
    this.#log.push(entry);
    this.#hasWritten = !entry.isSignature;
    this.handle({ type: "replicate", view, entries: [entry] });
  }

  endTurn(): void {
    const { forgets } = this.#world;
    const retired = this.#toRetire.splice(0);
    if (this.replica?.role !== "primary") return;
    if (retired.length > 0 && forgets !== "second entries") this.write({ retired });
    const signsWrites = this.#hasWritten && forgets !== "signing after writes";
    if (signsWrites || this.replica.shouldSign) this.write({ isSignature: true });
    this.handle({ type: "flush" });
  }

  handle(input): void {
    const { replica } = this;
    replica?.handle(input, this.#world.nowMs);
    for (let output = replica?.pollOutput(); output; output = replica.pollOutput()) {
      if (output.type === "wait") this.tickMs = output.untilMs;
      if (output.type === "append") this.#log.push(...output.entries);
      if (output.type === "rollback") this.#log.length = output.to;
      if (output.type === "persist") this.#persist(output);
      if (output.type === "send") this.#send(output);
      if (output.type === "cleanup-retired") this.#toRetire = [...output.nodes];
      if (output.type === "commit") this.applied = this.#log.slice(0, output.seqno).flatMap(({ text }) => text ?? []);
    }
  }

  #persist({ token, hardState }): void {
    const [replica, entries] = [this.replica, [...this.#log]];
    this.#world.later(() => {
      if (this.replica !== replica) return;
      this.#disk = { entries, hardState: hardState ?? this.#disk.hardState };
      this.handle({ type: "persisted", token });
    });
  }

  #send({ to, message }): void {
    const { cut, nodes } = this.#world;
    if (cut.has(this.id) || cut.has(to)) return;
    const entries = message.type === "append-entries" ? this.#log.slice(message.prevSeqno, message.seqno) : [];
    if (message.seqno > message.prevSeqno && this.#log[message.seqno - 1]?.view !== message.viewOfSeqno) return;
    this.#world.later(() => nodes.get(to).handle({ type: "message", from: this.id, message, entries }));
  }
}
