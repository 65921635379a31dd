/**
 * A node's directory. `node.private.json` holds all secrets of the node, and only its owner can
 * read it. Files without `private` in their names hold no unencrypted secrets.
 *
 *     node.private.json   the node's key; once trusted, also the service key and ledger secrets
 *     node.json           addresses and certificates
 *     state.json          the view, the vote, and how far the ledger is durable and committed
 *     *.copy.*            a copy of each of those three, with a checksum, see kept-file.ts
 *     lease.json          a promise to refuse votes, in a directory that has no copies yet
 *     embedded.json       exists while programs use the directory with `open`
 *     .gitignore          keeps such a directory out of git
 *     guests/             says how to reach the program that holds such a directory
 *     service.pem         the service certificate, for clients and for nodes that join
 *     ledger/             the ledger
 *     archives.json       where `sealane ledger archive` has moved old chunks
 *     snapshots/          encrypted snapshots, for new nodes and for a ledger that was archived
 *     pages.cache         the state, encrypted. The node can build it again, see page-storage.ts
 *     member0.pem, member0.private.pem, member0.encryption.pem, member0.encryption.private.pem
 *                         the keys of the first member, if the service was founded without members
 *     backed-up           shows by its time when `sealane backup` last succeeded
 *     behind.*            tells backups whether the node lacks committed entries
 *     scrub.json          what is damaged, what was repaired, and the place of the scrub
 *     *.ignored           files that a node does not use, see `setAside` and aside-chunks.ts
 *     occupant*, lock.*   exist while a node runs here, see occupancy.ts
 *
 * The host of an attested node writes this directory too (docs/threat-model.md). So such a node
 * reaches it only through `disk`, which is confined, and it has no `keyFiles`.
 */

import { join, resolve } from "node:path";
import type { QuoteFormat } from "@sealane/attestation/policy";
import type { BackupPlace } from "@sealane/ledger/backup";
import { backupDirectory, confinedDisk, type LocalDisk, unlessMissing } from "@sealane/ledger/files";
import { ownerProblem } from "@sealane/ledger/files/internal";
import { chunkNamed, freeIgnoredName, isLockName, isOfKind, NODE_FILES } from "@sealane/ledger/names/internal";
import { errorCode, type View } from "@sealane/wire";
import type { NodeEvent } from "../../base/events.js";
import type { HardState } from "../../core/state/replay.js";
import { NOTHING_YET } from "../../core/state/restart.js";
import { type Environment, systemEnvironment } from "../shared/environment.js";
import { NodeError } from "../shared/errors.js";
import { Problems } from "../shared/problems.js";
import { BehindFile } from "./behind-file.js";
import { DamageList } from "./damage-list.js";
import { keepOutOfGit } from "./git-ignore.js";
import { KeptFile } from "./kept-file.js";
import { KeyFiles, PRIVATE_FILES } from "./key-files.js";
import { EmbeddedFile, NODE_FILE, type NodeFile } from "./node-files.js";
import { OCCUPANCY_TIMES, Occupancy } from "./occupancy.js";
import { Room } from "./room.js";
import { cannotUse, readSmallFile, requireAccess, SmallFiles } from "./small-files.js";
import { SnapshotStore } from "./snapshot-store.js";
import { LEASE_FILE, StateFile } from "./state-file.js";
import { unsyncedDisk } from "./unsynced-disk.js";

export class DataDir {
  readonly path: string;
  readonly environment: Environment;
  readonly disk: LocalDisk;
  /** Undefined if the node is attested. */
  readonly keyFiles: KeyFiles | undefined;
  readonly nodeFile: KeptFile<NodeFile>;
  readonly room: Room;
  readonly behind: BehindFile;
  readonly damage: DamageList;
  /** Hears what goes wrong here while no caller waits. */
  readonly observer: ((event: NodeEvent) => void) | undefined;
  /** Set if the node that runs here is attested. */
  readonly attestation: QuoteFormat | undefined;
  readonly #files: SmallFiles;
  readonly #state: StateFile;
  readonly #problems: Problems;
  #occupancy: Occupancy | undefined;
  /** What this process last wrote to `state.json`. */
  #written: HardState | undefined;

