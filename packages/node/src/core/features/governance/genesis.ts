/** The first transaction of a service, written by the node that founds it. */
import { pemEncode } from "@sealane/crypto";
import type { Store } from "@sealane/kv";
import { base64, type WriteSet } from "@sealane/wire";
import type { CoreConfig } from "../../config.js";
import { formatsIn, THIS_RELEASE } from "../../state/formats.js";
import type { ShareHolding } from "../../state/identity.js";
import {
  configuration,
  endorsedCertificates,
  memberCertificates,
  type NodeInfo,
  nodeInfos,
  SINGLE,
  serviceFormats,
  serviceInfo,
} from "../../state/tables.js";
import { asEvidence } from "../attestation/joiner-quotes.js";
import { writeFirstRules } from "../attestation/rules.js";
import { writeFirstShares } from "./member-shares.js";

/**
 * Records the service, its members, and this node as its only node.
 * @param store - Empty.
 * @throws RangeError when the members' threshold cannot be met.
 * @throws CryptoError when a member's encryption key is invalid.
 */
export function genesisOf(
  config: Pick<
    CoreConfig,
    | "suite"
    | "id"
    | "keyPair"
    | "certificate"
    | "service"
    | "nodeAddress"
    | "apiAddress"
    | "encryption"
    | "ledgerSecrets"
    | "release"
    | "attested"
  >,
  holding: ShareHolding,
  store: Store,
): WriteSet {
  const { id, encryption, release = THIS_RELEASE } = config;
  const tx = store.begin();
  tx.map(nodeInfos).put(id, onlyNode(config));
  tx.map(endorsedCertificates).put(id, pemEncode("CERTIFICATE", config.certificate));
  tx.map(serviceInfo).put(SINGLE, { cert: pemEncode("CERTIFICATE", config.service.certificate), status: "Open" });
  for (const member of holding.members) tx.map(memberCertificates).put(member.id, member.certificate);
  tx.map(configuration).put(SINGLE, { nodes: [id] });
  if (release.formats > formatsIn(tx)) {
    tx.map(serviceFormats).put(SINGLE, { formats: release.formats, release: release.name });
  }
  if (config.attested !== undefined) writeFirstRules(tx, config.attested.claims);
  const [first] = config.ledgerSecrets;
  if (encryption !== undefined && first !== undefined) {
    writeFirstShares(tx, config.suite, encryption.wrapping, first, holding);
  }
  return tx.writeSet();
}

/** The record of this node when the service has no other. */
export function onlyNode({
  keyPair,
  encryption,
  nodeAddress,
  apiAddress,
  attested,
}: Pick<CoreConfig, "keyPair" | "encryption" | "nodeAddress" | "apiAddress" | "attested">): NodeInfo {
  return {
    status: "Trusted",
    public_key: base64(keyPair.publicKey.spki),
    node_address: nodeAddress,
    api_address: apiAddress,
    ...(encryption === undefined ? {} : { encryption_pub_key: encryption.publicKey }),
    joined: true,
    ...(attested && asEvidence(attested)),
  };
}
