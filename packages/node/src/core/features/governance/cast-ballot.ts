/**
 * Members decide with signed ballots who belongs to the service. The primary counts the ballots.
 * The transaction that records the deciding ballot also carries out the action (docs/spec/node.md
 * §2).
 */
import type { QuoteVerifier } from "@sealane/attestation/policy";
import { type PublicKey, spkiHash } from "@sealane/crypto";
import type { Transaction } from "@sealane/kv";
import { fromBase64, type NodeId, parseAddress, type Seqno, type View } from "@sealane/wire";
import {
  actionName,
  type Ballot,
  type BallotAnswer,
  ballotBytes,
  consortiumAfter,
  type GovernanceAction,
  type NetworkNode,
} from "@sealane/wire/api";
import { assertMayPut, assertMayVoteOn, putUser, removeUser, userWith } from "../../../app/users.js";
import { conflict, overloaded, RequestError } from "../../../base/errors.js";
import { isEndorsedFor, readMember } from "../../state/identity.js";
import {
  ballots,
  configuration,
  formerServices,
  memberCertificates,
  type NodeInfo,
  networkNodes,
  nodeInfos,
  placeOf,
  SINGLE,
  succession,
} from "../../state/tables.js";
import { evidenceOf } from "../attestation/joiner-quotes.js";
import { isRuleInEffect, prepareRule } from "../attestation/rules.js";
import { assertLivingMajority, type Liveness } from "../membership/living-majority.js";
import {
  assertMayAsk,
  type Endorser,
  endorsedCertificate,
  endorseFor,
  predecessorOf,
  removeNode,
  trustNode,
} from "../membership/node-records.js";
import { assertMayBeSpare, keepAsSpare } from "../membership/spares.js";
import type { WaitingJoiners } from "../membership/waiting-joiners.js";
import { assertIsTimely, countVotes, forgottenUntil, makeRoomFor, withBallot } from "./ballots.js";
import { consortiumIn, isMemberActionDone, memberIdOf, prepareMemberAction } from "./members.js";
import { assertMayRotate, rotateLedgerSecret, type SecretsState } from "./rotate-ledger-secret.js";
import { assertMayRotateService, rotateServiceKey } from "./rotate-service-key.js";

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

/** What the primary needs to count a ballot. */
export interface BallotContext extends Endorser {
  /** The time of day, by the primary's clock. */
  readonly nowMs: number;
  readonly secrets: SecretsState;
  /** The last entry of the log. */
  readonly lastSeqno: Seqno;
  /** The nodes that ask to join. Most of them have no record yet. */
  readonly joiners: Pick<WaitingJoiners, "find" | "reserve">;
  /** The primary, and the view that it leads. */
  readonly id: NodeId;
  readonly view: View;
  /** Whether a node of the configuration answers the primary now. */
  livenessOf(id: NodeId): Liveness;
  /** Given in an attested service. */
  readonly verifyQuote?: QuoteVerifier | undefined;
}

/**
 * Counts a member's signed ballot, or withdraws one. Once more than half of the members want an
 * action, the same transaction carries it out.
 *
 * If the action changes the members, more than half of the new members must want it too. So those
 * who have decided can always decide again, and a mistake in a new member's key locks nobody out.
 * @returns `accepted` when the action is carried out, now or earlier.
 * @throws RequestError `forbidden` when no member has signed the ballot; `not-found` when the node
 * is unknown; `conflict` when the ballot has expired, the action is impossible, or it is too late
 * to withdraw; `overloaded` when the action will be possible again soon.
 */
export function castBallot(tx: Transaction, ballot: Ballot, context: BallotContext): BallotAnswer["status"] {
  const { service, suite, nowMs } = context;
  const { action, withdrawn } = ballot;
  const voter = voterOf(tx, ballot, context);
  // A client may repeat the ballot that changed the service key. It names the identity until then.
  const serviceId = action.type === "rotate-service-key" ? action.current : service.id;
  if (voter === undefined || !suite.verify(voter, ballotBytes(serviceId, ballot), fromBase64(ballot.signature))) {
    throw new RequestError(
      "forbidden",
      "No member of this service's consortium has signed this ballot. Sign it with a member's key.",
    );
  }
  assertIsTimely(ballot, nowMs);
  if ("userId" in action) assertMayVoteOn(tx, action.userId, "user" in action ? action.user.roles : []);
  const isDone = isInEffect(tx, action, context);
  if (withdrawn && isDone) throw conflict("This action was carried out already, so this ballot cannot be withdrawn.");
  const carryOut = withdrawn || isDone ? undefined : prepare(tx, action, context);

  const name = actionName(action);
  const before = tx.map(ballots).get(name);
  const forgottenMs = forgottenUntil(tx, ballot.memberId, nowMs);
  const record = withBallot(before, ballot, { isDone, nowMs, forgottenMs });
  const now = consortiumIn(tx);
  const after = consortiumAfter(now, action, (publicKey) => memberIdOf(suite, publicKey));
  const isWanted = [now, after].every(({ members }) => countVotes(record, members, nowMs) > members.size / 2);
  const isAccepted = isDone || (record === before ? record.accepted : isWanted);
  if (record !== before) {
    tx.map(ballots).put(name, { ...record, accepted: isAccepted });
    if (isAccepted && carryOut !== undefined) keepingMajority(tx, carryOut, context);
    if (tx.map(memberCertificates).has(ballot.memberId)) makeRoomFor(tx, ballot.memberId, name, nowMs);
  }
  if (withdrawn) return "withdrawn";
  return isAccepted ? "accepted" : "open";
}

