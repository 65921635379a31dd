import { nobleSuite as suite } from "@sealane/crypto";
import { Ledger, LedgerSecrets, memorySource, verifyLedger } from "@sealane/ledger";
import { concatBytes, seqno, utf8, view } from "@sealane/wire";

const secrets = new LedgerSecrets([{ from: seqno(1), key: suite.randomBytes(32) }]);
const ledger = new Ledger({ suite, secrets });
const { bytes } = ledger.append({
  view: view(2),
  writeSet: [{ name: "records", writes: [[utf8("key"), utf8("secret value")]], removes: [] }],
});

const openChunk = concatBytes(new Uint8Array(8), bytes); // what the storage writes as `ledger_1`
const result = await verifyLedger(memorySource(new Map([["ledger_1", openChunk]])), { suite, secrets });
if (!result.ok || result.unsigned !== 1) throw new Error("one entry, well-formed, not signed yet");
