/**
 * Tells the files of the host from those of the image. The host of a node under SEV-SNP writes the
 * data directory, and the measurement covers everything else.
 */
import { readlink } from "node:fs/promises";
import { dirname, isAbsolute, join, parse, resolve, sep } from "node:path";
import { readInputFile } from "@sealane/crypto/files";
import { InputError } from "@sealane/crypto/input";
import { confinedDisk } from "@sealane/ledger/files";
import { errorCode, errorMessage } from "@sealane/wire";

/** Linux gives up after as many links (path_resolution(7)). */
const LINKS_MAX = 40;
/** This leaves room for the keys of 1,024 members in one file. */
const FILE_BYTES_MAX = 4 * 1024 * 1024;

/**
 * Whether the host chooses what a path names. That is so if the way to it passes through the data
 * directory, even if a link there leads out again. Neither has to exist. The answer depends on
 * nothing in the data directory, so the host cannot change it.
 */
export async function isHostPath(path: string, dataDir: string): Promise<boolean> {
  const root = (await placesOnWay(resolve(dataDir))).at(-1) ?? sep;
  const inside = join(root, sep);
  // The system follows a link before it applies "..". Node.js does the opposite for a module.
  const ways = [isAbsolute(path) ? path : `${process.cwd()}${sep}${path}`, resolve(path)];
  const places = (await Promise.all(ways.map(placesOnWay))).flat();
  return places.some((place) => join(place, sep).startsWith(inside));
}

/**
 * Reads a small file for an attested node, such as a certificate. If the host chooses the file, it
 * must be a regular file in the data directory, and no link is followed.
 * @throws {InputError} `unreadable`, `too-large`.
 */
export async function readBesideHost(path: string, dataDir: string): Promise<Uint8Array> {
  if (!(await isHostPath(path, dataDir))) return readInputFile(path);
  const bytes = await readConfined(path, dataDir).catch((cause: unknown) => {
    throw new InputError("unreadable", errorCode(cause) === "ENOENT" ? "there is no such file" : errorMessage(cause));
  });
  if (bytes.length > FILE_BYTES_MAX) throw new InputError("too-large", "it is too large, with more than 4 MiB");
  return bytes;
}

async function readConfined(path: string, dataDir: string): Promise<Uint8Array> {
  const file = await confinedDisk(dataDir).open(path, "read");
  try {
    return await file.read(0, Math.min(await file.size(), FILE_BYTES_MAX + 1));
  } finally {
    await file.close();
  }
}

/** Returns each place that the system visits when it looks up an absolute path. */
async function placesOnWay(path: string): Promise<readonly string[]> {
  let at = parse(path).root;
  const places = [at];
  const names = path.slice(at.length).split(sep);
  for (let links = 0, name = names.shift(); name !== undefined && links <= LINKS_MAX; name = names.shift()) {
    at = join(at, name);
    places.push(at);
    const target = await readlink(at).catch(() => undefined); // It is no link, or it is missing.
    if (target === undefined) continue;
    links += 1;
    const { root } = parse(target);
    at = root || dirname(at);
    names.unshift(...target.slice(root.length).split(sep));
  }
  return places;
}
