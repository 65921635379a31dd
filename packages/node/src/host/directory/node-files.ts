/** The JSON files in a node's directory. `data-dir.ts` lists all files. */

import { NODE_FILES } from "@sealane/ledger/names/internal";
import { shape } from "@sealane/wire/internal";

/** `node.private.json`. Private keys are PKCS#8 in PEM. */
export const PrivateFile = shape.object({
  version: shape.oneOf(1),
  nodeKey: shape.anyText,
  /** RSA with 2,048 bits. Other nodes encrypt new ledger secrets for this key. */
  encryptionKey: shape.anyText,
  /** The public half, SubjectPublicKeyInfo in PEM. */
  encryptionPublicKey: shape.anyText,
  /** Absent until the service trusts the node. So are the ledger secrets. */
  serviceKey: shape.optional(shape.anyText),
  /** `isLearned`: the secret came in a transaction. If that is rolled back, the node removes it. */
  ledgerSecrets: shape.optional(
    shape.anyList(shape.object({ from: shape.seqno, key: shape.base64, isLearned: shape.optional(shape.oneOf(true)) })),
  ),
});
export type PrivateFile = shape.TypeOf<typeof PrivateFile>;

const Address = shape.object({ host: shape.anyText, port: shape.integer(0, 65_535) });

/** `node.json`. Certificates are PEM. */
export const NodeFile = shape.object({
  /** 2 if the file has `attestation`. */
  version: shape.oneOf(1, 2),
  /** The form of the node's quote. An attested node has no private file. */
  attestation: shape.optional(shape.oneOf("AMD_SEV_SNP_v1", "Insecure_Virtual")),
  nodeId: shape.nodeId,
  /** Where this node listens for other nodes and for clients. */
  node: Address,
  api: Address,
  /** Where other nodes and clients find this node, `host:port`. */
  nodeAddress: shape.anyText,
  apiAddress: shape.anyText,
  serviceCertificate: shape.anyText,
  /** This node's certificate, endorsed by the service. Absent until the service trusts the node. */
  certificate: shape.optional(shape.anyText),
  /** Where a node that is not trusted yet asks to join. */
  joinUrl: shape.optional(shape.anyText),
  /** When this node joins, it copies the whole ledger and does not start from a snapshot. */
  fromBeginning: shape.optional(shape.oneOf(true)),
  /** The service certificate, signed with the previous service key, if that key has changed. */
  introduction: shape.optional(shape.anyText),
  /** The certificates that the service had before. */
  formerServices: shape.optional(shape.anyList(shape.anyText)),
  /** This node has begun to recover its service, and has not finished. */
  recovering: shape.optional(shape.oneOf(true)),
  /** The service has removed this node for good. */
  retired: shape.optional(shape.oneOf(true)),
  /**
   * The nodes of the service, as this node last knew them. Releases before 0.6.0 kept the first
   * list.
   */
  nodes: shape.anyList(
    shape.object({
      id: shape.nodeId,
      status: shape.oneOf("pending", "trusted", "retired"),
      spare: shape.optional(shape.oneOf(true)),
      retiredCommitted: shape.optional(shape.oneOf(true)),
      nodeAddress: shape.anyText,
      apiAddress: shape.anyText,
    }),
  ),
});
export type NodeFile = shape.TypeOf<typeof NodeFile>;
export const NODE_FILE = { name: NODE_FILES.node, shape: NodeFile };

/** `embedded.json`. */
export const EmbeddedFile = shape.object({
  version: shape.oneOf(1),
  /** The name of the application. */
  app: shape.anyText,
});
