/** The page that checks proofs and receipts from files, links and pasted text. */
import { decodeText, readBase64, readCertificates } from "@sealane/crypto/input";
import { ReceiptError } from "@sealane/verify";
import { mishapOf } from "@sealane/verify/internal";
import { bundleText, identify, RECEIPT_BYTES_MAX, readAuditLines } from "@sealane/verify/parts";
import { base64, fromBase64 } from "@sealane/wire";
import { ReceiptElement } from "../element.js";
import { linkTo, openLink, type Proof } from "../link.js";
import { EXAMPLE } from "./example.js";
import { find } from "./find.js";
import { drawCode } from "./qr-code.js";

const COSE_FIRST_BYTE = 0xd2;
/** The command takes claims up to the same size. */
const FILE_BYTES_MAX = 64 * 1024 * 1024;

/** A policy names a log by its key, and has a quorum. */
const POLICY_LINES = [/^[ \t]*log[ \t]+[^\s+]+\+[\da-f]{8}\+/m, /^[ \t]*quorum[ \t]/m];

const text = find("#text", HTMLTextAreaElement);
const receipt = find("sealane-receipt", ReceiptElement);
const files = find("#files", HTMLInputElement);
const share = find("#share", HTMLElement);
const copy = find("#copy", HTMLButtonElement);

/** The content of a dropped file that is neither a receipt nor a certificate. */
let record: Uint8Array | undefined;

/** Shows what the text field contains. */
async function update(isExample = false): Promise<void> {
  const given = text.value.trim();
  find("#result", HTMLElement).hidden = given === "";
  if (!isExample) find("#try", HTMLElement).hidden = true;
  const { holds, facts, proof } = await receipt.show(() => proofOf(given));
  if (given !== text.value.trim()) return; // the text has changed in the meantime
  // A link to a file opens on this device only. An unsigned proof names no key for a link.
  share.hidden = !holds || proof?.isUnsigned === true || location.protocol === "file:";
  if (share.hidden) return;
  if (facts !== undefined) offer({ ...proofOf(given), service: facts.serviceKey });
  if (proof !== undefined) {
    // The link leaves out a proven file and its salt. A valid proof names the key that signed it.
    const file = identify(proofOf(given).receipt);
    if (file?.kind !== "proof") return;
    const { callers, checkpoint, paths } = file;
    const json = decodeText(file.content);
    const whole =
      (callers ?? checkpoint) === undefined ? json : bundleText({ proof: json, callers, checkpoint, paths });
    offer({ receipt: whole, service: fromBase64(JSON.parse(json).service) });
  }
}

/** Text can be a proof or a receipt in JSON, a receipt in COSE as base64, or a link. */
function proofOf(given: string): Proof {
  const proof = /^"?\{/.test(given) ? { receipt: given } : (coseOf(given) ?? openLink(given));
  return record === undefined ? proof : { ...proof, record };
}

function coseOf(given: string): Proof | undefined {
  const bytes = readBase64(given);
  return bytes?.[0] === COSE_FIRST_BYTE ? { receipt: bytes } : undefined;
}

/** Offers a link with everything that another reader needs. */
function offer(whole: Proof & { readonly service: Uint8Array }): void {
  const page = `${location.href.replace(/#.*/, "")}#`;
  copy.textContent = "Copy the link";
  copy.onclick = async () => {
    await navigator.clipboard.writeText(page + linkTo(whole));
    copy.textContent = "Copied";
  };
  const code = find("canvas", HTMLCanvasElement);
  code.hidden = whole.receipt.length > RECEIPT_BYTES_MAX || !drawCode(code, page, linkTo(whole, "digits"));
  find("#large", HTMLElement).hidden = !code.hidden;
}

/** Takes a proof or a receipt, the service's certificate, a policy and the record, in any order. */
async function take(list: Iterable<File>): Promise<void> {
  record = undefined;
  let hasService = false;
  let hint: string | undefined;
  for (const file of list) {
    if (file.size > FILE_BYTES_MAX) return refuse(`${file.name} has more than 64 MiB`);
    const bytes = new Uint8Array(await file.arrayBuffer());
    const evidence = identify(bytes);
    const isProof = evidence?.kind === "proof";
    const whyNot =
      evidence?.kind === "audit-file" ? await aboutReport(evidence.content) : mishapOf(bytes, evidence)?.message;
    const content =
      bytes.length > RECEIPT_BYTES_MAX && !isProof ? "" : (orUndefined(() => decodeText(bytes).trim()) ?? "");
    if (bytes[0] === COSE_FIRST_BYTE) text.value = base64(bytes);
    else if (isProof || /^\{.*"proof"/s.test(content) || coseOf(content)) text.value = content;
    // A PDF or a mail may be the proven record. A certificate in it must not be trusted.
    else if (whyNot !== undefined) [record, hint] = [bytes, whyNot];
    else if (POLICY_LINES.every((line) => line.test(content))) receipt.setAttribute("policy", content);
    else {
      // A record in JSON may quote a certificate, and that must not become the trusted one.
      const certificates = /^[{["]/.test(content) ? undefined : orUndefined(() => readCertificates(bytes));
      if (certificates === undefined) record = bytes;
      else if (hasService) return refuse("two files hold a certificate. Choose only that of the service");
      else receipt.setAttribute("service", certificates.map(pemOf).join(""));
      hasService ||= certificates !== undefined;
    }
  }
  if (text.value.trim() === "" && record !== undefined)
    return refuse(hint ?? "none of these files is a receipt or a proof");
  await update();
}

async function aboutReport(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  try {
    for await (const _ of readAuditLines(chunks));
    return "this is a report. Check it with `sealane verify`";
  } catch (error) {
    if (error instanceof ReceiptError) return error.message;
    throw error;
  }
}

async function refuse(reason: string): Promise<void> {
  find("#result", HTMLElement).hidden = false;
  share.hidden = true;
  await receipt.show(() => Promise.reject(new ReceiptError("cannot-check", reason)));
}

function pemOf(certificate: Uint8Array): string {
  return `-----BEGIN CERTIFICATE-----\n${base64(certificate)}\n-----END CERTIFICATE-----\n`;
}

function orUndefined<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

function openAddress(): void {
  if (location.hash.length < 2) return;
  text.value = location.href;
  void update();
}

text.addEventListener("input", () => void update());
find("#choose", HTMLButtonElement).addEventListener("click", () => files.click());
files.addEventListener("change", () => void take(files.files ?? []));
find("#example", HTMLButtonElement).addEventListener("click", () => {
  record = undefined;
  receipt.removeAttribute("service");
  receipt.removeAttribute("policy");
  text.value = EXAMPLE;
  find("#try", HTMLElement).hidden = false;
  void update(true);
});
for (const name of ["dragover", "dragleave", "drop"]) {
  document.addEventListener(name, (event) => {
    event.preventDefault(); // otherwise the browser opens the file
    document.body.classList.toggle("dropping", name === "dragover");
  });
}
document.addEventListener("drop", ({ dataTransfer }) => void take(dataTransfer?.files ?? []));
addEventListener("hashchange", openAddress);
openAddress();
