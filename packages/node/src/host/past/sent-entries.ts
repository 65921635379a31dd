/** Reads entries and chunks for other nodes. Nothing leaves a node unchecked. */
import { join } from "node:path";
import { CertificateError, type CryptoSuite, parseCertificate } from "@sealane/crypto";
import { decodeEntry, LedgerError } from "@sealane/ledger";
import { checkEarlierChunk, type FinishedChunk, finishedChunk, readChunk } from "@sealane/ledger/backup";
import { ledgerFile } from "@sealane/ledger/files";
import { readFrame } from "@sealane/ledger/internal";
import type { NetworkNode } from "@sealane/wire/api";
import { unlessThrown } from "../../base/errors.js";
import { nodeIdOf } from "../../core/state/identity.js";
import type { DataDir } from "../directory/data-dir.js";
import { nextTurn } from "../shared/clock.js";
import { opensWith, type ReadingKeys } from "../shared/keyring.js";
import type { HeldFiles } from "./held-files.js";
import { OwnChunks } from "./own-chunks.js";

export type SentEntries = ReturnType<typeof sentEntries>;

/** @param files - Missing while the node repairs its files for its start. */
export function sentEntries(dataDir: DataDir, keyring: () => ReadingKeys, files?: HeldFiles) {
  const { disk, ledgerPath, damage } = dataDir;
  const { suite, clock } = dataDir.environment;
  const own = new OwnChunks(dataDir);

  /** Searches the chunks and the copies that are aside, and trusts none of their tables. */
  async function salvaged(from: number, through: number, bytesMax: number): Promise<Uint8Array[]> {
    const opens = opensWith(suite, keyring());
    const copies = own.inLedger("", () => true);
    const entries: Uint8Array[] = [];
    for (let at = from, bytes = 0; at <= through; at++) {
      const good = (await copies.copiesOf(at, from)).filter((each) => opens(each, at));
      // The entry of an earlier view was rolled back.
      const [entry] = good.sort((a, b) => readFrame(b).view - readFrame(a).view);
      bytes += entry?.length ?? 0;
      if (entry === undefined || (at > from && bytes > bytesMax)) break;
      entries.push(entry);
    }
    return entries;
  }

  return {
    salvaged,

    /**
     * Each entry decrypts. It may not be committed, because nodes that repair each other have no
     * primary who could say so. The receiver checks it against what it knows.
     * @returns no entries if the node has no good copy of the first one.
     * @throws if it cannot tell.
     */
    async readChecked(from: number, through: number, bytesMax: number): Promise<Uint8Array[]> {
      const opens = opensWith(suite, keyring());
      // `files` has reported such a failure.
      const entries = (await files?.read(from, through, bytesMax).catch(() => undefined)) ?? [];
      const bad = entries.findIndex((bytes, index) => !opens(bytes, from + index));
      if (bad >= 0) damage.suspect(from + bad);
      const good = bad < 0 ? entries : entries.slice(0, bad);
      return good.length > 0 ? good : salvaged(from, through, bytesMax);
    },

    /**
     * Releases before 0.6.0 fetch whole chunks. This checks every byte. @throws if one is wrong.
     */
    async checkedChunk(at: number): Promise<FinishedChunk | undefined> {
      const found = await files?.chunkWith(at);
      const chunk =
        typeof found === "string" ? finishedChunk(await ledgerFile(disk, join(ledgerPath, found), found)) : found;
      if (chunk === undefined) return undefined;
      try {
        // The last entry is a signature, and its hashes vouch for all others.
        const [last = new Uint8Array()] = await readChunk(chunk, chunk.last, chunk.last, 1);
        if (!opensWith(suite, keyring())(last, chunk.last))
          throw new LedgerError("corrupt", `the end of ${chunk.name} is damaged`);
        const leaf = { seqno: chunk.last, hash: decodeEntry(suite, undefined, last).leaf };
        await checkEarlierChunk(suite, chunk, leaf, () => nextTurn(clock));
        return chunk;
      } catch (error) {
        damage.suspect(at);
        throw error;
      }
    },
  };
}

/** Whether a caller is one of these trusted nodes. @param certificate - TLS has proven its key. */
export function isListed(suite: CryptoSuite, nodes: readonly NetworkNode[], certificate: Uint8Array | undefined) {
  const key = certificate && unlessThrown(CertificateError, () => parseCertificate(suite, certificate).publicKey);
  return key !== undefined && nodes.some(({ id, status }) => status === "trusted" && id === nodeIdOf(suite, key));
}
