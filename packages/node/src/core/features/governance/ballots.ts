/**
 * Decides which of the members' ballots on an action count.
 *
 * Everyone can read the ballots in the ledger, so anyone can send an old one again. An old ballot
 * must not count after it has expired, after its signer has withdrawn it, or in a second round of
 * the same action. So each ballot carries the time at which it was signed, and only the latest
 * ballot of each member counts. When a ballot is deleted to make room, no earlier one of that
 * member can come. An open ballot is never deleted to make room.
 *
 * Clocks can be wrong. If a member's clock and the primary's are both a year ahead, the primary
 * accepts a ballot from the future. This ballot would become valid again in a year. `EarlyBallots`
 * cancels such ballots as soon as a primary has the right time.
 */

import type { Reader, Store, Transaction } from "@sealane/kv";
import type { WriteSet } from "@sealane/wire";
import { BALLOT_MS, type Ballot } from "@sealane/wire/api";
import { conflict } from "../../../base/errors.js";
import type { Duty } from "../../feature.js";
import { type BallotRecord, ballots, ballotsOfMembers, forgottenBallots, type RecordedBallot } from "./tables.js";

/**
 * A member has ballots on record for at most this many actions. The primary looks at all of them
 * once an hour, which takes 25 µs each. Without a bound, one member could write so many that a
 * primary would be replaced before it has finished. Ballots from the future come on top
 * (`takingRoom`). A member can cast these only while its own clock and the primary's are wrong.
 */
export const BALLOTS_OF_MEMBER_MAX = 100;
/** A member's clock may be this much ahead of the primary's, in ms. */
export const SIGNER_AHEAD_MS_MAX = 300_000;

/**
 * @throws RequestError `conflict` when the ballot has expired, or the clocks of the member and the
 * primary disagree.
 */
export function assertIsTimely({ signedAtMs }: Ballot, timeOfDay: number): void {
  const clocks = `The ballot was signed at ${time(signedAtMs)} by the member's clock. The primary's clock says ${time(timeOfDay)}`;
  if (isEarly(signedAtMs, timeOfDay)) {
    throw conflict(`This ballot is from the future. ${clocks}. Set the clock that is wrong, then sign again.`);
  }
  if (isOver(signedAtMs, timeOfDay)) {
    const days = BALLOT_MS / 86_400_000;
    throw conflict(`This ballot has expired after ${days} days. ${clocks}. Sign another one.`);
  }
}

/**
 * Adds a ballot to the record of its action.
 * @param isDone - Whether the action is already in effect. Then the ballot decides nothing. It is
 * still recorded, so that it cannot count in a later round.
 * @param forgottenMs - What `forgottenUntil` returns for the member.
 * @returns the same record when it already holds this ballot.
 * @throws RequestError `conflict` when the member has signed a later ballot, or the opposite one at
 * the same time. Also when nobody knows any longer whether this ballot has counted.
 */
export function withBallot(
  record: BallotRecord | undefined,
  { memberId: member, signedAtMs, withdrawn, signature }: Ballot,
  {
    isDone,
    timeOfDay,
    forgottenMs,
  }: { readonly isDone: boolean; readonly timeOfDay: number; readonly forgottenMs: number },
): BallotRecord {
  const before = record ?? { accepted: false, ballots: [] };
  const state = withdrawn ? "withdrawn" : "cast";
  const isSame = (known: RecordedBallot): boolean =>
    known.member === member && known.signed_at === signedAtMs && (known.state === state || known.state === "spent");
  if (before.ballots.some(isSame)) return before;
  if (signedAtMs <= forgottenMs) {
    throw conflict(
      `The ledger keeps ${BALLOTS_OF_MEMBER_MAX} ballots of a member, and this one is too old to be added. Sign a new one.`,
    );
  }
  const isNewRound = before.accepted && !isDone;
  const kept = before.ballots
    .map((known) => (isNewRound ? { ...known, state: "spent" as const } : spentIfEarly(known, timeOfDay)))
    .filter((known) => known.member !== member || known.signed_at >= signedAtMs);
  // A ballot from the future stays on record as `spent`, but it does not prevent a new one.
  const later = kept.find((known) => known.member === member && !isEarly(known.signed_at, timeOfDay));
  if (later !== undefined) {
    const when = `at ${time(later.signed_at)}. This one was signed at ${time(signedAtMs)}`;
    throw conflict(`This member signed another ballot on the same action ${when}. Sign a new one.`);
  }
  return {
    accepted: isDone,
    ballots: [...kept, { member, signed_at: signedAtMs, signature, state }],
  };
}

/** @throws RequestError `conflict` if only deleting an open ballot would make room for this one. */
export function requireRoomFor(reader: Reader, member: string, action: string, timeOfDay: number): void {
  const known = reader.map(ballotsOfMembers).get(member) ?? [];
  if (known.length < BALLOTS_OF_MEMBER_MAX || known.includes(action)) return;
  const open = takingRoom(reader, member, known, timeOfDay).filter(({ isOpen }) => isOpen).length;
  if (open < BALLOTS_OF_MEMBER_MAX) return;
  const what = `This member has ${open} open ballots, and there is no room for another.`;
  throw conflict(`${what} Withdraw one, or wait until one is decided or has expired. Then sign again.`);
}

/**
 * Keeps the number of a member's ballots bounded. Call it after a ballot on `action` was recorded.
 * If the member has too many, those signed first are deleted, unless they are open. Other members'
 * ballots stay.
 */
