/** The actions that trust a node, remove it, or make it the primary (docs/spec/node.md §2). */

import type { Transaction } from "@sealane/kv";
import { type NodeId, parseAddress, type View } from "@sealane/wire";
import type { GovernanceAction } from "@sealane/wire/api";
import { conflict, overloaded, RequestError } from "../../../base/errors.js";
import { SINGLE } from "../../../base/tables.js";
import type { Action, JoinerCheck } from "../../feature.js";
import { isEndorsedFor } from "../../state/identity.js";
import { type NodeInfo, networkNodes, nodeInfos, participationOf, succession, votersIn } from "../../state/tables.js";
import type { Liveness } from "./living-majority.js";
import { assertLivingMajority } from "./living-majority.js";
import type { Endorser } from "./node-records.js";
import { assertMayAsk, endorsedCertificate, endorseFor, predecessorOf, removeNode, trustNode } from "./node-records.js";
import { assertMayBeSpare, keepAsSpare } from "./spares.js";
import type { WaitingJoiners } from "./waiting-joiners.js";

type NodeAction = Extract<GovernanceAction, { readonly nodeId: NodeId }>;

/**
 * The service keeps at most this many records of pending nodes. A member has signed a ballot for
 * such a node, but the node is not trusted yet. A new record replaces the oldest.
 */
export const PENDING_NODES_MAX = 100;

/**
 * At most this many nodes are trusted. Each further node makes every write slower, and has a
 * channel to every other node.
 */
const TRUSTED_NODES_MAX = 64;

/** What the primary knows when a ballot comes. */
export interface NodeContext extends Endorser {
  readonly timeOfDay: number;
  /** The nodes that ask to join. Most of them have no record yet. */
  readonly joiners: WaitingJoiners;
  readonly admit: JoinerCheck;
  /** The primary, and the view that it leads. */
  readonly id: NodeId;
  readonly view: View;
  readonly isSecretSettled: boolean;
  /** Whether a node of the configuration answers the primary now. */
  livenessOf(id: NodeId): Liveness;
  /** @throws RequestError while only this node holds some entries. */
  assertMayLeave(id: NodeId): void;
}

export type NodeActions = Readonly<Record<NodeAction["type"], Action<NodeAction>>>;

export function nodeActions(contextAt: (timeOfDay: number) => NodeContext): NodeActions {
  const onNode: Action<NodeAction> = {
    isInEffect: (tx, action, timeOfDay) => isInEffect(tx, action, contextAt(timeOfDay)),
    prepare: (tx, action, timeOfDay) => prepare(tx, action, contextAt(timeOfDay)),
  };
  return { "trust-node": onNode, "trust-spare": onNode, "remove-node": onNode, "transfer-primary": onNode };
}

function isInEffect(tx: Transaction, action: NodeAction, { id, suite }: NodeContext): boolean {
  if (action.type === "transfer-primary") return action.nodeId === id; // only the primary counts ballots
  const info = tx.map(nodeInfos).get(action.nodeId);
  if (action.type === "remove-node") return info?.status === "Retired";
  const certificate = endorsedCertificate(tx, action.nodeId);
  if (info?.status !== "Trusted" || certificate === undefined) return false;
  const part = participationOf(tx, action.nodeId, info);
  const isSpare = part === "spare" || part === "leaving";
  return isSpare === (action.type === "trust-spare") && isEndorsedFor(suite, certificate, action.host);
}

/** @throws RequestError `not-found`, `forbidden`, `conflict`, `overloaded`. */
function prepare(tx: Transaction, action: NodeAction, context: NodeContext): () => void {
  const info = recordOf(tx, action.nodeId, context);
  const carryOut = prepareForNode(tx, action, info, context);
  const isArrival = info.status === "Pending" && "host" in action;
  const makeWay = isArrival ? prepareArrival(tx, action.nodeId, info, context) : undefined;
  return () => {
    const before = votersIn(tx);
    makeWay?.();
    carryOut();
    assertKeepsMajority(before, votersIn(tx), context);
  };
}

/**
 * Ballots stay open for days, so only the last one can tell which nodes answer. A node that joins
 * at once answers if it asks to.
 */
function assertKeepsMajority(before: readonly NodeId[], after: readonly NodeId[], context: NodeContext): void {
  if (after.join() === before.join()) return;
  assertLivingMajority(before, after, (id) => {
    if (before.includes(id)) return context.livenessOf(id);
    return context.joiners.find(id) === undefined ? "silent" : "answers";
  });
}

/**
 * Checks a node once more that is about to be trusted.
 * @returns a function that removes the node whose place it takes, if there is one.
 */
function prepareArrival(tx: Transaction, id: NodeId, info: NodeInfo, context: NodeContext): (() => void) | undefined {
  const { admit, timeOfDay } = context;
  admit.checkBallot(tx, id, { quoteInfo: info.quote_info }, timeOfDay);
  const addresses = { nodeAddress: info.node_address, apiAddress: info.api_address };
  const old = admit.allowsReturn(tx) ? predecessorOf(tx, id, addresses) : undefined;
  if (old === undefined) return undefined;
  const liveness = context.livenessOf(old.id);
  if (liveness === "unclear") throw overloaded("The node that has these addresses has only just fallen silent.");
  if (liveness === "answers")
    throw conflict(`The node ${old.id} has the same addresses, and it answers. Stop it first.`);
  assertMayRemove(tx, old.id);
  return () => removeNode(tx, old.id, old.info);
}

