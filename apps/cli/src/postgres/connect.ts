/** Makes one connection as libpq does: it tries each host, with and without TLS. */
import { existsSync } from "node:fs";
import type { Socket } from "node:net";
import { userInfo } from "node:os";
import { errorCode, errorMessage, fieldsOf } from "@sealane/wire";
import pg from "pg";
import { CliError, usageError } from "../cli-error.js";
import type { Settings } from "./files.js";
import { LIMITS, type Parameters, passwordIn } from "./parameters.js";
import { tlsAttempts, tlsOptions } from "./tls.js";

const SOCKET_DIRECTORY = process.platform === "darwin" ? "/tmp" : "/var/run/postgresql";
const PORT_DEFAULT = 5432;
const KEEPALIVE_SECONDS_DEFAULT = 10;
const TIMER_MS_MAX = 2 ** 31 - 1;
const CANNOT_CONNECT_NOW = "57P03";
const BOUND_MECHANISM = "SCRAM-SHA-256-PLUS";
const UNBOUND = "channel_binding=require needs TLS and a login with SCRAM";
const IS_OF_KIND = `select $1 in (case when pg_catalog.pg_is_in_recovery() then 'standby' else 'primary' end,
  case pg_catalog.current_setting('transaction_read_only') when 'on' then 'read-only' else 'read-write' end) as fits`;

export interface Dialer extends Settings {
  /** For each attempt, unless `connect_timeout` says otherwise. */
  readonly timeoutMs: number;
  newSocket(): Socket;
}

interface Server {
  readonly host: string;
  readonly address: string;
  readonly port: number;
}

/** The next attempt goes to another host. */
class Unsuitable extends Error {}
/** It is no reason of a failure where TLS is optional. */
class NoTls extends Error {}

export async function connect(dialer: Dialer): Promise<pg.Client> {
  const attempts = tlsAttempts(dialer.parameters);
  const failures: unknown[] = [];
  for (const server of serversOf(dialer.parameters)) {
    let isAway = false;
    for (const hasTls of server.address.startsWith("/") ? [false] : attempts) {
      try {
        return await attempt(dialer, server, hasTls);
      } catch (error) {
        if (attempts.length === 1 || !(error instanceof NoTls)) failures.push(error);
        isAway = error instanceof Unsuitable || errorCode(error) === CANNOT_CONNECT_NOW;
        // Only a refused login could succeed in the other way.
        if (isAway || (error instanceof pg.DatabaseError && !error.code?.startsWith("28"))) break;
      }
    }
    if (!isAway) break;
  }
  const reasons = new Set(failures.map((error) => errorMessage(error) || errorCode(error)));
  const last = failures.at(-1);
  throw last instanceof Error ? Object.assign(last, { message: [...reasons].join("; ") }) : last;
}

async function attempt(dialer: Dialer, server: Server, hasTls: boolean): Promise<pg.Client> {
  const { connect_timeout, target_session_attrs: kind = "any", channel_binding } = dialer.parameters;
  const config = configOf(dialer.parameters, server);
  const ssl = hasTls && (await tlsOptions(dialer, server.host));
  const socket = dialer.newSocket();
  const seen = { isReached: false, isLate: false, lacksTls: false, isBound: false };
  async function password(): Promise<string> {
    const host = server.host === SOCKET_DIRECTORY ? "localhost" : server.host;
    const wanted = [host, `${server.port}`, config.database, config.user];
    const found = dialer.parameters.password ?? passwordIn((await dialer.file("passfile"))?.toString() ?? "", wanted);
    if (!found) throw new CliError("the server asks for a password. Set PGPASSWORD, or write it into ~/.pgpass");
    return found;
  }
  const more = {
    sslnegotiation: hasTls && dialer.parameters.sslnegotiation === "direct" ? "direct" : "postgres",
  } as const;
  const client = new pg.Client({ ...config, ...more, ssl, password, stream: () => socket });
  client.on("error", () => {}); // The statement that runs gets it too.
  socket.once("connect", () => Object.assign(seen, { isReached: true }));
  if (hasTls) socket.once("data", (answer) => Object.assign(seen, { lacksTls: `${answer}` === "N" }));
  if (channel_binding === "require")
    watchBinding(client, hasTls, seen, () => client.connection.stream.destroy(new CliError(UNBOUND)));
  const timeoutMs = Math.min(
    TIMER_MS_MAX,
    Number(connect_timeout) > 0 ? 1_000 * Number(connect_timeout) : dialer.timeoutMs,
  );
  const timer = setTimeout(() => {
    seen.isLate = true;
    socket.destroy();
  }, timeoutMs);
  try {
    await client.connect();
    if (channel_binding === "require" && !seen.isBound) throw new CliError(UNBOUND);
    if (kind !== "any" && !(await client.query(IS_OF_KIND, [kind])).rows[0].fits)
      throw new Unsuitable(`the server does not fit target_session_attrs=${kind}`);
    return client;
  } catch (cause) {
    socket.destroy();
    if (seen.isLate) throw new Unsuitable(`the server has not answered in ${timeoutMs} ms`);
    if (seen.lacksTls) throw new NoTls("the server offers no TLS");
    throw seen.isReached ? cause : new Unsuitable(errorMessage(cause) || errorCode(cause), { cause });
  } finally {
    clearTimeout(timer);
  }
}

/** `pg` binds a login if it can. A server in the middle could offer less, or skip its own proof. */
function watchBinding({ connection }: pg.Client, hasTls: boolean, seen: { isBound: boolean }, refuse: () => void) {
  connection.on("authenticationCleartextPassword", refuse).on("authenticationMD5Password", refuse);
  connection.on("authenticationSASL", (message: unknown) => {
    if (!hasTls || ![fieldsOf(message).mechanisms].flat().includes(BOUND_MECHANISM)) refuse();
  });
  // If that proof is wrong, `pg` fails.
  connection.on("authenticationSASLFinal", () => Object.assign(seen, { isBound: true }));
}

function configOf(parameters: Parameters, { address: host, port }: Server) {
  const { user = userInfo().username, dbname: database = user, options, keepalives, keepalives_idle } = parameters;
  return {
    ...{ host, port, user, database, options },
    ...Object.fromEntries(LIMITS.map((name) => [name, Number(parameters[name] ?? 0)])),
    application_name: parameters.application_name ?? parameters.fallback_application_name ?? "sealane",
    enableChannelBinding: parameters.channel_binding !== "disable",
    keepAlive: keepalives !== "0",
    keepAliveInitialDelayMillis: 1_000 * Math.max(0, Number(keepalives_idle ?? KEEPALIVE_SECONDS_DEFAULT)),
  };
}

function serversOf({ host, hostaddr, port = "" }: Parameters): Server[] {
  const [hosts, addresses, ports] = [host?.split(","), hostaddr?.split(","), port.split(",")];
  const { length } = addresses ?? hosts ?? [""];
  if ((hosts?.length ?? length) !== length || ![1, length].includes(ports.length))
    throw usageError("PostgreSQL's parameters host, hostaddr and port must have as many values each");
  return Array.from({ length }, (_, at) => {
    const own = Number((ports[at] ?? ports[0]) || PORT_DEFAULT);
    if (!Number.isInteger(own) || own < 1 || own > 65_535)
      throw usageError("PostgreSQL's port must be from 1 to 65535");
    const address =
      addresses?.[at] ||
      hosts?.[at] ||
      (existsSync(`${SOCKET_DIRECTORY}/.s.PGSQL.${own}`) ? SOCKET_DIRECTORY : "localhost");
    return { host: hosts?.[at] || address, address, port: own };
  });
}
