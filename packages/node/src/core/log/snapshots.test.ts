import { nativeSuite as suite } from "@sealane/crypto/native";
import { Store } from "@sealane/kv";
import { LedgerSecrets } from "@sealane/ledger";
import { FLAG_CHUNK_ENDS_AFTER, type LedgerEntry } from "@sealane/ledger/append";
import { snapshotEvidence, snapshotSteps } from "@sealane/ledger/snapshot";
import { concatBytes, type Seqno, seqno, utf8, view, type WriteSet } from "@sealane/wire";
import { expect, it } from "vitest";
import { outputsOf } from "../../../test/outputs-of.js";
import { OutputQueue } from "../../base/outputs.js";
import { Housekeeping } from "../state/housekeeping.js";
import type { LogEvent, SnapshotOutput } from "./log-output.js";
import { Snapshots } from "./snapshots.js";

const V2 = view(2);
const secrets = new LedgerSecrets([{ from: seqno(1), key: suite.randomBytes(32) }]);

/**
 * A log without entries, only with their state. Every fourth entry is a signature. It ends a chunk
 * if a snapshot is due.
 */
class World {
  readonly store = new Store();
  readonly queue = new OutputQueue<SnapshotOutput | LogEvent>(true);
  readonly listeners = { outputs: this.queue, tell: (event: LogEvent) => this.queue.push(event) };
  readonly state = {
    store: this.store,
    isWorthSnapshot: true,
    bytesSinceSnapshot: 0,
    housekeeping: new Housekeeping(),
  };
  readonly snapshots = new Snapshots(this.state, this.listeners, 8);
  /** What the host has stored, by the seqno of the snapshot. */
  readonly files = new Map<number, Uint8Array>();
  /** Why the host cannot store anything. */
  diskFailure: string | undefined;
  viewHistory: readonly number[] = [1, 1];
  readonly chunkEnds: number[] = [];
  readonly outputs: object[] = [];
  nowMs = 0;

  append(writeSet?: WriteSet): Seqno {
    const at = seqno(this.store.lastSeqno + 1);
    const isSignature = at % 4 === 0 && writeSet === undefined;
    const endsChunk = isSignature && this.snapshots.isDue(at);
    const flags = endsChunk ? FLAG_CHUNK_ENDS_AFTER : 0;
    if (endsChunk) this.chunkEnds.push(at);
    this.store.apply(writeSet ?? [{ name: "k", writes: [[utf8(`${at % 3}`), utf8(`${at}`)]], removes: [] }], {
      view: V2,
      seqno: at,
    });
    // `handleAppend` uses no other fields.
    this.snapshots.handleAppend({ seqno: at, flags, isSignature } as LedgerEntry);
    return at;
  }

  commit(to: number): void {
    for (
      let end = this.snapshots.takeChunkEnd(seqno(to));
      end !== undefined;
      end = this.snapshots.takeChunkEnd(seqno(to))
    ) {
      const at = end.seqno;
      this.store.compact(at);
      if (!this.snapshots.wantsState(end)) continue;
      const state = this.store.keepCommitted();
      const input = { seqno: at, leaf: new Uint8Array(32), viewHistory: this.viewHistory, ...state };
      this.snapshots.capture(at, snapshotSteps(suite, secrets, input));
    }
    this.store.compact(seqno(to));
    this.turns();
  }

  turns(): void {
    do {
      this.snapshots.handleTurn(this.store.committedSeqno, this.nowMs);
      this.#carryOut();
    } while (this.snapshots.dueMs <= this.nowMs);
  }

  #carryOut(): void {
    for (const output of outputsOf(this.queue)) {
      if (output.type === "snapshot-piece") {
        const { seqno: at, bytes } = output;
        if (this.diskFailure === undefined) {
          this.files.set(at, concatBytes(this.files.get(at) ?? new Uint8Array(), bytes));
        } else this.files.delete(at);
        expect(this.snapshots.dueMs).toBe(Number.POSITIVE_INFINITY); // one piece at a time
        expect(this.snapshots.wantsEvidence).toBeUndefined(); // or each turn would write it again
        this.snapshots.handleStored(at, this.diskFailure);
      } else this.outputs.push(output.type === "event" ? { ...output.event, atMs: undefined } : output);
    }
  }

  rollback(to: number): void {
    this.store.rollback(seqno(to));
    this.snapshots.handleRollback(seqno(to));
  }
}

