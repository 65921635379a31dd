/** What a directory and a bucket have in common as the place of a log's files. */
import type { LogPlace } from "@sealane/ledger/witness";
import { CliError } from "../cli-error.js";
import { readBody } from "./bodies.js";

export interface PublishedPlace extends LogPlace {
  /** Succeeds if the folder is gone already. */
  removeFolder(path: string): Promise<void>;
}

export async function readLogFile(name: string, content: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const bytes = await readBody(content);
  if (bytes === undefined) throw new CliError(`"${name}" is too long to be a file of a log`);
  return bytes;
}
