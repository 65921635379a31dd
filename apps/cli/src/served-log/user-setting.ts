/** Gives a new user of a log a whole setting in the place of a bare API key. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { type Client, ClientError } from "@sealane/client";
import { writeAtomically } from "@sealane/ledger/files";
import { fieldsOf, safeText } from "@sealane/wire";
import type { Credential } from "@sealane/wire/api";
import { formatSetting, isSetting } from "@sealane/wire/internal";
import { LOG_APP } from "../app.js";
import { CliError } from "../cli-error.js";
import { apiKeyIn, apiKeyText, usersOf } from "../governance/users.js";
import { idOf } from "../inputs.js";
import { shell } from "../shell.js";

const APPLICATION = "GET /node/maps/public%3Asealane.service.application";

interface NewUser {
  readonly id: string;
  readonly roles: readonly string[];
  /** The files of `--api-key`, and those of them that the command has made. */
  readonly files: readonly string[];
  readonly made: readonly string[];
  readonly hasProof: boolean;
}

/**
 * Puts the addresses of all nodes and the fingerprint around each key. A bare key that a file had
 * before this command stays as it is, because a program may read it.
 * @param showsKeys - Only for a terminal, because other output may go to a log.
 * @returns lines for the member, and the key of a user who had none. Undefined for another service.
 */
export async function settingsFor(
  client: Pick<Client, "call" | "network">,
  { id, roles, files, made, hasProof }: NewUser,
  showsKeys: boolean,
): Promise<{ readonly notes: string[]; readonly credentials: Credential[] } | undefined> {
  if (!(await servesLog(client))) return undefined;
  const own = hasProof ? [] : [`${encodeURIComponent(id).replaceAll("*", "%2A")}.setting.txt`];
  const unknown = (await import("@sealane/node/internal")).unknownRoleText(roles);
  if (unknown !== undefined) throw new CliError(unknown);
  for (const path of own.filter(existsSync)) await requireInUse(client, id, path);
  const fresh = [...made, ...own.filter((path) => !existsSync(path))];
  const credentials = await Promise.all(own.map(apiKeyIn));
  const { nodes, serviceCertificate } = await client.network();
  const addresses = nodes.filter(({ status }) => status === "trusted").map(({ apiAddress }) => apiAddress);
  const service = { addresses: addresses.sort(), fingerprint: idOf(serviceCertificate) };
  const notes = [
    roles.length === 0 ? "It has no role, so it can do everything." : `It is limited to ${safeText(roles.join(", "))}.`,
  ];
  for (const path of [...files, ...own]) {
    const setting = formatSetting({ key: await apiKeyText(path), ...service });
    const takesSetting = fresh.includes(path) || isSetting(await readFile(path, "utf8"));
    if (takesSetting) await writeAtomically(path, `${setting}\n`, { mode: 0o600 });
    const form = formatSetting({ key: "KEY", ...service });
    notes.push(
      takesSetting ? `Its setting is in ${path}. Keep it secret.` : `Its setting is ${form}, with the key in ${path}.`,
    );
    // Somebody who replaces a leaked key must not believe that this command has made another.
    if (!fresh.includes(path))
      notes.push("That file had this key before. For a new key, remove it and run this again.");
    if (showsKeys) notes.push(`  ${setting}`);
  }
  return { notes, credentials };
}

/** The file may be that of a revoked key, which the vote would let in again. */
async function requireInUse(client: Pick<Client, "call">, id: string, path: string): Promise<void> {
  const own = JSON.stringify(await apiKeyIn(path));
  for await (const entry of usersOf(client))
    if (entry.id === id && entry.user.credentials.some(({ type, digest }) => JSON.stringify({ type, digest }) === own))
      return;
  throw new CliError(
    `${path} has a key that this user does not have now. For a new key, remove that file. To use this key, add --api-key ${shell.word(path)}`,
  );
}

async function servesLog(client: Pick<Client, "call">): Promise<boolean> {
  try {
    return fieldsOf(fieldsOf(fieldsOf(await client.call(APPLICATION)).entries)[0]).value === LOG_APP;
  } catch (error) {
    // An earlier release lacks the route, and a member who hands in a signature may have no pass.
    if (error instanceof ClientError && error.status !== undefined && !error.retryable) return false;
    throw error;
  }
}
