/** A node that writes a ledger in small chunks, for tests of backups. */
import { type Seqno, seqno } from "@sealane/wire";
import { ledgerDirectory, snapshotDirectory } from "../src/files/ledger-directory.js";
import type { LedgerEntry } from "../src/log/ledger.js";
import { MemoryDisk } from "../src/testing/memory-disk.js";
import { memoryLedger } from "../src/testing/memory-ledger.js";
import { createLedger, genesis, node, put, servicePem, sign, type TestNode, V2 } from "./fixture.js";

export async function startNode(signer: TestNode = node, certificate = servicePem, chunkBytes = 4_000) {
  const disk = new MemoryDisk();
  const { storage } = await memoryLedger(disk);
  const log = createLedger({
    chunkBytes,
    retainBytes: Number.POSITIVE_INFINITY,
    nodeCertificate: () => signer.certificatePem,
    serviceCertificate: () => certificate,
  });
  let committed = 0;
  const append = (...entries: LedgerEntry[]): void => storage.append(entries);
  append(log.append({ view: V2, writeSet: genesis({ node: signer, cert: certificate }) }));
  return {
    disk,
    log,
    append,
    /** Writes some entries, and commits them if a signature is asked for. */
    async write(count: number, isSigned = true): Promise<void> {
      for (let index = 0; index < count; index++)
        append(log.append({ view: V2, writeSet: put(`key ${index}`, "x".repeat(100)) }));
      if (isSigned) append(sign(log, signer));
      await storage.flush();
      if (!isSigned) return;
      committed = log.lastSeqno;
      storage.commit(log.lastSeqno);
      await storage.flush();
    },
    ledger: ledgerDirectory("ledger", disk),
    snapshots: snapshotDirectory("snapshots", disk),
    committedSeqno: async (): Promise<Seqno> => seqno(committed),
  };
}
