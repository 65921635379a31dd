/** Faults in how a node notices a crash, and in how it treats its own stalls. */
import type { Fault } from "./plant.js";

function fault(name: string, what: string, file: string, find: string, replace = ""): Fault {
  return { name: `crash: ${name}`, what, edits: [{ file: `consensus/src/${file}.ts`, find, replace }] };
}

const ENDS_REFUSAL = "if (crash.hasEvidence && lease === undefined) return false;";

export const CRASH_FAULTS: readonly Fault[] = [
  fault("any node", "the crash of a backup counts as evidence", "elections", " || node !== primary"),
  fault("no pre-votes", "a node without pre-votes acts on evidence", "elections", " || !options.preVote"),
  fault("not sticky", "a node without stickiness acts on evidence", "elections", " || !options.leaderStickiness"),
  fault(
    "all grant",
    "a voter without evidence grants a pre-vote",
    "elections",
    ENDS_REFUSAL,
    "if (lease === undefined) return false;",
  ),
  fault("none grants", "a voter with evidence refuses a pre-vote", "elections", ENDS_REFUSAL),
  fault(
    "voter breaks promise",
    "evidence ends the promise of a voter",
    "elections",
    ENDS_REFUSAL,
    "if (crash.hasEvidence) return false;",
  ),
  fault(
    "candidate breaks promise",
    "evidence ends the promise of a candidate",
    "elections",
    "Math.max(nowMs, contact.endsMs)",
    "nowMs",
  ),
  fault(
    "evidence stays",
    "a message of the primary does not end the evidence",
    "replica-state",
    "this.contact.heard(this.nowMs);\n    this.crash.end();",
    "this.contact.heard(this.nowMs);",
  ),
  fault(
    "winner keeps evidence",
    "a new primary keeps the evidence",
    "replica-state",
    "this.crash.end();\n    this.timer.zero",
    "this.timer.zero",
  ),
  fault(
    "no turns",
    "all backups ask at the same moment",
    "timing/crash-schedule",
    "fromMs + place * this.#turnMs",
    "fromMs",
  ),
  fault(
    "one request",
    "a backup that was refused waits for its timeout",
    "timing/crash-schedule",
    "this.#dueMs = nowMs + this.#pauseMs;",
    "this.#dueMs = Number.MAX_VALUE;",
  ),
  fault(
    "no time for elections",
    "a candidate interrupts its own election",
    "replica-state",
    "this.crash.handleElection(this.nowMs);",
  ),
  fault(
    "nobody gives way",
    "two backups whose requests cross both become candidates",
    "elections",
    "if (granted && !regular) this.#giveWayTo(from);",
  ),
  fault(
    "backup counts stall",
    "a backup campaigns because of its own stall",
    "replica",
    "else timer.postpone(stalledMs);",
  ),
  fault(
    "primary counts stall",
    "a primary steps down because of its own stall",
    "replica",
    "peers.postponeAckTimers(stalledMs);",
    ";",
  ),
];
