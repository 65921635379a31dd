/** Creates the consensus replica of a node that founds a service, joins one, or restarts. */
import { Replica, type ReplicaOptions, type RestoredState, reachOf } from "@sealane/consensus";
import type { CryptoSuite } from "@sealane/crypto";
import { seqno, type View, view } from "@sealane/wire";
import { Reader } from "@sealane/wire/codec";
import { FaultError } from "../../base/errors.js";
import { type LogConfig, patienceOf } from "../state/config.js";
import type { LogEntry } from "../state/log-state.js";
import type { Replay } from "../state/replay.js";

/** Enough for 256 random numbers. */
const RANDOM_BYTES = 1_024;

/** Hosts give the time in whole ms. */
const CLOCK_STEP_MS = 1;
/**
 * The view of a joiner that was not told one. Any real view is higher (docs/spec/consensus.md
 * §12.1).
 */
const JOIN_VIEW = view(1);

/**
 * @param owner - What the replica asks the node's ledger.
 * @throws FaultError `views-used-up` when no view number is left for a recovered service.
 */
export function openReplica(
  config: LogConfig,
  nowMs: number,
  owner: Required<Pick<ReplicaOptions<LogEntry>, "take" | "isInMemory">>,
): Replica<LogEntry> {
  const { start, timing, id } = config;
  const replica = new Replica<LogEntry>({
    id,
    electionTimeoutMs: timing.electionTimeoutMs,
    heartbeatMs: timing.heartbeatMs,
    patienceMs: patienceOf(timing),
    preVote: config.preVote ?? true,
    leaderStickiness: config.leaderStickiness ?? true,
    ...(config.readLease === undefined ? {} : { readLease: { ...config.readLease, clockStepMs: CLOCK_STEP_MS } }),
    random: uniform(config.suite),
    nowMs,
    ...owner,
    ...(start.type === "resume" ? { restored: start.replay.restoredState } : {}),
    ...(start.type === "recover" ? { restored: recoveredState(start.replay) } : {}),
  });
  if (start.type === "new" || start.type === "recover") {
    if (!replica.mayStart) throw viewsUsedUp(replica.view);
    replica.handle({ type: "start" }, nowMs);
  }
  if (start.type === "join") {
    replica.handle({ type: "join", seqno: seqno(0), view: start.view ?? JOIN_VIEW, viewHistory: [] }, nowMs);
  }
  return replica;
}

/**
 * Everything up to the last signature counts as committed. No other node is asked
 * (docs/spec/consensus.md §12.3).
 *
 * The service continues after the view that this node was in, because other nodes may have written
 * entries in that view, and clients may know them. There is one exception. Older versions let a
 * single message raise the view almost to its maximum. If the node's view is further ahead of its
 * log than honest nodes can get, the service continues after the last view in the log.
 */
function recoveredState({ restoredState: restored }: Replay): RestoredState {
  const { viewHistory, lastSeqno, commitSeqno, signatures, entryBytes } = restored;
  const loggedView = viewHistory.at(-1)?.view ?? view(0);
  const isPlausible = restored.hardState.view <= reachOf(loggedView);
  const hardState = isPlausible ? restored.hardState : { view: loggedView, votedFor: undefined };
  const log = {
    viewHistory,
    lastSeqno,
    commitSeqno: signatures.at(-1) ?? commitSeqno,
    signatures: [],
    configurations: [],
  };
  return { hardState, ...log, ...(entryBytes === undefined ? {} : { entryBytes }) };
}

function viewsUsedUp(last: View): FaultError {
  return new FaultError(
    "views-used-up",
    `The ledger of this node ends in view ${last}, and no higher view number is left. Start a new service, and copy the records into it.`,
  );
}

/**
 * Returns a function that draws a uniform integer in [0, max] from 32 random bits. Its bias is
 * below max / 2^32. Every message from the primary restarts the election timer, which needs a
 * number. So the suite makes the bits of many numbers at a time.
 */
function uniform(suite: CryptoSuite): (max: number) => number {
  let supply = new Reader(new Uint8Array(0));
  return (max) => {
    if (supply.remaining === 0) supply = new Reader(suite.randomBytes(RANDOM_BYTES));
    return Math.floor((supply.u32() / 2 ** 32) * (max + 1));
  };
}
