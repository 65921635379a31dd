/** A service of three processes. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Server } from "./ask.js";
import { type Command, NodeProcess, until, untilActive, voting } from "./programs.js";

export class Service {
  readonly nodes: readonly [NodeProcess, NodeProcess, NodeProcess];
  /** The certificate file of the first node. */
  readonly certificateFile: string;
  readonly #flags: readonly string[];

  /** @param flags - For every start of a node. */
  constructor(dir: string, ...flags: readonly string[]) {
    const node = (number: number) => new NodeProcess(join(dir, `node${number}`));
    this.nodes = [node(0), node(1), node(2)];
    this.certificateFile = join(this.nodes[0].dir, "service.pem");
    // Requests over plain HTTPS are not repeated, so a busy machine must not cause an election.
    this.#flags = ["--election-timeout", "5000", ...flags];
  }

  /** Starts a new service. @param listen - The flags with the addresses of each node. */
  async found(command: Command, listen: (number: number) => readonly string[]): Promise<void> {
    const [first, ...others] = this.nodes;
    await first.start(command, "start", ...this.#flags, ...listen(0));
    for (const [index, node] of others.entries()) {
      await node.start(command, ...this.joining, ...this.#flags, ...listen(index + 1));
      await until(() => command.run("trust", node.nodeId, ...voting(first.dir, first)));
      await untilActive(this.server(node));
    }
  }

  /** Starts nodes again, and waits until they take part. */
  async resume(command: Command, nodes: readonly NodeProcess[], ...flags: readonly string[]): Promise<void> {
    await Promise.all(nodes.map((node) => node.start(command, "start", ...this.#flags, ...flags)));
    for (const node of nodes) await untilActive(this.server(node));
  }

  /** The arguments with which a node joins. */
  get joining(): string[] {
    return ["join", ...this.asking];
  }

  /** The flags with which a command asks the first node. */
  get asking(): string[] {
    return ["--url", this.nodes[0].apiUrl, "--service-cert", this.certificateFile];
  }

  /** How to ask a node. It follows the certificate of the service, which an upgrade may renew. */
  server({ apiUrl }: NodeProcess = this.nodes[0]): Server {
    const { certificateFile } = this;
    return {
      apiUrl,
      get serviceCertificate() {
        return readFileSync(certificateFile, "utf8");
      },
    };
  }

  async kill(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.stop("SIGKILL")));
  }
}
