/** What `sealane user` reads, makes and shows. */
import { X509Certificate } from "node:crypto";
import { existsSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import type { Client } from "@sealane/client";
import { shownPath } from "@sealane/crypto/files";
import { InputError, readChain } from "@sealane/crypto/input";
import { errorCode, fieldsOf, hex, safeText, utf8 } from "@sealane/wire";
import { type Credential, parseUsersPage, type UsersPage } from "@sealane/wire/api";
import { CliError } from "../cli-error.js";
import { keyIn } from "../connection.js";
import { readInput, readText, nativeSuite as suite } from "../inputs.js";
import { diskProblem } from "../sentence.js";

type Entry = UsersPage["users"][number];

/** The authority that has just made a certificate may have a clock that is ahead. */
const CLOCKS_DIFFER_MS = 5 * 60_000;
const API_KEY_BYTES = 32;
/** A service may show its users only to some. */
const HIDDEN: ReadonlySet<string> = new Set(["forbidden", "unauthenticated"]);

export async function* usersOf(client: Pick<Client, "call">): AsyncGenerator<Entry, void, undefined> {
  for (let after: string | null = ""; after !== null;) {
    const page = parseUsersPage(await client.call("GET /governance/users", { query: { after } }));
    yield* page.users;
    after = page.next;
  }
}

/**
 * The service accepts a vote to remove nobody. So a typo would leave a user in, and nobody would
 * notice.
 * @throws {CliError} if there is no such user.
 */
export async function requireUser(client: Pick<Client, "call">, id: string): Promise<void> {
  try {
    for await (const entry of usersOf(client)) if (entry.id === id) return;
  } catch (error) {
    if (HIDDEN.has(errorCode(error) ?? "")) return;
    throw error;
  }
  throw new CliError(`no user is called ${id}. \`sealane user list\` shows all users`);
}

/** For example "ada  teller, auditor  (API key until 2027-01-01)". */
export function userLine({ id, user: { roles, credentials } }: Entry): string {
  const proofs = credentials.map(({ type, until }) => {
    const end = until === undefined ? "" : ` until ${dayOf(until)}`;
    return `${type === "api-key" ? "API key" : "certificate"}${end}`;
  });
  return safeText(`${id}  ${roles.join(", ") || "no role"}  (${proofs.join(", ") || "cannot log in"})`);
}

/** Reads a user's certificate. Its authorities may come with it, in any order. */
export async function certificateIn(path: string): Promise<Credential> {
  const { raw, validFrom, validTo } = await readInput(path, "a user's certificate", (bytes) => {
    const [der] = readChain(bytes);
    try {
      return new X509Certificate(der);
    } catch (cause) {
      throw new InputError("damaged", "its certificate is damaged. Copy it again", { cause });
    }
  });
  const from = Date.parse(validFrom);
  const until = Date.parse(validTo);
  const which = `the certificate ${shownPath(path)}`;
  if (until < Date.now()) throw new CliError(`${which} expired on ${dayOf(until)}. Give a current one`);
  // The ledger keeps only the end, so the certificate would count too early.
  if (from > Date.now() + CLOCKS_DIFFER_MS)
    throw new CliError(`${which} is not valid before ${dayOf(from)}. Add it then`);
  return { type: "certificate", digest: hex(suite.sha256(raw)), until };
}

/** Makes the file if there is none. Only its owner can read it. */
export async function apiKeyIn(path: string): Promise<Credential> {
  // A key in place of the path would become the name of a file with another key.
  if (/^[\w+=-]{32,}$/.test(path) && /\d/.test(path) && !existsSync(path)) {
    throw new CliError('--api-key looks like a key. Give the path of a file with the key, such as "ada.key"');
  }
  const made = hex(suite.randomBytes(API_KEY_BYTES));
  try {
    await writeFile(path, `${made}\n`, { mode: 0o600, flag: "wx" });
  } catch (cause) {
    if (errorCode(cause) !== "EEXIST") {
      // The next run would take a part of the key for the key.
      if (fieldsOf(cause).syscall !== "open") await rm(path, { force: true });
      const why = diskProblem(cause) ?? "check its directory and the permissions";
      throw new CliError(`the API key cannot be written to ${shownPath(path)}: ${why}`);
    }
  }
  return { type: "api-key", digest: hex(suite.sha256(utf8(await apiKeyText(path)))) };
}

export async function apiKeyText(path: string): Promise<string> {
  const key = keyIn((await readText(path, "an API key")).trim());
  // Anyone can try keys against the hash in the ledger.
  if (!/^[!-~]{32,255}$/.test(key)) {
    throw new CliError(`${shownPath(path)} holds no API key: expected one line with 32 to 255 random characters`);
  }
  return key;
}

function dayOf(ms: number): string {
  return new Date(ms).toISOString().slice(0, 10);
}
