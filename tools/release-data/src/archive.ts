/**
 * Keeps a folder as one compressed file: JSON with the content of each path, or null for a folder.
 * The content is Latin-1, because Brotli finds fewer repetitions in base64.
 */
import { glob, mkdir, readdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";

type Contents = Record<string, string | null>;

/** Leaves out sockets, such as the lock of a node that was killed. */
export async function pack(folder: string, file: string): Promise<void> {
  const contents: Contents = {};
  for (const path of (await readdir(folder, { recursive: true })).sort()) {
    const kind = await stat(join(folder, path));
    if (kind.isDirectory()) contents[path] = null;
    if (kind.isFile()) contents[path] = await readFile(join(folder, path), "latin1");
  }
  const params = { [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS };
  await writeFile(file, brotliCompressSync(JSON.stringify(contents), { params }));
}

/** Only the owner can read the files, as a node demands of its keys. */
export async function unpack(file: string, folder: string): Promise<void> {
  const contents: Contents = JSON.parse(brotliDecompressSync(await readFile(file)).toString());
  await mkdir(folder, { recursive: true });
  for (const [path, content] of Object.entries(contents)) {
    if (content === null) await mkdir(join(folder, path));
    else await writeFile(join(folder, path), content, { encoding: "latin1", mode: 0o600 });
  }
}

/** In the stored data, this stands for the folder that holds it. */
export const ANYWHERE = "$DATA";
/** A node notes the absolute path of its archive, and a folder that of its backup. */
const WITH_PATHS = "{records/node2/archives.json,logs/ledger/backing-up/backup-settings.note}";

/** Replaces the beginning of each absolute path in the data of a release. */
export async function movePaths(dataDir: string, from: string, to: string): Promise<void> {
  const inJson = (path: string): string => JSON.stringify(path).slice(1, -1);
  for await (const name of glob(WITH_PATHS, { cwd: dataDir })) {
    const file = join(dataDir, name);
    await writeFile(file, (await readFile(file, "utf8")).split(inJson(from)).join(inJson(to)));
  }
}
