/** Tells a dry run whether a node would refuse its application. It only reads. */
import { nativeSuite as suite } from "@sealane/crypto/native";
import { type Reader, Store } from "@sealane/kv";
import { decodeEntry, entriesFrom, LedgerSecrets } from "@sealane/ledger";
import { type BackupPlace, restoreSource } from "@sealane/ledger/backup";
import { holding } from "@sealane/ledger/internal";
import { parseSnapshotName, readSnapshot } from "@sealane/ledger/snapshot";
import type { App } from "../app/app.js";
import { servingClaimOf } from "../app/app-claim.js";
import {
  CLOSED_FOR_GOOD,
  DEFAULT_APP,
  isRecordedPublic,
  LOG_APP,
  mayRun,
  NOT_DECIDED,
  OF_SEALANE,
  otherAppText,
  ownerOf,
  recordedApp,
} from "../app/ownership.js";
import { DataDir } from "./directory/data-dir.js";
import { requireSameApp } from "./directory/growing.js";
import { survey } from "./directory/survey.js";
import { NodeError } from "./shared/errors.js";
import type { RestoreService } from "./start/options.js";

/** The rules ask only whether a large map is empty, so its other keys need no memory. */
const KEYS_MAX = 1_000;
const NO_VALUE = new Uint8Array();

export interface DryRun {
  /** The caller must have verified these files. */
  readonly files: Pick<BackupPlace, "files">;
  /** The last entry that the service will keep. */
  readonly last: number;
  /** The secrets of a restore, or the directory of a recovery. An attested node has neither. */
  readonly keys: RestoreService["ledgerSecrets"] | string | undefined;
  /** Whether the real run gets `public`. */
  readonly isPublic: boolean;
}

/**
 * @param app - Undefined if the operator has given none.
 * @returns whether the service would be public.
 * @throws NodeError `other-app`, `not-public`.
 */
export async function requireOwnLedger(
  app: App | undefined,
  { files, last, keys = [], isPublic }: DryRun,
): Promise<boolean> {
  const claim = servingClaimOf(app, isPublic);
  let list = typeof keys === "string" ? [] : keys;
  let embedded: string | undefined;
  if (typeof keys === "string") {
    const dataDir = new DataDir(keys);
    embedded = await dataDir.readEmbedded();
    if (embedded !== undefined) requireSameApp(dataDir, embedded, claim);
    const held = await survey(dataDir);
    if (held.type === "node") list = held.keyring?.ledgerSecrets ?? [];
  }
  const secrets = list.length === 0 ? undefined : new LedgerSecrets(list);
  const state = await holding(files, (held) => outlineOf(held, last, secrets));
  // Most signs of an application are in private maps.
  const owner = secrets === undefined ? recordedApp(state) : ownerOf(state, !isPublic);
  if (owner !== undefined && !mayRun(claim.names, owner))
    throw new NodeError("other-app", otherAppText("The ledger", owner, claim.name));
  const willBePublic = claim.name !== LOG_APP && embedded !== LOG_APP && (isPublic || isRecordedPublic(state));
  if (claim.name !== DEFAULT_APP) return willBePublic;
  if (isPublic && owner === LOG_APP) throw new NodeError("not-public", CLOSED_FOR_GOOD);
  if (!isPublic && owner !== LOG_APP && embedded !== LOG_APP && !isRecordedPublic(state))
    throw new NodeError("not-public", NOT_DECIDED);
  return willBePublic;
}

/** A restore to an earlier transaction may lose the entry that has closed the service. */
export async function wasClosedLater({ backup, plan: { last, backedUp } }: RestoreService): Promise<boolean> {
  if (last.seqno >= backedUp.seqno) return false;
  // The later entries may be the damaged ones. The restore itself reports any other damage.
  const state = await holding(backup, (held) => outlineOf(held, backedUp.seqno, undefined)).catch(() => undefined);
  return state !== undefined && recordedApp(state) === LOG_APP;
}

/** The state at `last`, with only the first keys of each map, and only the values of Sealane. */
async function outlineOf(files: DryRun["files"], last: number, secrets: LedgerSecrets | undefined): Promise<Reader> {
  const { ledger, snapshots } = await restoreSource(files);
  const tx = new Store().begin();
  const full = new Set<string>();
  const put = (map: string, key: Uint8Array, value: Uint8Array): void => {
    if (full.has(map)) return;
    tx.put(map, key.slice(), OF_SEALANE.test(map) ? value.slice() : NO_VALUE);
    if (tx.size(map) >= KEYS_MAX) full.add(map);
  };
  const proven = (await snapshots.files()).flatMap((file) => {
    const name = parseSnapshotName(file.name);
    return name?.committed === true && name.evidenceSeqno <= last ? [{ file, seqno: name.seqno }] : [];
  });
  const [base] = proven.sort((a, b) => b.seqno - a.seqno);
  if (base !== undefined)
    await readSnapshot(suite, secrets, base.file, (map) => (entry) => put(map.name, entry.key, entry.value));
  for await (const { seqno, bytes } of entriesFrom(ledger, (base?.seqno ?? 0) + 1)) {
    for (const { name, writes, removes } of decodeEntry(suite, secrets, bytes).writeSet) {
      for (const [key, value] of writes) put(name, key, value);
      for (const key of full.has(name) ? [] : removes) tx.remove(name, key.slice());
    }
    if (seqno >= last) break;
  }
  return tx;
}
