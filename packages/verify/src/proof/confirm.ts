/**
 * Compares a file with today's answer to its query (docs/spec/proofs.md §5.5). A confirmed root
 * proves each change that a file shows. This also settles what only its signer has stated: that
 * there is no other change, and no other recovery.
 */

import { formatTxId, type TxId } from "@sealane/wire";
import { readingOf } from "../keys/reading.js";
import { falseProof } from "./errors.js";
import type {
  Anchor,
  Basis,
  Confirmation,
  ExportFacts,
  KeyAnswer,
  PeriodAnswer,
  ProofFacts,
  Recoveries,
  Recovery,
  Reference,
  StateFacts,
  Support,
} from "./facts.js";

/**
 * A write that was under way when a file was made has an earlier time than the file, and a later
 * seqno than its `last`. This allows for a commit's deadline, and for the clocks of two nodes.
 */
const UNDER_WAY_MS_MAX = 60_000;

type Facts = Anchor & Recoveries & Confirmation & Support & { readonly basis: Basis };

/** @throws {ReceiptError} `false-proof`. */
export async function confirmProof(facts: ProofFacts, reference: Reference | undefined): Promise<ProofFacts> {
  if (reference === undefined || facts.standing === "former") return facts;
  const { map, key, issuedAt, last, statement, change } = facts;
  // A statement about the present ends just before `issuedAt`, so it is silent about that very ms.
  const { at = { time: statement === undefined ? issuedAt : issuedAt - 1 } } = facts;
  if ("time" in at && (change?.time ?? 0) > at.time && statement !== undefined) return facts;
  const seqnoOf = ({ change, older }: KeyAnswer): number | undefined => (change?.txId ?? older)?.seqno;
  let answer = await reference.key({ map, key, at });
  if (facts.at === undefined && statement === undefined && ("reason" in answer || seqnoOf(answer) !== seqnoOf(facts))) {
    const exact = await reference.key({ map, key, at: { txId: last } });
    const later = "reason" in exact ? undefined : exact.next;
    const isSame = !("reason" in exact) && seqnoOf(exact) === seqnoOf(facts);
    // Nothing tells a write that was under way from one that an old disk lacks.
    if (isSame && later !== undefined && later.time < issuedAt && later.time >= issuedAt - UNDER_WAY_MS_MAX) {
      const what = `the ${reference.type} has a later change, ${formatTxId(later.txId)}, from before this proof was issued`;
      return { ...facts, unconfirmed: `${what}. It was under way, or the proof is from an old disk. Get a new proof` };
    }
    if (!("reason" in exact) && (later?.time ?? issuedAt) >= issuedAt)
      answer = { ...exact, ...("reason" in answer ? {} : { recoveries: answer.recoveries }) };
  }
  if ("reason" in answer) return { ...facts, unconfirmed: answer.reason };
  if (seqnoOf(answer) !== seqnoOf(facts)) {
    const txId = answer.change?.txId ?? answer.older;
    throw falseProof(
      `by the ${reference.type}, the key's last change until then is ${txId ? formatTxId(txId) : "none"}`,
    );
  }
  const isReached = answer.next !== undefined || "txId" in at || at.time <= answer.issuedAt;
  // A proof of version 1 lacks the codecs of its change.
  const codecs = answer.change?.codecs;
  const whole = change && codecs ? { ...facts, change: { ...change, codecs } } : facts;
  return isReached ? confirmed(whole, reference, answer) : endsEarly(whole, reference, answer);
}

/**
 * Each change in the file is true, lies in the period, and is there once. So none is missing if the
 * reference has the same number.
 * @throws {ReceiptError} `false-proof`.
 */
export async function confirmExport(facts: ExportFacts, reference: Reference | undefined): Promise<ExportFacts> {
  if (reference === undefined || facts.standing === "former") return facts;
  const { map, prefix, since, until, issuedAt, last, rootTxId } = facts;
  // A restore uses the seqnos of lost entries again, so a late time counts too.
  const isLater = (txId: TxId, time: number): boolean =>
    !facts.isOver &&
    txId.seqno > rootTxId.seqno &&
    (time > issuedAt || (txId.seqno > last.seqno && time >= issuedAt - UNDER_WAY_MS_MAX));
  const counts = { due: 0, later: 0 };
  const answer = await reference.period({ map, prefix, since, until }, (changes) => {
    for (const { txId, time } of changes) counts[isLater(txId, time) ? "later" : "due"] += 1;
  });
  if ("reason" in answer) return { ...facts, unconfirmed: answer.reason };
  if (counts.due !== facts.changes)
    throw falseProof(`it shows ${facts.changes} of the ${counts.due} changes that the ${reference.type} has there`);
  if (!answer.isOver && answer.issuedAt < Math.min(until, issuedAt)) return endsEarly(facts, reference, answer);
  const whole = confirmed(facts, reference, answer);
  const hasEnded = answer.isOver && counts.later === 0 && whole.laterRecoveries?.length === 0;
  return { ...whole, isOver: facts.isOver || hasEnded, hasOlder: facts.hasOlder || answer.hasOlder };
}

/**
 * Adds what a state of version 1 does not say. The proof of a key that never existed names every
 * recovery up to its moment, and the codecs of that time.
 */
export async function confirmState(facts: StateFacts, reference: Reference | undefined): Promise<StateFacts> {
  const { mayOmitRecoveries, ...others } = facts;
  const isOpen = mayOmitRecoveries || readingOf(facts).doubt !== undefined;
  if (reference === undefined || facts.standing === "former" || !isOpen) return facts;
  // The root is newer than the moment, so it was no key then.
  const answer = await reference.key({ map: facts.map, key: facts.root, at: { time: facts.at } });
  if ("reason" in answer) return { ...facts, unconfirmed: answer.reason };
  const { recoveries, keyCodecs = facts.keyCodecs } = answer;
  return recoveries === undefined ? facts : { ...others, recoveries, keyCodecs };
}

function confirmed<F extends Facts>(facts: F, { type }: Reference, answer: KeyAnswer | PeriodAnswer): F {
  const { recoveries } = answer;
  // Without a statement, the codecs in a file are only the word of its signer.
  const keyCodecs = (facts.statement && facts.keyCodecs) ?? answer.keyCodecs;
  const word = (basis: Basis | undefined): Basis => (basis === "ledger" ? basis : type);
  const own = { ...facts, keyCodecs, basis: word(facts.basis), confirmedBy: type, laterRecoveries: [] };
  if (recoveries === undefined || facts.recoveriesBasis === "ledger") return own;
  const isLater = ({ txId, to }: Recovery): boolean => txId.seqno > facts.last.seqno && (to ?? 0) >= facts.issuedAt;
  return {
    ...own,
    recoveries: recoveries.filter((each) => !isLater(each)),
    recoveriesBasis: type,
    laterRecoveries: recoveries.filter(isLater),
  };
}

function endsEarly<F extends Facts>(facts: F, { type }: Reference, answer: KeyAnswer | PeriodAnswer): F {
  const end = new Date(answer.issuedAt).toISOString();
  const unconfirmed = `the ${type} reaches only to ${end}, which is before the end of the file's time`;
  // Each recovery brings a new key, so none lies between that end and a file of the current key.
  const { recoveries } = answer;
  const isKnown = facts.basis === "service" && facts.recoveries === undefined && recoveries !== undefined;
  return { ...facts, unconfirmed, ...(isKnown && { recoveries, recoveriesBasis: type }) };
}
