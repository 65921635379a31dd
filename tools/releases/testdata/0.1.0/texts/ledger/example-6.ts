import { nativeKeyWrapping as wrapping, nativeSuite as suite } from "@sealane/crypto/native";
import * as ledger from "@sealane/ledger";
import { seqno } from "@sealane/wire";

const members = ["ann", "bob", "eve"].map((id) => ({ id, ...wrapping.generateKeyPair() }));
const keys = new Map(members.map(({ id, publicKey }) => [id, publicKey]));
const key = suite.randomBytes(32);
const made = ledger.makeRecovery(suite, wrapping, { key, from: seqno(1) }, { keys, threshold: 2 });
if (made.shares.length === 0 || made.historical.length === 0) throw new Error("values for two tables of a transaction");
// Later, from files: const records = await ledger.readRecovery(ledgerDirectory("archive"), suite);
// Two members open their shares with wrapping.unwrap; ledger.recoverSecrets(suite, records, shares) has the secrets.