function captured(): World {
  const world = new World();
  while (world.store.lastSeqno < 10) world.append();
  world.commit(8);
  return world;
}

const evidenceOf = ({ snapshots }: World): WriteSet => {
  if (snapshots.wantsEvidence === undefined) throw new Error("no snapshot was captured");
  return snapshotEvidence(snapshots.wantsEvidence).writeSet;
};

it("a snapshot is due after enough entries, and no other one until it is done", () => {
  const world = captured();
  expect(world.snapshots.wantsEvidence?.seqno).toBe(8);
  while (world.store.lastSeqno < 32) world.append();
  world.commit(32);
  expect(world.snapshots.wantsEvidence?.seqno).toBe(8);
  expect(world.outputs).toEqual([]);
});

it("a snapshot is stored piece by piece, and proven when its evidence is committed", () => {
  const world = captured();
  const digest = world.snapshots.wantsEvidence?.digest;
  expect(suite.sha256(world.files.get(8) ?? new Uint8Array())).toEqual(digest);
  const evidence = world.append(evidenceOf(world));
  world.turns();
  expect(world.outputs).toEqual([]);
  world.commit(evidence);
  expect(world.outputs).toEqual([{ type: "snapshot-proven", seqno: 8, evidence: { view: V2, seqno: evidence } }]);
  expect(world.snapshots.health).toEqual({ last: 0, problem: null });
  expect(world.snapshots.isDue(seqno(100))).toBe(false);
  world.snapshots.handleStored(seqno(8), undefined);
  expect(world.snapshots.health).toEqual({ last: 8, problem: null });
  expect(world.snapshots.isDue(seqno(100))).toBe(true);
});

it("a large snapshot rests between its steps while requests wait, and ends all the same", () => {
  const world = new World();
  const value = new Uint8Array(64 * 1024);
  const writes = Array.from({ length: 64 }, (_, key) => [Uint8Array.of(key), value] as const);
  world.append([{ name: "large", writes, removes: [] }]);
  while (world.store.lastSeqno < 8) world.append();
  world.state.housekeeping.handleWait(1_000, world.nowMs);
  world.commit(8);
  for (let turn = 0; turn < 1_000; turn++) world.turns();
  expect(world.snapshots.wantsEvidence).toBeUndefined();
  while (world.snapshots.wantsEvidence === undefined) {
    expect(world.snapshots.dueMs - world.nowMs).toSatisfy((restMs) => restMs >= 5 && restMs <= 30);
    world.nowMs = world.snapshots.dueMs;
    world.state.housekeeping.handleWait(1_000, world.nowMs);
    world.turns();
  }
  expect(suite.sha256(world.files.get(8) ?? new Uint8Array())).toEqual(world.snapshots.wantsEvidence.digest);
});

it("a snapshot stays when its evidence is rolled back, and later evidence proves it", () => {
  const world = captured();
  const writeSet = evidenceOf(world);
  const lost = world.append(writeSet);
  world.turns();
  world.rollback(lost - 1);
  expect(world.snapshots.wantsEvidence?.seqno).toBe(8);
  world.append();
  const evidence = world.append(writeSet);
  world.turns();
  world.rollback(evidence); // the evidence stays
  world.commit(evidence);
  expect(world.outputs).toEqual([{ type: "snapshot-proven", seqno: 8, evidence: { view: V2, seqno: evidence } }]);
});

it("a snapshot is dropped when the service has proven a newer or a different one, and only the second is an error", () => {
  const dropped = { type: "snapshot-dropped", seqno: 8 };
  const told = { type: "snapshot-failed", seqno: 8, problem: "differs", message: expect.any(String) };
  for (const [version, outputs] of [
    [8, [dropped, told]],
    [12, [dropped]],
  ] as const) {
    const world = captured();
    world.append(snapshotEvidence({ seqno: seqno(version), digest: new Uint8Array(32).fill(9) }).writeSet);
    world.turns();
    expect([world.outputs, world.snapshots.wantsEvidence]).toEqual([outputs, undefined]);
  }
});

