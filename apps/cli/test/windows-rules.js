/**
 * Makes a process on Linux follow the rules of Windows that matter to a node. Load it with
 * `node --import`. It shows that the code avoids these rules, not that it runs on Windows.
 */
import fs from "node:fs";
import promises from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import net from "node:net";
import { resolve } from "node:path";

const refusal = (code, syscall, path) =>
  Object.assign(new Error(`${code}: ${syscall} ${path}`), { code, syscall, path });
const { open, rename, unlink } = promises;
const { listen } = net.Server.prototype;

// Only a file that is open for writing can be synced, and so no directory.
promises.open = async (path, flags = "r", mode) => {
  if (/[<>:"|?*]/.test(path)) throw refusal("ENOENT", "open", path);
  const handle = await open(path, flags, mode);
  const writes = typeof flags === "number" ? flags & (fs.constants.O_WRONLY | fs.constants.O_RDWR) : flags !== "r";
  if (writes) return handle;
  const sync = () => Promise.reject(refusal("EPERM", "fsync", path));
  return Object.assign(handle, { sync, datasync: sync });
};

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

// There are no Unix sockets. Like a named pipe, an abstract socket ends with its process.
net.Server.prototype.listen = function (options, ...rest) {
  if (options?.path === undefined) return listen.call(this, options, ...rest);
  if (options.path.startsWith("\\\\.\\pipe\\"))
    return listen.call(this, { ...options, path: `\0${options.path}` }, ...rest);
  process.nextTick(() => this.emit("error", refusal("EACCES", "listen", options.path)));
  return this;
};

Object.defineProperty(process, "platform", { value: "win32" });
syncBuiltinESMExports();
