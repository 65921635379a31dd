/** Reads the file of `sealane audit attach --settings`. */
import type { AuditSettings, Watched } from "@sealane/audit";
import { readInputFile } from "@sealane/crypto/files";
import { decodeText, InputError } from "@sealane/crypto/input";
import { errorMessage } from "@sealane/wire";
import { parse } from "yaml";
import { usageError } from "../cli-error.js";

const FILE_BYTES_MAX = 256 * 1024;
const NOTHING = /^(|~|null|Null|NULL)$/;

/** @throws {CliError} that names the file and the setting. */
export async function readAuditSettings(path: string): Promise<AuditSettings> {
  try {
    return auditSettingsOf(decodeText(await readInputFile(path, FILE_BYTES_MAX)), path);
  } catch (cause) {
    if (!(cause instanceof InputError)) throw cause;
    throw usageError(`the settings in ${path} cannot be read: ${cause.message}`);
  }
}

/** Each value is a name, so a column called `no` or `01` stays that. @throws {CliError} */
export function auditSettingsOf(text: string, path: string): AuditSettings {
  const refuse = (why: string) => usageError(`${path}: ${why}`);
  function membersOf(value: unknown, where: string, names?: readonly string[]): Map<string, unknown> {
    if (value === null || (typeof value === "string" && NOTHING.test(value))) return new Map();
    if (!(value instanceof Map)) throw refuse(`${where} must have lines such as "${names?.[0] ?? "invoices"}: …"`);
    const unknown = [...value.keys()].find((name) => typeof name !== "string" || names?.includes(name) === false);
    if (unknown !== undefined)
      throw refuse(`${where} has no setting "${unknown}"${names ? `. It has ${names.join(", ")}` : ""}`);
    return value;
  }
  function nameOf(value: unknown, where: string): string {
    if (typeof value === "string" && value !== "") return value;
    throw refuse(`${where} needs one name. Give one, or remove the line`);
  }
  const namesOf = (value: unknown, where: string): string[] => [value ?? []].flat().map((each) => nameOf(each, where));
  function watchedOf(value: unknown, table: string): Watched {
    const { person, kind, omit, reveal } = Object.fromEntries(
      membersOf(value, `the table ${table}`, ["person", "kind", "omit", "reveal"]),
    );
    return {
      ...(person !== undefined && { person: person === "null" ? null : nameOf(person, `"person" of ${table}`) }),
      ...(kind !== undefined && { kind: nameOf(kind, `"kind" of ${table}`) }),
      ...(omit !== undefined && { omit: namesOf(omit, `"omit" of ${table}`) }),
      ...(reveal !== undefined && { reveal: namesOf(reveal, `"reveal" of ${table}`) }),
    };
  }

  let document: unknown;
  try {
    document = parse(text.replace(/\r\n?/g, "\n"), { schema: "failsafe", mapAsMap: true, logLevel: "error" });
  } catch (error) {
    throw usageError(`${path} is not valid YAML: ${errorMessage(error).split("\n")[0]?.replace(/:$/, "")}`);
  }
  const {
    tables = null,
    name,
    writers,
    relays,
  } = Object.fromEntries(membersOf(document, "the file", ["tables", "name", "writers", "relays"]));
  const named = Array.isArray(tables)
    ? namesOf(tables, '"tables"').map((table) => [table, null] as const)
    : [...membersOf(tables, '"tables"')];
  if (named.length === 0 && (name ?? writers ?? relays) === undefined)
    throw refuse('it names no table. Write "tables:", and one table on each line below');
  return {
    ...(name !== undefined && { name: nameOf(name, '"name"') }),
    tables: Object.fromEntries(named.map(([table, value]) => [table, watchedOf(value, table)])),
    writers: namesOf(writers, '"writers"'),
    relays: namesOf(relays, '"relays"'),
  };
}