  constructor(
    path: string,
    observer?: (event: NodeEvent) => void,
    attestation?: QuoteFormat,
    environment = systemEnvironment,
  ) {
    this.environment = environment;
    this.observer = observer;
    this.attestation = attestation;
    this.#problems = new Problems(observer, environment.clock.nowMs);
    this.path = path;
    this.disk = this.diskFor(path);
    this.room = new Room(path, this.#problems, environment);
    this.#files = new SmallFiles(path, this.disk, (write) =>
      this.room.use(async () => {
        await this.#occupancy?.check();
        await write();
      }),
    );
    this.behind = new BehindFile(path, this.disk, this.#files, () => this.checkLately());
    this.damage = new DamageList(this, this.#problems);
    this.keyFiles = attestation === undefined ? new KeyFiles(this.#files, environment.suite, this.damage) : undefined;
    this.nodeFile = new KeptFile(NODE_FILE, this.#files, this.damage, !attestation);
    this.#state = new StateFile(this.#files, this.damage, attestation !== undefined);
  }

  /** Whether nobody opens this directory after a power cut. */
  get isTemporary(): boolean {
    return this.disk === unsyncedDisk;
  }

  /** Whether the node that runs here keeps the whole record, and copies of its files. */
  get hasCopies(): boolean {
    return this.#state.hasCopies(this.#written);
  }

  /** The earliest entry that the ledger has ever had, if the record says that. */
  get firstEver(): number | undefined {
    return this.#written?.first;
  }

  get snapshotsPath(): string {
    return join(this.path, NODE_FILES.snapshots);
  }

  get ledgerPath(): string {
    return join(this.path, NODE_FILES.ledger);
  }

  /** The ledger and the snapshots, for a recovery. */
  get asBackup(): BackupPlace {
    return backupDirectory(this.path, this.disk);
  }

  /** The disk through which this node reaches a folder, such as an archive. */
  diskFor(folder: string): LocalDisk {
    return this.attestation === undefined ? this.environment.disk : confinedDisk(folder);
  }

  /** @throws LedgerError `storage-failed`. */
  openSnapshots(): Promise<SnapshotStore> {
    const onDamaged = (seqno: number): void => this.damage.loseSnapshot(seqno);
    return SnapshotStore.open(this.snapshotsPath, this.disk, this.#problems, this.environment, onDamaged);
  }

  /**
   * Makes the directory and claims it for this node.
   * @throws NodeError `data-dir-in-use`, `data-dir-damaged`.
   */
  async claim(): Promise<void> {
    if (!this.environment.isShared) return this.disk.makeDirectory(this.ledgerPath);
    const problem = this.keyFiles && (await ownerProblem(this.path));
    if (problem !== undefined) throw new NodeError("data-dir-damaged", problem);
    try {
      await this.disk.makeDirectory(resolve(this.ledgerPath));
      const confined = this.attestation && this.disk;
      this.#occupancy = await Occupancy.begin(this.path, OCCUPANCY_TIMES, this.#problems, confined);
      await this.disk.remove(join(this.path, "node.pid")).catch(unlessMissing); // Release 0.1.0 wrote this file.
      await this.#requireWritable();
    } catch (cause) {
      await this.release().catch(() => {}); // The first error says why.
      if (cause instanceof NodeError) throw cause;
      if (this.keyFiles && errorCode(cause) === "EACCES")
        await requireAccess(this.path, ["", ...(await this.names()).filter(isLockName)], "write");
      throw cannotUse(this.path, "written", cause);
    }
  }

  /** Resolves when another node has taken over the directory. From then on all writes fail. */
  get lost(): Promise<NodeError> {
    return this.#occupancy?.lost ?? new Promise(() => {});
  }

  /**
   * Makes sure that the directory was ours a moment ago. Call this before writing the ledger.
   * @throws NodeError `data-dir-taken`.
   */
  async checkLately(): Promise<void> {
    await this.#occupancy?.checkLately();
  }

  /** A disk that refuses one file may refuse all just now. @throws its error in that case. */
  async requireReadable(): Promise<void> {
    const [original, copy] = this.nodeFile.names;
    const read = (name: string) => readSmallFile(this.disk, join(this.path, name));
    await read(original).catch(async (error: unknown) => (await read(copy)) ?? Promise.reject(error));
  }

  async release(): Promise<void> {
    await this.#occupancy?.end();
  }

  /** The names in the directory, or in a folder of it. @throws NodeError `data-dir-damaged`. */
  names(folder?: "ledger" | "snapshots"): Promise<string[]> {
    return this.#files.names(folder);
  }

  /** Whether the files of a node are there. `survey` says what the directory holds. */
  async holdsNode(): Promise<boolean> {
    return (await this.names()).some((name) => PRIVATE_FILES.includes(name)) || this.wasAttested();
  }

  /** Whether `node.json` is there, and belongs to an attested node. */
  wasAttested(): Promise<boolean> {
    return this.readNode().then(
      ({ attestation }) => attestation !== undefined,
      () => false,
    );
  }

  readNode(): Promise<NodeFile> {
    return this.nodeFile.read();
  }

  /** @returns the name of its application, if the directory is that of an embedded ledger. */
  async readEmbedded(): Promise<string | undefined> {
    if (this.attestation !== undefined || !(await this.names()).includes(NODE_FILES.embedded)) return undefined;
    return (await this.#files.readJson(NODE_FILES.embedded, EmbeddedFile)).app;
  }

  /** @param app - With undefined, the directory is that of a node with ports from now on. */
  async noteEmbedded(app: string | undefined): Promise<void> {
    if (app === (await this.readEmbedded())) return;
    if (app === undefined) await this.disk.remove(join(this.path, NODE_FILES.embedded));
    else await this.#files.writeJson(NODE_FILES.embedded, { version: 1, app });
  }

  /** @param isNew - The directory has no keys yet. */
  keepOutOfGit(isNew: boolean): Promise<void> {
    return keepOutOfGit(this.#files, isNew);
  }

  async writeNode(file: NodeFile): Promise<void> {
    await this.#files.update({ [NODE_FILES.service]: file.serviceCertificate });
    await this.nodeFile.write(file);
  }

  /**
   * What `state.json` says. It is the state of a new node if it is missing, and its copy too.
   * @throws FaultError `release-too-old` when a later release has written it in formats of its own.
   */
  async readHardState(): Promise<HardState> {
    return (await this.#state.findIfThere()) ?? NOTHING_YET;
  }

  /**
   * The state with which this node continues, if it has stored one. An attested node is new at each
   * start, and takes none from a file. Its host could name a commit that never happened, or the
   * highest view, after which the service could elect no primary.
   * @throws NodeError `data-dir-damaged`, also if the node has lost the file and its copy.
   */
  async findHardState(): Promise<HardState | undefined> {
    return this.attestation === undefined ? this.#state.find() : this.#written;
  }

  /** Like `findHardState`, for a node that must have a record. */
  async requireHardState(): Promise<HardState> {
    return (await this.findHardState()) ?? Promise.reject(await this.#state.kept.damaged());
  }

  /** Whether the files have the vote that this process has last written. */
  async hasOwnRecord(): Promise<boolean> {
    const found = await this.findHardState();
    return found !== undefined && found.view === this.#written?.view && found.votedFor === this.#written.votedFor;
  }

  /** The first state that has a copy also makes the copies of the other files. */
  async writeHardState(hardState: HardState): Promise<void> {
    await this.#state.write(hardState);
    const isFirst = this.#state.hasCopies(hardState) && !this.hasCopies;
    this.#written = hardState;
    if (isFirst) await this.#repairCopies(false);
  }

  /**
   * Writes each file again that differs from its valid twin, and reports it. A start calls this
   * when it has accepted the directory, and before it relies on the state that it has found.
   * @param found - Default: what this process has last written.
   */
  async repair(found = this.#written): Promise<void> {
    if (!this.#state.hasCopies(found)) return;
    await this.#state.kept.repair(this.#state.hadAllCopies);
    await this.#repairCopies(this.#state.hadAllCopies);
    this.#written ??= found;
  }

  /** Stores the view of the service, so that this node never votes in an earlier one. */
  async noteView(current: View): Promise<void> {
    const before = (await this.findHardState()) ?? NOTHING_YET;
    if (current > before.view) await this.writeHardState({ ...before, view: current, votedFor: undefined });
  }

  /**
   * Removes the ledger of a node that starts again from a newer snapshot. An attested node may have
   * inherited years of history, so it sets the files aside.
   */
  async clearLedger(): Promise<void> {
    if (this.attestation !== undefined) return this.#setAllAside("ledger");
    await this.#occupancy?.check();
    for (const name of await this.names("ledger")) {
      if (isOfKind(name, "chunk")) await this.disk.remove(join(this.ledgerPath, name));
    }
  }

  /** Makes room for a node that cannot use what an earlier one has stored here. */
  async setLedgerAside(): Promise<void> {
    await this.#state.setAside();
    this.#written = undefined;
    await this.#setAllAside("ledger");
    await this.#setAllAside("snapshots");
  }

  /** Renames a file to `NAME.1.ignored`. No reader takes it then, and it is not lost. */
  setAside(name: string): Promise<void> {
    return this.#files.setAside(name);
  }

  /**
   * Sets aside the files that name an earlier node or service, before a new node writes its own.
   * @param serviceCertificate - Stays if `service.pem` has it already.
   */
  async makeWay(serviceCertificate?: string): Promise<void> {
    // Without its private file the directory holds no node, so that file goes first.
    for (const name of PRIVATE_FILES) await this.setAside(name);
    await this.nodeFile.setAside();
    await this.#state.setAside();
    this.#written = undefined;
    if ((await this.#files.readText(NODE_FILES.service)) !== serviceCertificate)
      await this.setAside(NODE_FILES.service);
  }

  /**
   * Without this check, a file of another user would later look like a failing disk. It skips the
   * committed chunks, which are only read, and the small files, which are replaced by a rename.
   */
  async #requireWritable(): Promise<void> {
    if (this.attestation !== undefined) return;
    const chunks = (await this.names("ledger")).filter((name) => chunkNamed(name)?.committed === false);
    const names = [
      NODE_FILES.ledger,
      NODE_FILES.snapshots,
      NODE_FILES.pages,
      ...chunks.map((name) => join(NODE_FILES.ledger, name)),
    ];
    await requireAccess(this.path, names, "write");
  }

  /** The folder itself stays, because it may be a volume of its own. */
  async #setAllAside(folder: "ledger" | "snapshots"): Promise<void> {
    const path = join(this.path, folder);
    const names = await this.names(folder);
    const aside = freeIgnoredName("earlier", names);
    for (const name of names.filter((name) => isOfKind(name, "chunk", "snapshot"))) {
      await this.#occupancy?.check();
      await this.disk.makeDirectory(resolve(path, aside));
      await this.disk.rename(join(path, name), join(path, aside, name));
    }
  }

  async #repairCopies(hadCopies: boolean): Promise<void> {
    await this.keyFiles?.kept.repair(hadCopies);
    await this.nodeFile.repair(hadCopies);
    await this.disk.remove(join(this.path, LEASE_FILE)).catch(unlessMissing);
  }
}
