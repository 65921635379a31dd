/** The actions that trust a node, remove it, or make it the primary (docs/spec/node.md §2). */
import type { Transaction } from "@sealane/kv";
import { type NodeId, parseAddress, type View } from "@sealane/wire";
import type { GovernanceAction, NetworkNode } from "@sealane/wire/api";
import { conflict, overloaded, RequestError } from "../../../base/errors.js";
import {
  configuration,
  type NodeInfo,
  networkNodes,
  nodeInfos,
  placeOf,
  SINGLE,
  succession,
} from "../../state/tables.js";
import { evidenceOf } from "../attestation/joiner-quotes.js";
import type { BallotContext } from "../governance/ballot-context.js";
import type { SecretsState } from "../governance/rotate-ledger-secret.js";
import { assertLivingMajority } from "./living-majority.js";
import { assertMayAsk, endorseFor, predecessorOf, removeNode, trustNode } from "./node-records.js";
import { assertMayBeSpare, keepAsSpare } from "./spares.js";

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

/**
 * Checks that an action is possible now.
 * @returns a function that carries it out. Call it through `keepingMajority`.
 * @throws RequestError `not-found`, `forbidden`, `conflict`, `overloaded`.
 */
export function prepareNodeAction(tx: Transaction, action: NodeAction, context: BallotContext): () => void {
  const info = recordOf(tx, action.nodeId, context);
  const carryOut = prepareForNode(tx, action, info, context);
  if (info.status !== "Pending" || !("host" in action)) return carryOut;
  const makeWay = prepareArrival(tx, action.nodeId, info, context);
  return () => {
    makeWay();
    carryOut();
  };
}

/**
 * Carries an action out, and checks the configuration that results. Ballots stay open for days, so
 * only the last one can tell which nodes answer. A node that joins at once answers if it asks to.
 */
export function keepingMajority(tx: Transaction, carryOut: () => void, { livenessOf, joiners }: BallotContext): void {
  const configured = (): readonly NodeId[] => tx.map(configuration).get(SINGLE)?.nodes ?? [];
  const before = configured();
  carryOut();
  const after = configured();
  if (after.join() === before.join()) return;
  assertLivingMajority(before, after, (id) => {
    if (before.includes(id)) return livenessOf(id);
    return joiners.find(id) === undefined ? "silent" : "answers";
  });
}

/**
 * Checks the quote of a node that is about to be trusted, in an attested service.
 * @returns a function that removes the node whose place it takes, if there is one.
 */
function prepareArrival(tx: Transaction, id: NodeId, info: NodeInfo, context: BallotContext): () => void {
  evidenceOf(tx, id, { quoteInfo: info.quote_info }, context);
  const addresses = { nodeAddress: info.node_address, apiAddress: info.api_address };
  const old = predecessorOf(tx, id, addresses);
  if (old === undefined) return () => {};
  const liveness = context.livenessOf(old.id);
  if (liveness === "unclear") throw overloaded("The node that has these addresses has only just fallen silent.");
  if (liveness === "answers")
    throw conflict(`The node ${old.id} has the same addresses, and it answers. Stop it first.`);
  assertMayRemove(tx, old.id);
  return () => removeNode(tx, old.id, old.info);
}

function prepareForNode(tx: Transaction, action: NodeAction, info: NodeInfo, context: BallotContext): () => void {
  const { secrets, view } = context;
  const { nodeId } = action;
  switch (action.type) {
    case "trust-node":
      assertMayTrust(tx, info, action.host, secrets);
      if (placeOf(tx, nodeId, info) === "leaving") throw overloaded("This node is just becoming a spare.");
      if (info.status === "Trusted" && !info.spare) return () => endorseFor(tx, nodeId, info, [action.host], context);
      return () => trustNode(tx, nodeId, info, action.host, context);
    case "trust-spare":
      assertMayTrust(tx, info, action.host, secrets);
      assertMayBeSpare(tx, nodeId, info);
      assertMayRemove(tx, nodeId);
      return () => {
        keepAsSpare(tx, nodeId, info);
        endorseFor(tx, nodeId, info, [action.host], context);
      };
    case "remove-node":
      assertMayRemove(tx, nodeId);
      return () => removeNode(tx, nodeId, info);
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
function recordOf(tx: Transaction, id: NodeId, context: BallotContext): NodeInfo {
  const { joiners } = context;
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
  assertMayAsk(tx, id, request);
  const asked: NodeInfo = {
    status: "Pending",
    public_key: request.publicKey,
    node_address: request.nodeAddress,
    api_address: request.apiAddress,
    ...(request.encryptionKey === undefined ? {} : { encryption_pub_key: request.encryptionKey }),
    // A record keeps its first quote, so that an auditor has one to check for each node.
    ...(known?.quote_info === undefined
      ? evidenceOf(tx, id, request, context)
      : { quote_info: known.quote_info, claims: known.claims }),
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

function assertMayTrust(tx: Transaction, info: NodeInfo, host: string, secrets: SecretsState): void {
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
  if (!secrets.isSettled) {
    throw overloaded("The ledger secret is being changed.");
  }
  if (trustedNodes(tx).length >= TRUSTED_NODES_MAX) {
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
  const members = tx.map(configuration).get(SINGLE)?.nodes ?? [];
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

function trustedNodes(tx: Transaction): NetworkNode[] {
  return networkNodes(tx, tx).filter(({ status }) => status === "trusted");
}
