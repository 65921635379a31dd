/** Runs a witness until a signal stops it. */
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { formatKey, type NoteKey, parseKey, type WitnessDecision, WitnessError } from "@sealane/ledger/witness";
import { base64, formatAddress } from "@sealane/wire";
import { Repeats } from "../backup/repeats.js";
import { CliError, EXIT_USAGE, errorCode } from "../cli-error.js";
import type { Io } from "../io.js";
import { sentenceOf } from "../sentence.js";
import type { ListenAddress } from "../values.js";
import { StateDirectory } from "./state-directory.js";
import { type WitnessNotes, witnessServer } from "./witness-server.js";

export interface WitnessFlags {
  readonly stateDir: string;
  readonly name?: string;
  readonly log: readonly string[];
  readonly listen: ListenAddress;
  readonly json?: boolean;
}

export async function runWitness(io: Io, flags: WitnessFlags): Promise<void> {
  const logs = [...new Set(flags.log)].map(logKey);
  const directory = await StateDirectory.open<WitnessNotes>(flags.stateDir, "witness", flags.name);
  const repeats = new Repeats();
  const warn = (sentence: string | undefined): void => {
    if (sentence !== undefined && repeats.isNews(sentence, performance.now())) io.warnLine(`sealane: ${sentence}`);
  };
  const onError = (error: unknown): void => warn(sentenceOf(error));
  const { server, stop } = witnessServer({ directory, logs, onDecision: (made) => warn(alarmOf(made)), onError });
  const stopping = new AbortController();
  const stopped = once(stopping.signal, "abort");
  const ignoreSignals = io.onStopSignal(() => stopping.abort());
  try {
    await once(server.listen(flags.listen), "listening").catch((cause: unknown) => {
      const { host, port } = flags.listen;
      throw new CliError(`cannot listen on ${host}:${port} (${errorCode(cause)}). Choose another --listen`, { cause });
    });
    server.on("error", onError);
    const { address: host, port } = server.address() as AddressInfo; // a TCP server has no other kind
    const [key, url] = [formatKey(directory.signer.key), `http://${formatAddress({ host, port })}`];
    const line = `witness ${directory.signer.key.name} ${key} ${url}`;
    await io.printLine(
      flags.json === true ? JSON.stringify({ key, url }) : `The witness runs. Its line in a policy:\n${line}`,
    );
    await stopped;
  } finally {
    await stop();
    await directory.close();
    ignoreSignals();
  }
}

function logKey(text: string): NoteKey {
  try {
    return parseKey("log", text.trim());
  } catch (cause) {
    if (!(cause instanceof WitnessError)) throw cause;
    throw new CliError(`--log: ${cause.message}`, { exitCode: EXIT_USAGE, cause });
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
