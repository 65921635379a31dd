/** Sees each call that this process makes through `node:fs/promises`, before it runs. */
import { constants, promises, readlinkSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";

const NAMES = ["open", "lstat", "stat", "readdir", "mkdir", "rename", "unlink", "readFile", "writeFile"] as const;

export interface Watcher {
  /** Gets the path of a call, as the kernel will see it. */
  before(path: string): void;
  /** Gets the real path of what a call has opened. */
  opened(path: string, canRead: boolean): void;
}

/** A confined disk names files through the descriptor of their folder. */
function plain(path: string): string {
  return path.replace(/^\/proc\/self\/fd\/\d+/, (held) => readlinkSync(held));
}

/** A file that the call has created or emptied holds nothing from the host. */
function mayRead(flags: string | number = "r"): boolean {
  const { O_WRONLY, O_TRUNC, O_EXCL } = constants;
  return typeof flags === "string" ? flags.startsWith("r") : (flags & (O_WRONLY | O_TRUNC | O_EXCL)) === 0;
}

/** @returns a function that ends the watch. */
export function watchFileCalls(watcher: Watcher): () => void {
  const originals = NAMES.map((name) => [name, promises[name]] as const);
  for (const [name, original] of originals) {
    promises[name] = async (path, ...more) => {
      watcher.before(plain(String(path)));
      const result = await original(path, ...more);
      if (name === "open") watcher.opened(plain(`/proc/self/fd/${result.fd}`), mayRead(more[0]));
      return result;
    };
  }
  syncBuiltinESMExports();
  return () => {
    Object.assign(promises, Object.fromEntries(originals));
    syncBuiltinESMExports();
  };
}
