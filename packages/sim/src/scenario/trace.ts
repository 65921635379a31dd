/**
 * Writes the trace of a scenario in the format that CCF's public trace specification reads
 * (docs/spec/trace.md).
 *
 * The core logs no events. This module derives them from the inputs and outputs of each replica. It
 * also derives the `state` after each event, and compares it with the replica after each input.
 * When they differ, there is no trace.
 */
import type { Input, Output } from "@sealane/consensus";
import type { NodeId } from "@sealane/wire";
import { type AppendEntries, ELECTION_PRE_VOTE } from "@sealane/wire/messages";
import type { StoredEntry } from "../invariants/stored-entry.js";
import { type Command, commandText } from "./parse.js";
import type { ScenarioObserver } from "./scenario.js";
import { configurationJson, packetOf } from "./trace-packet.js";
import { TraceState } from "./trace-state.js";
import type { Before, Queued, ScenarioNode } from "./world.js";

/** One line of a trace. */
export interface TraceLine {
  readonly h_ts: string;
  readonly tag: "raft_trace";
  readonly cmd: string;
  readonly cmd_prefix: string;
  readonly msg: Readonly<Record<string, unknown>> & { readonly function: string };
}

type Sends = Extract<Output<StoredEntry>, { type: "send" }>[];
type Fields = Readonly<Record<string, unknown>>;
/** Writes an event with the node's current state. */
type Log = (event: string, fields?: Fields) => void;

/**
 * The first events of a trace, up to the commit of the first signature. One `bootstrap` event
 * replaces them (docs/spec/trace.md §4).
 */
const BOOTSTRAP = ["become_leader", "add_configuration", "replicate", "commit"];

export class Trace implements ScenarioObserver {
  readonly #lines: TraceLine[] = [];
  readonly #states = new Map<NodeId, TraceState>();
  #command = "";
  #time = 0;

  /**
   * @throws {Error} when the scenario does not begin as traces require (docs/spec/scenarios.md §9).
   */
  get lines(): readonly TraceLine[] {
    const lines = this.#lines.slice(0, BOOTSTRAP.length);
    const rest = this.#lines.slice(BOOTSTRAP.length);
    const bootstrap = lines.at(-1);
    const starts =
      lines.length === BOOTSTRAP.length && lines.every(({ msg }, index) => msg.function === BOOTSTRAP[index]);
    if (bootstrap === undefined || !starts) {
      throw new Error("there is no trace: the scenario must begin with start_node and emit_signature,2");
    }
    return [{ ...bootstrap, msg: { ...bootstrap.msg, function: "bootstrap" } }, ...rest];
  }

  get text(): string {
    return this.lines.map((line) => `${JSON.stringify(line)}\n`).join("");
  }

  command(command: Command): void {
    this.#command = command.line === 0 ? "" : commandText(command);
  }

  printed(): void {}

  dropped(from: ScenarioNode, { to, message }: Queued): void {
    const fields = { from_node_id: from.id, to_node_id: to, packet: packetOf(message) };
    const { committable_indices: _, ...state } = this.#stateOf(from).json;
    this.#log("drop_pending_to", fields, state);
  }

  step(node: ScenarioNode, input: Input<StoredEntry>, before: Before, outputs: readonly Output<StoredEntry>[]): void {
    if (input.type === "start-ticking") return; // in a trace, every node ticks from its creation
    const state = this.#stateOf(node);
    const log: Log = (event, fields = {}) => this.#log(event, fields, state.json);
    new Step(state, before, outputs, log).run(input, node.ledger);
    state.checkAgainst(node.replica);
  }

  #stateOf(node: ScenarioNode): TraceState {
    const state = this.#states.get(node.id) ?? new TraceState(node);
    this.#states.set(node.id, state);
    return state;
  }

  #log(event: string, fields: Fields, state: Fields): void {
    // Only the first event after a command names the command. An `add_configuration` names it
    // without its prefix (docs/spec/trace.md §4).
    const cmd = this.#command;
    const prefix = event === "add_configuration" ? "" : (cmd.split(",")[0] ?? "");
    this.#command = "";
    this.#time += 1;
    const msg = { function: event, ...fields, state };
    this.#lines.push({ h_ts: String(this.#time), tag: "raft_trace", cmd, cmd_prefix: prefix, msg });
  }
}

/** Derives the events of one input, in the order that docs/spec/trace.md §3 defines. */
class Step {
  readonly #state: TraceState;
  readonly #before: Before;
  readonly #outputs: readonly Output<StoredEntry>[];
  readonly #event: Log;
  /**
   * The messages that have no event yet. The core outputs messages last, but the event of a message
   * belongs where the core created it.
   */
  readonly #sends: Sends;
  readonly #sent = new Map<NodeId, { sent: number; match: number }>();

  constructor(state: TraceState, before: Before, outputs: readonly Output<StoredEntry>[], log: Log) {
    this.#state = state;
    this.#before = before;
    this.#outputs = outputs;
    this.#event = log;
    this.#sends = outputs.filter((output) => output.type === "send");
    for (const { node, sentSeqno, matchSeqno } of before.peers)
      this.#sent.set(node, { sent: sentSeqno, match: matchSeqno });
  }

