/**
 * Checks events. A customer can do this too: `verify` needs no database and no service, only the
 * certificate of the service.
 */
import { ReceiptError, verifyReceipt, webCrypto } from "@sealane/ledger/receipt";
import { formatTxId, utf8 } from "@sealane/wire";
import type { AuditLedger, Database } from "./relay.js";

/** What a customer gets. */
export interface Proof {
  readonly event: string;
  readonly receipt: string;
}

/**
 * @returns the transaction that committed exactly this event.
 * @throws {ReceiptError} if the proof is false.
 */
export async function verify({ event, receipt }: Proof, serviceCertificate: string): Promise<string> {
  const crypto = webCrypto(globalThis.crypto.subtle);
  const { transactionId } = await verifyReceipt(receipt, { crypto, serviceCertificate, claims: utf8(event) });
  if (transactionId === undefined) throw new TypeError("this is the receipt of a signature");
  return formatTxId(transactionId);
}

export interface Finding {
  readonly id: string;
  readonly problem: "changed" | "removed";
}

/**
 * Compares the audit log in the database with the ledger. Events without a proof yet do not count.
 */
export async function audit(
  database: Database,
  ledger: AuditLedger,
  serviceCertificate: string,
): Promise<readonly Finding[]> {
  // The ledger comes first, so that no event seems to be missing that arrives in between.
  const missing = new Set<string>();
  for (let ids = await idsAfter(ledger, ""); ids.length > 0; ids = await idsAfter(ledger, ids.at(-1) ?? "")) {
    for (const id of ids) missing.add(id);
  }
  const sql = "select id, event, receipt from audit_log where receipt is not null order by number";
  const rows = (await database.query(sql)).rows as (Proof & { readonly id: string })[];
  const findings: Finding[] = [];
  for (const { id, ...proof } of rows) {
    missing.delete(id);
    const proven = await verify(proof, serviceCertificate).catch((error: unknown) => {
      if (!(error instanceof ReceiptError)) throw error;
    });
    // A row may also hold another event with its proof.
    if (proven === undefined || JSON.parse(proof.event).id !== id) findings.push({ id, problem: "changed" });
  }
  return [...findings, ...[...missing].map((id): Finding => ({ id, problem: "removed" }))];
}

async function idsAfter(ledger: AuditLedger, after: string): Promise<readonly string[]> {
  return (await ledger.call("GET /events", { query: { after } })).ids;
}
