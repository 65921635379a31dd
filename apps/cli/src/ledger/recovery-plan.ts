/** Says what `sealane recover` keeps and drops. It only reads the directory. */

import { readdir } from "node:fs/promises";
import { basename, join } from "node:path";
import { nativeSuite } from "@sealane/crypto/native";
import { LedgerError, type LedgerSource, verifyLedger } from "@sealane/ledger";
import { lastWritten, planRestore, restoreSource } from "@sealane/ledger/backup";
import { backupDirectory, confinedDisk, ledgerDirectory, nodeDisk } from "@sealane/ledger/files";
import { describeHole, holding, mayLackEntries, scanFiles } from "@sealane/ledger/internal";
import { isNumbered, isOfKind, NODE_FILES } from "@sealane/ledger/names/internal";
import { parseSnapshotName } from "@sealane/ledger/snapshot";
import { storedState } from "@sealane/node/files/internal";
import { changedSignature, knownCommit, nodeFiles } from "@sealane/operate/internal";
import { formatTxId, type TxId } from "@sealane/wire";
import { checkApp } from "../app.js";
import { CliError } from "../cli-error.js";

const NO_RECORD = "lost: perhaps later entries too. Only state.json could show that, and it is missing";

export interface RecoveryPlan {
  readonly kept: string;
  /** The first entry, if the node's disk lacks earlier ones. */
  readonly startsAt: number | undefined;
  /** The lines about what the directory has now, and will no longer have. */
  readonly dropped: readonly string[];
}

/** @throws {CliError} if the files do not show it. */
export async function planRecovery(dataDir: string, isAttested: boolean): Promise<RecoveryPlan> {
  const disk = isAttested ? confinedDisk(dataDir) : nodeDisk;
  try {
    const { last, damage, startsAt } = await planRestore(filesOf(dataDir, isAttested));
    const written = await lastWritten(ledgerDirectory(join(dataDir, NODE_FILES.ledger), disk));
    const unsigned = written === last.seqno + 1 ? `entry ${written}` : `the entries ${last.seqno + 1} to ${written}`;
    return {
      kept: `the service will have everything up to ${formatTxId(last)}`,
      startsAt,
      dropped: [
        ...(written > last.seqno ? [`lost: ${unsigned}, which no signature covers`] : []),
        ...(damage === undefined ? [] : [`lost: what cannot be read after that (${damage})`]),
        // The host of an attested node could write anything into these notes.
        ...(isAttested ? [] : [...(await unknownLoss(dataDir)), ...(await knownLoss(dataDir, last))]),
      ],
    };
  } catch (cause) {
    if (!(cause instanceof LedgerError)) throw cause;
    const why = await reasonOf(cause, filesOf(dataDir, isAttested));
    throw new CliError(`the ledger in "${dataDir}" does not show what a recovery would keep: ${why}`, { cause });
  }
}

/** @returns a line if the folder has a ledger, but nothing that says where that should end. */
export async function unknownLoss(folder: string): Promise<string[]> {
  const names = await readdir(folder).catch((): string[] => []); // It may be a place in S3.
  const isBare = names.includes(NODE_FILES.ledger) && !names.some((name) => isNumbered(name, "checkpoint"));
  return isBare && (await storedState(folder).catch(() => undefined)) === undefined ? [NO_RECORD] : [];
}

/** @returns a line about the committed entries after `last`, if the node has heard of any. */
export async function knownLoss(dataDir: string, last: TxId): Promise<string[]> {
  const { committed } = await (await knownCommit(dataDir, { files: async () => [] }))(last);
  if (committed === undefined) return [];
  return [`lost: committed entries up to ${committed} at least, because this node was behind`];
}

/** A node that has just begun from a snapshot can recover, although no restore could. */
async function reasonOf({ code, message }: LedgerError, files: LedgerSource): Promise<string> {
  const snapshots = (await files.files().catch(() => [])).map(({ name }) => parseSnapshotName(basename(name)));
  const newest = Math.max(0, ...snapshots.map((name) => (name?.committed === true ? name.seqno : 0)));
  if (newest > 0 && (code === "not-found" || code === "no-snapshot"))
    return `it has too few entries beside its snapshot of entry ${newest}. If the node has just taken that snapshot, a recovery continues from it`;
  return code === "not-found" ? "it has no signed entries" : message;
}

/**
 * Checks what the node would check before it recovers. It verifies the ledger without secrets.
 * @throws {CliError} if the ledger is damaged, or has lost entries (docs/spec/ledger.md §1.8).
 * @throws NodeError `other-app`, `not-public`.
 */
export async function checkRecoverable(
  dataDir: string,
  isAttested: boolean,
  { app, public: isPublic = false }: { readonly app?: string; readonly public?: boolean },
): Promise<void> {
  // The host of an attested node could put anything in the place of `state.json`.
  const state = isAttested ? undefined : await storedState(dataDir);
  const noted = Math.max(state?.commitSeqno ?? 0, state?.durable?.seqno ?? 0, state?.gap?.had.seqno ?? 0);
  const files = ledgerDirectory(join(dataDir, NODE_FILES.ledger), isAttested ? confinedDisk(dataDir) : nodeDisk);
  const { end } = await scanFiles(await files.files());
  const result = await holding(filesOf(dataDir, isAttested), async (held) => {
    const { ledger, snapshots } = await restoreSource(held);
    const verified = await verifyLedger(ledger, { suite: nativeSuite, snapshots });
    return (verified.ok && (await changedSignature(nativeSuite, ledger, state))) || verified;
  });
  const refusal = (what: string, to: string): CliError => {
    const accept = `To accept the loss, give this directory to \`sealane restore\` with a new --data-dir and ${to}`;
    return new CliError(`${what}. Use another node, or restore a backup. ${accept}`);
  };
  if (!result.ok) {
    const { file, seqno } = result.at;
    if (isOfKind(file, "snapshot")) {
      const advice =
        "Put a good copy in its place, or move it elsewhere. A recovery then uses an older one, or the ledger";
      throw new CliError(`${file} is damaged: ${result.message}. ${advice}`);
    }
    throw refusal(`the ledger is damaged: ${file}: ${result.message}`, `a --to before entry ${seqno}`);
  }
  const last = result.lastSigned?.seqno ?? 0;
  const to = result.lastSigned === undefined ? "--to" : `--to ${formatTxId(result.lastSigned)}`;
  if (end.type === "hole") throw refusal(`the ledger is damaged: ${describeHole(end)}`, to);
  if (noted > last) throw refusal(`the ledger has lost the entries ${last + 1} to ${noted}, which its node had`, to);
  if (mayLackEntries(end) || state?.gap !== undefined)
    throw refusal(`the ledger may have lost confirmed writes after entry ${last}: its end was torn or damaged`, to);
  await checkApp(app, { files: filesOf(dataDir, isAttested), last, keys: isAttested ? undefined : dataDir, isPublic });
}

/** A recovery reads no archive. */
function filesOf(dataDir: string, isAttested: boolean): LedgerSource {
  return isAttested ? backupDirectory(dataDir, confinedDisk(dataDir)) : nodeFiles(dataDir, ledgerDirectory);
}
