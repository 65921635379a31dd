/** What commands about one key take: a record, or an endpoint of an application. */
import type { Proofs, Subject } from "@sealane/client";
import { errorCode } from "@sealane/wire";
import { type Command, InvalidArgumentError, Option } from "commander";
import { CliError, usageError } from "../cli-error.js";
import { futureText, moment } from "../times.js";
import { requireKey } from "../values.js";
import { withRecords } from "./records.js";
import type { ServiceOptions, withService } from "./service-options.js";

export interface SubjectFlags extends ServiceOptions {
  readonly endpoint?: string;
  readonly map?: string;
  readonly ledger?: string;
}

export function addSubject(command: Command): Command {
  return command
    .argument("[key]", "the record's key")
    .option(
      "--endpoint <path>",
      "in place of a key: a history endpoint of your application, such as /consents/ada/history",
      endpointPath,
    );
}

export function atOption(what: string): Option {
  const forms = "a transaction, a time with its zone, or the end of a day in UTC, such as 2025-12-31";
  return new Option("--at <time>", `${what}: ${forms}`).argParser(moment);
}

/** @throws {CliError} unless there is exactly one. */
export function subjectOf(key: string | undefined, flags: SubjectFlags): Subject {
  const { endpoint } = flags;
  if (key !== undefined) requireKey(key, flags);
  const path = mapPathOf(flags);
  if (key !== undefined && path !== undefined)
    return { endpoint: `${path}/history?codecs=true&key=${encodeURIComponent(key)}` };
  if (key === undefined && endpoint !== undefined) return { endpoint };
  if (key !== undefined && endpoint === undefined) return key;
  const why = key === undefined ? "the key is missing. Give one, or --endpoint" : "give a key or --endpoint, not both";
  throw usageError(why);
}

/** The endpoint that lists the changes which the flags name. Undefined means those of records. */
export function changesEndpointOf(flags: SubjectFlags & { readonly prefix?: string }): string | undefined {
  const path = mapPathOf(flags);
  return path === undefined ? flags.endpoint : `${path}/changes${flags.prefix ? "?codecs=true" : ""}`;
}

export function mapOption(): Option {
  return new Option("--map <name>", "a map of your application in place of records; at a node, `browse` must allow it");
}

function mapPathOf({ map, endpoint, ledger }: SubjectFlags): string | undefined {
  if (map === undefined || ledger !== undefined) return undefined;
  if (endpoint !== undefined) throw usageError("give --map or --endpoint, not both");
  return `/node/maps/${encodeURIComponent(map)}`;
}

export function subjectText(subject: Subject): string {
  const [, map, key] =
    (typeof subject === "string"
      ? null
      : /^\/node\/maps\/([^/]*)\/history\?codecs=true&key=(.*)/.exec(subject.endpoint)) ?? [];
  if (map !== undefined && key !== undefined)
    return `the key ${decodeURIComponent(key)} of the map ${decodeURIComponent(map)}`;
  return typeof subject === "string" ? `the key ${subject}` : `the key of ${subject.endpoint}`;
}

export function endpointPath(text: string): string {
  if (text.startsWith("/")) return text;
  throw new InvalidArgumentError("Expected a path that begins with /, without a method or a host.");
}

/** For `catch`. The node's own message does not say that a date means the end of its day. */
export function explainFuture(at: Date | string | undefined): (cause: unknown) => never {
  return (cause) => {
    const code = errorCode(cause instanceof CliError ? cause.cause : cause);
    if (!(at instanceof Date && at.getTime() > Date.now() && code === "malformed")) throw cause;
    throw new CliError(futureText(at), { cause });
  };
}

/** Like `withService`, for the past and its proofs. */
export function withProofs<T>(
  options: SubjectFlags,
  work: (proofs: Proofs, ...rest: Parameters<Parameters<typeof withService>[1]>) => Promise<T>,
): Promise<T> {
  return withRecords(options, async (client, service) => {
    const { Proofs } = await import("@sealane/client");
    const { suiteCrypto } = await import("@sealane/verify");
    const { nativeSuite } = await import("../inputs.js");
    const proofs = new Proofs(client, { serviceCertificate: service.pem, crypto: suiteCrypto(nativeSuite) });
    return work(proofs, client, service);
  });
}
