/** Builds and runs `etcd-load/main.go`, which generates load with etcd's own client. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { Target } from "../servers/servers.js";
import type { Generator } from "./generator.js";
import type { Timings } from "./load.js";

const SOURCE = fileURLToPath(new URL("../../etcd-load/main.go", import.meta.url));
const PROGRAM = fileURLToPath(new URL("../../.sealane/etcd-load", import.meta.url));
/** Debian installs the sources of Go libraries here. */
const GOPATH = "/usr/share/gocode";
/** A build or a call that needs longer is stuck. */
const WAIT_MS_MAX = 600_000;

/** Go has a cache, so only the first build takes long. @throws {Error} if it cannot be built. */
export async function buildEtcdGenerator(): Promise<void> {
  const env = { ...process.env, GO111MODULE: "off", GOPATH, CGO_ENABLED: "0" };
  await promisify(execFile)("go", ["build", "-o", PROGRAM, SOURCE], { env, timeout: WAIT_MS_MAX });
}

/** Call `buildEtcdGenerator` first. The generator takes one call at a time. */
export async function startEtcdGenerator(target: Target): Promise<Generator> {
  const child = spawn(PROGRAM, { stdio: ["pipe", "pipe", "inherit"] });
  const kill = (): void => void child.kill("SIGKILL");
  process.once("exit", kill);
  await once(child, "spawn");
  const exited = once(child, "exit");
  child.stdin.on("error", kill);
  const answers = createInterface(child.stdout)[Symbol.asyncIterator]();
  const call = async (request: object): Promise<unknown> => {
    const timer = setTimeout(kill, WAIT_MS_MAX);
    child.stdin.write(`${JSON.stringify(request)}\n`);
    const { done, value } = await answers.next();
    clearTimeout(timer);
    if (done) throw new Error("the load generator for etcd has ended");
    return JSON.parse(value);
  };
  await call({ connect: target });
  return {
    pid: child.pid ?? 0,
    connect: (other) => call({ connect: other }),
    fill: (first, end) => call({ fill: [first, end] }),
    run: (load) => call({ run: load }) as Promise<Timings>, // what `run` in main.go returns
    async stop() {
      process.off("exit", kill);
      kill();
      await exited;
    },
  };
}
