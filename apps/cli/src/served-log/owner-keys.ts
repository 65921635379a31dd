/**
 * Leaves the owner of a served log one file to move away. Its keys decide about users and nodes,
 * and they open the backups. So they do not belong on a machine with open ports.
 */
import { createPublicKey } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { readPrivateKey } from "@sealane/crypto/files";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { makeRecoveryFile } from "@sealane/operate/folder-backup/internal";
import { equalBytes } from "@sealane/wire";

const PAIRS = [
  ["signing", NODE_FILES.memberKey],
  ["encryption", NODE_FILES.memberEncryptionKey],
] as const;

/** @returns a warning while any of these keys is in the directory. */
export async function gatherOwnerKeys(dataDir: string): Promise<string | undefined> {
  // After any failure the files stay, and the warning names them.
  await makeRecoveryFile(dataDir).catch(() => {});
  for (const [purpose, name] of PAIRS) await removeDuplicate(dataDir, purpose, name).catch(() => {});
  const names = [NODE_FILES.recoveryKey, NODE_FILES.memberKey, NODE_FILES.memberEncryptionKey];
  const left = names.map((name) => join(dataDir, name)).filter(existsSync);
  if (left.length === 0) return undefined;
  const move = `Move ${left.join(" and ")} to a safe place, away from the nodes and the backup`;
  return `the owner's keys are still beside this node. ${move}. You need them to add users and nodes, and to restore.`;
}

/** It reads the recovery file as a restore does, and removes only what it finds there. */
async function removeDuplicate(dataDir: string, purpose: "signing" | "encryption", name: string): Promise<void> {
  const path = join(dataDir, name);
  const [own, recovery] = await Promise.all([readFile(path), readFile(join(dataDir, NODE_FILES.recoveryKey))]);
  if (!equalBytes(readPrivateKey(own, purpose), readPrivateKey(recovery, purpose))) return;
  // The public half follows from the private key, and the ledger has it too.
  const publicPath = path.replace(/\.private\.pem$/, ".pem");
  const half = await readFile(publicPath).catch(() => undefined);
  if (half !== undefined && createPublicKey(half).equals(createPublicKey(own))) await rm(publicPath);
  await rm(path);
}
