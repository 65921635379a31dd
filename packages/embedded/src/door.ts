/**
 * Where the holder of a folder listens for guests. It writes that into the folder, with a secret
 * (docs/spec/node.md §6.2). This is a real `guests/holder.json`:
 *
 *     {"version":2,"secret":"9f2c…","place":"65024:1310735","address":"44524a2d40bd3438"}
 */
import { createHash, randomBytes } from "node:crypto";
import { chmod, mkdir, readdir, readFile, realpath, stat, symlink, unlink, writeFile } from "node:fs/promises";
import { connect, type Server } from "node:net";
import { tmpdir } from "node:os";
import { basename, isAbsolute, join } from "node:path";
import { NODE_FILES, requireAccess } from "@sealane/node/embedded/internal";
import { withShortPath } from "@sealane/node/lock";
import { errorCode, fieldsOf } from "@sealane/wire";
import { VERSION } from "./pipe.js";

const NOTE = "holder.json";
/** Up to 0.4.0, the socket had this name. */
const OLD_SOCKET = "socket";
const OUTSIDE = /^sealane-[0-9a-f]{16}$/;
/** The longest path of a Unix socket on macOS. */
const ADDRESS_BYTES_MAX = 103;

export interface Door {
  readonly version: unknown;
  /** Each holder draws a new one. */
  readonly secret: string;
  /** From `placeOf`. A copy of the folder has the note too, and must not lead to this holder. */
  readonly place: unknown;
  /** A name in `guests`, or the whole path of a socket or pipe elsewhere. */
  readonly address?: string | undefined;
  /** Why the holder has no address: a code of the system. */
  readonly problem?: string | undefined;
}

export function newSecret(): string {
  return randomBytes(32).toString("hex");
}

/**
 * Lets the server listen, and says in the folder where. Call it only with the folder's lock.
 * @returns a function that removes all that again. Call it before the lock is released.
 */
export async function openDoor(folder: string, secret: string, server: Server): Promise<() => Promise<void>> {
  const guests = join(folder, NODE_FILES.guests);
  if (!(await makeFolder(guests))) await clear(folder);
  const [place, found] = await Promise.all([placeOf(folder), listen(guests, server)]);
  await writeFile(join(guests, NOTE), JSON.stringify({ version: VERSION, secret, place, ...found }), { mode: 0o600 });
  // A guest of 0.4.0 then hears that the holder has another release.
  if (found.address && !isAbsolute(found.address)) await symlink(found.address, join(guests, OLD_SOCKET)).catch(ignore);
  // Tools that copy a folder stumble over a socket. But somebody may have put another folder here.
  return async () => {
    if ((await readDoor(folder).catch(ignore))?.secret === secret) await clear(folder).catch(ignore);
  };
}

/**
 * @returns undefined if there is no note, or only a part of one. Its holder may have ended.
 * @throws the error of a folder that this user may not read.
 */
export async function readDoor(folder: string): Promise<Door | undefined> {
  try {
    const { version, secret, place, address, problem } = fieldsOf(
      JSON.parse(await readFile(join(folder, NODE_FILES.guests, NOTE), "utf8")),
    );
    const textOf = (value: unknown) => (typeof value === "string" ? value : undefined);
    return { version, secret: String(secret), place, address: textOf(address), problem: textOf(problem) };
  } catch (error) {
    // Windows says EPERM or EBUSY about a file that is being removed or scanned.
    if (error instanceof SyntaxError || /^(ENOENT|ENOTDIR|EPERM|EBUSY)$/.test(errorCode(error) ?? "")) return undefined;
    if (errorCode(error) === "EACCES")
      await requireAccess(folder, ["", NODE_FILES.guests, join(NODE_FILES.guests, NOTE)], "read");
    throw error;
  }
}

/** Tells a folder from its copies, by whichever path a process reaches it. */
export async function placeOf(folder: string): Promise<string> {
  const { dev, ino } = await stat(folder, { bigint: true });
  // Some file systems number no files.
  return ino === 0n ? realpath(folder) : `${dev}:${ino}`;
}

/** Gives `use` the path for the address of a note. */
export function withPath<T>(folder: string, address: string, use: (path: string) => Promise<T>): Promise<T> {
  return isAbsolute(address)
    ? use(address)
    : withShortPath(join(folder, NODE_FILES.guests), (short) => use(join(short, address)));
}

/** Where a holder of 0.4.0 listens. */
export async function oldAddress(folder: string): Promise<string> {
  if (process.platform !== "win32") return OLD_SOCKET;
  const digest = createHash("sha256").update(await realpath(folder));
  return `\\\\.\\pipe\\sealane-guests-${digest.digest("hex")}`;
}

/** @returns false if it was there. */
async function makeFolder(guests: string): Promise<boolean> {
  try {
    await mkdir(guests, 0o700);
    return true;
  } catch (error) {
    if (errorCode(error) !== "EEXIST") throw error;
    await chmod(guests, 0o700).catch(ignore); // Some file systems have no modes.
    return false;
  }
}

/** A socket in the folder comes first, because all containers that share the folder reach it. */
async function listen(guests: string, server: Server): Promise<Pick<Door, "address" | "problem">> {
  const name = randomBytes(8).toString("hex");
  const at = (path: string) =>
    new Promise<void>((resolve, reject) => {
      // Without `exclusive`, workers of `node:cluster` would share one socket.
      server.on("error", reject).listen({ path, exclusive: true }, resolve);
      // The callback needs `process.nextTick`, which the fake timers of Sinon stop.
      if (server.listening) resolve();
    });
  const inFolder = () => withShortPath(guests, (short) => at(join(short, name))).then(() => name);
  const outside = (path: string) => () => at(path).then(() => path);
  const temporary = [tmpdir(), "/tmp"].map((folder) => join(folder, `sealane-${name}`));
  const usable = temporary.filter((path) => isAbsolute(path) && Buffer.byteLength(path) <= ADDRESS_BYTES_MAX);
  const ways =
    process.platform === "win32" ? [outside(`\\\\.\\pipe\\sealane-${name}`)] : [inFolder, ...usable.map(outside)];
  let problem: string | undefined;
  for (const way of ways) {
    try {
      return { address: await way() };
    } catch (error) {
      problem ??= errorCode(error) ?? "no permission";
    }
  }
  return { problem };
}

/** Removes the note and the socket of a holder, which may have been killed. */
async function clear(folder: string): Promise<void> {
  const guests = join(folder, NODE_FILES.guests);
  const names = await readdir(guests);
  if (names.length === 0) return;
  // A note of another user cannot be read. The holder of a copied note may still live.
  const { address = "" } = (await readDoor(folder).catch(ignore)) ?? {};
  await Promise.all(names.map((name) => unlink(join(guests, name)).catch(ignore)));
  if (process.platform !== "win32" && OUTSIDE.test(basename(address))) await removeIfDead(address);
}

function removeIfDead(path: string): Promise<void> {
  return new Promise((resolve) => {
    const socket = connect(path, () => socket.destroy()).on("close", () => resolve());
    socket.on("error", (error) => errorCode(error) === "ECONNREFUSED" && void unlink(path).catch(ignore));
  });
}

function ignore(): undefined {}
