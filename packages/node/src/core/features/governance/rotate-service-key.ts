/**
 * Gives a running service a new key (docs/spec/node.md §2.6). The host of a removed node still has
 * the old one, and can endorse nodes with it. The same transaction brings a new ledger secret,
 * because that host has the old one too.
 */

import { CryptoError, type CryptoSuite, endorseService, pemEncode } from "@sealane/crypto";
import type { Transaction } from "@sealane/kv";
import { base64, type NodeId, parseNodeId, type Seqno } from "@sealane/wire";
import { conflict, overloaded } from "../../../base/errors.js";
import { SINGLE } from "../../../base/tables.js";
import type { ServiceKeys } from "../../state/identity.js";
import { ALWAYS, newServiceKeys } from "../../state/identity.js";
import { endorsedCertificates, formerServices, nodeInfos, serviceRotation } from "../../state/tables.js";
import { renewCertificate } from "../membership/node-records.js";
import { forgetAllBallots } from "./ballots.js";
import { prepareNewSecret, type SecretsState } from "./rotate-ledger-secret.js";
import { replaceServiceCertificate } from "./tables.js";

export interface ServiceState {
  readonly service: ServiceKeys;
  readonly secrets: SecretsState;
  /** The last entry of the log. */
  readonly lastSeqno: Seqno;
}

/**
 * @param current - The id of the service that the ballot wants to replace.
 * @returns a function that writes the new identity.
 * @throws RequestError `conflict` when the key cannot be changed; `overloaded` when it can be
 * changed later.
 */
export function prepareNewServiceKey(
  tx: Transaction,
  suite: CryptoSuite,
  state: ServiceState,
  current: string,
): () => void {
  if (current !== state.service.id)
    throw conflict("This ballot names another service. Sign one with the current service.pem.");
  const rotateSecret = prepareNewSecret(tx, suite, state.secrets);
  const isJoining = [...tx.map(nodeInfos).entries()].some(([, { status, joined }]) => status === "Trusted" && !joined);
  // Such a node still needs the keys from its answer, and they must fit its certificate.
  if (isJoining) throw overloaded("A trusted node has not taken part yet. Wait until it has, or remove it.");
  return () => {
    rotateSecret();
    rotateServiceKey(tx, suite, state);
  };
}

function rotateServiceKey(
  tx: Transaction,
  suite: CryptoSuite,
  { service: old, secrets, lastSeqno }: ServiceState,
): void {
  const former = tx.map(formerServices).size + 1;
  const service = newServiceKeys(suite, { curve: old.keyPair.publicKey.curve, former });
  const infos = tx.map(nodeInfos);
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
      certificates: Object.fromEntries(nodes.map((id) => [id, tx.map(endorsedCertificates).get(id) ?? ""])),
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
  replaceServiceCertificate(tx, service.certificate);
  forgetAllBallots(tx);
}

/** All trusted nodes. A spare may have to count at any time, so it needs the new key too. */
function nodesIn(tx: Transaction): readonly NodeId[] {
  const infos = [...tx.map(nodeInfos).entries()];
  return infos.flatMap(([id, { status }]) => (status === "Trusted" ? [parseNodeId(id)] : []));
}
