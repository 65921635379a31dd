/** Reads the ledger secrets of a demo node from its private file. */

import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fromBase64, type Seqno, seqno } from "@sealane/wire";
import { z } from "zod";
import { DemoError, sentence } from "../errors.js";

export interface DemoSecret {
  /** The first entry that this secret encrypts. */
  readonly from: Seqno;
  /** 32 bytes. */
  readonly key: Uint8Array;
}

const PRIVATE_FILE = "node.private.json";
const PrivateFile = z.object({ ledgerSecrets: z.array(z.object({ from: z.int(), key: z.base64().length(44) })) });

/** @throws {DemoError} when the file is missing or is invalid. */
export async function readSecrets(nodeDir: string): Promise<readonly DemoSecret[]> {
  const file = join(nodeDir, PRIVATE_FILE);
  try {
    const { ledgerSecrets } = PrivateFile.parse(JSON.parse(await readFile(file, "utf8")));
    return ledgerSecrets.map(({ from, key }) => ({ from: seqno(from), key: fromBase64(key) }));
  } catch (error) {
    throw new DemoError(`${file} does not hold ledger secrets: ${sentence(error)}`, { cause: error });
  }
}
