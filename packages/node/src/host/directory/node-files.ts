/** The JSON files in a node's directory. `data-dir.ts` lists all files. */
import { NodeId, Seqno, View } from "@sealane/wire";
import { z } from "zod";
import { Formats } from "../../base/tables.js";

/** `node.private.json`. Private keys are PKCS#8 in PEM. */
export const PrivateFile = z.strictObject({
  version: z.literal(1),
  nodeKey: z.string(),
  /** RSA with 2,048 bits. Other nodes encrypt new ledger secrets for this key. */
  encryptionKey: z.string(),
  /** The public half, SubjectPublicKeyInfo in PEM. */
  encryptionPublicKey: z.string(),
  /** Absent until the service trusts the node. So are the ledger secrets. */
  serviceKey: z.string().optional(),
  /** `isLearned`: the secret came in a transaction. If that is rolled back, the node removes it. */
  ledgerSecrets: z
    .array(z.strictObject({ from: Seqno, key: z.base64(), isLearned: z.literal(true).exactOptional() }))
    .optional(),
});
export type PrivateFile = z.infer<typeof PrivateFile>;

const Address = z.strictObject({ host: z.string(), port: z.int().min(0).max(65_535) });

/** `node.json`. Certificates are PEM. */
export const NodeFile = z.strictObject({
  /** 2 if the file has `attestation`. */
  version: z.literal([1, 2]),
  /** The form of the node's quote. An attested node has no private file. */
  attestation: z.enum(["AMD_SEV_SNP_v1", "Insecure_Virtual"]).exactOptional(),
  nodeId: NodeId,
  /** Where this node listens for other nodes and for clients. */
  node: Address,
  api: Address,
  /** Where other nodes and clients find this node, `host:port`. */
  nodeAddress: z.string(),
  apiAddress: z.string(),
  serviceCertificate: z.string(),
  /** This node's certificate, endorsed by the service. Absent until the service trusts the node. */
  certificate: z.string().optional(),
  /** Where a node that is not trusted yet asks to join. */
  joinUrl: z.string().optional(),
  /** When this node joins, it copies the whole ledger and does not start from a snapshot. */
  fromBeginning: z.literal(true).optional(),
  /** The service certificate, signed with the previous service key, if that key has changed. */
  introduction: z.string().optional(),
  /** The certificates that the service had before. */
  formerServices: z.array(z.string()).optional(),
  /** This node has begun to recover its service, and has not finished. */
  recovering: z.literal(true).optional(),
  /** The service has removed this node for good. */
  retired: z.literal(true).optional(),
  /** The nodes of the service when this node joined. An attested node keeps them up to date. */
  nodes: z.array(
    z.strictObject({
      id: NodeId,
      status: z.enum(["pending", "trusted", "retired"]),
      spare: z.literal(true).exactOptional(),
      retiredCommitted: z.literal(true).exactOptional(),
      nodeAddress: z.string(),
      apiAddress: z.string(),
    }),
  ),
});
export type NodeFile = z.infer<typeof NodeFile>;

/**
 * The part of `state.json` that all later releases keep, so that this one can say what it lacks.
 */
export const StateNeeds = z.object({ needs: Formats.loose().optional() });

/** `state.json`. */
export const StateFile = z.strictObject({
  /** 2 if the file has `needs`. Release 0.1.0 refuses such a file, but cannot say why. */
  version: z.literal([1, 2]),
  /** The node needs a release that knows these formats. */
  needs: Formats.exactOptional(),
  view: View,
  votedFor: NodeId.nullable(),
  /** Everything up to here was committed when the file was written. */
  commitSeqno: Seqno,
});
export type StateFile = z.infer<typeof StateFile>;

/** `embedded.json`. */
export const EmbeddedFile = z.strictObject({
  version: z.literal(1),
  /** The name of the application. */
  app: z.string(),
});

/** `lease.json`. Release 0.2.0 would refuse a new field in any other file. */
export const LeaseFile = z.strictObject({
  version: z.literal(1),
  /** After a restart the node refuses votes for this long. */
  promisedMs: z.number().nonnegative(),
});
