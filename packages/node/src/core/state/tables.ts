/**
 * The tables that the log and the channels read, or that several features share
 * (docs/spec/ledger.md §3.4 and §8). Any other table lies in the folder of its feature. Verifiers
 * of CCF ledgers read the tables whose names begin with `public:ccf.`, and skip those that begin
 * with `public:sealane.`.
 */

import { parseQuote } from "@sealane/attestation/policy";
import type { Entry } from "@sealane/consensus";
import { type MapHandle, map, type Reader, u64, utf8Text } from "@sealane/kv";
import { FORMER_SERVICES_TABLE } from "@sealane/ledger/append";
import { SNAPSHOT_EVIDENCE_TABLE } from "@sealane/ledger/snapshot";
import { type NodeId, parseNodeId, type Seqno, type WriteSet } from "@sealane/wire";
import type { NetworkNode } from "@sealane/wire/api";
import { shape } from "@sealane/wire/internal";
import { type Formats, jsonTable, SINGLE, serviceFormats } from "../../base/tables.js";

const NodeInfo = shape.knownFields({
  status: shape.oneOf("Pending", "Trusted", "Retired"),
  public_key: shape.base64,
  node_address: shape.anyText,
  api_address: shape.anyText,
  /** PEM. Ledger secrets are wrapped with this key. */
  encryption_pub_key: shape.optional(shape.anyText),
  /**
   * Set when the node takes part for the first time. From then on, a joiner with this node's key no
   * longer receives the service's secrets.
   */
  joined: shape.optional(shape.oneOf(true)),
  /**
   * `true` on a spare (docs/spec/node.md §2.7), and `false` on a former one that members want to
   * count. Not set on a voter.
   */
  spare: shape.optional(shape.boolean),
  /**
   * Set on a retired node once its removal is committed. Once this is committed too, the node may
   * be switched off (docs/spec/consensus.md §11.3).
   */
  retired_committed: shape.optional(shape.oneOf(true)),
  /** In an attested service, until the node is removed. */
  quote_info: shape.optional(parseQuote),
  /** What that quote says, in hex. */
  claims: shape.optional(
    shape.knownFields({
      measurement: shape.anyText,
      hostData: shape.anyText,
      cpuid: shape.optional(shape.anyText),
      tcb: shape.optional(shape.anyText),
      chipId: shape.optional(shape.anyText),
    }),
  ),
});
/** The record of one node. `public_key` is the SPKI in base64. The addresses are `host:port`. */
export type NodeInfo = shape.TypeOf<typeof NodeInfo>;

const WrappedSecrets = shape.byName(
  shape.nodeId,
  shape.list(shape.knownFields({ version: shape.oneOf(null), encrypted_secret: shape.base64 }), 1, 1),
);
const SnapshotEvidence = shape.knownFields({ hash: shape.sha256, version: shape.seqno });
const ServiceInfo = shape.knownFields({ cert: shape.anyText, status: shape.oneOf("Opening", "Open") });
const Configuration = shape.knownFields({ nodes: shape.anyList(shape.nodeId) });

/** Maps a node id to the node's record. */
export const nodeInfos = jsonTable("public:ccf.gov.nodes.info", utf8Text, NodeInfo);
/** Maps a node id to the node's certificate (PEM). */
export const endorsedCertificates = map("public:ccf.gov.nodes.endorsed_certificates", {
  key: utf8Text,
  value: utf8Text,
});
export const serviceInfo = jsonTable("public:ccf.gov.service.info", u64, ServiceInfo);
/** Maps a member id to the member's certificate or public key (PEM). */
export const memberCertificates = map("public:ccf.gov.members.certs", { key: utf8Text, value: utf8Text });
/**
 * All nodes that replicate from this entry on. It is one value, so that each entry that changes it
 * holds the whole configuration.
 */
export const configuration = jsonTable("public:sealane.gov.configuration", u64, Configuration);

/**
 * A new ledger secret, wrapped for each node that takes part (docs/spec/ledger.md §11.1). It
 * applies from the next entry.
 */
export const encryptedLedgerSecrets = jsonTable("public:ccf.internal.encrypted_ledger_secrets", u64, WrappedSecrets);

