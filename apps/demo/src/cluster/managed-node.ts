/** One node of the cluster: where it listens, its process, and what that last reported. */

import { type ChildProcess, fork } from "node:child_process";
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parseTxId, type Seqno } from "@sealane/wire";
import type { NodeState } from "@sealane/wire/api";
import { DemoError } from "../errors.js";
import type { NodeView, ProcessState } from "../server/feed.js";
import type { FromNode, NodeSettings, ObservedEvent } from "./node-messages.js";
import { LOOPBACK } from "./ports.js";

/** The built script, even when a test runs this file from its source. */
const SCRIPT = fileURLToPath(new URL("../../dist/cluster/node-process.js", import.meta.url));
/** Longer than the limit of the process itself, so that it normally ends by itself. */
const STOP_TIMEOUT_MS = 10_000;
const ERROR_TEXT_MAX = 4_096;

export interface NodeListener {
  /** The state of the process, the state of the node, or the fault changed. */
  changed(): void;
  observed(events: readonly ObservedEvent[], dropped: number): void;
}

export class ManagedNode {
  readonly index: number;
  /** The same at each start. */
  readonly settings: Omit<NodeSettings, "service">;
  readonly #listener: NodeListener;
  #child: ChildProcess | undefined;
  #process: ProcessState = "down";
  #nodeId: string | undefined;
  #state: NodeState | undefined;
  #reported: NodeState | undefined;
  #fault: string | undefined;
  #damage: NodeView["damage"] = null;
  #exited: Promise<void> = Promise.resolve();

  constructor(index: number, settings: Omit<NodeSettings, "service">, listener: NodeListener) {
    this.index = index;
    this.settings = settings;
    this.#listener = listener;
  }

  get process(): ProcessState {
    return this.#process;
  }
  get pid(): number | undefined {
    return this.#child?.pid;
  }
  /** Known since the first start, even while the process is down. */
  get nodeId(): string | undefined {
    return this.#nodeId;
  }
  /** What the node last reported, even if it is down now. */
  get reported(): NodeState | undefined {
    return this.#reported;
  }
  /** What the running process last reported. Undefined while it is down. */
  get state(): NodeState | undefined {
    return this.#state;
  }
  get fault(): string | undefined {
    return this.#fault;
  }
  /** The last seqno that the node has reported as committed. */
  get committed(): Seqno {
    return parseTxId(this.#reported?.committed ?? "0.0").seqno;
  }
  get apiUrl(): string {
    return `https://${LOOPBACK}:${this.settings.apiPort}`;
  }

  /** Whether the node has keys for its channel to this peer. */
  isConnectedTo(peerId: string | undefined): boolean {
    return this.#state?.channels.some(({ peer, state }) => peer === peerId && state === "ESTABLISHED") === true;
  }

  /** @param indexOf - Finds a node of the cluster by its id. */
  view(indexOf: (nodeId: string) => number | undefined): Omit<NodeView, "isVoter"> {
    const { phase = "unknown", role = "none", view = 0, channels = [] } = this.#state ?? {};
    const { lastSeqno = 0, committed = "0.0" } = this.#reported ?? {};
    return {
      index: this.index,
      process: this.#process,
      pid: this.pid ?? null,
      id: this.#nodeId ?? null,
      phase,
      role,
      view,
      lastSeqno,
      committed,
      channels: channels.flatMap(({ peer, state, open }) => {
        const to = indexOf(peer);
        return to === undefined ? [] : [{ to, state, open }];
      }),
      apiUrl: this.apiUrl,
      dataDir: this.settings.dataDir,
      fault: this.#fault ?? null,
      damage: this.#damage,
    };
  }

  showDamage(damage: NodeView["damage"]): void {
    this.#damage = damage;
    this.#listener.changed();
  }

  /**
   * Starts the process and waits until its node runs. The node may still wait to be trusted.
   * @throws {DemoError} with the node's own message when it does not start.
   */
  async start(service: NodeSettings["service"]): Promise<void> {
    if (this.#child !== undefined) throw new DemoError(`node ${this.index} is running already`);
    if (!existsSync(SCRIPT)) throw new DemoError("the demo is not built yet: run pnpm build first");
    const child = fork(SCRIPT, [], { stdio: ["ignore", "ignore", "pipe", "ipc"], execArgv: [] });
    this.#child = child;
    this.#process = "starting";
    this.#fault = undefined;
    let errorText = "";
    child.stderr?.setEncoding("utf8").on("data", (text: string) => {
      errorText = (errorText + text).slice(-ERROR_TEXT_MAX);
    });
    const started = new Promise<void>((resolve, reject) => {
      let failure: string | undefined;
      child.on("message", (message: FromNode) => {
        // Only node-process.ts sends on this channel, and it is compiled with the same types.
        if (message.type === "ready") child.send({ ...this.settings, service } satisfies NodeSettings);
        else if (message.type === "failed") failure = message.message;
        else if (message.type === "started") {
          this.#nodeId = message.nodeId;
          this.#process = "up";
          resolve();
        } else {
          this.#state = message.state;
          this.#reported = message.state;
          this.#listener.observed(message.events, message.dropped);
        }
        this.#listener.changed();
      });
      this.#exited = new Promise((exited) => {
        child.once("error", (error) => reject(new DemoError(`node ${this.index} cannot be started: ${error.message}`)));
        child.once("exit", (code, signal) => {
          const asked = this.#process === "stopping";
          const why = failure ?? lastLine(errorText) ?? (signal === null ? `exit code ${code}` : `killed by ${signal}`);
          this.#child = undefined;
          this.#state = undefined;
          this.#process = "down";
          if (!asked && signal === null) this.#fault = why;
          reject(new DemoError(`node ${this.index} did not start: ${why}`));
          this.#listener.changed();
          exited();
        });
      });
    });
    this.#listener.changed();
    await started;
  }

  /** Asks the node to stop and waits. Kills it after 10 s. Does nothing when it is down. */
  async stop(): Promise<void> {
    const child = this.#child;
    if (child === undefined) return;
    this.#process = "stopping";
    this.#listener.changed();
    child.kill("SIGTERM");
    const timer = setTimeout(() => child.kill("SIGKILL"), STOP_TIMEOUT_MS);
    await this.#exited;
    clearTimeout(timer);
  }

  /** Ends the process as a power cut would. Resolves when it is gone. */
  async kill(): Promise<void> {
    this.#child?.kill("SIGKILL");
    await this.#exited;
  }
}

function lastLine(text: string): string | undefined {
  return text.trim().split("\n").at(-1) || undefined;
}
