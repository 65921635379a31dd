/**
 * The snapshots of a node on disk. They have their own queue, because nothing waits for a snapshot.
 * If the disk refuses one, the node continues with the older ones.
 *
 * Others can write the folder too. So the store hands out only snapshots that this process has
 * written or verified, and checks each piece of them again when it reads it.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { LedgerError, type LedgerFile, type LedgerSecret, LedgerSecrets } from "@sealane/ledger";
import { type Disk, type GrowingSnapshot, SnapshotDirectory } from "@sealane/ledger/files";
import { parseSnapshotName, type SnapshotName } from "@sealane/ledger/snapshot";
import { seqno } from "@sealane/wire";
import type { Output } from "../../core/output.js";
import { systemEnvironment } from "../shared/environment.js";
import { Problems } from "../shared/problems.js";
import { PIECE_BYTES, PieceDigests } from "./piece-digests.js";

export type SnapshotFileOutput = Extract<
  Output,
  { type: "snapshot-piece" | "snapshot-dropped" | "snapshot-committed" }
>;

/** The number of committed snapshots to keep. The second is for when the newest is damaged. */
const KEPT = 2;
const SEND = "send its snapshot";

/** A snapshot, and the bytes that this process has written or verified. */
export interface KnownSnapshot {
  readonly name: SnapshotName;
  readonly digests: PieceDigests;
}

export class SnapshotStore {
  readonly #directory: SnapshotDirectory;
  readonly #problems: Problems;
  readonly #suite: CryptoSuite;
  #onDamaged: (seqno: number) => void = () => {};
  readonly #known = new Map<string, KnownSnapshot>();
  /** The snapshot that the core is taking now. */
  #growing: { readonly file: GrowingSnapshot; readonly digests: PieceDigests } | undefined;
  #work: Promise<unknown> = Promise.resolve();
  /** Finds a snapshot of an earlier process. It does the work only once. */
  #findEarlier = async (): Promise<unknown> => undefined;
  #isClosed = false;

  private constructor(directory: SnapshotDirectory, problems: Problems, suite: CryptoSuite) {
    this.#suite = suite;
    this.#directory = directory;
    this.#problems = problems;
  }

  /**
   * Opens the directory, and removes snapshots that were not committed when the node ended.
   * @param onDamaged - Hears of a snapshot that has changed since it was verified.
   * @throws LedgerError `storage-failed`.
   */
  static async open(
    path: string,
    disk: Disk,
    problems = new Problems(),
    { suite } = systemEnvironment,
    onDamaged: (seqno: number) => void = () => {},
  ): Promise<SnapshotStore> {
    const directory = await SnapshotDirectory.open(path, disk);
    for (const { name, committed } of await directory.list()) if (!committed) await directory.remove(name);
    const store = new SnapshotStore(directory, problems, suite);
    store.#onDamaged = onDamaged;
    return store;
  }

  /** Takes note of a file in the folder that the caller has verified. */
  add(snapshot: KnownSnapshot): void {
    this.#known.set(snapshot.name.name, snapshot);
  }

