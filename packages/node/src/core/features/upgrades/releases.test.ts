import { type NodeId, seqno, view } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { members, World } from "../../../../test/core/governance-world.js";
import { recordsApp } from "../../../app/records-app.js";
import type { ReplicatedLog } from "../../log/replicated-log.js";
import { FORMATS_NEWEST, formatsIn } from "../../state/formats.js";
import { Releases } from "./releases.js";

const timing = { electionTimeoutMs: 1_000, heartbeatMs: 100, commitTimeoutMs: 1_000 };
const NEXT = { name: "next", formats: FORMATS_NEWEST + 1 };

/** A primary with the next release, whose service has another member and a spare. */
class Bench {
  readonly world = new World();
  readonly member = this.world.join("a");
  readonly spare = this.world.join("s");
  readonly releases: Releases;
  readonly #lastAckMs = new Map<NodeId, number>();
  #boundTo = 1;
  #nowMs = 0;

  constructor() {
    const { world, member, spare } = this;
    world.vote("trust-node", member, 0, 1);
    world.vote("trust-spare", spare, 0, 1);
    for (const id of [member, spare]) world.takesPart(id);
    const peers = () => [member, spare].map((node) => ({ node, lastAckMs: this.#lastAckMs.get(node) ?? 0 }));
    const log = {
      replica: {
        get peers() {
          return peers();
        },
      },
      standing: { role: "primary" },
      refusesWrites: false,
      store: world.store,
      migrator: { canRun: () => true },
      state: {
        get nodes() {
          return world.nodes();
        },
      },
      append(writeSet: Parameters<World["apply"]>[0]) {
        world.apply(writeSet);
        return { view: view(2), seqno: seqno(1) };
      },
    };
    const config = {
      id: world.first.id,
      app: recordsApp,
      start: { type: "new", members },
      release: NEXT,
      timing,
    } as const;
    // Only these parts of the log are used.
    this.releases = new Releases(
      { ...config, upgradeAfterMs: 10_000, replaceAfterMs: 5_000 },
      log as unknown as ReplicatedLog,
    );
  }

  /** Runs for some time, in which these nodes answer. @returns the formats of the service. */
  run(durationMs: number, ...answering: readonly NodeId[]): number {
    for (const endMs = this.#nowMs + durationMs; this.#nowMs < endMs; ) {
      this.#nowMs += 500;
      for (const id of answering) {
        this.#lastAckMs.set(id, this.#nowMs);
        const release = { release: NEXT.name, formats: NEXT.formats, boundTo: this.#boundTo, migrations: 0 };
        this.releases.handleReport(id, release, this.#nowMs);
      }
      this.releases.handleTurn(this.#nowMs);
      for (let output = this.releases.pollOutput(); output !== undefined; output = this.releases.pollOutput()) {
        if (output.type !== "bind") continue;
        this.#boundTo = output.needs.formats;
        this.releases.handleBound(this.#boundTo);
      }
    }
    return formatsIn(this.world.store.read("latest"));
  }
}

describe("new formats", () => {
  it("do not wait for a dead spare", () => {
    const bench = new Bench();
    expect(bench.run(4_000, bench.member)).toBe(FORMATS_NEWEST);
    expect(bench.releases.state().next?.waitsFor).toEqual([bench.spare]);
    expect(bench.run(20_000, bench.member)).toBe(FORMATS_NEWEST + 1);
  });

  it("wait for a dead member", () => {
    const bench = new Bench();
    expect(bench.run(60_000, bench.spare)).toBe(FORMATS_NEWEST);
    expect(bench.releases.state().next?.waitsFor).toEqual([bench.member]);
  });
});
