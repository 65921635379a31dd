/**
 * The log of a service whose nodes publish it (docs/spec/witnesses.md §13). The ledger has the key,
 * the last checkpoint and the time stamps. Each node makes its own copy of the log from them, so
 * that any node can run the next round.
 */
import { randomBytes } from "node:crypto";
import { mkdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { directoryStore, unlessMissing } from "@sealane/ledger/files";
import { createSigner, formatKey, formatSigner, parseSigner } from "@sealane/ledger/witness";
import { parseCheckpoint } from "@sealane/verify/parts";
import { errorCode, fromUtf8, utf8 } from "@sealane/wire";
import { openPublisherWith } from "../publisher/publisher.js";
import { putLogKeyBack } from "../state-directory.js";
import { type AskNode, fetchTimestamps, logIn } from "./kept-log.js";

/** @returns the text of `log.private.key`. @throws {WitnessError} if no log can have this name. */
export function newLogKey(origin = `sealane/${randomBytes(8).toString("hex")}`): string {
  return `${formatSigner(createSigner("log", origin, new Uint8Array(randomBytes(32))))}\n`;
}

export function publicKeyOf(key: string): string {
  return formatKey(parseSigner("log", key.trim()).key);
}

export function originOf(key: string): string {
  return parseSigner("log", key.trim()).key.name;
}

/**
 * Brings a node's copy of the log up to what its ledger keeps. A killed run can be repeated.
 * @param kept - Committed rows of this node, so that its files have the checkpoint's entries.
 */
export async function followLog(
  folder: string,
  ask: AskNode,
  { key, checkpoint: note }: { readonly key: string; readonly checkpoint: string | undefined },
): Promise<void> {
  const [place, stateDir, to] = [logIn(folder), join(folder, "publisher"), join(folder, "log")];
  if ((await readFile(join(stateDir, "log.private.key"), "utf8").catch(unlessMissing)) !== key) {
    // The service has begun a new log. Its tiles are the same, and earlier time stamps stay valid.
    await rm(join(to, "checkpoint"), { force: true });
    await mkdir(stateDir, { recursive: true, mode: 0o700 });
    await putLogKeyBack(stateDir, key);
  }
  if (note === undefined) return;
  await fetchTimestamps(folder, ask, note);
  const { origin, size } = parseCheckpoint(note);
  const own = await place.read("checkpoint");
  if (origin !== originOf(key) || (own !== undefined && parseCheckpoint(fromUtf8(own)).size >= size)) return;
  const options = { ledger: folder, stateDir, to };
  const publisher = await openPublisherWith((path) => directoryStore(path), options, { committed: size - 1 });
  try {
    // It asks nobody, and then takes the signatures that the witnesses have given to the primary.
    if ((await publisher.publish())?.size === size) await place.write("checkpoint", utf8(note));
  } catch (error) {
    // As the primary, this node has written further tiles, for which the witnesses were away.
    if (errorCode(error) !== "cut-off") throw error;
  } finally {
    await publisher.close();
  }
}
