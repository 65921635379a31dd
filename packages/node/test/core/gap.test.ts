/** What a node with a gap says to a primary and to clients that may run an earlier release. */
import { ELECTION_REGULAR } from "@sealane/wire/messages";
import { expect, test } from "vitest";
import { OutputQueue } from "../../src/base/outputs.js";
import { ReplicatedLog } from "../../src/core/log/replicated-log.js";
import { NodeCore } from "../../src/core/node-core.js";
import { Machine } from "../../src/core/state/machine.js";
import { Replay } from "../../src/core/state/replay.js";
import { LoneCore } from "../lone-core.js";

const PEER = "b".repeat(64);

/** A node that restarts with a gap. @param keepsLog - Otherwise it has lost all its entries. */
function restarted(keepsLog: boolean) {
  const world = new LoneCore();
  const entries = world.settle().flatMap((output) => (output.type === "append" ? output.entries : []));
  const gap = { view: 2, had: { view: 2, seqno: 99 } };
  const replay = new Replay(world.config, { view: 2, votedFor: undefined, commitSeqno: 0, gap });
  for (const { bytes } of keepsLog ? entries : []) replay.handleEntry(bytes);
  return { ...world.config, start: { type: "resume", replay, nodes: [] } };
}

test.each([true, false])("it announces the gap only if its log shows formats 5: %s", (keepsLog) => {
  const outputs = new OutputQueue();
  const sent = [];
  const tell = ({ type, message }) => type === "send" && sent.push(message);
  const log = new ReplicatedLog(restarted(keepsLog), { machine: new Machine(outputs), outputs, tell }, 0);
  const heartbeat = { seqno: 99, prevSeqno: 99, view: 2, prevView: 2, commitSeqno: 99, viewOfSeqno: 2 };
  const candidacy = { view: 3, lastCommittableSeqno: 99, viewOfLastCommittableSeqno: 2, election: ELECTION_REGULAR };
  log.handleMessage(PEER, { type: "append-entries", ...heartbeat }, [], 0);
  log.handleMessage(PEER, { type: "request-vote", ...candidacy }, [], 0);
  log.handlePersisted(1, 0);
  expect(sent).toMatchObject([{ success: false }, { granted: true, gap: "possible" }]);
  expect("gapNonce" in sent[0]).toBe(keepsLog);
});

test.each(["application/json", "application/json; channel=3", "*/*"])(
  "a client that accepts %s sees the gap",
  (accept) => {
    const core = new NodeCore(restarted(true), 0);
    const request = { id: 1, method: "GET", path: "/node/state", headers: { accept }, body: new Uint8Array() };
    core.handle({ type: "request", request }, 0);
    core.handle({ type: "work" }, 0);
    core.handle({ type: "flush" }, 0);
    let output = core.pollOutput();
    while (output.type !== "respond" && output.type !== "wait") output = core.pollOutput();
    const state = JSON.parse(Buffer.from(output.body).toString());
    expect([state.view, state.gap]).toEqual([2, true]);
  },
);
