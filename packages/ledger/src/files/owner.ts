/**
 * Keeps a process from leaving files that the owner of a folder cannot write, as `sudo` would. The
 * owner is the user who has the private key there. The owner of the directory itself counts only
 * while it is empty, because a volume of a container often belongs to root or a user of the host.
 */
import { randomBytes } from "node:crypto";
import { constants, type Stats } from "node:fs";
import { access, lchown, lstat, readdir, stat, unlink, writeFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { errorCode } from "@sealane/wire";
import { isStrayFile } from "@sealane/wire/internal";
import { NODE_FILES } from "../names.js";

/** A node, a publisher and a witness each make theirs with the mode 0600. */
const KEY_FILES = [NODE_FILES.keys, "log.private.key", "witness.private.key"];
const WRITABLE_FOR_OTHERS = 0o022;
const warned = new Set<string>();

/**
 * Call this before the first write. It also looks at the folder above, as for `ledger/publisher`.
 * @returns why this process must not write there, and what to do. Undefined if it may.
 */
export async function ownerProblem(path: string): Promise<string | undefined> {
  for (const folder of [resolve(path), dirname(resolve(path))]) {
    const key = await foreignKeyIn(folder);
    if (key === undefined) continue;
    // Somebody has shared such a key on purpose, as `fsGroup` of Kubernetes does. Root needs no
    // such permission, so it was not meant.
    if ((key.mode & WRITABLE_FOR_OTHERS) !== 0 && process.geteuid?.() !== 0) continue;
    if (await givesFilesTo(folder, key.uid)) continue;
    return (
      `${folder} belongs to the user ${key.uid}, who could not write the files that the user ${process.geteuid?.()} ` +
      `would leave there. Run this as that user, as with \`sudo -u '#${key.uid}'\`, or take the folder over with \`chown -R\`.`
    );
  }
  return emptyFolderProblem(path);
}

/**
 * Call this before the first write, if root may find the empty folder of another user there. Under
 * `sudo` of that user, this is a mistake. In a container it may be meant, so it causes a warning.
 * @returns why this process must not write there, and what to do. Undefined if it may.
 */
export async function emptyFolderProblem(path: string): Promise<string | undefined> {
  if (process.geteuid?.() !== 0) return undefined;
  const folder = resolve(path);
  const { uid = 0 } = (await stat(folder).catch(() => undefined)) ?? {};
  if (uid === 0) return undefined;
  const names = await readdir(folder).catch(() => undefined);
  if (!names?.every(isStrayFile) || (await givesFilesTo(folder, uid))) return undefined;
  const what = `${folder} belongs to the user ${uid}, who will not be able to use the files that root leaves there`;
  if (process.env.SUDO_UID === `${uid}`) return `${what}. Run this without sudo, or give the folder to root first.`;
  if (!warned.has(folder)) process.emitWarning(`${what}. If that user needs them, use \`chown -R\` later`, "Sealane");
  warned.add(folder);
  return undefined;
}

/**
 * Finds a file of another user that this process needs, but may not use.
 * @param names - Paths within the folder. They may be missing. The folder itself is "".
 * @returns which file it is, and what to do. Undefined if there is none.
 */
export async function accessProblem(
  path: string,
  names: readonly string[],
  action: "read" | "write",
): Promise<string | undefined> {
  const own = process.geteuid?.();
  if (own === undefined) return undefined;
  const folder = resolve(path);
  for (const file of names.map((name) => join(folder, name))) {
    const found = await stat(file).catch(() => undefined);
    if (found === undefined || found.uid === own) continue;
    const { R_OK, W_OK, X_OK } = constants;
    const mode = R_OK | (action === "write" ? W_OK : 0) | (found.isDirectory() ? X_OK : 0);
    if ((await access(file, mode).catch(errorCode)) !== "EACCES") continue;
    const remedy = `\`sudo chown -R ${own} ${folder}\``;
    const advice =
      file === folder
        ? `Run this as its owner. If the folder is meant for you, take it over with ${remedy}`
        : `Stop any process of its owner there, and take the folder over with ${remedy}`;
    return `${file} belongs to the user ${found.uid}, and the user ${own} cannot ${action} it. ${advice}.`;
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

/** A shared folder of a virtual machine shows one owner for all files, even those of others. */
async function givesFilesTo(folder: string, uid: number): Promise<boolean> {
  // With the name of a stray file, the folder still looks empty to other processes.
  const path = join(folder, `.#owner.${randomBytes(8).toString("hex")}`);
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
