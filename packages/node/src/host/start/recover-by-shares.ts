/**
 * Recovers an attested service. No file has its ledger secrets, so members give their shares.
 *
 * The host could offer a ledger of its own making, with shares for the real members. So the node
 * tells them whose ledger it has, and then checks that the secrets open a ledger of that service.
 * Nobody can make such a ledger for other secrets, and all that they open is genuine.
 */
import { pemDecode } from "@sealane/crypto";
import { LedgerError, type LedgerSecret, LedgerSecrets, verifyLedger } from "@sealane/ledger";
import { type BackupContents, type BackupPlace, restoreSource } from "@sealane/ledger/backup";
import { readRecovery } from "@sealane/ledger/recovery";
import type { NodeFile } from "../directory/node-files.js";
import { formerServicesIn } from "../directory/private-file.js";
import { NodeError } from "../shared/errors.js";
import { readService } from "../shared/keyring.js";
import type { Beginning, Site, Untrusted } from "./beginning.js";
import type { RestoreService } from "./options.js";
import { recover, restore } from "./recover.js";

/** Continues the ledger in the node's own directory. */
export function recoverByShares(site: Site, file: NodeFile): Promise<Untrusted> {
  const service = { certificate: pemDecode("CERTIFICATE", file.serviceCertificate) };
  // A node writes a new certificate before its ledger has it, in a recovery or a change of the key.
  const certificates = [file.serviceCertificate, ...[...(file.formerServices ?? [])].reverse()];
  return withShares(site, certificates, site.dataDir.asBackup, (ledgerSecrets) =>
    recover(site, { service, formerServices: formerServicesIn(file), ledgerSecrets }, true),
  );
}

/** Continues the ledger of a backup. */
export function restoreByShares(site: Site, service: RestoreService): Promise<Untrusted> {
  return withShares(site, [service.serviceCertificate], service.backup, (ledgerSecrets) =>
    restore(site, { ...service, ledgerSecrets }),
  );
}

/**
 * @param certificates - The ledger must belong to one of these services, PEM.
 * @throws NodeError `fault` if the ledger does not verify, or has no shares.
 */
async function withShares(
  site: Site,
  certificates: readonly string[],
  place: Pick<BackupPlace, "files">,
  then: (secrets: readonly LedgerSecret[]) => Promise<Beginning>,
): Promise<Untrusted> {
  const { settings, keys, desk, signal } = site;
  if (keys.attested === undefined) throw new RangeError("only an attested node can wait for shares");
  try {
    const contents = await restoreSource(place);
    const serviceCertificate = await ownerOf(site, contents, certificates);
    const records = await readRecovery(contents.ledger, settings.suite, contents.snapshots);
    const serviceId = readService(settings.suite, serviceCertificate).id;
    const trusted = desk
      .collect({ id: keys.id, quote: keys.attested.quote, serviceId, records }, signal)
      .then(async (secrets) => {
        await ownerOf(site, contents, [serviceCertificate], new LedgerSecrets(secrets));
        return then(secrets);
      });
    return { serviceCertificate, trusted };
  } catch (cause) {
    throw cause instanceof LedgerError ? cannotRecover(cause.message, cause) : cause;
  }
}

/** @returns the first certificate with which the ledger verifies. @throws NodeError `fault`. */
async function ownerOf(
  { settings: { suite } }: Site,
  { ledger, snapshots }: BackupContents,
  certificates: readonly string[],
  secrets?: LedgerSecrets,
): Promise<string> {
  let why: string | undefined;
  for (const serviceCertificate of certificates) {
    const result = await verifyLedger(ledger, { suite, snapshots, serviceCertificate, ...(secrets && { secrets }) });
    if (result.ok && result.lastSigned !== undefined) return serviceCertificate;
    why ??= result.ok ? "its ledger has no signature" : result.message;
  }
  throw cannotRecover(why ?? "");
}

function cannotRecover(why: string, cause?: unknown): NodeError {
  const message = `The service cannot be recovered from these files: ${why}. Use another node, or a backup.`;
  return new NodeError("fault", message, { cause });
}
