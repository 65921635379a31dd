/**
 * The setting of a client: one line with all that it needs to use a service. It fits an environment
 * variable. The fingerprint here is shortened:
 *
 *     sealane://KEY@node1.example:8001,[2001:db8::2]:8001/9f86d081…0f00a08
 *
 * No error quotes any part of the text, because a damaged setting may have its key in any place.
 */
import { splitAddress } from "../base/address.js";
import { WireError } from "../base/errors.js";

const SCHEME = "sealane://";
const FORM = `It has the form ${SCHEME}KEY@HOST:PORT/FINGERPRINT. Copy it again, as one line`;
/** A client takes this many URLs. */
const ADDRESSES_MAX = 64;
/** `sealane user add` accepts the same characters and the same length. */
const KEY = /^[!-~]{1,255}$/;
const FINGERPRINT = /^[0-9a-f]{64}$/i;
/** `docker run --env-file` keeps the quotes of a value. */
const QUOTED = /^(["'`])(.*)\1$/s;
/** These patterns still match a setting after a function for paths or URLs has mangled it. */
const TRACES = /sealane:\/\/|sealane:[/\\][^/\\]*@|@[^/\\@]*:\d+[/\\][0-9a-f]{64}/i;

export interface Setting {
  /** The API key of a user. It is a secret. A setting for a member or a new node has none. */
  readonly key?: string | undefined;
  /** The API addresses of nodes, as `host:port`. There is at least one. */
  readonly addresses: readonly string[];
  /** The SHA-256 of the service's public key, in lower-case hex. */
  readonly fingerprint: string;
}

/**
 * Whether a text was meant as a setting, even a damaged one. Such a text may hold a key, so never
 * show it, and never use it as a path.
 */
export function isSetting(text: unknown): boolean {
  return typeof text === "string" && TRACES.test(text);
}

/**
 * Reads a setting. White space and a pair of quotes around it do not count.
 * @throws {WireError} `malformed`.
 */
export function parseSetting(text: string): Setting {
  const line = text.trim().replace(QUOTED, "$2").trim();
  if (line.slice(0, SCHEME.length).toLowerCase() !== SCHEME) throw invalid(`does not begin with ${SCHEME}`);
  if (/\s/.test(line)) throw invalid("has a space or a line end in it");
  const at = line.lastIndexOf("@");
  const [hosts = "", fingerprint = "", ...rest] = line.slice(Math.max(at + 1, SCHEME.length)).split("/");
  const addresses = hosts.split(",");
  const wrong = addresses.findIndex((address) => splitAddress(address) === undefined);
  if (wrong >= 0) throw invalid(`has an invalid address at place ${wrong + 1}. Write 10.0.0.1:8001 or [::1]:8001`);
  if (addresses.length > ADDRESSES_MAX) throw invalid(`has more than ${ADDRESSES_MAX} addresses`);
  if (!FINGERPRINT.test(fingerprint) || rest.join("/") !== "")
    throw invalid("does not end with a fingerprint of 64 hex digits");
  const service = { addresses: [...new Set(addresses)], fingerprint: fingerprint.toLowerCase() };
  return at < 0 ? service : { key: keyIn(line.slice(SCHEME.length, at)), ...service };
}

/** The result needs no quotes in a shell, unless it has an IPv6 address. */
export function formatSetting({ key, addresses, fingerprint }: Setting): string {
  const escaped = key?.replace(/[^\w.-]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`);
  return `${SCHEME}${escaped === undefined ? "" : `${escaped}@`}${addresses.join()}/${fingerprint}`;
}

function keyIn(escaped: string): string {
  const key = escaped.replace(/%([0-9a-f]{2})/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));
  if (KEY.test(key)) return key;
  throw invalid(key === "" ? "has an empty key" : "has an invalid key");
}

function invalid(problem: string): WireError {
  return new WireError("malformed", `the setting ${problem}. ${FORM}`);
}
