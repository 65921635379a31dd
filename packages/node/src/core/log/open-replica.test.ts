/** In which view a recovered service continues. */
import { type Entry, replayLog } from "@sealane/consensus";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { type NodeId, seqno, VIEW_MAX, view } from "@sealane/wire";
import { expect, test } from "vitest";
import type { CoreConfig } from "../config.js";
import type { Replay } from "../state/replay.js";
import { openReplica } from "./open-replica.js";

const id = "a".repeat(64) as NodeId;

/**
 * The first view of the recovered service. Its node was in view `stored`, and holds one signed
 * entry of view `logged`.
 */
function recoveredView({ logged, stored }: { logged: number; stored: number }): number {
  const entry: Entry = { seqno: seqno(1), view: view(logged), isSignature: true, bytes: 1, configuration: [id] };
  const hardState = { view: view(stored), votedFor: undefined };
  const restoredState = replayLog({ id, hardState, commitSeqno: seqno(0), entries: [entry] });
  const replay = { restoredState } satisfies Partial<Replay>;
  const timing = { electionTimeoutMs: 1_000, heartbeatMs: 100, commitTimeoutMs: 1_000 };
  // `openReplica` uses no more of either.
  const config = { id, suite, timing, start: { type: "recover", replay: replay as unknown as Replay } } as CoreConfig;
  return openReplica(config, 0, () => true).view;
}

test("a recovered service continues two views after the last one of its node", () => {
  expect(recoveredView({ logged: 5, stored: 9 })).toBe(11);
  expect(recoveredView({ logged: 1_000_000_000, stored: 1_000_000_050 })).toBe(1_000_000_052);
});

test("it continues after the last view in the log, if honest nodes cannot have got as far as the stored view", () => {
  expect(recoveredView({ logged: 5, stored: VIEW_MAX })).toBe(7);
  expect(recoveredView({ logged: 1_000_000_000, stored: 1_500_000_000 })).toBe(1_000_000_002);
});

test("it cannot continue when no view number is left", () => {
  expect(recoveredView({ logged: VIEW_MAX - 2, stored: VIEW_MAX - 2 })).toBe(VIEW_MAX);
  expect(() => recoveredView({ logged: VIEW_MAX - 1, stored: VIEW_MAX })).toThrow(
    expect.objectContaining({ name: "FaultError", code: "views-used-up" }),
  );
});
