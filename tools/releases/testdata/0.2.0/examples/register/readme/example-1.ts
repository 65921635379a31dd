import { connect } from "@sealane/client";
import { type registerApp, verifyDeed } from "@sealane/example-register";

/** The Lyra Line accepts a ship that was offered to it. */
export async function accept(id: string, urls: readonly string[], serviceCertificate: string, apiKey: string) {
  const api = connect<typeof registerApp>({ urls, serviceCertificate, headers: () => ({ "x-api-key": apiKey }) });
  const { deed, txId } = await api.call("POST /ships/:id/acceptance", { params: { id } });
  const { receipt } = await api.receipt(txId);
  await verifyDeed(deed, receipt, serviceCertificate); // as anybody else can do
  return { deed, receipt };
}
