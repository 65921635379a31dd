/** Makes the calls of `node:fs/promises` fail below one folder, as a broken disk does. */
import fs from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";

const READS = ["readFile", "readdir", "stat", "lstat", "statfs", "read"];
const CHANGES = ["mkdir", "rename", "unlink", "chmod", "writeFile", "writev", "truncate", "sync", "datasync", "utimes"];
/** Which calls each fault hits. `silent` never answers, and `low` shows a disk with little room. */
const HITS = {
  EIO: () => true,
  "EIO once": () => true,
  silent: () => true,
  EROFS: (name) => CHANGES.includes(name),
  ENOSPC: (name) => name.startsWith("write"),
  EMFILE: (name) => ["open", "readFile", "readdir"].includes(name),
};

export function breakDisk(folder) {
  let fault;
  let countdown;
  const wrap = (name, call, isOurs) =>
    async function (...args) {
      if (!isOurs(args[0])) return call.apply(this, args);
      if (countdown !== undefined && --countdown.calls === 0) countdown.strike();
      if (fault === "silent") await new Promise(() => {});
      if (HITS[fault]?.(name)) {
        const [code] = fault.split(" ");
        if (fault === "EIO once") fault = undefined;
        throw Object.assign(new Error(`${code}: the disk refuses, ${name}`), { code, syscall: name });
      }
      const result = await call.apply(this, args);
      if (name === "statfs" && fault === "low") return { ...result, bavail: 1, bfree: 1 };
      if (name === "open") wrapAll(result, () => true);
      return result;
    };
  function wrapAll(owner, isOurs) {
    for (const name of ["open", ...READS, ...CHANGES]) if (owner[name]) owner[name] = wrap(name, owner[name], isOurs);
  }
  wrapAll(fs, (path) => `${path}`.startsWith(folder));
  syncBuiltinESMExports();
  return {
    fail(name) {
      fault = name;
    },
    after(calls, strike) {
      countdown = { calls, strike };
    },
  };
}
