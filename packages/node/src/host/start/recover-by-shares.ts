/** Recovers an attested service. No file has its ledger secrets, so members give their shares. */
import { pemDecode } from "@sealane/crypto";
import { LedgerError, type LedgerSecret } from "@sealane/ledger";
import { type BackupPlace, restoreSource } from "@sealane/ledger/backup";
import { backupDirectory } from "@sealane/ledger/files";
import { readRecovery } from "@sealane/ledger/recovery";
import type { NodeFile } from "../directory/node-files.js";
import { formerServicesIn } from "../directory/private-file.js";
import { NodeError } from "../shared/errors.js";
import type { Beginning, Site, Untrusted } from "./beginning.js";
import type { RestoreService } from "./options.js";
import { recover, restore } from "./recover.js";

/** Continues the ledger in the node's own directory. */
export function recoverByShares(site: Site, file: NodeFile): Promise<Untrusted> {
  const service = { certificate: pemDecode("CERTIFICATE", file.serviceCertificate) };
  return withShares(site, file.serviceCertificate, backupDirectory(site.dataDir.path), (ledgerSecrets) =>
    recover(site, { service, formerServices: formerServicesIn(file), ledgerSecrets }, true),
  );
}

/** Continues the ledger of a backup. */
export function restoreByShares(site: Site, service: RestoreService): Promise<Untrusted> {
  return withShares(site, service.serviceCertificate, service.backup, (ledgerSecrets) =>
    restore(site, { ...service, ledgerSecrets }),
  );
}

/** @throws NodeError `fault` if the ledger has no shares. */
async function withShares(
  { settings, keys, desk, signal }: Site,
  serviceCertificate: string,
  place: Pick<BackupPlace, "files">,
  then: (secrets: readonly LedgerSecret[]) => Promise<Beginning>,
): Promise<Untrusted> {
  if (keys.attested === undefined) throw new RangeError("only an attested node can wait for shares");
  const records = await restoreSource(place)
    .then(({ ledger, snapshots }) => readRecovery(ledger, settings.suite, snapshots))
    .catch((cause: unknown) => {
      if (!(cause instanceof LedgerError)) throw cause;
      throw new NodeError("fault", `The service cannot be recovered here: ${cause.message}.`, { cause });
    });
  const secrets = desk.collect({ id: keys.id, quote: keys.attested.quote, records }, signal);
  return { serviceCertificate, trusted: secrets.then(then) };
}
