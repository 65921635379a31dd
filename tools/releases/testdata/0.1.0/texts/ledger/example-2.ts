import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { decodeEntry, Ledger, LedgerSecrets } from "@sealane/ledger";
import { openLedger } from "@sealane/ledger/files";
import { seqno, utf8, view } from "@sealane/wire";

const directory = await mkdtemp(join(tmpdir(), "ledger-"));
const secrets = new LedgerSecrets([{ from: seqno(1), key: suite.randomBytes(32) }]);
const { storage } = await openLedger(directory);
const writeSet = [{ name: "public:notes", writes: [[utf8("key"), utf8("value")] as const], removes: [] }];
storage.append([new Ledger({ suite, secrets }).append({ view: view(2), writeSet })]);
await storage.flush(); // durable from here on
await storage.close();

const again = await openLedger(directory, { durable: seqno(1) });
const ledger = new Ledger({ suite, secrets });
for await (const bytes of again.entries) ledger.appendReplicated(decodeEntry(suite, secrets, bytes));
if (ledger.lastSeqno !== 1) throw new Error("the entry is back");
await again.storage.close();
await rm(directory, { recursive: true });
