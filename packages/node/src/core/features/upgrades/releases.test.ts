import type { NodeId } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { members, suite, World } from "../../../../test/core/governance-world.js";
import { recordsApp } from "../../../app/records-app.js";
import { OutputQueue } from "../../../base/outputs.js";
import { formatsIn } from "../../../base/tables.js";
import type { BindOutput } from "../../log/log-output.js";
import { Fitness } from "../../requests/fitness.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { FORMATS_NEWEST } from "../../state/formats.js";
import { migratorOf } from "./migrator.js";
import { Releases } from "./releases.js";

const timing = { electionTimeoutMs: 1_000, heartbeatMs: 100, commitTimeoutMs: 1_000 };
const NEXT = { name: "next", formats: FORMATS_NEWEST + 1 };

/** A primary with the next release, whose service has another voter and a spare. */
class Bench {
  readonly world = new World();
  readonly voter = this.world.join("a");
  readonly spare = this.world.join("s");
  readonly releases: Releases;
  readonly #lastAckMs = new Map<NodeId, number>();
  readonly #outputs = new OutputQueue<BindOutput>();
  #boundTo = 1;
  #nowMs = 0;

  constructor() {
    const { world, voter, spare } = this;
    world.vote("trust-node", voter, 0, 1);
    world.vote("trust-spare", spare, 0, 1);
    for (const id of [voter, spare]) world.takesPart(id);
    const peers = () => [voter, spare].map((node) => ({ node, lastAckMs: this.#lastAckMs.get(node) ?? 0 }));
    const log = {
      replica: {
        get peers() {
          return peers();
        },
      },
      standing: { role: "primary" },
      store: world.store,
      state: {
        get nodes() {
          return world.nodes();
        },
      },
    };
    const config = {
      id: world.first.id,
      suite,
      app: recordsApp,
      start: { type: "new", members },
      release: NEXT,
      timing,
    } as const;
    // Only these parts of the log are used.
    const settings = { ...config, upgradeAfterMs: 10_000, replaceAfterMs: 5_000 };
    const execution = { fitness: new Fitness(settings) };
    const parts = { config: settings, log, execution, outputs: this.#outputs } as unknown as NodeParts<BindOutput>;
    this.releases = new Releases(parts, migratorOf(parts));
  }

  /** Runs for some time, in which these nodes answer. @returns the formats of the service. */
  run(durationMs: number, ...answering: readonly NodeId[]): number {
    for (const endMs = this.#nowMs + durationMs; this.#nowMs < endMs;) {
      this.#nowMs += 500;
      for (const id of answering) {
        this.#lastAckMs.set(id, this.#nowMs);
        const release = { release: NEXT.name, formats: NEXT.formats, boundTo: this.#boundTo, migrations: 0 };
        this.releases.handleReport(id, release, this.#nowMs);
      }
      this.releases.handleTurn(this.#nowMs);
      const writeSet = this.releases.take(this.world.store, 0, this.#nowMs);
      if (writeSet.length > 0) this.world.apply(writeSet);
      for (let output = this.#outputs.pollOutput(); output !== undefined; output = this.#outputs.pollOutput()) {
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
    expect(bench.run(4_000, bench.voter)).toBe(FORMATS_NEWEST);
    expect(bench.releases.state().next?.waitsFor).toEqual([bench.spare]);
    expect(bench.run(20_000, bench.voter)).toBe(FORMATS_NEWEST + 1);
  });

  it("wait for a dead voter", () => {
    const bench = new Bench();
    expect(bench.run(60_000, bench.spare)).toBe(FORMATS_NEWEST);
    expect(bench.releases.state().next?.waitsFor).toEqual([bench.voter]);
  });
});
