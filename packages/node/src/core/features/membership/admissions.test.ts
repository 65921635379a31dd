import { nativeSuite as suite } from "@sealane/crypto/native";
import { base64, type NodeId, type Seqno, seqno, view } from "@sealane/wire";
import { describe, expect, it, vi } from "vitest";
import { bareLog } from "../../../../test/core/bare-log.js";
import { recordsApp } from "../../../app/records-app.js";
import { OutputQueue } from "../../../base/outputs.js";
import { SINGLE } from "../../../base/tables.js";
import { FeatureList } from "../../feature-list.js";
import type { ReplicatedLog } from "../../log/replicated-log.js";
import { SIGNING_DEFAULTS } from "../../state/config.js";
import { endorseNode, newServiceKeys, nodeIdOf } from "../../state/identity.js";
import { Machine } from "../../state/machine.js";
import { configuration, type NodeInfo, nodeInfos } from "../../state/tables.js";
import { JoinerQuotes } from "../attestation/joiner-quotes.js";
import { genesisOf } from "../governance/genesis.js";
import { admissions } from "./admissions.js";

/** The log of a service's first node. It has trusted a joiner that has not taken part yet. */
class World {
  readonly log: ReplicatedLog;
  readonly joiner: NodeId;
  readonly trustedAt: Seqno;
  readonly features: FeatureList;

  constructor() {
    const service = newServiceKeys(suite);
    const keyPair = suite.generateKeyPair("P-384");
    const { publicKey } = keyPair;
    const id = nodeIdOf(suite, publicKey);
    const start = { type: "new", members: [] } as const;
    const config = {
      ...{ suite, app: recordsApp, id, keyPair, service, start },
      certificate: endorseNode(suite, service, { id, publicKey, hosts: [] }),
      ledgerSecrets: [{ from: seqno(1), key: suite.randomBytes(32) }],
      nodeAddress: "n:1",
      apiAddress: "n:2",
      timing: { electionTimeoutMs: 1_000, heartbeatMs: 100, commitTimeoutMs: 1_000 },
      signing: SIGNING_DEFAULTS,
      observe: false,
    };
    this.log = bareLog(config);
    this.log.append(genesisOf(config, start, this.log.store, new JoinerQuotes(config)), 0);
    const joinerKey = suite.generateKeyPair("P-384").publicKey;
    this.joiner = nodeIdOf(suite, joinerKey);
    const trust = this.log.store.begin();
    const record: NodeInfo = {
      status: "Trusted",
      public_key: base64(joinerKey.spki),
      node_address: "j:1",
      api_address: "j:2",
    };
    trust.map(nodeInfos).put(this.joiner, record);
    this.trustedAt = this.log.append(trust.writeSet(), 0).seqno;
    this.log.handleFlush(0);
    this.features = new FeatureList(this.log, new Machine(new OutputQueue()), [
      { duties: [admissions(this.log, 100)] },
    ]);
  }

  get members(): readonly NodeId[] {
    return this.log.store.read("latest").map(configuration).get(SINGLE)?.nodes ?? [];
  }

  /** The joiner says which entry it has stored last. */
  acknowledge(lastSeqno: Seqno, nowMs: number, view = this.log.replica.view): void {
    this.log.followLearners(nowMs);
    this.log.handleMessage(this.joiner, { type: "append-entries-response", view, lastSeqno, success: true }, [], nowMs);
    this.features.write(nowMs);
  }

  /** Changes the record of the joiner. */
  record(change: Partial<NodeInfo>): Seqno {
    const tx = this.log.store.begin();
    const info = tx.map(nodeInfos).get(this.joiner);
    if (info === undefined) throw new Error("the joiner is on record");
    tx.map(nodeInfos).put(this.joiner, { ...info, ...change });
    return this.log.append(tx.writeSet(), 0).seqno;
  }

  get isOnRecord(): boolean {
    return this.log.store.read("latest").map(nodeInfos).get(this.joiner)?.joined === true;
  }
}

describe("Admissions", () => {
  it("records a node once, when it acknowledges the entry that trusted it", () => {
    const world = new World();
    const { log, trustedAt } = world;
    world.acknowledge(seqno(trustedAt - 1), 1);
    const before = log.replica.lastSeqno;
    world.acknowledge(trustedAt, 1);
    world.acknowledge(trustedAt, 1);
    expect(log.replica.lastSeqno).toBe(before + 1);
  });

  it("ignores a late acknowledgement from an earlier view, whose entries may be gone", () => {
    const world = new World();
    world.acknowledge(world.trustedAt, 1, view(1));
    expect(world.isOnRecord).toBe(false);
  });

  it("lets a node count for majorities only when it has nearly caught up", () => {
    const world = new World();
    const { log, joiner, trustedAt, members } = world;
    const tx = log.store.begin();
    tx.put("public:words", new Uint8Array(1), new Uint8Array(1));
    const writeSet = tx.writeSet();
    for (let entry = 0; entry < 1_100; entry++) log.append(writeSet, 1);
    world.acknowledge(trustedAt, 1);
    expect(world.members).toEqual(members);
    world.acknowledge(seqno(trustedAt + 500), 1);
    expect(world.members).toEqual([...members, joiner].sort());
  });

  it("keeps a spare out of the configuration until members want it to count", () => {
    const world = new World();
    const { joiner, members } = world;
    world.acknowledge(world.record({ spare: true }), 1);
    expect([world.isOnRecord, world.members]).toEqual([true, members]);
    world.acknowledge(world.record({ spare: false }), 1);
    expect(world.members).toEqual([...members, joiner].sort());
  });

  it("waits while the primary refuses writes, and then for a sign that the node still lives", () => {
    const world = new World();
    const accepts = vi.spyOn(world.log, "acceptsWrites", "get").mockReturnValue(false);
    world.acknowledge(world.trustedAt, 5);
    expect(world.isOnRecord).toBe(false);
    accepts.mockRestore();
    world.features.write(500);
    expect(world.isOnRecord).toBe(false);
    world.acknowledge(world.trustedAt, 600);
    expect(world.isOnRecord).toBe(true);
  });
});
