/**
 * The settings with which the nodes of a service continue the checkpoints and the backup of its
 * folder. They are two rows of the table `sealane.log` (docs/spec/witnesses.md §13).
 */
import { type AskNode, keepLog, newLogKey, originOf, pageAfter } from "@sealane/operate/in-folder/internal";
import type { CheckpointSettings } from "../checkpoints.js";

const VERSION = 1;
export const SETTINGS_ROWS = ["settings/checkpoints", "settings/backup"] as const;

export interface Settings {
  readonly checkpoints?: CheckpointSettings | undefined;
  /** Without a place, the backup has been ended. */
  readonly backup?: { readonly place?: string | undefined } | undefined;
}

/** What the operator of a node has asked for. `null` and an empty list end something. */
export interface Wishes {
  readonly timestamp?: readonly string[] | undefined;
  /** The text of a policy. */
  readonly policy?: string | null | undefined;
  readonly origin?: string | undefined;
  readonly backup?: string | null | undefined;
}

/** The texts of the first rows of the table, by their names. */
export type Head = Readonly<Record<string, string>>;

/** @throws {Error} if a later release has written them. */
export function settingsIn(head: Head): Settings {
  const read = (name: keyof Settings) => {
    const text = head[`settings/${name}`];
    if (text === undefined) return undefined;
    // Only `storeSettings` writes these rows.
    const { version, ...settings } = JSON.parse(text) as { readonly version: number };
    if (version === VERSION) return settings;
    throw new Error(`the settings of the ${name} are from a later release of Sealane. Upgrade this node`);
  };
  return { checkpoints: read("checkpoints"), backup: read("backup") };
}

export function hasSettings(head: Head): boolean {
  return SETTINGS_ROWS.some((name) => head[name] !== undefined);
}

export function isPublishing({ timestamp = [], policy }: CheckpointSettings = {}): boolean {
  return timestamp.length > 0 || policy !== undefined;
}

/** Each wish replaces one setting, and leaves the others as they are. */
export function withWishes(settings: Settings, { timestamp, policy, origin, backup }: Wishes): Settings {
  // An authority that stays keeps its policy and the certificate that it demands.
  const authority = (url: string) =>
    settings.checkpoints?.timestamp?.find((each) => each.url === new URL(url).href) ?? { url: new URL(url).href };
  const changed = {
    ...(timestamp !== undefined && { timestamp: timestamp.map(authority) }),
    ...(policy !== undefined && { policy: policy ?? undefined }),
    ...(origin !== undefined && { origin }),
  };
  return {
    checkpoints: Object.keys(changed).length === 0 ? settings.checkpoints : { ...settings.checkpoints, ...changed },
    backup: backup === undefined ? settings.backup : { place: backup ?? undefined },
  };
}

/**
 * Writes into the ledger what differs there. A new log gets its key in the same entry, so the
 * ledger has it before any node signs with it.
 * @param noted - The settings of the folder's programs. They are newer than those in the ledger.
 * @returns the rows that it has written.
 */
export async function storeSettings(folder: string, ask: AskNode, noted: Settings, wishes: Wishes): Promise<Head> {
  let head = await headOf(ask);
  if (noted.checkpoints !== undefined || head["settings/checkpoints"] === undefined) {
    // No node has run a round since the folder's last one, so the log here is the newest.
    await keepLog(folder, ask);
    head = await headOf(ask);
  }
  const stored = settingsIn(head);
  const { checkpoints = stored.checkpoints, backup = stored.backup } = noted;
  const settings = withWishes({ checkpoints, backup }, wishes);
  const rows = Object.entries(settings)
    .filter(([, each]) => each !== undefined)
    .map(([name, each]) => ({ name: `settings/${name}`, text: JSON.stringify({ version: VERSION, ...each }) }))
    .filter(({ name, text }) => head[name] !== text);
  const { origin } = settings.checkpoints ?? {};
  const lacksKey = head.key === undefined || (origin !== undefined && origin !== originOf(head.key));
  if (isPublishing(settings.checkpoints) && lacksKey) rows.push({ name: "key", text: newLogKey(origin) });
  if (rows.length > 0) await ask("POST /node/log", { body: rows });
  return byName(rows);
}

export async function headOf(ask: AskNode): Promise<Head> {
  return byName(await pageAfter(ask, ""));
}

function byName(rows: readonly { readonly name: string; readonly text: string }[]): Head {
  return Object.fromEntries(rows.map(({ name, text }) => [name, text]));
}
