/**
 * Makes the process fit to hold the secrets of a node under SEV-SNP, or refuses it. The changes
 * last until the process ends, because its memory may hold secrets for so long.
 */
import { writeSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { isMainThread } from "node:worker_threads";
import { NodeError } from "../shared/errors.js";
import { isHostPath } from "./host-files.js";
import { outlineOf } from "./outline.js";
import { forbiddenIn, pathsIn } from "./process-rules.js";

const STDERR = 2;

interface Guarded {
  readonly dataDir: string;
  readonly attestation?: { readonly type: string; readonly standIn?: unknown } | undefined;
}

/** Does nothing for other nodes. @throws NodeError `bad-attestation`. */
export async function guardProcess({ attestation, dataDir }: Guarded): Promise<void> {
  if (attestation?.type !== "snp") return;
  const isTest = attestation.standIn !== undefined;
  if (!isMainThread && !isTest) throw refusal("in a worker thread, which gets no signals. Use the main thread");
  // This comes before the look at the inspector, so that no signal can open it in between.
  if (!process.listeners("SIGUSR1").includes(ignoreSignal)) takeOverProcess();
  const forbidden = forbiddenIn(process, isTest);
  if (forbidden.length > 0) {
    throw refusal(`with ${forbidden.join(", ")}, because that may reveal its data. Start Node.js without that`);
  }
  const code = [
    ["Node.js", process.execPath],
    ["Sealane", fileURLToPath(import.meta.url)],
  ] as const;
  for (const [name, path] of [...code, ...pathsIn(process)]) {
    if (await isHostPath(path, dataDir))
      throw refusal(`while ${name} is in the data directory, which the host writes. Move it into the image`);
  }
  const { reportOnFatalError, reportOnSignal, reportOnUncaughtException } = process.report;
  if (reportOnFatalError || reportOnSignal || reportOnUncaughtException) {
    throw refusal("while Node.js writes reports, which quote errors. Leave process.report as it is");
  }
  // A build of Node.js without an inspector cannot even load this module.
  if (process.features.inspector && (await import("node:inspector")).url() !== undefined) {
    throw refusal("while the inspector of Node.js is open, which shows all memory. Start it without one");
  }
}

function refusal(why: string): NodeError {
  return new NodeError("bad-attestation", `A node under SEV-SNP does not run ${why}.`);
}

function takeOverProcess(): void {
  process.on("SIGUSR1", ignoreSignal);
  process.on("uncaughtException", sayLastWords); // Node.js sends unhandled rejections here too.
  // Node.js prints warnings with this listener, and some of them quote an argument.
  const printer = process.listeners("warning").find(({ name }) => name === "onWarning");
  if (printer !== undefined) process.off("warning", printer).on("warning", sayWarning);
}

/** With a listener, SIGUSR1 no longer opens the inspector. */
function ignoreSignal(): void {}

/** A program that handles such errors itself also decides what it prints. */
function sayLastWords(error: unknown): void {
  if (process.listenerCount("uncaughtException") > 1) return;
  say(`the process ends because nothing has caught this error: ${outlineOf(error)}`);
  process.exit(1);
}

function sayWarning(warning: Error): void {
  say(`Node.js warns: ${outlineOf(warning)}`);
}

function say(text: string): void {
  try {
    writeSync(STDERR, `sealane: ${text}\n`);
  } catch {
    // There is no other place to report that stderr is closed.
  }
}
