/** Why a node could not start, or has stopped. */
import { LedgerError } from "@sealane/ledger";
import { errorCode, errorMessage, type NodeId } from "@sealane/wire";
import { FaultError } from "../../base/errors.js";

export type NodeErrorCode =
  /** The port is taken. Choose another one. */
  | "address-in-use"
  /** The node cannot listen at this address, or another node already has it. Choose another one. */
  | "bad-address"
  /**
   * The directory already holds a node, or a node runs in it. Resume it, or choose another
   * directory.
   */
  | "data-dir-in-use"
  /** The ledger belongs to another application. Give that one. */
  | "other-app"
  /** The folder belongs to a service with ports. Use `connect` in place of `open`. */
  | "not-embedded"
  /** The start needs `public`, or has it for a service that is closed. The message says which. */
  | "not-public"
  /** A node on another machine has taken over the directory. Run only one node in a directory. */
  | "data-dir-taken"
  /** The directory holds no node to resume. Start a new service, or join one. */
  | "data-dir-empty"
  /**
   * A file in the directory is missing, invalid, does not fit the others, or cannot be read or
   * written. The message says what to do.
   */
  | "data-dir-damaged"
  /**
   * The given service certificate is not that of the server that answered, or is no certificate at
   * all. Use the file `service.pem` of a node of the service.
   */
  | "wrong-service"
  /**
   * The certificate for web pages or its key cannot be read, or they do not belong together. Check
   * the files.
   */
  | "bad-certificate"
  /**
   * A new service cannot have these members. A key of a member is invalid, or the recovery
   * threshold does not fit the number of members with encryption keys.
   */
  | "bad-members"
  /**
   * The node gets no valid quote, or its directory belongs to a node with another kind of
   * attestation. Or its process could reveal its data, as with an inspector.
   */
  | "bad-attestation"
  /** An attested node has no other node to ask for the secrets. Recover the service. */
  | "recovery-needed"
  /** The service refused the join request. The message says why. */
  | "join-refused"
  /** A node sent a snapshot that the service has not proven. Nothing was kept. Start again. */
  | "bad-snapshot"
  /** The service has a snapshot, but no node sent all of it in time. Start again. */
  | "snapshot-unavailable"
  /**
   * The service no longer has the entries after this node's snapshot. Join from a newer snapshot.
   */
  | "snapshot-too-old"
  /** The service has removed this node for good. Start a new node in another directory. */
  | "retired"
  /** The backup is damaged, or belongs to another service. Nothing was kept. */
  | "bad-backup"
  /** The recovery of the service was interrupted. Recover it again. */
  | "recovery-unfinished"
  /**
   * The disk refused a write. The node has stopped, and has confirmed nothing that is not stored.
   */
  | "storage-failed"
  /**
   * The service uses formats that this release does not know. Install the release in the message.
   */
  | "release-too-old"
  /**
   * The application has migrations, and the service cannot record them yet. Use the earlier one
   * until all nodes are upgraded.
   */
  | "application-too-new"
  /** The node found a fault after which it must not continue. `cause` has the details. */
  | "fault"
  /** The caller stopped the node. */
  | "aborted";

/**
 * A node could not start, or has stopped. The message is for its operator, and holds no secrets.
 */
export class NodeError extends Error {
  override readonly name = "NodeError";
  readonly code: NodeErrorCode;

  constructor(code: NodeErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

export function retiredError(id: NodeId): NodeError {
  const what = `Node ${id} was removed from its service and cannot return`;
  return new NodeError("retired", `${what}. Start a new node in another directory, and let that one join.`);
}

/** What a system answers when a file or its disk is not as it should be. */
const FILE_CODES =
  /^E(ACCES|DQUOT|EXIST|FBIG|IO|ISDIR|LOOP|MFILE|MLINK|NAMETOOLONG|NOENT|NOSPC|NOTDIR|NOTEMPTY|NXIO|PERM|ROFS|STALE)$/;

export function asNodeError(error: unknown): NodeError {
  if (error instanceof NodeError) return error;
  if (error instanceof LedgerError || FILE_CODES.test(errorCode(error) ?? "")) {
    return new NodeError("fault", `The node cannot use its files: ${errorMessage(error)}.`, { cause: error });
  }
  if (!(error instanceof FaultError)) {
    return new NodeError("fault", "The node failed because of a bug. Please report it.", { cause: error });
  }
  const { code } = error;
  const isOwnCode =
    code === "release-too-old" || code === "application-too-new" || code === "other-app" || code === "not-public";
  return new NodeError(isOwnCode ? code : "fault", error.message, { cause: error });
}
