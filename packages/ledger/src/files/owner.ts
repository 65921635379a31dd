/**
 * Keeps a process from leaving files that the owner of a folder cannot write, as `sudo` would. The
 * owner is the user who has the private key there. The owner of the directory itself says nothing,
 * because a volume of a container often belongs to root, or to a user of the host.
 */
import { randomBytes } from "node:crypto";
import type { Stats } from "node:fs";
import { lchown, lstat, unlink, writeFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { errorCode } from "@sealane/wire";

/** A node, a publisher and a witness each make theirs with the mode 0600. */
const KEY_FILES = ["node.private.json", "log.private.key", "witness.private.key"];
const WRITABLE_FOR_OTHERS = 0o022;

/**
 * Call this before the first write. It also looks at the folder above, as for `ledger/publisher`.
 * @returns why this process must not write there, and what to do. Undefined if it may.
 */
export async function ownerProblem(path: string): Promise<string | undefined> {
  for (const folder of [resolve(path), dirname(resolve(path))]) {
    const key = await foreignKeyIn(folder);
    // Somebody has shared such a key on purpose, as `fsGroup` of Kubernetes does.
    if (key === undefined || (key.mode & WRITABLE_FOR_OTHERS) !== 0) continue;
    if (await givesFilesTo(folder, key.uid)) continue;
    return (
      `${folder} belongs to the user ${key.uid}, who could not write the files that the user ${process.geteuid?.()} ` +
      `would leave there. Run this as that user, as with \`sudo -u '#${key.uid}'\`, or take the folder over with \`chown -R\`.`
    );
  }
  return undefined;
}

/**
 * Gives a note to the owner of its folder. So root may back a node up, or archive its chunks. It
 * never fails, because only root can do this, and not on every file system.
 */
export async function handOver(path: string): Promise<void> {
  const key = await foreignKeyIn(dirname(path));
  if (key !== undefined) await lchown(path, key.uid, key.gid).catch(() => {});
}

/** Root can write every file, so no process can harm it. Windows has no such ids. */
async function foreignKeyIn(folder: string): Promise<Stats | undefined> {
  const own = process.geteuid?.();
  if (own === undefined) return undefined;
  const found = await Promise.all(KEY_FILES.map((name) => lstat(join(folder, name)).catch(() => undefined)));
  return found.find((key) => key !== undefined && key.uid !== own && key.uid !== 0);
}

/** A shared folder of a virtual machine shows one owner for all files, whoever has made them. */
async function givesFilesTo(folder: string, uid: number): Promise<boolean> {
  const path = join(folder, `part-owner.${randomBytes(8).toString("hex")}`);
  try {
    await writeFile(path, "", { flag: "wx", mode: 0o600 });
    const found = await lstat(path);
    await unlink(path);
    return found.uid === uid;
  } catch (error) {
    // After any other error, such as a full disk, the first real write says what is wrong.
    return errorCode(error) !== "EACCES";
  }
}
