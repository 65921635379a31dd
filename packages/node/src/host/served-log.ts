/** What the host does for a node that serves a log, after that node has started. */
import { hex } from "@sealane/wire";
import { formatSetting } from "@sealane/wire/internal";
import { hasHadUsers, LOG_APP, recordedApp } from "../app/ownership.js";
import { userWithKey } from "../app/users.js";
import type { ApiHandlers } from "./api/api-server.js";
import type { DataDir } from "./directory/data-dir.js";
import { LocalNode } from "./local-node.js";
import { ownBallot, until } from "./own-ballot.js";
import { endorseOwnHost } from "./own-host.js";
import type { RunningNode } from "./running-node.js";
import { keepSettingCurrent, readSetting, settingOf, writeSetting } from "./setting-file.js";
import type { Problems } from "./shared/problems.js";

export const FIRST_USER = "app";
const KEY_BYTES = 32;
/** A lone node needs only its own disk for an entry. */
const WAIT_MS_MAX = 30_000;

export function servesLog(node: RunningNode): boolean {
  return node instanceof LocalNode && node.logState !== undefined;
}

/** Only a node that is alone votes by itself. Afterwards the members decide. */
export async function serveLog(node: LocalNode, dataDir: DataDir, api: ApiHandlers, problems: Problems): Promise<void> {
  const trusted = node.state().nodes.filter(({ status }) => status === "trusted");
  if (trusted.length === 1 && trusted[0]?.id === node.nodeId) {
    await problems.watch("record that it serves a log", closeForGood(node, dataDir));
    await problems.watch("endorse its new host", endorseOwnHost(node, dataDir, api));
    await problems.watch("make the first API key", makeFirstKey(node, dataDir, api));
  }
  await keepSettingCurrent(node, dataDir, problems);
}

/**
 * Until the ledger has switched the gate on, only `embedded.json` says that the service is closed.
 * So that file goes last.
 */
async function closeForGood(node: LocalNode, dataDir: DataDir): Promise<void> {
  // The election drops the entries that were not signed before a crash.
  const isDone = await until(node, WAIT_MS_MAX, () => node.state().role === "primary" && isRecorded(node));
  if (!isDone) throw new Error("no entry was committed in time");
  await dataDir.noteEmbedded(undefined);
}

function isRecorded({ logState }: LocalNode): boolean {
  return logState !== undefined && recordedApp(logState.committed) === LOG_APP;
}

/**
 * The file comes before the ballot, so a crash never leaves a user whose key is lost. After such a
 * crash the key in the file counts, because a program may have read it already.
 */
async function makeFirstKey(node: LocalNode, dataDir: DataDir, api: ApiHandlers): Promise<void> {
  const needsKey = (): boolean => node.logState !== undefined && !hasHadUsers(node.logState.latest);
  const cast = isRecorded(node) && needsKey() ? await ownBallot(node, dataDir, api) : undefined;
  if (cast === undefined) return;
  const { suite } = dataDir.environment;
  const key = (await readSetting(dataDir))?.key ?? hex(suite.randomBytes(KEY_BYTES));
  await writeSetting(dataDir, formatSetting({ key, ...settingOf(node) }));
  const user = userWithKey(suite, { apiKey: key, roles: [] });
  const status = await cast({ type: "set-user", userId: FIRST_USER, user });
  if (status >= 300 || needsKey())
    throw new Error("the vote of the first member did not suffice. Add a user with `sealane user add`");
}
