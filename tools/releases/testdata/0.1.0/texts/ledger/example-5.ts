import { nobleSuite as suite } from "@sealane/crypto";
import { findTransaction, Ledger, LedgerSecrets, queryKey } from "@sealane/ledger";
import { memoryLedger } from "@sealane/ledger/testing";
import { fromUtf8, parseTxId, seqno, utf8, view } from "@sealane/wire";

const secrets = new LedgerSecrets([{ from: seqno(1), key: suite.randomBytes(32) }]);
const ledger = new Ledger({ suite, secrets });
const { storage } = await memoryLedger(); // or openLedger of /files, or directoryReader(ledgerDirectory("data/ledger"))
for (const value of ["draft", "final"]) {
  const writes = [[utf8("title"), utf8(value)]] as const;
  storage.append([ledger.append({ view: view(2), writeSet: [{ name: "records", writes, removes: [] }] })]);
}
const found: string[] = [];
const options = { suite, secrets, to: storage.lastSeqno, newestFirst: true, signal: new AbortController().signal };
for await (const { value } of queryKey(storage, "records", utf8("title"), options))
  found.push(fromUtf8(value ?? utf8("")));
if (found.join() !== "final,draft") throw new Error("every change of the key, the newest first");
const entry = await findTransaction(storage, parseTxId("2.1"), { suite, secrets });
if (entry?.writeSet[0]?.name !== "records") throw new Error("what transaction 2.1 wrote");
