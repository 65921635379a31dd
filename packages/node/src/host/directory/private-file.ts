/** Turns the keys of a node into the content of `node.private.json`, and back. */
import { type CryptoSuite, type KeyWrapping, pemDecode, pemEncode } from "@sealane/crypto";
import { base64 } from "@sealane/wire";
import { nodeIdOf, serviceKeys } from "../../core/state/identity.js";
import type { KeptSecret } from "../../core/state/known-secrets.js";
import { decodeSecret, type Keyring, type NodeKeys, privatePem } from "../shared/keyring.js";
import type { NodeFile, PrivateFile } from "./node-files.js";

export function privateFile(suite: CryptoSuite, node: NodeKeys, keyring?: Keyring): PrivateFile {
  return {
    version: 1,
    nodeKey: privatePem(suite, node.keyPair),
    encryptionKey: pemEncode("PRIVATE KEY", node.encryption.privateKey),
    encryptionPublicKey: node.encryption.publicKey,
    ...(keyring && {
      serviceKey: privatePem(suite, keyring.service.keyPair),
      ledgerSecrets: encodeSecrets(keyring.ledgerSecrets),
    }),
  };
}

export function encodeSecrets(secrets: readonly KeptSecret[]): NonNullable<PrivateFile["ledgerSecrets"]> {
  return secrets.map(({ key, ...secret }) => ({ ...secret, key: base64(key) }));
}

/** @returns no keyring if the node was not trusted yet when it stopped. */
export function readKeys(
  suite: CryptoSuite,
  wrapping: KeyWrapping,
  file: PrivateFile,
  known: Pick<NodeFile, "serviceCertificate" | "certificate" | "introduction" | "formerServices" | "nodes">,
): { readonly node: NodeKeys; readonly keyring: Keyring | undefined } {
  const keyPair = suite.importPrivateKey(pemDecode("PRIVATE KEY", file.nodeKey));
  const encryption = {
    wrapping,
    publicKey: file.encryptionPublicKey,
    privateKey: pemDecode("PRIVATE KEY", file.encryptionKey),
  };
  const node = { id: nodeIdOf(suite, keyPair.publicKey), keyPair, encryption };
  const { serviceKey, ledgerSecrets } = file;
  if (serviceKey === undefined || ledgerSecrets === undefined || known.certificate === undefined) {
    return { node, keyring: undefined };
  }
  const service = suite.importPrivateKey(pemDecode("PRIVATE KEY", serviceKey));
  return {
    node,
    keyring: {
      service: serviceKeys(suite, service, pemDecode("CERTIFICATE", known.serviceCertificate)),
      certificate: pemDecode("CERTIFICATE", known.certificate),
      ledgerSecrets: ledgerSecrets.map(decodeSecret),
      nodes: known.nodes,
      ...(known.introduction !== undefined && { introduction: pemDecode("CERTIFICATE", known.introduction) }),
      formerServices: formerServicesIn(known),
    },
  };
}

/** DER, oldest first. */
export function formerServicesIn({ formerServices = [] }: Pick<NodeFile, "formerServices">): Uint8Array[] {
  return formerServices.map((pem) => pemDecode("CERTIFICATE", pem));
}
