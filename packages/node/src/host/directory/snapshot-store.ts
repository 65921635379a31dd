/**
 * The snapshots of a node on disk. They have their own queue, because nothing waits for a snapshot.
 * If the disk refuses one, the node continues with the older ones.
 */
import { nativeSuite as suite } from "@sealane/crypto/native";
import { LedgerError, type LedgerFile, type LedgerSecret, LedgerSecrets } from "@sealane/ledger";
import { type GrowingSnapshot, SnapshotDirectory } from "@sealane/ledger/files";
import { type SnapshotName, takeNothing, verifySnapshotFile } from "@sealane/ledger/snapshot";
import { seqno } from "@sealane/wire";
import type { Output } from "../../core/output.js";

export type SnapshotFileOutput = Extract<
  Output,
  { type: "snapshot-piece" | "snapshot-dropped" | "snapshot-committed" }
>;

/** The number of committed snapshots to keep. The second is for when the newest is damaged. */
const KEPT = 2;

export class SnapshotStore {
  readonly #directory: SnapshotDirectory;
  /** The snapshot that the core is taking now. */
  #growing: GrowingSnapshot | undefined;
  #work: Promise<unknown> = Promise.resolve();

  private constructor(directory: SnapshotDirectory) {
    this.#directory = directory;
  }

  /**
   * Opens the directory, and removes snapshots that were not committed when the node ended.
   * @throws LedgerError `storage-failed`.
   */
  static async open(path: string): Promise<SnapshotStore> {
    const directory = await SnapshotDirectory.open(path);
    for (const { name, committed } of await directory.list()) if (!committed) await directory.remove(name);
    return new SnapshotStore(directory);
  }

  /**
   * The name of the newest committed snapshot. Its file is not verified here.
   * @throws LedgerError `storage-failed`.
   */
  async newestName(): Promise<SnapshotName | undefined> {
    return (await this.#directory.list()).findLast(({ committed }) => committed);
  }

  /**
   * The size of a file in bytes. Undefined if there is no file of that name.
   * @throws LedgerError `storage-failed`.
   */
  async size(name: string): Promise<number | undefined> {
    try {
      return await this.#directory.size(name);
    } catch (error) {
      if (error instanceof LedgerError && error.code === "not-found") return undefined;
      throw error;
    }
  }

  /** Reads a part of a file, see `SnapshotDirectory.pieces`. */
  pieces(name: string, position: number, length: number): AsyncGenerator<Uint8Array, void, undefined> {
    return this.#directory.pieces(name, position, length);
  }

  /**
   * Starts a file for a snapshot from another node. End it with `keep` or `discard`.
   * @throws LedgerError `storage-failed`.
   */
  receive(name: SnapshotName): Promise<GrowingSnapshot> {
    return this.#directory.create(seqno(name.seqno));
  }

  /** Keeps a verified snapshot from another node. @throws LedgerError `storage-failed`. */
  async keep({ name, file }: { readonly name: SnapshotName; readonly file: GrowingSnapshot }): Promise<void> {
    await file.keep(seqno(name.evidenceSeqno));
    await this.#directory.prune(KEPT);
  }

  async remove({ name }: SnapshotName): Promise<void> {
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
    const options = { suite, ...opening, serviceCertificates: [serviceCertificate] };
    const verify = async (file: LedgerFile, name: SnapshotName): Promise<SnapshotName> => {
      await verifySnapshotFile(name, file, { ...options, take: takeNothing });
      return name;
    };
    return (await this.#directory.newest(verify, range)).found;
  }

  async #carryOut(output: SnapshotFileOutput): Promise<void> {
    switch (output.type) {
      case "snapshot-piece":
        if (this.#growing?.seqno !== output.seqno) {
          await this.#discard();
          this.#growing = await this.#directory.create(output.seqno);
        }
        await this.#growing.append(output.bytes);
        break;
      case "snapshot-dropped":
        await this.#discard();
        break;
      case "snapshot-committed":
        await this.#growing?.append(output.receipt);
        await this.#growing?.keep(output.evidence);
        this.#growing = undefined;
        await this.#directory.prune(KEPT);
        break;
      default:
        output satisfies never;
    }
  }

  /** If the file cannot be removed now, `open` removes it later. */
  async #discard(): Promise<void> {
    const growing = this.#growing;
    this.#growing = undefined;
    await growing?.discard().catch((cause: unknown) => {
      if (!(cause instanceof LedgerError)) throw cause;
    });
  }
}
