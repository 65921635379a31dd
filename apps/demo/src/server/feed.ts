/** The messages between the server and the page. Both import this file. */
import type { PlacedEntry, ShownMap } from "@sealane/ledger";

export type ProcessState = "starting" | "up" | "stopping" | "down";
export type Phase = "pending" | "joining" | "active" | "spare" | "retiring" | "retired" | "stopping" | "unknown";
export type Role = "primary" | "backup" | "candidate" | "none";

/** One directed channel: what a node knows about its keys for node `to`. */
export interface ChannelView {
  readonly to: number;
  readonly state: "INACTIVE" | "INITIATED" | "WAITING_FOR_FINAL" | "ESTABLISHED";
  /** Whether keys are in use. */
  readonly open: boolean;
}

export interface NodeView {
  readonly index: number;
  readonly process: ProcessState;
  readonly pid: number | null;
  /** 64 hex digits. Null until the node has reported for the first time. */
  readonly id: string | null;
  readonly phase: Phase;
  /** Whether members have trusted it, so that it counts for the majority. */
  readonly isVoter: boolean;
  readonly role: Role;
  readonly view: number;
  /** What the node last reported, even if it is down now. */
  readonly lastSeqno: number;
  /** The last committed transaction, `view.seqno`, from the same report. */
  readonly committed: string;
  readonly channels: readonly ChannelView[];
  readonly apiUrl: string;
  readonly dataDir: string;
  /** Why the process ended by itself, in one sentence. */
  readonly fault: string | null;
  /** What has become of the file that the visitor has damaged last, in one sentence. */
  readonly damage: { readonly isRepaired: boolean; readonly text: string } | null;
}

/** Whether a node runs and takes part in the service. */
export function isUp({ process, phase }: NodeView): boolean {
  return process === "up" && phase === "active";
}

export function nodeName(index: number): string {
  return `Node ${index}`;
}

export interface LinkView {
  readonly a: number;
  readonly b: number;
  readonly cut: boolean;
}

/** Names two nodes, in whichever order they come. */
export function pairName({ a, b }: Omit<LinkView, "cut">): string {
  return `${Math.min(a, b)}-${Math.max(a, b)}`;
}

/** Whether the service can commit writes. */
export interface HealthView {
  readonly state: "good" | "busy" | "bad";
  /** One line without a full stop. */
  readonly text: string;
  /** What that means, and what to do. One or two sentences. */
  readonly detail: string;
  /** Since when the state is this one, in ms since 1970. */
  readonly sinceMs: number;
  /** A button that helps. */
  readonly remedy: Remedy | null;
}

export type Remedy =
  | { readonly type: "restart"; readonly node: number }
  | { readonly type: "heal"; readonly a: number; readonly b: number };

export interface ClusterView {
  readonly nodes: readonly NodeView[];
  readonly links: readonly LinkView[];
  readonly health: HealthView;
  /** The service certificate, for commands in a terminal. */
  readonly certificateFile: string;
}

/** What protects some bytes on the way between two nodes. */
export type Protection =
  /** Anyone can read and change them. The receiver believes nothing in them. */
  | "open"
  /** Anyone can read them, and the receiver notices every change. */
  | "authenticated"
  /** Only the receiver can read them, and it notices every change. */
  | "encrypted";

/** Neighbouring bytes of a message. */
export interface PartView {
  readonly name: string;
  /** What the bytes say, for people. */
  readonly value: string;
  readonly protection: Protection;
  /** Null if the demo does not see them, because they are inside TLS. */
  readonly bytes: number | null;
  /** The first of these bytes. */
  readonly hex: string;
}

/** The messages with which two nodes meet, in the order of the protocol. */
export const STEP_KINDS = [
  "join-request",
  "ballot",
  "join-answer",
  "init",
  "response",
  "final",
  "confirm",
  "entries",
  "acknowledgement",
  "calls",
  "replies",
] as const;
export type StepKind = (typeof STEP_KINDS)[number];

/** A message that two nodes have exchanged. */
export interface StepView {
  readonly kind: StepKind;
  /** Null for a member, who is not a node. */
  readonly from: number | null;
  readonly to: number;
  readonly atMs: number;
  readonly parts: readonly PartView[];
}