/** The digest of the last snapshot, and the seqno of its state (docs/spec/ledger.md §10.3). */
export const snapshotEvidences = jsonTable(SNAPSHOT_EVIDENCE_TABLE, u64, SnapshotEvidence);

/** Clients and joiners see at most this many removed nodes, the latest ones. */
const GONE_NODES_SHOWN_MAX = 512;

const FormerService = shape.knownFields({ until: shape.seqno, cert: shape.optional(shape.anyText) });
/**
 * The identities that the service had before. Maps the id of each to its last seqno. After a
 * recovery, `cert` (PEM) is its certificate, signed by the next identity. After a change of the
 * service key it is missing, because somebody else may have the old key.
 */
export const formerServices = jsonTable(FORMER_SERVICES_TABLE, utf8Text, FormerService);

const ServiceRotation = shape.knownFields({
  /** The service certificate before the change, PEM. */
  previous: shape.anyText,
  /**
   * The certificate of the new key, signed with the old one, PEM. Clients that know only the old
   * certificate accept the nodes with it.
   */
  introduction: shape.anyText,
  /** Maps each node to the new private key, wrapped for that node, in base64. */
  keys: shape.byName(shape.nodeId, shape.base64),
  /** Maps each node to its certificate before the change, PEM. */
  certificates: shape.byName(shape.nodeId, shape.anyText),
});
/** The last change of the service key (docs/spec/node.md §2.6). */
export const serviceRotation = jsonTable("public:sealane.service.rotation", u64, ServiceRotation);

const Succession = shape.knownFields({ node: shape.nodeId, view: shape.view });
/** The node that the consortium last chose as primary, and the view in which it did so. */
export const succession = jsonTable("public:sealane.gov.succession", u64, Succession);

/** The nodes of the latest configuration. They count for majorities. */
export function votersIn(reader: Reader): readonly NodeId[] {
  return reader.map(configuration).get(SINGLE)?.nodes ?? [];
}

/**
 * How a trusted node takes part. A `learner` joins the configuration when it has caught up. A
 * `leaving` node becomes a spare with the next entry that the primary writes about it.
 */
export type Participation = "learner" | "voter" | "leaving" | "spare";

export function participationOf(reader: Reader, id: string, { joined, spare }: NodeInfo): Participation {
  if (votersIn(reader).some((node) => node === id)) return "voter";
  if (spare !== undefined) return spare ? "spare" : "learner";
  return joined ? "leaving" : "learner";
}

/** A node as the service's own parts see it. */
export interface RecordedNode extends NetworkNode {
  /** The node takes part, but the configuration does not have it. */
  readonly learns?: true;
}

const STATUS = { Pending: "pending", Trusted: "trusted", Retired: "retired" } as const;

/**
 * Lists the nodes that the service knows. Nodes find their peers with this list, and clients see it
 * too (`shownNodes`).
 * @param committed - Tells which nodes may be switched off. The latest state cannot tell, because
 * it may be rolled back.
 */
export function networkNodes(latest: Reader, committed: Reader): RecordedNode[] {
  const settled = committed.map(nodeInfos);
  const endorsed = latest.map(endorsedCertificates);
  const voters = votersIn(latest);
  const nodes = [...latest.map(nodeInfos).entries()].map(([id, info]): RecordedNode => {
    // A node without a certificate was never trusted, so it never took part.
    const isGone = info.status === "Retired" && (settled.get(id)?.retired_committed === true || !endorsed.has(id));
    const nodeId = parseNodeId(id);
    const learns = info.status !== "Pending" && !isGone && !voters.includes(nodeId);
    return {
      id: nodeId,
      status: STATUS[info.status],
      ...(learns ? { learns } : {}),
      ...(learns && info.status === "Trusted" && info.joined ? { spare: true } : {}),
      ...(isGone ? { retiredCommitted: true } : {}),
      nodeAddress: info.node_address,
      apiAddress: info.api_address,
    };
  });
  const gone = nodes.filter(({ retiredCommitted }) => retiredCommitted);
  if (gone.length <= GONE_NODES_SHOWN_MAX) return nodes;
  const wentAt = ({ id }: NetworkNode): number => latest.map(nodeInfos).versionOf(id)?.seqno ?? 0;
  const hidden = gone.sort((a, b) => wentAt(a) - wentAt(b)).slice(0, -GONE_NODES_SHOWN_MAX);
  return nodes.filter((node) => !hidden.includes(node));
}

