/** Says which software the nodes of a cluster run, before and after an upgrade. */
import { recordsApp, THIS_RELEASE } from "@sealane/node/core";
import type { ClusterOptions } from "./cluster-options.js";
import type { Program, SimulatedNode } from "./simulated-node.js";

export class Programs {
  readonly #options: Pick<ClusterOptions, "app" | "before">;
  /** What `install` has put in the place of the program in the options. */
  #installed: Program = {};

  constructor(options: Pick<ClusterOptions, "app" | "before">) {
    this.#options = options;
  }

  install(program: Program): void {
    this.#installed = { ...this.#installed, ...program };
  }

  get current(): Required<Program> {
    return { app: this.#options.app ?? recordsApp, release: THIS_RELEASE, ...this.#installed };
  }

  isOld({ config: { app, release } }: SimulatedNode): boolean {
    const { before } = this.#options;
    return (
      before !== undefined && (before.app ?? this.current.app) === app && (before.release ?? THIS_RELEASE) === release
    );
  }

  /**
   * Installs the other program on a node, which uses it when it starts again.
   * @returns false when there is no other, or when the node can no longer go back to it.
   */
  change(node: SimulatedNode): boolean {
    const { before } = this.#options;
    if (before === undefined) return false;
    if (this.isOld(node)) node.install(this.current);
    else if ((node.disk.hardState.needs?.formats ?? 1) > (before.release ?? THIS_RELEASE).formats) return false;
    else node.install({ ...this.current, ...before });
    return true;
  }
}
