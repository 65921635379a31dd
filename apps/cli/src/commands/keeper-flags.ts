/** The flags with which the nodes of a log get time stamps, ask witnesses and make backups. */
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Plan, Wishes } from "@sealane/embedded/internal";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import type { Command } from "commander";
import { moduleOf } from "../app.js";
import { usageError } from "../cli-error.js";
import { collect } from "../values.js";

const NONE = "none";
const NO_LOG =
  "--timestamp-url, --witnesses, --log-origin and --backup-to work only without --public, --app and --attestation. " +
  "Beside another node, run `sealane checkpoint publish` and `sealane backup`";

/**
 * No other command has these names. Otherwise a variable for that command, such as
 * `SEALANE_POLICY`, would change a service.
 */
export interface KeeperFlags {
  readonly timestampUrl?: readonly string[];
  readonly witnesses?: string;
  readonly logOrigin?: string;
  readonly backupTo?: string;
}

/** What a keeper must know of the other flags of its node. */
interface Flags extends KeeperFlags {
  readonly app?: string;
  readonly attestation?: string;
  readonly public?: boolean;
}

export function addKeeperOptions(command: Command): Command {
  const kept = "the service keeps it for all nodes, and none ends it (default: as before, or as the folder had it)";
  return command
    .option(
      "--timestamp-url <url>",
      `a time-stamp authority (RFC 3161); repeat it for several; ${kept}`,
      collect(String),
    )
    .option("--witnesses <file>", `a policy that names the witnesses to ask, with their addresses; ${kept}`)
    .option("--log-origin <name>", "the name of the log that witnesses sign; another name begins a new log")
    .option(
      "--backup-to <place>",
      `keep a backup in a directory that all nodes share, or in s3://BUCKET/PREFIX; ${kept}`,
    );
}

export function hasKeeperFlags({ timestampUrl, witnesses, logOrigin, backupTo }: KeeperFlags): boolean {
  return (timestampUrl ?? witnesses ?? logOrigin ?? backupTo) !== undefined;
}

/** @throws {CliError} if the flags do not fit the node, or the policy cannot be used. */
export async function wishesOf(flags: Flags): Promise<Wishes> {
  if (!hasKeeperFlags(flags)) return {};
  if (!mayBeLog(flags)) throw usageError(NO_LOG);
  const { timestampUrl: timestamp, witnesses: policy, logOrigin: origin, backupTo: backup } = flags;
  const urls = timestamp?.join() === NONE ? [] : timestamp;
  if (urls?.some((url) => !URL.canParse(url) || !/^https?:/.test(url)))
    throw usageError("--timestamp-url takes an http or https address, or none alone");
  // A word such as "off" must not become a directory.
  if (backup !== undefined && backup !== NONE && !/[/\\]/.test(backup))
    throw usageError("--backup-to takes a path such as ./backup, s3://BUCKET/PREFIX, or none");
  const { readPolicyText } = await import("../witness/policy-file.js");
  return {
    timestamp: urls,
    policy: policy === NONE ? null : policy && (await readPolicyText(policy)),
    origin,
    backup: backup === NONE ? null : backup && (/^[a-z][a-z0-9]+:/i.test(backup) ? backup : resolve(backup)),
  };
}

/**
 * Looks at the directory before the node starts.
 * @returns undefined for a node that gets no keeper.
 */
export async function keeperPlan(
  flags: Flags & { readonly dataDir: string },
  isNew: boolean,
  warn: (text: string) => void,
): Promise<Plan | undefined> {
  const { dataDir } = flags;
  const isFolder = existsSync(join(dataDir, NODE_FILES.embedded));
  if (!mayBeLog(flags)) {
    if (hasKeeperFlags(flags)) throw usageError(NO_LOG);
    if (isFolder && [join("log", "checkpoint"), NODE_FILES.backedUp].some((name) => existsSync(join(dataDir, name))))
      warn(
        `with ${flags.public === true ? "--public" : "this application"}, the node does not continue the time stamps, witnesses and backups of ${dataDir}. Run \`sealane checkpoint publish\` and \`sealane backup\` beside it`,
      );
    return undefined;
  }
  const { planKeeper } = await import("@sealane/embedded/internal");
  return planKeeper({
    dataDir,
    holds: isFolder ? "folder" : isNew ? "nothing" : "other",
    wishes: await wishesOf(flags),
    async openStore(place) {
      if (/^https?:/.test(place)) throw usageError("--backup-to takes a directory or s3://BUCKET/PREFIX");
      return (await import("@sealane/operate/store")).openStore(place);
    },
    warn,
  });
}

/**
 * Without `--app`, only the ledger knows whether it is a log. An attested node writes no key to a
 * file, so it has no keeper.
 */
function mayBeLog({ app, attestation, public: isPublic }: Flags): boolean {
  return attestation === undefined && moduleOf(app) === undefined && isPublic !== true;
}
