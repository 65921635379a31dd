/** Gets proofs and exports from the nodes, through the API that any client uses. */
import { X509Certificate } from "node:crypto";
import { Proofs } from "@sealane/client/proofs";
import { auditFileEnd, auditFilePage, auditFileStart } from "@sealane/receipt/audit";
import { linkTo } from "@sealane/receipt/link";
import { fromBase64 } from "@sealane/wire";
import type { Cluster } from "../cluster/cluster.js";
import type { ProofView } from "./feed.js";

export async function proofOf(cluster: Cluster, key: string, txId: string): Promise<ProofView> {
  const { proofs, serviceCertificate } = proofsOf(cluster);
  const { proof } = await proofs.proof(key, { at: txId });
  // The proof is verified, so it names the key of the service.
  return { link: linkTo({ receipt: proof, service: fromBase64(JSON.parse(proof).service) }), serviceCertificate };
}

/** The auditor's file with all changes until now, in parts. */
export async function* auditFileOf(cluster: Cluster): AsyncGenerator<string, void> {
  const { proofs, serviceCertificate } = proofsOf(cluster);
  const since = new Date(new X509Certificate(serviceCertificate).validFrom);
  // It waits for the first page, so that an error can still become the answer.
  let start = auditFileStart(serviceCertificate);
  for await (const { page } of proofs.pages({ since, until: new Date(), signal: cluster.signal })) {
    yield start + auditFilePage(page);
    start = "";
  }
  yield auditFileEnd();
}

function proofsOf(cluster: Cluster): { readonly proofs: Proofs; readonly serviceCertificate: string } {
  const client = cluster.client(cluster.live());
  const serviceCertificate = cluster.serviceCertificate ?? "";
  return { proofs: new Proofs(client, { serviceCertificate }), serviceCertificate };
}
