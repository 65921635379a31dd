/** `sealane audit attach`, `run` and `detach`. */

import { type Audit, attachSql, type Restored } from "@sealane/audit";
import { startAuditMonitor } from "@sealane/monitor";
import { visibleText } from "@sealane/verify/parts";
import { CliError, usageError } from "../cli-error.js";
import type { Input } from "../inputs.js";
import { type Io, untilStopped } from "../io.js";
import { Repeats } from "../repeats.js";
import type { ListenAddress } from "../values.js";
import { type AuditFlags, countLines, explained, failureText, noteOf, withAudit } from "./open.js";
import { requireWell, statusLines } from "./read.js";
import { readAuditSettings } from "./settings.js";

interface AttachFlags extends Omit<AuditFlags, "serviceCert"> {
  readonly serviceCert?: Input;
  readonly settings?: string;
  readonly printSql?: boolean;
  readonly restored?: boolean;
}

export async function attachLog(io: Io, { serviceCert, ...given }: AttachFlags): Promise<void> {
  const settings = given.settings === undefined ? undefined : await readAuditSettings(given.settings);
  if (given.dryRun === true && (given.restored !== true || settings !== undefined))
    throw usageError("--dry-run goes only with --restored, and without --settings. Nothing else here destroys");
  if (given.printSql === true) {
    if (settings === undefined || given.restored === true)
      throw usageError("--print-sql needs --settings, and cannot declare a restore");
    try {
      return void (await io.printLine(attachSql(settings).trimEnd()));
    } catch (cause) {
      throw explained(cause);
    }
  }
  if (serviceCert === undefined) throw usageError("--service-cert is missing");
  if (settings === undefined && given.restored !== true)
    throw usageError("--settings is missing. It names the tables to watch");
  const flags = { ...given, serviceCert };
  const restored = flags.restored === true ? noteOf(flags) : undefined;
  if (flags.dryRun === true) {
    const trial = await withAudit(io, flags, async (audit) => audit.restored, {
      restored: { dryRun: true },
    });
    const json = JSON.stringify({ dryRun: true, restored: trial });
    return void (await io.printLine(flags.json === true ? json : restoreLines(trial, true).join("\n")));
  }
  async function work(audit: Audit): Promise<void> {
    let current = "";
    await audit.baseline((table) => {
      if (table !== current) io.warnLine(`sealane: recording the rows of ${table}.`);
      current = table;
    });
    await audit.flush();
    const [status, restore] = [await audit.status(), audit.restored];
    const lines = [...statusLines(status), ...restoreLines(restore, false)];
    await io.printLine(flags.json === true ? JSON.stringify({ ...status, restored: restore }) : lines.join("\n"));
    if (restore?.undone !== undefined)
      throw new CliError("the restore has undone decisions. `erase` and `expire` refuse until you decide them again");
    requireWell(status);
    if (flags.json !== true)
      await io.printLine("Keep `sealane audit run` running, so that new events reach the ledger.");
  }
  await withAudit(io, flags, work, { ...settings, install: true, restored });
}

function restoreLines(restore: Restored | undefined, isTrial: boolean): string[] {
  if (restore === undefined) return [];
  const { lost, erasedAgain, erasedAgainIn = [], undone = [] } = restore;
  const are = isTrial ? "would be" : "are";
  const again = isTrial && erasedAgain > 0 ? `up to ${erasedAgain}` : erasedAgain;
  return [
    `restore:  ${lost} events ${are} lost, and ${again} ${are} erased or expired again`,
    ...countLines(erasedAgainIn),
    ...(erasedAgain > 0
      ? [
          "  If persons were erased, the tables may have their rows again. Delete those, and erase once more.",
          "  Give a row without a person to its person before you delete it, or no erasure finds it.",
        ]
      : []),
    ...undone.map(({ advice }) => visibleText(`undone:   ${advice}.`)),
  ];
}

export function runRelay(io: Io, flags: AuditFlags & { readonly monitor?: ListenAddress }): Promise<void> {
  const repeats = new Repeats(io);
  const onError = (error: unknown) => repeats.warn(failureText(error));
  const { monitor: listen, json } = flags;
  return untilStopped(io, (stopped, stopping) => {
    async function work(audit: Audit): Promise<void> {
      const { log } = await audit.status();
      const monitor =
        listen &&
        (await startAuditMonitor({ listen, log, status: () => audit.status(), onError }).catch((cause: unknown) => {
          throw new CliError(`--monitor cannot listen on ${listen.host}:${listen.port}. Choose another port`, {
            cause,
          });
        }));
      const text = `The relay of the log ${log} runs.${monitor === undefined ? "" : `\nmonitoring: ${monitor.url}`}`;
      await io.printLine(json === true ? JSON.stringify({ log, monitorUrl: monitor?.url ?? null }) : text);
      await stopped;
      monitor?.stop();
    }
    return withAudit(io, { ...flags, stopping }, work, { relay: true, onError });
  });
}

export async function detachTables(
  io: Io,
  tables: readonly string[],
  flags: AuditFlags & { readonly all?: boolean },
): Promise<void> {
  if ((tables.length === 0) !== (flags.all === true)) throw usageError("name the tables, or give --all");
  const { all, dryRun } = flags;
  const detached = await withAudit(io, flags, (audit) => audit.detach(all === true ? undefined : tables, { dryRun }));
  const text = `${dryRun === true ? "would detach" : "detached"}: ${detached.join(", ") || "nothing"}`;
  await io.printLine(flags.json === true ? JSON.stringify({ dryRun, detached }) : text);
}
