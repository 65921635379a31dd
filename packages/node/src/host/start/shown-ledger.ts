/**
 * The ledger that a node shows to the members before they give their shares. The host can change
 * the files while they look, so the node afterwards recovers exactly this ledger, or refuses.
 */
import { MODE_TABLE, POLICY_TABLES } from "@sealane/attestation/policy";
import type { CryptoSuite } from "@sealane/crypto";
import { type Reader, Store } from "@sealane/kv";
import { LedgerError } from "@sealane/ledger";
import type { BackupContents } from "@sealane/ledger/backup";
import { SIGNATURES_TABLE, type VerifiedRecovery, verifyRecovery } from "@sealane/ledger/recovery";
import { equalBytes, formatTxId, hex, seqno, type TxId, view } from "@sealane/wire";
import type { RecoveryLedger } from "@sealane/wire/api";
import { modeIn, policyIn } from "../../core/features/attestation/rules.js";
import { currentKeysIn } from "../../core/features/governance/member-keys.js";
import { memberEncryptionKeys, serviceConfig } from "../../core/features/governance/tables.js";
import type { Replay } from "../../core/state/replay.js";
import { memberCertificates } from "../../core/state/tables.js";
import { NodeError } from "../shared/errors.js";

const TABLES = [
  ...[MODE_TABLE, ...POLICY_TABLES, SIGNATURES_TABLE],
  ...[memberCertificates, memberEncryptionKeys, serviceConfig].map(({ name }) => name),
];

export interface ShownLedger extends VerifiedRecovery {
  /** PEM. */
  readonly serviceCertificate: string;
  /** What the members see. */
  readonly summary: RecoveryLedger;
}

/**
 * @param until - Where a restore ends.
 * @throws LedgerError if the ledger does not verify, has no shares, or is not attested.
 */
export async function showLedger(
  suite: CryptoSuite,
  contents: BackupContents,
  serviceCertificate: string,
  until?: TxId,
): Promise<ShownLedger> {
  const verified = await verifyRecovery(contents, { suite, serviceCertificate, tables: TABLES, until });
  const { last, root, lastSigned, firstSeqno, rows } = verified;
  const store = new Store();
  const tx = store.begin();
  for (const { name, writes } of rows) for (const [key, value] of writes) tx.put(name, key, value);
  store.apply(tx.writeSet(), { view: view(1), seqno: seqno(1) }, true);
  const reader = store.read("latest");
  const summary = {
    ...{ last: formatTxId(last), root: hex(root), lastSigned: formatTxId(lastSigned), firstSeqno },
    ...currentKeysIn(reader, suite),
    rules: rulesIn(reader),
  };
  return { ...verified, serviceCertificate, summary };
}

/**
 * The replay has checked each signature against its own tree. So the same last signature means the
 * same entries. The host also writes `state.json`, which must not add unsigned entries to them.
 * @throws NodeError `fault` unless a recovery from this replay keeps exactly the shown entries.
 */
export function requireShown({ state, restoredState }: Replay, { last, rows }: ShownLedger): void {
  const kept = restoredState.signatures.at(-1) ?? restoredState.commitSeqno;
  const [key, shown] = rows.find(({ name }) => name === SIGNATURES_TABLE)?.writes[0] ?? [];
  const found = key && state.store.read("latest").get(SIGNATURES_TABLE, key);
  if (kept === last.seqno && shown !== undefined && found !== undefined && equalBytes(found, shown)) return;
  const what = `The files no longer hold the ledger up to ${formatTxId(last)} that the members were shown`;
  throw new NodeError("fault", `${what}. Find out who has changed them, and start the recovery again.`);
}

function rulesIn(reader: Reader): RecoveryLedger["rules"] {
  const mode = modeIn(reader);
  if (mode === undefined) throw new LedgerError("bad-table", "its service is not attested");
  const { format, measurements, hostData, minimumTcbs, remedies = [] } = policyIn(reader, mode.format);
  const firmware = Object.entries(minimumTcbs).map(([cpuid, tcb]) => ({ cpuid, tcb }));
  return { format, measurements, hostData, firmware, remedies, returns: mode.returns === true };
}
