/** Continues a service with one node under a new identity, from its ledger or from a backup. */
import { pemDecode } from "@sealane/crypto";
import { LedgerError, LedgerSecrets } from "@sealane/ledger";
import { restoreLedger } from "@sealane/ledger/backup";
import type { Replay } from "../../core/state/replay.js";
import { formerServices as formerIdentities } from "../../core/state/tables.js";
import { readBack } from "../directory/read-back.js";
import { NodeError } from "../shared/errors.js";
import { type ReadingKeys, readService, recoverService } from "../shared/keyring.js";
import { type Beginning, begin, type Site } from "./beginning.js";
import type { RestoreService } from "./options.js";
import { requireShown, type ShownLedger } from "./shown-ledger.js";

/**
 * The old identity stays in the directory until the core has accepted the verified ledger. Then the
 * node first writes `recovering` to `node.json`, and after that its new keys to the private file.
 * If it crashes between the two, the operator must recover it again. So it never runs with a key
 * that does not fit its certificate.
 * @param shown - The ledger for which members have given their shares. No other one is recovered.
 * @throws NodeError as `resume`. Also `fault` if the directory holds no signed entries.
 */
export async function recover(
  site: Site,
  before: ReadingKeys,
  fromBackup?: true,
  shown?: ShownLedger,
): Promise<Beginning> {
  const { settings, keys, dataDir, record, pages, signal } = site;
  const demands = shown && {
    snapshotDigests: shown.snapshotDigests,
    checkReplay: (replay: Replay) => requireShown(replay, shown),
  };
  const owner = { ...settings, keys, keyring: before, pages, signal, ...demands };
  const { replay, ...files } = await readBack(dataDir, owner, "recover");
  // A ledger that begins with a snapshot lacks the earlier certificates, but still counts them.
  const formerMin = shown && replay.state.store.read("latest").map(formerIdentities).size + 1;
  const keyring = recoverService(settings.suite, keys, before, record.apiHost, formerMin);
  const start = { type: "recover", replay, ...(fromBackup && { fromBackup }) } as const;
  const beginning = await begin(site, { ...files, keyring, start });
  try {
    signal.throwIfAborted();
    await record.noteTrusted(keyring, () => "recovering");
    await dataDir.keyFiles?.writeKeys(keys, keyring);
    return beginning;
  } catch (cause) {
    await files.ledger.close();
    throw cause;
  }
}

/**
 * Copies a ledger out of a backup, and recovers the service from it.
 * @throws NodeError `bad-backup`, and the errors of `recover`.
 */
export async function restore(site: Site, service: RestoreService, shown?: ShownLedger): Promise<Beginning> {
  const { settings, dataDir, signal } = site;
  const { backup, plan, ledgerSecrets } = service;
  const services = await restoreLedger(backup, dataDir.asBackup, plan, {
    suite: settings.suite,
    serviceCertificate: readService(settings.suite, service.serviceCertificate).certificate,
    earlierCertificate: service.earlierCertificate,
    secrets: new LedgerSecrets(ledgerSecrets),
    signal,
    replacesCopies: true,
  }).catch((cause: unknown) => {
    if (!(cause instanceof LedgerError)) throw cause;
    const code = cause.code === "committed" ? "data-dir-in-use" : "bad-backup";
    throw new NodeError(code, `${cause.message}.`, { cause });
  });
  await dataDir.makeWay();
  // No transaction of the restored service may have the id of one that was lost.
  const { last, backedUp } = plan;
  await dataDir.writeHardState({ view: backedUp.view, votedFor: undefined, commitSeqno: last.seqno });
  const formerServices = services.map((pem) => pemDecode("CERTIFICATE", pem));
  const certificate = formerServices.pop() ?? new Uint8Array();
  const secrets = ledgerSecrets.filter(({ from }) => from <= last.seqno);
  return recover(site, { service: { certificate }, formerServices, ledgerSecrets: secrets }, true, shown);
}
