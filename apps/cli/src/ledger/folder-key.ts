/** Checks the key in the folder of an embedded ledger that alone opens its backups. */
import { createPrivateKey, createPublicKey, privateDecrypt, publicEncrypt } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { NODE_FILES } from "@sealane/ledger/names/internal";

/** @returns undefined also if the owner has moved the key away, or has encrypted it. */
export async function folderKeyProblem(dataDir: string): Promise<string | undefined> {
  const path = join(dataDir, NODE_FILES.memberEncryptionKey);
  const pem = await readFile(path, "utf8").catch(() => undefined);
  if (pem === undefined || pem.includes("ENCRYPTED")) return undefined;
  try {
    const key = createPrivateKey(pem);
    privateDecrypt(key, publicEncrypt(createPublicKey(key), new Uint8Array(1)));
    return undefined;
  } catch {
    return `${path} is damaged, and only that key opens the backups of this folder. Put your copy of it back`;
  }
}