  run(input: Input<StoredEntry>, ledger: readonly StoredEntry[]): void {
    if (input.type === "message") this.#receive(input);
    if (input.type === "replicate") this.#replicate(ledger);
    for (const output of this.#outputs) this.#carryOut(output, input.type === "message" ? input.from : undefined);
    this.#preVoteAgain();
    this.#sendAppendEntries(() => true);
    for (const { to, message } of this.#sends) {
      if (message.type !== "append-entries-response") continue;
      this.#event("send_append_entries_response", { to_node_id: to, packet: packetOf(message) });
    }
  }

  #receive({ from, message }: Extract<Input<StoredEntry>, { type: "message" }>): void {
    const event = `recv_${message.type.replaceAll("-", "_")}`;
    const fields = { from_node_id: from, packet: packetOf(message) };
    const progress = this.#sent.get(from); // a response from an unknown sender has no event
    if (message.type !== "append-entries-response") this.#event(event, fields);
    else if (progress !== undefined)
      this.#event(event, { ...fields, match_idx: progress.match, sent_idx: progress.sent });
  }

  /**
   * The primary has accepted new entries. A new configuration, and the first messages to its new
   * nodes, come before the event that adds the entry to the log.
   */
  #replicate(ledger: readonly StoredEntry[]): void {
    for (const entry of ledger.slice(this.#before.lastSeqno)) {
      if (entry.configuration === undefined) {
        const { view, seqno, isSignature } = entry;
        this.#event("replicate", { view, seqno, globally_committable: isSignature });
      } else this.#addConfiguration(entry);
      this.#state.activate(entry);
      this.#sendAppendEntries(({ to, message }) => message.seqno < entry.seqno && !this.#sent.has(to));
      this.#state.append(entry);
    }
  }

  #addConfiguration({ seqno, configuration = [] }: StoredEntry): void {
    this.#event("add_configuration", {
      configurations: this.#state.configurationsJson,
      args: { configuration: configurationJson({ seqno, nodes: configuration }) },
    });
  }

  #carryOut(output: Output<StoredEntry>, from: NodeId | undefined): void {
    const state = this.#state;
    switch (output.type) {
      case "rollback":
        state.rollback(output.to);
        break;
      case "append":
        for (const entry of output.entries) this.#execute(entry, from);
        break;
      case "commit":
        // Messages that were created before this commit carry a lower commit seqno.
        this.#sendAppendEntries(({ message }) => message.commitSeqno < output.seqno);
        this.#event("commit", { args: { idx: output.seqno }, configurations: state.configurationsJson });
        state.commit(output.seqno);
        break;
      case "role":
        this.#changeRole(output);
        break;
      default:
    }
  }

  /** A backup has stored a new entry. */
  #execute(entry: StoredEntry, from: NodeId | undefined): void {
    if (entry.configuration === undefined) this.#event("execute_append_entries_sync", { from_node_id: from });
    this.#state.append(entry);
    if (entry.configuration !== undefined) this.#addConfiguration(entry);
    this.#state.activate(entry);
  }

  #changeRole({ role, view, primary }: Extract<Output, { type: "role" }>): void {
    const state = this.#state;
    // A primary sends its heartbeats before it checks whether it still hears from a majority.
    if (state.role === "primary" && role !== "primary") this.#sendAppendEntries(() => true);
    state.setRole(role, view);
    const configurations = { configurations: state.configurationsJson };
    if (role === "pre-vote-candidate") this.#event("become_pre_vote_candidate", configurations);
    if (role === "candidate") this.#event("become_candidate", configurations);
    if (role === "primary") this.#event("become_leader", configurations);
    if (role === "backup" && primary === undefined) this.#event("become_follower", configurations);
    if (role === "pre-vote-candidate" || role === "candidate") this.#requestVotes(role);
    if (role === "primary")
      for (const peer of this.#sent.values()) Object.assign(peer, { sent: state.lastSeqno, match: 0 });
  }

  /** A pre-vote candidate that tries again keeps its role, so the core reports no new role. */
  #preVoteAgain(): void {
    if (!this.#sends.some(({ message }) => message.type === "request-vote")) return;
    this.#event("become_pre_vote_candidate", { configurations: this.#state.configurationsJson });
    this.#requestVotes("pre-vote-candidate");
  }

  #requestVotes(role: "pre-vote-candidate" | "candidate"): void {
    for (const send of [...this.#sends]) {
      const { to, message } = send;
      if (message.type !== "request-vote") continue;
      if ((message.election === ELECTION_PRE_VOTE) !== (role === "pre-vote-candidate")) continue;
      this.#sends.splice(this.#sends.indexOf(send), 1);
      this.#event("send_request_vote", { to_node_id: to, packet: packetOf(message) });
    }
  }

  #sendAppendEntries(due: (send: { to: NodeId; message: AppendEntries }) => boolean): void {
    for (const send of [...this.#sends]) {
      const { to, message } = send;
      if (message.type !== "append-entries" || !due({ to, message })) continue;
      this.#sends.splice(this.#sends.indexOf(send), 1);
      // A new node's progress starts one above the end of the log (docs/spec/trace.md §3).
      const progress = this.#sent.get(to) ?? { sent: message.prevSeqno + 1, match: 0 };
      this.#sent.set(to, progress);
      const fields = { to_node_id: to, packet: packetOf(message), match_idx: progress.match, sent_idx: progress.sent };
      this.#event("send_append_entries", fields);
      progress.sent = message.seqno;
    }
  }
}
