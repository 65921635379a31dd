/** A log without the rest of a core. Nobody hears its events. */
import { OutputQueue } from "../../src/base/outputs.js";
import { ReplicatedLog } from "../../src/core/log/replicated-log.js";
import type { LogConfig } from "../../src/core/state/config.js";
import { Machine } from "../../src/core/state/machine.js";

export function bareLog(config: LogConfig): ReplicatedLog {
  const outputs = new OutputQueue();
  return new ReplicatedLog(config, { machine: new Machine(outputs), outputs, tell: () => {} }, 0);
}
