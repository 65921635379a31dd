/**
 * Reads a connection string, a service file and the variables as libpq does (PostgreSQL's manual,
 * "Connection Strings"). No message quotes a value, because it could be part of a password.
 */
import { usageError } from "../cli-error.js";
import type { Io } from "../io.js";

export type Parameters = Readonly<Record<string, string | undefined>>;

const USED = `host hostaddr port dbname user password passfile service options application_name channel_binding
  fallback_application_name connect_timeout keepalives keepalives_idle target_session_attrs gssencmode sslmode
  sslrootcert sslcert sslkey sslpassword sslcrl sslcertmode sslnegotiation ssl_min_protocol_version
  ssl_max_protocol_version`.split(/\s+/);
/** These are of the package `pg`. Release 0.4.0 took them. */
export const LIMITS = ["statement_timeout", "lock_timeout", "idle_in_transaction_session_timeout", "query_timeout"];
/** A connection is as safe without these. */
const WITHOUT_EFFECT = `client_encoding keepalives_interval keepalives_count tcp_user_timeout sslcompression sslsni
  krbsrvname gsslib gssdelegation load_balance_hosts`.split(/\s+/);
const UNSUPPORTED = ["requirepeer", "require_auth", "sslcrldir", "replication"];
const KNOWN = [...USED, ...LIMITS, ...WITHOUT_EFFECT, ...UNSUPPORTED];
const VARIABLES: Parameters = {
  ...Object.fromEntries(
    `host hostaddr port user password passfile service options channel_binding target_session_attrs gssencmode sslmode
    sslrootcert sslcert sslkey sslcrl sslcertmode sslnegotiation ssl_min_protocol_version ssl_max_protocol_version
    client_encoding sslsni load_balance_hosts requirepeer require_auth sslcrldir`
      .split(/\s+/)
      .map((name) => [name, `PG${name.replaceAll("_", "").toUpperCase()}`]),
  ),
  dbname: "PGDATABASE",
  application_name: "PGAPPNAME",
  connect_timeout: "PGCONNECT_TIMEOUT",
};
const TLS_VERSIONS = ["TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3"] as const;
const CHOICES = {
  sslmode: ["disable", "allow", "prefer", "require", "verify-ca", "verify-full", "no-verify"],
  sslcertmode: ["disable", "allow"],
  sslnegotiation: ["postgres", "direct"],
  gssencmode: ["disable", "prefer"],
  channel_binding: ["disable", "prefer", "require"],
  target_session_attrs: ["any", "read-write", "read-only", "primary", "standby"],
  ssl_min_protocol_version: TLS_VERSIONS,
  ssl_max_protocol_version: TLS_VERSIONS,
} as const;
/** Older ways to write an `sslmode`. */
const MODES: Parameters = {
  "ssl=true": "require",
  "ssl=1": "require",
  "ssl=0": "disable",
  "ssl=no-verify": "no-verify",
  "requiressl=1": "require",
  "requiressl=0": "prefer",
};
const URI = /^postgres(?:ql)?:\/\/(?:([^:/]*)(?::([^/]*))?@)?([^/?]*)(?:\/([^?]*))?(?:\?(.*))?$/s;
/** libpq takes any text as a name, so a mistyped URI would send its password to a server. */
const DATABASE_NAME = /^[\p{L}\p{N}_][\p{L}\p{N}_.-]*$/u;
const HOST = /^(?:\[([^\]]+)\]|([^:[]*))(?::(\d*))?$/;
const PAIR = /\s*(\w+)\s*=\s*(?:'((?:[^'\\]|\\.)*)'|(?!['\s])((?:[^\s\\]|\\.)*))\s*/gsy;

/** Takes a URI, the name of a database, or pairs such as `host=db dbname='my shop'`. */
export function parseConnectionString(text: string): Parameters {
  if (DATABASE_NAME.test(text)) return { dbname: text };
  const pairs = URI.test(text) ? pairsOfUri(text) : pairsOf(text);
  return Object.fromEntries(
    pairs.map(([name, value]) => {
      const mode = MODES[`${name}=${value}`];
      return mode === undefined ? [name, value] : ["sslmode", mode];
    }),
  );
}

export function parametersIn(env: Io["env"]): Parameters {
  const pairs = Object.entries(VARIABLES).map(([name, variable = ""]) => [name, env[variable]]);
  return {
    ...(env.PGREQUIRESSL === "1" && { sslmode: "require" }),
    ...Object.fromEntries(pairs.filter(([, value]) => value)),
  };
}

