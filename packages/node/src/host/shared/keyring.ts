/** The keys and certificates that make a process a node of a service. */

import {
  type CryptoSuite,
  type Curve,
  createSelfSigned,
  type KeyPair,
  type KeyWrapping,
  parseCertificate,
  pemDecode,
  pemEncode,
  spkiHash,
  verifyEndorsement,
} from "@sealane/crypto";
import { readServiceCertificate } from "@sealane/crypto/files";
import { InputError } from "@sealane/crypto/input";
import { decodeEntry, LedgerError, LedgerSecrets } from "@sealane/ledger";
import { fromBase64, type NodeId, seqno, type View } from "@sealane/wire";
import type { JoinedNetwork, NetworkNode } from "@sealane/wire/api";
import { unlessThrown } from "../../base/errors.js";
import type { CertificateOutput } from "../../core/log/log-output.js";
import type { Attested } from "../../core/state/config.js";
import {
  ALWAYS,
  endorseNode,
  newServiceKeys,
  nodeCurves,
  nodeIdOf,
  type ServiceKeys,
  serviceKeys,
} from "../../core/state/identity.js";
import type { EncryptionKey, KeptSecret } from "../../core/state/known-secrets.js";
import { LEDGER_SECRET_BYTES } from "../../core/state/known-secrets.js";
import { NodeError } from "./errors.js";

export interface NodeKeys {
  readonly id: NodeId;
  readonly keyPair: KeyPair;
  readonly encryption: EncryptionKey;
  /** Given if the node is attested. Its keys never reach a file then. */
  readonly attested?: Attested;
}

/** A certificate and its key, as a server or client uses them in TLS. Both are PEM. */
export interface TlsIdentity {
  readonly certificate: string;
  readonly privateKey: string;
}

/** What a service gives to a node that it trusts. */
export interface Keyring {
  readonly service: ServiceKeys;
  /** This node's certificate, endorsed by the service, DER. */
  readonly certificate: Uint8Array;
  readonly ledgerSecrets: readonly KeptSecret[];
  /**
   * The nodes of the service, as this node last knew them. A node that is always alone has none.
   */
  readonly nodes: readonly NetworkNode[];
  /** The view of the service when this node joined. */
  readonly view?: View;
  /** Former certificates of the service, DER. Oldest first. */
  readonly formerServices?: readonly Uint8Array[];
  /**
   * The service certificate, signed with the previous service key, DER. Missing if that key never
   * changed.
   */
  readonly introduction?: Uint8Array;
  /** The certificate of that previous key, DER. No file keeps it, because the ledger has it. */
  readonly introducer?: Uint8Array | undefined;
}

/** Reads the certificate of a service. @throws NodeError `wrong-service` for anything else. */
export function readService(suite: CryptoSuite, pem: string): { id: string; certificate: string; curve: Curve } {
  try {
    const certificate = readServiceCertificate(pem);
    const { spki, curve } = parseCertificate(suite, pemDecode("CERTIFICATE", certificate)).publicKey;
    return { id: spkiHash(suite, spki), certificate, curve };
  } catch (cause) {
    const reason = cause instanceof InputError ? cause.message : "its key is damaged";
    throw new NodeError("wrong-service", `The service certificate is invalid: ${reason}.`, { cause });
  }
}

/** @param curve - The curve of the service that the node is for. */
export function newNodeKeys(suite: CryptoSuite, wrapping: KeyWrapping, curve: Curve): NodeKeys {
  const keyPair = suite.generateKeyPair(curve);
  const encryption = { wrapping, ...wrapping.generateKeyPair() };
  return { id: nodeIdOf(suite, keyPair.publicKey), keyPair, encryption };
}

/** Makes the keys of a new service, on the same curve as the key of its first node. */
export function foundService(suite: CryptoSuite, node: NodeKeys, apiHost: string): Keyring {
  const publicKey = node.keyPair.publicKey;
  const service = newServiceKeys(suite, { curve: publicKey.curve });
  return {
    service,
    certificate: endorseNode(suite, service, { id: node.id, publicKey, hosts: [apiHost] }),
    ledgerSecrets: [{ from: seqno(1), key: suite.randomBytes(LEDGER_SECRET_BYTES) }],
    nodes: [],
  };
}

/** What a node needs to read the ledger of its service, without the service key. */
export interface ReadingKeys extends Pick<Keyring, "ledgerSecrets" | "formerServices"> {
  readonly service: Pick<ServiceKeys, "certificate">;
}

/**
 * Makes a new identity for a service that continues with this node alone.
 * @param formerMin - The service has had at least this many identities.
 */
