/**
 * Step 4: a `Replica` decides who leads and what is committed, and this class carries that out.
 * These duties are listed in docs/spec/consensus.md §2.1.
 */
import { randomInt } from "node:crypto";
import type { ChannelSelf } from "@sealane/channel";
import { type Input, type Output, Replica, replayLog } from "@sealane/consensus";
import { formatTxId, safeText, seqno, view } from "@sealane/wire";
import type { ConsensusMessage } from "@sealane/wire/messages";
import { type Content, type LedgerEntry, seal, sign } from "./entries.js";
import type { Ledger } from "./ledger.js";
import type { Link } from "./link.js";
import { print, warn } from "./print.js";

/** So many characters fit into one message in any language. */
const TEXT_LENGTH_MAX = 65_536;
const LOAD_COUNT = 10_000;

export class Replication {
  /** The founder has none until the other node has joined. */
  link: Link | undefined;
  readonly #self: ChannelSelf;
  readonly #ledger: Ledger;
  readonly #replica: Replica<LedgerEntry>;
  #appliedCount = 0;
  /** The newest `persist` that waits for the end of the turn. */
  #token: number | undefined;
  #tick: NodeJS.Timeout | undefined;
  #turnEnd: NodeJS.Immediate | undefined;

  constructor(self: ChannelSelf, ledger: Ledger, isFounder: boolean) {
    [this.#self, this.#ledger] = [self, ledger];
    const { hardState, entries } = ledger;
    this.#replica = new Replica<LedgerEntry>({
      id: self.id,
      random: (max) => randomInt(max + 1),
      electionTimeoutMs: 1_000,
      patienceMs: 600_000, // The backup cannot lead alone, so the primary may wait long for it.
      restored: replayLog({ id: self.id, hardState, entries }),
      isInMemory: () => true,
      take: (entry) => {
        this.#drain(); // The ledger must first follow the earlier outputs.
        return ledger.accepts(entry);
      },
    });
    if (isFounder && entries.length === 0) {
      this.handle({ type: "start" });
      this.#replicate({ configuration: [self.id] });
    } else if (hardState.view === 0) this.handle({ type: "join", seqno: seqno(0), view: view(1), viewHistory: [] });
    else this.handle({ type: "tick" });
  }

  write(text: string): void {
    if (this.#replica.role !== "primary") warn("Not written: this node is not the primary. Type the line there.");
    else if (this.#replica.atCapacity) warn("Not written: too many entries wait for their commit. Try again later.");
    else if (text.length > TEXT_LENGTH_MAX) warn(`Not written: a line may have ${TEXT_LENGTH_MAX} characters.`);
    else this.#replicate({ text });
  }

  /** All inputs of one turn of the event loop share a signature, a message and a sync. */
  handle(input: Input<LedgerEntry>): void {
    this.#turnEnd ??= setImmediate(() => this.#endTurn());
    this.#replica.handle(input, performance.now());
    this.#drain();
  }

  #endTurn(): void {
    const replica = this.#replica;
    if (replica.role === "primary") {
      this.#addJoiner();
      const hasUnsigned = replica.lastSeqno > replica.lastCommittableSeqno;
      if (hasUnsigned || replica.shouldSign) this.#replicate(sign(this.#self, this.#ledger.hash));
    }
    this.handle({ type: "flush" });
    const token = this.#token;
    this.#turnEnd = this.#token = undefined;
    if (token === undefined) return;
    this.#ledger.sync();
    this.handle({ type: "persisted", token });
  }

  /** A joiner is a learner until it has caught up (docs/spec/consensus.md §10.2). */
  #addJoiner(): void {
    const [replica, joiner] = [this.#replica, this.link?.peer];
    if (joiner === undefined || replica.activeNodes.includes(joiner)) return;
    const isCaughtUp = replica.peers.some(({ matchSeqno }) => matchSeqno > 0 && matchSeqno >= replica.commitSeqno);
    if (isCaughtUp) this.#replicate({ configuration: [this.#self.id, joiner] });
    this.handle({ type: "learners", nodes: isCaughtUp ? [] : [joiner] });
  }

  #replicate(content: Content): void {
    const txId = { view: this.#replica.view, seqno: seqno(this.#replica.lastSeqno + 1) };
    const entry = seal(this.#ledger.key, txId, content);
    this.#store(entry, "sealed");
    this.handle({ type: "replicate", view: entry.view, entries: [entry] });
  }

  #store(entry: LedgerEntry, how: string): void {
    this.#ledger.append(entry);
    const kind = entry.configuration ? `configuration of ${entry.configuration.length}` : "write";
    print(`ledger: ${how} ${formatTxId(entry)} (${entry.isSignature ? "signature" : kind})`);
  }

  #drain(): void {
    for (let output = this.#replica.pollOutput(); output; output = this.#replica.pollOutput()) this.#carryOut(output);
  }

  /** A pair needs no other outputs, because it never reads, hands over or removes a node. */
  #carryOut(output: Output<LedgerEntry>): void {
    switch (output.type) {
      case "append":
        for (const entry of output.entries) this.#store(entry, "checked and stored");
        break;
      case "rollback":
        this.#ledger.rollback(output.to);
        print(`ledger: rolled back the entries after ${output.to}, which were not committed`);
        break;
      case "persist":
        // A view is durable before any entry is sealed in it. Otherwise a nonce could repeat.
        if (output.hardState !== undefined) this.#ledger.sync(output.hardState);
        this.#token = output.token;
        break;
      case "send":
        this.#send(output.message);
        break;
      case "load": {
        // The replica has forgotten the sizes of these old entries. It sends as many as fit.
        const entries = this.#ledger.entries.slice(output.from - 1, Math.min(output.through, output.from + LOAD_COUNT));
        setImmediate(() => this.handle({ ...output, type: "loaded", entryBytes: entries.map(({ bytes }) => bytes) }));
        break;
      }
      case "commit":
        for (const entry of this.#ledger.entries.slice(this.#appliedCount, output.seqno)) {
          if ("text" in entry) print(`consensus: committed ${formatTxId(entry)}: ${safeText(entry.text)}`);
        }
        this.#appliedCount = output.seqno;
        break;
      case "role":
        if (output.primary !== undefined) print(`consensus: this node is the ${output.role} in view ${output.view}`);
        break;
      case "view-refused":
        warn(`The other node is in view ${output.view}, which is too far ahead. Its message was ignored.`);
        break;
      case "wait":
        clearTimeout(this.#tick);
        if (output.untilMs === Number.POSITIVE_INFINITY) break;
        this.#tick = setTimeout(() => this.handle({ type: "tick" }), Math.max(0, output.untilMs - performance.now()));
    }
  }

  #send(message: ConsensusMessage): void {
    const hasEntries = message.type === "append-entries" && message.seqno > message.prevSeqno;
    // A rollback may have removed the entries while the message waited for the disk.
    if (hasEntries && this.#ledger.entries[message.seqno - 1]?.view !== message.viewOfSeqno) return;
    const entries = hasEntries ? this.#ledger.entries.slice(message.prevSeqno, message.seqno) : [];
    const sealed = entries.map((entry) => entry.sealed);
    if (this.link?.send(message, sealed) && hasEntries) {
      print(`channel: sent entries ${message.prevSeqno + 1} to ${message.seqno} behind an authenticated header`);
    }
  }
}
