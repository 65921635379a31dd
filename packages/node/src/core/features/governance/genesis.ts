/** The first transaction of a service, written by the node that founds it. */

import { pemEncode } from "@sealane/crypto";
import type { Store, Transaction } from "@sealane/kv";
import { base64, type WriteSet } from "@sealane/wire";
import { formatsIn, SINGLE, serviceFormats } from "../../../base/tables.js";
import type { JoinerCheck } from "../../feature.js";
import type { LogConfig } from "../../state/config.js";
import { THIS_RELEASE } from "../../state/formats.js";
import type { ShareHolding } from "../../state/identity.js";
import { configuration, endorsedCertificates, memberCertificates, nodeInfos, serviceInfo } from "../../state/tables.js";
import { writeFirstShares } from "./member-shares.js";

/**
 * Records the service, its members, and this node as its only node.
 * @param store - Empty.
 * @throws RangeError when the members' threshold cannot be met.
 * @throws CryptoError when a member's encryption key is invalid.
 */
export function genesisOf(config: LogConfig, holding: ShareHolding, store: Store, admit: JoinerCheck): WriteSet {
  const { encryption, release = THIS_RELEASE } = config;
  const tx = store.begin();
  writeOnlyNode(tx, config, admit);
  tx.map(serviceInfo).put(SINGLE, { cert: pemEncode("CERTIFICATE", config.service.certificate), status: "Open" });
  for (const member of holding.members) tx.map(memberCertificates).put(member.id, member.certificate);
  if (release.formats > formatsIn(tx)) {
    tx.map(serviceFormats).put(SINGLE, { formats: release.formats, release: release.name });
  }
  const [first] = config.ledgerSecrets;
  if (encryption !== undefined && first !== undefined) {
    writeFirstShares(tx, config.suite, encryption.wrapping, first, holding);
  }
  return tx.writeSet();
}

/** Records this node as the only one of its service. */
export function writeOnlyNode(tx: Transaction, config: LogConfig, admit: JoinerCheck): void {
  const { id, keyPair, certificate, encryption, nodeAddress, apiAddress } = config;
  tx.map(nodeInfos).put(id, {
    status: "Trusted",
    public_key: base64(keyPair.publicKey.spki),
    node_address: nodeAddress,
    api_address: apiAddress,
    ...(encryption === undefined ? {} : { encryption_pub_key: encryption.publicKey }),
    joined: true,
    ...admit.checkFirst(tx),
  });
  tx.map(endorsedCertificates).put(id, pemEncode("CERTIFICATE", certificate));
  tx.map(configuration).put(SINGLE, { nodes: [id] });
}
