/** Finds the files of libpq: services, passwords, certificates and keys. */
import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { errorCode } from "@sealane/wire";
import { CliError, usageError } from "../cli-error.js";
import type { Io } from "../io.js";
import { checkParameters, type Parameters, parametersIn, parseConnectionString, serviceIn } from "./parameters.js";

/** In the home directory. */
const DEFAULT_PATHS = {
  passfile: ".pgpass",
  sslrootcert: ".postgresql/root.crt",
  sslcrl: ".postgresql/root.crl",
  sslcert: ".postgresql/postgresql.crt",
  sslkey: ".postgresql/postgresql.key",
} as const;
/** Where Debian's libpq looks. */
const SYSTEM_DIRECTORY = "/etc/postgresql-common";

export interface Settings {
  /** None is empty. */
  readonly parameters: Parameters;
  /** Reads the file if it exists. Each call reads again, so a relay sees a new certificate. */
  file(name: keyof typeof DEFAULT_PATHS): Promise<Buffer | undefined>;
}

/** The string wins over its service, and that over the variables. */
export async function readSettings(io: Pick<Io, "env" | "warnLine">, text: string | undefined): Promise<Settings> {
  const { env } = io;
  const given = text === undefined ? {} : parseConnectionString(text);
  const service = given.service ?? env.PGSERVICE;
  const all = { ...parametersIn(env), ...(service && (await readService(env, service))), ...given };
  const warned = new Set<string>();
  function warn(warning: string): undefined {
    if (!warned.has(warning)) io.warnLine(`sealane: ${warning}.`);
    warned.add(warning);
  }
  for (const name of checkParameters(all)) warn(`the parameter ${name} has no effect on the connection to PostgreSQL`);
  const parameters = Object.fromEntries(Object.entries(all).filter(([, value]) => value));
  return {
    parameters,
    async file(name) {
      const path = parameters[name] ?? atHome(env, DEFAULT_PATHS[name]);
      const bytes = await readIfThere(path);
      if (path === undefined || bytes === undefined)
        return name in parameters ? warn(`the file of PostgreSQL's parameter ${name} does not exist`) : undefined;
      if (name === "passfile" && process.platform !== "win32" && ((await stat(path)).mode & 0o077) !== 0)
        return warn(`others have access to ${path}, so its passwords are not used. Run chmod 600 on it`);
      return bytes;
    },
  };
}

async function readService(env: Io["env"], service: string): Promise<Parameters> {
  const own = env.PGSERVICEFILE ?? atHome(env, ".pg_service.conf");
  for (const path of [own, join(env.PGSYSCONFDIR ?? SYSTEM_DIRECTORY, "pg_service.conf")]) {
    const found = serviceIn((await readIfThere(path))?.toString() ?? "", service);
    if (found !== undefined) return found;
  }
  throw usageError("no service file of PostgreSQL defines that service. Check its name, or set PGSERVICEFILE");
}

function atHome({ HOME, APPDATA }: Io["env"], path: string): string | undefined {
  if (process.platform !== "win32") return HOME && join(HOME, path);
  return APPDATA && join(APPDATA, "postgresql", path.replace(".postgresql/", "").replace(".pgpass", "pgpass.conf"));
}

/** As for libpq, a file in a directory without access is not there. */
async function readIfThere(path: string | undefined): Promise<Buffer | undefined> {
  if (path === undefined || !(await stat(path).catch(() => false))) return undefined;
  return readFile(path).catch((cause: unknown) => {
    throw new CliError(`cannot read ${path} (${errorCode(cause)})`, { cause });
  });
}