export function makeRoomFor(tx: Transaction, member: string, action: string, timeOfDay: number): void {
  const lists = tx.map(ballotsOfMembers);
  const known = lists.get(member) ?? [];
  if (known.includes(action)) return;
  const actions = [...known, action];
  const earlier = takingRoom(tx, member, known, timeOfDay);
  const excess = Math.max(0, earlier.length + 1 - BALLOTS_OF_MEMBER_MAX);
  for (const { name, signedAtMs } of earlier.filter(({ isOpen }) => !isOpen).slice(0, excess)) {
    const forgotten = tx.map(forgottenBallots);
    forgotten.put(member, Math.max(signedAtMs, forgotten.get(member) ?? signedAtMs));
    forgetBallot(tx, member, name);
    actions.splice(actions.indexOf(name), 1);
  }
  lists.put(member, actions);
}

/**
 * @returns the time until which this member's ballots count only if they are on record. If there is
 * no more room, an older ballot than those on record would be deleted at once.
 */
export function forgottenUntil(reader: Reader, member: string, timeOfDay: number): number {
  const forgottenMs = reader.map(forgottenBallots).get(member) ?? Number.NEGATIVE_INFINITY;
  const actions = reader.map(ballotsOfMembers).get(member) ?? [];
  if (actions.length < BALLOTS_OF_MEMBER_MAX) return forgottenMs;
  const oldest = takingRoom(reader, member, actions, timeOfDay).at(-BALLOTS_OF_MEMBER_MAX);
  return oldest === undefined ? forgottenMs : Math.max(forgottenMs, oldest.signedAtMs - 1);
}

/**
 * Lists the ballots for which a member has limited room, in the order in which they were signed.
 * Those from the future are not among them. They must stay on record until their time has come,
 * because anybody could cast a deleted one again then.
 */
function takingRoom(
  reader: Reader,
  member: string,
  actions: readonly string[],
  timeOfDay: number,
): readonly { readonly name: string; readonly signedAtMs: number; readonly isOpen: boolean }[] {
  const records = reader.map(ballots);
  const voter = new Set([member]);
  return actions
    .map((name) => {
      const record = records.get(name);
      const signedAtMs = record?.ballots.find((ballot) => ballot.member === member)?.signed_at ?? 0;
      return { name, signedAtMs, isOpen: record?.accepted === false && countVotes(record, voter, timeOfDay) > 0 };
    })
    .filter(({ signedAtMs }) => !isEarly(signedAtMs, timeOfDay))
    .sort((a, b) => a.signedAtMs - b.signedAtMs);
}

/** Deletes all ballots of a member who was removed. Its key can never sign another one. */
export function forgetBallotsOf(tx: Transaction, member: string): void {
  const lists = tx.map(ballotsOfMembers);
  for (const action of lists.get(member) ?? []) forgetBallot(tx, member, action);
  lists.delete(member);
  tx.map(forgottenBallots).delete(member);
}

/** Members have signed these ballots for an identity that the service no longer has. */
export function forgetAllBallots(tx: Transaction): void {
  tx.map(ballots).clear();
  tx.map(ballotsOfMembers).clear();
  tx.map(forgottenBallots).clear();
}

/**
 * Deletes one ballot, and the record of its action after the last one. The ballot of somebody who
 * is no member yet does not keep the record, because nothing limits how many such keys there are.
 */
function forgetBallot(tx: Transaction, member: string, action: string): void {
  const records = tx.map(ballots);
  const lists = tx.map(ballotsOfMembers);
  const record = records.get(action);
  const others = record?.ballots.filter((ballot) => ballot.member !== member) ?? [];
  const isNeeded = others.some((ballot) => lists.get(ballot.member)?.includes(action));
  if (record !== undefined && isNeeded) records.put(action, { ...record, ballots: others });
  else records.delete(action);
}

/** How many of the members want the action now. */
export function countVotes(
  { ballots }: BallotRecord,
  members: Pick<ReadonlySet<string>, "has">,
  timeOfDay: number,
): number {
  return ballots.filter(
    ({ member, signed_at, state }) => state === "cast" && members.has(member) && !isOver(signed_at, timeOfDay),
  ).length;
}

/** Marks ballots from the future as `spent`. The primary does this once an hour. */
export class EarlyBallots implements Duty {
  /** Time between two checks, in ms. */
  static readonly lookMs = 3_600_000;
  /** A clock that is behind would void ballots. */
  readonly needsClock = true;
  #dueMs = 0;

  take(store: Store, timeOfDay: number): WriteSet {
    // If the next check is more than `lookMs` away, the clock was set back. Then check now.
    if (timeOfDay < this.#dueMs && this.#dueMs <= timeOfDay + EarlyBallots.lookMs) return [];
    this.#dueMs = timeOfDay + EarlyBallots.lookMs;
    const tx = store.begin();
    const records = tx.map(ballots);
    for (const [action, record] of [...records.entries()]) {
      const settled = record.ballots.map((known) => spentIfEarly(known, timeOfDay));
      if (settled.some((known, index) => known !== record.ballots[index])) {
        records.put(action, { ...record, ballots: settled });
      }
    }
    return tx.writeSet();
  }
}

function spentIfEarly(known: RecordedBallot, timeOfDay: number): RecordedBallot {
  return known.state !== "spent" && isEarly(known.signed_at, timeOfDay) ? { ...known, state: "spent" } : known;
}

function isEarly(signedAtMs: number, timeOfDay: number): boolean {
  return signedAtMs > timeOfDay + SIGNER_AHEAD_MS_MAX;
}

function isOver(signedAtMs: number, timeOfDay: number): boolean {
  return signedAtMs + BALLOT_MS <= timeOfDay;
}

function time(ms: number): string {
  return new Date(ms).toISOString();
}
