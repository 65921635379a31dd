/** Imitates the two rules of Windows that Wine lacks. Load it with `node --import`. */
import promises from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { resolve } from "node:path";

const refusal = (code, syscall, path) =>
  Object.assign(new Error(`${code}: ${syscall} ${path}`), { code, syscall, path });
const { rename, unlink } = promises;

// A virus scanner has each file open for a moment, so the first attempt to change its name fails.
const scanned = new Set();
function scan(syscall, path) {
  if (scanned.delete(resolve(path))) return;
  scanned.add(resolve(path));
  throw refusal(syscall === "rename" ? "EPERM" : "EBUSY", syscall, path);
}
promises.rename = async (from, to) => scan("rename", to) ?? rename(from, to);
promises.unlink = async (path) => scan("unlink", path) ?? unlink(path);

// Ordinary users may not make links.
promises.symlink = (_, path) => Promise.reject(refusal("EPERM", "symlink", path));

syncBuiltinESMExports();
