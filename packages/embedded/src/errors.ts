/** The package's own error. Those of a node and of a client pass through it unchanged. */
import { CodedError } from "@sealane/wire";

export type FolderErrorCode =
  /** The holder runs another application or release. Only its handlers would run, so end it. */
  | "other-app"
  /** A migration of the application has thrown. Its transaction has changed nothing. */
  | "migration-failed"
  /** The folder has a node with ports, which needs `connect`, or it has other files. */
  | "not-embedded"
  /** The folder holds no ledger, or no longer the one that was opened. Check the path. */
  | "no-ledger"
  /** The backup has entries that the folder lacks. Restore it, or give the folder another place. */
  | "backup-ahead"
  /** The backup cannot be read or written. The folder itself has lost nothing. */
  | "backup-failed"
  /** Another process holds the folder, and one of the two cannot use sockets. End the holder. */
  | "unreachable";

export class FolderError extends CodedError<FolderErrorCode> {
  override readonly name = "FolderError";
}
