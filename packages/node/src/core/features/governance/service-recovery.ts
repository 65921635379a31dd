/**
 * Continues a service with one of its nodes after a majority was lost for good
 * (docs/spec/consensus.md §12.3 and docs/spec/ledger.md §11.3). The service gets a new identity,
 * because the lost nodes may still run elsewhere, and nobody must mistake one service for the
 * other.
 */

import { endorseService, parseCertificate, pemDecode, pemEncode, spkiHash } from "@sealane/crypto";
import type { Store } from "@sealane/kv";
import type { LedgerSecret } from "@sealane/ledger";
import { lastTime } from "@sealane/ledger/append";
import type { WriteSet } from "@sealane/wire";
import { MARK_CHARS } from "@sealane/wire/internal";
import { FaultError } from "../../../base/errors.js";
import { restores, SINGLE } from "../../../base/tables.js";
import type { CoreConfig } from "../../config.js";
import type { JoinerCheck } from "../../feature.js";
import { ALWAYS } from "../../state/identity.js";
import { formerServices, nodeInfos, serviceInfo, serviceRotation } from "../../state/tables.js";
import { asRetired } from "../membership/node-records.js";
import { forgetAllBallots } from "./ballots.js";
import { writeOnlyNode } from "./genesis.js";
import { writeShares } from "./member-shares.js";
import { replaceServiceCertificate } from "./tables.js";

/**
 * The first transaction of a recovered service. It records the new identity and the previous one,
 * removes all nodes but this one, and contains the members' shares of the new ledger secret.
 * @param timeMs - The time that a new entry gets, unless the last entry has a later one.
 * @throws FaultError `nothing-to-recover`.
 */
export function recoveryOf(
  config: CoreConfig,
  store: Store,
  secrets: { readonly previous: LedgerSecret; readonly current: LedgerSecret },
  admit: JoinerCheck,
  timeMs: number,
): WriteSet {
  const { id, suite, service, start } = config;
  const tx = store.begin();
  const infos = tx.map(nodeInfos);
  for (const [other, info] of [...infos.entries()]) {
    if (other !== id) infos.put(other, { ...asRetired(info), retired_committed: true });
  }
  const isKnown = infos.has(id) || (start.type === "recover" && start.fromBackup === true);
  const former = tx.map(serviceInfo).get(SINGLE)?.cert;
  if (!isKnown || former === undefined) {
    throw new FaultError(
      "nothing-to-recover",
      "The signed entries of this node's ledger do not name this node. Recover the service from another node.",
    );
  }
  writeOnlyNode(tx, config, admit);
  replaceServiceCertificate(tx, service.certificate);
  forgetAllBallots(tx);
  tx.map(serviceRotation).delete(SINGLE);

  const der = pemDecode("CERTIFICATE", former);
  const formerId = spkiHash(suite, parseCertificate(suite, der).publicKey.spki);
  const earlier = tx.map(formerServices).size;
  // The lost nodes still have the former key, and the ledger shows this certificate to everyone.
  const endorsed = endorseService(suite, service, der, { pathLength: earlier, notForTls: true, ...ALWAYS });
  if (config.encryption !== undefined)
    writeShares(tx, suite, config.encryption.wrapping, secrets.current, secrets.previous);
  tx.map(formerServices).put(formerId, { until: store.lastSeqno, cert: pemEncode("CERTIFICATE", endorsed) });
  // Two restores of one backup have the same entries, but never the same key.
  const mark = spkiHash(suite, parseCertificate(suite, service.certificate).publicKey.spki).slice(0, MARK_CHARS);
  const from = lastTime(tx) ?? 0;
  tx.map(restores).put(store.lastSeqno, { mark, from, to: Math.max(from, Math.floor(timeMs)) });
  return tx.writeSet();
}
