/** Checks the files of a node or a folder, and repairs them. */
import { existsSync } from "node:fs";
import { NodeError, type NodeEvent } from "@sealane/node";
import { DataDir, entriesText, type RepairedFiles, repairFiles } from "@sealane/node/internal";
import { checkLedger } from "@sealane/operate";
import { folderKeyProblem } from "@sealane/operate/folder-backup/internal";
import { lossIn } from "@sealane/operate/internal";
import { openStore } from "@sealane/operate/store";
import { safeText } from "@sealane/wire";
import { CliError, usageError } from "../cli-error.js";
import type { Io } from "../io.js";
import { failuresOf } from "./verify.js";

/** @throws {CliError} unless every file is whole afterwards. */
export async function repair(io: Io, directory: string, { from = [] }: { readonly from?: readonly string[] }) {
  const web = from.find((place) => /^https?:/.test(place));
  if (web !== undefined) throw usageError(`--from takes a folder or s3://BUCKET/PREFIX, and not ${web}`);
  let count = 0;
  const observe = (event: NodeEvent): void => {
    count += Number(event.type === "repaired");
    if (event.type === "repaired") void io.printLine(safeText(`repaired ${event.what} from ${event.from}`));
    if (event.type === "problem" && event.why) io.warnLine(safeText(`sealane: cannot ${event.what}: ${event.why}`));
  };
  const done = await repairFiles(directory, await Promise.all(from.map(storeAt)), observe).catch((cause: unknown) => {
    throw cause instanceof NodeError ? new CliError(cause.message, { cause }) : cause;
  });
  for (const why of done.silent) io.warnLine(`sealane: ${safeText(why)}`);
  if (done.lostEnd !== undefined) throw new CliError(done.lostEnd);
  if (done.missing.length > 0) throw new CliError(lostText(done, from.length > 0));
  const loss = await lossIn(new DataDir(directory));
  if (loss !== undefined) throw new CliError(`${loss.what}. ${done.hasPeers ? FROM_PRIMARY : ENDS_EARLY}`);
  if (done.badSnapshots.length > 0) {
    const next = done.isRunning ? "The node takes a new snapshot now" : "The next start takes a new snapshot";
    throw new CliError(`no good copy of ${done.badSnapshots.join(" and ")} was found. No entry is lost. ${next}`);
  }
  // The repair knows only the entries up to the last good signature that it has found.
  const failure = failuresOf(await checkLedger({ ledger: directory, verifyQuote: io.attestation?.verifyQuote })).at(-1);
  if (failure !== undefined)
    throw new CliError(`${failure}. ${done.hasPeers ? FROM_OTHERS : tryAdvice(from.length > 0)}`);
  const keyProblem = await folderKeyProblem(directory);
  if (keyProblem !== undefined) throw new CliError(keyProblem);
  const state = count === 0 ? "nothing is damaged" : "nothing else is damaged";
  await io.printLine(`checked the files up to entry ${done.last}: ${state}`);
}

/** A mistyped path must not pass as long as nothing is damaged. */
async function storeAt(place: string): ReturnType<typeof openStore> {
  if (!place.includes("://") && !existsSync(place)) throw usageError(`--from: ${place} does not exist`);
  return openStore(place);
}

function tryAdvice(hasBackup: boolean): string {
  return hasBackup ? "Try another backup of this service that reaches so far" : "Name a backup with --from";
}

const FROM_OTHERS = "The node repairs that from the other nodes when it runs";
const FROM_PRIMARY =
  "The node gets its last entries from the primary when it runs. If all nodes have lost them, use `sealane restore` with a backup";
const ENDS_EARLY = "No copy of its last entries was found. The next start says how to continue";

function lostText(done: RepairedFiles, hasBackup: boolean): string {
  const sources = `${tryAdvice(hasBackup)}${done.hasPeers ? ", or start the other nodes" : ""}`;
  return `no good copy of ${entriesText(done.missing)} was found. ${sources}. ${withoutCopy(done)}`;
}

/** Says what remains if nobody has a copy. */
function withoutCopy({ missing, first, snapshot }: RepairedFiles): string {
  const lastLost = missing.at(-1)?.last ?? 0;
  if (snapshot === undefined || snapshot.seqno < lastLost)
    return (
      "Without a copy, start the node. If it starts, it saves its current values in a new snapshot. " +
      "If it refuses, its message says how to restore the entries before these"
    );
  const kept = `Without a copy, only that part of the history is lost, because ${snapshot.name} has all values`;
  if (lastLost < first) return kept;
  const files = `the chunks up to entry ${snapshot.seqno} and all other snapshots`;
  return `${kept}. To continue without the history before that snapshot, move ${files} out of the directory`;
}
