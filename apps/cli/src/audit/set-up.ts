/** `sealane audit attach`, `run` and `detach`. */
import { type Audit, attachSql, type Status } from "@sealane/audit";
import { startAuditMonitor } from "@sealane/monitor";
import { visibleText } from "@sealane/verify/parts";
import { CliError, usageError } from "../cli-error.js";
import { type Io, untilStopped } from "../io.js";
import { Repeats } from "../repeats.js";
import type { ListenAddress } from "../values.js";
import { type AuditFlags, explained, failureText, noteOf, withAudit } from "./open.js";
import { requireWell, statusLines } from "./read.js";
import { readAuditSettings } from "./settings.js";

interface AttachFlags extends Omit<AuditFlags, "serviceCert"> {
  readonly serviceCert?: string;
  readonly settings?: string;
  readonly printSql?: boolean;
  readonly restored?: boolean;
}

export async function attachLog(io: Io, { serviceCert, ...given }: AttachFlags): Promise<void> {
  const settings = given.settings === undefined ? undefined : await readAuditSettings(given.settings);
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
  // Without a log, or in a restored copy, the next step says what is to say.
  const before = await withAudit(io, flags, (audit) => audit.status()).catch(() => undefined);
  async function work(audit: Audit): Promise<void> {
    let current = "";
    await audit.baseline((table) => {
      if (table !== current) io.warnLine(`sealane: recording the rows of ${table}.`);
      current = table;
    });
    await audit.flush();
    const [status, restore] = [await audit.status(), audit.restored];
    const ofRestore = restore && [
      `restore:  ${restore.lost} events are lost, and ${restore.erasedAgain} are erased or have expired again`,
      ...(restore.erasedAgain > 0
        ? ["          The tables may have those persons' rows again. Delete them, and erase once more."]
        : []),
    ];
    const lines = [...statusLines(status), ...(ofRestore ?? [])];
    await io.printLine(flags.json === true ? JSON.stringify({ ...status, restored: restore }) : lines.join("\n"));
    for (const warning of omissionWarnings(before, status)) io.warnLine(`sealane: ${visibleText(warning)}.`);
    requireWell(status);
    if (flags.json !== true)
      await io.printLine("Keep `sealane audit run` running, so that new events reach the ledger.");
  }
  await withAudit(io, flags, work, { ...settings, install: true, restored });
}

export function omissionWarnings(before: Status | undefined, { tables }: Status): string[] {
  return tables.flatMap(({ table, omit, omitsKey, person }) => {
    const late = omit.filter((column) =>
      before?.tables.some((old) => old.table === table && !old.omit.includes(column)),
    );
    const kept = `earlier events of ${table} keep the values of ${late.join(", ")}, and so does each auditor's file with such an event or its row`;
    const keyless = `the primary key of ${table} is omitted, so the log has no history of single rows`;
    const named = `each event of ${table} has the value of ${person} as its person, although that column is omitted`;
    const isNamed = person !== null && omit.includes(person);
    return [...(late.length > 0 ? [kept] : []), ...(omitsKey ? [keyless] : []), ...(isNamed ? [named] : [])];
  });
}

export function runRelay(io: Io, flags: AuditFlags & { readonly monitor?: ListenAddress }): Promise<void> {
  const repeats = new Repeats(io);
  const onError = (error: unknown) => repeats.warn(failureText(error));
  const { monitor: listen, json } = flags;
  return untilStopped(io, (stopped) => {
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
    return withAudit(io, flags, work, { relay: true, onError });
  });
}

export async function detachTables(
  io: Io,
  tables: readonly string[],
  flags: AuditFlags & { readonly all?: boolean },
): Promise<void> {
  if ((tables.length === 0) !== (flags.all === true)) throw usageError("name the tables, or give --all");
  const detached = await withAudit(io, flags, (audit) => audit.detach(flags.all === true ? undefined : tables));
  await io.printLine(
    flags.json === true ? JSON.stringify({ detached }) : `detached: ${detached.join(", ") || "nothing"}`,
  );
}