/** One section of a `pg_service.conf`. */
export function serviceIn(file: string, service: string): Parameters | undefined {
  const section = file.split(/^[ \t]*\[/m).find((each) => each.startsWith(`${service}]`));
  const lines = section?.split("\n").map((line) => line.trim());
  const pairs = lines?.slice(1).filter((line) => line !== "" && !line.startsWith("#"));
  return pairs && Object.fromEntries(pairs.toReversed().map((line) => /^(\w+)=(.*)$/.exec(line)?.slice(1) ?? ["", ""]));
}

/** The first line of a `.pgpass` that fits this host, port, database and user. */
export function passwordIn(file: string, wanted: readonly string[]): string | undefined {
  const lines = file
    .split(/\r?\n/)
    .map((line) => [...`${line}:`.matchAll(/((?:[^:\\]|\\.)*):/g)].map(([, field = ""]) => field));
  const found = lines.find((fields) =>
    wanted.every((own, at) => fields[at] === "*" || unescaped(fields[at] ?? "") === own),
  );
  return found?.[4] && unescaped(found[4]);
}

/**
 * @returns The names of those that have no effect.
 * @throws {CliError} for an unknown one about TLS, and one whose demand cannot be met.
 */
export function checkParameters(parameters: Parameters): string[] {
  const choices: Readonly<Record<string, readonly string[]>> = CHOICES;
  for (const [name, value = ""] of Object.entries(parameters)) {
    const isPrintable = /^[a-zA-Z_]{1,40}$/.test(name) && !value.includes("@");
    // Release 0.4.0 took the parameters of other clients, but a typo must not switch a check off.
    if (!KNOWN.includes(name) && (!isPrintable || /ssl|tls/i.test(name)))
      throw usageError(`the connection to PostgreSQL has an unknown parameter${isPrintable ? ` "${name}"` : ""}`);
    if (value === "") continue;
    const what = `PostgreSQL's parameter ${name}${name in VARIABLES ? ` (${VARIABLES[name]})` : ""}`;
    if (UNSUPPORTED.includes(name)) throw usageError(`this command does not support ${what}`);
    if (choices[name]?.includes(value) === false)
      throw usageError(`${what} must be one of ${choices[name]?.join(", ")}`);
    if ([...LIMITS, "connect_timeout", "keepalives", "keepalives_idle"].includes(name) && !/^-?\d{1,9}$/.test(value))
      throw usageError(`${what} must be a whole number`);
  }
  const isMet = (name: string) => /encoding$/.test(name) && /^utf-?8$/i.test(parameters[name] ?? "");
  const unknown = Object.keys(parameters).filter((name) => !KNOWN.includes(name));
  return [...WITHOUT_EFFECT, ...unknown].filter((name) => parameters[name] && !isMet(name));
}

export function tlsVersionOf(value: string | undefined) {
  return TLS_VERSIONS.find((each) => each === value);
}

function pairsOfUri(text: string): [string, string][] {
  const [, user, password, servers = "", dbname, query = ""] = URI.exec(text) ?? [];
  const hosts = servers.split(",").map((each) => HOST.exec(each) ?? refuseUri());
  const [host, port] = [hosts.map((each) => each[1] ?? each[2]).join(), hosts.map((each) => each[3]).join()];
  const own = Object.entries({ user, password, host, port, dbname }).filter(([, value]) => value);
  const more = query
    .split("&")
    .flatMap((each) => (each === "" ? [] : [(/^(.*?)=(.*)$/s.exec(each) ?? refuseUri()).slice(1)]));
  if (text.includes("%00")) refuseUri();
  try {
    return [...own, ...more].map(([name = "", value = ""]) => [decoded(name), decoded(value)]);
  } catch {
    return refuseUri();
  }
}

/** Unlike libpq, release 0.4.0 took a percent sign that begins no escape. */
function decoded(text: string): string {
  return decodeURIComponent(text.replace(/%(?![0-9a-f]{2})/gi, "%25"));
}

function refuseUri(): never {
  throw usageError(
    "--database is no valid connection string. Write a special character of a password as %40 or the like",
  );
}

function pairsOf(text: string): [string, string][] {
  const found = [...text.matchAll(PAIR)];
  if (text === "" || found.map(([all]) => all).join("") !== text)
    throw usageError('--database must look like postgresql://admin@localhost/shop or "host=localhost dbname=shop"');
  return found.map(([, name = "", quoted, bare = ""]) => [name, unescaped(quoted ?? bare)]);
}

function unescaped(text: string): string {
  return text.replace(/\\(.)/gs, "$1");
}
