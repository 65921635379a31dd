/**
 * Members decide with signed ballots who belongs to the service. The primary counts the ballots.
 * The transaction that records the deciding ballot also carries out the action (docs/spec/node.md
 * §2).
 */
import { type CryptoSuite, type PublicKey, spkiHash } from "@sealane/crypto";
import type { Transaction } from "@sealane/kv";
import { fromBase64 } from "@sealane/wire";
import { actionName, type Ballot, type BallotAnswer, ballotBytes, consortiumAfter } from "@sealane/wire/api";
import { conflict, RequestError } from "../../../base/errors.js";
import type { Action, Actions } from "../../feature.js";
import { readMember } from "../../state/identity.js";
import { memberCertificates } from "../../state/tables.js";
import { assertIsTimely, countVotes, forgottenUntil, makeRoomFor, requireRoomFor, withBallot } from "./ballots.js";
import { consortiumIn, memberIdOf } from "./members.js";
import { ballots } from "./tables.js";

export interface BallotContext {
  readonly suite: CryptoSuite;
  readonly service: { readonly id: string };
  /** By the primary's clock, in ms since 1970. */
  readonly timeOfDay: number;
  /** Those of all features. */
  readonly actions: Actions;
}

/**
 * Counts a member's signed ballot, or withdraws one. Once more than half of the members want an
 * action, the same transaction carries it out.
 *
 * If the action changes the members, more than half of the new members must want it too. So those
 * who have decided can always decide again, and a mistake in a new member's key locks nobody out.
 * @returns `accepted` when the action is carried out, now or earlier.
 * @throws RequestError `forbidden` when no member has signed the ballot; `not-found` when the node
 * is unknown; `conflict` when the ballot has expired, the action is impossible, it is too late to
 * withdraw, or the member has too many open ballots; `overloaded` when the action will be possible
 * again soon.
 */
export function castBallot(tx: Transaction, ballot: Ballot, context: BallotContext): BallotAnswer["status"] {
  const { service, suite, timeOfDay } = context;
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
  assertIsTimely(ballot, timeOfDay);
  const handler: Action | undefined = context.actions[action.type];
  if (handler === undefined) throw new TypeError(`no feature has the action ${action.type}`);
  const isDone = handler.isInEffect(tx, action, timeOfDay);
  if (withdrawn && isDone) throw conflict("This action was carried out already, so this ballot cannot be withdrawn.");
  const carryOut = withdrawn || isDone ? undefined : handler.prepare(tx, action, timeOfDay);

  const name = actionName(action);
  const before = tx.map(ballots).get(name);
  const forgottenMs = forgottenUntil(tx, ballot.memberId, timeOfDay);
  const record = withBallot(before, ballot, { isDone, timeOfDay, forgottenMs });
  const now = consortiumIn(tx);
  const after = consortiumAfter(now, action, (publicKey) => memberIdOf(suite, publicKey));
  const isWanted = [now, after].every(({ members }) => countVotes(record, members, timeOfDay) > members.size / 2);
  const isAccepted = isDone || (record === before ? record.accepted : isWanted);
  if (record !== before) {
    requireRoomFor(tx, ballot.memberId, name, timeOfDay);
    tx.map(ballots).put(name, { ...record, accepted: isAccepted });
    if (isAccepted) carryOut?.();
    if (tx.map(memberCertificates).has(ballot.memberId)) makeRoomFor(tx, ballot.memberId, name, timeOfDay);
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
  { suite, timeOfDay }: BallotContext,
): PublicKey | undefined {
  const certificate = tx.map(memberCertificates).get(memberId);
  if (certificate !== undefined) return readMember(suite, certificate).publicKey;
  const record = tx.map(ballots).get(actionName(action));
  if (action.type !== "add-member" || record === undefined || record.accepted) return undefined;
  if (countVotes(record, consortiumIn(tx).members, timeOfDay) === 0) return undefined;
  const publicKey = suite.importPublicKey(fromBase64(action.publicKey));
  return spkiHash(suite, publicKey.spki) === memberId ? publicKey : undefined;
}
