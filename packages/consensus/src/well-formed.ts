/**
 * Which messages a correct node can send (docs/spec/consensus.md §13). All others are dropped at
 * once, so that no field of a hostile message can reach a loop, an array or the view history.
 */
import { VIEW_MAX } from "@sealane/wire";
import type { ConsensusMessage } from "@sealane/wire/messages";

export function isWellFormed(message: ConsensusMessage): boolean {
  switch (message.type) {
    case "append-entries":
      return (
        isStartedView(message.view) &&
        isView(message.prevView) &&
        isView(message.viewOfSeqno) &&
        isSeqno(message.prevSeqno) &&
        isSeqno(message.seqno) &&
        isSeqno(message.commitSeqno) &&
        isRound(message.round) &&
        (message.fill === undefined || isSeqno(message.fill.seqno)) &&
        message.prevSeqno <= message.seqno &&
        // All entries have one view. It is not before the view of the previous entry, and not after
        // the sender's.
        (message.prevSeqno === message.seqno ||
          (message.viewOfSeqno > 0 && message.prevView <= message.viewOfSeqno && message.viewOfSeqno <= message.view))
      );
    case "append-entries-response":
      // A refusal may contain the view of an earlier entry. It is 0 if there is none.
      return isView(message.view) && isSeqno(message.lastSeqno) && isRound(message.round);
    case "request-vote":
      return (
        isStartedView(message.view) &&
        isSeqno(message.lastCommittableSeqno) &&
        isView(message.viewOfLastCommittableSeqno) &&
        message.viewOfLastCommittableSeqno <= message.view
      );
    case "request-vote-response":
    case "propose-request-vote":
      return isStartedView(message.view);
    default:
      return false;
  }
}

function isSeqno(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}

function isRound(value: number | undefined): boolean {
  return value === undefined || (Number.isSafeInteger(value) && value >= 1);
}

function isView(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0 && value <= VIEW_MAX;
}

/** Views start at 1, and 0 means "unknown". */
function isStartedView(value: number): boolean {
  return isView(value) && value >= 1;
}
