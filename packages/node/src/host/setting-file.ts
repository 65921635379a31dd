/** The file with the setting of a log's first API key. Its owner may remove it at any time. */
import { nativeSuite } from "@sealane/crypto/native";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { WireError } from "@sealane/wire";
import { formatSetting, parseSetting, type Setting } from "@sealane/wire/internal";
import { unlessThrown } from "../base/errors.js";
import type { DataDir } from "./directory/data-dir.js";
import type { RunningNode } from "./running-node.js";
import { every } from "./shared/clock.js";
import { readService } from "./shared/keyring.js";
import type { Problems } from "./shared/problems.js";

/** A look reads only the node's memory. */
const LOOK_MS = 250;

/** @returns the setting without a key. It has the addresses of all trusted nodes. */
export function settingOf(node: RunningNode): Setting {
  return { addresses: addressesOf(node), fingerprint: readService(nativeSuite, node.serviceCertificate ?? "").id };
}

/** The node knows its own address best, because the ledger may still have its former one. */
function addressesOf(node: RunningNode): string[] {
  const others = node.state().nodes.filter(({ id, status }) => id !== node.nodeId && status === "trusted");
  return [node.apiAddress, ...others.map(({ apiAddress }) => apiAddress).sort()];
}

/** @returns undefined if the file is missing, or has no setting. */
export async function readSetting({ keyFiles }: DataDir): Promise<Setting | undefined> {
  const text = await keyFiles?.readText(NODE_FILES.setting);
  return text === undefined ? undefined : unlessThrown(WireError, () => parseSetting(text));
}

export async function writeSetting({ keyFiles }: DataDir, setting: string): Promise<void> {
  await keyFiles?.writeText(NODE_FILES.setting, `${setting}\n`);
}

/** While the node runs, the file follows the addresses of the nodes and the key of the service. */
export async function keepSettingCurrent(node: RunningNode, dataDir: DataDir, problems: Problems): Promise<void> {
  let seen: string | undefined;
  let updating: Promise<unknown> = Promise.resolve();
  const update = async (): Promise<void> => {
    const before = await readSetting(dataDir);
    if (before === undefined || node.state().phase === "stopping") return;
    const setting = formatSetting({ key: before.key, ...settingOf(node) });
    if (setting !== formatSetting(before)) await writeSetting(dataDir, setting);
  };
  const look = (): void => {
    // A node that repairs its files knows no other nodes for that time.
    const now = node.state().nodes.length === 0 ? seen : `${addressesOf(node).join()} ${node.serviceCertificate}`;
    if (now !== seen) updating = updating.then(() => problems.watch(`update ${NODE_FILES.setting}`, update()));
    seen = now;
  };
  const stop = every(dataDir.environment.clock, LOOK_MS, look);
  node.closed.then(stop, stop);
  look();
  await updating;
}
