/** The service's records of its nodes, and how transactions change them. */

import { type CryptoSuite, parseCertificate, pemDecode, pemEncode } from "@sealane/crypto";
import type { Reader, Transaction } from "@sealane/kv";
import { fromBase64, type NodeId } from "@sealane/wire";
import type { NetworkNode, NodeAddresses } from "@sealane/wire/api";
import { conflict, RequestError } from "../../../base/errors.js";
import { formatsIn, SINGLE } from "../../../base/tables.js";
import type { JoinerCheck } from "../../feature.js";
import { FORMATS_WITH_LEARNERS } from "../../state/formats.js";
import { endorseNode, type ServiceKeys } from "../../state/identity.js";
import type { RecordedNode } from "../../state/tables.js";
import {
  configuration,
  endorsedCertificates,
  isTakingPart,
  type NodeInfo,
  networkNodes,
  nodeInfos,
  participationOf,
  votersIn,
} from "../../state/tables.js";
import { leaveConfiguration } from "./spares.js";

/**
 * Checks whether a node may ask to join. This writes nothing, because the first ballot for a node
 * creates its record.
 * @param nodes - What `networkNodes` returns, which takes time to make.
 * @throws RequestError `conflict` when this id was removed, or another node uses the same address.
 */
export function assertMayAsk(
  reader: Reader,
  id: NodeId,
  addresses: NodeAddresses,
  admit: JoinerCheck,
  nodes: readonly NetworkNode[] = networkNodes(reader, reader),
): void {
  const status = reader.map(nodeInfos).get(id)?.status;
  if (status === "Retired") {
    throw conflict(
      "This node was removed from the service for good. Join again with a new directory, which gets a new key.",
    );
  }
  // A trusted node waits only until the entry that trusts it is signed.
  if (status === "Trusted") return;
  const mayReturn = admit.allowsReturn(reader);
  assertIsFree(mayReturn ? nodes.filter((node) => !hasAddresses(node, addresses)) : nodes, id, addresses);
}

/** @returns the trusted node whose place a new node wants to take. */
export function predecessorOf(
  reader: Reader,
  id: NodeId,
  addresses: NodeAddresses,
): { readonly id: NodeId; readonly info: NodeInfo } | undefined {
  const trusted = networkNodes(reader, reader).filter((node) => node.status === "trusted" && node.id !== id);
  const old = trusted.find((node) => hasAddresses(node, addresses));
  const info = old && reader.map(nodeInfos).get(old.id);
  return old && info && { id: old.id, info };
}

export function hasAddresses(node: NodeAddresses, { nodeAddress, apiAddress }: NodeAddresses): boolean {
  return node.nodeAddress === nodeAddress && node.apiAddress === apiAddress;
}

/**
 * Records new addresses of a node. The node may do this without a vote, because an address grants
 * no rights. Its certificate does not change, because members have voted for the host in it.
 * @throws RequestError `forbidden` when the node is not trusted; `conflict` when another node uses
 * the same address.
 */
export function recordAddresses(tx: Transaction, id: NodeId, addresses: NodeAddresses): void {
  const info = tx.map(nodeInfos).get(id);
  if (info?.status !== "Trusted") {
    throw new RequestError(
      "forbidden",
      "Only a trusted node can change its addresses. Send this request with a client certificate for its key.",
    );
  }
  const { nodeAddress, apiAddress } = addresses;
  if (info.node_address === nodeAddress && info.api_address === apiAddress) return;
  assertIsFree(networkNodes(tx, tx), id, addresses);
  tx.map(nodeInfos).put(id, { ...info, node_address: nodeAddress, api_address: apiAddress });
}

/**
 * @throws RequestError `conflict` when another node that takes part uses one of these addresses.
 */
function assertIsFree(nodes: readonly NetworkNode[], id: NodeId, { nodeAddress, apiAddress }: NodeAddresses): void {
  for (const other of nodes) {
    if (other.id === id || !isTakingPart(other)) continue;
    const taken = [nodeAddress, apiAddress].find((own) => own === other.nodeAddress || own === other.apiAddress);
    if (taken === undefined) continue;
    throw conflict(
      `Another node of this service uses ${taken}. Publish this node elsewhere. If the other one is gone for good, remove it first with "sealane remove".`,
    );
  }
}

