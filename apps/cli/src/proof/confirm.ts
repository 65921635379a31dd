/** Checks a proof of any age with the current certificate, and with what `--with` names. */
import { parseCertificate, pemDecode, spkiHash } from "@sealane/crypto";
import type { Anchor, Basis, ProofOptions } from "@sealane/ledger/proof";
import { utf8 } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { withProofs } from "../commands/subject.js";
import type { ServiceOptions } from "../connection.js";
import { nativeSuite } from "../inputs.js";
import { isLedger, readLink, requireContained } from "../receipt/confirm.js";
import { anchoredPart, anchorReceipt, type ProofFile } from "./proof-file.js";

export interface Verification<Facts> {
  readonly path: string;
  readonly file: ProofFile;
  readonly options: ProofOptions & { readonly serviceCertificate: string };
  readonly flags: Pick<ServiceOptions, "serviceCert" | "timeout" | "demand"> & { readonly with?: string };
  /** The address in `--with`, if that names a node. */
  readonly url: string | undefined;
  verify(options: ProofOptions): Promise<Facts>;
}

/** @throws {CliError}, {ClientError}, {ReceiptError} or {ContradictionError}. */
export async function confirmed<Facts extends Anchor & { readonly basis: Basis }>(
  verification: Verification<Facts>,
): Promise<Facts> {
  const { path, file, options, flags, url, verify } = verification;
  const { serviceCert, timeout, demand, with: source } = flags;
  if (source === undefined) return verify(options);
  if (url !== undefined) {
    const proof = await anchoredPart(file);
    return withProofs({ url: [url], serviceCert, timeout, demand }, (proofs) => proofs.confirm(proof, verify));
  }
  if (!(await isLedger(source))) return verify({ ...options, ...(await readLink(source, options)) });

  const receipt = await anchorReceipt(file);
  const { signerId, certificates } = await requireContained(source, path, utf8(receipt), options.serviceCertificate);
  const signer = certificates.find((pem) => idOf(pem) === signerId) ?? options.serviceCertificate;
  const facts = await verify({ ...options, serviceCertificate: signer });
  if (facts.receipt !== receipt) throw new CliError(`"${path}" has changed while it was read`);
  if (idOf(signer) === idOf(options.serviceCertificate)) return facts;
  // The ledger confirms the root. What else the proof states is the word of a former key.
  return { ...facts, standing: "confirmed", basis: facts.basis === "service" ? "former-key" : facts.basis };
}

function idOf(pem: string): string {
  return spkiHash(nativeSuite, parseCertificate(nativeSuite, pemDecode("CERTIFICATE", pem)).publicKey.spki);
}
