/**
 * Says who may ask a node for what. There is one row for each route of the node's API, and one for
 * each kind of message between nodes. The node finds its routes in these tables, so it serves
 * nothing that has no row. `docs/threat-model.md` says what this means for each attacker.
 * `test/rights.long.test.ts` tries every request with every key that a thief may hold.
 */
import type { HandshakeMessage } from "@sealane/wire/channel";
import type { ConsensusMessage, ForwardedHeader } from "@sealane/wire/messages";

/** Who may send a request, and how the node checks it. */
export type Sender =
  /** Anyone who reaches the port. */
  | "anybody"
  /**
   * Anyone whom the application lets look into the service (`inspect` in `defineApp`). Members and
   * trusted nodes always may. TLS proves their keys, and a member may show a pass instead.
   */
  | "inspector"
  /** A node for which members have signed. Anyone, if the application lets everyone inspect. */
  | "recorded"
  /** Anyone whom the application accepts. Its handlers decide. */
  | "user"
  /** A program that has an embedded ledger open. If the node has ports, only a keeper. */
  | "owner"
  /** A member of the consortium. The signature in the body proves it. */
  | "member"
  /** A node that asks to join, for itself only. TLS proves its key. */
  | "joiner"
  /** A trusted node, for itself only. TLS or the node's channel proves its key. */
  | "node";

/**
 * How a request reaches the node that carries it out:
 * - directly from the `client`, over HTTPS or a session,
 * - by the port for `web` pages, where only headers can prove who the client is,
 * - `forwarded` by a backup. A backup cannot prove who its client is, so a forwarded request does
 *   not name the client (docs/design.md#callers-and-rights).
 */
export type Way = "client" | "web" | "forwarded";

/**
 * The most that a request can cost a node before its sender has proven anything. Each step includes
 * the ones before it: an answer from `memory`, the check of a `signature`, a read from `files`, an
 * `entry` in the ledger. A token or a member's pass adds the check of its signature.
 */
export type Cost = "memory" | "signature" | "files" | "entry";

export interface Right {
  readonly sender: Sender;
  readonly ways: readonly Way[];
  readonly cost: Cost;
}

/**
 * The question of a browser whether a page may send a request (`OPTIONS`), to any path. Only the
 * port for web pages answers it.
 */
export const PREFLIGHT = { sender: "anybody", ways: ["web"], cost: "memory" } as const satisfies Right;

/**
 * Routes that the host answers. It asks the core who may have a snapshot. Sessions do not have
 * these routes.
 */
export const HOST_ROUTES = {
  "GET /health": { sender: "anybody", ways: ["client", "web"], cost: "memory" },
  /** Opens a session. Each call on it needs the right to its own route. */
  "GET /node/session": { sender: "anybody", ways: ["client", "web"], cost: "memory" },
  "GET /node/snapshot": { sender: "recorded", ways: ["client"], cost: "files" },
  "GET /node/snapshot/:name": { sender: "recorded", ways: ["client"], cost: "files" },
  /** A node that lacks old entries reads them at another one, and fetches their chunks. */
  "GET /node/entries/:seqno": { sender: "node", ways: ["client"], cost: "memory" },
  "GET /node/chunk/:seqno": { sender: "node", ways: ["client"], cost: "memory" },
  /** An attested node that recovers its service shows its quote, and takes the members' shares. */
  "GET /node/recovery": { sender: "anybody", ways: ["client"], cost: "memory" },
  "GET /node/recovery/ledger": { sender: "anybody", ways: ["client"], cost: "memory" },
  "GET /node/recovery/roots/:seqno": { sender: "anybody", ways: ["client"], cost: "memory" },
  "POST /node/recovery/shares": { sender: "member", ways: ["client"], cost: "signature" },
} as const satisfies Record<string, Right>;

