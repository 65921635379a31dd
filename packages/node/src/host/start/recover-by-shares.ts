/**
 * Recovers an attested service. No file has its ledger secrets, so members give their shares.
 *
 * The host could offer a ledger of its own making, or an older one. So the node verifies the
 * ledger, and shows the members whose it is and what it says. It then checks that the secrets open
 * a ledger of that service, and recovers only the one that it has shown.
 */
import { pemDecode } from "@sealane/crypto";
import { LedgerError, type LedgerSecret, LedgerSecrets, verifyLedger } from "@sealane/ledger";
import { type BackupContents, type BackupPlace, restoreSource } from "@sealane/ledger/backup";
import type { TxId } from "@sealane/wire";
import type { NodeFile } from "../directory/node-files.js";
import { NodeError } from "../shared/errors.js";
import { readService } from "../shared/keyring.js";
import type { Beginning, Site, Untrusted } from "./beginning.js";
import type { RestoreService } from "./options.js";
import { recover, restore } from "./recover.js";
import { type ShownLedger, showLedger } from "./shown-ledger.js";

interface Offer {
  /** The ledger must belong to one of these services, PEM. */
  readonly certificates: readonly string[];
  readonly place: Pick<BackupPlace, "files">;
  readonly until?: TxId;
}

/** Continues the ledger in the node's own directory. */
export function recoverByShares(site: Site, file: NodeFile): Promise<Untrusted> {
  // A node writes a new certificate before its ledger has it, in a recovery or a change of the key.
  // These are the host's word. They only say which service to name, and each member checks that.
  const certificates = [file.serviceCertificate, ...[...(file.formerServices ?? [])].reverse()];
  return withShares(site, { certificates, place: site.dataDir.asBackup }, (ledgerSecrets, shown) => {
    const formerServices = shown.serviceCertificates.map((pem) => pemDecode("CERTIFICATE", pem));
    const certificate = formerServices.pop() ?? new Uint8Array();
    return recover(site, { service: { certificate }, formerServices, ledgerSecrets }, true, shown);
  });
}

/** Continues the ledger of a backup. */
export function restoreByShares(site: Site, service: RestoreService): Promise<Untrusted> {
  const offer = { certificates: [service.serviceCertificate], place: service.backup, until: service.plan.last };
  return withShares(site, offer, (ledgerSecrets, shown) => {
    const plan = { ...service.plan, backedUp: shown.lastSigned };
    return restore(site, { ...service, plan, ledgerSecrets }, shown);
  });
}

/** @throws NodeError `fault` if the ledger does not verify, or has no shares. */
async function withShares(
  site: Site,
  offer: Offer,
  then: (secrets: readonly LedgerSecret[], shown: ShownLedger) => Promise<Beginning>,
): Promise<Untrusted> {
  const { settings, keys, desk, signal } = site;
  const { suite } = settings;
  if (keys.attested === undefined) throw new RangeError("only an attested node can wait for shares");
  try {
    const contents = await restoreSource(offer.place);
    const shown = await firstThatVerifies(site, contents, offer);
    const { serviceCertificate } = shown;
    const serviceId = readService(suite, serviceCertificate).id;
    const trusted = desk
      .collect({ id: keys.id, quote: keys.attested.quote, serviceId, ledger: shown }, signal)
      .then(async (secrets) => {
        const { ledger, snapshots } = contents;
        const options = { suite, snapshots, serviceCertificate, secrets: new LedgerSecrets(secrets) };
        const result = await verifyLedger(ledger, options);
        if (!result.ok) throw cannotRecover(result.message);
        return then(secrets, shown);
      });
    return { serviceCertificate, trusted };
  } catch (cause) {
    throw cause instanceof LedgerError ? cannotRecover(cause.message, cause) : cause;
  }
}

/** @throws LedgerError with the reason for which the first certificate has failed. */
async function firstThatVerifies(
  { settings }: Site,
  contents: BackupContents,
  { certificates, until }: Offer,
): Promise<ShownLedger> {
  let first: LedgerError | undefined;
  for (const certificate of certificates) {
    try {
      return await showLedger(settings.suite, contents, certificate, until);
    } catch (error) {
      if (!(error instanceof LedgerError)) throw error;
      first ??= error;
    }
  }
  throw first ?? new RangeError("a recovery needs a service certificate");
}

function cannotRecover(why: string, cause?: unknown): NodeError {
  const message = `The service cannot be recovered from these files: ${why}. Use another node, or a backup.`;
  return new NodeError("fault", message, { cause });
}
