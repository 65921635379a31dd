/** The machine of one real node. It has an address of its own in 127.0.0.0/8. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { NodeProcess } from "@sealane/release-data/programs";
import type { Installation } from "./installation.js";

/** The system gives no client these ports, so they are still free when a node starts again. */
export const NODE_PORT = 17_001;
export const API_PORT = 18_001;

const REFUSAL_MS_MAX = 30_000;

export class Machine {
  readonly process: NodeProcess;
  readonly host: string;
  isUp = false;
  /** How often the node has moved to other ports. */
  moves = 0;
  /** A place from which the node reads old entries. */
  lent: string | undefined;

  constructor(dir: string, host: string) {
    this.process = new NodeProcess(dir);
    this.host = host;
  }

  get archive(): string {
    return `${this.process.dir}.archive`;
  }

  /** Resolves when the node listens. @param args - A command that runs a node, such as `start`. */
  async run({ node, flags }: Installation, ...args: readonly string[]): Promise<void> {
    const { host, moves } = this;
    const addresses = ["--node", `${host}:${NODE_PORT + moves}`, "--api", `${host}:${API_PORT + moves}`];
    const reading = this.lent === undefined ? [] : ["--archive", this.lent];
    await this.process.start(node, ...args, ...addresses, ...reading, ...flags);
    this.isUp = true;
  }

  /** Runs such a command without `--app`. @throws unless the node refuses to take part. */
  async forgetApp(installation: Installation, ...args: readonly string[]): Promise<void> {
    const { process } = this;
    const flags = installation.flags.toSpliced(installation.flags.indexOf("--app"), 2);
    await this.run({ ...installation, flags }, ...args).catch(() => {}); // Only a joiner comes to listen.
    await Promise.race([process.ended, delay(REFUSAL_MS_MAX, undefined, { ref: false })]);
    this.isUp = false;
    if ((await process.stop("SIGKILL")) === 1 && process.log.includes("--app")) return;
    throw new Error(`${args[0]} has not refused a forgotten --app: ${process.log}`);
  }

  async stop(how: "in order" | "killed"): Promise<void> {
    this.isUp = false;
    const exitCode = await this.process.stop(how === "killed" ? "SIGKILL" : "SIGTERM");
    if (how === "in order" && exitCode !== 0) throw new Error(`a node has ended with ${exitCode}: ${this.process.log}`);
  }

  /** The service's certificate in the node's directory. */
  certificate(): Promise<string> {
    return readFile(join(this.process.dir, "service.pem"), "utf8");
  }
}