/** Whether an entry can change what `networkNodes` returns. */
export function changesNodes(writeSet: WriteSet): boolean {
  return touchesNodes(writeSet) || writesTo(writeSet, endorsedCertificates.name) !== undefined;
}

/**
 * Whether a node takes part in replication. A retired node does until it may be switched off. Only
 * nodes that take part get a channel.
 */
export function isTakingPart({ status, retiredCommitted }: NetworkNode): boolean {
  return status === "trusted" || (status === "retired" && retiredCommitted !== true);
}

/** @returns the nodes of the configuration that an entry writes; undefined when it writes none. */
export function configurationIn(writeSet: WriteSet): readonly NodeId[] | undefined {
  return singleIn(writeSet, configuration)?.nodes;
}

/** @returns the wrapped ledger secret that an entry brings, by node id; undefined without one. */
export function wrappedSecretsIn(writeSet: WriteSet): shape.TypeOf<typeof WrappedSecrets> | undefined {
  return singleIn(writeSet, encryptedLedgerSecrets);
}

/** @returns the formats that the service uses from an entry on; undefined without a change. */
export function formatsWrittenIn(writeSet: WriteSet): Formats | undefined {
  return singleIn(writeSet, serviceFormats);
}

/**
 * @returns what an entry writes to a table with only one value; undefined when it writes nothing.
 */
export function singleIn<V>(writeSet: WriteSet, { name, value }: MapHandle<number, V>): V | undefined {
  const bytes = writesTo(writeSet, name)?.[0]?.[1];
  return bytes === undefined ? undefined : value.decode(bytes);
}

/**
 * @returns the nodes that an entry releases: no majority needs them once it is committed
 * (docs/spec/consensus.md §11.3). `retired` nodes may then be switched off, and `spares` stay.
 * Undefined without such nodes.
 */
export function releasedIn(writeSet: WriteSet): Pick<Entry, "retired" | "spares"> {
  const writes = writesTo(writeSet, nodeInfos.name);
  if (writes === undefined) return {};
  const records = writes.map(([key, value]) => [nodeInfos.key.decode(key), nodeInfos.value.decode(value)] as const);
  const named = (mark: "retired_committed" | "spare"): readonly NodeId[] | undefined => {
    const ids = records.flatMap(([id, info]) => (info[mark] ? [parseNodeId(id)] : []));
    return ids.length === 0 ? undefined : ids;
  };
  return { retired: named("retired_committed"), spares: named("spare") };
}

/**
 * The certificates (PEM) that link the service's identity at seqno `at` to its current one. There
 * is one for each recovery since then (docs/spec/ledger.md §9.1).
 */
export function endorsementsSince(committed: Reader, at: Seqno): string[] {
  const since = [...committed.map(formerServices).entries()]
    .map(([, former]) => former)
    .filter(({ until }) => until >= at)
    .sort((a, b) => a.until - b.until);
  // A change of the service key ends the chain.
  const end = since.findIndex(({ cert }) => cert === undefined);
  return since.slice(0, end < 0 ? since.length : end).flatMap(({ cert }) => cert ?? []);
}

/** Whether an entry changes who takes part, or how. */
export function touchesNodes(writeSet: WriteSet): boolean {
  return (writesTo(writeSet, nodeInfos.name) ?? writesTo(writeSet, configuration.name)) !== undefined;
}

/**
 * A node asks this about ten times for each entry, so it makes no closure and no iterator.
 * @returns undefined if the entry does not change the map.
 */
export function writesTo(writeSet: WriteSet, map: string): WriteSet[number]["writes"] | undefined {
  for (let index = 0; index < writeSet.length; index++)
    if (writeSet[index]?.name === map) return writeSet[index]?.writes;
  return undefined;
}
