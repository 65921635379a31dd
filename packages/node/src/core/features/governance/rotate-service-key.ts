/**
 * Gives a running service a new key (docs/spec/node.md §2.6). The host of a removed node still has
 * the old one, and can endorse nodes with it. The same transaction brings a new ledger secret,
 * because that host has the old one too.
 */
import { CryptoError, endorseService, pemEncode } from "@sealane/crypto";
import type { Transaction } from "@sealane/kv";
import { base64, NodeId, type Seqno } from "@sealane/wire";
import { conflict, overloaded } from "../../../base/errors.js";
import { ALWAYS, newServiceKeys } from "../../state/identity.js";
import {
  endorsedCertificates,
  formerServices,
  nodeInfos,
  SINGLE,
  serviceInfo,
  serviceRotation,
  snapshotEvidences,
} from "../../state/tables.js";
import { type Endorser, renewCertificate } from "../membership/node-records.js";
import { forgetAllBallots } from "./ballots.js";
import { assertMayRotate, rotateLedgerSecret, type SecretsState } from "./rotate-ledger-secret.js";

/**
 * @param current - The id of the service that the ballot wants to replace.
 * @throws RequestError `conflict` when the key cannot be changed; `overloaded` when it can be
 * changed later.
 */
export function assertMayRotateService(
  tx: Transaction,
  current: string,
  { service, secrets }: { readonly service: Endorser["service"]; readonly secrets: SecretsState },
): void {
  if (current !== service.id)
    throw conflict("This ballot names another service. Sign one with the current service.pem.");
  assertMayRotate(tx, secrets.current.from, secrets);
  const isJoining = [...tx.map(nodeInfos).entries()].some(([, { status, joined }]) => status === "Trusted" && !joined);
  // Such a node still needs the keys from its answer, and they must fit its certificate.
  if (isJoining) throw overloaded("A trusted node has not taken part yet. Wait until it has, or remove it.");
}

/**
 * Writes the new identity. Call `assertMayRotateService` first.
 * @param lastSeqno - The last entry under the old identity.
 */
export function rotateServiceKey(
  tx: Transaction,
  { suite, service: old, secrets, lastSeqno }: Endorser & { readonly secrets: SecretsState; readonly lastSeqno: Seqno },
): void {
  rotateLedgerSecret(tx, suite, secrets);
  const former = tx.map(formerServices).size + 1;
  const service = newServiceKeys(suite, { curve: old.keyPair.publicKey.curve, former });
  const [infos, certificates] = [tx.map(nodeInfos), tx.map(endorsedCertificates)];
  const key = suite.exportPrivateKey(service.keyPair.privateKey);
  try {
    const nodes = nodesIn(tx);
    const wrapped = nodes.map((id) => {
      const encrypted = secrets.wrapping?.wrap(infos.get(id)?.encryption_pub_key ?? "", key);
      return [id, base64(encrypted ?? new Uint8Array(0))] as const;
    });
    tx.map(serviceRotation).put(SINGLE, {
      previous: pemEncode("CERTIFICATE", old.certificate),
      introduction: pemEncode(
        "CERTIFICATE",
        endorseService(suite, old, service.certificate, { pathLength: 0, ...ALWAYS }),
      ),
      keys: Object.fromEntries(wrapped),
      certificates: Object.fromEntries(nodes.map((id) => [id, certificates.get(id) ?? ""])),
    });
    for (const id of nodes) {
      const info = infos.get(id);
      if (info !== undefined) renewCertificate(tx, id, info, { suite, service });
    }
  } catch (cause) {
    if (!(cause instanceof CryptoError)) throw cause;
    throw conflict("The service key cannot be changed, because a node has an invalid encryption key.");
  } finally {
    suite.wipe(key);
  }
  tx.map(formerServices).put(old.id, { until: lastSeqno });
  tx.map(serviceInfo).put(SINGLE, { cert: pemEncode("CERTIFICATE", service.certificate), status: "Open" });
  // Without this record, a new snapshot is soon due. The new identity will prove it.
  tx.map(snapshotEvidences).delete(SINGLE);
  forgetAllBallots(tx);
}

/** All trusted nodes. A spare may have to count at any time, so it needs the new key too. */
function nodesIn(tx: Transaction): readonly NodeId[] {
  const infos = [...tx.map(nodeInfos).entries()];
  return infos.flatMap(([id, { status }]) => (status === "Trusted" ? [NodeId.parse(id)] : []));
}