/**
 * Carries out an action that members have allowed in advance, with all checks of a ballot.
 * @throws RequestError as `castBallot`.
 */
export function carryOutNow(tx: Transaction, action: GovernanceAction, context: BallotContext): void {
  keepingMajority(tx, prepare(tx, action, context), context);
}

/**
 * Carries an action out, and checks the configuration that results. Ballots stay open for days, so
 * only the last one can tell which nodes answer. A node that joins at once answers if it asks to.
 */
function keepingMajority(tx: Transaction, carryOut: () => void, { livenessOf, joiners }: BallotContext): void {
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
 * Returns the key that must have signed a ballot. Somebody whom the action makes a member may sign
 * too, while a member wants it and it is not decided. Others must not be able to write anything to
 * the ledger.
 * @returns undefined when this voter has no say.
 */
function voterOf(
  tx: Transaction,
  { memberId, action }: Ballot,
  { suite, nowMs }: BallotContext,
): PublicKey | undefined {
  const certificate = tx.map(memberCertificates).get(memberId);
  if (certificate !== undefined) return readMember(suite, certificate).publicKey;
  const record = tx.map(ballots).get(actionName(action));
  if (action.type !== "add-member" || record === undefined || record.accepted) return undefined;
  if (countVotes(record, consortiumIn(tx).members, nowMs) === 0) return undefined;
  const publicKey = suite.importPublicKey(fromBase64(action.publicKey));
  return spkiHash(suite, publicKey.spki) === memberId ? publicKey : undefined;
}

/** Whether the action has already taken effect. */
function isInEffect(tx: Transaction, action: GovernanceAction, { id, secrets, suite }: BallotContext): boolean {
  switch (action.type) {
    case "trust-node":
    case "trust-spare": {
      const certificate = endorsedCertificate(tx, action.nodeId);
      const info = tx.map(nodeInfos).get(action.nodeId);
      if (info?.status !== "Trusted" || certificate === undefined) return false;
      const place = placeOf(tx, action.nodeId, info);
      const isSpare = place === "spare" || place === "leaving";
      return isSpare === (action.type === "trust-spare") && isEndorsedFor(suite, certificate, action.host);
    }
    case "remove-node":
      return tx.map(nodeInfos).get(action.nodeId)?.status === "Retired";
    case "rotate-ledger-secret":
      return action.current < secrets.current.from;
    case "rotate-service-key":
      return tx.map(formerServices).has(action.current);
    case "transfer-primary":
      return action.nodeId === id; // the primary counts, so this node is the primary
    case "set-user":
      return JSON.stringify(userWith(tx, action.userId)) === JSON.stringify(action.user);
    case "remove-user":
      return userWith(tx, action.userId) === undefined;
    case "allow":
    case "disallow":
      return isRuleInEffect(tx, action);
    default:
      return isMemberActionDone(tx, action, suite);
  }
}

/**
 * Checks that an action is possible now.
 * @returns a function that carries it out.
 * @throws RequestError `not-found`, `conflict`, `overloaded`.
 */
function prepare(tx: Transaction, action: GovernanceAction, context: BallotContext): () => void {
  const { secrets, suite } = context;
  if (action.type === "rotate-ledger-secret") {
    assertMayRotate(tx, action.current, secrets);
    return () => rotateLedgerSecret(tx, suite, secrets);
  }
  if (action.type === "rotate-service-key") {
    assertMayRotateService(tx, action.current, context);
    return () => rotateServiceKey(tx, context);
  }
  if (action.type === "set-user") {
    assertMayPut(tx, action.userId, action.user);
    return () => putUser(tx, action.userId, action.user);
  }
  if (action.type === "remove-user") return () => removeUser(tx, action.userId);
  if ("rule" in action) return prepareRule(tx, action);
  if (!("nodeId" in action)) return prepareMemberAction(tx, action, context);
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

function prepareForNode(
  tx: Transaction,
  action: Extract<GovernanceAction, { readonly nodeId: NodeId }>,
  info: NodeInfo,
  context: BallotContext,
): () => void {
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
