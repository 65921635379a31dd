/** Opens a folder, and returns the client for it. */

import { fileURLToPath } from "node:url";
import type { ApplicationClient, ConnectOptions, NamedCaller, ProvingClient, RecordsClient } from "@sealane/client";
import { headersFor } from "@sealane/client/internal";
import type { App, NodeEvent } from "@sealane/node";
import type { FileStore } from "@sealane/operate/store";
import { fieldsOf } from "@sealane/wire";
import type { Schema } from "@sealane/wire/api";
import { ANY, checkOptions, FLAG, isSetting, type Known } from "@sealane/wire/internal";
import type { CheckpointOptions } from "./checkpoints.js";
import { checkedClock } from "./clocks.js";
import { listener } from "./listener.js";
import { folderFor } from "./next-js.js";
import { makeTemporary, removeTemporary } from "./temporary.js";

export interface OpenOptions extends Pick<ConnectOptions, "numbers" | "timeoutMs" | "headers" | "gather" | "schema"> {
  /**
   * Your application, from `defineApp`. All processes on a folder need the same one. It replaces
   * the default application, so it has no `append` and no `events`. `open` runs its migrations.
   * Default: events, and JSON records by key.
   */
  readonly app?: App | undefined;
  /** Names the caller of each call that names none itself. A report marks it as unverified. */
  readonly as?: NamedCaller | undefined;
  /**
   * Keeps a backup in this directory, or in a store from `openStore`, such as a bucket. A write is
   * there within seconds. `open` then refuses a folder that is missing or older than its backup.
   */
  readonly backup?: string | URL | FileStore | undefined;
  /** Gets time stamps or signatures of witnesses for the ledger, and puts them into proofs. */
  readonly checkpoints?: CheckpointOptions | undefined;
  /**
   * For tests: the time that each change gets, as a `Date` or in ms since 1970. It may jump ahead.
   * The time of a ledger never goes back, so a clock that goes back causes a warning. Never give a
   * clock to a ledger that you keep. After one change in the future, all later changes get that
   * time until it has come.
   */
  readonly clock?: (() => number | Date) | undefined;
  /**
   * How much of the state stays in memory while this process holds the folder. The rest is in a
   * file. Default: 32 MiB. The minimum is 16 KiB.
   */
  readonly cacheBytes?: number | undefined;
  /**
   * With false, a folder without a ledger gets none, and `open` fails with `no-ledger`. Set it once
   * your ledger exists, so that a wrong working directory cannot begin a second one.
   */
  readonly create?: boolean | undefined;
  /** Hears what the node does while this process holds the folder, such as why a handler failed. */
  readonly observer?: ((event: NodeEvent) => void) | undefined;
  /**
   * For tools. They work with the application of any holder, and hand the folder over to a program
   * that needs it. Without `app`, such a tool can read maps and prove, but call no endpoints.
   */
  readonly visit?: boolean | undefined;
}

export type TemporaryOptions = Omit<OpenOptions, "create" | "visit" | "backup">;

/** The client that `connect` returns, but you can wait for its `close`. */
export type Embedded<Client> = Omit<Client, "close" | "serviceCertificate"> &
  AsyncDisposable & {
    /** An auditor needs it. It is also the file `service.pem` in the folder. */
    readonly serviceCertificate: string;
    /**
     * Finishes the writes that were begun, and refuses new ones. Then it ends all other calls with
     * `aborted`. It resolves when other processes can have the folder.
     * @throws the code of a write that it could not store, or `timeout` after `timeoutMs`. Also
     * `backup-failed` if the backup may lack a write.
     */
    close(): Promise<void>;
  };

/** Only a program's own `RecordsClient` may lack `log`. */
type WithLogs<Input = unknown, Output = Input> = RecordsClient<Input, Output> &
  Required<Pick<RecordsClient<Input, Output>, "log" | "noteErasure">>;

/** What the result of `open` has beside the calls of a client. */
type WithBackup = {
  /**
   * Says how far the backup is. It asks the store at most once a minute.
   * @throws {TypeError} without `backup`.
   */
  backupStatus(): Promise<{
    /** The backup has every write up to this transaction. Undefined before its first run. */
    readonly txId: string | undefined;
    /** Whether it has all that the folder has now, and its last run has succeeded. */
    readonly isCurrent: boolean;
    /** Why its last run has failed. That is also a warning of the process. */
    readonly error: string | undefined;
  }>;
};

const OF_TEMPORARY: Known<TemporaryOptions> = {
  ...{ app: ANY, as: ANY, schema: ANY, checkpoints: ANY, clock: ANY, cacheBytes: ANY, observer: ANY },
  ...{ numbers: ["exact"], timeoutMs: ANY, headers: ANY, gather: FLAG },
};
const OF_OPEN: Known<OpenOptions> = { ...OF_TEMPORARY, create: FLAG, visit: FLAG, backup: ANY };
const OF_CHECKPOINTS: Known<CheckpointOptions> = {
  timestamp: ANY,
  policy: ANY,
  origin: ANY,
  everyMs: ANY,
  onError: ANY,
};

/**
 * Opens the ledger in a folder. If the folder has no ledger, this creates one. Several processes of
 * one machine may open it at the same time. Within one process, the latest `app` runs.
 * @throws an error with the `code` `other-app`, `not-embedded`, `no-ledger`, `migration-failed`,
 * `backup-ahead`, `backup-failed`, `unreachable` or `timeout`, or that of a node that cannot start.
 * @example
 * const ledger = await open("./ledger", { as: "ada" });
 * const { key } = await ledger.append({ action: "invoice.approved", total: 900 });
 * const { proof } = await ledger.proof(key);
 * await ledger.close();
 */
