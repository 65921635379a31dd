/** Reads a report and AMD's certificates, in the forms in which people save them. */
import { AttestationError, parseQuote, type Quote, quoteOfAnswer, unverifiedClaims } from "@sealane/attestation";
import { shownPath } from "@sealane/crypto/files";
import { decodeAscii, InputError, readBase64 } from "@sealane/crypto/input";
import { base64, fieldsOf, fromHex, utf8 } from "@sealane/wire";
import { CliError, usageError } from "../cli-error.js";
import { readInput } from "../inputs.js";
import { readEndorsementFiles } from "./endorsement-files.js";

const REPORT_BYTES = 1184;

export interface QuoteFile {
  readonly quote: Quote;
  /** The node that the file names beside the quote. Nobody has signed this. */
  readonly nodeId?: string | undefined;
}

/**
 * @param endorsements - Files with certificates. They take the place of those in a quote.
 * @throws {CliError}, {AttestationError}.
 */
export async function readQuoteFile(path: string, endorsements: readonly string[]): Promise<QuoteFile> {
  const file = await readInput(path, "a report", quoteIn);
  const { quote } = file;
  if (quote.format === "Insecure_Virtual") {
    if (endorsements.length === 0) return file;
    throw new CliError(
      `${shownPath(path)} is a virtual quote, which no processor has signed. It takes no --endorsements`,
    );
  }
  checkSigner(quote);
  if (endorsements.length === 0) {
    if (quote.endorsements !== "") return file;
    throw usageError(`${shownPath(path)} has no certificates. Give AMD's VCEK, ASK and ARK with --endorsements`);
  }
  return { ...file, quote: { ...quote, endorsements: base64(utf8(await readEndorsementFiles(endorsements))) } };
}

/** No certificate helps a report that the chip has not signed, so nobody is asked for one. */
function checkSigner(quote: Quote): void {
  try {
    unverifiedClaims(quote);
  } catch (error) {
    // The verifier finds every other fault again.
    if (!(error instanceof AttestationError) || ["wrong-signer", "chip-mismatch"].includes(error.code)) throw error;
  }
}

function quoteIn(bytes: Uint8Array): QuoteFile {
  const text = decodeAscii(bytes);
  if (/^[[{]/.test(text)) return quoteInJson(text);
  // A report begins with its version, a small number of four bytes.
  const isBinary = bytes[1] === 0 && bytes[2] === 0 && bytes[3] === 0;
  const report = isBinary ? bytes : (readHex(text) ?? readBase64(text));
  if (report === undefined) throw new InputError("wrong-kind", "expected its bytes, hex, base64, or a quote in JSON");
  if (report.length !== REPORT_BYTES) {
    throw new InputError("damaged", `it holds ${report.length} bytes, but a report has ${REPORT_BYTES}`);
  }
  return { quote: { format: "AMD_SEV_SNP_v1", quote: base64(report), endorsements: "" } };
}

/** Takes an answer of a node, a quote, or a node's record in the ledger. */
function quoteInJson(text: string): QuoteFile {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw new InputError("damaged", "its JSON is cut or changed");
  }
  const list = fieldsOf(json).quotes ?? json;
  if (Array.isArray(list) && list.length !== 1) {
    throw new InputError(
      "ambiguous",
      `it holds ${list.length} quotes. Keep one, or save the answer of /node/quotes/self`,
    );
  }
  const fields = fieldsOf(Array.isArray(list) ? list[0] : list);
  if ("error" in fields)
    throw new InputError("wrong-kind", "it holds an error of a node. Check that the service is attested");
  if (!("raw" in fields)) return { quote: parseQuote(fields.quote_info ?? fields) };
  return { quote: quoteOfAnswer(fields), nodeId: typeof fields.node_id === "string" ? fields.node_id : undefined };
}

function readHex(text: string): Uint8Array | undefined {
  const digits = text.toLowerCase().replace(/\b0x|[\s:,]/g, "");
  return /^([0-9a-f]{2})+$/.test(digits) ? fromHex(digits) : undefined;
}