function prepareForNode(tx: Transaction, action: NodeAction, info: NodeInfo, context: NodeContext): () => void {
  const { view } = context;
  const { nodeId } = action;
  switch (action.type) {
    case "trust-node":
      assertMayTrust(tx, info, action.host, context);
      if (participationOf(tx, nodeId, info) === "leaving") throw overloaded("This node is just becoming a spare.");
      if (info.status === "Trusted" && !info.spare) return () => endorseFor(tx, nodeId, info, [action.host], context);
      return () => trustNode(tx, nodeId, info, action.host, context);
    case "trust-spare":
      assertMayTrust(tx, info, action.host, context);
      assertMayBeSpare(tx, nodeId, info);
      assertMayRemove(tx, nodeId);
      return () => {
        keepAsSpare(tx, nodeId, info);
        endorseFor(tx, nodeId, info, [action.host], context);
      };
    case "remove-node":
      assertMayRemove(tx, nodeId);
      return () => {
        if (info.joined) context.assertMayLeave(nodeId);
        removeNode(tx, nodeId, info);
      };
    case "transfer-primary":
      assertMayLead(info, action.view, view);
      return () => tx.map(succession).put(SINGLE, { node: nodeId, view });
  }
}

/**
 * Returns the record of a node. If the node asks to join, this function first writes or updates its
 * record.
 * @throws RequestError `not-found` when the node has no record and does not ask to join now.
 */
function recordOf(tx: Transaction, id: NodeId, context: NodeContext): NodeInfo {
  const { joiners, admit, timeOfDay } = context;
  const infos = tx.map(nodeInfos);
  const known = infos.get(id);
  if (known !== undefined && known.status !== "Pending") return known;
  joiners.reserve(id);
  const request = joiners.find(id);
  if (request === undefined) {
    if (known !== undefined) return known;
    const what = `No node ${id} is part of the service or asks to join it`;
    throw new RequestError(
      "not-found",
      `${what}. Check the id. If the node is new, start it, then cast this ballot again.`,
    );
  }
  assertMayAsk(tx, id, request, admit);
  const asked: NodeInfo = {
    status: "Pending",
    public_key: request.publicKey,
    node_address: request.nodeAddress,
    api_address: request.apiAddress,
    ...(request.encryptionKey === undefined ? {} : { encryption_pub_key: request.encryptionKey }),
    // A record keeps its first quote, so that an auditor has one to check for each node.
    ...(known?.quote_info === undefined
      ? admit.checkBallot(tx, id, request, timeOfDay)
      : { quote_info: known.quote_info, ...(known.claims && { claims: known.claims }) }),
  };
  if (known === undefined) forgetOldestPending(tx);
  infos.put(id, asked);
  return asked;
}

/** Limits the number of pending records, because one member can sign for any number of keys. */
function forgetOldestPending(tx: Transaction): void {
  const infos = tx.map(nodeInfos);
  const pending = [...infos.entries()].filter(([, { status }]) => status === "Pending").map(([id]) => id);
  if (pending.length < PENDING_NODES_MAX) return;
  const recordedAt = (id: string): number => infos.versionOf(id)?.seqno ?? Number.POSITIVE_INFINITY;
  const [oldest] = pending.sort((a, b) => recordedAt(a) - recordedAt(b));
  if (oldest !== undefined) infos.delete(oldest);
}

function assertMayTrust(tx: Transaction, info: NodeInfo, host: string, { isSecretSettled }: NodeContext): void {
  const { status } = info;
  if (status === "Retired") {
    throw conflict(
      "This node was removed, and its id can never be trusted again. Start a new node in another directory instead.",
    );
  }
  const asked = parseAddress(info.api_address).host;
  if (host !== asked) {
    throw conflict(
      `This ballot is for the host ${host}, but clients find the node at ${asked}. Sign a ballot for that host.`,
    );
  }
  if (status === "Trusted") return;
  // A joiner keeps the secrets that it gets. So a rollback must no longer be able to undo one.
  if (!isSecretSettled) throw overloaded("The ledger secret is being changed.");
  if (networkNodes(tx, tx).filter((node) => node.status === "trusted").length >= TRUSTED_NODES_MAX) {
    throw conflict(
      `This service already has ${TRUSTED_NODES_MAX} trusted nodes, which is the maximum. Remove one first.`,
    );
  }
}

/**
 * The node must have taken part before it can lead. The ballot must name the current view, because
 * anyone who reads the ledger can send an old ballot again.
 */
function assertMayLead({ status, joined, spare }: NodeInfo, asked: View, view: View): void {
  if (status !== "Trusted" || joined !== true || spare !== undefined) {
    throw conflict("This node does not count for majorities, so it cannot lead the service. Choose another.");
  }
  if (asked !== view) {
    throw conflict(`This ballot is for view ${asked}, but the service is in view ${view}. Sign another ballot.`);
  }
}

/**
 * A node that never counted for a majority can always be removed. After the removal of another one,
 * a majority of the remaining nodes must have taken part. Otherwise the service could commit
 * nothing more, not even a repair.
 */
function assertMayRemove(tx: Transaction, id: NodeId): void {
  const members = votersIn(tx);
  if (!members.includes(id)) return;
  const left = members.filter((node) => node !== id);
  if (left.length === 0) {
    throw conflict("This is the only node of the service. Trust another one first.");
  }
  const joined = left.filter((node) => tx.map(nodeInfos).get(node)?.joined);
  if (joined.length <= left.length / 2) {
    throw conflict("Too few of the remaining nodes have taken part yet. Wait until they have, or remove them first.");
  }
}