export function open<A extends App>(
  folder: string | URL,
  options: OpenOptions & { readonly app: A },
): Promise<Embedded<ApplicationClient<A>> & WithBackup>;
export function open<Input, Output>(
  folder: string | URL,
  options: OpenOptions & { readonly schema: Schema<Input, Output> },
): Promise<Embedded<WithLogs<Input, Output>> & WithBackup>;
export function open(folder: string | URL, options?: OpenOptions): Promise<Embedded<WithLogs> & WithBackup>;
export async function open(
  folder: string | URL,
  options: OpenOptions = {},
): Promise<Embedded<ProvingClient> & WithBackup> {
  const start = checked("open", options, OF_OPEN);
  if (folder === ":memory:")
    throw new TypeError('a ledger needs a folder, and cannot be in ":memory:". For a test, use `openTemporary()`');
  return start(pathOf(folder, "open needs the path of a folder"), false);
}

/** @throws {TypeError} */
function pathOf(place: unknown, problem: string): string {
  // Jest gives a test its own classes, so `instanceof` would fail.
  const { href } = fieldsOf(place);
  if (isSetting(href ?? place)) throw new TypeError(`${problem}, and has got a setting. That is for \`connect\``);
  const given = typeof href === "string" ? fileURLToPath(href) : place;
  if (typeof given !== "string" || given === "") throw new TypeError(problem);
  if (/^~([/\\]|$)/.test(given)) throw new TypeError("only a shell knows what ~ means. Use `homedir` of node:os");
  return folderFor(given);
}

/** Only the program can import the S3 client. Otherwise every bundle would need it. */
function placeOf(backup: string | URL | FileStore): string | FileStore {
  if (typeof backup === "object" && typeof fieldsOf(backup).list === "function") return backup as FileStore;
  if (/^(?!file:)[a-z][a-z0-9]+:\/\//i.test(`${backup}`))
    throw new TypeError('for a bucket, give "backup" the result of `await openStore(…)` from sealane/operate/store');
  const place = typeof backup === "string" && /^file:\/\//i.test(backup) ? new URL(backup) : backup;
  return pathOf(place, '"backup" must be the path of a directory, or a store that `await openStore(…)` has opened');
}

/**
 * Opens a new ledger for a test, and removes it at `close`. It has real keys and gives real proofs.
 * It starts quickly, because it syncs no file and has no keys for backups.
 *
 * Such a ledger has no member, so it cannot be backed up or grow into a service.
 * @example
 * const ledger = await openTemporary({ clock: () => new Date("2030-01-31T12:00Z") });
 * await ledger.put("invoice-1", { total: 900 });
 * await ledger.close();
 */
export function openTemporary<A extends App>(
  options: TemporaryOptions & { readonly app: A },
): Promise<Embedded<ApplicationClient<A>>>;
export function openTemporary<Input, Output>(
  options: TemporaryOptions & { readonly schema: Schema<Input, Output> },
): Promise<Embedded<WithLogs<Input, Output>>>;
export function openTemporary(options?: TemporaryOptions): Promise<Embedded<WithLogs>>;
export async function openTemporary(options: TemporaryOptions = {}): Promise<Embedded<ProvingClient>> {
  if (typeof options !== "object") throw new TypeError("openTemporary takes no folder, only options");
  const start = checked("openTemporary", options, OF_TEMPORARY);
  const folder = await makeTemporary();
  return start(folder, true).catch(async (cause: unknown) => {
    await removeTemporary(folder).catch(() => {}); // The first error says why.
    throw cause;
  });
}

/** @returns a function that opens a folder with these options. @throws {TypeError} */
function checked(name: string, options: OpenOptions, known: Known) {
  checkOptions(name, options, known);
  checkOptions('"checkpoints"', options.checkpoints, OF_CHECKPOINTS);
  const {
    app,
    as,
    backup,
    checkpoints,
    clock,
    cacheBytes,
    create = true,
    observer,
    visit = false,
    headers,
    ...rest
  } = options;
  if (app !== undefined && !Array.isArray(app?.routes)) throw new TypeError('"app" must come from `defineApp`');
  if (
    rest.schema !== undefined &&
    app?.routes.every(({ segments: [first] }) => first !== "records" && first !== "events")
  )
    throw new TypeError('"schema" checks records, and this "app" has none. Give its endpoints a schema as `body`');
  if (headers && typeof headers !== "function") throw new TypeError('"headers" must be a function that returns them');
  const named = as === undefined ? undefined : headersFor(as);
  const settings = { ...rest, urls: [], headers: named ? () => ({ ...headers?.(), ...named }) : headers };
  const time = { given: { clock, observer }, clock: clock === undefined ? undefined : checkedClock(clock) };
  if (observer !== undefined && typeof observer !== "function") throw new TypeError('"observer" must be a function');
  const heard = observer && listener("observer", observer);
  // An unset variable would otherwise mean that there is no backup, and nobody would know.
  if ("backup" in options && backup === undefined)
    process.emitWarning(
      '"backup" is undefined, so this ledger gets no backup. If you mean that, leave it out',
      "Sealane",
    );
  const holding = {
    app,
    ...time,
    backup: backup === undefined ? undefined : placeOf(backup),
    isVisitor: visit,
    create,
    cacheBytes,
    observer: heard,
  };
  return async (folder: string, isTemporary: boolean) => {
    // A program that only connects to a service never loads the node.
    const { FolderClient } = await import("./folder-client.js");
    return FolderClient.open(settings, { folder, isTemporary, ...holding }, checkpoints);
  };
}