/** How two nodes came to talk to each other: the latest exchange of keys, and what followed. */
export interface MeetingView {
  readonly a: number;
  readonly b: number;
  /** Grows with each exchange of keys. */
  readonly number: number;
  /** In the order of the protocol. */
  readonly steps: readonly StepView[];
}

export type ExchangeGroup =
  "exchange" | "header" | "forwarded" | "rejected" | "channel" | "role" | "joining" | "repair";

/** One row of the list of messages. */
export interface ExchangeRow {
  /** Counts all rows since the demo started. */
  readonly number: number;
  /** Milliseconds since 1970, by the clock of the node that saw it. */
  readonly atMs: number;
  /** The node that saw it. */
  readonly node: number;
  readonly peer: number | null;
  readonly direction: "sent" | "received" | "local";
  readonly group: ExchangeGroup;
  /** The name of the message or event: `append-entries`, `init`, `command`. */
  readonly what: string;
  readonly detail: string;
  readonly bytes: number | null;
}

export type NodeTxStatus = "unknown" | "pending" | "committed" | "invalid" | "unreachable";

/** A write from the page. `statuses` still changes after the commit, until all nodes have it. */
export interface WriteView {
  readonly number: number;
  readonly key: string;
  readonly value: string;
  readonly via: number;
  readonly startedAtMs: number;
  /** Null until the node has answered. */
  readonly txId: string | null;
  readonly state: "sending" | "pending" | "committed" | "failed";
  readonly statuses: readonly { readonly node: number; readonly status: NodeTxStatus }[];
  /** The time from the click to the commit or to the failure. */
  readonly elapsedMs: number | null;
  /** One sentence. Null unless the write failed. */
  readonly error: string | null;
}

/** The messages of the event stream, by event name. */
export interface FeedMessages {
  readonly cluster: ClusterView;
  readonly rows: {
    readonly rows: readonly ExchangeRow[];
    /** How many rows were left out because there were too many. */
    readonly dropped: number;
  };
  readonly write: WriteView;
  readonly meeting: MeetingView;
}

/**
 * `rekey` restarts a node, so that it loses its keys, and then writes a record through it. `damage`
 * changes one bit in its ledger, and ends when the node has repaired that.
 */
export const ACTIONS = ["stop", "kill", "restart", "remove", "rekey", "damage"] as const;
export type NodeAction = (typeof ACTIONS)[number];

export const ATTACKS = ["replay", "sender", "certificate", "flip", "init", "ledger", "stranger", "disk"] as const;
export type AttackName = (typeof ATTACKS)[number];

/** How the service refused an attack. */
export interface AttackView {
  readonly attack: AttackName;
  /** The node that refused. With `by`, the node whose ledger was refused. */
  readonly node: number;
  readonly by?: "witness";
  /** The code in the node's log, or the line in that of the witness. */
  readonly code: string;
  /** What was sent or changed. One or two sentences. */
  readonly done: string;
  /** Why it was refused. One or two sentences. */
  readonly reason: string;
}

/** The proof of one write. */
export interface ProofView {
  /** The fragment of a link, with the whole proof. */
  readonly link: string;
  /** PEM. */
  readonly serviceCertificate: string;
}

/** What the network saw of one entry. */
export interface WireView {
  readonly from: number;
  readonly to: number;
  readonly parts: readonly PartView[];
  /** All bytes that passed between the nodes since the start. */
  readonly totalBytes: number;
  /** How often the searched text is in the newest messages. */
  readonly found: number;
}

/** Entries in one answer. */
export const PAGE_ENTRIES_MAX = 100;

/** Entries from a node's files, in order. There may be fewer than the page asked for. */
export interface LedgerPageView {
  /** `bytes` is the whole entry in base64. */
  readonly entries: readonly (Pick<PlacedEntry, "file" | "offset"> & Readonly<{ seqno: number; bytes: string }>)[];
}

/** The decrypted private part of one entry. */
export interface OpenedEntryView {
  readonly maps: readonly ShownMap[];
}

/** A receipt as JSON text, and the certificate that verifies it in PEM. */
export interface ReceiptView {
  readonly receipt: string;
  readonly serviceCertificate: string;
}

/** The answer to a button that did not work: one sentence. */
export interface ActionError {
  readonly error: string;
}
