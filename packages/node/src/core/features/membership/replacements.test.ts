import type { NodeId } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { World } from "../../../../test/core/governance-world.js";
import { OutputQueue } from "../../../base/outputs.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { replacementsOf } from "./replacements.js";

const timing = { electionTimeoutMs: 1_000, heartbeatMs: 100, commitTimeoutMs: 1_000 };
const LAST = 5_000;

/** A primary whose service has four other nodes. The last one is a spare. */
class Bench {
  readonly world = new World();
  readonly ids = ["a", "b", "c", "s"].map((name) => this.world.join(name));
  readonly lastAckMs: number[] = [0, 0, 0, 0];
  readonly matchSeqno = [LAST, LAST, LAST, LAST];
  readonly replacements: ReturnType<typeof replacementsOf>;
  readonly outputs = new OutputQueue<never>(true);
  /** The first entry that each node holds. */
  firsts = [1, 1, 1, 1];
  damaged: number[] = [];
  removedNodes: readonly NodeId[] = [];
  commitSeqno = 0;
  nowMs = 0;

  constructor(replaceAfterMs = 10_000) {
    const [a, b, c, spare] = this.ids as [NodeId, NodeId, NodeId, NodeId];
    for (const id of [a, b, c]) this.world.vote("trust-node", id, 0, 1);
    this.world.vote("trust-spare", spare, 0, 1);
    for (const id of this.ids) this.world.takesPart(id);
    const bench = this;
    const replica = {
      lastSeqno: LAST,
      get commitSeqno() {
        return bench.commitSeqno;
      },
      get removedNodes() {
        return bench.removedNodes;
      },
      get configurations() {
        return [{ seqno: 1, nodes: bench.world.configured }];
      },
      get peers() {
        return bench.ids.map((node, at) => ({
          node,
          lastAckMs: bench.lastAckMs[at],
          matchSeqno: bench.matchSeqno[at],
        }));
      },
      status: () => "committed",
    };
    const log = {
      replica,
      state: {
        get nodes() {
          return bench.world.nodes();
        },
      },
    };
    // Only these parts of the log are used.
    const config = { id: this.world.first.id, timing, replaceAfterMs };
    const nodes = () =>
      this.ids.map((id, at) => ({
        id,
        holds: { first: this.firsts[at], damaged: this.damaged.includes(at) },
        answers: at !== 2,
      }));
    const holdings = { state: () => ({ nodes: nodes() }) };
    this.replacements = replacementsOf({ config, log, outputs: this.outputs } as unknown as NodeParts, holdings);
  }

  /** Runs for some time, in which only these nodes answer. @returns who was replaced by whom. */
  run(durationMs: number, ...answering: number[]): string[] {
    const replaced: string[] = [];
    for (const endMs = this.nowMs + durationMs; this.nowMs < endMs;) {
      this.nowMs += 100;
      for (const at of answering) this.lastAckMs[at] = this.nowMs;
      this.replacements.handleTick(this.nowMs);
      const writeSet = this.replacements.take(this.world.store, 0, this.nowMs);
      if (writeSet.length > 0) this.world.apply(writeSet);
      const event = this.outputs.pollOutput()?.event;
      if (event?.type === "replaced")
        replaced.push([event.node, event.by].map((id) => "abcs"[this.ids.indexOf(id)]).join());
      if (event?.heldOnly) replaced.push(`only it has ${event.heldOnly.first} to ${event.heldOnly.last}`);
    }
    return replaced;
  }
}

describe("Replacements", () => {
  it("lets a spare take the place of the silent node, and says so once that is committed", () => {
    const bench = new Bench();
    expect(bench.run(10_500, 0, 1, 3)).toEqual([]);
    expect(bench.world.configured).toContain(bench.ids[2]);
    expect(bench.run(1_000, 0, 1, 3)).toEqual([]);
    expect(bench.world.configured).not.toContain(bench.ids[2]);
    bench.commitSeqno = LAST + 1;
    expect(bench.run(100, 0, 1, 3)).toEqual(["c,s"]);
    expect(bench.run(60_000, 0, 1, 3)).toEqual([]);
  });

  it("says which entries only the silent node has", () => {
    const bench = new Bench();
    bench.firsts = [40, 60, 1, 80];
    bench.run(11_500, 0, 1, 3);
    bench.commitSeqno = LAST + 1;
    expect(bench.run(100, 0, 1, 3)).toEqual(["c,s", "only it has 1 to 39"]);
  });

  it("warns of the last good copy if all other nodes are damaged", () => {
    const bench = new Bench();
    bench.damaged = [0, 1, 3];
    bench.run(11_500, 0, 1, 3);
    bench.commitSeqno = LAST + 1;
    expect(bench.run(100, 0, 1, 3)).toEqual(["c,s", `only it has 1 to ${LAST}`]);
  });

  it.each<[string, (bench: Bench) => void]>([
    ["the spare is silent too", (bench) => bench.run(60_000, 0, 1)],
    [
      "the spare lacks entries",
      (bench) => {
        bench.matchSeqno[3] = 0;
        bench.run(60_000, 0, 1, 3);
      },
    ],
    [
      "the last change is not complete",
      (bench) => {
        bench.removedNodes = bench.ids;
        bench.run(60_000, 0, 1, 3);
      },
    ],
    ["no majority answers", (bench) => bench.run(60_000, 0, 3)],
    [
      "every node answers now and then",
      (bench) => [1, 2, 3, 4].map(() => [bench.run(9_000, 0, 1, 3), bench.run(100, 2)]),
    ],
    [
      "the network heals, and the spare is heard a moment before the others",
      (bench) => [bench.run(60_000, 0, 1), bench.run(900, 0, 1, 3), bench.run(60_000, 0, 1, 2, 3)],
    ],
    [
      "the primary was suspended, and nobody knows who was silent",
      (bench) => {
        bench.run(5_000, 0, 1, 2, 3);
        bench.nowMs += 3_600_000;
        bench.run(9_000, 0, 1, 3);
      },
    ],
  ])("replaces nobody when %s", (_, happens) => {
    const bench = new Bench();
    happens(bench);
    expect(bench.world.configured).toHaveLength(4);
    expect(bench.world.configured).not.toContain(bench.ids[3]);
  });
});
