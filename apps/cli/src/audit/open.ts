/** Opens the audit log that the flags name, and turns its errors into those of a command. */
import {
  type Audit,
  AuditError,
  type AuditOptions,
  attach,
  type EmbeddedAuditOptions,
  type Note,
  type TableCount,
} from "@sealane/audit";
import { counted, visibleText } from "@sealane/verify/parts";
import { errorCode, errorMessage } from "@sealane/wire";
import type { Command } from "commander";
import { AUDIT_APP, appFileOf } from "../app.js";
import { CliError, usageError } from "../cli-error.js";
import type { DatabaseFlags } from "../commands/database-options.js";
import { type ServiceOptions, URL_DEFAULT } from "../commands/service-options.js";
import { clientCertificateOf, headersOf } from "../connection.js";
import { withDatabase } from "../database.js";
import { readServicePem } from "../inputs.js";
import type { Io } from "../io.js";
import { sentenceOf } from "../sentence.js";

export interface AuditFlags extends ServiceOptions, DatabaseFlags {
  readonly who?: string;
  readonly reason?: string;
  readonly dryRun?: boolean;
}

const SERVICE_HINTS: Readonly<Record<string, string>> = {
  "not-found": "the service has no audit logs. Start its nodes with --app sealane/audit/app",
  unauthenticated:
    "the service does not know this caller. Give --user-api-key with the key of a user who has the role recorder",
  forbidden: "the service refuses this user. It needs the role recorder",
};

/** By default it installs nothing, and runs no relay. */
export async function withAudit<T>(
  io: Io,
  flags: AuditFlags,
  work: (audit: Audit) => Promise<T>,
  more: Partial<Omit<EmbeddedAuditOptions, "ledger">> = {},
): Promise<T> {
  const run = (service: Omit<AuditOptions, "database"> | Pick<EmbeddedAuditOptions, "ledger">) =>
    withDatabase(io, flags, async (database) => {
      let audit: Audit | undefined;
      try {
        audit = await attach({ ...service, database, install: false, relay: false, ...more });
        return await work(audit);
      } catch (cause) {
        throw explained(cause);
      } finally {
        await audit?.close();
      }
    });
  if (flags.dataDir !== undefined) {
    const { withFolder } = await import("../folder.js");
    const relay = { app: appFileOf(AUDIT_APP), as: "sealane audit", asRole: ["recorder"] };
    return withFolder(flags.dataDir, { ...relay, ...flags }, (ledger) => run({ ledger }));
  }
  const headers = await headersOf(flags);
  return run({
    urls: flags.url ?? [URL_DEFAULT],
    serviceCertificate: await readServicePem(flags.serviceCert),
    clientCertificate: await clientCertificateOf(flags),
    attested: flags.demand,
    timeoutMs: flags.timeout,
    headers: () => headers,
  });
}

export function noteOf({ who, reason }: AuditFlags): Note {
  return { ...(who !== undefined && { who }), ...(reason !== undefined && { data: { reason } }) };
}

/** One indented line for each table. */
export function countLines(counts: readonly TableCount[]): string[] {
  return counts.map(({ table, events }) =>
    visibleText(`  ${table ?? "recorded by programs"}: ${counted(events, "event")}`),
  );
}

/** A forgotten variable must not choose what is deleted for ever. */
export function requireTyped(command: Command, ...names: readonly string[]): void {
  const option = command.options.find(
    (each) => names.includes(each.attributeName()) && command.getOptionValueSource(each.attributeName()) === "config",
  );
  if (option !== undefined) throw usageError(`${option.long} comes from a variable. Type it, or remove that variable`);
}

/** For a failure that the relay outlives. */
export function failureText(error: unknown): string {
  const known = explained(error);
  const isOfDatabase = known instanceof Error && ["error", "Error"].includes(known.name);
  return isOfDatabase ? `PostgreSQL has failed: ${known.message || errorCode(known)}.` : sentenceOf(known);
}

/** Turns an error of the audit log or of its service into that of a command. */
export function explained(cause: unknown): unknown {
  if (cause instanceof AuditError) return new CliError(cause.message, { cause });
  // Any other TypeError or RangeError is a bug, and must show as one.
  if (errorCode(cause) === "misuse") return usageError(errorMessage(cause), { cause });
  const hint =
    cause instanceof Error && cause.name === "ClientError" ? SERVICE_HINTS[errorCode(cause) ?? ""] : undefined;
  return hint === undefined ? cause : new CliError(hint, { cause });
}