/** Signs the certificates of nodes. */
export interface Endorser {
  readonly suite: CryptoSuite;
  readonly service: ServiceKeys;
}

/** Writes a new certificate for a node. @param hosts - Members have signed for these. */
export function endorseFor(
  tx: Transaction,
  id: NodeId,
  info: NodeInfo,
  hosts: readonly string[],
  { suite, service }: Endorser,
): void {
  const publicKey = suite.importPublicKey(fromBase64(info.public_key));
  const certificate = endorseNode(suite, service, { id, publicKey, hosts });
  tx.map(endorsedCertificates).put(id, pemEncode("CERTIFICATE", certificate));
}

/** Writes a new certificate for a node, with the hosts of its current one. */
export function renewCertificate(tx: Transaction, id: NodeId, info: NodeInfo, endorser: Endorser): void {
  const certificate = endorsedCertificate(tx, id);
  const hosts = certificate === undefined ? [] : parseCertificate(endorser.suite, certificate).hosts;
  endorseFor(tx, id, info, hosts, endorser);
}

/** @returns the node's certificate, DER. */
export function endorsedCertificate(reader: Reader, id: NodeId): Uint8Array | undefined {
  const pem = reader.map(endorsedCertificates).get(id);
  return pem === undefined ? undefined : pemDecode("CERTIFICATE", pem);
}

/**
 * Lets a node in. It joins the configuration when it has caught up (`admitNode`). A primary of an
 * earlier release sends nothing to a node outside the configuration. So until the service uses the
 * formats of this release, the node joins at once.
 * @param host - Where clients find it.
 */
export function trustNode(tx: Transaction, id: NodeId, info: NodeInfo, host: string, endorser: Endorser): void {
  tx.map(nodeInfos).put(id, { ...info, status: "Trusted", ...(info.spare === undefined ? {} : { spare: false }) });
  endorseFor(tx, id, info, [host], endorser);
  if (formatsIn(tx) < FORMATS_WITH_LEARNERS) configure(tx, id);
}

/**
 * Records that a trusted node has caught up. From now on it counts for majorities, unless it is a
 * spare.
 */
export function admitNode(tx: Transaction, id: NodeId, { spare, ...info }: NodeInfo): void {
  tx.map(nodeInfos).put(id, { ...info, joined: true, ...(spare ? { spare } : {}) });
  if (!spare) configure(tx, id);
}

function configure(tx: Transaction, id: NodeId): void {
  const nodes = new Set(votersIn(tx));
  tx.map(configuration).put(SINGLE, { nodes: [...nodes.add(id)].sort() });
}

/**
 * Removes a node for good. If it counted for majorities, the service still needs it until its
 * record says `retired_committed` (docs/spec/consensus.md §10.1).
 */
export function removeNode(tx: Transaction, id: NodeId, info: NodeInfo): void {
  const part = participationOf(tx, id, info);
  const { spare: _, ...rest } = info;
  // Nothing depends on a learner.
  const isNeeded = part === "voter" || part === "leaving";
  tx.map(nodeInfos).put(id, { ...asRetired(rest), ...(isNeeded ? {} : { retired_committed: true }) });
  if (part === "voter") leaveConfiguration(tx, id);
}

/**
 * Writes the second entry of removals (docs/spec/consensus.md §11.3). The first one must be
 * committed. It says that removed nodes may be switched off, and that others are spares now.
 */
export function completeRemovals(tx: Transaction, ids: readonly NodeId[]): void {
  for (const id of ids) {
    const info = tx.map(nodeInfos).get(id);
    if (info?.status === "Retired") tx.map(nodeInfos).put(id, { ...info, retired_committed: true });
    else if (info !== undefined && participationOf(tx, id, info) === "leaving")
      tx.map(nodeInfos).put(id, { ...info, spare: true });
  }
}

/** The record of a node that is removed. Its quote is large, and stays in the ledger. */
export function asRetired({ quote_info: _quote, claims: _claims, ...info }: NodeInfo): NodeInfo {
  return { ...info, status: "Retired" };
}

/** Shows nodes that have never caught up as pending, because they serve nobody yet. */
export function shownNodes(nodes: readonly RecordedNode[]): readonly NetworkNode[] {
  return nodes.map(({ learns, ...node }) =>
    learns && node.status === "trusted" && !node.spare ? { ...node, status: "pending" } : node,
  );
}
