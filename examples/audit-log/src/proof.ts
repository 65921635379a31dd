/**
 * Checks events. A customer can do this too: `verify` needs no database and no service, only the
 * certificate of the service.
 */
import { ClientError } from "@sealane/client";
import { Auditor, ContradictionError } from "@sealane/client/auditor";
import { confirmReceipt, ReceiptError, webCrypto } from "@sealane/ledger/receipt";
import { formatTxId, utf8 } from "@sealane/wire";
import type { AuditLedger, Database } from "./relay.js";

/** What a customer gets. */
export interface Proof {
  readonly event: string;
  readonly receipt: string;
  /** A receipt from before a restore or a new key needs this, from `Auditor.confirm`. */
  readonly consistency?: string;
}

/**
 * @returns the transaction that committed exactly this event.
 * @throws {ReceiptError} if the proof is false, or if only a former key vouches for it.
 */
export async function verify({ event, receipt, consistency }: Proof, serviceCertificate: string): Promise<string> {
  const options = { crypto: webCrypto(globalThis.crypto.subtle), serviceCertificate, consistency };
  const { transactionId, standing } = await confirmReceipt(receipt, { ...options, claims: utf8(event) });
  if (standing === "former") throw new ReceiptError("not-endorsed", "only a former key vouches for this receipt");
  if (transactionId === undefined) throw new TypeError("this is the receipt of a signature");
  return formatTxId(transactionId);
}

export interface Finding {
  readonly id: string;
  /**
   * `lost` means that the service signed the event, but its ledger lacks it, as after a restore.
   * `unproven` means that the ledger lacks it, and that the service does not know who signed.
   */
  readonly problem: "changed" | "removed" | "lost" | "unproven";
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
  const auditor = new Auditor(ledger, { serviceCertificate });
  const findings: Finding[] = [];
  for (const { id, ...proof } of rows) {
    missing.delete(id);
    const problem = await problemOf(id, proof, auditor);
    if (problem !== undefined) findings.push({ id, problem });
  }
  return [...findings, ...[...missing].map((id): Finding => ({ id, problem: "removed" }))];
}

/** Asks the ledger for each event, because a valid receipt does not show that it is still there. */
async function problemOf(id: string, proof: Proof, auditor: Auditor): Promise<Finding["problem"] | undefined> {
  try {
    await auditor.confirm(proof.receipt, { claims: utf8(proof.event) });
  } catch (error) {
    if (error instanceof ContradictionError) return "lost";
    if (!(error instanceof ClientError && ["bad-receipt", "malformed"].includes(error.code))) throw error;
    const isOfStranger =
      error.cause instanceof ReceiptError && ["not-endorsed", "other-service"].includes(error.cause.code);
    return isOfStranger ? "unproven" : "changed";
  }
  // A row may also hold another event with its proof.
  return JSON.parse(proof.event).id === id ? undefined : "changed";
}

async function idsAfter(ledger: AuditLedger, after: string): Promise<readonly string[]> {
  return (await ledger.call("GET /events", { query: { after } })).ids;
}
