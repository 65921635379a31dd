/** What the host hands in to `NodeCore`. */

import type { NodeId, Seqno } from "@sealane/wire";
import type { DiskState, IssuerKeys, NetworkNode } from "@sealane/wire/api";
import type { ClientConnection, ClientRequest } from "../base/request.js";
import type { Held } from "./log/holdings.js";
import type { MajorityTime } from "./state/ledger-clock.js";

export type Input =
  /** Time has passed. Hand this in no later than the time of the last `wait` output. */
  | { readonly type: "tick" }
  /**
   * Begins one waiting call. Before each `flush`, hand this in with the current time for as long as
   * `hasWork` says so. Then the core bounds a turn by time. Otherwise it can only count calls.
   */
  | { readonly type: "work" }
  /** One turn of the host's loop is over. The core signs, sends and stores its writes together. */
  | { readonly type: "flush" }
  /** This node will stop soon. If it is the primary, it first hands its role to another node. */
  | { readonly type: "leave" }
  /** This node is about to stop. Clients that wait for a write hear that its outcome is unknown. */
  | { readonly type: "stop" }
  /**
   * The machine's clock was set. `wallMs` is the time of day, in ms since 1970. Until the first
   * `clock` input, the core takes the `nowMs` of each input as the time of day. `sleptMs` is the
   * part of the change for which the machine was suspended, if the host can tell.
   */
  | { readonly type: "clock"; readonly wallMs: number; readonly sleptMs?: number }
  /**
   * How far the machine's clock is ahead of the median of all nodes' clocks. Undefined while nobody
   * knows. Without this input, the core takes the clock for right. So a host that compares clocks
   * hands in undefined before the first `flush`. Without `majority`, the median is confirmed.
   */
  | { readonly type: "clock-compared"; readonly aheadMs: number | undefined; readonly majority?: MajorityTime }
  /** The process of another node seems to have ended (`onPeerDown` of the transport). */
  | { readonly type: "peer-down"; readonly node: NodeId }
  /** The room on the host's disk has changed. At first it is `ok`. */
  | { readonly type: "disk"; readonly state: DiskState }
  | { readonly type: "request"; readonly request: ClientRequest }
  /** The client of this request has gone away. The core may drop a read, but not a write. */
  | { readonly type: "gone"; readonly id: number }
  | SessionInput
  /** The host has carried out the `persist` output with this token, and all outputs before it. */
  | { readonly type: "persisted"; readonly token: number }
  /** The host has carried out a `bind` output for these formats. */
  | { readonly type: "bound"; readonly formats: number }
  /** The host has fetched the keys with which an issuer signs tokens. It does so regularly. */
  | { readonly type: "issuer-keys"; readonly issuer: string; readonly keys: IssuerKeys }
  /** A fetch has ended, and its keys were handed in. If it has failed, `problem` says why. */
  | { readonly type: "issuer-fetched"; readonly issuer: string; readonly problem?: string | undefined }
  /** The answer to an `ask-keeper` output: JSON, or a sentence that says what has failed. */
  | { readonly type: "keeper-answered"; readonly id: number; readonly answer: object | string }
  /**
   * One node's answer to an `inquire` output: the `nodes` of its `GET /node/network`. `from` is the
   * id of the node whose key TLS has proven, if the host knows it.
   */
  | { readonly type: "network"; readonly from?: NodeId | undefined; readonly nodes: readonly NetworkNode[] }
  /** Another node's answer to `POST /node/moved`. */
  | { readonly type: "moved"; readonly nodes: readonly Pick<NetworkNode, "id" | "nodeAddress">[] }
  /**
   * The host has carried out the last `snapshot-piece` or `snapshot-committed` output for this
   * snapshot. If that failed, the host has removed the file, and `failure` says why.
   */
  | { readonly type: "snapshot-stored"; readonly seqno: Seqno; readonly failure?: string }
  /**
   * The answer to the `read` output with this id: consecutive entries. The host returns fewer than
   * requested if they are too large or if it cannot read them.
   */
  | {
      readonly type: "entries";
      readonly id: number;
      readonly entries: readonly Uint8Array[];
      /** The first entry that the files hold. */
      readonly firstHeld?: Seqno;
      /** @internal The node's own file with the first of the entries. */
      readonly file?: string | undefined;
      /** Why an archive or a node could not be read. A source that lacks the entry has none. */
      readonly problem?: string | undefined;
    }
  /**
   * Which entries the host has. Hand it in at the start, and when that changes. Without this input,
   * the node reads only its own files, fetches no older entries, and tells nobody what it holds.
   */
  | ({ readonly type: "held" } & Held)
  /** The host has carried out a `fetch-past` output. */
  | { readonly type: "past-fetched"; readonly hasWorked: boolean }
  /**
   * The host has found a damaged file. With `isOfState`, it needs that one to build the state, so
   * the node tries once to take a new snapshot.
   */
  | { readonly type: "files-damaged"; readonly isOfState: boolean }
  /** The host has found no snapshot for a `skip-ahead` output, so this core continues. */
  | { readonly type: "snapshot-missed" };

/** The host chooses the number of a session, and never uses it again. */
export type SessionInput =
  | { readonly type: "session-opened"; readonly session: number; readonly caller: ClientConnection }
  | { readonly type: "session-message"; readonly session: number; readonly message: Uint8Array }
  /** The client does not read what the node sends, or reads again. Meanwhile its replies wait. */
  | { readonly type: "session-blocked"; readonly session: number; readonly isBlocked: boolean }
  | { readonly type: "session-closed"; readonly session: number };
