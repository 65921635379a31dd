/** Gets proofs and exports from the nodes, through the API that any client uses. */
import { X509Certificate } from "node:crypto";
import { Proofs } from "@sealane/client";
import { auditFileEnd, auditFilePage, auditFileStart } from "@sealane/receipt/audit";
import { linkTo } from "@sealane/receipt/link";
import { fromBase64 } from "@sealane/wire";
import type { Cluster } from "../cluster/cluster.js";
import type { ProofView } from "./feed.js";

export async function proofOf(cluster: Cluster, key: string, txId: string): Promise<ProofView> {
  const serviceCertificate = cluster.serviceCertificate ?? "";
  const { proof } = await cluster.client(cluster.live()).proof(key, { at: txId, serviceCertificate });
  // The proof is verified, so it names the key of the service.
  return { link: linkTo({ receipt: proof, service: fromBase64(JSON.parse(proof).service) }), serviceCertificate };
}

/** The report with all changes until now, in parts. */
export async function* auditFileOf(cluster: Cluster): AsyncGenerator<string, void> {
  const serviceCertificate = cluster.serviceCertificate ?? "";
  const proofs = new Proofs(cluster.client(cluster.live()), { serviceCertificate });
  const since = new Date(new X509Certificate(serviceCertificate).validFrom);
  // It waits for the first page, so that an error can still become the answer.
  let start = auditFileStart(serviceCertificate, { title: "All records of the demo" });
  for await (const { page } of proofs.pages({ since, until: new Date(), signal: cluster.signal })) {
    yield start + auditFilePage(page);
    start = "";
  }
  yield auditFileEnd();
}