/** Routes that the core answers for every application. */
export const SERVICE_ROUTES = {
  "GET /node/state": { sender: "inspector", ways: ["client", "web"], cost: "memory" },
  "GET /node/network": { sender: "inspector", ways: ["client", "web"], cost: "memory" },
  "GET /node/past": { sender: "inspector", ways: ["client", "web"], cost: "memory" },
  "GET /node/time": { sender: "inspector", ways: ["client", "web"], cost: "memory" },
  "GET /tx": { sender: "inspector", ways: ["client", "web"], cost: "files" },
  /** Each call in it needs the right of its own endpoint. */
  "POST /tx": { sender: "user", ways: ["client", "web", "forwarded"], cost: "memory" },
  "GET /tx/:txId": { sender: "anybody", ways: ["client", "web"], cost: "memory" },
  "GET /tx/:txId/receipt": { sender: "anybody", ways: ["client", "web"], cost: "files" },
  "GET /tx/:txId/consistency": { sender: "anybody", ways: ["client", "web"], cost: "files" },
  "GET /node/root": { sender: "anybody", ways: ["client", "web"], cost: "files" },
  "GET /node/identities": { sender: "anybody", ways: ["client", "web"], cost: "files" },
  "GET /tx/:txId/entry": { sender: "inspector", ways: ["client", "web"], cost: "files" },
  /** A private map also needs the application's consent (`browse` in `defineApp`). */
  "GET /node/maps": { sender: "inspector", ways: ["client", "web"], cost: "memory" },
  "GET /node/maps/:map": { sender: "inspector", ways: ["client", "web"], cost: "files" },
  "GET /node/maps/:map/history": { sender: "inspector", ways: ["client", "web"], cost: "files" },
  "GET /node/maps/:map/changes": { sender: "inspector", ways: ["client", "web"], cost: "files" },
  /** The key, the checkpoint and the time stamps of a folder's log, as its ledger keeps them. */
  "GET /node/log": { sender: "owner", ways: ["client"], cost: "memory" },
  "POST /node/log": { sender: "owner", ways: ["client", "forwarded"], cost: "memory" },
  /**
   * The log that the nodes publish, and their backup. The keeper of the primary answers. A round
   * ends with an entry, so only `sealane/log` has a keeper, where every caller has a key.
   */
  "GET /node/checkpoints": { sender: "inspector", ways: ["client", "forwarded"], cost: "memory" },
  "GET /node/checkpoints/file": { sender: "inspector", ways: ["client", "forwarded"], cost: "files" },
  "GET /node/checkpoints/round": { sender: "inspector", ways: ["client", "forwarded"], cost: "files" },
  "GET /node/backup": { sender: "inspector", ways: ["client", "forwarded"], cost: "files" },
  "GET /openapi.json": { sender: "inspector", ways: ["client", "web"], cost: "memory" },
  "GET /node/quotes": { sender: "anybody", ways: ["client", "web"], cost: "memory" },
  "GET /node/quotes/self": { sender: "anybody", ways: ["client", "web"], cost: "memory" },
  /** Only an attested service checks signatures here: those of the joiner's quote. */
  "POST /node/join": { sender: "joiner", ways: ["client"], cost: "signature" },
  "PUT /node/addresses": { sender: "node", ways: ["client", "forwarded"], cost: "memory" },
  /** A node that has moved tells any other node, which answers where it and others are now. */
  "POST /node/moved": { sender: "node", ways: ["client"], cost: "memory" },
  /** Every node tells the primary again and again which release it runs. */
  "PUT /node/release": { sender: "node", ways: ["forwarded"], cost: "memory" },
  /** Every node tells the primary which entries it holds, and learns what the others hold. */
  "PUT /node/past": { sender: "node", ways: ["forwarded"], cost: "memory" },
  /** A node asks the primary to record the statement of a proof, an export or a state. */
  "PUT /node/statement": { sender: "node", ways: ["forwarded"], cost: "memory" },
  /** A backup tells the primary for how long it refuses votes, so that a lease can rest on that. */
  "PUT /node/promise": { sender: "node", ways: ["forwarded"], cost: "memory" },
  /** A backup has met a token with an unknown key, and asks the primary to fetch the keys. */
  "PUT /node/issuer": { sender: "node", ways: ["forwarded"], cost: "memory" },
  /** A backup asks the primary for its last committed transaction, to answer linearizable reads. */
  "GET /node/commit": { sender: "node", ways: ["forwarded"], cost: "memory" },
  "GET /node/upgrade": { sender: "inspector", ways: ["client", "web", "forwarded"], cost: "memory" },
  "GET /governance": { sender: "inspector", ways: ["client", "web", "forwarded"], cost: "memory" },
  "GET /governance/members": { sender: "inspector", ways: ["client", "web", "forwarded"], cost: "memory" },
  "GET /governance/users": { sender: "inspector", ways: ["client", "web", "forwarded"], cost: "memory" },
  "GET /governance/attestation": { sender: "inspector", ways: ["client", "web", "forwarded"], cost: "memory" },
  "GET /governance/remedies": { sender: "inspector", ways: ["client", "web", "forwarded"], cost: "memory" },
  "POST /governance/ballots": { sender: "member", ways: ["client", "forwarded"], cost: "signature" },
} as const satisfies Record<string, Right>;

/**
 * The endpoints of an application, by their kind in `defineApp`. For a read, the primary also asks
 * the other nodes whether it still leads. All reads that wait share this question
 * (docs/spec/consensus.md §7.6).
 */
export const ENDPOINTS = {
  read: { sender: "user", ways: ["client", "web", "forwarded"], cost: "memory" },
  write: { sender: "user", ways: ["client", "web", "forwarded"], cost: "entry" },
  /** Pages, past values and proofs. The endpoint's one rule decides about all of them. */
  history: { sender: "user", ways: ["client", "web"], cost: "files" },
} as const satisfies Record<string, Right>;

/**
 * What another node is to this one. A `trusted` node is in the service's records. An `unrecorded`
 * one may be missing there because this node is behind (docs/spec/node.md §1.1). A `removed` one
 * was removed a moment ago. Any other node has no channel, and its messages are dropped unopened.
 */
export type PeerStanding = "trusted" | "unrecorded" | "removed";

const ANY_PEER: readonly PeerStanding[] = ["trusted", "unrecorded", "removed"];
const NOT_REMOVED: readonly PeerStanding[] = ["trusted", "unrecorded"];

/**
 * The messages between nodes, by frame type, and the peers that may send them. To read a message of
 * the key exchange, a node must check a signature. The channel limits how often it does that. All
 * other messages must first pass the channel's tag, which is cheap to check.
 */
export const MESSAGES = {
  channel: { init: ANY_PEER, response: ANY_PEER, final: ANY_PEER, confirm: ANY_PEER },
  consensus: {
    "append-entries": NOT_REMOVED,
    "append-entries-response": NOT_REMOVED,
    "request-vote": NOT_REMOVED,
    "request-vote-response": NOT_REMOVED,
    "propose-request-vote": NOT_REMOVED,
  },
  forwarded: {
    /**
     * Clients' requests. On routes for nodes they have the rights of the node that sent them. On
     * all other routes they have the rights of an anonymous client.
     */
    calls: ["trusted"],
    /** A reply counts only from the node that received its call. */
    replies: NOT_REMOVED,
  },
} as const satisfies {
  readonly channel: Record<HandshakeMessage["kind"], readonly PeerStanding[]>;
  readonly consensus: Record<ConsensusMessage["type"], readonly PeerStanding[]>;
  readonly forwarded: Record<ForwardedHeader["type"], readonly PeerStanding[]>;
};
