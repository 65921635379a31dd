/**
 * A pair of real nodes with a proxy between them that flips one bit of a chosen frame. The nodes
 * must never accept changed data, and they must recover by themselves.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nativeSuite } from "@sealane/crypto/native";
import { decodeEntry, LedgerSecrets } from "@sealane/ledger";
import { fromUtf8 } from "@sealane/wire";
import { expect } from "vitest";
import { Cluster } from "../src/cluster/cluster.js";
import { FrameSplitter } from "../src/cluster/frame-splitter.js";
import type { Tap } from "../src/cluster/link-proxy.js";
import { readSecrets } from "../src/cluster/secrets.js";
import { until } from "../src/cluster/until.js";
import { readLedgerBytes } from "./ledger-bytes.js";

const TIMES = { electionTimeoutMs: 1_500, heartbeatMs: 50, commitTimeoutMs: 1_000 };
const RECOVERY_MS = 240_000;

/** The head of a frame: u32 size | u64 type | u64 length of the id | 64 characters of the id. */
export const HEAD_BYTES = 84;
export const CHANNEL = 0;
export const CONSENSUS = 1;
export const FORWARDED = 2;

const FRAME_BYTES_MAX = 64 * 1024 * 1024;

/** Each key and each value of a write contains this text. */
export const SECRET = "confidential";

interface Write {
  readonly key: string;
  readonly value: unknown;
  readonly txId: string;
}

export type Fits = (frame: Uint8Array) => boolean;

/** The u64 at an offset, or -1 after the end. */
export function u64(bytes: Uint8Array, offset: number): number {
  if (bytes.length < offset + 8) return -1;
  return Number(new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength).getBigUint64(offset, true));
}

export function isFrame(frame: Uint8Array, type: number, kind: number): boolean {
  return u64(frame, 4) === type && u64(frame, HEAD_BYTES) === kind;
}

/** Flips one bit of the next frame that fits, and lets all others pass. */
class Vandal {
  /** All frames, as the nodes have sent them. */
  readonly frames: Buffer[] = [];
  #wanted: { readonly fits: Fits; readonly offset: number } | undefined;
  #done: () => void = () => undefined;

  /** @param offset - From the start of the frame, or from its end if negative. */
  flipNext(fits: Fits, offset: number): Promise<void> {
    this.#wanted = { fits, offset };
    return new Promise((resolve) => {
      this.#done = resolve;
    });
  }

  readonly tap = (): Tap => {
    const splitter = new FrameSplitter(FRAME_BYTES_MAX);
    return (chunk) => splitter.push(chunk).map((frame) => this.#change(frame));
  };

  #change(frame: Uint8Array): Uint8Array {
    this.frames.push(Buffer.from(frame));
    if (this.#wanted === undefined || !this.#wanted.fits(frame)) return frame;
    const at = this.#wanted.offset < 0 ? frame.length + this.#wanted.offset : this.#wanted.offset;
    this.#wanted = undefined;
    const changed = Uint8Array.from(frame);
    changed[at] = (changed[at] ?? 0) ^ (1 << (at % 8));
    this.#done();
    return changed;
  }
}

export class TamperedPair {
  readonly cluster: Cluster;
  /** How often the nodes refused something, by reason. */
  readonly refusals = new Map<string, number>();
  readonly #dir: string;
  readonly #vandal: Vandal;
  readonly #acknowledged: Write[] = [];
  #writes = 0;

  private constructor(cluster: Cluster, dir: string, vandal: Vandal) {
    this.cluster = cluster;
    this.#dir = dir;
    this.#vandal = vandal;
    cluster.subscribe({
      changed: () => undefined,
      observed: (_, events) => {
        for (const { group, what } of events) {
          if (group === "rejected") this.refusals.set(what, (this.refusals.get(what) ?? 0) + 1);
        }
      },
    });
  }

