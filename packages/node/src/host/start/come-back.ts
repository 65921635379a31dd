/**
 * Starts an attested node in a directory where one ran before. The old keys are gone, so this is a
 * new node, which asks the others for the old one's place (docs/spec/attestation.md).
 *
 * Nothing in the directory changes until the service trusts the new node. If all nodes have
 * stopped, their ledgers are all that is left of the service.
 */
import { pemDecode, pemEncode } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import type { NodeFile } from "../directory/node-files.js";
import { formerServicesIn } from "../directory/private-file.js";
import { otherUrls } from "../joining/ask-network.js";
import { NodeError } from "../shared/errors.js";
import { type Keyring, readService } from "../shared/keyring.js";
import type { Beginning, Site, Untrusted } from "./beginning.js";
import { becomeTrusted, type JoinTarget, obtainKeyring } from "./join.js";
import type { JoinService } from "./options.js";
import { resume } from "./resume.js";

/**
 * @param given - Where to ask first, and which service. Default: what the directory says.
 * @throws NodeError `recovery-needed` if the directory knows no other node.
 */
export function comeBackAsNew(site: Site, file: NodeFile, given: JoinService | undefined): Untrusted {
  // After a change of the service key, the settings still have the certificate of the first start.
  const idOf = (pem: string): string => readService(suite, pem).id;
  const isCurrent = given !== undefined && !file.formerServices?.map(idOf).includes(idOf(given.serviceCertificate));
  const { serviceCertificate } = isCurrent ? given : file;
  const known = file.nodes.filter(({ status, apiAddress }) => status !== "retired" && apiAddress !== file.apiAddress);
  const urls = known.map(({ apiAddress }) => `https://${apiAddress}`);
  const [url, ...others] = new Set(given === undefined ? urls : [given.url, ...urls]);
  if (url === undefined) {
    const what = "This attested node lost its keys when it stopped, and it knows no other node of its service";
    throw new NodeError("recovery-needed", `${what}. Recover the service here with the shares of its members.`);
  }
  return { serviceCertificate, trusted: continueLedger(site, { url, others, serviceCertificate }, file) };
}

/**
 * Keeps the ledger if it fits the service. The node then catches up at once, and still has all its
 * history. Otherwise the ledger is set aside, and the node joins as any other.
 */
async function continueLedger(site: Site, target: JoinTarget, file: NodeFile): Promise<Beginning> {
  const { dataDir, record, problems } = site;
  const keyring = await obtainKeyring(site, { ...target, isBack: true });
  const [known, asked] = [file, target].map(({ serviceCertificate }) => readService(suite, serviceCertificate).id);
  try {
    // A recovery may have dropped entries that this ledger has.
    if (known !== asked) throw new NodeError("fault", "The service has another key than this ledger knows.");
    const former = known === keyring.service.id ? [] : [pemDecode("CERTIFICATE", file.serviceCertificate)];
    const formerServices = await confirmed(site, target, keyring, [...formerServicesIn(file), ...former]);
    const continued = { ...keyring, formerServices };
    if (keyring.view !== undefined) await dataDir.noteView(keyring.view);
    await record.noteTrusted(continued);
    return await resume(site, continued);
  } catch (error) {
    if (!(error instanceof NodeError) || error.code !== "fault") throw error;
    problems.failed("continue the ledger in its directory, and sets it aside", error);
  }
  await dataDir.setLedgerAside();
  return becomeTrusted(site, { ...target, serviceCertificate: pemEncode("CERTIFICATE", keyring.service.certificate) });
}

/** Former certificates count as signers of snapshots, and the host can write any into the file. */
async function confirmed(site: Site, { url }: JoinTarget, { service, nodes }: Keyring, claimed: readonly Uint8Array[]) {
  const { keys, signal, problems, settings } = site;
  const { confirmServices } = await import("../joining/ask-identities.js");
  const serviceCertificate = pemEncode("CERTIFICATE", service.certificate);
  const urls = [url, ...otherUrls({ nodeId: keys.id, nodes })];
  return confirmServices(claimed, urls, { serviceCertificate, signal, problems, standIns: settings.standIns });
}
