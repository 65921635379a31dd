/**
 * Three cores in one process, with the work of real cryptography, but no sockets, disks or timers.
 * The same writes always cause the same work, so that work can be counted.
 */
import { nativeSuite } from "@sealane/crypto/native";
import type { NodeCore, Output } from "@sealane/node/core";
import { Cluster } from "@sealane/sim/cluster";
import { concatBytes, type NodeId } from "@sealane/wire";
import { type Call, decodeNodeMessage, encodeClientMessage } from "@sealane/wire/session";

const SESSION = 1_000_000;
/** The time of one step. It is so short that no heartbeat becomes due in a run. */
const STEP_MS = 0.001;
const FLUSH = { type: "flush" } as const;
const WORK = { type: "work" } as const;

/**
 * OpenSSL draws a random number for each signature, and other bytes make V8 compile other code. So
 * this suite does all the work of signing and verifying, but gives the cores fixed results.
 */
const repeatableSuite: typeof nativeSuite = {
  ...nativeSuite,
  sign: (key, message, hash) => nativeSuite.sign(key, message, hash).fill(0x5a),
  verify(key, message, signature, hash) {
    nativeSuite.verify(key, message, signature, hash);
    return true;
  },
};

export class Cores {
  readonly #cores = new Map<NodeId, NodeCore>();
  readonly #primary: NodeCore;
  #nowMs: number;
  #answers = 0;

  /**
   * The simulator founds the service. Its checks and its trace would count too, so it then rests.
   */
  constructor() {
    const nothing = (): void => {};
    const observer = {
      handleStart: ({ id }: { readonly id: NodeId }, core: NodeCore) => void this.#cores.set(id, core),
      handleOutput: nothing,
      handleTurn: nothing,
      handleEnd: nothing,
    };
    const cluster = new Cluster({
      seed: 1,
      suite: repeatableSuite,
      observer,
      hasEvents: false,
      curve: "P-256",
      snapshotEvery: 1e9,
    });
    const first = cluster.found();
    cluster.join(first);
    cluster.join(first);
    cluster.run(1_000);
    const primary = this.#cores.get(first.id);
    if (primary?.role !== "primary") throw new Error("the founder leads");
    this.#primary = primary;
    this.#nowMs = first.clock.read(cluster.nowMs);
    primary.handle({ type: "session-opened", session: SESSION, caller: {} }, this.#nowMs);
  }

  /** Sends calls in one message, and returns when all nodes rest. @throws unless all succeed. */
  ask(calls: readonly Call[]): void {
    const expected = this.#answers + calls.length;
    const message = encodeClientMessage({ type: "calls", calls });
    this.#primary.handle({ type: "session-message", session: SESSION, message }, this.#nowMs);
    // A set also visits what is added meanwhile.
    const due = new Set([this.#primary]);
    for (const core of due) {
      due.delete(core);
      this.#turn(core, due);
    }
    if (this.#answers !== expected) throw new Error(`${expected - this.#answers} calls have no answer`);
  }

  #turn(core: NodeCore, due: Set<NodeCore>): void {
    this.#nowMs += STEP_MS;
    while (core.hasWork(this.#nowMs)) core.handle(WORK, this.#nowMs);
    core.handle(FLUSH, this.#nowMs);
    const outputs: Output[] = [];
    let last = core.pollOutput();
    for (; last.type !== "wait"; last = core.pollOutput()) outputs.push(last);
    for (const output of outputs) this.#carryOut(core, output, due);
    if (last.untilMs > this.#nowMs) return;
    core.handle({ type: "tick" }, this.#nowMs);
    due.add(core);
  }

  #carryOut(core: NodeCore, output: Output, due: Set<NodeCore>): void {
    if (output.type === "persist") {
      core.handle({ type: "persisted", token: output.token }, this.#nowMs);
      due.add(core);
    } else if (output.type === "transmit") {
      const [from] = [...this.#cores].find(([, each]) => each === core) ?? [];
      const to = this.#cores.get(output.to);
      if (from === undefined || to === undefined) throw new Error("each core has an id");
      to.handleFrame(from, output.frameType, concatBytes(...output.parts), this.#nowMs);
      due.add(to);
    } else if (output.type === "session-message") {
      this.#answers += decodeNodeMessage(output.message).filter(({ status }) => status === 200).length;
    }
  }
}
