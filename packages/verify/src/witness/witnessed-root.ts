/**
 * Checks that witnesses have seen all entries under a root of the ledger (docs/spec/witnesses.md
 * §8).
 *
 * The log and the ledger hash the same leaves in different ways, so no short proof leads from one
 * root to the other. The signature entry that holds the root is no shortcut either. Witnesses see
 * only its hash, so operators could have them cosign signatures over two histories.
 */

import { equalBytes, formatTxId, type TxId } from "@sealane/wire";
import { type LateHash, lateLedgerJoin, logJoin, logLeaf } from "../merkle/hash-rules.js";
import { DIGEST_BYTES, Frontier } from "../merkle/tree.js";
import { WitnessError } from "./errors.js";
import { type QuorumOptions, readNote, verifyQuorum, type WitnessedCheckpoint } from "./proof.js";
import { type LogSource, readTile, TILE_WIDTH, tilesDoNotFit } from "./tiles.js";

/** A web server or a bucket answers this many requests at the same time. */
const TILES_AHEAD = 16;

/** The facts of a verified proof or export have these fields. */
export interface LedgerRoot {
  readonly root: Uint8Array;
  /** The signature transaction. The root covers all entries before it. */
  readonly rootTxId: TxId;
}

type RootOptions = QuorumOptions & { readonly suite: { sha256(...parts: readonly Uint8Array[]): LateHash } };

/**
 * Reads the whole log, which has 34 bytes for each entry, in bounded memory.
 * @throws {WitnessError} `not-published`, `not-included`, `bad-tile`, `malformed`, `unknown-log`,
 * `bad-signature`, `no-quorum`, `stale`.
 * @example
 * const { quorumTime } = await verifyWitnessedRoot(facts, log, { suite, policy: parsePolicy(text) });
 */
export function verifyWitnessedRoot(
  root: LedgerRoot,
  log: LogSource,
  options: RootOptions,
): Promise<WitnessedCheckpoint> {
  return verifyWitnessedRoots([root], log, options);
}

/** Like `verifyWitnessedRoot`, and reads the log only once. */
export async function verifyWitnessedRoots(
  roots: readonly LedgerRoot[],
  log: LogSource,
  options: RootOptions,
): Promise<WitnessedCheckpoint> {
  const { rootTxId } = roots.reduce((last, each) => (each.rootTxId.seqno > last.rootTxId.seqno ? each : last));
  const witnessed = verifyQuorum(await readNote(log), options);
  const { size } = witnessed.checkpoint;
  if (size < rootTxId.seqno) {
    const what = `the checkpoint ends with entry ${size - 1}, before the signature ${formatTxId(rootTxId)}`;
    throw new WitnessError("not-published", `${what}. Try again when the next one is published`);
  }
  const logTree = new Frontier(logJoin);
  const ledgerTree = new Frontier(lateLedgerJoin(options.suite));
  ledgerTree.push(new Uint8Array(DIGEST_BYTES)); // docs/spec/ledger.md §6.1
  const found = new Map<number, LateHash | undefined>(roots.map((each) => [each.rootTxId.seqno, undefined]));
  for await (const leaves of entryTiles(log, size)) {
    for (const leaf of leaves) {
      if (logTree.size > 0 && logTree.size < rootTxId.seqno) ledgerTree.push(leaf);
      logTree.push(logLeaf(leaf));
      if (found.has(logTree.size)) found.set(logTree.size, ledgerTree.root());
    }
    await ledgerTree.root(); // Hashes that are still to come would fill the memory.
  }
  if (!equalBytes(logTree.root() ?? new Uint8Array(), witnessed.checkpoint.root)) throw tilesDoNotFit();
  for (const { root, rootTxId: end } of roots) {
    if (equalBytes((await found.get(end.seqno)) ?? new Uint8Array(), root)) continue;
    const what = `the witnesses have seen another history up to ${formatTxId(end)}`;
    throw new WitnessError("not-included", `${what}. Keep the proof and the log`);
  }
  return witnessed;
}

async function* entryTiles(log: LogSource, size: number): AsyncGenerator<readonly Uint8Array[]> {
  const count = Math.ceil(size / TILE_WIDTH);
  for (let first = 0; first < count; first += TILES_AHEAD) {
    const length = Math.min(TILES_AHEAD, count - first);
    yield* await Promise.all(Array.from({ length }, (_, at) => readTile(log, size, "entries", first + at)));
  }
}