it("a state that does not fit is reported, and tried again each time after twice as many entries", () => {
  const world = new World();
  world.viewHistory = new Array(1_048_577).fill(1); // one more than a snapshot may have
  while (world.store.lastSeqno < 100) world.commit(world.append());
  expect(world.chunkEnds).toEqual([8, 16, 32, 64]);
  expect(world.outputs).toEqual(
    [8, 16, 32, 64].map((at) => ({
      type: "snapshot-failed",
      seqno: at,
      problem: "too-large",
      message: expect.any(String),
    })),
  );
  expect(world.snapshots.health).toEqual({ last: 0, problem: "too-large" });
  world.viewHistory = [1, 1];
  while (world.store.lastSeqno < 128) world.commit(world.append());
  expect(world.snapshots.wantsEvidence?.seqno).toBe(128);
});

it("a failure of the disk is reported once, and the other nodes still get the evidence", () => {
  const world = new World();
  world.diskFailure = "no space left";
  while (world.store.lastSeqno < 10) world.append();
  world.commit(8);
  const told = { type: "snapshot-failed", seqno: 8, problem: "storage-failed", message: "no space left" };
  expect(world.outputs).toEqual([told]);
  expect(world.snapshots.wantsEvidence?.digest).toEqual(captured().snapshots.wantsEvidence?.digest);
  world.commit(world.append(evidenceOf(world)));
  expect(world.outputs).toEqual([told]);
  expect(world.snapshots.health).toEqual({ last: 0, problem: "storage-failed" });

  world.diskFailure = undefined;
  while (world.store.lastSeqno < 20) world.append();
  world.commit(16);
  world.commit(world.append(evidenceOf(world)));
  world.snapshots.handleStored(seqno(16), undefined);
  expect(world.snapshots.health).toEqual({ last: 16, problem: null });
});

it("a snapshot without a receipt is dropped and reported", () => {
  const world = captured();
  world.commit(world.append(evidenceOf(world)));
  world.snapshots.handleNoReceipt(seqno(8));
  world.turns();
  expect(world.outputs.slice(1)).toMatchObject([{ type: "snapshot-dropped" }, { problem: "no-receipt" }]);
  expect(world.snapshots.isDue(seqno(100))).toBe(true);
});

it("a snapshot holds the state at its signature, however far the commit goes", () => {
  const one = captured();
  const other = new World();
  while (other.store.lastSeqno < 30) other.append();
  other.commit(30);
  expect(other.snapshots.wantsEvidence?.seqno).toBe(8);
  expect(other.snapshots.wantsEvidence?.digest).toEqual(one.snapshots.wantsEvidence?.digest);
});

it("a node that catches up does not capture snapshots that newer ones have replaced", () => {
  const world = new World();
  while (world.store.lastSeqno < 10) world.append();
  world.append(snapshotEvidence({ seqno: seqno(9), digest: new Uint8Array(32).fill(9) }).writeSet);
  world.commit(8);
  expect(world.snapshots.wantsEvidence).toBeUndefined();
});

it("keeps up with a ledger that grows quickly, although time stands still", () => {
  const worlds = [new World(), new World()];
  for (const world of worlds) {
    const writes = Array.from({ length: 2_000 }, (_, key) => [utf8(`${1_000 + key}`), new Uint8Array(1_000)] as const);
    world.append([{ name: "large", writes, removes: [] }]);
    world.state.housekeeping.restMs = () => 30;
    while (world.store.lastSeqno < 10) world.append();
    world.commit(8);
  }
  const [busy, quiet] = worlds;
  let quietTurns = 0;
  for (; quiet.snapshots.wantsEvidence === undefined; quietTurns++) {
    quiet.nowMs += 30;
    quiet.turns();
  }
  for (let turn = 0; turn <= quietTurns / 8; turn++) {
    busy.state.bytesSinceSnapshot += 1024 * 1024;
    busy.turns();
  }
  expect(quietTurns).toBeGreaterThan(32);
  expect(busy.snapshots.wantsEvidence).toEqual(quiet.snapshots.wantsEvidence);
  expect(Buffer.compare(busy.files.get(8), quiet.files.get(8))).toBe(0);
});