  /**
   * For a node that has started without reading a snapshot. It verifies the newest one when
   * somebody asks for it, because that takes as long as to read it.
   */
  addWhenAsked(serviceCertificate: string, secrets: readonly LedgerSecret[]): void {
    let found: Promise<unknown> | undefined;
    const all = { from: 0, to: Number.MAX_SAFE_INTEGER };
    this.#findEarlier = () => {
      found ??= this.#problems.watch(SEND, this.newest(all, serviceCertificate, secrets));
      return found;
    };
  }

  /** The newest known snapshot whose file is still there. */
  async newestName(): Promise<SnapshotName | undefined> {
    if (this.#known.size === 0) await this.#findEarlier();
    for (const { name } of [...this.#known.values()].sort((a, b) => b.name.seqno - a.name.seqno)) {
      if ((await this.size(name.name)) !== undefined) return name;
    }
    return undefined;
  }

  /** The size of a known snapshot in bytes. Undefined for all others, and if its file is gone. */
  async size(name: string): Promise<number | undefined> {
    const known = this.#known.get(name)?.digests.size;
    if (known === undefined) return undefined;
    try {
      if ((await this.#directory.size(name)) !== known) throw changed(name);
      return known;
    } catch (error) {
      if (!(error instanceof LedgerError)) throw error;
      if (error.code !== "not-found") this.#problems.failed(SEND, error);
      return undefined;
    }
  }

  /**
   * Reads a part of a known snapshot.
   * @throws LedgerError `not-found`, `storage-failed`; `corrupt` before the first changed piece.
   */
  async *pieces(name: string, position: number, length: number): AsyncGenerator<Uint8Array, void, undefined> {
    const digests = this.#known.get(name)?.digests;
    if (digests === undefined) throw new LedgerError("not-found", `this node does not know ${name}`);
    const end = position + length;
    let at = position - (position % PIECE_BYTES);
    const through = Math.min(digests.size, Math.ceil(end / PIECE_BYTES) * PIECE_BYTES);
    for await (const read of this.#directory.pieces(name, at, through - at)) {
      // One read has whole pieces, unless the file ends there.
      for (let offset = 0; offset < read.length; offset += PIECE_BYTES, at += PIECE_BYTES) {
        const piece = read.subarray(offset, offset + PIECE_BYTES);
        if (!digests.fits(at / PIECE_BYTES, piece)) {
          this.#onDamaged(this.#known.get(name)?.name.seqno ?? 0);
          this.#known.delete(name);
          this.#problems.failed(SEND, changed(name));
          throw changed(name);
        }
        yield piece.subarray(Math.max(0, position - at), end - at);
      }
    }
    this.#problems.worked(SEND);
  }

  /**
   * Starts a file for a snapshot from another node. End it with `keep` or `discard`.
   * @throws LedgerError `storage-failed`.
   */
  receive(name: SnapshotName): Promise<GrowingSnapshot> {
    return this.#directory.create(seqno(name.seqno));
  }

  /** Keeps a verified snapshot from another node. @throws LedgerError `storage-failed`. */
  async keep({ name, file, digests }: KnownSnapshot & { readonly file: GrowingSnapshot }): Promise<void> {
    await this.#keep(file, name.evidenceSeqno, digests);
  }

  async remove({ name }: SnapshotName): Promise<void> {
    this.#known.delete(name);
    await this.#directory.remove(name);
  }

  /**
   * Carries out a decision of the core.
   * @returns the reason if that failed. Only the snapshot is lost then, because the ledger has
   *   everything.
   */
  handle(output: SnapshotFileOutput): Promise<string | undefined> {
    const done = this.#work
      .then(() => this.#carryOut(output))
      .then(
        () => undefined,
        async (cause: unknown) => {
          if (!(cause instanceof LedgerError)) throw cause;
          await this.#discard();
          return cause.message;
        },
      );
    this.#work = done;
    return done;
  }

  /** Finishes the queue. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#work;
    await this.#discard();
  }

  /**
   * Finds the newest snapshot in a range of seqnos that verifies.
   * @param serviceCertificate - PEM.
   * @param secrets - With them, a forged snapshot is refused. Without them, anyone who can choose
   *   the claims of a transaction can forge one.
   */
  async newest(range: { from: number; to: number }, serviceCertificate: string, secrets?: readonly LedgerSecret[]) {
    const opening = secrets && { secrets: new LedgerSecrets(secrets) };
    const options = { suite: this.#suite, ...opening, serviceCertificates: [serviceCertificate] };
    const { takeNothing, verifySnapshotFile } = await import("./verifiers.js");
    const verify = async (file: LedgerFile, name: SnapshotName): Promise<SnapshotName> => {
      const digests = new PieceDigests();
      const read: LedgerFile["read"] = (...range) =>
        this.#isClosed ? Promise.reject(new LedgerError("closed", "the node has stopped")) : file.read(...range);
      await verifySnapshotFile(name, digests.recording({ size: file.size, read }), { ...options, take: takeNothing });
      this.add({ name, digests });
      return name;
    };
    return (await this.#directory.newest(verify, range)).found;
  }

  async #carryOut(output: SnapshotFileOutput): Promise<void> {
    switch (output.type) {
      case "snapshot-piece":
        if (this.#growing?.file.seqno !== output.seqno) {
          await this.#discard();
          this.#growing = { file: await this.#directory.create(output.seqno), digests: new PieceDigests() };
        }
        this.#growing.digests.add(output.bytes);
        await this.#growing.file.append(output.bytes);
        break;
      case "snapshot-dropped":
        await this.#discard();
        break;
      case "snapshot-committed":
        if (this.#growing === undefined) break;
        this.#growing.digests.add(output.receipt);
        await this.#growing.file.append(output.receipt);
        await this.#keep(this.#growing.file, output.evidence, this.#growing.digests);
        break;
      default:
        output satisfies never;
    }
  }

  async #keep(file: GrowingSnapshot, evidenceSeqno: number, digests: PieceDigests): Promise<void> {
    const found = (await this.#directory.list()).filter((name) => name.committed && name.seqno <= file.seqno);
    const same = found.find((name) => name.seqno === file.seqno && name.evidenceSeqno === evidenceSeqno);
    // A file that has this name already would stay, and anybody may have put it there.
    if (same !== undefined && (await this.size(same.name)) === undefined) await this.remove(same);
    const name = parseSnapshotName(await file.keep(seqno(evidenceSeqno)));
    if (this.#growing?.file === file) this.#growing = undefined;
    if (name !== undefined && !this.#known.has(name.name)) this.add({ name, digests });
    // A name with a later seqno proves nothing, so it must not push a real snapshot out.
    for (const old of found.filter((other) => other !== same).slice(0, 1 - KEPT)) await this.remove(old);
  }

  /** If the file cannot be removed now, `open` removes it later. */
  async #discard(): Promise<void> {
    const growing = this.#growing;
    this.#growing = undefined;
    await growing?.file.discard().catch((cause: unknown) => {
      if (!(cause instanceof LedgerError)) throw cause;
    });
  }
}

function changed(name: string): LedgerError {
  return new LedgerError("corrupt", `${name} has changed since this node wrote or verified it`);
}
