/** The client of a folder, from `open` to `close`. Each of its promises settles in time. */

import { existsSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import type {
  ConnectOptions,
  ProofRequest,
  ReceiptOptions,
  ReportOptions,
  Subject,
  VerifiedProof,
  VerifiedReceipt,
} from "@sealane/client";
import { unfinished } from "@sealane/client/internal";
import { ClientError, ServiceClient, TIMEOUT_MS_DEFAULT } from "@sealane/client/platform";
import { readFolder } from "@sealane/node/embedded";
import { NODE_FILES } from "@sealane/node/embedded/internal";
import { fieldsOf } from "@sealane/wire";
import { Access, type HoldingOptions } from "./access.js";
import type { BackupStatus, Backups } from "./backups.js";
import type { CheckpointOptions, Checkpoints } from "./checkpoints.js";
import { BACK_MS_MAX, warnOfEarlierClock } from "./clocks.js";
import { explainOpen, unusable } from "./explain.js";
import { folderHome } from "./home.js";
import { inTime } from "./in-time.js";
import { untilMigrated } from "./migrated.js";
import { removeTemporary } from "./temporary.js";

/** Unless the program has set a limit, its own process may build a page file for this long. */
const LOAD_MS_DEFAULT = 3_600_000;
/** However short the limit for calls is, the disk gets this long to take the last state. */
const RELEASE_MS_MIN = 5_000;
/** An `open` that has failed waits this long for the folder to be free, and then reports anyway. */
const CLEAN_UP_MS = 1_000;

export class FolderClient extends ServiceClient {
  declare serviceCertificate: string;
  readonly #access: Access;
  readonly #path: string;
  readonly #timeoutMs: number;
  #clock: (() => number) | undefined;
  #checkpoints: Checkpoints | undefined;
  #backups: Backups | undefined;
  #isTemporary = false;
  #closing: Promise<void> | undefined;

  private constructor(options: ConnectOptions, access: Access) {
    super(options, access);
    this.#access = access;
    this.#path = access.folder.path;
    this.#timeoutMs = options.timeoutMs ?? TIMEOUT_MS_DEFAULT;
  }

  static async open(
    options: ConnectOptions,
    holding: HoldingOptions,
    given: CheckpointOptions | undefined,
  ): Promise<FolderClient> {
    const access: Access = new Access({ ...holding, confirmed: () => client.confirmed });
    const client = new FolderClient(options, access);
    const home = folderHome(access);
    const checkpoints = given && (await (await import("./checkpoints.js")).Checkpoints.begin(home, given));
    const backups =
      holding.backup === undefined
        ? undefined
        : new (await import("./backups.js")).Backups(home, holding.backup, client.#timeoutMs, given === undefined);
    try {
      // The start says what is wrong with a folder that cannot be read.
      await backups?.requireSameHistory(await readFolder(holding.folder).then(Boolean, () => true));
      await client.#reach(options.timeoutMs === undefined);
      if (holding.app !== undefined) await untilMigrated(client, holding.app, client.#timeoutMs);
      if (holding.clock !== undefined) await client.#checkClock(holding.clock);
    } catch (cause) {
      await client.#release(CLEAN_UP_MS).catch(() => {}); // The first error says why.
      throw explainOpen(holding.folder, cause);
    }
    client.#checkpoints = checkpoints;
    client.#clock = holding.clock;
    client.#isTemporary = holding.isTemporary;
    access.isOpen = true;
    checkpoints?.start();
    client.#backups = backups;
    await backups?.prepareFolder();
    backups?.start();
    if (backups === undefined && holding.isVisitor !== true) await warnOfForgottenBackup(holding.folder);
    return client;
  }

  async backupStatus(): Promise<BackupStatus> {
    if (this.#backups === undefined) throw new TypeError('this ledger was opened without the option "backup"');
    return inTime(this.#backups.status(), this.#timeoutMs, () => this.#silentDisk(this.#timeoutMs));
  }

  override async receipt(txId: string, options?: ReceiptOptions): Promise<VerifiedReceipt> {
    await this.#renewCertificate(options?.timeoutMs);
    return super.receipt(txId, options);
  }

  override async proof(subject: Subject, options?: ProofRequest): Promise<VerifiedProof> {
    await this.#renewCertificate(options?.timeoutMs);
    if (this.#checkpoints === undefined) return super.proof(subject, options);
    const { anchoredProof } = await import("@sealane/client/report/internal");
    const { serviceCertificate = this.serviceCertificate } = options ?? {};
    const prove = (asked: ProofRequest) => super.proof(subject, asked);
    return anchoredProof(await this.#checkpoints.ownLog(), prove, { ...options, serviceCertificate });
  }

  override async report(options: ReportOptions = {}): ReturnType<ServiceClient["report"]> {
    await this.#renewCertificate(options?.timeoutMs);
    const { anchoringIn, earlierStamps, makeReport } = await import("@sealane/client/report/internal");
    return makeReport(this, options, async () => {
      if (this.#checkpoints !== undefined) return anchoringIn(await this.#checkpoints.ownLog());
      const log = join(this.#path, "log");
      if (!existsSync(join(log, "timestamps"))) return undefined;
      const { localLog } = await import("@sealane/operate/in-folder/internal");
      return earlierStamps(localLog(log), "Give `open` the option `checkpoints`");
    });
  }

  // This client also has a folder to give up, which takes time.
  // oxlint-disable-next-line typescript/no-misused-promises
  override close(): Promise<void> {
    this.#closing ??= this.#isTemporary ? this.#closeAndRemove() : this.#close();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  protected override nowMs(): number {
    return this.#clock?.() ?? super.nowMs();
  }

  async #reach(mayLoadLong: boolean): Promise<void> {
    const reached = this.#access.open().then(() => this.#readCertificate());
    let limitMs = this.#timeoutMs;
    const late = (): ClientError =>
      this.#access.isLoading
        ? timeout(
            `${this.#path} has not opened in ${limitMs} ms. It may be building pages.cache. Raise timeoutMs, or check its disk`,
          )
        : timeout(
            `another process holds ${this.#path}, and has not answered in ${limitMs} ms. It may be building pages.cache, suspended, or in a container whose sockets this one cannot reach`,
          );
    await inTime(reached, limitMs, late).catch((error: unknown) => {
      if (!mayLoadLong || !this.#access.isLoading) throw error;
      limitMs = LOAD_MS_DEFAULT;
      return inTime(reached, limitMs - this.#timeoutMs, late);
    });
  }

  async #checkClock(clock: () => number): Promise<void> {
    const aheadMs = Number(fieldsOf(await this.call("GET /node/time")).aheadMs);
    if (aheadMs > BACK_MS_MAX) warnOfEarlierClock(clock(), clock() + aheadMs);
  }

  async #readCertificate(): Promise<void> {
    const text = await readFile(join(this.#path, NODE_FILES.service), "utf8").catch(async (cause: unknown) => {
      await this.#access.ledger.requireFiles();
      throw cause;
    });
    await this.#access.ledger.requireFiles();
    this.serviceCertificate = text;
  }

  /** The folder always has the current one, also after the service has got a new key. */
  #renewCertificate(timeoutMs = this.#timeoutMs): Promise<void> {
    const renewed = this.#readCertificate().catch((cause: unknown) => Promise.reject(unusable(this.#path, cause)));
    return inTime(renewed, timeoutMs, () => this.#silentDisk(timeoutMs));
  }

  async #closeAndRemove(): Promise<void> {
    try {
      await this.#close();
    } finally {
      await removeTemporary(this.#path);
    }
  }

  async #close(): Promise<void> {
    // The limit ends the open calls, and then they count as failures.
    const finished = this.finishWrites();
    const isLate = await inTime(finished, this.#timeoutMs, () => timeout("")).then(
      () => false,
      () => true,
    );
    // The ledger keeps the last time stamp, so that round needs the node.
    if (isLate) this.#checkpoints?.stop();
    else await Promise.all([this.#checkpoints?.close(), this.#backups?.keepLog()]);
    const [released] = await Promise.allSettled([this.#release(Math.max(this.#timeoutMs, RELEASE_MS_MIN))]);
    const failures = await finished;
    const [backedUp] = await Promise.allSettled([this.#backups?.close()]);
    if (failures.length > 0) throw unfinished(this.#path, failures, isLate ? this.#timeoutMs : undefined);
    if (released.status === "rejected") throw explainOpen(this.#path, released.reason);
    if (backedUp.status === "rejected") throw backedUp.reason;
  }

  #release(timeoutMs: number): Promise<void> {
    super.close();
    return inTime(this.#access.release(), timeoutMs, () => this.#silentDisk(timeoutMs));
  }

  #silentDisk(timeoutMs: number): ClientError {
    return timeout(`the disk of ${this.#path} has not answered in ${timeoutMs} ms`);
  }
}

function timeout(message: string): ClientError {
  return new ClientError("timeout", message, { retryable: true });
}

/** Each place of a backup has a directory of notes there. */
async function warnOfForgottenBackup(folder: string): Promise<void> {
  const notes = join(folder, NODE_FILES.backingUp);
  const found = await readdir(notes, { withFileTypes: true }).catch(() => []);
  if (!found.some((each) => each.isDirectory())) return;
  const what = `${folder} has a backup, but \`open\` got no "backup", so new writes may not get there`;
  process.emitWarning(`${what}. Add that option. If you have ended the backup, remove ${notes}`, "Sealane");
}