  static async open(): Promise<TamperedPair> {
    const dir = await mkdtemp(join(tmpdir(), "sealane-tamper-test-"));
    const vandal = new Vandal();
    const cluster = await Cluster.open({ nodes: 2, dataDir: dir, temporary: false, tap: vandal.tap, ...TIMES });
    const pair = new TamperedPair(cluster, dir, vandal);
    await cluster.bringUp();
    return pair;
  }

  /** What an eavesdropper between the nodes has seen. */
  get frames(): readonly Buffer[] {
    return this.#vandal.frames;
  }

  /** The entries in the files of a node. */
  ledgerOf(index: number): Promise<readonly Buffer[]> {
    return readLedgerBytes(join(this.cluster.dataDir(index), "ledger"));
  }

  async close(): Promise<void> {
    await this.cluster.close();
    await rm(this.#dir, { recursive: true, force: true });
  }

  /** Flips one bit while `provoke` runs, then checks that writes work through both nodes. */
  async flipAndRecover(fits: Fits, offset: number, provoke: () => Promise<void>): Promise<void> {
    await Promise.all([this.#vandal.flipNext(fits, offset), provoke()]);
    for (const via of [0, 1]) {
      await this.write(via);
      await this.#bothAgree();
    }
  }

  /** Writes through a node and waits until the write is committed. */
  async write(via: number): Promise<void> {
    this.#writes += 1;
    const [key, value] = [`${SECRET}-${this.#writes}`, { text: SECRET, number: this.#writes, via }];
    const { txId } = await this.cluster.client(via).put(key, value, { timeoutMs: RECOVERY_MS });
    this.#acknowledged.push({ key, value, txId });
  }

  /** A new process has no keys, so the nodes must exchange new ones. */
  async restartBackup(): Promise<void> {
    await this.cluster.node(1).kill();
    await this.cluster.restart(1);
  }

  /** @returns the last seqno, once both nodes have committed it. */
  settle(): Promise<number> {
    return until("both nodes have committed the same last entry", () => this.#settled(), { timeoutMs: RECOVERY_MS });
  }

  /** Stops both nodes. Their ledgers must be equal and hold each write exactly once. */
  async judge(): Promise<void> {
    const committed = await this.settle();
    await Promise.all([0, 1].map((index) => this.cluster.node(index).stop()));
    const entries = (await this.ledgerOf(0)).slice(0, committed);
    expect(entries).toHaveLength(committed);
    expect((await this.ledgerOf(1)).slice(0, committed)).toEqual(entries);
    const secrets = new LedgerSecrets(await readSecrets(this.cluster.dataDir(0)));
    const stored = entries.flatMap((bytes): Write[] => {
      const { view, seqno, privateMaps } = decodeEntry(nativeSuite, secrets, bytes);
      const { writes = [] } = privateMaps?.find(({ name }) => name === "records") ?? {};
      const txId = `${view}.${seqno}`;
      return writes.map(([key, value]) => ({ key: fromUtf8(key), value: JSON.parse(fromUtf8(value)), txId }));
    });
    expect(stored).toHaveLength(this.#writes);
    expect(stored).toEqual(expect.arrayContaining(this.#acknowledged));
  }

  /** The last write reads the same on both nodes. */
  async #bothAgree(): Promise<void> {
    const last = this.#acknowledged.at(-1);
    if (last === undefined) throw new Error("nothing was written");
    for (const node of [0, 1]) {
      const client = this.cluster.client(node);
      await client.waitForCommit(last.txId, { timeoutMs: RECOVERY_MS });
      const record = await client.get(last.key, { timeoutMs: RECOVERY_MS });
      expect([record.value, record.txId]).toEqual([last.value, last.txId]);
    }
  }

  async #settled(): Promise<number | undefined> {
    const [first, second] = await Promise.all([0, 1].map((index) => this.cluster.client(index).state()));
    if (first === undefined || first.committed !== second?.committed) return undefined;
    return first.committed.endsWith(`.${first.lastSeqno}`) ? first.lastSeqno : undefined;
  }
}
