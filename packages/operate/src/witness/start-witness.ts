/** Starts a witness: its state directory and its server. */
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { formatKey, type NoteKey, parseKey, type WitnessDecision, WitnessError } from "@sealane/ledger/witness";
import { base64, errorCode, formatAddress } from "@sealane/wire";
import { OperateError, requireOptions } from "../errors.js";
import { StateDirectory } from "../state-directory.js";
import { type WitnessNotes, witnessServer } from "./witness-server.js";

export interface WitnessOptions {
  /** Where the witness keeps its key and what it has signed. Never put an old copy back. */
  readonly stateDir: string;
  /** Its name for ever, such as `auditor.example.org`. It is needed only the first time. */
  readonly name?: string | undefined;
  /** The public keys of the logs that it cosigns. */
  readonly logs: readonly string[];
  /** Where it answers, over plain HTTP. Default: a free port on 127.0.0.1. */
  readonly listen?: { readonly host: string; readonly port: number };
  /** Hears of each checkpoint that contradicts what the witness has cosigned. */
  readonly onAlarm?: (text: string) => void;
  /** Hears of failures while the witness runs, such as a full disk. It keeps running. */
  readonly onError?: (error: unknown) => void;
  /** Does what `stop` does. */
  readonly signal?: AbortSignal;
}

export interface RunningWitness {
  readonly key: string;
  readonly url: string;
  /** Its line in a policy: `witness NAME KEY URL`. */
  readonly policyLine: string;
  /** Resolves when nothing more will be written, and the state directory is free. */
  stop(): Promise<void>;
}

/**
 * Runs a witness, which cosigns a checkpoint only if it continues the last one of its log.
 * @throws {OperateError} `bad-option`, `bad-state`, `in-use`, `cannot-listen`.
 * @example
 * const witness = await startWitness({ stateDir: "witness", name: "auditor", logs: [logKey] });
 */
export async function startWitness(options: WitnessOptions): Promise<RunningWitness> {
  requireOptions("startWitness", options, ["stateDir", "logs"], ["name", "listen", "onAlarm", "onError", "signal"]);
  const { listen = { host: "127.0.0.1", port: 0 }, onAlarm, onError = () => {}, signal } = options;
  requireOptions('"listen"', listen, ["host", "port"], []);
  const logs = [...new Set(options.logs)].map(logKey);
  const directory = await StateDirectory.open<WitnessNotes>(options.stateDir, "witness", options.name);
  const onDecision = (decision: WitnessDecision): void => {
    const alarm = alarmOf(decision);
    if (alarm !== undefined) onAlarm?.(alarm);
  };
  const { server, stop: stopServer } = witnessServer({ directory, logs, onDecision, onError });
  let stopping: Promise<void> | undefined;
  const stop = () => (stopping ??= stopServer().then(() => directory.close()));
  try {
    await once(server.listen(listen), "listening").catch((cause: unknown) => {
      const message = `cannot listen on ${formatAddress(listen)} (${errorCode(cause)}). Choose another address`;
      throw new OperateError("cannot-listen", message, { option: "listen", cause });
    });
    signal?.throwIfAborted();
  } catch (error) {
    await stop();
    throw error;
  }
  server.on("error", onError);
  signal?.addEventListener("abort", () => void stop().catch(onError));
  const { address: host, port } = server.address() as AddressInfo; // a TCP server has no other kind
  const key = formatKey(directory.signer.key);
  const url = `http://${formatAddress({ host, port })}`;
  return { key, url, policyLine: `witness ${directory.signer.key.name} ${key} ${url}`, stop };
}

function logKey(text: string): NoteKey {
  try {
    return parseKey("log", text.trim());
  } catch (cause) {
    if (!(cause instanceof WitnessError)) throw cause;
    throw new OperateError("bad-option", cause.message, { option: "logs", cause });
  }
}

/** Anybody can send an old checkpoint or a wrong proof, so these lines accuse nobody. */
function alarmOf(decision: WitnessDecision): string | undefined {
  if (decision.status !== 409 && decision.status !== 422) return undefined;
  const { checkpoint, size, status } = decision;
  const refused = `refused a checkpoint of ${checkpoint.origin} with size ${checkpoint.size} and root ${base64(checkpoint.root)}`;
  if (status === 422) return `${refused}: it does not continue the cosigned one with size ${size}.`;
  return checkpoint.size < size ? `${refused}: it is shorter than the cosigned one with size ${size}.` : undefined;
}
