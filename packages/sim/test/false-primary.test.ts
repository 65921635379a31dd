/**
 * An attacker with a stolen node key pretends to be the primary, and sends real entries with
 * changed flags. A backup can check those flags only when it has the next signature
 * (docs/spec/consensus.md §8.5).
 */
import { Channel } from "@sealane/channel";
import { entriesDigest, FLAG_CHUNK_ENDS_AFTER, FLAG_CHUNK_ENDS_BEFORE } from "@sealane/ledger/append";
import type { NodeEvent } from "@sealane/node/core";
import { type NodeId, seqno, utf8, type View, view } from "@sealane/wire";
import { encodeConsensus, FRAME_CHANNEL, FRAME_CONSENSUS } from "@sealane/wire/messages";
import { expect, it } from "vitest";
import { Cluster, type SimulatedNode } from "../src/cluster.js";

const IV_VIEW_OFFSET = 32;
const PUT = { method: "PUT", path: "/records/k", body: utf8('{"value":1}') };

/** The attacker, who uses the key and the network address of a node. */
class FalsePrimary {
  readonly #cluster: Cluster;
  readonly #channel: Channel;
  readonly #transport: ReturnType<Cluster["network"]["transport"]>;

  constructor(cluster: Cluster, stolen: SimulatedNode, victim: SimulatedNode) {
    this.#cluster = cluster;
    const { suite, id, keyPair, certificate, service } = stolen.config;
    const trust = { serviceCertificate: service.certificate, trusted: () => true };
    this.#channel = new Channel({ suite, self: { id, keyPair, certificate }, peer: victim.id, trust });
    this.#transport = cluster.network.transport({
      self: id,
      onFrame: ({ from, type, payload }) => {
        if (type !== FRAME_CHANNEL || from !== victim.id) return "unproven";
        const verdict = this.#channel.handleFrame(payload, cluster.nowMs);
        this.#drain();
        return verdict;
      },
    });
    this.#transport.setPeer(victim.id, victim.config.nodeAddress);
    this.#channel.initiate(cluster.nowMs);
    this.#drain();
    cluster.until(() => this.#channel.isOpen, 100);
  }

  /** Sends entries of one view. The first one follows `previous`. */
  append(current: View, previous: Uint8Array, entries: readonly Uint8Array[]): void {
    const { suite } = this.#cluster.places[0]?.config ?? {};
    const [first] = entries;
    if (suite === undefined || first === undefined) throw new Error("there is nothing to send");
    const prevSeqno = seqnoOf(previous);
    const header = encodeConsensus(
      {
        type: "append-entries",
        view: current,
        seqno: seqno(prevSeqno + entries.length),
        prevSeqno,
        prevView: viewOf(previous),
        commitSeqno: seqno(0),
        viewOfSeqno: viewOf(first),
      },
      entriesDigest(
        suite,
        entries.map((entry) => suite.sha256(entry)),
      ),
    );
    const trailer = this.#channel.seal(header, this.#cluster.nowMs);
    if (trailer === undefined) throw new Error("the channel is not open");
    this.#transport.send(this.#channel.peer, FRAME_CONSENSUS, [header, trailer, ...entries]);
    this.#cluster.run(20);
  }

  end(): void {
    void this.#transport.close(); // the simulated network closes at once
  }

  #drain(): void {
    for (let output = this.#channel.pollOutput(); output.type !== "wait" && output.type !== "idle";) {
      if (output.type === "transmit") this.#transport.send(this.#channel.peer, output.frameType, output.parts);
      output = this.#channel.pollOutput();
    }
  }
}

function viewOf(entry: Uint8Array): View {
  return view(new DataView(entry.buffer, entry.byteOffset).getUint32(IV_VIEW_OFFSET, true));
}

function seqnoOf(entry: Uint8Array) {
  return seqno(Number(new DataView(entry.buffer, entry.byteOffset).getBigUint64(IV_VIEW_OFFSET - 8, true)));
}

/**
 * The second of three nodes misses a write and its signature. The attacker has both, and the key of
 * the third node.
 */
function theft() {
  const rejected: { by: NodeId; peer: NodeId; code: string }[] = [];
  const see = (by: NodeId, event: NodeEvent) => {
    if (event.type === "rejected") rejected.push({ by, peer: event.peer, code: event.code });
  };
  const cluster = new Cluster({
    seed: 1,
    observer: {
      handleStart: () => {},
      handleOutput: ({ id }, output) => output.type === "event" && see(id, output.event),
      handleTurn: () => {},
      handleEnd: () => {},
    },
  });
  const first = cluster.found();
  const victim = cluster.join(first);
  const stolen = cluster.join(first);
  cluster.run(1_000);
  cluster.network.cut(first.id, victim.id);
  cluster.network.cut(victim.id, first.id);
  expect(cluster.ask(first, PUT)?.status).toBe(200);
  stolen.kill();
  const previous = Uint8Array.from(victim.disk.ledger.entries.at(-1) ?? []);
  const [write, signature] = first.disk.ledger.entries
    .slice(victim.disk.ledger.lastSeqno)
    .map((entry) => Uint8Array.from(entry));
  if (write === undefined || signature === undefined) throw new Error("the victim has missed nothing");
  const thief = new FalsePrimary(cluster, stolen, victim);
  return { cluster, first, victim, stolen, thief, previous, write, signature, rejected };
}

function withFlags(entry: Uint8Array, flags: number): Uint8Array {
  const changed = Uint8Array.from(entry);
  changed[1] = flags;
  return changed;
}

/** The two other nodes agree again, and can write. They are a majority only together. */
function expectRecovery(cluster: Cluster, nodes: readonly SimulatedNode[]): void {
  cluster.network.heal();
  cluster.until(() => cluster.primary !== undefined && cluster.ask(cluster.primary, PUT)?.status === 200, 20_000);
  cluster.run(500);
  for (const node of nodes) expect(node.disk.ledger.entries.length).toBe(nodes[0]?.disk.ledger.entries.length);
}

it.each([0, 1])(
  "a backup drops an entry with a wrong flag when the signature does not match, %i views ahead",
  (ahead) => {
    const { cluster, first, victim, stolen, thief, previous, write, signature, rejected } = theft();
    const current = view((victim.replication?.view ?? 0) + ahead);
    const signedTo = victim.replication?.lastCommittableSeqno;
    const changed = withFlags(write, FLAG_CHUNK_ENDS_BEFORE);
    thief.append(current, previous, [changed]);
    expect(victim.disk.ledger.lastSeqno).toBe(seqnoOf(write));
    thief.append(current, changed, [signature]);
    expect(victim.replication?.lastSeqno).toBe(signedTo);
    expect(rejected).toContainEqual({ by: victim.id, peer: stolen.id, code: "root-mismatch" });
    thief.append(current, previous, [changed]); // now the real primary must repair the entry
    thief.end();
    expectRecovery(cluster, [first, victim]);
  },
);

it.each([FLAG_CHUNK_ENDS_AFTER, FLAG_CHUNK_ENDS_BEFORE])(
  "a backup refuses a signature with the wrong flag %i",
  (flag) => {
    const { cluster, first, victim, thief, previous, write, signature } = theft();
    expect(signature[1]).toBe(0);
    const next = view((victim.replication?.view ?? 0) + 1);
    thief.append(next, previous, [write, withFlags(signature, flag)]);
    expect(victim.replication?.lastSeqno).toBeLessThan(seqnoOf(signature));
    thief.end();
    expectRecovery(cluster, [first, victim]);
  },
);
