/**
 * Gives a process on Linux the limits of another place. Load it with `--import`, and name them in
 * `LIMITS`.
 */
import { spawnSync } from "node:child_process";
import promises from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import net from "node:net";

const has = (limit) => process.env.LIMITS.split(",").includes(limit);
const refusal = (code) => Object.assign(new Error(`${code}: refused by the test`), { code });
const isInFolder = (path) => /\/(lock\.|guests\/)/.test(path);
const { listen } = net.Server.prototype;
const { connect } = net.Socket.prototype;
const { open } = promises;

net.Server.prototype.listen = function (options, ...rest) {
  // A Windows drive in WSL has no sockets, and a sandbox may allow none anywhere.
  const isRefused = options?.path && (has("sandbox") || (has("wsl") && isInFolder(options.path)));
  if (!isRefused) return listen.call(this, options, ...rest);
  process.nextTick(() => this.emit("error", refusal(has("wsl") ? "ENOTSUP" : "EPERM")));
  return this;
};

net.Socket.prototype.connect = function (...args) {
  const { path } = args.flat()[0];
  // A full queue on macOS answers as a dead socket does. So do all sockets of some shared folders.
  const isDead = path && (has("full-queues") || (has("dead-sockets") && isInFolder(path)));
  if (!isDead && !(path && has("sandbox"))) return connect.apply(this, args);
  process.nextTick(() => this.destroy(refusal(isDead ? "ECONNREFUSED" : "EPERM")));
  return this;
};

if (has("macos")) {
  const O_EXLOCK = 0x20;
  Object.defineProperty(process, "platform", { value: "darwin" });
  // The program `flock` locks the open file that it inherits, and the lock stays with that file.
  promises.open = async (path, flags, mode) => {
    if (typeof flags !== "number" || (flags & O_EXLOCK) === 0) return open(path, flags, mode);
    const handle = await open(path, flags & ~O_EXLOCK, mode);
    if (spawnSync("flock", ["--nonblock", "3"], { stdio: ["ignore", "ignore", "inherit", handle.fd] }).status === 0)
      return handle;
    await handle.close();
    throw refusal("EAGAIN");
  };
}
syncBuiltinESMExports();
