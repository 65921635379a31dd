/** Faults in how a node uses its parts. Only the simulation of whole clusters can find them. */
import type { Fault } from "./plant.js";

function fault(name: string, what: string, file: string, find: string, replace: string): Fault {
  const path = file.startsWith("consensus/") ? file : `node/src/core/${file}`;
  return { name: `node: ${name}`, what, edits: [{ file: `${path}.ts`, find, replace }] };
}

const GATE = "consensus/src/sending/durability-gate";
const NEEDS = "needs: Math.max(this.#hardStateToken, this.#tokenCovering(acknowledged))";

export const NODE_FAULTS: readonly Fault[] = [
  fault(
    "mean of clocks",
    "the mean of two clocks counts as confirmed",
    "state/machine",
    "(majority ?? { leastMs: -aheadMs, mostMs: -aheadMs })",
    "{ leastMs: -aheadMs, mostMs: -aheadMs }",
  ),
  fault(
    "unconfirmed clock",
    "a primary stamps its own time, although no majority has confirmed it",
    "state/ledger-clock",
    "return isPlausible && this.#ledger.isAlone() ? this.#own : known;",
    "return this.#own;",
  ),
  fault(
    "answer before commit",
    "a write is answered as committed once it is executed",
    "requests/writes",
    "this.#answerAtCommit(seen, reply, listener.answer, nowMs);\n      listener.executed(seen);",
    'listener.answer(reply("committed"));',
  ),
  fault(
    "lost is committed",
    "what is rolled back is answered as committed",
    "requests/commit-waiters",
    'finish(lost, "lost");',
    'finish(lost, "committed");',
  ),
  fault(
    "dirty reads",
    "reads see what is not committed yet",
    "requests/execution",
    'const state = this.#parts.log.store.read("committed");\n    const run',
    'const state = this.#parts.log.store.read("latest");\n    const run',
  ),
  fault(
    "stale reads",
    "a linearizable read does not ask whether there is something newer",
    "requests/execution",
    "this.whenNewest({ ready, refuse: (error) => answer(refusal(error)) }, nowMs);",
    "ready();",
  ),
  fault(
    "no truncation",
    "storage is not told what was rolled back",
    "log/log-changes",
    'this.#outputs.push({ type: "truncate", to });',
    "",
  ),
  fault(
    "forward twice",
    "a backup sends a client's write on twice",
    "requests/forwarder",
    '      if (this.#send(primary, "calls", list.length, encodeCalls(list), nowMs)) continue;',
    '      this.#send(primary, "calls", list.length, encodeCalls(list), nowMs);\n' +
      '      if (this.#send(primary, "calls", list.length, encodeCalls(list), nowMs)) continue;',
  ),
  fault(
    "execute twice",
    "a write that a client sends again is executed again",
    "requests/writes",
    "const fate = write && log.state.writeIds.find(write, recordedId(circumstances.caller));",
    'const fate = write?.id === "" ? log.state.writeIds.find(write, recordedId(circumstances.caller)) : undefined;',
  ),
  fault(
    "acknowledge before persist",
    "a backup acknowledges entries that its disk does not hold yet",
    GATE,
    NEEDS,
    "needs: this.#hardStateToken",
  ),
  fault(
    "vote before persist",
    "votes leave before the disk holds them",
    GATE,
    NEEDS,
    "needs: this.#tokenCovering(acknowledged)",
  ),
  fault(
    "own copy before persist",
    "a primary counts its own copy of entries that its disk does not hold yet",
    GATE,
    "return this.#durable ? this.#durableSeqno : lastSeqno;",
    "return lastSeqno;",
  ),
  fault(
    "wait for nothing",
    "the core is told that everything is durable at once",
    "log/replicated-log",
    '      case "persist": {\n',
    '      case "persist": {\n        this.replica.handle({ type: "persisted", token: output.token }, nowMs);\n',
  ),
  fault(
    "forget the vote",
    "a node that comes back knows its view, and not for whom it voted there",
    "state/replay",
    "const hardState = { view, votedFor,",
    "const hardState = { view, votedFor: votedFor && undefined,",
  ),
  fault(
    "forget the view",
    "a node that comes back knows no view but that of its last entry",
    "state/replay",
    "const hardState = { view, votedFor,",
    "const hardState = { view: (view && 0) as View, votedFor,",
  ),
  fault(
    "follow any view",
    "a node enters each view that another one names, however far ahead",
    "consensus/src/timing/view-allowance",
    "return to <= reach(from, this.#steps(nowMs));",
    "return to <= VIEW_MAX || from > nowMs;",
  ),
];
