/**
 * CCF's virtual quotes. They run on every machine, and keep out a build that somebody started by
 * mistake. Nobody signs them, so they stop no attacker.
 */
import { base64, fromBase64, fromHex, fromUtf8, hex, utf8 } from "@sealane/wire";
import { shape } from "@sealane/wire/internal";
import { AttestationError } from "../errors.js";
import { bytesOf, parseQuote, type Quote, type QuoteVerifier } from "./quote.js";

/** The measurement of every virtual quote. */
export const VIRTUAL_MEASUREMENT = "Insecure hard-coded virtual measurement v1";

const DIGEST = /^[0-9a-f]{64}$/;
const VirtualReport = shape.object({
  host_data: shape.sha256,
  measurement: shape.oneOf(VIRTUAL_MEASUREMENT),
  report_data: shape.text(44, (text) => /^[\w+/]{43}=$/.test(text)),
});

/**
 * Writes a virtual quote.
 * @param hostData - A digest of the program, 32 bytes in hex.
 * @throws {RangeError} unless both arguments have 64 hex digits.
 */
export function virtualQuote(nodeId: string, hostData: string): Quote {
  if (!DIGEST.test(nodeId) || !DIGEST.test(hostData)) {
    throw new RangeError("the node id and the host data must each have 64 hex digits in lower case");
  }
  const report = { host_data: hostData, measurement: VIRTUAL_MEASUREMENT, report_data: base64(fromHex(nodeId)) };
  return { format: "Insecure_Virtual", quote: base64(utf8(JSON.stringify(report))), endorsements: "" };
}

/** Reads a virtual quote, and refuses every other format. */
export const verifyVirtualQuote: QuoteVerifier = (given) => {
  const quote = parseQuote(given);
  const { format } = quote;
  if (format !== "Insecure_Virtual") {
    throw new AttestationError("wrong-format", `The quote has the format ${format}, but Insecure_Virtual is required.`);
  }
  if (quote.endorsements !== "" || quote.endorsed_tcb !== undefined) {
    throw new AttestationError("malformed", "The quote is virtual, so it must not have endorsements.");
  }
  const bytes = bytesOf(quote, "quote");
  try {
    const report = VirtualReport(JSON.parse(fromUtf8(bytes)));
    const reportData = hex(fromBase64(report.report_data));
    return { format, measurement: report.measurement, hostData: report.host_data, reportData };
  } catch (cause) {
    throw new AttestationError("malformed", "The virtual quote does not hold the JSON of a virtual report.", { cause });
  }
};
