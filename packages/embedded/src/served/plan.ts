/**
 * Looks at a directory before its node starts. It refuses a start that would end the time stamps or
 * the backup of a folder in silence, or that would give a backup a second history.
 */
import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { join, resolve } from "node:path";
import { NODE_FILES } from "@sealane/node/embedded/internal";
import { FolderBackup } from "@sealane/operate/folder-backup/internal";
import {
  type AskNode,
  newLogKey,
  notedSettings,
  noteSettings,
  readAuthorities,
} from "@sealane/operate/in-folder/internal";
import type { FileStore } from "@sealane/operate/store";
import { parsePolicy } from "@sealane/verify/parts";
import { errorMessage, fieldsOf } from "@sealane/wire";
import { Backups } from "../backups.js";
import { FolderError } from "../errors.js";
import type { Home } from "../home.js";
import { inTime } from "../in-time.js";
import { hasSettings, headOf, type Settings, type Wishes, withWishes } from "./settings.js";

const TIMEOUT_MS = 30_000;

export interface PlanOptions {
  readonly dataDir: string;
  /** What the directory holds. `other` is a node, or one that will join or be restored. */
  readonly holds: "nothing" | "folder" | "other";
  readonly wishes: Wishes;
  /** The caller gives it, because a bundled program must not reach S3. */
  openStore(place: string): Promise<FileStore>;
  warn(text: string): void;
}

export interface Plan extends PlanOptions {
  readonly noted: Settings;
  /**
   * What the node has asked for at its last start too. That is not among the `wishes`, or each
   * restart would undo what the operator has changed at another node since.
   */
  readonly repeated: Wishes;
  /** The only node of a service repairs its files from the backup, as a folder does. */
  readonly archive: FileStore | undefined;
}

/** What a node leaves in its directory for its next start. */
export interface Served {
  readonly archive: string | undefined;
  readonly wishes?: Wishes;
}

/** @throws an error whose message says what to do. */
export async function planKeeper(options: PlanOptions): Promise<Plan> {
  const { holds } = options;
  const dataDir = resolve(options.dataDir);
  const served = await notedSettings<Served>(dataDir, "served");
  const { wishes, repeated } = newAndRepeated(options.wishes, served?.wishes ?? {});
  readAuthorities(wishes.timestamp ?? []);
  if (typeof wishes.policy === "string") parsePolicy(wishes.policy);
  if (wishes.origin !== undefined) newLogKey(wishes.origin);
  const noted: Settings = {
    checkpoints: await notedSettings(dataDir, "checkpoints"),
    backup: await notedSettings(dataDir, "backup"),
  };
  const settings = withWishes(noted, wishes);
  const plan = { ...options, dataDir, noted, wishes, repeated };
  if (holds === "folder" && served === undefined) await requireSettings(plan, settings);
  const place = settings.backup?.place;
  if (place !== undefined) await checkBackup(plan, place);
  const isAlone = holds !== "other" || served?.archive !== undefined;
  const archive = settings.backup === undefined ? served?.archive : place;
  if (!isAlone || archive === undefined) return { ...plan, archive: undefined };
  // The keeper reports a store that cannot be opened, and the node runs all the same.
  return { ...plan, archive: await options.openStore(archive).catch(() => undefined) };
}

function newAndRepeated(all: Wishes, before: Wishes): Pick<Plan, "wishes" | "repeated"> {
  const given = Object.entries(all).filter(([, value]) => value !== undefined);
  const isOld = ([name, value]: [string, unknown]) => JSON.stringify(fieldsOf(before)[name]) === JSON.stringify(value);
  return {
    wishes: Object.fromEntries(given.filter((each) => !isOld(each))),
    repeated: Object.fromEntries(given.filter(isOld)),
  };
}

/** Tells the first start of a restored folder that its ledger has the settings. @returns that. */
export async function noteIfServed(folder: string, ask: AskNode): Promise<boolean> {
  const wasServed = hasSettings(await headOf(ask));
  if (wasServed) await noteSettings(folder, "served", { archive: undefined } satisfies Served);
  return wasServed;
}

/** Release 0.5.0 and the restore of a folder leave no notes of the settings. */
async function requireSettings({ dataDir }: PlanOptions, settings: Settings): Promise<void> {
  const refuse = (text: string): never => {
    throw new FolderError("not-embedded", text);
  };
  const hasLog = existsSync(join(dataDir, "log", "checkpoint"));
  if (hasLog && settings.checkpoints === undefined)
    refuse(
      `${dataDir} has time stamps or witnesses, but does not say whom to ask for new ones. Give --timestamp-url URL or --witnesses FILE. To end them, give --timestamp-url none`,
    );
  const stateDir = join(dataDir, "publisher");
  if (hasLog && settings.checkpoints !== undefined && !existsSync(join(stateDir, "log.private.key")))
    refuse(
      `another publisher has the key of the log in ${join(dataDir, "log")}. Stop it, and move its state directory to ${stateDir}`,
    );
  const notes = await readdir(join(dataDir, NODE_FILES.backingUp), { withFileTypes: true }).catch(() => []);
  if (notes.some((each) => each.isDirectory()) && settings.backup === undefined)
    refuse(`${dataDir} has a backup, but does not say where. Give --backup-to PLACE. To end it, give --backup-to none`);
}

async function checkBackup(plan: Omit<Plan, "archive">, place: string): Promise<void> {
  const { dataDir, holds, wishes } = plan;
  const store = await plan.openStore(place);
  const backups = new Backups(homeBeforeStart(plan), store, TIMEOUT_MS, false);
  // A node of a service may be behind its backup, because another node has made that.
  if (holds === "other") return;
  await backups.requireSameHistory(holds === "folder");
  if (wishes.backup !== undefined) return;
  const backup = new FolderBackup(dataDir, store, () => {});
  if ((await backup.standing()).last === undefined) return;
  // On another machine or in a container, the same path may lead to a disk that nobody keeps.
  const problem = await inTime(backup.isEmpty(), TIMEOUT_MS, () => new Error("it has not answered")).then(
    (isEmpty) => (isEmpty ? "is not there" : undefined),
    (cause: unknown) => `cannot be read: ${errorMessage(cause)}`,
  );
  if (problem === undefined) return;
  const what = `${dataDir} has its backup in ${place}, but that ${problem}`;
  throw new FolderError("backup-failed", `${what}. Give this node access to it, or name a place with --backup-to`);
}

function homeBeforeStart({ dataDir: folder, warn }: PlanOptions): Home {
  const withLog = () => Promise.reject(new Error("the node has not started"));
  return { folder, isNode: true, requireFiles: async () => {}, withLog, warn };
}
