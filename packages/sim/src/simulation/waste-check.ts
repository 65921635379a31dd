/**
 * Checks that a primary sends each peer the entries that it lacks once (docs/spec/consensus.md
 * §7.7). No check of safety sees a message that one layer drops while another counts it as sent,
 * because the result is right in the end.
 *
 * A primary may go back only after a mishap between the two nodes, such as a lost message or a
 * restart, and may then repeat one window. So a peer is sent at most the bytes that it lacked, and
 * one window for each mishap.
 */
import type { NodeEvent, Output } from "@sealane/node/core";
import type { NodeId } from "@sealane/wire";
import type { NodeObserver, ObservedHost } from "../cluster/node-observer.js";
import { short, ViolationError } from "../violation.js";

/** A node's window of 8 MiB, and room for the headers of its messages. */
const REPEATED_BYTES_MAX = 10 * 1024 * 1024;
/**
 * A late answer to a probe can make one mishap cost two repetitions. More are not saved up, so a
 * bad time excuses nothing in the calm after it.
 */
const EXCUSES_MAX = 2;
/** A longer queue of messages means that the link is down. */
const UNDER_WAY_MAX = 4_096;

type Header = Extract<NodeEvent, { type: "header" }>;

/** One direction between two nodes. */
interface Link {
  /** The messages that were sent and have not arrived, oldest first. */
  underWay: { readonly name: string; readonly answersLate: boolean }[];
  /** Whether the next message is the answer to one that came out of its order. */
  answersLate: boolean;
  /** How often the sender may still go back. */
  excuses: number;
  /** What the sender has sent as the primary of this view. */
  view: number;
  /** Entries that it has sent in a row. The last run still grows. */
  runs: { readonly first: number; last: number }[];
  /** The bytes that it has sent again since it last went back. */
  repeatedBytes: number;
}

export class WasteCheck implements NodeObserver {
  readonly #links = new Map<NodeId, Map<NodeId, Link>>();

  handleStart({ id }: ObservedHost): void {
    for (const other of this.#links.keys()) this.#excuse(id, other);
  }

  handleOutput({ id }: ObservedHost, output: Output): void {
    if (output.type !== "event") return;
    const { event } = output;
    if (event.type === "header" && event.direction === "sent") this.#handleSent(id, event);
    else if (event.type === "header") this.#handleReceived(id, event);
    // A channel without keys is a link that is down.
    else if (event.type === "rejected" || event.type === "channel") this.#excuse(id, event.peer);
  }

  handleTurn(): void {}

  handleEnd(): void {}

  #handleSent(from: NodeId, header: Header): void {
    const { peer, view, prevSeqno = 0, seqno = 0, entries, bytes } = header;
    const link = this.#link(from, peer);
    const { answersLate } = link;
    link.answersLate = false;
    if (link.underWay.push({ name: nameOf(header), answersLate }) > UNDER_WAY_MAX) link.underWay = [];
    if (entries === 0) return;
    if (view !== link.view) Object.assign(link, { view, runs: [], repeatedBytes: 0, excuses: EXCUSES_MAX });
    const fail = (why: string): never => {
      const what = `${short(from)} sends ${short(peer)} the entries ${prevSeqno + 1} to ${seqno} again`;
      throw new ViolationError("waste", `${what}, ${why}`);
    };
    const run = link.runs.at(-1);
    if (run !== undefined && prevSeqno < run.last) {
      if (link.excuses === 0) fail("although nothing was lost since it last went back");
      link.excuses -= 1;
      link.repeatedBytes = 0;
    }
    if (link.runs.some(({ first, last }) => first <= seqno && seqno <= last)) {
      if (link.repeatedBytes > REPEATED_BYTES_MAX) fail("and has repeated more than a window");
      link.repeatedBytes += bytes;
    }
    if (run?.last === prevSeqno) run.last = seqno;
    else link.runs.push({ first: prevSeqno + 1, last: seqno });
  }

  #handleReceived(to: NodeId, header: Header): void {
    const { underWay } = this.#link(header.peer, to);
    const name = nameOf(header);
    const index = underWay.findIndex((message) => message.name === name);
    const message = underWay.splice(0, index + 1).at(-1);
    // A late message misleads the primary only when its answer arrives, which may take long.
    if (message === undefined) this.#link(to, header.peer).answersLate = true;
    if (index !== 0 || message?.answersLate) this.#excuse(to, header.peer);
  }

  #excuse(a: NodeId, b: NodeId): void {
    for (const link of [this.#link(a, b), this.#link(b, a)]) link.excuses = Math.min(EXCUSES_MAX, link.excuses + 1);
  }

  #link(from: NodeId, to: NodeId): Link {
    const links = this.#links.get(from) ?? new Map<NodeId, Link>();
    this.#links.set(from, links);
    const link = links.get(to) ?? { underWay: [], answersLate: false, excuses: 0, view: 0, runs: [], repeatedBytes: 0 };
    links.set(to, link);
    return link;
  }
}

function nameOf({ kind, view, prevSeqno, seqno, commitSeqno }: Header): string {
  return `${kind} ${view} ${prevSeqno} ${seqno} ${commitSeqno}`;
}