export function recoverService(
  suite: CryptoSuite,
  node: NodeKeys,
  before: ReadingKeys,
  apiHost: string,
  formerMin = 0,
): Keyring {
  const formerServices = [...(before.formerServices ?? []), before.service.certificate];
  const { curve } = parseCertificate(suite, before.service.certificate).publicKey;
  const service = newServiceKeys(suite, { curve, former: Math.max(formerServices.length, formerMin) });
  const publicKey = node.keyPair.publicKey;
  const certificate = endorseNode(suite, service, { id: node.id, publicKey, hosts: [apiHost] });
  return { service, certificate, ledgerSecrets: before.ledgerSecrets, nodes: [], formerServices };
}

/**
 * Checks what the service sent to a new node: the keys must fit the pinned certificate and this
 * node's own key.
 * @param pinned - The service certificate, DER.
 * @throws NodeError `wrong-service`.
 */
export function acceptKeyring(suite: CryptoSuite, node: NodeKeys, pinned: Uint8Array, network: JoinedNetwork): Keyring {
  try {
    const service = suite.importPrivateKey(pemDecode("PRIVATE KEY", network.servicePrivateKey));
    const certificate = pemDecode("CERTIFICATE", network.endorsedCertificate);
    // The ledger decides who may act, so a wrong clock shuts no node out.
    const options = { curves: nodeCurves(service.publicKey.curve), ignoresTime: true };
    const endorsed = verifyEndorsement(suite, certificate, pinned, options);
    if (!suite.equal(endorsed.publicKey.spki, node.keyPair.publicKey.spki))
      throw new Error("another node's certificate");
    const keys = serviceKeys(suite, service, pinned);
    const own = endorseNode(suite, keys, { id: node.id, publicKey: node.keyPair.publicKey, hosts: [] });
    // This throws unless the private key belongs to the pinned certificate.
    verifyEndorsement(suite, own, pinned, options);
    const { nodes, view } = network;
    const ledgerSecrets = network.ledgerSecrets.map(decodeSecret);
    return { service: keys, certificate, ledgerSecrets, nodes, ...(view === undefined ? {} : { view }) };
  } catch {
    // The error has no `cause`, because that could quote a key.
    throw new NodeError("wrong-service", "The service sent keys that do not fit its certificate. Nothing was kept.");
  }
}

/**
 * What the node shows to clients.
 * @param chain - Its certificate, DER, and then those of the service.
 */
export function tlsIdentity(suite: CryptoSuite, node: NodeKeys, ...chain: readonly Uint8Array[]): TlsIdentity {
  const certificate = chain.map((der) => pemEncode("CERTIFICATE", der)).join("");
  return { certificate, privateKey: privatePem(suite, node.keyPair) };
}

/**
 * Follows new certificates of the node and of the service. `service.keyPair` stays the key that the
 * node was given, because the ledger has later ones.
 */
export function renewedKeyring(
  suite: CryptoSuite,
  { introduction: _, introducer: __, ...before }: Keyring,
  { certificate, serviceCertificate, introduction, introducer }: Omit<CertificateOutput, "type">,
): Keyring {
  const { service, formerServices = [] } = before;
  const isNewService = !suite.equal(service.certificate, serviceCertificate);
  return {
    ...before,
    certificate,
    service: { ...service, certificate: serviceCertificate },
    formerServices: isNewService ? [...formerServices, service.certificate] : formerServices,
    ...(introduction === undefined ? {} : { introduction, introducer }),
  };
}

/** What the node shows to a service that it asks to join: a self-signed certificate. */
export function joinerIdentity(suite: CryptoSuite, node: NodeKeys, apiHost: string): TlsIdentity {
  const own = createSelfSigned(suite, node.keyPair, { name: node.id, hosts: [apiHost], ...ALWAYS });
  return tlsIdentity(suite, node, own);
}

export function privatePem(suite: CryptoSuite, { privateKey }: KeyPair): string {
  return pemEncode("PRIVATE KEY", suite.exportPrivateKey(privateKey));
}

export function decodeSecret({ key, ...secret }: Omit<KeptSecret, "key"> & { readonly key: string }): KeptSecret {
  return { ...secret, key: fromBase64(key) };
}

/** What verifies and opens a snapshot of this service, also one from before a recovery. */
export function snapshotKeysOf({ service, formerServices = [], ledgerSecrets }: ReadingKeys): {
  readonly secrets: LedgerSecrets;
  readonly serviceCertificates: string[];
} {
  const serviceCertificates = [service.certificate, ...formerServices].map((der) => pemEncode("CERTIFICATE", der));
  return { secrets: new LedgerSecrets(ledgerSecrets), serviceCertificates };
}

/** @returns a function that says whether bytes are an entry with this seqno, and decrypt. */
export function opensWith(
  suite: CryptoSuite,
  { ledgerSecrets }: ReadingKeys,
): (bytes: Uint8Array, at: number) => boolean {
  const secrets = new LedgerSecrets(ledgerSecrets);
  return (bytes, at) => unlessThrown(LedgerError, () => decodeEntry(suite, secrets, bytes))?.seqno === at;
}
