/**
 * What `sealane dev` and the plugin for Vite share: users to try, their console, and what to type.
 */
import { randomBytes } from "node:crypto";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { RunningConsole } from "@sealane/console";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import type { App } from "@sealane/node";
import { errorCode } from "@sealane/wire";
import { openConsole } from "./console.js";
import type { Io } from "./io.js";
import { shell } from "./shell.js";

const KEY_BYTES = 32;
const CONSOLE_TIMEOUT_MS = 30_000;

export type DevUsers = Readonly<Record<string, { readonly apiKey: string; readonly roles: readonly string[] }>>;

/**
 * Adds a user for each role that no given user has. Their keys stay in `dir/users`.
 * @param given - The roles of each user.
 * @returns nobody if the application takes no API keys.
 */
export async function devUsers(
  app: App,
  dir: string,
  given: Readonly<Record<string, readonly string[]>> = {},
): Promise<DevUsers> {
  if (!app.authenticate.some(({ headers }) => headers?.includes("x-api-key"))) {
    if (Object.keys(given).length === 0) return {};
    throw new TypeError('the option "users" needs apiKey() among the ways in which the application authenticates');
  }
  const taken = new Set(Object.values(given).flat());
  const wanted = new Map(Object.entries(given));
  // An application of an earlier release does not name its roles.
  for (const role of app.roles ?? []) if (!taken.has(role)) wanted.set(role, [...(wanted.get(role) ?? []), role]);
  if (wanted.size === 0) wanted.set("user", []);
  await mkdir(join(dir, "users"), { recursive: true, mode: 0o700 });
  const users = [...wanted].map(async ([id, roles]) => [id, { roles, apiKey: await keyIn(keyFile(dir, id)) }]);
  return Object.fromEntries(await Promise.all(users));
}

export interface DevService {
  readonly dir: string;
  readonly urls: readonly string[];
  readonly users: DevUsers;
}

export function openDevConsole(
  io: Pick<Io, "warnLine">,
  { dir, urls, users }: DevService,
  address: { readonly port?: number; readonly secret?: string },
): Promise<RunningConsole> {
  const flags = {
    url: urls,
    serviceCert: certificateFile(dir),
    memberKey: memberKeyFile(dir),
    timeout: CONSOLE_TIMEOUT_MS,
  };
  const headers = Object.entries(users).map(([id, { apiKey }]) => [id, { "x-api-key": apiKey }]);
  return openConsole(io, flags, { ...address, users: Object.fromEntries(headers) });
}

export function userLines({ dir, users }: DevService): string[] {
  return Object.entries(users).map(
    ([id, { roles }]) =>
      `user ${id} (${roles.join(", ") || "no role"}): --user-api-key ${shell.word(keyFile(dir, id))}`,
  );
}

/** A command that works for this application. */
export function tryLine({ inspect }: App, { dir, urls: [url = ""] }: DevService, program: string): string {
  const certificate = shell.word(certificateFile(dir));
  if (typeof inspect !== "function") return `curl --cacert ${certificate} ${url}/openapi.json`;
  return `${program} status --url ${url} --service-cert ${certificate} --member-key ${shell.word(memberKeyFile(dir))}`;
}

function certificateFile(dir: string): string {
  return join(dir, "node0", NODE_FILES.service);
}

function memberKeyFile(dir: string): string {
  return join(dir, "node0", NODE_FILES.memberKey);
}

function keyFile(dir: string, id: string): string {
  return join(dir, "users", `${encodeURIComponent(id)}.key`);
}

async function keyIn(path: string): Promise<string> {
  try {
    await writeFile(path, `${randomBytes(KEY_BYTES).toString("base64url")}\n`, { flag: "wx", mode: 0o600 });
  } catch (error) {
    if (errorCode(error) !== "EEXIST") throw error;
  }
  return (await readFile(path, "utf8")).trim();
}
