/**
 * The one file that the owner of a folder keeps (docs/reference/files.md). It has the two private
 * keys of the folder's member, and a certificate of its service. A restore changes none of the
 * three.
 */
import { createPrivateKey, createPublicKey, privateDecrypt, publicEncrypt } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { unlessMissing, writeAtomically } from "@sealane/ledger/files";
import { handOver } from "@sealane/ledger/files/internal";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { notePath, readNote, writeNote } from "./notes.js";

const HEAD = `This is the recovery file of a Sealane ledger. Anyone who has it can read the ledger's backups.
Keep a copy where neither the ledger nor its backup is. To get the ledger back:

  sealane restore BACKUP --key ${NODE_FILES.recoveryKey} --data-dir FOLDER

`;
const TOLD = "recovery-key.note";

/** The three parts, in PEM. */
export interface RecoveryParts {
  readonly encryptionKey: string;
  readonly signingKey: string;
  readonly certificate: string;
}

/**
 * Makes the file unless the folder has it. That needs the member's keys, which an owner may have
 * moved away or encrypted.
 * @returns a sentence for the owner. It comes only once, unless a key is damaged.
 */
export async function ensureRecoveryFile(folder: string): Promise<string | undefined> {
  const path = join(folder, NODE_FILES.recoveryKey);
  const problem = await makeRecoveryFile(folder);
  if (problem !== undefined) return problem;
  const isMade = existsSync(path);
  if ((await readNote<{ isMade: boolean }>(notePath(folder, TOLD)))?.isMade === isMade) return undefined;
  await writeNote(notePath(folder, TOLD), { isMade });
  return isMade
    ? `only ${path} opens the backups of this ledger. Copy that file to a safe place now, away from the ledger and its backup. Never copy it over the file of another ledger`
    : `only your copy of ${NODE_FILES.memberEncryptionKey} opens the backups of ${folder}, or your copy of ${NODE_FILES.recoveryKey}. With both keys member0.* in that folder, it makes one recovery file`;
}

/** Like `ensureRecoveryFile`, but it returns a sentence only for a damaged key. */
export async function makeRecoveryFile(folder: string): Promise<string | undefined> {
  if (existsSync(join(folder, NODE_FILES.recoveryKey))) return undefined;
  const problem = await folderKeyProblem(folder);
  if (problem !== undefined) return problem;
  const names = [NODE_FILES.memberEncryptionKey, NODE_FILES.memberKey, NODE_FILES.service];
  const [encryptionKey, signingKey, certificate] = await Promise.all(names.map((name) => textIn(folder, name)));
  if (encryptionKey && signingKey && certificate && !`${encryptionKey}${signingKey}`.includes("ENCRYPTED"))
    await writeRecoveryFile(folder, { encryptionKey, signingKey, certificate });
  return undefined;
}

/** Gives a restored folder the file and the keys with which its owner has restored it. */
export async function putKeysBack(folder: string, parts: RecoveryParts): Promise<void> {
  await writeAtomically(join(folder, NODE_FILES.memberEncryptionKey), parts.encryptionKey, { mode: 0o600 });
  await writeAtomically(join(folder, NODE_FILES.memberKey), parts.signingKey, { mode: 0o600 });
  await writeRecoveryFile(folder, parts);
  await writeNote(notePath(folder, TOLD), { isMade: true });
}

/** @returns undefined also if the owner has moved the key away, or has encrypted it. */
export async function folderKeyProblem(folder: string): Promise<string | undefined> {
  const pem = await textIn(folder, NODE_FILES.memberEncryptionKey).catch(() => undefined);
  if (pem === undefined || pem.includes("ENCRYPTED")) return undefined;
  try {
    const key = createPrivateKey(pem);
    privateDecrypt(key, publicEncrypt(createPublicKey(key), new Uint8Array(1)));
    return undefined;
  } catch {
    const path = join(folder, NODE_FILES.memberEncryptionKey);
    return `${path} is damaged, and only that key opens the backups of this folder. Put your copy of it back`;
  }
}

async function writeRecoveryFile(folder: string, parts: RecoveryParts): Promise<void> {
  const path = join(folder, NODE_FILES.recoveryKey);
  const blocks = [parts.encryptionKey, parts.signingKey, parts.certificate].map((pem) => `${pem.trim()}\n`);
  // Several programs may open the folder at once. They all write the same.
  await writeAtomically(path, HEAD + blocks.join(""), { mode: 0o600, isShared: true }).catch((error: unknown) => {
    if (!existsSync(path)) throw error;
  });
  await handOver(path);
}

function textIn(folder: string, name: string): Promise<string | undefined> {
  return readFile(join(folder, name), "utf8").catch(unlessMissing);
}
