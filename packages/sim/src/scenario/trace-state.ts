/**
 * The `state` of one node in a trace (docs/spec/trace.md §2). Each event of the trace updates it,
 * so it can show states that the replica passes through within one input.
 */
import type { Configuration, RetirementPhase, Role } from "@sealane/consensus";
import type { StoredEntry } from "../invariants/stored-entry.js";
import { PHASE_NAMES, ROLE_NAMES } from "./describe.js";
import { configurationJson } from "./trace-packet.js";
import type { ScenarioNode } from "./world.js";

export class TraceState {
  readonly #id: string;
  readonly #preVote: boolean;
  #role: Role = "none";
  #view = 0;
  #lastSeqno = 0;
  #commitSeqno = 0;
  #committable: readonly number[] = [];
  #configurations: readonly Configuration[];
  /** The entry that removed this node. */
  #removed: number | undefined;
  /** The first signature at or after that entry. */
  #removedSigned: number | undefined;
  /** The commit that completed the retirement. */
  #retiredCommitted: number | undefined;
  /** Entries that say that this node's retirement is committed. */
  #retirements: readonly number[] = [];

  constructor({ id, preVote, replica }: ScenarioNode) {
    this.#id = id;
    this.#preVote = preVote;
    // The `nodes` command gives all nodes a configuration at seqno 0, without an entry.
    this.#configurations = replica.configurations.filter(({ seqno }) => seqno === 0);
  }

  get role(): Role {
    return this.#role;
  }

  get lastSeqno(): number {
    return this.#lastSeqno;
  }

  get configurationsJson(): readonly unknown[] {
    return this.#configurations.map(configurationJson);
  }

  get json(): Readonly<Record<string, unknown>> {
    const phase = this.#phase;
    const first = this.#committable[0];
    const last = this.#committable.at(-1);
    return {
      commit_idx: this.#commitSeqno,
      committable_indices: first === last ? this.#committable : [first, last],
      current_view: this.#view,
      last_idx: this.#lastSeqno,
      leadership_state: ROLE_NAMES[this.#role],
      membership_state: phase === undefined ? "Active" : "Retired",
      node_id: this.#id,
      pre_vote_enabled: this.#preVote,
      ...(this.#retiredCommitted !== undefined && { retired_committed_idx: this.#retiredCommitted }),
      ...(this.#removedSigned !== undefined && { retirement_committable_idx: this.#removedSigned }),
      ...(this.#removed !== undefined && { retirement_idx: this.#removed }),
      ...(phase !== undefined && { retirement_phase: PHASE_NAMES[phase] }),
    };
  }

  get #phase(): RetirementPhase | undefined {
    if (this.#removed === undefined) return undefined;
    if (this.#removedSigned === undefined) return "ordered";
    if (this.#removedSigned > this.#commitSeqno) return "signed";
    return this.#retiredCommitted === undefined ? "completed" : "retired-committed";
  }

  setRole(role: Role, view: number): void {
    this.#role = role;
    this.#view = view;
  }

  /** Activates the configuration of an entry, if it has one. */
  activate({ seqno, configuration }: StoredEntry): void {
    if (configuration === undefined) return;
    const newest = this.#configurations.at(-1)?.nodes ?? [];
    const nodes = [...new Set(configuration)].sort();
    if (newest.join() === nodes.join()) return;
    const [was, is] = [newest, nodes].map((set) => set.some((node) => node === this.#id));
    if (was && !is) this.#removed ??= seqno;
    this.#configurations = [...this.#configurations, { seqno, nodes }];
  }

  append({ seqno, isSignature, retired }: StoredEntry): void {
    this.#lastSeqno = seqno;
    if (retired?.some((node) => node === this.#id)) this.#retirements = [...this.#retirements, seqno];
    if (!isSignature) return;
    this.#committable = [...this.#committable, seqno];
    if (this.#removed !== undefined) this.#removedSigned ??= seqno;
  }

  rollback(to: number): void {
    this.#lastSeqno = to;
    this.#committable = this.#committable.filter((seqno) => seqno <= to);
    this.#configurations = this.#configurations.filter(({ seqno }) => seqno <= to);
    this.#retirements = this.#retirements.filter((seqno) => seqno <= to);
    if ((this.#removedSigned ?? 0) > to) this.#removedSigned = undefined;
    if ((this.#removed ?? 0) > to) this.#removed = undefined;
  }

  commit(to: number): void {
    this.#committable = this.#committable.filter((seqno) => seqno > to);
    this.#commitSeqno = to;
    const current = this.#configurations.findLastIndex(({ seqno }) => seqno <= to);
    this.#configurations = this.#configurations.slice(Math.max(current, 0));
    if (this.#phase === "completed" && this.#retirements.some((seqno) => seqno <= to)) this.#retiredCommitted = to;
  }

  /** @throws {Error} when the events so far do not lead to the replica's actual state. */
  checkAgainst(replica: ScenarioNode["replica"]): void {
    const { role, view, lastSeqno, commitSeqno, committableSeqnos, retirementPhase, configurations } = replica;
    const traced = [this.#role, this.#view, this.#lastSeqno, this.#commitSeqno, this.#committable, this.#phase];
    const actual = [role, view, lastSeqno, commitSeqno, committableSeqnos, retirementPhase];
    const traceText = `${traced.join(" ")} ${JSON.stringify(this.#configurations)}`;
    const actualText = `${actual.join(" ")} ${JSON.stringify(configurations)}`;
    if (traceText !== actualText) {
      throw new Error(`the trace of ${this.#id} says ${traceText}, but the replica says ${actualText}`);
    }
  }
}
