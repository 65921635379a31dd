/** Brings the backup of a node up to date. No import leads from here to the S3 client. */
import type { CryptoSuite } from "@sealane/crypto";
import { LedgerError } from "@sealane/ledger";
import { type BackedUp, type BackupSource, backUp, backupPlace, type FileStore } from "@sealane/ledger/backup";
import { missingFromArchives } from "@sealane/ledger/files";
import { emptyFolderProblem } from "@sealane/ledger/files/internal";
import { backupSourceIn, DataDir, type Environment, isUsed, noteBackupIn } from "@sealane/node/internal";
import { errorMessage, seqno } from "@sealane/wire";
import { type CertificateSource, certificateOfNode, withCertificate } from "../certificate.js";
import { OperateError } from "../errors.js";
import { changedSignature } from "../ledger/last-signature.js";
import { stoppable } from "../stoppable.js";
import { isDiskFull } from "./full-disk.js";
import { knownCommit } from "./known-commit.js";
import { lossIn, type NodeLoss } from "./node-loss.js";
import { lastSignature, lastSignedAlone } from "./unnoted.js";

const FULL =
  "the node's disk is full, so the other nodes may have committed entries that it could not store. " +
  "Make room and back up again, or back up another node";
const UNKNOWN =
  "the node may be behind, because it has failed to write behind.json, or that file is damaged or missing. Back up another " +
  "node, or repeat when this one can write and has a primary. If it has both already, restart it";
const ADVICE: Readonly<Record<NodeLoss["type"], string>> = {
  gap: "Back up another node, or repeat when this one has caught up",
  hole: "Confirmed writes may be missing, so back up another node, and check the disk of this one",
  unfinished: "After a power failure, start the node and back up again. Otherwise check its disk",
};

export interface BackUpToOptions {
  /** The directory of the node, which may run meanwhile. */
  readonly dataDir: string;
  /** Default: `service.pem` of the node. */
  readonly serviceCertificate?: CertificateSource | undefined;
  /** How many snapshots to keep, at least 1. Default: all. */
  readonly snapshotsKept?: number | undefined;
  /** Checks the node and the place, and changes nothing. The result says what a run would do. */
  readonly dryRun?: boolean | undefined;
  /** Stops the run before its next read. The backup stays usable, and the next run completes it. */
  readonly signal?: AbortSignal;
}

export interface NodeBackedUp extends BackedUp {
  /** False if there are `problems`. The run has still copied all that it could. */
  readonly ok: boolean;
  /** Sentences that say why confirmed writes may be missing from the backup, or from the node. */
  readonly problems: readonly string[];
  /** The signed entries that the backup lacks, because the node has not noted their commit. */
  readonly leftOut: { readonly first: number; readonly last: number } | undefined;
  /** The node has no `state.json`, so the run cannot tell whether its ledger has lost entries. */
  readonly lacksState?: true;
}

