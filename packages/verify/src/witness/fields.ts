/** The numbers and bytes in the text formats of docs/spec/witnesses.md. Each has one valid form. */
import { fromBase64 } from "@sealane/wire";
import { DIGEST_BYTES } from "../merkle/tree.js";
import { WitnessError } from "./errors.js";

/** @param what - Such as "the size". Errors never quote the text. */
export function readNumber(text: string | undefined, what: string): number {
  if (text !== undefined && /^(0|[1-9][0-9]{0,15})$/.test(text) && Number.isSafeInteger(Number(text)))
    return Number(text);
  throw new WitnessError("malformed", `${what} is not a decimal number below 2^53`);
}

export function readBytes(text: string, what: string): Uint8Array {
  try {
    return fromBase64(text);
  } catch (cause) {
    throw new WitnessError("malformed", `${what} is not base64`, { cause });
  }
}

export function readHash(text: string | undefined, what: string): Uint8Array {
  const hash = readBytes(text ?? "", what);
  if (hash.length !== DIGEST_BYTES) throw new WitnessError("malformed", `${what} does not have ${DIGEST_BYTES} bytes`);
  return hash;
}

/** Splits a request or a proof into its own lines and the note after the first empty line. */
export function splitAtNote(text: string): { readonly lines: string[]; readonly note: string } {
  const end = text.indexOf("\n\n");
  if (end < 0) throw new WitnessError("malformed", "there is no checkpoint after an empty line");
  return { lines: text.slice(0, end).split("\n"), note: text.slice(end + 2) };
}
