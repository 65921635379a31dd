import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { LedgerSecrets, queryKey, verifyLedger } from "@sealane/ledger";
import { Ledger } from "@sealane/ledger/append";
import { ledgerDirectory, openLedger } from "@sealane/ledger/files";
import { fromUtf8, seqno, utf8, view } from "@sealane/wire";

const directory = await mkdtemp(join(tmpdir(), "ledger-"));
const secrets = new LedgerSecrets([{ from: seqno(1), key: suite.randomBytes(32) }]);

const ledger = new Ledger({ suite, secrets });
const { storage } = await openLedger(directory);
for (const value of ["draft", "final"]) {
  const writes = [[utf8("title"), utf8(value)]] as const;
  storage.append([ledger.append({ view: view(2), writeSet: [{ name: "notes", writes, removes: [] }] })]);
}
await storage.flush(); // both entries are durable now

const found: string[] = [];
for await (const { value } of queryKey(storage, "notes", utf8("title"), { suite, secrets, to: seqno(2) })) {
  if (value !== undefined) found.push(fromUtf8(value));
}
found; // => ["draft", "final"]

const result = await verifyLedger(ledgerDirectory(directory), { suite, secrets });
result.ok && result.unsigned; // => 2
await storage.close();
await rm(directory, { recursive: true });
