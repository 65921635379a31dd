/** Says why an authority has refused a request (RFC 3161 §2.4.2, PKIStatusInfo). */
import { safeText } from "@sealane/wire";
import { type Item, TAG } from "./asn1.js";

const TEXT_LENGTH_MAX = 300;
/** RFC 4210 §5.2.3 defines 27 failures, each as one bit. */
const FAILURE_BITS = 32;
const FAILURES: Readonly<Record<number, string>> = {
  0: "badAlg",
  2: "badRequest",
  5: "badDataFormat",
  14: "timeNotAvailable",
  15: "unacceptedPolicy",
  16: "unacceptedExtension",
  17: "addInfoNotAvailable",
  25: "systemFailure",
};

/** @returns undefined if the request was granted. */
export function refusalIn(statusInfo: Item): string | undefined {
  const status = statusInfo.at(0).number;
  if (status <= 1) return undefined;
  const codes = [`status ${status}`];
  const bits = statusInfo.find(TAG.bits)?.content.subarray(1) ?? [];
  for (let bit = 0; bit < FAILURE_BITS; bit++)
    if ((bits[bit >> 3] ?? 0) & (0x80 >> (bit % 8))) codes.push(FAILURES[bit] ?? `failure ${bit}`);
  // Nothing signs this text, so it stays short, on one line and inside its quotes.
  const whole = (statusInfo.find(TAG.sequence)?.items ?? []).map(({ text }) => text).join(" ");
  const text = whole.length > TEXT_LENGTH_MAX ? `${whole.slice(0, TEXT_LENGTH_MAX)}...` : whole;
  return `the authority has refused the request (${codes.join(", ")})${text && ` and says ${safeText(JSON.stringify(text))}`}`;
}
