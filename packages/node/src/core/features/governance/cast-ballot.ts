/**
 * Members decide with signed ballots who belongs to the service. The primary counts the ballots.
 * The transaction that records the deciding ballot also carries out the action (docs/spec/node.md
 * §2).
 */
import { type PublicKey, spkiHash } from "@sealane/crypto";
import type { Transaction } from "@sealane/kv";
import { fromBase64 } from "@sealane/wire";
import {
  actionName,
  type Ballot,
  type BallotAnswer,
  ballotBytes,
  consortiumAfter,
  type GovernanceAction,
} from "@sealane/wire/api";
import { assertMayPut, assertMayVoteOn, putUser, removeUser, userWith } from "../../../app/users.js";
import { conflict, RequestError } from "../../../base/errors.js";
import { isEndorsedFor, readMember } from "../../state/identity.js";
import { ballots, formerServices, memberCertificates, nodeInfos, placeOf } from "../../state/tables.js";
import { isRuleInEffect, prepareRule } from "../attestation/rules.js";
import { keepingMajority, prepareNodeAction } from "../membership/node-actions.js";
import { endorsedCertificate } from "../membership/node-records.js";
import type { BallotContext } from "./ballot-context.js";
import { assertIsTimely, countVotes, forgottenUntil, makeRoomFor, withBallot } from "./ballots.js";
import { consortiumIn, isMemberActionDone, memberIdOf, prepareMemberAction } from "./members.js";
import { assertMayRotate, rotateLedgerSecret } from "./rotate-ledger-secret.js";
import { assertMayRotateService, rotateServiceKey } from "./rotate-service-key.js";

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
  return prepareNodeAction(tx, action, context);
}
