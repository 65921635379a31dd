/** Sees each call that this process makes through `node:fs/promises`, before it runs. */
import { promises, readlinkSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";

const NAMES = ["open", "lstat", "stat", "readdir", "mkdir", "rename", "unlink", "readFile", "writeFile"] as const;

export interface Watcher {
  /** Gets the path of a call, as the kernel will see it. */
  before(path: string): void;
  /** Gets the real path of what a call has opened. */
  opened(path: string): void;
}

/** A confined disk names files through the descriptor of their folder. */
function plain(path: string): string {
  return path.replace(/^\/proc\/self\/fd\/\d+/, (held) => readlinkSync(held));
}

/** @returns a function that ends the watch. */
export function watchFileCalls(watcher: Watcher): () => void {
  const originals = NAMES.map((name) => [name, promises[name]] as const);
  for (const [name, original] of originals) {
    promises[name] = async (path, ...more) => {
      watcher.before(plain(String(path)));
      const result = await original(path, ...more);
      if (name === "open") watcher.opened(plain(`/proc/self/fd/${result.fd}`));
      return result;
    };
  }
  syncBuiltinESMExports();
  return () => {
    Object.assign(promises, Object.fromEntries(originals));
    syncBuiltinESMExports();
  };
}
