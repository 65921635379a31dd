/** The flags with which the owner of a log votes, for the commands that a node prints. */
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { shell } from "../shell.js";

/** @param serviceUrl - A setting without a key. */
export function memberFlags(serviceUrl: string): string {
  return `--member-key ${NODE_FILES.recoveryKey} --url ${shell.word(serviceUrl)}`;
}