/** Does what `backUpNode` says, with the disk, the clock and the randomness of this environment. */
export async function backUpTo(
  environment: Environment,
  store: FileStore,
  options: BackUpToOptions,
): Promise<NodeBackedUp> {
  const {
    dataDir: path,
    serviceCertificate = certificateOfNode(path, environment),
    snapshotsKept,
    dryRun = false,
    signal,
  } = options;
  const { suite, isShared } = environment;
  const dataDir = new DataDir(path, undefined, undefined, environment);
  if (await isUsed(new DataDir(store.location, undefined, undefined, environment)))
    throw new OperateError("unsafe-location", `"${store.location}" holds a node. Choose another place for the backup`);
  const problem = dryRun || !isShared ? undefined : await emptyFolderProblem(store.location);
  if (problem !== undefined) throw new OperateError("unsafe-location", problem);
  let unnoted: NodeBackedUp["leftOut"];
  const node = backupSourceIn(dataDir, (first, last) => {
    unnoted = { first, last };
  });
  const source: BackupSource = {
    ...node,
    ledger: stoppable(node.ledger, signal),
    snapshots: stoppable(node.snapshots, signal),
    async committedSeqno() {
      unnoted = undefined;
      const noted = await node.committedSeqno();
      unnoted = await signedPart(suite, source, unnoted);
      return unnoted ? seqno(Math.max(noted, await lastSignedAlone(dataDir, source, unnoted.last))) : noted;
    },
  };
  const place = { ...backupPlace(store), ...stoppable(backupPlace(store), signal) };
  const settings = { suite, dryRun, ...(snapshotsKept !== undefined && { snapshotsKept }) };
  const lackedBy = await knownCommit(dataDir, source.snapshots);
  // The node may fill a gap during the run, but after the run has looked for its end.
  const lossBefore = await lossIn(dataDir);
  const changed = await changedSignature(suite, source.ledger, await dataDir.readHardState());
  if (changed !== undefined) {
    const what = `${changed.at.file}, entry ${changed.at.seqno}: ${changed.message}`;
    throw new LedgerError(changed.code, `the ledger of this node is not valid: ${what}. Back up another node`);
  }
  const wasFull = await isDiskFull(dataDir, !dryRun);
  const done = await withCertificate(
    serviceCertificate,
    (pem) => backUp(source, place, { ...settings, serviceCertificate: pem }),
    environment,
  );
  const reached = done.last?.seqno;
  const leftOut = lacking(unnoted, reached);
  const lacksState = (await dataDir.findHardState().catch(() => undefined)) === undefined;
  if (lacksState && reached === undefined && leftOut !== undefined) {
    const why = "the node has entries, but no state.json that says which are committed";
    throw new LedgerError("gap", `nothing was backed up: ${why}. Put the file back, or back up another node`);
  }
  const found: Omit<NodeBackedUp, "ok" | "problems"> = { ...done, leftOut, ...(lacksState && { lacksState }) };
  const problems = await problemsOf(dataDir, found, (await lossIn(dataDir)) ?? lossBefore);
  const { committed, isUnknown } = await lackedBy(done.last);
  if (committed !== undefined && committed > (leftOut?.last ?? 0)) {
    const what = `the node is behind: its service has committed the entries up to ${committed} at least`;
    problems.push(`${what}. Back up again when the node has caught up, or back up another node`);
  }
  // The only node of a service confirms nothing that its own disk lacks.
  const mayLack = wasFull || isUnknown;
  if (mayLack && (reached === undefined || (await lastSignedAlone(dataDir, source, reached)) < reached))
    problems.push(wasFull ? FULL : UNKNOWN);
  const warnings = [...(done.warnings ?? [])];
  // Without a new note, the alerts of the node go off.
  if (problems.length === 0 && !dryRun)
    await noteBackupIn(dataDir, reached, (error) => {
      const why = `its directory takes no note: ${errorMessage(error)}`;
      warnings.push(`the backup is good, but the metrics of the node will not show it, because ${why}`);
    });
  return { ...found, ok: problems.length === 0, problems, ...(warnings.length > 0 && { warnings }) };
}

async function signedPart(
  suite: CryptoSuite,
  { ledger }: BackupSource,
  range: NodeBackedUp["leftOut"],
): Promise<NodeBackedUp["leftOut"]> {
  const last = range && (await lastSignature(suite, ledger, range.first, range.last));
  return range === undefined || last === undefined ? undefined : { first: range.first, last };
}

async function problemsOf(
  dataDir: DataDir,
  found: Omit<NodeBackedUp, "ok" | "problems">,
  loss: NodeLoss | undefined,
): Promise<string[]> {
  const { leftOut, lacksState, lostByNode, startsAt = 1 } = found;
  const problems: string[] = [];
  if (leftOut !== undefined) {
    const what = `this run left out ${entries(leftOut)}, whose commit the node has not noted`;
    problems.push(`${what}. Confirmed writes may be among them. Back up again when the node runs and has a quorum`);
  }
  if (loss !== undefined && lostByNode === undefined && !lacksState)
    problems.push(`${loss.what}. ${ADVICE[loss.type]}`);
  if (lacksState) {
    const what = "the node has no state.json, so this run cannot tell whether its ledger has lost entries";
    problems.push(`${what}. Put the file back, or back up another node`);
  }
  if (lostByNode !== undefined) {
    const what = `the node has lost ${entries(lostByNode)}`;
    problems.push(`${what}. Keep this backup, and put the files of the node back or replace the node`);
  }
  if ((await dataDir.readNode().catch(() => undefined))?.retired === true)
    problems.push("the node was removed from its service, and gets no new entries. Back up another node from now on");
  const missing = await missingFromArchives(dataDir.ledgerPath, startsAt, dataDir.disk);
  if (missing !== undefined) {
    const what = `the node's archives (${missing.folders.join(", ")}) lack ${entries({ first: missing.from, last: startsAt - 1 })}`;
    problems.push(`${what}. Put their files back, or fix the paths in archives.json`);
  }
  return problems;
}

function entries({ first, last }: { readonly first: number; readonly last: number }): string {
  return first === last ? `entry ${first}` : `the entries ${first} to ${last}`;
}

/** The name of a chunk, or the run of another node, may know of a later commit than this node. */
function lacking(leftOut: NodeBackedUp["leftOut"], reached = 0): NodeBackedUp["leftOut"] {
  if (leftOut === undefined || leftOut.last <= reached) return undefined;
  return { first: Math.max(leftOut.first, reached + 1), last: leftOut.last };
}
