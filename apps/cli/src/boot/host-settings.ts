/**
 * Reads `host.json`, the only place where the host of an attested node chooses anything. Its fields
 * have the names of flags. Where a flag names a file, the field holds the text of that file.
 *
 *     { "version": 1, "way": "join", "url": "https://10.0.0.1:8001", "service-cert": "-----BEGIN…" }
 */
import { safeText, type TxId } from "@sealane/wire";
import { InvalidArgumentError } from "commander";
import { usageError } from "../cli-error.js";
import { type FoundingFlags, MEMBERS_MAX, type NodeFlags } from "../commands/node-checks.js";
import type { Input } from "../inputs.js";
import { listenAddress, nodeUrl, publishedAddress, txId, wholeNumber } from "../values.js";
import { attributeOf, type HostSetting } from "./choosers.js";

export const HOST_FILE = "host.json";
const WAYS = ["start", "join", "recover", "restore"] as const;
type Way = (typeof WAYS)[number];

export type HostSettings = Pick<NodeFlags, "node" | "api" | "publishedNode" | "publishedApi" | "endorsements"> &
  (
    | ({ readonly way: "start" } & Omit<FoundingFlags, "curve">)
    | { readonly way: "join"; readonly url: string; readonly serviceCert: Input; readonly fromBeginning?: boolean }
    | { readonly way: "recover" }
    | { readonly way: "restore"; readonly serviceCert: Input; readonly to?: TxId }
  );

interface Field {
  readonly ways: readonly Way[];
  readonly isNeeded?: true;
  /** @throws {InvalidArgumentError} */
  readonly read: (value: unknown, name: string) => unknown;
}

const FIELDS: Readonly<Record<HostSetting, Field>> = {
  node: { ways: WAYS, read: (value) => listenAddress(text(value)) },
  api: { ways: WAYS, read: (value) => listenAddress(text(value)) },
  "published-node": { ways: WAYS, read: (value) => publishedAddress(text(value)) },
  "published-api": { ways: WAYS, read: (value) => publishedAddress(text(value)) },
  endorsements: { ways: WAYS, read: (value, name) => [file(value, name)] },
  "member-cert": { ways: ["start"], isNeeded: true, read: files },
  "member-encryption-key": { ways: ["start"], isNeeded: true, read: files },
  "recovery-threshold": { ways: ["start"], read: (value) => wholeNumber(1, MEMBERS_MAX)(JSON.stringify(value)) },
  url: { ways: ["join"], isNeeded: true, read: (value) => nodeUrl(text(value)) },
  "service-cert": { ways: ["join", "restore"], isNeeded: true, read: file },
  "from-beginning": { ways: ["join"], read: (value) => oneOf(value, [true, false]) },
  "majority-is-lost": { ways: ["recover"], isNeeded: true, read: (value) => oneOf(value, [true]) },
  to: { ways: ["restore"], read: (value) => txId(text(value)) },
};

/** @throws {CliError} for a field that is unknown, invalid, missing, or meant for another way. */
export function hostSettingsOf(json: string): HostSettings {
  const given = objectIn(json);
  const read = <T>(name: string, parse: (value: unknown, name: string) => T): T => {
    try {
      return parse(given.get(name), name);
    } catch (cause) {
      throw cause instanceof InvalidArgumentError ? usageError(`${HOST_FILE}: ${name}: ${cause.message}`) : cause;
    }
  };
  read("version", (value) => oneOf(value, [1]));
  const way = read("way", (value) => oneOf(value, WAYS));
  const fields = Object.entries(FIELDS).filter(([, { ways }]) => ways.includes(way));
  const names = ["version", "way", ...fields.map(([name]) => name)];
  const other = [...given.keys()].find((name) => !names.includes(name));
  if (other !== undefined) {
    const what = `the host may not choose "${safeText(other.slice(0, 40))}" for the way "${way}"`;
    throw usageError(`${HOST_FILE}: ${what}. The fields are ${names.join(", ")}`);
  }
  const values = fields.flatMap(([name, field]) => {
    if (given.has(name)) return [[attributeOf(name), read(name, field.read)]];
    if (field.isNeeded) throw usageError(`${HOST_FILE}: the way "${way}" needs the field "${name}"`);
    return [];
  });
  return { ...Object.fromEntries(values), way };
}

function objectIn(json: string): ReadonlyMap<string, unknown> {
  let value: unknown;
  try {
    value = JSON.parse(json);
  } catch (cause) {
    throw usageError(`${HOST_FILE} is not valid JSON. Write it again`, { cause });
  }
  if (typeof value === "object" && value !== null && !Array.isArray(value)) return new Map(Object.entries(value));
  throw usageError(`${HOST_FILE} must hold an object, such as { "version": 1, "way": "start", … }`);
}

function text(value: unknown): string {
  if (typeof value === "string") return value;
  throw new InvalidArgumentError("Expected a text.");
}

function oneOf<T>(value: unknown, choices: readonly T[]): T {
  const found = choices.find((choice) => choice === value);
  if (found !== undefined) return found;
  throw new InvalidArgumentError(`Expected ${choices.map((choice) => JSON.stringify(choice)).join(" or ")}.`);
}

/** The text is never used as a path. */
function file(value: unknown, name: string): Input {
  const bytes = new TextEncoder().encode(text(value));
  return { name: `${name} in ${HOST_FILE}`, read: async () => bytes };
}

function files(value: unknown, name: string): readonly Input[] {
  if (!Array.isArray(value)) throw new InvalidArgumentError("Expected a list of texts in PEM.");
  return value.map((item: unknown, index) => file(item, `${name} ${index + 1}`));
}
